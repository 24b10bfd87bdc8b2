//! Payments: each is opened in the engine, made by the provider, and recorded. Here are the cards that are charged at once.

use super::write_result::{IntoWriteResult, WriteResult};
use super::orders::OrderWithShowtime;
use super::state::AppState;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::{ServiceError, unexpected};
use crate::common::idempotency::{IdempotencyKey, digest};
use crate::cache::SeatWrite;
use crate::tokens::Caller;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    BeginPayment, BoughtView, GiveUpPayment, HoldAnswer, HoldId, Money, OpenPayment, OrderId, OrderState, OrderView,
    Outcome, PaymentId, PaymentOutcome, RecordPayment, Refusal, RequestId, ShardAnswer, ShardCommand, ShardQuery,
    Transaction,
};
use vestibule_payments::{Account, BeginRequest, BeginOutcome, ProviderError, Status};

/// The pause between two tries of a payment whose outcome is unknown: at first, and the longest.
const RETRY_BACKOFF_MIN: Duration = Duration::from_secs(1);

const RETRY_BACKOFF_MAX: Duration = Duration::from_secs(30);

/// A payment that the provider has accepted or declined.
pub(crate) struct CardPaymentResult {
    pub(crate) payment: PaymentId,
    pub(crate) outcome: PaymentOutcome,
    pub(crate) loaded: OrderWithShowtime,
}

