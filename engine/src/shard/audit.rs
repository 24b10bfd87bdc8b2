//! Consistency check: verifies every shard invariant from scratch.
//!
//! The total of an order with refunded seats cannot be recomputed, because only the events record which seats they
//! were. Such an order must have been completed by a payment of exactly its total, or by bank transfers that add up to
//! the total. Its remaining seats must not cost more than the total, unless some were exchanged.

use super::Shard;
use super::holds::count;
use super::orders::{due_in, has_refund_due};
use super::payments::history::{FAILURES_MAX, check_listed, failures};
use super::queue::TicketStanding;
use super::showtime::Buyer;
use crate::bounds::Bounds;
use crate::{
    BY_TRANSFER, ForeignMoney, Money, OrderState, OrderView, PaymentId, PaymentOutcome, PaymentView, Places,
    QueueState, SeatId, SeatState, ShowtimeId, TicketId, UserId,
};
use std::collections::{BTreeMap, BTreeSet};

impl Shard {
    /// Verifies the whole state, including the logs.
    pub(super) fn audit_all(&self) -> Result<(), String> {
        for (showtime, link) in self.state.audit()? {
            let chain = match showtime {
                // The events of a purged showtime outlive it.
                Some(id) if !self.showtimes.contains_key(&id) => continue,
                Some(id) => self.showtimes.get(&id).map(|showtime| showtime.chain),
                None => Some(self.state.chain),
            };
            if chain != Some(link) {
                return Err(format!("the chain of {showtime:?} does not end with its last event"));
            }
        }
        self.audit_showtimes()
    }

    /// Verifies everything except the logs.
    pub(super) fn audit_showtimes(&self) -> Result<(), String> {
        self.audit_tours()?;
        self.audit_holds()?;
        self.audit_round_places()?;
        self.audit_review()?;
        self.audit_place_history()?;
        self.audit_exclusions()?;
        self.audit_waitlists()?;
        self.audit_offers(|_| true)?;
        self.audit_waitlist_records()?;
        self.audit_passes()?;
        self.audit_pricing()?;
        self.audit_shared_codes()?;
        self.audit_receipts()?;
        self.audit_sale_changes()?;
        self.audit_counter()?;
        self.audit_relays()?;
        self.audit_notifications()?;
        self.audit_purges()?;
        self.audit_order_keys()?;
        self.audit_changes()?;
        self.showtimes.iter().try_for_each(|(id, showtime)| {
            showtime.audit().and_then(|()| self.audit_addresses(showtime)).map_err(|reason| format!("{id}: {reason}"))
        })
    }

