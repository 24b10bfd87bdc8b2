//! Polls a provider for a payment's status and records it. Returning buyers, provider webhooks and the reconciler all
//! use this path, so ordering and duplicates do not matter.

use super::card_payments::Charge;
use super::provider_state::PollTrigger;
use super::providers::provider_payment;
use super::service::PaymentService;
use crate::common::config::PROVIDER_CALL_MAX;
use crate::common::error::ServiceError;
use crate::common::metrics::ReconcileOutcome;
use crate::services::context::orders::OrderWithShowtime;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    Millis, MoneyView, NoteTransaction, OrderState, OrderView, PaymentId, PaymentOutcome, Refusal, RequestId,
    TransactionState,
};
use vestibule_payments::{ProviderError, Status};
use vestibule_trace::{Span, SpanKind};

/// A charge that is still unknown to the provider after this long counts as never made, because the request that
/// started it has ended.
const UNKNOWN_CHARGE_TIMEOUT: Duration = Duration::from_secs(60);
/// A payment discovered this late may already be disputed or refunded. Webhooks about that would have matched no
/// recorded payment.
const FOUND_LATE_AFTER: Millis = Millis(10 * 60 * 1_000);
/// A charge for an ended order is abandoned if the provider is unreachable this long after the charge began.
const PROVIDER_OUTAGE_MAX: Duration = Duration::from_secs(24 * 60 * 60);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PollAction {
    /// Only query the status.
    Check,
    /// Cancel the payment if it can still be paid.
    Cancel,
}

impl PaymentService {
    /// Queries a payment's status and records it. Returns the final outcome, or `None` while the payment is in
    /// progress.
    pub(super) async fn poll_payment(
        &self,
        view: &MoneyView,
        id: PaymentId,
        action: PollAction,
        timeout: Duration,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let span = Span::for_order(view.order.order, "poll payment", SpanKind::Internal);
        span.scope(Box::pin(self.query_and_record_status(view, id, action, timeout))).await
    }

    async fn query_and_record_status(
        &self,
        view: &MoneyView,
        id: PaymentId,
        action: PollAction,
        timeout: Duration,
    ) -> Result<Option<ReconcileOutcome>, ServiceError> {
        let order = view.order.order;
        let known = view.payment_history.get(id);
        let payment = provider_payment(view, id);
        let account = self.payment_account_for_transaction(self.ctx.order_organisation(view).await?, known);
        let has_page = !payment.reference.is_empty();
        let ends =
            action == PollAction::Cancel && has_page && known.is_some_and(|it| it.state == TransactionState::Open);
        let status = match &account {
            Some(account) => {
                let provider = &account.provider;
                let asked = if ends { provider.cancel_and_get_status(&payment) } else { provider.status(&payment) };
                self.await_provider(account, timeout, asked).await
            }
            None => Err(ProviderError::NoAnswer("the payment account is not configured on this gateway".to_owned())),
        };

        let note = NoteTransaction { order, id, reference: payment.reference.clone(), ..NoteTransaction::default() };
        let record = async |charge: Charge| {
            let outcome = charge.outcome;
            self.record_payment(view.order.showtime, order, id, charge, RequestId(self.ctx.ids.draw())).await?;
            Ok::<_, ServiceError>(Some(ReconcileOutcome::of_charge(outcome)))
        };
        let state = match status {
            Ok(Status::Paid { amount, charge, fingerprint }) => {
                self.providers.remember_references(order, [&charge]);
                // Store the charge id first, because a recorded payment is never polled again.
                if known.is_some() && charge != payment.charge {
                    self.update_transaction(NoteTransaction { charge, ..note }).await?;
                }
                let recorded = record(Charge { outcome: PaymentOutcome::Succeeded, amount, fingerprint }).await?;
                let is_late =
                    has_page && known.is_some_and(|it| self.ctx.clock.now() >= it.begun_at + FOUND_LATE_AFTER);
                if let Some(account) = account.filter(|_| is_late)
                    && let Ok(view) = self.get_order_transactions(order).await
                {
                    // If this fails, the next webhook for the payment repeats the query.
                    let _ = self.poll_refunds_and_disputes(&view, (&account, id), timeout).await;
                }
                return Ok(recorded);
            }
            Ok(Status::Failed) => return record(Charge::without_card(PaymentOutcome::Failed, payment.amount)).await,
            Ok(Status::Expired) => TransactionState::Ended,
            Ok(Status::Open) => TransactionState::Open,
            Ok(Status::Pending) => TransactionState::Pending,
            Ok(Status::Unknown) | Err(_) if has_page => return Err(ServiceError::ProviderUnavailable),
            unanswered => {
                let begun_at = view.payment.map_or(self.ctx.clock.now(), |(_, begun_at)| begun_at);
                let age = Duration::from_millis((self.ctx.clock.now() - begun_at).0);
                let is_over = match unanswered {
                    // Buyers are redirected only after the reference is stored, so it is enough that the request has
                    // timed out.
                    Ok(_) if account.is_some_and(|it| !it.provider.abilities().takes_tokens) => {
                        age >= self.ctx.config.provider_timeout()
                    }
                    Ok(_) => age >= UNKNOWN_CHARGE_TIMEOUT,
                    Err(_) => view.order.state != OrderState::PendingPayment && age >= PROVIDER_OUTAGE_MAX,
                };
                if is_over {
                    self.give_up_payment(order, id).await?;
                }
                return Ok(is_over.then_some(ReconcileOutcome::GivenUp));
            }
        };
        if known.is_some_and(|it| it.is_under_way() && it.state != state) {
            // A bank may respond at any moment, so schedule the first poll immediately.
            let poll_at = (state == TransactionState::Pending).then(|| self.ctx.clock.now());
            self.update_transaction(NoteTransaction { state: Some(state), poll_at, ..note }).await?;
        }
        Ok((state == TransactionState::Ended).then_some(ReconcileOutcome::GivenUp))
    }

    /// If a command was refused because another payment is in progress, tries to cancel that payment. Returns whether
    /// it has ended.
    pub(in crate::services) async fn clear_blocking_payment(
        &self,
        order: &OrderView,
        error: &ServiceError,
    ) -> Result<bool, ServiceError> {
        let &ServiceError::Refused { refusal: Refusal::PaymentInProgress { .. }, .. } = error else {
            return Ok(false);
        };
        let view = self.get_order_transactions(order.order).await?;
        let Some((payment, _)) = view.payment else { return Ok(true) };
        let has_page = view.payment_history.get(payment).is_some_and(|it| !it.reference.is_empty());
        if has_page && !self.providers.await_poll_slot(order.order, PollTrigger::Buyer).await {
            return Ok(false);
        }
        match self.poll_payment(&view, payment, PollAction::Cancel, self.ctx.config.provider_timeout() / 2).await {
            Err(ServiceError::ProviderUnavailable) => Ok(false),
            polled => Ok(polled?.is_some()),
        }
    }

    /// Cancels the open hosted-page payment of a cancelled order, if there is one.
    pub(in crate::services) fn cancel_payment_in_background(self: &Arc<Self>, loaded: &OrderWithShowtime) {
        if !self.provider_capabilities(loaded.showtime.info.organisation).has_page {
            return;
        }
        let service = Arc::clone(self);
        let order = loaded.order.order;
        self.spawn_payment_task(async move {
            if let Ok(view @ MoneyView { payment: Some((payment, _)), .. }) =
                service.get_order_transactions(order).await
            {
                // If this fails, the reconciler cancels the payment.
                let _ = service.poll_payment(&view, payment, PollAction::Cancel, PROVIDER_CALL_MAX).await;
            }
        });
    }
}
