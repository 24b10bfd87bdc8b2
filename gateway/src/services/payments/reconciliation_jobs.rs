//! The reconciler's work on one order: it leases the poll, then checks the payment or advances the refund.

use super::payment_polling::PollAction;
use super::poll_schedule::{self, POLL_AGE_MAX};
use super::reconciler::Reconciler;
use super::refund_routing::RefundRoute;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::ServiceError;
use crate::common::metrics::ReconcileOutcome;
use std::time::Duration;
use vestibule_cluster::{CallError, ProposeError};
use vestibule_engine::{
    AcquirePollLease, DueRefund, Millis, MoneyView, NoteTransaction, ParkRefund, PaymentId, RequestId, ShardCommand,
    Timestamp, TransactionState,
};

/// The grace period in which the gateway that began a payment can record its outcome or reference.
const POLL_AFTER: Millis = Millis(10_000);
/// How long a gateway that lacks an account leaves its work to other gateways, as during a configuration rollout.
const ROLLOUT_MAX: Millis = Millis(10 * 60 * 1_000);
/// How often a job asks an overloaded group for its lease within one round.
const LEASE_ATTEMPTS_MAX: u32 = 3;

impl Reconciler<'_> {
    /// The name of the account that a job will call. It is empty if the job calls none.
    pub(super) async fn account_to_call(&self, view: &MoneyView, is_refund: bool) -> Result<String, ServiceError> {
        let organisation = self.ctx.order_organisation(view).await?;
        let account =
            match view.refund.filter(|_| is_refund).map(|due| self.payments.refund_route(organisation, view, &due)) {
                Some(RefundRoute::Provider { account, .. }) => Some(account),
                Some(RefundRoute::Disputed | RefundRoute::Offset(..)) => {
                    self.payments.provider_payments(view).pop().map(|it| it.0)
                }
                Some(RefundRoute::Manual(_) | RefundRoute::NoAccount(_)) => None,
                None => {
                    let known = view.payment.and_then(|(id, _)| view.payment_history.get(id));
                    self.payments.payment_account_for_transaction(organisation, known)
                }
            };
        Ok(account.map(|account| account.name).unwrap_or_default())
    }

    pub(super) async fn reconcile(&self, view: &MoneyView, is_refund: bool) {
        let (id, result) = match (view.payment, view.refund) {
            (_, Some(due)) if is_refund => (due.refund, Box::pin(self.reconcile_refund(view, due)).await),
            (Some((id, begun_at)), _) => (id, Box::pin(self.reconcile_payment(view, id, begun_at)).await),
            _ => return,
        };
        let order = view.order.order;
        let payment = id;
        let reconciled = match result {
            Ok(None) => return,
            Ok(Some(reconciled)) => {
                tracing::debug!(%order, %payment, reconciled = reconciled.as_str(), "in-flight payment reconciled");
                reconciled
            }
            Err(error) if error.is_server_error() => ReconcileOutcome::Unanswered,
            Err(error) => {
                // The provider has moved money, but the engine refuses to record it.
                tracing::error!(
                    event = "transaction_record_failed",
                    %order,
                    %payment,
                    code = %error.code(),
                    %error,
                    "failed to record a provider transaction"
                );
                ReconcileOutcome::Unanswered
            }
        };
        self.ctx.metrics.reconciled(reconciled);
    }

    async fn reconcile_payment(
        &self,
        view: &MoneyView,
        id: PaymentId,
        begun_at: Timestamp,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let order = view.order.order;
        let now = self.ctx.clock.now();
        let known = view.payment_history.get(id);
        let page = known.filter(|known| !known.reference.is_empty());
        if page.is_none() && now < begun_at + POLL_AFTER {
            return Ok(None);
        }
        let is_ours = known.is_none_or(|known| self.payments.payment_account_by_name(&known.payment_method).is_some());
        let until =
            poll_schedule::next_payment_poll(&view.order, page, page.map_or(begun_at, |page| page.begun_at), now);
        if (is_ours || now >= view.order.pay_by + ROLLOUT_MAX) && !self.acquire_poll_lease(view, id, until).await? {
            return Ok(None);
        }
        let is_over = page.is_some_and(|page| poll_schedule::should_cancel(&view.order, page, now));
        let action = if is_over { PollAction::Cancel } else { PollAction::Check };
        let polled = self.payments.poll_payment(view, id, action, PROVIDER_CALL_MAX).await;
        if let Some(page) = page.filter(|page| page.state == TransactionState::Open)
            && is_over
            && matches!(polled, Ok(None))
            && let Some(poll_at) = poll_schedule::next_abandoned_poll(&view.order, now)
        {
            let note = NoteTransaction { order, id, reference: page.reference.clone(), ..Default::default() };
            self.payments.update_transaction(NoteTransaction { poll_at: Some(poll_at), ..note }).await?;
        }
        match page.filter(|page| now >= page.begun_at + POLL_AGE_MAX && !matches!(polled, Ok(Some(_)))) {
            // A webhook or a re-sync still records the payment if it succeeds after all.
            Some(page) => {
                tracing::warn!(
                    event = "payment_abandoned",
                    %order,
                    payment = %id,
                    "payment abandoned: the provider never reported an outcome"
                );
                let reference = page.reference.clone();
                let state = Some(TransactionState::Ended);
                self.payments
                    .update_transaction(NoteTransaction { order, id, reference, state, ..Default::default() })
                    .await?;
                Ok(Some(ReconcileOutcome::GivenUp))
            }
            None => polled,
        }
    }

    async fn reconcile_refund(
        &self,
        view: &MoneyView,
        due: DueRefund,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let order = view.order.order;
        let now = self.ctx.clock.now();
        let route = self.payments.refund_route(self.ctx.order_organisation(view).await?, view, &due);
        let is_slow = match route {
            _ if now < due.from => return Ok(None),
            RefundRoute::Manual(_) => return self.park_refund(view).await,
            RefundRoute::NoAccount(_) if now < due.from + ROLLOUT_MAX => return Ok(None),
            RefundRoute::Disputed | RefundRoute::NoAccount(_) => true,
            _ => view.payment_history.get(due.refund).is_some_and(|it| it.state == TransactionState::Pending),
        };
        let until = poll_schedule::next_refund_poll(due.from, is_slow, now);
        if !self.acquire_poll_lease(view, due.refund, until).await? {
            return Ok(None);
        }
        let result = self.payments.advance_refund(view, due).await;
        if now >= due.from + POLL_AGE_MAX && !matches!(result, Ok(Some(ReconcileOutcome::Refunded))) {
            tracing::warn!(
                event = "refund_left_to_staff",
                %order,
                refund = %due.refund,
                "refund left to staff: the provider never reported an outcome"
            );
            self.park_refund(view).await?;
        }
        result
    }

    /// Takes a refund out of its queue. The engine refuses if the order has changed, and the next round reads it again.
    async fn park_refund(&self, view: &MoneyView) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let order = view.order.order;
        let park = ShardCommand::ParkRefund(ParkRefund { order, seen: view.fingerprint() });
        self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), park).await?;
        Ok(None)
    }

    /// Tries to lease the next provider poll. Returns whether this gateway should make the call.
    async fn acquire_poll_lease(
        &self,
        view: &MoneyView,
        id: PaymentId,
        until: Timestamp,
    ) -> Result<bool, ServiceError> {
        let order = view.order.order;
        let take = ShardCommand::AcquirePollLease(AcquirePollLease { order, id, until });
        let mut attempts = 1;
        loop {
            match self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), take.clone()).await {
                // A round starts its jobs at once and in a fixed order, so a full group would reject the same job in
                // every round.
                Err(CallError::Command(_, ProposeError::Overloaded(_))) if attempts < LEASE_ATTEMPTS_MAX => {
                    attempts += 1;
                    let jitter = u64::try_from(self.ctx.ids.draw() % 200).unwrap_or_default();
                    tokio::time::sleep(Duration::from_millis(50 + jitter)).await;
                }
                applied => return Ok(applied?.result.is_ok()),
            }
        }
    }
}
