//! Checkout: turns a hold into an order.

use super::write_result::{IntoWriteResult, WriteResult};
use super::orders::OrderWithShowtime;
use super::orders::extract_order;
use super::payments::payment_id;
use super::state::AppState;
use crate::common::error::{ServiceError, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::cache::SeatWrite;
use crate::tokens::Caller;
use vestibule_cluster::{Applied, CallError};
use vestibule_engine::{
    HoldId, OrderState, PaymentOutcome, PlaceNamedOrder, PlaceOrder, Refusal, RequestId, ShardCommand,
};
use vestibule_web::Language;

impl AppState {
    /// Creates an order from a hold. A free order is marked as paid immediately.
    pub(crate) async fn place_order(
        &self,
        caller: Caller,
        hold: HoldId,
        (email, name): (&str, Option<&str>),
        language: Language,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let (email, name) = (validation::parse_email(email)?, name.map(validation::parse_buyer_name).transpose()?);
        let caller = self.resolve_acting_user(caller, vestibule_engine::ResourceId::Hold(hold)).await?;
        let user = self.require_hold_owner(caller, hold).await?;
        self.require_payable(hold).await?;
        let (applied, name) =
            self.place_named_order(PlaceOrder { hold, user, email }, name, key.request_id(&*self.ids, user)).await?;
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        // A replayed response may refer to a hold that has since ended, so its showtime was not checked above.
        if !caller.covers_showtime(order.showtime) {
            return Err(no_such_hold());
        }
        self.record_order_language(order.order, language).await?;
        if order.state != OrderState::PendingPayment || order.total.amount > 0 {
            return Ok(WriteResult { value: self.with_showtime(order, name).await?, replayed, index });
        }
        let (id, payment, outcome) = (order.order, payment_id(order.order, "free"), PaymentOutcome::Succeeded);
        let request = key.step("free").request_id(&*self.ids, user);
        let written = self.record_payment(id, payment, (outcome, order.total), request).await?;
        let value = self.with_showtime(written.value, name).await?;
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
            match self.cluster.shard(group, request, ShardCommand::PlaceNamedOrder(named)).await {
                Err(CallError::Upgrading) => {}
                // An earlier attempt may have used this key before the cluster could store names. `PlaceOrder` below
                // then replays its result.
                Ok(applied) if applied.result == Err(Refusal::RequestIdReused) => {}
                applied => return Ok((applied?, Some(name))),
            }
        }
        Ok((self.cluster.shard(group, request, ShardCommand::PlaceOrder(order)).await?, None))
    }
}
