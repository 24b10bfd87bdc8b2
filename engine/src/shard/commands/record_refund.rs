//! `RecordRefund`: a refund succeeded or failed, as the payment provider reports it.

use super::record_payment::check_amount;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::order::{closed_state, due_in, owes};
use crate::shard::payment_history::is_at_failure_limit;
use crate::{
    Event, OrderState, Outcome, PaymentOutcome, PaymentView, RecordRefund, Refusal, TransactionKind, TransactionState,
};

/// The effect of a refund report, with the refund's index in the order's payment list if it is listed.
enum RefundEffect {
    /// No change: the report is a duplicate, or the order's failure limit is reached. Holds the reply.
    None(Outcome),
    /// The refund succeeded or failed.
    Ended(Option<usize>),
    /// A refund that had succeeded bounced.
    Bounced(Option<usize>),
}

impl Shard {
    pub(crate) fn record_refund(&mut self, ask: &RecordRefund, events: &mut Events) -> Result<Outcome, Refusal> {
        let effect = self.refund_effect(ask)?;

        if !matches!(effect, RefundEffect::None(Outcome::PaymentKnown { .. })) {
            self.close_transaction(ask.order, (ask.refund, TransactionKind::Refund), ask.outcome, ask.amount);
        }
        let outcome = match effect {
            RefundEffect::None(outcome) => outcome,
            RefundEffect::Ended(known) => self.book_refund(ask, known, events),
            RefundEffect::Bounced(known) => self.bounce_refund(ask, known, events),
        };
        self.plan_refund(ask.order, Some((ask.refund, ask.outcome)));
        Ok(outcome)
    }

    /// Validates a report as [`record_refund`](Self::record_refund) would, without applying it.
    pub(super) fn check_refund(&self, ask: &RecordRefund) -> Result<(), Refusal> {
        self.refund_effect(ask).map(drop)
    }

    /// Decides what a report changes, or why it is refused.
    fn refund_effect(&self, ask: &RecordRefund) -> Result<RefundEffect, Refusal> {
        check_amount(ask.amount, 1)?;
        let order = self.order(ask.order)?;
        // Two gateways may report the same refund, and a stale success may arrive after the bounce.
        let noted = self.transactions.get(ask.order, ask.refund).map(|it| (it.kind, it.state));
        if noted == Some((TransactionKind::Refund, TransactionState::Failed)) {
            return Ok(RefundEffect::None(Outcome::PaymentKnown {
                payment: ask.refund,
                order: Box::new(order.clone()),
            }));
        }
        let (mut known, mut is_known) = (None, false);
        if let Some((index, refund)) = self.known_payment(order, ask.refund) {
            (known, is_known) = (index, true);
            let has_bounced = self.has_bounced(ask.order, ask.refund);
            // A success after a failure means that the provider retried under the same id. For a bounced refund, the
            // report is stale instead.
            let is_new =
                refund.outcome == PaymentOutcome::Failed && ask.outcome == PaymentOutcome::Succeeded && !has_bounced;
            if !refund.refund || refund.amount != ask.amount && !is_new {
                return Err(Refusal::PaymentIdReused);
            }
            if refund.outcome == PaymentOutcome::Succeeded && ask.outcome == PaymentOutcome::Failed {
                return Ok(RefundEffect::Bounced(known));
            }
            if !is_new {
                let order = Box::new(order.clone());
                return Ok(RefundEffect::None(Outcome::PaymentKnown { payment: ask.refund, order }));
            }
        }
        let due = due_in(order, ask.amount.currency);
        if ask.outcome == PaymentOutcome::Succeeded && ask.amount.amount > due {
            return Err(Refusal::MoreThanDue { due });
        }
        if ask.outcome == PaymentOutcome::Succeeded && self.is_at_success_limit(order, true) {
            return Err(Refusal::AtCapacity { what: "refunds of the order".into() });
        }
        if !is_known && ask.outcome == PaymentOutcome::Failed && is_at_failure_limit(order) {
            return Ok(RefundEffect::None(Outcome::Ordered { order: Box::new(order.clone()) }));
        }
        Ok(RefundEffect::Ended(known))
    }

    /// Records a refund's success or failure.
    fn book_refund(&mut self, ask: &RecordRefund, known: Option<usize>, events: &mut Events) -> Outcome {
        let now = self.state.now;
        let refund =
            PaymentView { payment: ask.refund, outcome: ask.outcome, amount: ask.amount, at: now, refund: true };
        self.append_payment(ask.order, known, refund);
        let order = self.order_mut(ask.order);
        let (id, refund, amount) = (ask.order, ask.refund, ask.amount);
        match ask.outcome {
            PaymentOutcome::Failed => events.push(order.showtime, Event::RefundFailed { order: id, refund, amount }),
            PaymentOutcome::Succeeded => {
                if amount.currency == order.total.currency {
                    order.refund_due.amount -= amount.amount;
                    order.refunded.amount += amount.amount;
                } else if let Some(foreign) =
                    order.foreign.iter_mut().find(|foreign| foreign.captured.currency == amount.currency)
                {
                    foreign.refunded.amount += amount.amount;
                }
                if order.state == OrderState::RefundDue && !owes(order) {
                    order.state = OrderState::Refunded;
                }
                events.push(order.showtime, Event::PaymentRefunded { order: id, refund, amount });
            }
        }
        Outcome::Ordered { order: Box::new(order.clone()) }
    }

    /// Records that the buyer's bank returned a refund, possibly days after the provider sent it. The amount becomes
    /// due again.
    fn bounce_refund(&mut self, ask: &RecordRefund, known: Option<usize>, events: &mut Events) -> Outcome {
        let (id, refund, amount, at) = (ask.order, ask.refund, ask.amount, self.state.now);
        self.record_refund_bounce(
            id,
            known,
            PaymentView { payment: refund, outcome: ask.outcome, amount, at, refund: true },
        );
        let order = self.order_mut(id);
        if amount.currency == order.total.currency {
            order.refunded.amount -= amount.amount;
            order.refund_due.amount += amount.amount;
        } else {
            let mut foreign = order.foreign.iter_mut();
            let foreign = foreign.find(|foreign| foreign.captured.currency == amount.currency);
            foreign.expect("a refund of this currency was booked").refunded.amount -= amount.amount;
        }
        if !matches!(order.state, OrderState::PendingPayment | OrderState::Completed) {
            order.state = closed_state(order, order.state);
        }
        events.push(order.showtime, Event::RefundFailed { order: id, refund, amount });
        Outcome::Ordered { order: Box::new(order.clone()) }
    }
}
