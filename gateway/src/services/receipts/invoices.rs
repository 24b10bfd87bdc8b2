//! An order's documents and its billing address. The caller has checked access to the order.

use super::party::parse_party;
use super::service::{CONCURRENCY, ReceiptService};
use crate::common::error::ServiceError;
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use futures::stream::{self, StreamExt, TryStreamExt};
use vestibule_engine::{BillingAddress, OrderId, OrderReceipts, OrderView, SetBillingAddress, ShardCommand, UserId};

impl ReceiptService {
    pub(crate) async fn get_order_receipts(&self, order: &OrderView) -> Result<OrderReceipts, ServiceError> {
        Ok(self.ctx.cluster.order_receipts(order.order).await?)
    }

    /// Turns an order's receipts into invoices, or corrects their address.
    pub(crate) async fn set_billing_address(
        &self,
        order: &OrderView,
        by: UserId,
        key: &IdempotencyKey,
        billing: &BillingAddress,
    ) -> Result<WriteResult<()>, ServiceError> {
        let (order, billing) = (order.order, parse_party("name", billing)?);
        let command = ShardCommand::SetBillingAddress(SetBillingAddress { order, billing });
        let applied = self.ctx.cluster.shard(order.group(), key.request_id(&*self.ctx.ids, by), command).await?;
        applied.into_write_result(None, |_| Ok(()))
    }

    /// The billing addresses that these orders have.
    pub(crate) async fn list_billing_addresses(
        &self,
        orders: Vec<OrderId>,
    ) -> Result<Vec<(OrderId, BillingAddress)>, ServiceError> {
        let reads = stream::iter(orders.clone()).map(|order| self.ctx.cluster.order_receipts(order));
        let found: Vec<OrderReceipts> = reads.buffered(CONCURRENCY).try_collect().await?;
        Ok(orders.into_iter().zip(found).filter_map(|(order, it)| Some((order, it.invoice?.billing))).collect())
    }
}
