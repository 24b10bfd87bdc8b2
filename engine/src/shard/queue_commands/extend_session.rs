//! `ExtendSession`: gives an admitted buyer more time to choose seats. A session with a live hold is extended
//! automatically, so that a buyer who takes long over one seat can still add the next.
//!
//! A session can be extended as often as a hold. When the session ends, its holds keep their own deadlines.

use super::leave_queue::standing_of;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::Showtime;
use crate::{Event, ExtendSession, Millis, Outcome, Refusal, ShowtimeId, TicketId, TicketNumber, Timestamp};

impl Shard {
    pub(crate) fn extend_session(&mut self, args: &ExtendSession, events: &mut Events) -> Result<Outcome, Refusal> {
        let id = args.showtime;
        let ticket = args.ticket;
        let showtime = self.showtime(id)?;
        let standing = standing_of(showtime, ticket, args.user)?;
        if showtime.has_stopped_turns() {
            return Err(self.wrong_queue_state(id));
        }
        let until = match standing {
            TicketStanding::Shopping { until } => until,
            TicketStanding::Done | TicketStanding::Left | TicketStanding::Expired => return Err(Refusal::TicketOver),
            TicketStanding::Prequeue | TicketStanding::Waiting | TicketStanding::Called { .. } => {
                return Err(Refusal::NotAdmitted);
            }
        };
        if showtime.extension_allowance(ticket) == Millis(0) {
            return Err(Refusal::SessionTotalReached);
        }

        let wanted = self.state.now + showtime.sale().admission.session_ttl;
        let later = self.prolong_session(id, ticket, until, wanted, events);
        self.deadlines.replace(Some(until), Some(later), Due::Session(id, ticket));
        let ticket = Box::new(self.ticket_view(&self.showtimes[&id], ticket));
        Ok(Outcome::Claimed { ticket, expires_at: later })
    }

    /// Extends a session from `until` towards `wanted`, up to its limit, and returns the new end. The caller moves the
    /// deadline.
    fn prolong_session(
        &mut self,
        id: ShowtimeId,
        ticket: TicketNumber,
        until: Timestamp,
        wanted: Timestamp,
        events: &mut Events,
    ) -> Timestamp {
        let showtime = self.showtime_mut(id);
        let later = wanted.min(until + showtime.extension_allowance(ticket));
        if later <= until {
            return until;
        }
        let given = showtime.session_extensions.remove(ticket.0).unwrap_or(Millis(0));
        showtime.session_extensions.insert(ticket.0, Millis(given.0 + (later - until).0));
        showtime.queue.move_session(ticket, later);
        events.push(id, Event::AdmissionExtended { ticket, expires_at: later });
        later
    }

    /// Extends an expiring session that still has a hold, and returns whether it did. The caller has already removed
    /// the deadline.
    pub(crate) fn extend_session_for_hold(
        &mut self,
        id: ShowtimeId,
        ticket: TicketNumber,
        events: &mut Events,
    ) -> bool {
        let showtime = &self.showtimes[&id];
        let TicketStanding::Shopping { until } = showtime.queue.standing(ticket) else { return false };
        let holds = self.holds_of_ticket(TicketId { queue: id.own_queue(), number: ticket });
        let held = holds.map(|(_, hold)| hold).filter(|hold| hold.order.is_none());
        let Some(held_until) = held.map(|hold| hold.expires_at).max() else { return false };
        if !self.state.rules().holds_keep_sessions {
            return false;
        }
        let later = self.prolong_session(id, ticket, until, held_until, events);
        if later > until {
            self.deadlines.insert(later, Due::Session(id, ticket));
        }
        later > until
    }
}

impl Showtime {
    /// The remaining extension allowance of a ticket's session.
    fn extension_allowance(&self, ticket: TicketNumber) -> Millis {
        let sale = self.sale();
        let once = sale.hold_ttl.0;
        let in_all = sale.hold_total_max.0;
        let most = sale.admission.session_ttl.0 * (in_all - once) / once;
        Millis(most.saturating_sub(self.session_extensions.get(ticket.0).map_or(0, |given| given.0)))
    }
}
