//! An order's documents and its billing address. The caller has checked access to the order.

use super::party::{drop_echoed_fields, parse_party, parse_postal_address};
use super::service::{CONCURRENCY, ReceiptService};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use futures::stream::{self, StreamExt, TryStreamExt};
use vestibule_engine::{
    AmendOrder, BillingAddress, GetDocumentContents, GetOrderReceipts, OrderAmendment, OrderId, OrderReceipts,
    OrderState, OrderView, PostalAddress, SetBillingAddress, ShardCommand, UserId,
};

impl ReceiptService {
    pub(crate) async fn get_order_receipts(&self, order: &OrderView) -> Result<OrderReceipts, ServiceError> {
        Ok(self.ctx.cluster.read(GetOrderReceipts(order.order)).await?)
    }

    /// Turns an order's receipts into invoices, or corrects their address.
    pub(crate) async fn set_billing_address(
        &self,
        order: &OrderView,
        by: UserId,
        key: &IdempotencyKey,
        (mut billing, mut fields): (BillingAddress, Option<PostalAddress>),
    ) -> Result<WriteResult<()>, ServiceError> {
        drop_echoed_fields(&mut fields, self.get_postal_address(order).await?.as_ref(), &billing.address);
        let fields = parse_postal_address(fields, &mut billing.address)?;
        let billing = parse_party("name", &billing)?;
        if order.state == OrderState::Completed && self.get_order_receipts(order).await?.receipts.is_empty() {
            return Err(ServiceError::NoTaxReceipt);
        }
        let order = order.order;
        let command = match fields {
            Some(fields) => ShardCommand::AmendOrder(Box::new(AmendOrder {
                order,
                amendment: OrderAmendment::BillingAddress(billing, fields),
            })),
            None => ShardCommand::SetBillingAddress(SetBillingAddress { order, billing }),
        };
        self.ctx
            .cluster
            .shard(order.group(), key.request_id(&*self.ctx.ids, by), command)
            .await?
            .into_write_result(None, |_| Ok(()))
    }

    /// The fields of an order's current billing address.
    pub(crate) async fn get_postal_address(&self, order: &OrderView) -> Result<Option<PostalAddress>, ServiceError> {
        Ok(self.ctx.cluster.read(GetDocumentContents(order.order)).await?.pop().and_then(|it| it.buyer_address))
    }

    /// The billing addresses that these orders have.
    pub(crate) async fn list_billing_addresses(
        &self,
        orders: Vec<OrderId>,
    ) -> Result<Vec<(OrderId, BillingAddress)>, ServiceError> {
        let reads = stream::iter(orders.clone()).map(|order| self.ctx.cluster.read(GetOrderReceipts(order)));
        let found: Vec<OrderReceipts> = reads.buffered(CONCURRENCY).try_collect().await?;
        Ok(orders.into_iter().zip(found).filter_map(|(order, it)| Some((order, it.invoice?.billing))).collect())
    }
}
