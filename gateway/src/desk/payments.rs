//! Payments: each is begun in the engine, made by the provider, and recorded.

use super::done::{Conclude, Done};
use super::orders::OrderHere;
use super::state::Desk;
use crate::ground::fault::Fault;
use crate::ground::idempotency::{IdempotencyKey, digest};
use crate::ground::metrics::Reconciled;
use crate::mirror::Fact;
use crate::payment::{Charge, ChargeError};
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    BeginPayment, BoughtView, GiveUpPayment, HoldAnswer, HoldId, OrderId, OrderState, OrderView, Outcome, PaymentId,
    PaymentOutcome, RecordPayment, Refusal, RequestId, ShardAnswer, ShardCommand, ShardQuery, Timestamp,
};

/// The pause between two tries of a payment whose outcome is unknown: at first, and the longest.
const RETRY_PAUSE_MIN: Duration = Duration::from_secs(1);

const RETRY_PAUSE_MAX: Duration = Duration::from_secs(30);

/// How long the payment provider has to answer.
pub(super) const PROVIDER_PATIENCE: Duration = Duration::from_secs(30);

/// If the provider does not know a charge this long after it began, it counts as never made: the request that wanted to
/// make it is over.
const UNHEARD_AFTER: Duration = Duration::from_secs(60);

/// If the provider does not answer for this long about an order that has ended, the payment is given up.
const SILENCE_MAX: Duration = Duration::from_secs(24 * 60 * 60);

/// A payment that the provider has accepted or declined.
pub(crate) struct Paid {
    pub(crate) payment: PaymentId,
    pub(crate) outcome: PaymentOutcome,
    pub(crate) here: OrderHere,
}

impl Desk {
    /// Charges a card for an order, and records the outcome.
    ///
    /// The payment id follows from order and key: a retry charges under the same one, so the provider charges once, and
    /// the engine records it once. Of two requests with different keys, only one is charged at a time: see
    /// [`begin_payment`](Self::begin_payment).
    pub(crate) async fn pay(
        &self,
        caller: Caller,
        id: OrderId,
        card: &str,
        key: &IdempotencyKey,
    ) -> Result<Done<Paid>, Fault> {
        let payment = payment_id(id, key.required()?);
        let BoughtView { order, name, .. } = *self.own_order(caller, id).await?;
        let is_known = order.payments.iter().any(|known| known.payment == payment);
        if order.state != OrderState::PendingPayment && !is_known {
            return Err(Refusal::WrongOrderState { state: order.state }.into());
        }

        let outcome = match order.total.amount {
            0 => PaymentOutcome::Succeeded,
            _ => {
                self.must_take_money()?;
                self.charge(&order, payment, card, is_known).await?
            }
        };
        let Done { value: order, replayed, index } =
            self.record_payment(&order, payment, outcome, key.request(&*self.ids, caller.user)).await?;
        let here = self.here(order, name).await?;
        if !replayed && outcome == PaymentOutcome::Succeeded && here.order.state == OrderState::Completed {
            here.showtime.answered(Fact::Purchased(id));
        }
        Ok(Done { value: Paid { payment, outcome, here }, replayed, index })
    }

    /// Asks the provider to charge a card, if no other payment of the order is under way.
    async fn charge(
        &self,
        order: &OrderView,
        payment: PaymentId,
        card: &str,
        is_known: bool,
    ) -> Result<PaymentOutcome, Fault> {
        if !is_known {
            self.begin_payment(order, payment).await?;
        }
        let charge = self.payments.charge(Charge { payment, order: order.order, amount: order.total, card });
        match tokio::time::timeout(PROVIDER_PATIENCE, charge).await.unwrap_or(Err(ChargeError::NoAnswer)) {
            Ok(outcome) => Ok(outcome),
            Err(ChargeError::UnknownCard) => {
                if !is_known {
                    self.give_up_payment(order.order, payment).await?;
                }
                Err(Fault::UnknownCard)
            }
            Err(ChargeError::NoAnswer) => Err(Fault::ProviderSilent),
        }
    }

