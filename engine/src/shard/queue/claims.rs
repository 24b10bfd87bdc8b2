//! Claims and shopping sessions of called tickets, and their expiry.

use super::ticket::Flag;
use super::{Queue, TicketStanding};
use crate::{TicketNumber, Timestamp};

impl Queue {
    /// Starts the session of a called ticket.
    pub(crate) fn claim(&mut self, number: TicketNumber, segment: Option<u64>, now: Timestamp, until: Timestamp) {
        self.end_call(number, segment);
        self.head.report.claimed += 1;
        self.head_dirty = true;
        self.ticket_mut(number).set(Flag::Shopping, until.0);
        self.mark_seen(number, now);
    }

    /// Ends a ticket's call because it was claimed or abandoned.
    pub(super) fn end_call(&mut self, number: TicketNumber, segment: Option<u64>) {
        match segment {
            Some(segment) => {
                self.untrack_call(number, segment);
                self.segments.get_mut(segment).expect("a called ticket has a live segment").called -= 1;
            }
            None => self.end_return(number),
        }
    }

    pub(super) fn end_session(&mut self, number: TicketNumber, flag: Flag) {
        assert!(matches!(self.standing(number), TicketStanding::Shopping { .. }), "ended a session that was none");
        self.untrack_presence(number);
        self.winner_places.remove(number);
        self.head.active -= 1;
        self.head_dirty = true;
        self.ticket_mut(number).set(flag, 0);
    }

    /// Moves the end of a session.
    pub(crate) fn move_session(&mut self, number: TicketNumber, until: Timestamp) {
        let flag = self.ticket_mut(number).flag();
        self.ticket_mut(number).set(flag, until.0);
    }

    /// Moves a segment's claim deadline.
    pub(crate) fn move_claims(&mut self, segment: u64, claim_by: Timestamp) {
        self.segments.get_mut(segment).expect("a live segment has a deadline").claim_by = claim_by;
    }

    /// Records a purchase, if the ticket's session is still active.
    pub(crate) fn mark_bought(&mut self, number: TicketNumber) {
        if let TicketStanding::Shopping { until } = self.standing(number) {
            self.ticket_mut(number).set(Flag::ShoppingBought, until.0);
        }
    }

    /// Whether the ticket has an active session with a purchase.
    pub(crate) fn has_bought(&self, number: TicketNumber) -> bool {
        self.ticket(number).is_some_and(|ticket| ticket.flag() == Flag::ShoppingBought)
    }

    /// Whether the ticket has bought in its session, or was abandoned. Unlike its state, this needs no position.
    pub(crate) fn has_bought_or_left(&self, number: TicketNumber) -> bool {
        self.ticket(number)
            .is_some_and(|ticket| !matches!(ticket.flag(), Flag::Queued | Flag::Shopping | Flag::Expired))
    }

    /// Ends a session in which something was bought.
    pub(crate) fn finish(&mut self, number: TicketNumber) {
        self.end_session(number, Flag::Done);
        self.head.report.done += 1;
    }

    /// Expires a session without a purchase.
    pub(crate) fn expire_session(&mut self, number: TicketNumber) {
        self.end_session(number, Flag::Expired);
        self.head.report.expired += 1;
    }

    /// Closes a segment's claim window. Returns how many buyers missed it.
    pub(crate) fn end_segment(&mut self, number: u64) -> u64 {
        self.untrack_calls(number);
        let segment = self.segments.get_mut(number).expect("a live segment has a deadline");
        let missed = std::mem::take(&mut segment.called);
        segment.is_over = true;
        self.head.active -= missed;
        self.head.report.missed += missed;
        while let Some(segment) = self.segments.get(self.head.first_segment)
            && segment.is_over
        {
            self.head.dropped_to = segment.to;
            self.segments.remove(self.head.first_segment);
            self.head.first_segment += 1;
        }
        self.head_dirty = true;
        missed
    }
}