    /// Verifies ownership and deadlines: all invariants that need no scan of the queue tickets.
    pub(super) fn audit_holds(&self) -> Result<(), String> {
        let mut owners: BTreeMap<(ShowtimeId, SeatId), SeatState> = BTreeMap::new();
        let mut areas: BTreeMap<(ShowtimeId, u16), (u32, u32)> = BTreeMap::new();
        let mut buyers: BTreeMap<(ShowtimeId, UserId), Buyer> = BTreeMap::new();
        let mut holders: BTreeMap<ShowtimeId, BTreeSet<u64>> = BTreeMap::new();
        let owner_of = |ticket: TicketId| self.showtimes.get(&ticket.queue.showtime())?.queue.owner(ticket.number);
        let mut own = |showtime, seat, state| match owners.insert((showtime, seat), state) {
            Some(_) => Err(format!("seat {} has two owners", seat.0)),
            None => Ok(()),
        };
        for (counter, hold) in self.holds.iter() {
            let id = self.hold_id(counter);
            let showtime = self.showtimes.get(&hold.showtime).ok_or_else(|| format!("{id} has no showtime"))?;
            if counter == 0 || counter > self.counters.hold {
                return Err(format!("{id} was never made"));
            }
            if !showtime.contains(&hold.places) {
                return Err(format!("{id} holds places that the showtime does not have"));
            }
            let ticket = self.ticket_of_hold(id, hold);
            if ticket.is_some_and(|ticket| owner_of(ticket) != Some(hold.user)) {
                return Err(format!("{id} was made with a ticket that is not its buyer's"));
            }
            for &seat in &hold.places.seats {
                own(hold.showtime, seat, SeatState::Held)?;
                let block = showtime.blocks.get(&showtime.seats.block(seat));
                let is_foreign = block.is_some_and(|block| block.channel.is_none() || block.channel != hold.channel);
                if is_foreign && !hold.user.is_counter_customer() {
                    return Err(format!("{id} holds seat {} under a block that is not of its channel", seat.0));
                }
            }
            for &(area, places) in &hold.places.areas {
                let area = areas.entry((hold.showtime, area.0)).or_default();
                area.0 = area.0.saturating_add(places);
            }
            if let Some(ticket) = ticket {
                holders.entry(ticket.queue.showtime()).or_default().insert(ticket.number.0);
            }
            let buyer = buyers.entry((hold.showtime, hold.user)).or_default();
            buyer.taken = buyer.taken.saturating_add(count(&hold.places));
            buyer.holds.push(id);
            if let Some(order) = hold.order {
                let order = self.order(order).map_err(|_| format!("the order of {id} is missing"))?;
                let fits = order.hold == id && order.state == OrderState::PendingPayment && order.places == hold.places;
                let fits = fits && order.channel == hold.channel && order.ticket == hold.ticket;
                let fits = fits && order.showtime == hold.showtime && order.total == hold.total;
                if !fits || order.pay_by != hold.expires_at || order.user != hold.user {
                    return Err(format!("{id} and {} contradict each other", order.order));
                }
            }
            if hold.held_at > self.state.now {
                return Err(format!("{id} was held in the future"));
            }
            // The total of an ordered hold is its order's, which is checked below.
            if hold.order.is_none() && hold.total != showtime.price_of(id, &hold.places) {
                return Err(format!("the total of {id} is wrong"));
            }
        }
        for (counter, begun) in self.pending_payments.iter() {
            if self.orders.get(counter).is_none() || begun.begun_at > self.state.now {
                return Err(format!(
                    "pending payment {} has a future start time, or its order {counter} is missing",
                    begun.payment
                ));
            }
        }
        for (counter, planned) in self.due_refunds.iter() {
            let due = self.orders.get(counter).map_or(0, |order| due_in(order, planned.amount.currency));
            if !(1..=due).contains(&planned.amount.amount) {
                return Err(format!("order {counter} has a planned refund of {:?} but owes {due}", planned.amount));
            }
        }
        self.audit_transactions()?;
        for (counter, places) in self.refunded.iter() {
            let order =
                self.orders.get(counter).ok_or_else(|| format!("order {counter} was refunded and is missing"))?;
            let is_kept = |seat| order.places.seats.contains(seat);
            // Repeated exchanges can void more standing places than their area has.
            let mut places = places.clone();
            if self.has_exchanged_lines(order.order) {
                places.areas.iter_mut().for_each(|(_, count)| *count = (*count).min(1));
            }
            let is_elsewhere = self.showtimes.get(&order.showtime).is_none_or(|showtime| !showtime.contains(&places));
            if places.seats.iter().any(is_kept) || is_elsewhere {
                return Err(format!("{} has refunded places that it never had, or still has", order.order));
            }
        }
        if let Some((counter, _)) = self.names.iter().find(|(counter, _)| self.orders.get(*counter).is_none()) {
            return Err(format!("order {counter} has a name and is missing"));
        }
        if let Some((counter, _)) = self.links.iter().find(|(counter, _)| self.orders.get(*counter).is_none()) {
            return Err(format!("order {counter} has a link and is missing"));
        }
        for (id, showtime) in self.showtimes.iter() {
            self.audit_cancellation(showtime).map_err(|reason| format!("{id}: {reason}"))?;
        }
        for (counter, _) in self.past_holders.iter() {
            if self.holds.get(counter).is_some() || !self.hold_ever_existed(self.hold_id(counter)) {
                return Err(format!("hold {counter} has not ended"));
            }
        }
        for (counter, places) in self.refunded_but_kept.iter() {
            let order =
                self.orders.get(counter).ok_or_else(|| format!("order {counter} got money back and is missing"))?;
            let has = |&(area, count): &(_, u32)| order.places.areas.iter().any(|of| of.0 == area && of.1 >= count);
            let has_seats = places.seats.iter().all(|seat| order.places.seats.contains(seat));
            if !has_seats || !places.areas.iter().all(has) || *places == Places::default() {
                return Err(format!("{} got money back for places that it does not have", order.order));
            }
        }
        for (counter, order) in self.orders.iter() {
            let id = order.order;
            let showtime = self.showtimes.get(&order.showtime).ok_or_else(|| format!("{id} has no showtime"))?;
            if counter == 0 || counter > self.counters.order {
                return Err(format!("{id} was never made"));
            }
            if !showtime.contains(&order.places) {
                return Err(format!("{id} has places that the showtime does not have"));
            }
            if self.ticket_of_order(order).is_some_and(|ticket| owner_of(ticket) != Some(order.user)) {
                return Err(format!("{id} was made with a ticket that is not its buyer's"));
            }
            let buyer = buyers.entry((order.showtime, order.user)).or_default();
            buyer.orders.push(id);
            let pending = self.live_hold(order.hold).is_some_and(|hold| hold.order == Some(id));
            if pending != (order.state == OrderState::PendingPayment) {
                return Err(format!("{id} is {} which does not fit its hold", order.state));
            }
            let mut kept = 0;
            if order.state == OrderState::Completed {
                buyer.taken = buyer.taken.saturating_add(count(&order.places));
                kept = i128::from(self.price_of_order(order).amount);
                for &seat in &order.places.seats {
                    own(order.showtime, seat, SeatState::Sold)?;
                }
                for &(area, places) in &order.places.areas {
                    let area = areas.entry((order.showtime, area.0)).or_default();
                    area.1 = area.1.saturating_add(places);
                }
            }
            if order.placed_at > self.state.now {
                return Err(format!("{id} was placed in the future"));
            }
            audit_payments(order, self.older_payments.of(id), self.shortfall(id), &self.state.bounds)
                .map_err(|reason| format!("{id}: {reason}"))?;
            self.audit_total(order, self.price_of_order(order)).map_err(|reason| format!("{id}: {reason}"))?;
            let gone = i128::from(order.refunded.amount) + i128::from(order.refund_due.amount);
            // The buyer may have been refunded and kept the seats.
            let least = if order.state == OrderState::Completed { 0 } else { kept };
            if !(least..=kept).contains(&(i128::from(order.captured.amount) - gone)) {
                return Err(format!("the net captured amount of {id} does not match the price of its seats"));
            }
            if order.refund_due.amount < 0 || order.refunded.amount < 0 {
                return Err(format!("{id} has a negative refund amount"));
            }
            let owes = has_refund_due(order);
            if self.state.rules().plans_refunds && owes != self.due_refunds.get(counter).is_some() {
                return Err(format!("{id} owes money and no refund is planned, or the other way round"));
            }
            let fits = match order.state {
                OrderState::RefundDue => owes,
                OrderState::PendingPayment | OrderState::Completed => true,
                OrderState::Canceled | OrderState::Expired | OrderState::Refunded => !owes,
            };
            if !fits {
                return Err(format!("{id} is {}, which does not fit what it owes", order.state));
            }
        }
        let is_reversed = |order, id| self.transactions.get(order, id).is_some_and(|it| it.is_reversed());
        self.older_payments.audit(&self.orders, self.state.bounds.payments_listed_max, is_reversed)?;
        for (&id, showtime) in self.showtimes.iter() {
            for seat in (0..showtime.seats.len() as u32).map(SeatId) {
                let state = showtime.seats.state(seat);
                let owned = owners.remove(&(id, seat));
                let wanted = if matches!(state, SeatState::Held | SeatState::Sold) { Some(state) } else { None };
                if owned != wanted {
                    return Err(format!("seat {} of {id} is {state}, by its owner {owned:?}", seat.0));
                }
            }
            for (number, area) in (0..).zip(&showtime.areas) {
                let (held, sold) = areas.remove(&(id, number)).unwrap_or_default();
                if (held, sold) != (area.held, area.sold) || area.capacity < area.held.saturating_add(area.sold) {
                    return Err(format!("area {number} of {id} counts {area:?}, recounted {held} and {sold}"));
                }
            }
            let mut of_showtime = buyers.range((id, UserId(0))..=(id, UserId(u128::MAX)));
            let live_holds = of_showtime.clone().map(|(_, buyer)| buyer.holds.iter().count() as u64).sum::<u64>();
            let orders: BTreeSet<u64> =
                of_showtime.clone().flat_map(|(_, buyer)| &buyer.orders).map(|order| order.counter()).collect();
            if showtime.live_holds != live_holds || !showtime.orders.iter().eq(&orders) {
                return Err(format!("{id} lists other orders than it has, or counts its holds wrongly"));
            }
            if showtime.buyers.len() != of_showtime.clone().count()
                || of_showtime.any(|((_, user), buyer)| showtime.buyers.get(user) != Some(buyer))
            {
                return Err(format!("the buyers of {id} do not match its holds and orders"));
            }
            let last = showtime
                .updated_at
                .max(showtime.queue.latest_timestamp())
                .max(showtime.frozen_since().unwrap_or_default());
            if last > self.state.now {
                return Err(format!("{id} has changed in the future"));
            }
            if showtime.closing.get().is_some() && showtime.queue.head.state != QueueState::Closed {
                return Err(format!("{id} has a closing record, but its queue is not closed"));
            }
            let holders = holders.remove(&id).unwrap_or_default();
            showtime.queue.audit_presence(&holders).map_err(|reason| format!("{id}: {reason}"))?;
            if showtime.step_due != self.step_due_of(showtime) {
                return Err(format!("the next step of {id} is due at the wrong time"));
            }
            for (ticket, until) in showtime.queue.sessions() {
                let is_live = showtime.queue.standing(ticket) == TicketStanding::Shopping { until };
                if !is_live || until <= self.state.now && showtime.frozen_since().is_none() {
                    return Err(format!("the session of ticket {ticket} outlived its end"));
                }
            }
        }
        if !owners.is_empty() || !areas.is_empty() {
            return Err("a hold or an order has seats that do not exist".into());
        }
        if self.poll_index != self.compute_poll_index() {
            return Err("the poll queues do not match the payments and refunds".into());
        }
        if self.deadlines != self.compute_deadlines() {
            return Err("the deadlines do not match the state".into());
        }
        if self.deadlines.first().is_some_and(|at| at <= self.state.now) {
            return Err("something is overdue".into());
        }
        Ok(())
    }
}