    /// Records in the engine the outcome of a payment for the whole order.
    pub(super) async fn record_payment(
        &self,
        order: &OrderView,
        payment: PaymentId,
        outcome: PaymentOutcome,
        request: RequestId,
    ) -> Result<Done<Box<OrderView>>, Fault> {
        let record = RecordPayment { order: order.order, payment, outcome, amount: order.total };
        let applied = self.cluster.shard(order.order.group(), request, ShardCommand::RecordPayment(record)).await?;
        let done = applied.done(None, |outcome| match outcome {
            Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. } => Ok(order),
            other => Err(other),
        })?;
        self.refund_soon(&done.value);
        Ok(done)
    }

    /// Records a charge in the engine before it is made, so that no other payment of the order can begin meanwhile. If
    /// one is under way, its gateway may have died, so the provider is asked for its outcome.
    async fn begin_payment(&self, order: &OrderView, payment: PaymentId) -> Result<(), Fault> {
        let id = order.order;
        let begin = || async {
            let command = ShardCommand::BeginPayment(BeginPayment { order: id, user: order.user, payment });
            // Not under the caller's key: after the payment was given up, a repeated request would get the remembered
            // reply that it has begun.
            self.cluster.shard(id.group(), RequestId(self.ids.draw()), command).await
        };
        let mut applied = match begin().await {
            // While the cluster is being upgraded, it cannot keep payments apart yet. Orders are paid all the same.
            Err(CallError::Upgrading) => return Ok(()),
            applied => applied?,
        };
        if let Err(Refusal::PaymentInProgress { payment: other, begun_at }) = applied.result
            && self.poll_payment(order, other, begun_at).await?.is_some()
        {
            applied = begin().await?;
        }
        applied.done(None, |_| Ok(())).map(drop)
    }

    /// Asks the provider for the outcome of a payment under way, and records it. Returns how the payment ended; `None` while that is open.
    pub(super) async fn poll_payment(
        &self,
        order: &OrderView,
        payment: PaymentId,
        begun_at: Timestamp,
    ) -> Result<Option<Reconciled>, Fault> {
        let age = Duration::from_millis(self.clock.now().0.saturating_sub(begun_at.0));
        let answer = tokio::time::timeout(PROVIDER_PATIENCE, self.payments.status(payment)).await;
        let is_over = match answer.unwrap_or(Err(ChargeError::NoAnswer)) {
            Ok(Some(outcome)) => {
                self.record_payment(order, payment, outcome, RequestId(self.ids.draw())).await?;
                return Ok(Some(Reconciled::of_charge(outcome)));
            }
            Ok(None) => age >= UNHEARD_AFTER,
            Err(_) => order.state != OrderState::PendingPayment && age >= SILENCE_MAX,
        };
        if !is_over {
            return Ok(None);
        }
        self.give_up_payment(order.order, payment).await?;
        Ok(Some(Reconciled::GivenUp))
    }

    /// Records that nothing was charged under this id, nor will be.
    async fn give_up_payment(&self, order: OrderId, payment: PaymentId) -> Result<(), Fault> {
        let command = ShardCommand::GiveUpPayment(GiveUpPayment { order, payment });
        match self.cluster.shard(order.group(), RequestId(self.ids.draw()), command).await {
            Ok(_) | Err(CallError::Upgrading) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// The id that [`pay`](Self::pay) gives to a payment of this order under this key.
    pub(crate) fn payment_under(&self, id: OrderId, key: &IdempotencyKey) -> Result<PaymentId, Fault> {
        Ok(payment_id(id, key.required()?))
    }

    /// Retries a payment whose outcome is unknown, under its key, until it is known or the order has ended. If too many
    /// are under way, it does nothing, and the buyer has to retry.
    pub(crate) fn retry_payment(self: &Arc<Self>, caller: Caller, id: OrderId, card: String, key: IdempotencyKey) {
        let Ok(permit) = Arc::clone(&self.retries).try_acquire_owned() else { return };
        let desk = Arc::clone(self);
        tokio::spawn(async move {
            let _permit = permit;
            let mut pause = RETRY_PAUSE_MIN;
            loop {
                tokio::time::sleep(pause).await;
                match desk.pay(caller, id, &card, &key).await {
                    Err(fault) if fault.is_accident() => pause = (pause * 2).min(RETRY_PAUSE_MAX),
                    Ok(_) | Err(_) => return,
                }
            }
        });
    }

    /// Pays a due refund of an order soon, instead of in the next round.
    pub(super) fn refund_soon(&self, order: &OrderView) {
        let owes_foreign = order.foreign.iter().any(|foreign| foreign.captured.amount > foreign.refunded.amount);
        if order.refund_due.amount > 0 || owes_foreign {
            self.due_groups.add(order.order.group());
        }
    }

    /// Refuses what costs money, if there is no payment provider.
    pub(super) fn must_take_money(&self) -> Result<(), Fault> {
        if self.payments.takes_money() { Ok(()) } else { Err(Fault::NoPaymentProvider) }
    }

    /// The same for an order of this hold: otherwise its seats would be kept for an order that cannot be paid.
    pub(super) async fn must_be_payable(&self, id: HoldId) -> Result<(), Fault> {
        let Err(fault) = self.must_take_money() else { return Ok(()) };
        match self.cluster.ask_shard(id.group(), &ShardQuery::Hold(id), Consistency::Linearizable).await? {
            (ShardAnswer::Hold(HoldAnswer::Live(hold)), _) if hold.total.amount > 0 => Err(fault),
            _ => Ok(()),
        }
    }
}

/// The id of the payment of this order under this key.
pub(super) fn payment_id(order: OrderId, key: &str) -> PaymentId {
    let digest = digest(&[order.to_string().as_bytes(), key.as_bytes()]);
    let mut bytes = [0; 8];
    bytes.copy_from_slice(&digest[..8]);
    PaymentId(u64::from_be_bytes(bytes))
}
