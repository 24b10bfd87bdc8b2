//! `ReverseEntry`: cancels a bank transfer or a manual refund with a counter-entry. The ledger keeps both.
//!
//! | Entry | Order | Result |
//! |---|---|---|
//! | A refund | Any | The amount is due again. |
//! | A transfer | Owes at least that amount | The order owes less. |
//! | A transfer | Paid, and nothing refunded | The order awaits its transfer again, and keeps its seats. |
//! | A transfer | Paid, and partly refunded or exchanged | The same, with the money that it kept as its total. Below level 5 it loses its seats. |
//! | A transfer | Has paid that money back | A recall leaves a shortfall. Other reversals are refused. |

use super::transactions::check_memo;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::holds::Hold;
use crate::shard::orders::{due_in, has_refund_due, net_captured};
use crate::shard::tax::CreditedLine;
use crate::{
    BY_CASH, BY_TERMINAL, BY_TRANSFER, Event, Money, OrderId, OrderState, Outcome, PaymentOutcome, PaymentView, Places,
    Refusal, ReverseEntry, SaleCause, SeatState, Timestamp, Transaction, TransactionKind, TransactionState,
};

/// The reason given for released seats.
const REASON: &str = "the payment was reversed";

fn not_reversible() -> Refusal {
    Refusal::out_of_bounds("id", "only a bank transfer or a manual refund can be reversed")
}

/// Whether a reversal counts on the day of its entry, as if that had never happened. A recall moves money today, and the
/// cash-up shows what each clerk did, except for a payout that was recorded for an earlier day.
fn corrects_its_own_day(entry: &Transaction, is_recall: bool) -> bool {
    match entry.payment_method.as_str() {
        BY_TRANSFER => !is_recall,
        BY_CASH | BY_TERMINAL => entry.moved_at < Some(entry.begun_at),
        _ => false,
    }
}

impl Shard {
    pub(crate) fn reverse_or_recall(
        &mut self,
        args: &ReverseEntry,
        is_recall: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_memo(self.state.rules(), &args.memo)?;
        let entry = self.transaction(args.order, args.id)?;
        if entry.is_reversed() {
            return Ok(Outcome::PaymentKnown { payment: args.id, order: Box::new(self.order(args.order)?.clone()) });
        }
        if !entry.is_manual() {
            return Err(not_reversible());
        }
        self.reverse_transaction(args, is_recall, events)
    }

