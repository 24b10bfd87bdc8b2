//! Holds: creation, release and expiry.

pub(crate) mod change_hold;
mod extend_hold;
mod hold_seats;
mod release_hold;

use super::Shard;
use super::deadlines::Due;
use super::seat_state::BlockId;
use crate::group_state::Events;
use crate::{
    EntryEnding, Event, HoldId, HoldView, Holder, Millis, Money, OfferId, OrderId, Places, Refusal, SeatId, SeatList,
    SeatState, ShowtimeId, TicketId, TicketNumber, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};

pub(crate) use super::showtime::count;

/// A live hold.
///
/// ```text
///   held ──order──▶ ordered ──paid──▶ (sold)
///     └──release, expire──┴──cancel, expire──▶ (gone)
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Hold {
    pub(crate) showtime: ShowtimeId,
    pub(crate) user: UserId,
    /// The admitted queue ticket that created the hold. `None` in a sale without a queue.
    pub(crate) ticket: Option<TicketNumber>,
    pub(crate) places: Places,
    /// The channel through which the places were taken. An order paid late may rebook them through the same channel.
    pub(crate) channel: Option<String>,
    pub(crate) total: Money,
    pub(crate) held_at: Timestamp,
    /// The expiry time, which becomes the payment deadline once there is an order.
    pub(crate) expires_at: Timestamp,
    pub(crate) order: Option<OrderId>,
    /// The waitlist entry to which the hold is offered. Cleared once the buyer orders.
    pub(crate) offer: Option<OfferId>,
}

impl Hold {
    pub(crate) fn view(&self, hold: HoldId) -> HoldView {
        HoldView {
            hold,
            showtime: self.showtime,
            user: self.user,
            places: self.places.clone(),
            total: self.total,
            expires_at: self.expires_at,
            order: self.order,
        }
    }
}

/// The sorted union of two seat lists.
pub(super) fn sorted_union(one: &[SeatId], other: &[SeatId]) -> SeatList {
    let mut seats: SeatList = one.iter().chain(other).copied().collect();
    seats.sort_unstable();
    seats.dedup();
    seats
}

/// Returns `places` plus `added` minus `removed`, sorted.
pub(super) fn apply_place_changes(places: &Places, added: &Places, removed: &Places) -> Places {
    let mut seats = sorted_union(&places.seats, &added.seats);
    seats.retain(|seat| removed.seats.binary_search(seat).is_err());
    let mut areas = places.areas.clone();
    for &(area, more) in &added.areas {
        match areas.iter_mut().find(|(other, _)| *other == area) {
            Some((_, count)) => *count += more,
            None => areas.push((area, more)),
        }
    }
    for &(area, less) in &removed.areas {
        areas.iter_mut().filter(|(other, _)| *other == area).for_each(|(_, count)| *count -= less);
    }
    areas.retain(|&(_, count)| count > 0);
    areas.sort_unstable();
    Places { seats, areas }
}

impl Shard {
    /// A live hold of this buyer.
    pub(super) fn hold_of(&self, id: HoldId, user: UserId) -> Result<&Hold, Refusal> {
        match self.live_hold(id) {
            Some(hold) if hold.user == user => Ok(hold),
            Some(_) => Err(Refusal::NoSuchHold),
            None if self.hold_ever_existed(id) => Err(Refusal::HoldGone),
            None => Err(Refusal::NoSuchHold),
        }
    }

    pub(super) fn live_hold(&self, id: HoldId) -> Option<&Hold> {
        if id.group() != self.state.group {
            return None;
        }
        self.holds.get(id.counter())
    }

    /// Whether a hold with this id ever existed.
    pub(super) fn hold_ever_existed(&self, id: HoldId) -> bool {
        id.group() == self.state.group && (1..=self.counters.hold).contains(&id.counter())
    }

    /// Creates a hold on free places. The caller has validated the request.
    pub(super) fn create_hold(
        &mut self,
        showtime_id: ShowtimeId,
        user: UserId,
        ticket: Option<TicketId>,
        places: Places,
        ttl: Millis,
        events: &mut Events,
    ) -> HoldId {
        let now = self.state.now;
        let expires_at = now + ttl;
        self.counters.hold += 1;
        self.counters_dirty = true;
        self.past_holders.remove(self.counters.hold.saturating_sub(self.state.bounds.past_holders_max));
        let id = self.hold_id(self.counters.hold);
        let showtime = self.showtime_mut(showtime_id);
        showtime.hold(&places);
        let total = showtime.price_of(id, &places);
        showtime.change_taken(user, |taken| taken + count(&places)).holds.push(id);
        showtime.live_holds += 1;
        if let Some(ticket) = ticket {
            self.showtime_mut(ticket.queue.showtime()).queue.record_hold(ticket.number, now);
            self.record_choice(ticket.queue.showtime(), ticket.number);
            if ticket.queue.showtime() != showtime_id {
                self.tours.hold_rounds.insert(id.counter(), ticket.queue);
            }
        }
        self.deadlines.insert(expires_at, Due::Hold(id));

        events.push(showtime_id, Event::SeatsHeld { hold: id, user, places: places.clone(), expires_at });
        let held = count(&places);
        let hold = Hold {
            showtime: showtime_id,
            user,
            ticket: ticket.map(|it| it.number),
            places,
            channel: None,
            total,
            held_at: now,
            expires_at,
            order: None,
            offer: None,
        };
        self.holds.insert(id.counter(), hold);
        self.count_hold_places(id, SeatState::Available, SeatState::Held, held);
        id
    }

