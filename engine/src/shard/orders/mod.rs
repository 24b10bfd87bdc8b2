//! Order balances, completion and expiry. `docs/engine/payments.md` has the table of payment outcomes.
//!
//! That table uses these terms:
//!
//! - *Success* is the exact amount, under a payment id that has not succeeded before. A success after a failure of the
//!   same id counts, but a failure after a success does not.
//! - *Seats free* means that the seats are available to the public or the order's channel, they fit the buyer's limit
//!   and the round's supply, and the sale has not closed. An order never regains refunded seats.
//! - A refund *bounces* if the buyer's bank returns it after it succeeded. The amount is due again, and is
//!   left to staff.
//! - Money in another currency is never converted, and is owed in full.
//!
//! Ids are compared within one order. An id that is reused with another amount, or for both a payment and a refund, is
//! refused with `PaymentIdReused`. A refund of more than is owed is refused with `MoreThanDue`. A seat is refunded at
//! the price that it had in its order.

pub(super) mod account;
pub(super) mod address_limit;
mod cancel_order;
mod correct_email;
mod count_addresses;
mod create_order;
mod notes;
pub(crate) mod place_named_order;
mod place_order;
mod readdress_order;
mod records;
mod rename_order;
mod renew_link;

use super::Shard;
use super::attributes::SharedCodeUse;
use super::holds::{Hold, count};
use crate::group_state::Events;
use crate::{
    CardHash, Event, ForeignMoney, HoldId, Money, OrderId, OrderState, OrderView, Outcome, Places, QueueState, Refusal,
    SeatState, TicketId, UserId,
};

/// The maximum amount that an order can capture in one currency. The limit prevents sums from overflowing.
pub(crate) const CAPTURED_MAX: i64 = 100 * AMOUNT_MAX;
/// The maximum number of foreign currencies per order. This exceeds the number of currency codes in use.
pub(crate) const FOREIGN_MAX: usize = 200;
/// The highest amount of a payment, in minor units.
pub(super) const AMOUNT_MAX: i64 = 1_000_000_000_000_000;

/// The amount captured in `currency`, including any part refunded since.
pub(super) fn captured_in(order: &OrderView, currency: crate::Currency) -> i64 {
    if currency == order.total.currency {
        return order.captured.amount;
    }
    let foreign = order.foreign.iter().find(|foreign| foreign.captured.currency == currency);
    foreign.map_or(0, |foreign| foreign.captured.amount)
}

/// Whether adding `currency` would exceed the order's limit on currencies.
pub(super) fn exceeds_currency_limit(order: &OrderView, currency: crate::Currency) -> bool {
    let is_known = |foreign: &ForeignMoney| foreign.captured.currency == currency;
    currency != order.total.currency && order.foreign.len() >= FOREIGN_MAX && !order.foreign.iter().any(is_known)
}

/// Money of this currency that is due for refund.
pub(super) fn due_in(order: &OrderView, currency: crate::Currency) -> i64 {
    if currency == order.total.currency {
        return order.refund_due.amount;
    }
    let foreign = order.foreign.iter().find(|foreign| foreign.captured.currency == currency);
    foreign.map_or(0, |foreign| foreign.captured.amount - foreign.refunded.amount)
}

/// The amount captured in the order's own currency that is neither refunded nor due for refund.
pub(super) fn net_captured(order: &OrderView) -> i64 {
    order.captured.amount - order.refunded.amount - order.refund_due.amount
}

/// Whether any money is due for refund.
pub(super) fn has_refund_due(order: &OrderView) -> bool {
    order.refund_due.amount > 0 || order.foreign.iter().any(|foreign| foreign.captured.amount > foreign.refunded.amount)
}

/// The state of an order that ends without its seats. Returns `RefundDue` if a refund is due, or else the fallback
/// state `otherwise`.
pub(super) fn closed_state(order: &OrderView, otherwise: OrderState) -> OrderState {
    if has_refund_due(order) { OrderState::RefundDue } else { otherwise }
}

/// Records a captured amount, which is due for refund unless `is_kept`. Foreign currency is always due for refund.
pub(super) fn capture(order: &mut OrderView, amount: Money, is_kept: bool) {
    if amount.currency == order.total.currency {
        order.captured.amount += amount.amount;
        if !is_kept {
            order.refund_due.amount += amount.amount;
        }
        return;
    }
    let known = order.foreign.iter_mut().find(|foreign| foreign.captured.currency == amount.currency);
    match known {
        Some(foreign) => foreign.captured.amount += amount.amount,
        None => order.foreign.push(ForeignMoney { captured: amount, refunded: Money::zero(amount.currency) }),
    }
}

/// The reason for refunding a payment that came after the last entry day of one of its places.
pub(super) const ENTRY_ENDED: &str = "the entry day has ended";
/// The reason for refunding a payment whose buyer, address or card a tour has barred.
pub(super) const BUYER_EXCLUDED: &str = "the buyer is excluded from the sale";

