//! Buyers who return after missing their call, or whose turn is given back. They keep their queue positions and are called first.

use super::{Queue, TicketStanding};
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{TicketNumber, Timestamp, UserId};
use std::collections::BTreeMap;

/// The tickets that wait or are called again after the cursor has passed them.
#[derive(Debug, Default)]
pub(super) struct Returned {
    /// The claim deadline by ticket number; `None` until the ticket is called again.
    pub(super) tickets: Table<Option<Timestamp>>,
    /// The total number of returns after a call.
    pub(super) count: u64,
    /// The ticket that counts for each owner who got an earlier one back, instead of their latest.
    pub(super) preferred: StoredMap<UserId, TicketNumber>,
    /// Tickets waiting to be called again, by position. Derived.
    waiting: BTreeMap<u64, TicketNumber>,
}

impl Queue {
    /// Whether this ticket was called and not claimed in time. Such a ticket keeps its position.
    pub(crate) fn has_missed_call(&self, number: TicketNumber) -> bool {
        let is_unclaimed = self.ticket(number).is_some_and(|ticket| ticket.flag() == super::Flag::Queued);
        is_unclaimed && self.standing(number) == TicketStanding::Expired
    }

    /// Requeues a ticket that missed its call. The caller has validated the request.
    pub(crate) fn requeue_after_missed_call(&mut self, number: TicketNumber, now: Timestamp) {
        if self.waiting() == 0 {
            self.reset_rate_samples(now);
        }
        self.returned.count += 1;
        self.attendance_dirty = true;
        self.add_returned(number);
    }

    /// Lets a ticket whose position the cursor has reached wait for a call of its own.
    pub(super) fn add_returned(&mut self, number: TicketNumber) {
        self.returned.tickets.insert(number.0, None);
        let place = self.position_of(number);
        self.returned.waiting.insert(place, number);
    }

    /// Whether a ticket waits to be called again, or was called again and has not claimed.
    pub(crate) fn has_returned(&self, number: TicketNumber) -> bool {
        self.returned.tickets.get(number.0).is_some()
    }

    /// The number of tickets waiting to be called again.
    pub(super) fn returned_waiting(&self) -> u64 {
        self.returned.waiting.len() as u64
    }

    /// The 1-based rank of `place` among the waiting returned tickets, if it is one of them.
    pub(super) fn returned_rank(&self, place: u64) -> Option<u64> {
        let is_one = self.returned.waiting.contains_key(&place);
        is_one.then(|| self.returned.waiting.range(..=place).count() as u64)
    }

    /// The position of the waiting returned ticket with this 1-based rank.
    pub(super) fn returned_position(&self, rank: u64) -> Option<u64> {
        self.returned.waiting.keys().nth(usize::try_from(rank.checked_sub(1)?).ok()?).copied()
    }

    /// Calls up to `count` returned tickets, in order of position.
    pub(super) fn call_again(&mut self, count: u64, claim_by: Timestamp, now: Timestamp) -> Vec<TicketNumber> {
        let mut called = Vec::new();
        while (called.len() as u64) < count
            && let Some((_, number)) = self.returned.waiting.pop_first()
        {
            *self.returned.tickets.get_mut(number.0).expect("every waiting ticket here has rejoined") = Some(claim_by);
            called.push(number);
        }
        self.head.active += called.len() as u64;
        called.iter().for_each(|&number| self.mark_seen(number, now));
        called
    }

    /// Calls one returned ticket, whichever others wait before it.
    pub(super) fn call_one_again(&mut self, number: TicketNumber, claim_by: Timestamp, now: Timestamp) {
        self.end_return(number);
        self.returned.tickets.insert(number.0, Some(claim_by));
        self.head.active += 1;
        self.mark_seen(number, now);
    }

    /// Removes a returned ticket when it is claimed, missed again or abandoned.
    pub(super) fn end_return(&mut self, number: TicketNumber) {
        if self.returned.tickets.remove(number.0) == Some(None) {
            let place = self.position_of(number);
            self.returned.waiting.remove(&place);
        }
    }

    /// Expires the claim window of a ticket that was called again. Returns its position.
    pub(crate) fn mark_recall_missed(&mut self, number: TicketNumber) -> u64 {
        self.end_return(number);
        self.untrack_presence(number);
        self.head.active -= 1;
        self.head.report.missed += 1;
        self.head_dirty = true;
        let place = self.position_of(number);
        if self.live_segment_of(place).is_some() {
            // The ticket was restored, and would otherwise count as called with that segment.
            self.leave_missed_call(number);
        }
        place
    }

    /// Reverts the calls of one segment. Returns the tickets, which now wait to be called again.
    pub(crate) fn undo_calls(&mut self, segment: u64, now: Timestamp) -> Vec<TicketNumber> {
        let called = self.segments.get(segment).map_or(0..=0, |segment| segment.from..=segment.to);
        let is_called = |number: &TicketNumber| matches!(self.standing(*number), TicketStanding::Called { .. });
        let tickets: Vec<_> = called.map(|place| self.number_at(place)).filter(is_called).collect();
        self.end_segment(segment);
        tickets.iter().for_each(|&ticket| self.requeue_after_missed_call(ticket, now));
        tickets
    }

    /// Reverts a returned ticket's repeat call and requeues the ticket.
    pub(crate) fn undo_recall(&mut self, number: TicketNumber, now: Timestamp) {
        self.mark_recall_missed(number);
        self.requeue_after_missed_call(number, now);
    }

    /// Reverts the call of a claimed ticket. Its segment must have ended already.
    pub(crate) fn undo_session(&mut self, number: TicketNumber, now: Timestamp) {
        self.end_session(number, super::Flag::Queued);
        self.head.report.claimed -= 1;
        self.head.report.missed += 1;
        self.requeue_after_missed_call(number, now);
    }

    /// Tickets that were called again, and until when they can be claimed.
    pub(crate) fn called_again(&self) -> impl Iterator<Item = (TicketNumber, Timestamp)> {
        let called = self.returned.tickets.iter();
        called.filter_map(|(number, claim_by)| Some((TicketNumber(number), (*claim_by)?)))
    }

    /// Moves the claim deadline of a ticket that was called again.
    pub(crate) fn move_recall_deadline(&mut self, number: TicketNumber, claim_by: Timestamp) {
        *self.returned.tickets.get_mut(number.0).expect("the ticket was called again") = Some(claim_by);
    }

    fn index_returned_by_position(&self) -> Result<BTreeMap<u64, TicketNumber>, String> {
        let mut waiting = BTreeMap::new();
        for (number, claim_by) in self.returned.tickets.iter() {
            let number = TicketNumber(number);
            let is_missed = self.ticket(number).is_some_and(|ticket| ticket.flag() == super::Flag::Queued);
            if !is_missed || self.position_of(number) > self.head.cursor {
                return Err(format!("ticket {number} is stored as returned, but has no missed call"));
            }
            if claim_by.is_none() {
                waiting.insert(self.position_of(number), number);
            }
        }
        Ok(waiting)
    }

    /// Rebuilds the derived state.
    pub(super) fn load_returned(&mut self) -> Result<(), String> {
        self.returned.waiting = self.index_returned_by_position()?;
        Ok(())
    }

    /// Verifies the derived state.
    pub(super) fn audit_returned(&self) -> Result<(), String> {
        match self.index_returned_by_position()? == self.returned.waiting {
            true => Ok(()),
            false => Err("the index of returned tickets does not match the stored tickets".into()),
        }
    }
}
