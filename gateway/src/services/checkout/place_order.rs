//! Checkout: turns a hold into an order.

use super::service::CheckoutService;
use crate::cache::SeatWrite;
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::payments::card_payments::payment_id;
use crate::tokens::Caller;
use vestibule_cluster::{Applied, CallError};
use vestibule_engine::{
    HoldId, Money, OrderState, PaymentOutcome, PlaceNamedOrder, PlaceOrder, PlacePricedOrder, PlaceReferencedOrder,
    Refusal, RequestId, ShardCommand, TicketSelection,
};
use vestibule_trace::Span;
use vestibule_web::Language;

/// The optional parts of a new order.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OrderExtras<'a> {
    /// A shop's own reference.
    pub(crate) reference: Option<&'a str>,
    /// The ticket types and promo code, with the total that the buyer saw. Without them, the order costs the full price.
    pub(crate) priced: Option<&'a (TicketSelection, Money)>,
}

impl CheckoutService {
    /// Creates an order from a hold. A free order is marked as paid immediately.
    pub(crate) async fn place_order(
        &self,
        caller: Caller,
        hold: HoldId,
        (email, name): (&str, Option<&str>),
        OrderExtras { reference, priced }: OrderExtras<'_>,
        language: Language,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let (email, name) = (validation::parse_email(email)?, name.map(validation::parse_buyer_name).transpose()?);
        let caller = self.sessions.resolve_acting_user(caller, vestibule_engine::ResourceId::Hold(hold)).await?;
        let user = self.require_hold_owner(caller, hold).await?;
        // The engine refuses a priced order whose total is not the expected one.
        self.payments.require_payable(hold, priced.map(|(_, total)| *total)).await?;
        let (order, request) = (PlaceOrder { hold, user, email }, key.request_id(&*self.ctx.ids, user));
        let (applied, name) = match (priced, reference) {
            (Some((selection, total)), _) => {
                self.promo_attempts.count(user, selection.promo_code.as_deref())?;
                let command = ShardCommand::PlacePricedOrder(Box::new(PlacePricedOrder {
                    order,
                    name: name.clone(),
                    reference: reference.map(str::to_owned),
                    selection: selection.clone(),
                    expected_total: *total,
                }));
                (self.ctx.cluster.shard(hold.group(), request, command).await?, name)
            }
            (None, Some(reference)) => {
                let order = PlaceReferencedOrder { order, name: name.clone(), reference: reference.to_owned() };
                let command = ShardCommand::PlaceReferencedOrder(Box::new(order));
                (self.ctx.cluster.shard(hold.group(), request, command).await?, name)
            }
            (None, None) => self.place_named_order(order, name, request).await?,
        };
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        // A replayed response may refer to a hold that has since ended, so its showtime was not checked above.
        if !caller.covers_showtime(order.showtime) {
            return Err(no_such_hold());
        }
        let _root = (!replayed).then(|| Span::order_root(order.order));
        self.notifications.record_order_language(order.order, language).await?;
        if order.state != OrderState::PendingPayment || order.total.amount > 0 {
            return Ok(WriteResult { value: self.ctx.with_showtime(order, name).await?, replayed, index });
        }
        let (id, payment, outcome) = (order.order, payment_id(order.order, "free"), PaymentOutcome::Succeeded);
        let request = key.step("free").request_id(&*self.ctx.ids, user);
        let written = self.payments.record_payment(id, payment, (outcome, order.total), request).await?;
        let value = self.ctx.with_showtime(written.value, name).await?;
        if !written.replayed && value.order.state == OrderState::Completed {
            value.showtime.record_write(SeatWrite::Purchased(id));
        }
        Ok(WriteResult { value, replayed, index: written.index })
    }

    /// Creates an order with the buyer's name in one command, and returns the stored name. During a cluster upgrade,
    /// the order is created without a name.
    async fn place_named_order(
        &self,
        order: PlaceOrder,
        name: Option<String>,
        request: RequestId,
    ) -> Result<(Applied, Option<String>), ServiceError> {
        let group = order.hold.group();
        if let Some(name) = name {
            let named = PlaceNamedOrder { order: order.clone(), name: name.clone() };
            match self.ctx.cluster.shard(group, request, ShardCommand::PlaceNamedOrder(named)).await {
                Err(CallError::Upgrading) => {}
                // An earlier attempt may have used this key before the cluster could store names. `PlaceOrder` below
                // then replays its result.
                Ok(applied) if applied.result == Err(Refusal::RequestIdReused) => {}
                applied => return Ok((applied?, Some(name))),
            }
        }
        Ok((self.ctx.cluster.shard(group, request, ShardCommand::PlaceOrder(order)).await?, None))
    }
}
