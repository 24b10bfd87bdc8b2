//! `RecordPayment` and `RecordCardPayment`: record a payment's success or failure, as reported by the provider.

use super::history::is_at_failure_limit;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::orders::{AMOUNT_MAX, CAPTURED_MAX, capture, captured_in, closed_state, exceeds_currency_limit};
use crate::shard::orders::{BUYER_EXCLUDED, ENTRY_ENDED};
use crate::{
    CancelOrder, CardHash, Event, Money, OrderChanged, OrderId, OrderState, OrderView, Outcome, PaymentOutcome,
    PaymentView, RecordCardPayment, RecordPayment, Refusal, SaleCause, Timestamp, TransactionKind,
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
        self.book_payment(args, None, false, self.state.now, events)
    }

    pub(in crate::shard) fn record_card_payment(
        &mut self,
        args: &RecordCardPayment,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.book_payment(&args.payment, Some(args.card), false, self.state.now, events)
    }

    /// Records a payment. With `accumulates`, money already received and due for refund also counts towards the order's
    /// total. `moved_at` is the payment's booking time.
    pub(in crate::shard) fn book_payment(
        &mut self,
        args: &RecordPayment,
        card: Option<CardHash>,
        accumulates: bool,
        moved_at: Timestamp,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        // Validate first, so that a refused command changes nothing.
        check_amount(args.amount, 0)?;
        let order = self.order(args.order)?;
        let has_succeeded = args.outcome == PaymentOutcome::Succeeded;
        // A mismatched payment of 0 would stay due for refund for ever, because a refund of 0 is refused.
        let is_zero = has_succeeded && args.amount.amount == 0;
        if is_zero && args.amount != order.total {
            let reason = "0 pays for nothing but a free order, in its currency";
            return Err(Refusal::out_of_bounds("amount", reason));
        }
        let mut known_index = None;
        let mut is_stored = true;
        if let Some((index, earlier)) = self.known_payment(order, args.payment) {
            if !self.is_new_report(args, earlier)? {
                return Ok(Outcome::PaymentKnown { payment: args.payment, order: Box::new(order.clone()) });
            }
            known_index = index;
        } else if !has_succeeded && is_at_failure_limit(order) {
            is_stored = false;
        }
        if has_succeeded {
            self.check_payment_capacity(order, args.amount)?;
        }
        let effect = self.payment_effect(order, args.amount, card, accumulates);
        if is_zero && matches!(effect, PaymentEffect::Refund(_)) {
            // No money has moved, so reply without storing anything.
            return Ok(Outcome::Ordered { order: Box::new(order.clone()) });
        }
        // A failure beyond the limit gets the usual reply, but only ends the payment.
        let unstored_reply = (!is_stored).then(|| Box::new(order.clone()));

        // Mutate and emit events.
        let &RecordPayment { order: id, payment, outcome, amount } = args;
        let showtime = order.showtime;
        let user = order.user;
        let is_sale = !matches!(effect, PaymentEffect::Refund(_));
        let changes_sale = has_succeeded && !(is_sale && self.is_untouched(order));
        let is_pending = order.state == OrderState::PendingPayment;
        let mut booked_at = moved_at;
        if is_sale && moved_at < self.state.now && self.state.rules().dates_movements {
            booked_at = moved_at.max(self.last_payment_at(id));
        }
        if changes_sale {
            self.begin_sale_change(id);
        }
        if matches!(effect, PaymentEffect::Refund(ENTRY_ENDED)) && has_succeeded && is_pending {
            // While an order is pending, its money waits for the rest of a transfer and is not refunded.
            self.expire_order(id, events);
        }
        if matches!(effect, PaymentEffect::Refund(BUYER_EXCLUDED)) && has_succeeded && is_pending {
            self.cancel_order(&CancelOrder { order: id, user }, events)
                .expect("an unpaid order can always be cancelled");
        }
        self.end_payment(id, payment);
        self.close_transaction(id, (payment, TransactionKind::Payment), outcome, amount);
        if let Some(order) = unstored_reply {
            return Ok(Outcome::Ordered { order });
        }
        self.append_payment(
            id,
            known_index,
            PaymentView { payment, outcome, amount, at: self.state.now, refund: false },
        );
        self.unpark_refund(id);
        if has_succeeded {
            events.push(showtime, Event::PaymentSucceeded { order: id, payment, amount });
            let documents = self.receipts.of(id).len();
            self.capture_payment(id, amount, effect, accumulates, events);
            if is_sale && let Some(card) = card {
                self.store_card(id, card);
            }
            self.backdate_documents(id, documents, booked_at);
            if changes_sale {
                self.book_sale_change(id, SaleCause::Payment(Some(payment)), booked_at);
            }
        } else {
            self.mark_changed(id);
            events.push(showtime, Event::PaymentFailed { order: id, payment, amount });
        }
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(id).clone()) })
    }

    /// A duplicate report, or a failure reported after the success, changes nothing. A success reported after a
    /// failure is new: the provider retried under the same id.
    fn is_new_report(&self, args: &RecordPayment, earlier: &PaymentView) -> Result<bool, Refusal> {
        let is_new = earlier.outcome == PaymentOutcome::Failed
            && args.outcome == PaymentOutcome::Succeeded
            && !self.has_bounced(args.order, args.payment);
        let is_contradicted = earlier.outcome == args.outcome && earlier.amount != args.amount;
        if earlier.refund || is_contradicted {
            return Err(Refusal::PaymentIdReused);
        }
        Ok(is_new)
    }

    /// Refuses a successful payment that the order has no room for.
    fn check_payment_capacity(&self, order: &OrderView, amount: Money) -> Result<(), Refusal> {
        if amount.amount > CAPTURED_MAX - captured_in(order, amount.currency) {
            return Err(Refusal::AtCapacity { what: "amounts of the order".into() });
        }
        if exceeds_currency_limit(order, amount.currency) {
            return Err(Refusal::AtCapacity { what: "currencies of the order".into() });
        }
        if self.is_at_success_limit(order, false) {
            return Err(Refusal::AtCapacity { what: "payments of the order".into() });
        }
        Ok(())
    }

    /// What a successful payment of this amount does to the order.
    fn payment_effect(
        &self,
        order: &OrderView,
        amount: Money,
        card: Option<CardHash>,
        accumulates: bool,
    ) -> PaymentEffect {
        let is_enough =
            amount.currency == order.total.currency && amount.amount + order.refund_due.amount >= order.total.amount;
        let is_right = amount == order.total || accumulates && is_enough && order.total.amount > 0;
        match order.state {
            OrderState::PendingPayment if self.is_payment_barred(order, card) => PaymentEffect::Refund(BUYER_EXCLUDED),
            OrderState::PendingPayment if is_right && self.is_too_late_to_pay(order) => {
                PaymentEffect::Refund(ENTRY_ENDED)
            }
            OrderState::PendingPayment if is_right => PaymentEffect::Complete,
            _ if !is_right => PaymentEffect::Refund("the amount is not that of the order"),
            OrderState::PendingPayment | OrderState::Completed => PaymentEffect::Refund("the order was paid already"),
            _ if accumulates && self.shortfall(order.order).open > 0 => {
                PaymentEffect::Refund("the amount is not that of the order")
            }
            // Orders in these states have lost their hold, whether or not a refund is due.
            OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => {
                self.check_rebook(order, card).map_or_else(PaymentEffect::Refund, |()| PaymentEffect::Rebook)
            }
        }
    }

    /// Adds the money to the order, and carries out the payment's effect.
    fn capture_payment(
        &mut self,
        id: OrderId,
        amount: Money,
        effect: PaymentEffect,
        accumulates: bool,
        events: &mut Events,
    ) {
        let order = self.order_mut(id);
        let is_kept = !matches!(effect, PaymentEffect::Refund(_));
        capture(order, amount, is_kept);
        let surplus = if is_kept { amount.amount - order.total.amount } else { 0 };
        order.refund_due.amount += surplus;
        match effect {
            PaymentEffect::Complete => self.complete_order(id, events),
            PaymentEffect::Rebook => self.rebook_order(id, events),
            PaymentEffect::Refund(reason) => {
                if !matches!(order.state, OrderState::PendingPayment | OrderState::Completed) {
                    order.state = closed_state(order, order.state);
                }
                let showtime = order.showtime;
                // An unpaid order's tickets come before its shortfall.
                let settles = accumulates && order.state != OrderState::PendingPayment;
                let amount = if settles { self.offset_shortfall(id, amount) } else { amount };
                if amount.amount > 0 {
                    events.push(showtime, Event::RefundDue { order: id, amount, reason: reason.to_owned() });
                    if reason == BUYER_EXCLUDED {
                        let contact = self.contact_for_objections(showtime);
                        self.record_order_change(id, OrderChanged::PaymentBarred { amount, contact });
                    }
                }
                self.plan_refund(id, None);
            }
        }
        if surplus != 0 {
            self.record_surplus(id, Money { amount: surplus, ..amount }, events);
        }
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
