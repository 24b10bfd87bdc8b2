//! Makes an order from a hold.

use super::write_result::{Conclude, Done};
use super::orders::OrderHere;
use super::orders::ordered;
use super::payments::payment_id;
use super::state::Desk;
use crate::common::error::{Fault, no_such_hold};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::cache::Fact;
use crate::tokens::Caller;
use vestibule_cluster::{Applied, CallError};
use vestibule_engine::{
    HoldId, OrderState, PaymentOutcome, PlaceNamedOrder, PlaceOrder, Refusal, RequestId, ShardCommand,
};
use vestibule_web::Language;

impl Desk {
    /// Makes an order from a hold. If it costs nothing, it is paid at once, without a card.
    pub(crate) async fn place_order(
        &self,
        caller: Caller,
        hold: HoldId,
        (email, name): (&str, Option<&str>),
        language: Language,
        key: &IdempotencyKey,
    ) -> Result<Done<OrderHere>, Fault> {
        key.required()?;
        let (email, name) = (validation::address(email)?, name.map(validation::buyer).transpose()?);
        let caller = self.acting(caller, vestibule_engine::Thing::Hold(hold)).await?;
        let user = self.buyer_of_hold(caller, hold).await?;
        self.must_be_payable(hold).await?;
        let (applied, name) =
            self.place_named(PlaceOrder { hold, user, email }, name, key.request(&*self.ids, user)).await?;
        let Done { value: order, replayed, index } = applied.done(None, ordered)?;
        // A remembered reply may be about a hold that has ended since, whose showtime was not checked above.
        if !caller.opens(order.showtime) {
            return Err(no_such_hold());
        }
        self.note_language(order.order, language).await?;
        if order.state != OrderState::PendingPayment || order.total.amount > 0 {
            return Ok(Done { value: self.here(order, name).await?, replayed, index });
        }
        let (id, payment, outcome) = (order.order, payment_id(order.order, "free"), PaymentOutcome::Succeeded);
        let request = key.step("free").request(&*self.ids, user);
        let done = self.record_payment(id, payment, (outcome, order.total), request).await?;
        let value = self.here(done.value, name).await?;
        if !done.replayed && value.order.state == OrderState::Completed {
            value.showtime.answered(Fact::Purchased(id));
        }
        Ok(Done { value, replayed, index: done.index })
    }

    /// Makes an order with the buyer's name, in one step. Returns the stored name: while the cluster is being upgraded,
    /// the order is made without one.
    async fn place_named(
        &self,
        order: PlaceOrder,
        name: Option<String>,
        request: RequestId,
    ) -> Result<(Applied, Option<String>), Fault> {
        let group = order.hold.group();
        if let Some(name) = name {
            let named = PlaceNamedOrder { order: order.clone(), name: name.clone() };
            match self.cluster.shard(group, request, ShardCommand::PlaceNamedOrder(named)).await {
                Err(CallError::Upgrading) => {}
                // The order may have been made under this key when the cluster could not store names yet: then that
                // command returns it.
                Ok(applied) if applied.result == Err(Refusal::RequestIdReused) => {}
                applied => return Ok((applied?, Some(name))),
            }
        }
        Ok((self.cluster.shard(group, request, ShardCommand::PlaceOrder(order)).await?, None))
    }
}
