//! Outage compensation: buyers' deadlines are extended by the time that the group had no leader.
//!
//! A leader proposes a tick as soon as a deadline is due. A long-overdue deadline therefore shows that there was no
//! leader and that buyers could not act, so all their deadlines are postponed by that delay. This depends only on the
//! state and the log time, so replicas agree.

use super::Shard;
use super::deadlines::{Deadlines, Due};
use crate::group_state::Events;
use crate::{
    Event, HoldAnswer, HoldView, Millis, OrderView, RecordValue, ShardAnswer, ShowtimeId, TicketView, Timestamp,
};

/// A deadline overdue by this much indicates an outage. A leader election takes about a second.
const OUTAGE_MIN: Millis = Millis(5_000);
/// The minimum time that every buyer has left after an outage, to reconnect.
const RECONNECT_GRACE: Millis = Millis(30_000);

/// A postponement of buyers' deadlines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Shift {
    pub(crate) by: Millis,
    /// No shifted deadline is earlier than this.
    pub(crate) earliest: Timestamp,
}

impl Shift {
    /// Returns the shift for an outage, or `None` if the earliest missed deadline (`overdue`) is too recent to indicate
    /// one.
    fn for_outage(overdue: Option<Timestamp>, now: Timestamp) -> Option<Self> {
        Some(Self::since(overdue?, now)).filter(|shift| shift.by >= OUTAGE_MIN)
    }

    /// The shift that compensates for the time from `since` to `now`.
    pub(super) fn since(since: Timestamp, now: Timestamp) -> Self {
        Self { by: now - since, earliest: now + RECONNECT_GRACE }
    }

    fn apply_to(self, at: Timestamp) -> Timestamp {
        (at + self.by).max(self.earliest)
    }
}

impl Shard {
    /// Moves the deadlines of buyers if the group had no leader until now.
    pub(super) fn compensate_outage(&mut self) {
        let shift = Shift::for_outage(self.deadlines.first(), self.state.now);
        if let Some(shift) = shift
            && self.state.rules().outages_stop_time
        {
            let mut events = std::mem::take(&mut self.events);
            self.move_deadlines(None, shift, &mut events);
            self.record(&mut events);
            self.events = events;
        }
    }

    /// Postpones the deadlines of calls, sessions, holds and unpaid orders, in all showtimes or in `only`.
    pub(crate) fn move_deadlines(&mut self, only: Option<ShowtimeId>, shift: Shift, events: &mut Events) {
        let mut moved = Vec::new();
        let mut has_moved = false;
        for (at, due) in std::mem::take(&mut self.deadlines).into_all() {
            let is_wanted = self.showtime_of(due).is_some_and(|showtime| only.is_none_or(|only| only == showtime));
            let at = if is_wanted { shift.apply_to(at) } else { at };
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

    /// The showtime of a buyer's deadline; `None` for other kinds of deadline.
    pub(super) fn showtime_of(&self, due: Due) -> Option<ShowtimeId> {
        match due {
            Due::Order(order) => self.order(order).ok().map(|order| order.showtime),
            Due::Hold(hold) => self.live_hold(hold).map(|hold| hold.showtime),
            Due::Session(showtime, _) | Due::Claims(showtime, _) | Due::RecallClaim(showtime, _) => Some(showtime),
            Due::Prequeue(_)
            | Due::Lottery(_)
            | Due::Opening(_)
            | Due::Closing(_)
            | Due::TransferReminder(_)
            | Due::Invoice(_)
            | Due::EndedEntry(_)
            | Due::Phase(_)
            | Due::EntryEnd(_)
            | Due::AccessibleRelease(_)
            | Due::BasketRelease(_)
            | Due::CodeRelease(_)
            | Due::WaitlistNotice(_) => None,
            Due::Admission(_) | Due::Offers(_) | Due::Unfreeze(_) | Due::RefundBatch(_) | Due::Notifications(_) => None,
            Due::Purge(_) | Due::Exclusion(..) | Due::SignalExpiry(_) => None,
        }
    }

    /// Sets the stored expiry of the call, session, hold or order behind `due`. The caller moves the deadline.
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
            Due::RecallClaim(showtime, ticket) => {
                return self.showtime_mut(showtime).queue.move_recall_deadline(ticket, at);
            }
            Due::Prequeue(_)
            | Due::Lottery(_)
            | Due::Opening(_)
            | Due::Closing(_)
            | Due::TransferReminder(_)
            | Due::Invoice(_)
            | Due::EndedEntry(_)
            | Due::Phase(_)
            | Due::EntryEnd(_)
            | Due::CodeRelease(_)
            | Due::WaitlistNotice(_) => return,
            Due::Admission(_) | Due::Offers(_) | Due::Unfreeze(_) | Due::RefundBatch(_) | Due::Notifications(_) => {
                return;
            }
            Due::Purge(_) | Due::AccessibleRelease(_) | Due::BasketRelease(_) => return,
            Due::Exclusion(..) | Due::SignalExpiry(_) => return,
        };
        let hold = self.holds.get_mut(hold.counter()).expect("a live hold has a deadline");
        hold.expires_at = at;
        // The lost time does not count against the hold's maximum lifetime either.
        hold.held_at = (hold.held_at + by).min(now);
    }

    /// Adjusts the deadlines in a query answer as of `at`. During an outage, overdue items have not expired: they will
    /// be extended by at least the elapsed time.
    pub(super) fn adjust_for_outage(&self, at: Timestamp, mut answer: ShardAnswer) -> ShardAnswer {
        if let Some(shift) = Shift::for_outage(self.deadlines.first(), at)
            && self.state.rules().outages_stop_time
        {
            match &mut answer {
                ShardAnswer::Hold(HoldAnswer::Live(hold)) => shift.apply_to_hold(hold),
                ShardAnswer::Ticket(Some(ticket)) => shift.apply_to_ticket(ticket),
                ShardAnswer::Order(Some(order)) => shift.apply_to_order(order),
                ShardAnswer::Bought(Some(bought)) => shift.apply_to_order(&mut bought.order),
                ShardAnswer::OrderRecords(records) => {
                    records.iter_mut().flat_map(|it| &mut it.values).for_each(|value| shift.apply_to_part(value));
                }
                ShardAnswer::Holdings(found) => found.orders.iter_mut().for_each(|order| shift.apply_to_order(order)),
                _ => {}
            }
        }
        answer
    }
}

impl Shift {
    fn apply_to_hold(self, hold: &mut HoldView) {
        hold.expires_at = self.apply_to(hold.expires_at);
    }

    fn apply_to_ticket(self, ticket: &mut TicketView) {
        for at in [&mut ticket.claim_by, &mut ticket.session_expires_at] {
            *at = at.map(|at| self.apply_to(at));
        }
    }

    fn apply_to_part(self, value: &mut RecordValue) {
        match value {
            RecordValue::View(order) => self.apply_to_order(order),
            RecordValue::Bought(bought) => self.apply_to_order(&mut bought.order),
            _ => {}
        }
    }

    fn apply_to_order(self, order: &mut OrderView) {
        if order.state == crate::OrderState::PendingPayment {
            order.pay_by = self.apply_to(order.pay_by);
        }
    }
}
