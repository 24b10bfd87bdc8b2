//! Direct card charges, and the steps common to all payments: open in the engine, execute at the provider, record the
//! outcome.

use super::service::PaymentService;
use crate::cache::SeatWrite;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::{ServiceError, no_such_order, unexpected};
use crate::common::idempotency::{IdempotencyKey, digest};
use crate::services::context::orders::OrderWithShowtime;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use futures::FutureExt;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::ClusterCalls;
use vestibule_engine::{
    BoughtView, GetHold, GiveUpPayment, HoldAnswer, HoldId, Money, OpenPayment, OrderId, OrderState, OrderView,
    Outcome, PaymentId, PaymentOutcome, RecordCardPayment, RecordPayment, Refusal, RequestId, ShardCommand, ShowtimeId,
    Transaction, order_part,
};
use vestibule_payments::{Account, BeginOutcome, BeginRequest, CardFingerprint, ProviderError, Status};

/// The initial and maximum backoff for retrying a payment whose outcome is unknown.
const RETRY_BACKOFF_MIN: Duration = Duration::from_secs(1);

const RETRY_BACKOFF_MAX: Duration = Duration::from_secs(30);

/// A payment that the provider has accepted or declined.
pub(crate) struct CardPaymentResult {
    pub(crate) payment: PaymentId,
    pub(crate) outcome: PaymentOutcome,
    pub(crate) order_with_showtime: OrderWithShowtime,
}

/// How a payment ended at its provider.
pub(in crate::services) struct Charge {
    pub(super) outcome: PaymentOutcome,
    pub(super) amount: Money,
    /// Only a success has one.
    pub(super) fingerprint: Option<CardFingerprint>,
}

impl Charge {
    pub(in crate::services) const fn without_card(outcome: PaymentOutcome, amount: Money) -> Self {
        Self { outcome, amount, fingerprint: None }
    }
}