impl Shard {
    /// Checks an order's total against the price of its places. If some places may have been refunded, checks it
    /// against the payments instead.
    fn audit_total(&self, order: &OrderView, price: Money) -> Result<(), String> {
        // An order that lost its hold without having been paid still lists all of its places.
        let is_whole = order.state != OrderState::Completed && order.places != Places::default();
        let paid = |payment: &PaymentView| {
            payment.outcome == PaymentOutcome::Succeeded && !payment.refund && payment.amount == order.total
        };
        let fits = if self.attributes_of(order.order).is_some_and(|it| it.has_adjusted_total) {
            order.total.amount > 0 && (!is_whole || order.total.amount <= price.amount)
        } else if is_whole {
            order.total == price
        } else {
            let older = self.older_payments.of(order.order);
            let mut transactions = self.transactions.of(order.order).into_iter().flat_map(|it| &it.transactions);
            let is_covered = order.captured.amount >= order.total.amount;
            let has_added_up = transactions.any(|it| {
                [BY_TRANSFER, crate::BY_CASH, crate::BY_TERMINAL].contains(&&*it.payment_method)
                    && (is_covered || it.is_reversed())
            });
            let is_within_total = order.total.amount >= price.amount || self.has_exchanged_lines(order.order);
            is_within_total && (has_added_up || older.chain(&order.payments).any(paid))
        };
        if fits { Ok(()) } else { Err(format!("its total is not what it cost, {:?}", order.total)) }
    }
}