    /// Removes a hold, its deadline and its entry in the buyer's list. Its places stay as they are.
    pub(super) fn close_hold(&mut self, id: HoldId) -> Hold {
        let hold = self.holds.remove(id.counter()).expect("the caller found the hold");
        self.resume_entries_skipped_for(id);
        let due = hold.order.map_or(Due::Hold(id), Due::Order);
        self.deadlines.remove(hold.expires_at, due);
        let showtime = self.showtime_mut(hold.showtime);
        showtime.live_holds -= 1;
        showtime.buyers.get_mut(&hold.user).expect("a buyer with a hold is known").holds.remove(id);
        if let Some(ticket) = self.ticket_of_hold(id, &hold)
            && self.holds_of_ticket(ticket).next().is_none()
        {
            self.showtime_mut(ticket.queue.showtime()).queue.record_last_hold_ended(ticket.number);
        }
        let is_new = id.counter() + self.state.bounds.past_holders_max > self.counters.hold;
        if self.state.rules().keeps_holders && is_new && !hold.showtime.is_rehearsal() {
            self.past_holders.insert(id.counter(), Holder { showtime: hold.showtime, user: hold.user });
        }
        hold
    }

    /// Removes a hold and frees its places.
    pub(super) fn free_hold(&mut self, id: HoldId) -> Hold {
        let hold = self.close_hold(id);
        self.count_freed_places(id, hold.showtime, hold.ticket, count(&hold.places));
        let showtime = self.showtime_mut(hold.showtime);
        showtime.release(&hold.places);
        showtime.change_taken(hold.user, |taken| taken - count(&hold.places));
        showtime.remove_buyer_if_empty(hold.user);
        if let Some(order) = hold.order {
            self.update_address_count(order, |taken| taken - count(&hold.places));
        }
        self.freed.insert(hold.showtime);
        hold
    }

    /// Emits `SeatsBlocked` for released seats that return to their block instead of becoming available.
    pub(super) fn emit_blocked_again(&self, showtime_id: ShowtimeId, seats: &[SeatId], events: &mut Events) {
        let showtime = &self.showtimes[&showtime_id];
        let mut blocked: Vec<(BlockId, Vec<SeatId>)> = Vec::new();
        for &seat in seats.iter().filter(|&&seat| showtime.seats.state(seat) == SeatState::Blocked) {
            let block = showtime.seats.block(seat);
            match blocked.iter_mut().find(|(other, _)| *other == block) {
                Some((_, seats)) => seats.push(seat),
                None => blocked.push((block, vec![seat])),
            }
        }
        for (block, seats) in blocked {
            let reason = showtime.blocks.get(&block).map_or(String::new(), |block| block.reason.clone());
            events.push(showtime_id, Event::SeatsBlocked { seats, reason });
        }
    }

    /// Releases a hold without an order.
    pub(super) fn release_unordered_hold(&mut self, id: HoldId, events: &mut Events) {
        let hold = self.free_hold(id);
        events.push(hold.showtime, Event::HoldReleased { hold: id, places: hold.places.clone() });
        self.emit_blocked_again(hold.showtime, &hold.places.seats, events);
        self.end_offer(hold.offer, EntryEnding::Left, events);
        self.end_admission_after(id, &hold, events);
        self.tours.hold_rounds.remove(id.counter());
    }

    /// Expires a hold that has no order. The caller has already removed the deadline.
    pub(super) fn expire_hold(&mut self, id: HoldId, events: &mut Events) {
        let expires_at = self.live_hold(id).expect("a live hold has a deadline").expires_at;
        self.deadlines.insert(expires_at, Due::Hold(id));
        let hold = self.free_hold(id);
        events.push(hold.showtime, Event::HoldExpired { hold: id, places: hold.places.clone() });
        self.emit_blocked_again(hold.showtime, &hold.places.seats, events);
        self.end_offer(hold.offer, EntryEnding::OfferExpired, events);
        self.end_admission_after(id, &hold, events);
        self.tours.hold_rounds.remove(id.counter());
    }
}
