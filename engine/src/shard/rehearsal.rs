//! `PutRehearsal`, and the part of a [purge](super::purge) that deletes a rehearsal's orders and holds.
//!
//! Each deletion leaves a consistent state and emits no event, so a purge can span many steps and survive a restart.

use super::Shard;
use super::deadlines::Due;
use super::holds::count;
use super::queue_commands::report_presence::IDLE_TIMEOUT;
use super::sales::create_showtime::ShowtimeKind;
use super::showtime::Temporary;
use crate::group_state::Events;
use crate::{
    HoldId, Millis, OrderId, OrderState, OrderView, OrganisationId, Outcome, PutRehearsal, REHEARSAL_LIFE_MAX, Refusal,
    ShowtimeId, TransactionKind,
};

impl Shard {
    pub(super) fn put_rehearsal(&mut self, args: &PutRehearsal, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        if !id.is_rehearsal() {
            return Err(Refusal::out_of_bounds("showtimeId", "it is not the id of a rehearsal"));
        }
        if !(Millis(1)..=REHEARSAL_LIFE_MAX).contains(&args.purge_after) {
            return Err(Refusal::out_of_bounds("purgeAfter", "must be more than 0 and at most one hour"));
        }
        let before = match self.showtimes.get(&id).map(|known| (known.temporary.get(), known.organisation())) {
            Some((Some(known), OrganisationId::REHEARSAL)) => Some(known.purge_at),
            Some(_) => return Err(Refusal::AlreadyExists),
            None => self.create_of_kind(ShowtimeKind::Temporary, &args.as_showtime(), events).map(|_| None)?,
        };

        self.join_tour(id, events);
        let purge_at = self.state.now + args.purge_after;
        self.schedule_purge(id, before, Temporary { idle_timeout: Some(IDLE_TIMEOUT), purge_at });
        Ok(Outcome::Done)
    }

    /// Deletes the next batch of a temporary showtime's orders, newest first, and then of its holds. Returns whether any
    /// are left.
    pub(super) fn delete_orders_and_holds(&mut self, id: ShowtimeId) -> bool {
        let mut budget = self.state.bounds.purged_orders_per_step;
        while budget > 0
            && let Some(&counter) = self.showtimes[&id].orders.last()
        {
            self.delete_order(OrderId::new(self.state.group, counter));
            budget -= 1;
        }
        let own = self.holds.iter().filter(|(_, hold)| hold.showtime == id);
        let batch = own.take(budget.min(self.showtimes[&id].live_holds as usize));
        for hold in batch.map(|(counter, _)| self.hold_id(counter)).collect::<Vec<HoldId>>() {
            self.free_hold(hold);
            self.tours.hold_rounds.remove(hold.counter());
        }

        let showtime = self.showtime_mut(id);
        if showtime.orders.is_empty() && showtime.live_holds == 0 {
            return false;
        }
        if showtime.has_free_seats() {
            showtime.queue.record_public_sale();
        }
        self.schedule_step(id);
        true
    }

    /// Deletes a showtime's newest order, and frees its places.
    fn delete_order(&mut self, id: OrderId) {
        let order = self.order(id).expect("the showtime lists the order").clone();
        match order.state {
            OrderState::PendingPayment => drop(self.free_hold(order.hold)),
            OrderState::Completed => {
                self.update_address_count(id, |taken| taken - count(&order.places));
                self.count_order_places(id, crate::SeatState::Sold, crate::SeatState::Available, count(&order.places));
                let showtime = self.showtime_mut(order.showtime);
                showtime.take_back(&order.places);
                showtime.change_taken(order.user, |taken| taken - count(&order.places));
            }
            OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => {}
        }
        self.delete_payments(id);
        self.tours.hold_rounds.remove(order.hold.counter());
        self.delete_order_details(&order);
        let showtime = self.showtime_mut(order.showtime);
        showtime.orders.pop();
        showtime.buyers.get_mut(&order.user).expect("a buyer with an order is known").orders.pop();
        showtime.remove_buyer_if_empty(order.user);
        self.orders.remove(id.counter());
    }

    fn delete_payments(&mut self, id: OrderId) {
        self.pending_payments.remove(id.counter());
        self.due_refunds.remove(id.counter());
        self.schedule_poll(id, TransactionKind::Payment, None);
        self.schedule_poll(id, TransactionKind::Refund, None);
        if let Some(at) = self.transactions.reminders.remove(id.counter()) {
            self.deadlines.remove(at, Due::TransferReminder(id));
        }
        self.transactions.remove(id);
        self.older_payments.remove(id);
    }

    /// Receipts, invoices and promo codes need a permanent showtime, so a rehearsal's order has none.
    fn delete_order_details(&mut self, order: &OrderView) {
        let id = order.order;
        let counter = order.order.counter();
        let organisation = self.showtimes[&order.showtime].organisation();
        if let Some(notes) = self.notes.remove(counter) {
            self.index_notes(counter, &notes, false);
        }
        self.identity.index_order(order, organisation, false);
        self.erase_recipients(counter, |_| true);
        self.passes.lines.remove(counter);
        self.sale_changes.remove(counter);
        self.refunded.remove(counter);
        self.refunded_but_kept.remove(counter);
        self.names.remove(counter);
        self.order_attributes.remove([counter]);
        self.shortfalls.remove([counter]);
        self.links.remove(counter);
        self.remove_card(id);
        self.notifications.remove_language(id);
        self.counter.remove(id, organisation);
        self.shops.remove(order);
        self.changes.remove(id, organisation);
    }
}