impl Shard {
    pub(super) fn order(&self, id: OrderId) -> Result<&OrderView, Refusal> {
        if id.group() != self.state.group {
            return Err(Refusal::NoSuchOrder);
        }
        self.orders.get(id.counter()).ok_or(Refusal::NoSuchOrder)
    }

    /// An order of this buyer.
    pub(super) fn order_of(&self, id: OrderId, user: UserId) -> Result<&OrderView, Refusal> {
        self.order(id).ok().filter(|order| order.user == user).ok_or(Refusal::NoSuchOrder)
    }

    /// Returns an order, which must exist, and marks it as changed.
    pub(super) fn order_mut(&mut self, id: OrderId) -> &mut OrderView {
        self.pricing.changed_orders.push(id.counter());
        self.mark_changed(id);
        self.orders.get_mut(id.counter()).expect("the caller found the order")
    }

    /// The reply that shows an order, which must exist.
    pub(super) fn ordered(&self, id: OrderId) -> Outcome {
        Outcome::Ordered { order: Box::new(self.order(id).expect("the caller found the order").clone()) }
    }

    /// Reports an order that has just reached the state `Refunded`. `before` is its previous state.
    pub(super) fn report_if_refunded(&self, id: OrderId, before: OrderState, events: &mut Events) {
        let order = self.order(id).expect("the caller found the order");
        if order.state == OrderState::Refunded && before != order.state && self.state.rules().tracks_order_changes {
            events.push(order.showtime, Event::OrderRefunded { order: id, user: order.user, amount: order.refunded });
        }
    }

    /// Reports that an order has another name or email address.
    pub(super) fn report_buyer_change(&mut self, id: OrderId, events: &mut Events) {
        if self.state.rules().tracks_order_changes {
            events.push(self.order_mut(id).showtime, Event::BuyerChanged { order: id });
        }
    }

    /// Ends an order that was not paid in time. The deadline is already removed.
    pub(super) fn expire_due_order(&mut self, id: OrderId, events: &mut Events) {
        let order = self.orders.get(id.counter()).expect("a pending order has a deadline");
        self.deadlines.insert(order.pay_by, super::Due::Order(id));
        self.expire_order(id, events);
    }

    /// Ends a pending order with its hold and its deadline.
    pub(super) fn expire_order(&mut self, id: OrderId, events: &mut Events) {
        let hold_id = self.orders.get(id.counter()).expect("the caller found the order").hold;
        let hold = self.free_hold(hold_id);
        self.count_promo_use(id, false);
        self.set_shared_code_use(id, SharedCodeUse::GivenBack);
        let order = self.close_unpaid_order(id, OrderState::Expired);
        let showtime = order.showtime;
        events.push(
            showtime,
            Event::OrderExpired { order: id, user: order.user, places: order.places.clone(), total: order.total },
        );
        events.push(showtime, Event::HoldExpired { hold: hold_id, places: hold.places.clone() });
        self.emit_blocked_again(showtime, &hold.places.seats, events);
        self.block_occupied_seats(id, &hold.places.seats, events);
        self.end_admission_after(hold_id, &hold, events);
    }

    /// Moves a pending order to `state`. Its part payments become due for refund.
    fn close_unpaid_order(&mut self, id: OrderId, state: OrderState) -> &OrderView {
        let has_money = self.order(id).is_ok_and(|order| order.refund_due.amount > 0);
        if has_money {
            self.begin_sale_change(id);
        }
        let order = self.order_mut(id);
        order.state = closed_state(order, state);
        if has_money {
            self.book_sale_change(id, crate::SaleCause::End, self.state.now);
        }
        self.order(id).expect("the caller found the order")
    }

    /// Whether a place of an unpaid order can no longer admit. A guest who came in before their transfer was reversed
    /// still owes the money.
    pub(super) fn is_too_late_to_pay(&self, order: &OrderView) -> bool {
        self.state.rules().refunds_ended_days
            && self.require_entry_ahead(order.showtime, &order.places).is_err()
            && !self.has_used_pass(order)
    }

    /// Completes an order whose hold is live.
    pub(super) fn complete_order(&mut self, id: OrderId, events: &mut Events) {
        let hold_id = self.order_mut(id).hold;
        let hold = self.close_hold(hold_id);
        self.showtime_mut(hold.showtime).sell(&hold.places);
        self.count_order_places(id, SeatState::Held, SeatState::Sold, count(&hold.places));
        self.mark_completed(id, events);
        self.end_admission_after(hold_id, &hold, events);
    }

    /// Call this when a hold has ended. A buyer whose date was cancelled keeps their turn, to choose another.
    pub(super) fn end_admission_after(&mut self, id: HoldId, hold: &Hold, events: &mut Events) {
        if self.tour_of(hold.showtime).is_none() || self.counts_in_tour(&self.showtimes[&hold.showtime]) {
            self.end_admission_if_bought(self.ticket_of_hold(id, hold), events);
        }
    }

