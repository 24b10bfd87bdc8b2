//! `RecordPayment`: records a payment's success or failure, as reported by the provider.

use super::history::is_at_failure_limit;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::orders::{AMOUNT_MAX, CAPTURED_MAX, capture, captured_in, closed_state, exceeds_currency_limit};
use crate::{
    Event, Money, OrderId, OrderState, Outcome, PaymentOutcome, PaymentView, RecordPayment, Refusal, TransactionKind,
};

/// Validates the currency and amount of a payment or refund. For refunds, `min` is 1.
pub(crate) fn check_amount(amount: Money, min: i64) -> Result<(), Refusal> {
    if !amount.currency.is_valid() {
        return Err(Refusal::out_of_bounds("amount.currency", "it is no ISO 4217 code"));
    }
    if !(min..=AMOUNT_MAX).contains(&amount.amount) {
        let reason = format!("{} is not between {min} and {AMOUNT_MAX}", amount.amount);
        return Err(Refusal::out_of_bounds("amount", reason));
    }
    Ok(())
}

/// The effect of a captured payment on its order.
enum PaymentEffect {
    /// The order was paid in time.
    Complete,
    /// The order lost its hold, but its seats are still free.
    Rebook,
    /// The whole payment must be refunded, for this reason.
    Refund(&'static str),
}

impl Shard {
    pub(crate) fn record_payment(&mut self, args: &RecordPayment, events: &mut Events) -> Result<Outcome, Refusal> {
        self.book_payment(args, false, events)
    }

    /// Records a payment. With `accumulates`, money already received and due for refund also counts towards the order's
    /// total.
    pub(in crate::shard) fn book_payment(
        &mut self,
        args: &RecordPayment,
        accumulates: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_amount(args.amount, 0)?;
        let order = self.order(args.order)?;
        // A mismatched payment of 0 would stay due for refund for ever, because a refund of 0 is refused.
        let is_zero = args.outcome == PaymentOutcome::Succeeded && args.amount.amount == 0;
        if is_zero && args.amount != order.total {
            let reason = "0 pays for nothing but a free order, in its currency";
            return Err(Refusal::out_of_bounds("amount", reason));
        }
        let mut known = None;
        let mut unremembered = None;
        if let Some((index, payment)) = self.known_payment(order, args.payment) {
            known = index;
            // A duplicate report, or a failure reported after the success, changes nothing. A success reported after a
            // failure is new: the provider retried under the same id.
            let is_new = payment.outcome == PaymentOutcome::Failed
                && args.outcome == PaymentOutcome::Succeeded
                && !self.has_bounced(args.order, args.payment);
            let is_same = payment.amount == args.amount;
            if payment.refund || !is_same && payment.outcome == args.outcome {
                return Err(Refusal::PaymentIdReused);
            }
            if !is_new {
                return Ok(Outcome::PaymentKnown { payment: args.payment, order: Box::new(order.clone()) });
            }
        } else if args.outcome == PaymentOutcome::Failed && is_at_failure_limit(order) {
            // A failure beyond the limit gets the usual reply but is not stored.
            unremembered = Some(Box::new(order.clone()));
        }
        if args.outcome == PaymentOutcome::Succeeded
            && args.amount.amount > CAPTURED_MAX - captured_in(order, args.amount.currency)
        {
            return Err(Refusal::AtCapacity { what: "amounts of the order".into() });
        }
        if args.outcome == PaymentOutcome::Succeeded && exceeds_currency_limit(order, args.amount.currency) {
            return Err(Refusal::AtCapacity { what: "currencies of the order".into() });
        }
        if args.outcome == PaymentOutcome::Succeeded && self.is_at_success_limit(order, false) {
            return Err(Refusal::AtCapacity { what: "payments of the order".into() });
        }
        let is_enough = args.amount.currency == order.total.currency
            && args.amount.amount + order.refund_due.amount >= order.total.amount;
        let is_right = args.amount == order.total || accumulates && is_enough && order.total.amount > 0;
        let purpose = match order.state {
            OrderState::PendingPayment if is_right => PaymentEffect::Complete,
            _ if !is_right => PaymentEffect::Refund("the amount is not that of the order"),
            OrderState::PendingPayment | OrderState::Completed => PaymentEffect::Refund("the order was paid already"),
            _ if accumulates && self.shortfall(args.order).open > 0 => {
                PaymentEffect::Refund("the amount is not that of the order")
            }
            // Orders in these states have lost their hold, whether or not a refund is due.
            OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => {
                self.check_rebook(order).map_or_else(PaymentEffect::Refund, |()| PaymentEffect::Rebook)
            }
        };
        if is_zero && matches!(purpose, PaymentEffect::Refund(_)) {
            // No money has moved, so reply without storing anything, as for a failure beyond the limit.
            return Ok(Outcome::Ordered { order: Box::new(order.clone()) });
        }

        self.end_payment(args.order, args.payment);
        self.close_transaction(args.order, (args.payment, TransactionKind::Payment), args.outcome, args.amount);
        if let Some(order) = unremembered {
            return Ok(Outcome::Ordered { order });
        }
        let now = self.state.now;
        let payment =
            PaymentView { payment: args.payment, outcome: args.outcome, amount: args.amount, at: now, refund: false };
        self.append_payment(args.order, known, payment);
        self.unpark_refund(args.order);
        let order = self.order_mut(args.order);
        let showtime = order.showtime;
        let id = args.order;
        let amount = args.amount;
        match args.outcome {
            PaymentOutcome::Failed => {
                events.push(showtime, Event::PaymentFailed { order: id, payment: args.payment, amount });
            }
            PaymentOutcome::Succeeded => {
                capture(order, amount, !matches!(purpose, PaymentEffect::Refund(_)));
                events.push(showtime, Event::PaymentSucceeded { order: id, payment: args.payment, amount });
                let surplus =
                    if let PaymentEffect::Refund(_) = purpose { 0 } else { amount.amount - order.total.amount };
                order.refund_due.amount += surplus;
                match purpose {
                    PaymentEffect::Complete => self.complete_order(id, events),
                    PaymentEffect::Rebook => self.rebook_order(id, events),
                    PaymentEffect::Refund(reason) => {
                        if !matches!(order.state, OrderState::PendingPayment | OrderState::Completed) {
                            order.state = closed_state(order, order.state);
                        }
                        // An unpaid order's tickets come before its shortfall.
                        let settles = accumulates && order.state != OrderState::PendingPayment;
                        let amount = if settles { self.offset_shortfall(id, amount) } else { amount };
                        if amount.amount > 0 {
                            events.push(showtime, Event::RefundDue { order: id, amount, reason: reason.to_owned() });
                        }
                        self.plan_refund(id, None);
                    }
                }
                if surplus != 0 {
                    self.record_surplus(id, Money { amount: surplus, ..amount }, events);
                }
            }
        }
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(id).clone()) })
    }

    /// Updates the refund after a bank transfer completed an order. `amount` is positive for an overpayment, and
    /// negative if earlier payments covered the difference.
    fn record_surplus(&mut self, order: OrderId, amount: Money, events: &mut Events) {
        let amount = self.offset_shortfall(order, amount);
        if amount.amount > 0 {
            let reason = "the amount is more than that of the order".to_owned();
            events.push(self.order_mut(order).showtime, Event::RefundDue { order, amount, reason });
        }
        self.plan_refund(order, None);
    }
}