impl PaymentService {
    /// Charges a card for an order and records the outcome.
    ///
    /// The payment id is derived from the order and the idempotency key, so a retried payment is charged and recorded
    /// only once. Requests with different keys are never charged concurrently: see
    /// [`begin_payment`](Self::begin_payment).
    pub(crate) async fn pay_by_card(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        card: &str,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<CardPaymentResult>, ServiceError> {
        let payment = payment_id(id, key.required()?);
        let BoughtView { order, name, .. } = *self.ctx.get_own_order(caller, id).await?;
        let charge = self.card_outcome(&order, payment, card).await?;
        let outcome = charge.outcome;

        let request = key.request_id(&*self.ctx.ids, caller.user);
        let WriteResult { value: order, replayed, index } =
            self.record_payment(order.showtime, id, payment, charge, request).await?;
        let is_purchase = outcome == PaymentOutcome::Succeeded && order.state == OrderState::Completed;
        let order_with_showtime = self.ctx.with_showtime(order, name).await?;
        if is_purchase && !replayed {
            order_with_showtime.showtime.record_write(SeatWrite::Purchased(id));
        }
        Ok(WriteResult { value: CardPaymentResult { payment, outcome, order_with_showtime }, replayed, index })
    }

    /// Charges the card if the order needs it. A retry gets the outcome of its first attempt.
    async fn card_outcome(
        self: &Arc<Self>,
        order: &OrderView,
        payment: PaymentId,
        card: &str,
    ) -> Result<Charge, ServiceError> {
        let is_known = order.payments.iter().any(|known| known.payment == payment);
        let charged = if order.state != OrderState::PendingPayment && !is_known {
            Err(Refusal::WrongOrderState { state: order.state }.into())
        } else if order.total.amount == 0 {
            Ok(Charge::without_card(PaymentOutcome::Succeeded, order.total))
        } else {
            self.charge_card(order, payment, card, is_known).await
        };
        match charged {
            // The order does not list every payment, so the engine may know this one although it was refused now.
            Err(refusal) if !refusal.is_server_error() && !is_known => {
                let outcome = earlier_outcome(&self.ctx.cluster, order.order, payment).await?.ok_or(refusal)?;
                Ok(Charge::without_card(outcome, order.total))
            }
            charged => charged,
        }
    }

    /// Charges a card unless another payment for the order is in progress. On timeout, the provider call continues in
    /// the background and its outcome is still recorded.
    async fn charge_card(
        self: &Arc<Self>,
        order: &OrderView,
        payment: PaymentId,
        card: &str,
        is_known: bool,
    ) -> Result<Charge, ServiceError> {
        let organisation = self.ctx.cache.showtime(order.showtime).await?.info.organisation;
        let account = self.payment_account(organisation).ok_or(ServiceError::NoPaymentProvider)?;
        if !account.provider.abilities().takes_tokens {
            return Err(ServiceError::UnknownCard);
        }
        if !is_known {
            self.begin_payment(order, payment, &account).await?;
        }
        let id = order.order;
        let showtime = order.showtime;
        let amount = order.total;
        let service = Arc::clone(self);
        let begin = BeginRequest {
            order: id,
            payment,
            begun_at: order.placed_at,
            amount,
            token: Some(card.to_owned()),
            // Only a hosted page needs these.
            title: String::new(),
            email: String::new(),
            return_url: String::new(),
            notice_url: String::new(),
        };
        let mut charging = Box::pin(async move {
            match service.await_provider(&account, PROVIDER_CALL_MAX, account.provider.begin(&begin)).await {
                Ok(BeginOutcome::Over(Status::Paid { fingerprint, .. })) => {
                    Ok(Charge { outcome: PaymentOutcome::Succeeded, amount, fingerprint })
                }
                Ok(BeginOutcome::Over(Status::Failed)) => Ok(Charge::without_card(PaymentOutcome::Failed, amount)),
                Err(ProviderError::UnknownCard) => Err(ServiceError::UnknownCard),
                Ok(_) | Err(_) => Err(ServiceError::ProviderTimeout),
            }
        });
        let Ok(charged) = tokio::time::timeout(self.ctx.config.provider_timeout(), &mut charging).await else {
            let service = Arc::clone(self);
            self.spawn_payment_task(async move {
                if let Ok(charge) = charging.await {
                    // If this fails, the reconciler polls the provider.
                    let _ =
                        service.record_payment(showtime, id, payment, charge, RequestId(service.ctx.ids.draw())).await;
                }
            });
            return Err(ServiceError::ProviderTimeout);
        };
        if matches!(charged, Err(ServiceError::UnknownCard)) && !is_known {
            self.give_up_payment(id, payment).await?;
        }
        charged
    }

    /// Records a payment's outcome in the engine, with a hash of its card if the tour of `showtime` has review on.
    pub(in crate::services) async fn record_payment(
        &self,
        showtime: ShowtimeId,
        order: OrderId,
        payment: PaymentId,
        Charge { outcome, amount, fingerprint }: Charge,
        request: RequestId,
    ) -> Result<WriteResult<Box<OrderView>>, ServiceError> {
        let payment = RecordPayment { order, payment, outcome, amount };
        // Boxed, so that this future does not enlarge the future of every payment.
        let record = if let Some(fingerprint) = fingerprint
            && let Some(key) = self.signal_keys.of_sale(showtime).boxed().await
        {
            ShardCommand::RecordCardPayment(Box::new(RecordCardPayment {
                payment,
                card: key.card(fingerprint.expose()),
            }))
        } else {
            ShardCommand::RecordPayment(payment)
        };
        let written = self
            .ctx
            .cluster
            .shard(order.group(), request, record)
            .await?
            .into_write_result(None, extract_recorded_order)?;
        self.expedite_refund(&written.value);
        Ok(written)
    }

    /// Registers a charge in the engine beforehand, which blocks concurrent payments for the order. If another payment
    /// is in progress, its provider is polled, because its gateway may have crashed or the buyer may have abandoned it.
    async fn begin_payment(
        &self,
        order: &OrderView,
        payment: PaymentId,
        account: &Account,
    ) -> Result<(), ServiceError> {
        let begin = async || self.open_payment(order, payment, account).await.map(drop);
        match begin().await {
            Err(error) if self.clear_blocking_payment(order, &error).await? => begin().await,
            begun => begun,
        }
    }

    /// Opens the transaction of a payment. `None` if its outcome is recorded already.
    pub(super) async fn open_payment(
        &self,
        order: &OrderView,
        payment: PaymentId,
        account: &Account,
    ) -> Result<Option<Transaction>, ServiceError> {
        let open = OpenPayment { order: order.order, user: order.user, payment, payment_method: account.name.clone() };
        // Do not use the caller's idempotency key: a retry would replay the stored response and report an abandoned
        // payment as still open.
        let request = RequestId(self.ctx.ids.draw());
        match self.ctx.cluster.shard(order.order.group(), request, ShardCommand::OpenPayment(open)).await?.outcome()? {
            Outcome::Transacted { transaction } => Ok(Some(*transaction)),
            Outcome::PaymentKnown { .. } => Ok(None),
            other => Err(unexpected(&other)),
        }
    }

    /// Records that nothing was charged under this id, nor will be.
    pub(super) async fn give_up_payment(&self, order: OrderId, payment: PaymentId) -> Result<(), ServiceError> {
        let command = ShardCommand::GiveUpPayment(GiveUpPayment { order, payment });
        self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), command).await?;
        Ok(())
    }

    /// The payment id that [`pay_by_card`](Self::pay_by_card) uses for this order and idempotency key.
    pub(crate) fn payment_id_for_key(&self, id: OrderId, key: &IdempotencyKey) -> Result<PaymentId, ServiceError> {
        Ok(payment_id(id, key.required()?))
    }

    /// Retries a payment in the background with the same idempotency key, until its outcome is known or the order ends.
    /// Does nothing if too many retries are running; the buyer must then retry.
    pub(crate) fn retry_payment(self: &Arc<Self>, caller: Caller, id: OrderId, card: String, key: IdempotencyKey) {
        let service = Arc::clone(self);
        self.spawn_payment_task(async move {
            let mut pause = RETRY_BACKOFF_MIN;
            loop {
                tokio::time::sleep(pause).await;
                match service.pay_by_card(caller, id, &card, &key).await {
                    Err(error) if error.is_server_error() => pause = (pause * 2).min(RETRY_BACKOFF_MAX),
                    Ok(_) | Err(_) => return,
                }
            }
        });
    }

    /// Wakes the reconciler if the order has a refund due, instead of waiting for the next round.
    pub(in crate::services) fn expedite_refund(&self, order: &OrderView) {
        let owes_foreign_currency =
            order.foreign.iter().any(|foreign| foreign.captured.amount > foreign.refunded.amount);
        if order.refund_due.amount > 0 || owes_foreign_currency {
            self.ctx.due_groups.add(order.order.group());
        }
    }

    /// Fails if no payment method is available for this hold, because an unpayable order would tie up its seats.
    /// `quoted` is the order's total, if it is not the hold's.
    pub(in crate::services) async fn require_payable(
        &self,
        id: HoldId,
        quoted: Option<vestibule_engine::Money>,
    ) -> Result<(), ServiceError> {
        if self.has_default_payment_account() {
            return Ok(());
        }
        let HoldAnswer::Live(hold) = self.ctx.cluster.read(GetHold(id)).await? else { return Ok(()) };
        let showtime = self.ctx.cache.showtime(hold.showtime).await?;
        let has_account = self.payment_account(showtime.info.organisation).is_some();
        let is_free = quoted.unwrap_or(hold.total).amount == 0;
        if is_free || has_account || self.bank_transfer_deadline(&showtime).await?.is_some() {
            return Ok(());
        }
        Err(ServiceError::NoPaymentProvider)
    }
}