    /// Ends the buyer's session if this was its last hold and the buyer made a purchase. Holds created without the
    /// queue ticket, such as waitlist offers, do not keep the session open.
    pub(super) fn end_admission_if_bought(&mut self, ticket: Option<TicketId>, events: &mut Events) {
        if let Some(ticket) = ticket
            && self.queue(ticket.queue).queue.has_bought(ticket.number)
            && self.holds_of_ticket(ticket).next().is_none()
            && !self.may_buy_another_date(ticket)
        {
            self.finish_admission(ticket.queue.showtime(), ticket.number, events);
        }
    }

    /// Checks that an order that lost its hold can still buy its places. The error gives the reason if it cannot.
    pub(super) fn check_rebook(&self, order: &OrderView, card: Option<CardHash>) -> Result<(), &'static str> {
        // Cancelled and expired orders still list their places. An empty list means that the organiser refunded them.
        if order.places == Places::default() {
            return Err("the order was refunded");
        }
        let showtime = self.showtimes.get(&order.showtime).ok_or("the seats were gone")?;
        showtime.require_not_cancelled().map_err(|_| "the show is cancelled")?;
        if self.is_rebooking_barred(order, card) {
            return Err(BUYER_EXCLUDED);
        }
        if self.state.rules().ends_are_final {
            if order.state == OrderState::Canceled
                || self.transactions.of(order.order).is_some_and(|it| it.was_canceled)
            {
                return Err("the order was cancelled");
            }
            if showtime.queue.head.state == QueueState::Closed {
                return Err("the sale has closed");
            }
        }
        if self.is_too_late_to_pay(order) {
            return Err(ENTRY_ENDED);
        }
        let fits = |&(area, count): &(crate::AreaId, u32)| {
            usize::from(area.0) < showtime.areas.len() && showtime.free_places(area) >= count
        };
        let are_free = showtime.unavailable_seats(&order.places.seats, order.channel.as_deref()).is_empty();
        if !are_free || !order.places.areas.iter().all(fits) {
            return Err("the seats were gone");
        }
        if !self.fits_quotas_again(order) {
            return Err("the ticket type has sold out");
        }
        if !self.can_use_promo_code_again(order) {
            return Err("the promo code has been used up");
        }
        if !self.can_use_shared_code_again(order) {
            return Err("the access code has been used up");
        }
        if order.user.is_counter_customer() {
            return Ok(());
        }
        let claimant = self.claimant_of(order.hold, order.ticket);
        self.check_supply(showtime, claimant, &order.places, &Places::default()).map_err(|_| "the seats were gone")?;
        self.check_buyer_limit(showtime, order.user, count(&order.places), 0)
            .map_err(|_| "the buyer has as many seats as the sale allows")?;
        if let Some(holder) = self.next_holder_of_code(order) {
            self.check_buyer_limit(showtime, holder, count(&order.places), 0)
                .map_err(|_| "the buyer has as many seats as the sale allows")?;
        }
        self.check_address_limit(order.showtime, &order.email, count(&order.places))
            .map_err(|_| "the address has as many seats as the sale allows")
    }

    /// Sells the still-free places to an order that lost its hold. The caller has run `check_rebook`.
    pub(super) fn rebook_order(&mut self, id: OrderId, events: &mut Events) {
        let order = self.order_mut(id);
        let showtime_id = order.showtime;
        let user = order.user;
        let places = order.places.clone();
        let showtime = self.showtime_mut(showtime_id);
        showtime.hold(&places);
        showtime.sell(&places);
        showtime.change_taken(user, |taken| taken + count(&places));
        self.update_address_count(id, |taken| taken + count(&places));
        self.count_order_places(id, SeatState::Available, SeatState::Sold, count(&places));
        self.count_promo_use(id, true);
        self.set_shared_code_use(id, SharedCodeUse::Counted);
        self.mark_completed(id, events);
        self.end_admission_if_bought(self.order(id).ok().and_then(|order| self.ticket_of_order(order)), events);
    }

    /// Marks an order as completed, records the purchase on its queue ticket, and emits the events.
    fn mark_completed(&mut self, id: OrderId, events: &mut Events) {
        let order = self.order_mut(id);
        order.state = OrderState::Completed;
        let showtime = order.showtime;
        let user = order.user;
        let total = order.total;
        let places = order.places.clone();
        if let Some(ticket) = self.order(id).ok().and_then(|order| self.ticket_of_order(order)) {
            self.showtime_mut(ticket.queue.showtime()).queue.mark_bought(ticket.number);
            self.use_place(ticket, user);
            self.count_ballot_purchase(ticket.queue.showtime());
        }
        self.issue_receipt(id, total.amount, None);
        events.push(showtime, Event::SeatsPurchased { order: id, places: places.clone() });
        events.push(showtime, Event::OrderCompleted { order: id, user, places, total });
        self.report_to_recipients(id, |transfer| Event::TransferredPassRestored { order: id, transfer }, events);
    }
}
