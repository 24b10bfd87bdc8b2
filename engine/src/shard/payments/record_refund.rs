//! `RecordRefund`: records a refund's success or failure, as reported by the provider.

use super::history::is_at_failure_limit;
use super::record_payment::check_amount;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::orders::{closed_state, due_in, has_refund_due};
use crate::{
    Event, Money, OrderId, OrderState, Outcome, PaymentId, PaymentOutcome, PaymentView, REFUND_ATTEMPTS_MAX,
    RecordRefund, Refusal, SaleCause, TransactionKind, TransactionState,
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
    pub(crate) fn record_refund(&mut self, args: &RecordRefund, events: &mut Events) -> Result<Outcome, Refusal> {
        let effect = self.refund_effect(args)?;

        let is_new = !matches!(effect, RefundEffect::None(Outcome::PaymentKnown { .. }));
        let cause = match effect {
            RefundEffect::Bounced(_) => SaleCause::Reversal(args.refund),
            RefundEffect::None(_) | RefundEffect::Ended(_) => SaleCause::Payout(args.refund),
        };
        if is_new {
            self.begin_sale_change(args.order);
            self.close_transaction(args.order, (args.refund, TransactionKind::Refund), args.outcome, args.amount);
        }
        let state_before = self.order(args.order)?.state;
        let outcome = match effect {
            RefundEffect::None(outcome) => outcome,
            RefundEffect::Ended(known) => self.book_refund(args, known, events),
            RefundEffect::Bounced(known) => self.bounce_refund(args, known, events),
        };
        // Only an unpaid order's refund changes more than the amount that is due.
        if is_new && state_before == OrderState::PendingPayment {
            self.book_sale_change(args.order, cause, self.state.now);
        }
        self.report_if_refunded(args.order, state_before, events);
        self.plan_refund(args.order, Some((args.refund, args.outcome)));
        let RecordRefund { order, refund, amount, .. } = *args;
        let has_failed = is_new && args.outcome == PaymentOutcome::Failed;
        if has_failed && self.state.rules().reports_payment_problems && self.needs_attention(order, refund) {
            events.push(self.order(order)?.showtime, Event::RefundNeedsAttention { order, refund, amount });
        }
        Ok(outcome)
    }

    /// Validates a report as [`record_refund`](Self::record_refund) would, without applying it.
    pub(in crate::shard) fn check_refund(&self, args: &RecordRefund) -> Result<(), Refusal> {
        self.refund_effect(args).map(drop)
    }

    /// Decides what a report changes, or why it is refused.
    fn refund_effect(&self, args: &RecordRefund) -> Result<RefundEffect, Refusal> {
        check_amount(args.amount, 1)?;
        let order = self.order(args.order)?;
        // Two gateways may report the same refund, and a stale success may arrive after the bounce.
        let noted = self.transactions.get(args.order, args.refund).map(|it| (it.kind, it.state));
        if noted == Some((TransactionKind::Refund, TransactionState::Failed)) {
            return Ok(RefundEffect::None(Outcome::PaymentKnown {
                payment: args.refund,
                order: Box::new(order.clone()),
            }));
        }
        let mut known = None;
        let mut is_known = false;
        if let Some((index, refund)) = self.known_payment(order, args.refund) {
            known = index;
            is_known = true;
            let has_bounced = self.has_bounced(args.order, args.refund);
            // A success after a failure means that the provider retried under the same id. For a bounced refund, the
            // report is stale instead.
            let is_new =
                refund.outcome == PaymentOutcome::Failed && args.outcome == PaymentOutcome::Succeeded && !has_bounced;
            if !refund.refund || refund.amount != args.amount && !is_new {
                return Err(Refusal::PaymentIdReused);
            }
            if refund.outcome == PaymentOutcome::Succeeded && args.outcome == PaymentOutcome::Failed {
                return Ok(RefundEffect::Bounced(known));
            }
            if !is_new {
                let order = Box::new(order.clone());
                return Ok(RefundEffect::None(Outcome::PaymentKnown { payment: args.refund, order }));
            }
        }
        let due = due_in(order, args.amount.currency);
        if args.outcome == PaymentOutcome::Succeeded && args.amount.amount > due {
            return Err(Refusal::MoreThanDue { due });
        }
        if args.outcome == PaymentOutcome::Succeeded && self.is_at_success_limit(order, true) {
            return Err(Refusal::AtCapacity { what: "refunds of the order".into() });
        }
        if !is_known && args.outcome == PaymentOutcome::Failed && is_at_failure_limit(order) {
            return Ok(RefundEffect::None(Outcome::Ordered { order: Box::new(order.clone()) }));
        }
        Ok(RefundEffect::Ended(known))
    }

    /// Records a refund's success or failure.
    fn book_refund(&mut self, args: &RecordRefund, known: Option<usize>, events: &mut Events) -> Outcome {
        let now = self.state.now;
        let refund =
            PaymentView { payment: args.refund, outcome: args.outcome, amount: args.amount, at: now, refund: true };
        self.append_payment(args.order, known, refund);
        let order = self.order_mut(args.order);
        let id = args.order;
        let refund = args.refund;
        let amount = args.amount;
        match args.outcome {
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
                if order.state == OrderState::RefundDue && !has_refund_due(order) {
                    order.state = OrderState::Refunded;
                }
                events.push(order.showtime, Event::PaymentRefunded { order: id, refund, amount });
            }
        }
        Outcome::Ordered { order: Box::new(order.clone()) }
    }

    /// Records that the buyer's bank returned a refund, possibly days after the provider sent it. The amount becomes
    /// due again.
    fn bounce_refund(&mut self, args: &RecordRefund, known: Option<usize>, events: &mut Events) -> Outcome {
        let id = args.order;
        let refund = args.refund;
        let amount = args.amount;
        self.undo_refund(id, known, refund, amount);
        let order = self.order_mut(id);
        events.push(order.showtime, Event::RefundFailed { order: id, refund, amount });
        Outcome::Ordered { order: Box::new(order.clone()) }
    }

    /// Makes the amount of a successful refund due again. `known` is its index in the order's payment list.
    pub(in crate::shard) fn undo_refund(
        &mut self,
        id: OrderId,
        known: Option<usize>,
        refund: PaymentId,
        amount: Money,
    ) {
        let outcome = PaymentOutcome::Failed;
        let at = self.state.now;
        self.record_bounce(id, known, PaymentView { payment: refund, outcome, amount, at, refund: true });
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
    }

    /// Whether a refund that has just failed is left to staff: the provider had accepted it, or has refused too often.
    fn needs_attention(&self, order: OrderId, refund: PaymentId) -> bool {
        let failures = self.due_refunds.get(order.counter()).map(|planned| planned.failures);
        self.transactions.get(order, refund).is_some_and(|it| {
            it.kind == TransactionKind::Refund && (!it.reference.is_empty() || failures == Some(REFUND_ATTEMPTS_MAX))
        })
    }
}
