//! Time stands still for buyers while a group has no leader.
//!
//! A leader proposes a tick as soon as something is due. So a deadline that is found long overdue shows that there was
//! none, and that no buyer could act. Then everything that ends for buyers by itself ends later by that time. This follows
//! from the state and the log time alone, so replicas agree.

use super::Shard;
use super::deadlines::{Deadlines, Due};
use crate::group_state::Events;
use crate::{Event, HoldAnswer, HoldView, Millis, OrderView, ShardAnswer, ShowtimeId, TicketView, Timestamp};

/// A group that is late by this much had no leader. Electing one takes about a second.
const OUTAGE_MIN: Millis = Millis(5_000);
/// What every buyer has left after an outage, to find the way back.
const LEFT_MIN: Millis = Millis(30_000);

/// By how much deadlines of buyers move.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Shift {
    pub(crate) by: Millis,
    /// None of them ends before this.
    pub(crate) earliest: Timestamp,
}

impl Shift {
    /// The shift after an outage of which `overdue` is the first deadline that nobody kept.
    fn after(overdue: Option<Timestamp>, now: Timestamp) -> Option<Self> {
        Some(Self::since(overdue?, now)).filter(|shift| shift.by >= OUTAGE_MIN)
    }

    /// The shift if time stood still until now.
    pub(super) fn since(since: Timestamp, now: Timestamp) -> Self {
        Self { by: now - since, earliest: now + LEFT_MIN }
    }

    fn of(self, at: Timestamp) -> Timestamp {
        (at + self.by).max(self.earliest)
    }
}

impl Shard {
    /// Moves the deadlines of buyers if the group had no leader until now.
    pub(super) fn compensate_outage(&mut self) {
        let shift = Shift::after(self.deadlines.first(), self.state.now);
        if let Some(shift) = shift.filter(|_| self.state.rules().outages_stop_time) {
            let mut events = std::mem::take(&mut self.events);
            self.move_deadlines(None, shift, &mut events);
            self.record(&mut events);
            self.events = events;
        }
    }

    /// Moves the ends of all calls, sessions, holds and unpaid orders, or of those of one showtime.
    pub(crate) fn move_deadlines(&mut self, only: Option<ShowtimeId>, shift: Shift, events: &mut Events) {
        let (mut moved, mut has_moved) = (Vec::new(), false);
        for (at, due) in std::mem::take(&mut self.deadlines).into_all() {
            let is_wanted = self.showtime_of(due).is_some_and(|showtime| only.is_none_or(|only| only == showtime));
            let at = if is_wanted { shift.of(at) } else { at };
            if is_wanted {
                self.set_expiry(due, at, shift.by);
                has_moved = true;
            }
            moved.push((at, due));
        }
        self.deadlines = Deadlines::from_all(moved);
        let Shift { by, earliest } = shift;
        let event = Event::DeadlinesMoved { by, earliest };
        match only {
            _ if !has_moved => {}
            Some(showtime) => events.push(showtime, event),
            None => events.push_group(event),
        }
    }

    /// The showtime of a deadline that ends something for a buyer.
    pub(super) fn showtime_of(&self, due: Due) -> Option<ShowtimeId> {
        match due {
            Due::Order(order) => self.order(order).ok().map(|order| order.showtime),
            Due::Hold(hold) => self.live_hold(hold).map(|hold| hold.showtime),
            Due::Session(showtime, _) | Due::Claims(showtime, _) | Due::ClaimAgain(showtime, _) => Some(showtime),
            Due::Prequeue(_) | Due::Lots(_) | Due::Opening(_) | Due::Closing(_) => None,
            Due::Admission(_) | Due::Offers(_) | Due::Resumption(_) | Due::Repayment(_) | Due::Notifications(_) => None,
        }
    }

    /// Lets something end at another time. The caller moves the deadline.
    pub(super) fn set_expiry(&mut self, due: Due, at: Timestamp, by: Millis) {
        let now = self.state.now;
        let hold = match due {
            Due::Order(id) => {
                let order = self.order_mut(id);
                order.pay_by = at;
                order.hold
            }
            Due::Hold(id) => id,
            Due::Session(showtime, ticket) => return self.showtime_mut(showtime).queue.move_session(ticket, at),
            Due::Claims(showtime, segment) => return self.showtime_mut(showtime).queue.move_claims(segment, at),
            Due::ClaimAgain(showtime, ticket) => return self.showtime_mut(showtime).queue.move_call_again(ticket, at),
            Due::Prequeue(_) | Due::Lots(_) | Due::Opening(_) | Due::Closing(_) => return,
            Due::Admission(_) | Due::Offers(_) | Due::Resumption(_) | Due::Repayment(_) | Due::Notifications(_) => return,
        };
        let hold = self.holds.get_mut(hold.counter()).expect("a live hold has a deadline");
        hold.expires_at = at;
        // The time does not count in what the hold may last with its extensions either.
        hold.held_at = (hold.held_at + by).min(now);
    }

    /// An answer as of `at`. While the group has no leader, what is overdue has not ended: it will end later by at least
    /// the time that has passed.
    pub(super) fn adjust_for_outage(&self, at: Timestamp, mut answer: ShardAnswer) -> ShardAnswer {
        let shift = Shift::after(self.deadlines.first(), at).filter(|_| self.state.rules().outages_stop_time);
        if let Some(shift) = shift {
            match &mut answer {
                ShardAnswer::Hold(HoldAnswer::Live(hold)) => shift.hold(hold),
                ShardAnswer::Ticket(Some(ticket)) => shift.ticket(ticket),
                ShardAnswer::Order(Some(order)) => shift.order(order),
                ShardAnswer::Bought(Some(bought)) => shift.order(&mut bought.order),
                ShardAnswer::Belongings(found) => found.orders.iter_mut().for_each(|order| shift.order(order)),
                _ => {}
            }
        }
        answer
    }
}

impl Shift {
    fn hold(self, hold: &mut HoldView) {
        hold.expires_at = self.of(hold.expires_at);
    }

    fn ticket(self, ticket: &mut TicketView) {
        for at in [&mut ticket.claim_by, &mut ticket.session_expires_at] {
            *at = at.map(|at| self.of(at));
        }
    }

    fn order(self, order: &mut OrderView) {
        if order.state == crate::OrderState::PendingPayment {
            order.pay_by = self.of(order.pay_by);
        }
    }
}
