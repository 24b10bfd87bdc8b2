//! Model of refunds.

use super::Model;
use super::money::{
    check_amount, has_refund_due, is_ignored, money_kept, payment_slot, state_without_seats, store_bounced_refund,
    store_payment,
};
use super::validation::{bounds, check_text_len};
use crate::shard::payments::due_refunds::{refund_id, retry_backoff};
use crate::*;

impl Model {
    /// Marks part of an order as due for refund, and releases those places unless the buyer keeps them.
    pub(super) fn refund(
        &mut self,
        id: OrderId,
        part: &OrderPart,
        keeps_places: bool,
        reason: &str,
    ) -> Result<Outcome, Refusal> {
        check_text_len("reason", reason, 0, 200)?;
        match part {
            OrderPart::Seats(seats) if seats.is_empty() => return Err(bounds("seats", "0 is not between 1 and 1000")),
            OrderPart::Area { quantity: 0, .. } => return Err(bounds("quantity", "it is 0")),
            OrderPart::Amount(Money { amount: ..=0, .. }) => {
                let OrderPart::Amount(money) = part else { unreachable!() };
                return Err(bounds("amount", format!("{} is less than 1", money.amount)));
            }
            _ => {}
        }
        let index = self.order_index(id)?;
        let order = &self.orders[index];
        let mut back = Places::default();
        let mut left = order.places.clone();
        match part {
            OrderPart::Whole => std::mem::swap(&mut back, &mut left),
            OrderPart::Seats(seats) => {
                if let Some(seat) = seats.iter().find(|seat| !left.seats.contains(seat)) {
                    return Err(Refusal::NoSuchSeat(*seat));
                }
                back.seats = left.seats.iter().copied().filter(|seat| seats.contains(seat)).collect();
                left.seats.retain(|seat| !seats.contains(seat));
            }
            &OrderPart::Area { area, quantity } => {
                let there = left.areas.iter().find(|of| of.0 == area).ok_or(Refusal::NoSuchArea(area))?.1;
                if there < quantity {
                    return Err(bounds("quantity", format!("the order has {there} there")));
                }
                back.areas.push((area, quantity));
                left.areas.retain(|of| of.0 != area || there > quantity);
                left.areas.iter_mut().filter(|of| of.0 == area).for_each(|of| of.1 -= quantity);
            }
            OrderPart::Amount(money) if money.currency != order.total.currency => {
                return Err(bounds("amount.currency", format!("the order is in {}", order.total.currency)));
            }
            OrderPart::Amount(_) => {}
        }
        if order.state != OrderState::Completed {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let order = order.clone();
        let (outcome, amount) = self.refund_places(id, (back, left), part, keeps_places, reason)?;
        self.report_withdrawal(&order, amount);
        Ok(outcome)
    }

    pub(super) fn refund_once(&mut self, refund: &RefundPart) -> Result<Outcome, Refusal> {
        let mut earlier = self.books.refunds_without_key.iter();
        if earlier.any(|(other, at)| other == refund && self.now.0 - at.0 < 600_000) {
            return Err(Refusal::DuplicateRefund);
        }
        let outcome = self.refund(refund.order, &refund.part, refund.keeps_places, &refund.reason)?;
        self.books.refunds_without_key.push((refund.clone(), self.now));
        Ok(outcome)
    }

    pub(super) fn report_withdrawal(&mut self, order: &OrderView, refunded: Money) {
        if refunded.amount == 0 && self.require_not_cancelled(order.showtime).is_ok() {
            self.emit_for(order.showtime, Event::TicketsWithdrawn { order: order.order });
        }
    }

    /// Refunds the places in `back`; `left` has the others. Returns the outcome and the amount.
    pub(super) fn refund_places(
        &mut self,
        id: OrderId,
        (back, left): (Places, Places),
        part: &OrderPart,
        keeps_places: bool,
        reason: &str,
    ) -> Result<(Outcome, Money), Refusal> {
        let index = self.order_index(id)?;
        let order = &self.orders[index];
        let showtime = order.showtime;
        let paid = money_kept(order);
        // Places are not refunded twice. In an area, the places not yet refunded are taken first.
        let gifts = self.kept_after_refund.get(&id).cloned().unwrap_or_default();
        let mut gifts_after = gifts.clone();
        let mut paid_for = back.clone();
        paid_for.seats.retain(|seat| !gifts.0.contains(seat));
        for (area, count) in &mut paid_for.areas {
            let there = order.places.areas.iter().find(|of| of.0 == *area).map_or(0, |of| of.1);
            *count = (*count).min(there - gifts.1.get(area).copied().unwrap_or(0));
        }
        paid_for.areas.retain(|of| of.1 > 0);
        let mut amount = self.shows[&showtime].price(&paid_for, &self.hold_prices[&order.hold]);
        let mut tickets = Vec::new();
        if let Some(prices) = self.pricing.lines.get(&id) {
            let unrefunded = self.choose_lines(order, &back).into_iter().filter(|it| !prices[it].is_refunded);
            tickets = unrefunded.map(|it| (it, prices[&it].price)).collect();
            paid_for = tickets.iter().map(|it| it.0).collect();
            amount.amount = tickets.iter().map(|it| it.1).sum();
        }
        let mut is_too_much = false;
        let mut keeps_places = keeps_places;
        if let OrderPart::Amount(money) = part {
            amount = *money;
            is_too_much = money.amount > paid;
            keeps_places = true;
        }
        amount.amount = amount.amount.min(paid);
        if keeps_places && (is_too_much || amount.amount == 0) {
            return Err(Refusal::MoreThanDue { due: paid });
        }
        if keeps_places && paid_for != back && *part != OrderPart::Whole {
            return Err(Refusal::MoreThanDue { due: amount.amount });
        }
        if keeps_places && self.receipts_of(id).len() >= 100 {
            return Err(Refusal::AtCapacity { what: "receipts of the order".into() });
        }
        self.issue_credit_note(id, amount.amount, &tickets);
        if keeps_places {
            for (line_id, _) in tickets {
                self.pricing.lines.get_mut(&id).unwrap().get_mut(&line_id).unwrap().is_refunded = true;
            }
            gifts_after.0.extend(&paid_for.seats);
            paid_for.areas.iter().for_each(|&(area, count)| *gifts_after.1.entry(area).or_default() += count);
        } else {
            gifts_after.0.retain(|seat| !back.seats.contains(seat));
            for &(area, count) in &back.areas {
                let paid = paid_for.areas.iter().find(|of| of.0 == area).map_or(0, |of| of.1);
                *gifts_after.1.entry(area).or_default() -= count - paid;
            }
        }
        self.kept_after_refund.insert(id, gifts_after);
        let stored = self.free_text_to_store(id, reason);
        self.note_change(id, OrderChanged::Refunded { amount, reason: stored });
        let order = &mut self.orders[index];
        order.refund_due.amount += amount.amount;
        if !keeps_places {
            order.places = left;
        }
        if order.places == Places::default() {
            order.state = state_without_seats(order, OrderState::Refunded);
        }
        let order = order.clone();
        if !keeps_places {
            self.note_refunded_places(id, &back);
            self.emit_for(showtime, Event::SeatsReleased { places: back.clone(), reason: reason.into() });
            self.block_occupied(id, &back);
        }
        if amount.amount > 0 {
            self.emit_for(showtime, Event::RefundDue { order: id, amount, reason: reason.into() });
            self.plan_refund(id, None);
        }
        self.report_if_refunded(index, OrderState::Completed);
        Ok((Outcome::Ordered { order: Box::new(order) }, amount))
    }

    pub(super) fn report_if_refunded(&mut self, index: usize, before: OrderState) {
        let OrderView { order, showtime, user, state, refunded, .. } = self.orders[index];
        if state == OrderState::Refunded && before != OrderState::Refunded {
            self.emit_for(showtime, Event::OrderRefunded { order, user, amount: refunded });
        }
    }

    pub(super) fn note_refunded_places(&mut self, id: OrderId, back: &Places) {
        let refunded = self.refunded.entry(id).or_default();
        refunded.seats.extend(back.seats.clone());
        refunded.seats.sort();
        for &(area, count) in &back.areas {
            match refunded.areas.iter_mut().find(|of| of.0 == area) {
                Some(of) => of.1 += count,
                None => refunded.areas.push((area, count)),
            }
        }
        refunded.areas.sort();
        self.void_lines(id, back);
    }

    /// Plans the next refund of an order that owes money.
    pub(super) fn plan_refund(&mut self, id: OrderId, reported: Option<&RecordRefund>) {
        self.unpark_refund(id);
        let order = &self.orders[self.order_index(id).unwrap()];
        let mut due = vec![order.refund_due];
        due.extend(
            order
                .foreign
                .iter()
                .map(|foreign| Money { amount: foreign.captured.amount - foreign.refunded.amount, ..foreign.captured }),
        );
        let before = self.due_refunds.get(&id).copied();
        let has_ended = before.is_some_and(|before| reported.is_some_and(|reported| reported.refund == before.refund));
        let is_owed = |planned: DueRefund| {
            due.iter().any(|due| due.currency == planned.amount.currency && due.amount >= planned.amount.amount)
        };
        if !has_ended && before.is_some_and(is_owed) {
            return;
        }
        let has_failed = has_ended && reported.is_some_and(|reported| reported.outcome == PaymentOutcome::Failed);
        let failures = if has_failed { before.unwrap().failures + 1 } else { 0 };
        self.due_refunds.remove(&id);
        self.next_polls.remove(&(id, true));
        if let Some(&due) = due.iter().find(|due| due.amount > 0) {
            let amount = Money { amount: due.amount.min(1_000_000_000_000_000), ..due };
            let refund = refund_id(id, self.events_before_command, amount, failures);
            let from = self.now + Millis(retry_backoff(failures));
            self.due_refunds.insert(id, DueRefund { refund, amount, from, failures });
        }
    }

    pub(super) fn record_refund(&mut self, args: &RecordRefund) -> Result<Outcome, Refusal> {
        check_amount(args.amount, 1)?;
        let index = self.order_index(args.order)?;
        let order = self.orders[index].clone();
        let known = self.find(args.order, args.refund).filter(|known| known.kind == TransactionKind::Refund);
        if known.is_some_and(|known| known.state == TransactionState::Failed) {
            return Ok(Outcome::PaymentKnown { payment: args.refund, order: Box::new(order) });
        }
        let Some(slot) = payment_slot(&order, &self.older_payments, args.refund, args.outcome, args.amount, true)?
        else {
            return Ok(Outcome::PaymentKnown { payment: args.refund, order: Box::new(order) });
        };
        let foreign = order.foreign.iter().position(|f| f.captured.currency == args.amount.currency);
        let due = match foreign {
            _ if args.amount.currency == order.total.currency => order.refund_due.amount,
            Some(f) => order.foreign[f].captured.amount - order.foreign[f].refunded.amount,
            None => 0,
        };
        if args.outcome == PaymentOutcome::Succeeded && args.amount.amount > due {
            return Err(Refusal::MoreThanDue { due });
        }
        let count = self.successes(&order).iter().filter(|known| known.refund).count();
        if args.outcome == PaymentOutcome::Succeeded && count as u64 == self.bounds.successes_max {
            return Err(Refusal::AtCapacity { what: "refunds of the order".into() });
        }
        self.apply_outcome(args.order, (args.refund, true), args.outcome, args.amount);
        if is_ignored(&order, slot, args.outcome) {
            return Ok(Outcome::Ordered { order: Box::new(order) });
        }
        let refund = args.refund;
        let amount = args.amount;
        let stored = &mut self.orders[index];
        let reported = PaymentView { payment: refund, outcome: args.outcome, amount, at: self.now, refund: true };
        let is_bounce = slot != order.payments.len() && args.outcome == PaymentOutcome::Failed;
        if is_bounce {
            store_bounced_refund(stored, &mut self.older_payments, slot, reported);
            let found = if amount.currency != stored.total.currency { foreign } else { None };
            match found {
                Some(f) => stored.foreign[f].refunded.amount -= amount.amount,
                None => {
                    stored.refund_due.amount += amount.amount;
                    stored.refunded.amount -= amount.amount;
                }
            }
            let is_closed = !matches!(stored.state, OrderState::PendingPayment | OrderState::Completed);
            stored.state = if is_closed { OrderState::RefundDue } else { stored.state };
        } else {
            store_payment(stored, &mut self.older_payments, slot, reported, self.bounds.payments_listed_max);
        }
        if args.outcome == PaymentOutcome::Failed {
            self.emit_for(order.showtime, Event::RefundFailed { order: args.order, refund, amount });
        } else {
            if amount.currency == stored.total.currency {
                stored.refund_due.amount -= amount.amount;
                stored.refunded.amount += amount.amount;
            } else if let Some(f) = foreign {
                stored.foreign[f].refunded.amount += amount.amount;
            }
            if stored.state == OrderState::RefundDue && !has_refund_due(stored) {
                stored.state = OrderState::Refunded;
            }
            self.emit_for(order.showtime, Event::PaymentRefunded { order: args.order, refund, amount });
            self.report_if_refunded(index, order.state);
        }
        Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) })
    }
}