/// The outcome of an earlier attempt at this payment, if there was one. Fails with an unknown outcome while that
/// attempt may still charge the card, because a refusal would tell the client that nothing was charged.
async fn earlier_outcome(
    cluster: &ClusterCalls,
    order: OrderId,
    payment: PaymentId,
) -> Result<Option<PaymentOutcome>, ServiceError> {
    let view = cluster.order(order, order_part::Payments).await?.ok_or_else(no_such_order)?;
    if view.payment.is_some_and(|(open, _)| open == payment) {
        return Err(ServiceError::ProviderTimeout);
    }
    Ok(view.order.payments.iter().find(|known| known.payment == payment).map(|known| known.outcome))
}

/// Extracts the order from the outcome of recording a new or duplicate payment.
pub(in crate::services) fn extract_recorded_order(outcome: Outcome) -> Result<Box<OrderView>, Outcome> {
    match outcome {
        Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. } => Ok(order),
        other => Err(other),
    }
}

/// Derives a payment id from an order and an idempotency key.
pub(in crate::services) fn payment_id(order: OrderId, key: &str) -> PaymentId {
    let digest = digest(&[order.to_string().as_bytes(), key.as_bytes()]);
    let mut bytes = [0; 8];
    bytes.copy_from_slice(&digest[..8]);
    PaymentId(u64::from_be_bytes(bytes))
}
