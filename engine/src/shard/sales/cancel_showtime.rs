//! `CancelShowtime`: cancels a showtime, then refunds its orders and releases its baskets in batches.
//!
//! Progress is part of the replicated state, and each step is scheduled as a deadline. The work therefore survives
//! crashes, and each step is short regardless of the number of orders.
//!
//! A payment that arrives after the cancellation is owed in full.

use crate::group_state::Events;
use crate::protocol::validation::check_user_text;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::showtime::{CancellationProgress, Showtime};
use crate::{
    CancelOrder, CancelShowtime, Cancellation, CloseQueue, Event, HoldId, Millis, OrderPart, OrderState, Outcome,
    RefundPart, Refusal, ShowtimeId, Timestamp,
};

/// The time between two steps.
const STEP_PAUSE: Millis = Millis(20);

impl Showtime {
    /// When the next batch of orders is refunded.
    pub(crate) fn refund_batch_due(&self) -> Option<Timestamp> {
        self.cancellation.as_ref().filter(|progress| progress.left > 0).map(|progress| progress.step_at)
    }

    pub(crate) fn is_cancelled(&self) -> bool {
        self.cancellation.as_ref().is_some()
    }

    /// Refuses if the showtime is cancelled.
    pub(crate) fn require_not_cancelled(&self) -> Result<(), Refusal> {
        if self.is_cancelled() { Err(Refusal::ShowtimeCanceled) } else { Ok(()) }
    }
}

impl Shard {
    pub(crate) fn cancel_showtime(&mut self, args: &CancelShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        check_user_text(self.state.rules(), "reason", &args.reason, 1, 200)?;
        let id = args.showtime;
        let now = self.state.now;
        // A cancellation counts on the showtime's orders to stay.
        if id.is_rehearsal() {
            return Err(Refusal::NoSuchShowtime);
        }
        if self.showtime(id)?.cancellation.as_ref().is_some() {
            return Ok(Outcome::Done);
        }

        let cancellation = Cancellation { at: now, reason: args.reason.clone() };
        let was_closed = self.showtimes[&id].queue.head.state == crate::QueueState::Closed;
        let left = self.showtimes[&id].orders.len() as u64;
        self.schedule_refund_batch(id, CancellationProgress { cancellation, left, step_at: now });
        self.tours.round_places.forget_date(id);
        if self.state.rules().releases_cancelled_baskets && self.baskets_of(id).next().is_some() {
            self.schedule_basket_release(id, Some(now));
        }
        self.close_queue(&CloseQueue { showtime: id }, events)?;
        self.begin_waitlist_notice(id);
        events.push(id, Event::ShowtimeCanceled { reason: args.reason.clone() });
        self.announce_cancelled_date(id, events);
        self.update_ballot_ends(id, events);
        if was_closed && self.state.rules().ends_abandoned_waitlists {
            self.expire_waiting_entries(id, events);
            self.schedule_step(id);
        }
        Ok(Outcome::Done)
    }

    /// Cancels or refunds the next batch of a cancelled showtime's orders. The caller has already removed the deadline.
    pub(crate) fn refund_next_batch(&mut self, id: ShowtimeId, events: &mut Events) {
        let showtime = &self.showtimes[&id];
        let progress = showtime.cancellation.as_ref().expect("only cancelled showtimes have refund steps").clone();
        let left = progress.left.saturating_sub(self.state.bounds.refunded_per_step);
        let counters = showtime.orders[left as usize..progress.left as usize].to_vec();
        for counter in counters.into_iter().rev() {
            let found = self.orders.get(counter).expect("a showtime lists orders that exist");
            let order = found.order;
            let user = found.user;
            let done = match found.state {
                OrderState::PendingPayment => self.cancel_order(&CancelOrder { order, user }, events),
                OrderState::Completed => {
                    if self.state.rules().keeps_order_accounts {
                        self.attributes_mut(order).cancelled_places = Some(found.places.clone());
                    }
                    let reason = progress.cancellation.reason.clone();
                    self.refund_part(&RefundPart { order, part: OrderPart::Whole, keeps_places: false, reason }, events)
                }
                OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => continue,
            };
            done.expect("an order in this state can always be cancelled or refunded");
            events.push(id, Event::BuyerInformed { order, news: crate::News::CalledOff });
        }
        self.schedule_refund_batch(id, CancellationProgress { left, step_at: self.state.now + STEP_PAUSE, ..progress });
    }

    /// The holds without an order. Offers are left to the waitlist, which tells their buyers.
    fn baskets_of(&self, id: ShowtimeId) -> impl Iterator<Item = HoldId> {
        let own = self.holds.iter().filter(move |(_, hold)| hold.showtime == id);
        // The limit ends the scan at the showtime's last hold.
        let own = own.take(self.showtimes[&id].live_holds as usize);
        own.filter(|(_, hold)| hold.order.is_none() && hold.offer.is_none()).map(|(counter, _)| self.hold_id(counter))
    }

    /// Releases the next batch of a cancelled showtime's baskets. The caller has already removed the deadline.
    pub(crate) fn release_next_baskets(&mut self, id: ShowtimeId, events: &mut Events) {
        let batch: Vec<_> = self.baskets_of(id).take(self.state.bounds.refunded_per_step as usize).collect();
        for hold in batch {
            self.release_unordered_hold(hold, events);
        }
        let has_more = self.baskets_of(id).next().is_some();
        self.schedule_basket_release(id, has_more.then_some(self.state.now + STEP_PAUSE));
    }

    fn schedule_basket_release(&mut self, id: ShowtimeId, at: Option<Timestamp>) {
        self.attributes.get_or_default(id).baskets_due = at;
        self.deadlines.replace(None, at, Due::BasketRelease(id));
    }

    pub(crate) fn basket_release_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.attributes.iter().filter_map(|(&id, it)| Some((it.baskets_due?, Due::BasketRelease(id))))
    }

    fn schedule_refund_batch(&mut self, id: ShowtimeId, progress: CancellationProgress) {
        let showtime = self.showtime_mut(id);
        showtime.cancellation.set(Some(progress));
        let due = showtime.refund_batch_due();
        self.deadlines.replace(None, due, Due::RefundBatch(id));
    }

    /// Verifies that a cancelled showtime is closed and that no processed order is still active.
    pub(crate) fn audit_cancellation(&self, showtime: &Showtime) -> Result<(), String> {
        let Some(progress) = showtime.cancellation.as_ref() else { return Ok(()) };
        let done = usize::try_from(progress.left).ok().and_then(|left| showtime.orders.get(left..));
        let mut done = done.ok_or("more orders await a refund than exist")?.iter();
        let is_live =
            |order: &crate::OrderView| matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
        if done.any(|&counter| self.orders.get(counter).is_some_and(is_live)) {
            return Err("an order has outlived the cancellation of its showtime".into());
        }
        if showtime.queue.head.state != crate::QueueState::Closed {
            return Err("a cancelled showtime is on sale".into());
        }
        check_user_text(self.state.rules(), "reason", &progress.cancellation.reason, 1, 200)
            .map_err(|it| it.to_string())
    }
}