    /// Reverses a transaction that no provider knows.
    pub(crate) fn reverse_transaction(
        &mut self,
        args: &ReverseEntry,
        is_recall: bool,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let id = args.order;
        let entry = self.transaction(args.order, args.id)?.clone();
        let order = self.order(id)?;
        let is_refund = entry.kind == TransactionKind::Refund;
        let recorded = self.known_payment(order, args.id).filter(|(_, it)| {
            (it.outcome, it.refund, it.amount) == (PaymentOutcome::Succeeded, is_refund, entry.amount)
        });
        let index = match recorded {
            Some((index, _)) if entry.state == TransactionState::Done => index,
            _ => return Err(not_reversible()),
        };
        let amount = entry.amount;
        let showtime = order.showtime;
        let state_before = order.state;
        let due = due_in(order, amount.currency);
        let mut shortfall = 0;
        if !is_refund {
            if let Some(open) = self.open_refund_of(id) {
                return Err(Refusal::PaymentInProgress { payment: open.id, begun_at: open.begun_at });
            }
            let held = due + if amount.currency == order.total.currency { net_captured(order) } else { 0 };
            shortfall = (amount.amount - held).max(0);
            if shortfall > 0 && !(is_recall && amount.currency == order.total.currency) {
                return Err(Refusal::MoreThanDue { due: held });
            }
        }

        let now = self.state.now;
        let is_correction = self.state.rules().dates_movements && corrects_its_own_day(&entry, is_recall);
        let returned_at = if is_correction { entry.moved_at.unwrap_or(now) } else { now };
        let mut booked_at = returned_at;
        self.begin_sale_change(id);
        events.push(showtime, Event::EntryReversed { order: id, id: args.id, kind: entry.kind, amount });
        if is_refund {
            self.undo_refund(id, index, args.id, amount);
            self.reverse_counter_entry(id, args.id);
            self.offset_shortfall(id, amount);
        } else {
            if amount.amount - shortfall > due {
                booked_at = returned_at.max(self.last_payment_at(id));
                let documents = self.receipts.of(id).len();
                self.withdraw_purchase(id, args.pay_by, events)?;
                self.backdate_documents(id, documents, booked_at);
            }
            let outcome = PaymentOutcome::Failed;
            self.record_bounce(id, index, PaymentView { payment: args.id, outcome, amount, at: now, refund: false });
            self.undo_capture(id, Money { amount: amount.amount - shortfall, ..amount });
            if shortfall > 0 {
                self.shortfalls.get_or_default([id.counter()]).open += shortfall;
            }
        }
        let state = TransactionState::Ended;
        let memo = self.free_text_to_store(id, &args.memo);
        self.put_transaction(id, Transaction { state, returned_at: Some(returned_at), memo, ..entry });
        self.book_sale_change(id, SaleCause::Reversal(args.id), booked_at);
        self.plan_refund(id, None);
        self.report_if_refunded(id, state_before, events);
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(id).clone()) })
    }

    /// Invalidates the tickets of a completed order, so that all its money is unallocated.
    fn withdraw_purchase(&mut self, id: OrderId, pay_by: Timestamp, events: &mut Events) -> Result<(), Refusal> {
        let order = self.order(id)?;
        let kept = net_captured(order);
        let places = order.places.clone();
        let is_whole = kept == order.total.amount && self.price_of_order(order) == order.total;
        if !self.receipts.of(id).is_empty() {
            let lines = self.line_prices(order);
            let tickets: Vec<_> = lines
                .iter()
                .filter(|it| !it.1.is_refunded)
                .map(|it| CreditedLine { id: it.0, price: it.1.price })
                .collect();
            self.issue_credit_note(id, kept, &tickets);
        }
        if is_whole {
            self.reopen_order(id, pay_by, events);
        } else if self.state.rules().reversals_keep_seats {
            self.store_line_prices(id);
            self.attributes_mut(id).has_adjusted_total = true;
            self.order_mut(id).total.amount = kept;
            self.reopen_order(id, pay_by, events);
        } else {
            self.take_back(id, places, None, REASON, events);
            self.refunded_but_kept.remove(id.counter());
            let order = self.order_mut(id);
            order.state = OrderState::RefundDue;
            events.push(order.showtime, Event::TicketsWithdrawn { order: id });
        }
        let order = self.order_mut(id);
        order.refund_due.amount += net_captured(order);
        Ok(())
    }

    /// Turns a completed order's places back into its hold, which lasts until `pay_by`.
    fn reopen_order(&mut self, id: OrderId, pay_by: Timestamp, events: &mut Events) {
        let now = self.state.now;
        let place_count = self.order(id).map_or(0, |order| crate::shard::holds::count(&order.places));
        self.count_order_places(id, SeatState::Sold, SeatState::Available, place_count);
        let order = self.order_mut(id);
        let pay_by = pay_by.max(now);
        // The buyer's admission ended with the purchase.
        order.state = OrderState::PendingPayment;
        order.pay_by = pay_by;
        order.ticket = None;
        let hold_id = order.hold;
        let showtime_id = order.showtime;
        let user = order.user;
        let places = order.places.clone();
        let hold = Hold {
            showtime: showtime_id,
            user,
            ticket: None,
            places: places.clone(),
            channel: order.channel.clone(),
            total: order.total,
            held_at: now,
            expires_at: pay_by,
            order: Some(id),
            offer: None,
        };
        let showtime = self.showtime_mut(showtime_id);
        showtime.take_back(&places);
        showtime.hold(&places);
        showtime.change_taken(user, |taken| taken).holds.push(hold_id);
        showtime.live_holds += 1;
        self.past_holders.remove(hold_id.counter());
        self.holds.insert(hold_id.counter(), hold);
        self.count_hold_places(hold_id, SeatState::Available, SeatState::Held, place_count);
        self.deadlines.insert(pay_by, Due::Order(id));
        self.transactions.change(id, |history| history.awaits_transfer = true);
        self.schedule_transfer_reminder(id, pay_by);
        // Seat maps follow the inventory events.
        events.push(showtime_id, Event::SeatsReleased { places: places.clone(), reason: REASON.to_owned() });
        events.push(showtime_id, Event::SeatsHeld { hold: hold_id, user, places: places.clone(), expires_at: pay_by });
        events.push(showtime_id, Event::OrderReopened { order: id, hold: hold_id, places, pay_by });
        self.report_to_recipients(id, |transfer| Event::TransferredPassVoided { order: id, transfer }, events);
    }

    /// Removes a captured amount that is due for refund.
    pub(crate) fn undo_capture(&mut self, id: OrderId, amount: Money) {
        let was_canceled = self.transactions.of(id).is_some_and(|history| history.was_canceled);
        let order = self.order_mut(id);
        if amount.currency == order.total.currency {
            order.captured.amount -= amount.amount;
            order.refund_due.amount -= amount.amount;
        }
        for foreign in order.foreign.iter_mut().filter(|foreign| foreign.captured.currency == amount.currency) {
            foreign.captured.amount -= amount.amount;
        }
        order.foreign.retain(|foreign| foreign.captured.amount > 0);
        if order.state == OrderState::RefundDue && !has_refund_due(order) {
            order.state = match () {
                () if order.refunded.amount > 0 || order.places == Places::default() => OrderState::Refunded,
                () if was_canceled => OrderState::Canceled,
                () => OrderState::Expired,
            };
        }
    }
}