impl AppState {
    /// Charges a card for an order, and records the outcome.
    ///
    /// The payment id follows from order and key: a retry charges under the same one, so the provider charges once, and
    /// the engine records it once. Of two requests with different keys, only one is charged at a time: see
    /// [`begin_payment`](Self::begin_payment).
    pub(crate) async fn pay_by_card(
        self: &Arc<Self>,
        caller: Caller,
        id: OrderId,
        card: &str,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<CardPaymentResult>, ServiceError> {
        let payment = payment_id(id, key.required()?);
        let BoughtView { order, name, .. } = *self.get_own_order(caller, id).await?;
        let is_known = order.payments.iter().any(|known| known.payment == payment);
        if order.state != OrderState::PendingPayment && !is_known {
            return Err(Refusal::WrongOrderState { state: order.state }.into());
        }

        let outcome = match order.total.amount {
            0 => PaymentOutcome::Succeeded,
            _ => self.charge_card(&order, payment, card, is_known).await?,
        };
        let request = key.request_id(&*self.ids, caller.user);
        let WriteResult { value: order, replayed, index } =
            self.record_payment(id, payment, (outcome, order.total), request).await?;
        let loaded = self.with_showtime(order, name).await?;
        if !replayed && outcome == PaymentOutcome::Succeeded && loaded.order.state == OrderState::Completed {
            loaded.showtime.record_write(SeatWrite::Purchased(id));
        }
        Ok(WriteResult { value: CardPaymentResult { payment, outcome, loaded }, replayed, index })
    }

    /// Asks the provider to charge a card, if no other payment of the order is under way. If it takes longer than a request
    /// may, the call goes on without the request, and its outcome is recorded all the same.
    async fn charge_card(
        self: &Arc<Self>,
        order: &OrderView,
        payment: PaymentId,
        card: &str,
        is_known: bool,
    ) -> Result<PaymentOutcome, ServiceError> {
        let organisation = self.cache.showtime(order.showtime).await?.info.organisation;
        let account = self.payment_account(organisation).ok_or(ServiceError::NoPaymentProvider)?;
        if !account.provider.abilities().takes_tokens {
            return Err(ServiceError::UnknownCard);
        }
        if !is_known {
            self.begin_payment(order, payment, &account).await?;
        }
        let (id, amount, app) = (order.order, order.total, Arc::clone(self));
        let (title, email, return_url, notice_url) = Default::default();
        let (begun_at, token) = (order.placed_at, Some(card.to_owned()));
        let begin = BeginRequest { order: id, payment, begun_at, amount, token, title, email, return_url, notice_url };
        let mut charging = Box::pin(async move {
            match app.await_provider(&account, PROVIDER_CALL_MAX, account.provider.begin(&begin)).await {
                Ok(BeginOutcome::Over(Status::Paid { .. })) => Ok(PaymentOutcome::Succeeded),
                Ok(BeginOutcome::Over(Status::Failed)) => Ok(PaymentOutcome::Failed),
                Err(ProviderError::UnknownCard) => Err(ServiceError::UnknownCard),
                Ok(_) | Err(_) => Err(ServiceError::ProviderTimeout),
            }
        });
        let Ok(charged) = tokio::time::timeout(self.config.provider_timeout(), &mut charging).await else {
            let app = Arc::clone(self);
            self.spawn_payment_task(async move {
                if let Ok(outcome) = charging.await {
                    // If this fails, the reconciler asks the provider.
                    let _ = app.record_payment(id, payment, (outcome, amount), RequestId(app.ids.draw())).await;
                }
            });
            return Err(ServiceError::ProviderTimeout);
        };
        if charged == Err(ServiceError::UnknownCard) && !is_known {
            self.give_up_payment(id, payment).await?;
        }
        charged
    }

    /// Records in the engine the outcome of a payment.
    pub(super) async fn record_payment(
        &self,
        order: OrderId,
        payment: PaymentId,
        (outcome, amount): (PaymentOutcome, Money),
        request: RequestId,
    ) -> Result<WriteResult<Box<OrderView>>, ServiceError> {
        let record = ShardCommand::RecordPayment(RecordPayment { order, payment, outcome, amount });
        let written = self.cluster.shard(order.group(), request, record).await?.into_write_result(None, extract_recorded_order)?;
        self.expedite_refund(&written.value);
        Ok(written)
    }

    /// Records a charge in the engine before it is made, so that no other payment of the order can begin meanwhile. If
    /// one is under way, its gateway may have died or its buyer changed their mind, so the provider is asked about it.
    async fn begin_payment(&self, order: &OrderView, payment: PaymentId, account: &Account) -> Result<(), ServiceError> {
        let begin = async || match self.open_payment(order, payment, account).await {
            Err(ServiceError::Cluster(CallError::Upgrading)) => {
                let begin = BeginPayment { order: order.order, user: order.user, payment };
                let request = RequestId(self.ids.draw());
                match self.cluster.shard(order.order.group(), request, ShardCommand::BeginPayment(begin)).await {
                    // While the cluster is being upgraded, it cannot keep payments apart yet. Orders are paid all the same.
                    Err(CallError::Upgrading) => Ok(()),
                    applied => applied?.into_write_result(None, |_| Ok(())).map(drop),
                }
            }
            opened => opened.map(drop),
        };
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
        let open = OpenPayment { order: order.order, user: order.user, payment, way: account.name.clone() };
        // Not under the caller's key: after the payment was given up, a repeated request would get the remembered reply
        // that it has begun.
        let request = RequestId(self.ids.draw());
        match self.cluster.shard(order.order.group(), request, ShardCommand::OpenPayment(open)).await?.outcome()? {
            Outcome::Transacted { transaction } => Ok(Some(*transaction)),
            Outcome::PaymentKnown { .. } => Ok(None),
            other => Err(unexpected(&other)),
        }
    }

    /// Records that nothing was charged under this id, nor will be.
    pub(super) async fn give_up_payment(&self, order: OrderId, payment: PaymentId) -> Result<(), ServiceError> {
        let command = ShardCommand::GiveUpPayment(GiveUpPayment { order, payment });
        match self.cluster.shard(order.group(), RequestId(self.ids.draw()), command).await {
            Ok(_) | Err(CallError::Upgrading) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// The id that [`pay`](Self::pay) gives to a payment of this order under this key.
    pub(crate) fn payment_id_for_key(&self, id: OrderId, key: &IdempotencyKey) -> Result<PaymentId, ServiceError> {
        Ok(payment_id(id, key.required()?))
    }

    /// Retries a payment whose outcome is unknown, under its key, until it is known or the order has ended. If too many
    /// are under way, it does nothing, and the buyer has to retry.
    pub(crate) fn retry_payment(self: &Arc<Self>, caller: Caller, id: OrderId, card: String, key: IdempotencyKey) {
        let app = Arc::clone(self);
        self.spawn_payment_task(async move {
            let mut pause = RETRY_BACKOFF_MIN;
            loop {
                tokio::time::sleep(pause).await;
                match app.pay_by_card(caller, id, &card, &key).await {
                    Err(error) if error.is_server_error() => pause = (pause * 2).min(RETRY_BACKOFF_MAX),
                    Ok(_) | Err(_) => return,
                }
            }
        });
    }

    /// Pays a due refund of an order soon, instead of in the next round.
    pub(super) fn expedite_refund(&self, order: &OrderView) {
        let owes_foreign = order.foreign.iter().any(|foreign| foreign.captured.amount > foreign.refunded.amount);
        if order.refund_due.amount > 0 || owes_foreign {
            self.due_groups.add(order.order.group());
        }
    }

    /// Refuses an order of this hold if there is no way to pay it: otherwise its seats would be kept for nothing.
    pub(super) async fn require_payable(&self, id: HoldId) -> Result<(), ServiceError> {
        if self.has_default_payment_account() {
            return Ok(());
        }
        let (answer, _) = self.cluster.ask_shard(id.group(), &ShardQuery::Hold(id), Consistency::Linearizable).await?;
        let ShardAnswer::Hold(HoldAnswer::Live(hold)) = answer else { return Ok(()) };
        let showtime = self.cache.showtime(hold.showtime).await?;
        let has_account = self.payment_account(showtime.info.organisation).is_some();
        if hold.total.amount == 0 || has_account || self.bank_transfer_deadline(&showtime).await?.is_some() {
            return Ok(());
        }
        Err(ServiceError::NoPaymentProvider)
    }
}

/// The order after money was recorded, for the first time or again.
pub(super) fn extract_recorded_order(outcome: Outcome) -> Result<Box<OrderView>, Outcome> {
    match outcome {
        Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. } => Ok(order),
        other => Err(other),
    }
}

/// The id of the payment of this order under this key.
pub(super) fn payment_id(order: OrderId, key: &str) -> PaymentId {
    let digest = digest(&[order.to_string().as_bytes(), key.as_bytes()]);
    let mut bytes = [0; 8];
    bytes.copy_from_slice(&digest[..8]);
    PaymentId(u64::from_be_bytes(bytes))
}