/// Checks what an order has captured and refunded, in each currency, against all of its payments.
fn audit_payments<'a>(
    order: &'a OrderView,
    older: impl Iterator<Item = &'a PaymentView>,
    shortfall: super::orders::account::Shortfall,
    bounds: &Bounds,
) -> Result<(), String> {
    if shortfall.open < 0 || shortfall.written_off < 0 {
        return Err("its shortfall is negative".into());
    }
    let recalled = i128::from(shortfall.open) + i128::from(shortfall.written_off);
    let mut moved = BTreeMap::from([(order.captured.currency.0, (recalled, 0_i128))]);
    let failures = failures(&order.payments);
    let mut successes = [0, 0];
    let has_succeeded = |payment: &&PaymentView| payment.outcome == PaymentOutcome::Succeeded;
    let named = order.payments.iter().filter(has_succeeded);
    for payment in older.chain(named) {
        // A bounced refund or reversed entry counts too.
        successes[usize::from(payment.refund)] += 1;
        if payment.outcome == PaymentOutcome::Failed {
            continue;
        }
        let (captured, refunded) = moved.entry(payment.amount.currency.0).or_default();
        let amount = i128::from(payment.amount.amount);
        if payment.refund { *refunded += amount } else { *captured += amount }
    }
    let ids: BTreeSet<PaymentId> = order.payments.iter().map(|payment| payment.payment).collect();
    if ids.len() != order.payments.len() {
        return Err("it names a payment twice".into());
    }
    if failures > FAILURES_MAX {
        return Err(format!("it remembers {failures} failures"));
    }
    check_listed(order, bounds.payments_listed_max)?;
    if successes.iter().any(|&count| count > bounds.successes_max) {
        return Err("it has more payments or refunds than there may be".into());
    }
    let own = ForeignMoney { captured: order.captured, refunded: order.refunded };
    for counted in std::iter::once(&own).chain(&order.foreign) {
        let reported = (i128::from(counted.captured.amount), i128::from(counted.refunded.amount));
        if moved.remove(&counted.captured.currency.0).unwrap_or_default() != reported {
            return Err(format!("it captured and refunded {reported:?}, which its payments do not come to"));
        }
        if reported.1 > reported.0 || counted.refunded.currency != counted.captured.currency {
            return Err("more was refunded than was captured".into());
        }
    }
    if moved.is_empty() { Ok(()) } else { Err("it was paid in a currency that it does not count".into()) }
}
