//! Simulated refunds. The provider does not limit the total, so checkers can detect excess refunds.

use super::pages::charge_of;
use super::{Inner, ProviderLedger};
use crate::names::PROVIDER;
use crate::visits::Refunded;
use std::time::Duration;
use vestibule_engine::{PaymentId, PaymentOutcome};
use vestibule_payments::{Cause, ProviderRefundRequest, Return, ReturnState, WebhookEvent};

/// The planned outcome of a new refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RefundPlan {
    Arrives,
    Fails,
    /// Stays pending for this duration, then ends with this outcome.
    Hangs(Duration, PaymentOutcome),
    /// The refund succeeds, then bounces after this delay.
    Bounces(Duration),
    /// The call fails, and so does every retry until its idempotency key expires.
    StoredError,
}

pub(super) struct Refund {
    asked: Refunded,
    /// The hosted payment being refunded. Empty for a token charge.
    page: String,
    made_at: Duration,
    state: ReturnState,
    /// The time and new state of the next transition.
    next: Option<(Duration, ReturnState)>,
}

impl Refund {
    pub(super) fn will_change(&self) -> bool {
        self.next.is_some()
    }

    fn to_response(&self, number: usize) -> Return {
        let reference = if self.page.is_empty() { String::new() } else { format!("refund-{number}") };
        Return { reference, cause: Cause::Refund(self.asked.refund), amount: self.asked.amount, state: self.state }
    }

    /// The refund as checkers see it, or `None` while it is pending.
    fn decided(&self) -> Option<Refunded> {
        match self.state {
            ReturnState::Pending => None,
            ReturnState::Done => Some(self.asked),
            ReturnState::Failed => Some(Refunded { outcome: PaymentOutcome::Failed, ..self.asked }),
        }
    }
}

impl ProviderLedger {
    /// Creates a refund, or returns `None` on error. Reusing an idempotency key within `keys_for` moves no more money;
    /// a reuse with a different amount is recorded in `visits`. At most one refund per order fails or bounces.
    pub(crate) fn refund(
        &self,
        repay: &ProviderRefundRequest,
        mut course: RefundPlan,
        keys_for: Duration,
    ) -> Option<Return> {
        let mut inner = self.lock();
        let now = self.trace.now();
        let page = repay.of.reference.clone();
        let order = repay.of.order;
        let of = (!page.is_empty()).then_some(repay.of.id);
        let asked = Refunded { refund: repay.id, order, of, amount: repay.amount, outcome: PaymentOutcome::Succeeded };
        let is_known = |it: &Refund| it.asked.refund == repay.id && now - it.made_at < keys_for;
        if let Some(number) = inner.refunds.iter().position(is_known) {
            let known = &inner.refunds[number];
            if known.asked != asked {
                self.visits.note_refund(PROVIDER, asked);
            }
            return Some(known.to_response(number));
        }
        if course == RefundPlan::StoredError && !inner.stored_errors.contains_key(&repay.id) {
            inner.stored_errors.insert(repay.id, now);
            inner.count("stored-error");
        }
        if !inner.is_closed && inner.stored_errors.get(&repay.id).is_some_and(|at| now - *at < keys_for) {
            return None;
        }
        let fails =
            matches!(course, RefundPlan::Fails | RefundPlan::Bounces(_) | RefundPlan::Hangs(_, PaymentOutcome::Failed));
        if fails && !inner.failed.insert(order) {
            course = RefundPlan::Arrives;
        }
        let (state, next) = match course {
            RefundPlan::Arrives | RefundPlan::StoredError => (ReturnState::Done, None),
            RefundPlan::Fails => (ReturnState::Failed, None),
            RefundPlan::Hangs(span, PaymentOutcome::Succeeded) => {
                (ReturnState::Pending, Some((now + span, ReturnState::Done)))
            }
            RefundPlan::Hangs(span, PaymentOutcome::Failed) => {
                (ReturnState::Pending, Some((now + span, ReturnState::Failed)))
            }
            RefundPlan::Bounces(span) => (ReturnState::Done, Some((now + span, ReturnState::Failed))),
        };
        if next.is_some() {
            inner.count(if state == ReturnState::Pending { "refund-hangs" } else { "refund-bounces" });
        }
        let number = inner.refunds.len();
        inner.refunds.push(Refund { asked, page, made_at: now, state, next });
        self.publish(&mut inner, number);
        Some(inner.refunds[number].to_response(number))
    }

    /// The refunds of a hosted payment.
    pub(crate) fn returns(&self, payment: PaymentId) -> Vec<Return> {
        let inner = self.lock();
        let all = inner.refunds.iter().enumerate().filter(|(_, refund)| refund.asked.of == Some(payment));
        all.map(|(number, refund)| refund.to_response(number)).collect()
    }

    /// Applies the refund transitions that are due by `until`.
    pub(super) fn advance_refunds(&self, inner: &mut Inner, until: Duration) {
        for number in 0..inner.refunds.len() {
            let refund = &mut inner.refunds[number];
            if let Some((_, state)) = refund.next.take_if(|(at, _)| *at <= until) {
                refund.state = state;
                self.publish(inner, number);
            }
        }
    }

    fn publish(&self, inner: &mut Inner, number: usize) {
        let refund = &inner.refunds[number];
        match refund.decided() {
            Some(decided) => self.visits.note_refund(PROVIDER, decided),
            None => self.trace.note(PROVIDER, format!("{} of {} is pending", refund.asked.refund, refund.asked.order)),
        }
        if !refund.page.is_empty() {
            inner.page_webhooks.push(WebhookEvent { reference: charge_of(&refund.page), of_returns: true });
        }
    }
}
