//! An exclusion ends all places of its people. A place that is given back keeps its position, and is its owner's only
//! live place in the round. It is called ahead of the cursor only if the cursor has passed it. A round that has ended gives
//! back only passed places, and calls them at once.

use super::{Lines, QueueModel, Ticket, is_over};
use vestibule_engine::{Event, QueueState, ShowtimeId, TicketNumber, TicketState, Timestamp, UserId};

impl Ticket {
    /// Whether a missed call may count as given up. That happens to a restored turn that ends before the ticket's first call
    /// does, because an outage or a late invitation has extended that. No event says so.
    pub(super) fn may_have_left(&self) -> bool {
        self.is_restored && self.has_missed
    }
}

impl QueueModel {
    /// The tickets of this user that wait, have their turn, or can return to their position.
    fn unused_tickets_of(&self, user: UserId) -> impl Iterator<Item = TicketNumber> {
        let is_unused = |ticket: &Ticket| !is_over(ticket.state) || ticket.has_missed && !ticket.may_have_left();
        let unused = self.tickets.iter().zip(1..).filter(move |(ticket, _)| ticket.user == user && is_unused(ticket));
        unused.map(|(_, number)| TicketNumber(number))
    }

    pub(super) fn restore(&mut self, number: TicketNumber, is_passed: bool) -> Result<(), String> {
        let user = self.ticket(number)?.user;
        if let Some(other) = self.unused_tickets_of(user).find(|&other| other != number) {
            return Err(format!("{user} got ticket {number} back, but also has ticket {other}"));
        }
        let place = self.place(number.0);
        if is_passed != (place <= self.cursor) {
            let said = if is_passed { "passed" } else { "not reached" };
            return Err(format!("position {place} was restored as {said}, but the cursor is at {}", self.cursor));
        }
        if self.state == QueueState::Closed {
            if !is_passed {
                return Err(format!("position {place} was restored, but the round ended before reaching it"));
            }
            self.owed_call = Some(number);
        }

        let state = match self.state {
            QueueState::Scheduled | QueueState::Prequeue => TicketState::Prequeue,
            QueueState::Open | QueueState::Paused | QueueState::Closed => TicketState::Waiting,
        };
        let ticket = self.step(number, &[TicketState::Left, TicketState::Expired, TicketState::Done], state)?;
        ticket.has_missed = false;
        ticket.is_back = is_passed;
        ticket.is_restored |= is_passed;
        self.current.insert(user, number);
        Ok(())
    }

    pub(super) fn call_in_ended_round(
        &mut self,
        at: Timestamp,
        restored: TicketNumber,
        called: &[TicketNumber],
        claim_by: Timestamp,
    ) -> Result<(), String> {
        if called != [restored] {
            return Err(format!("a round that has ended restored ticket {restored}, but called {called:?}"));
        }
        self.ticket(restored)?.call(at, claim_by);
        Ok(())
    }
}

impl Lines {
    pub(super) fn check_excluded(&self, id: ShowtimeId, event: &Event) -> Result<(), String> {
        let &Event::BuyerExcluded { user, .. } = event else { return Ok(()) };
        for (round, line) in self.lines.iter().filter(|(round, _)| round.is_same_sale(id)) {
            if let Some(number) = line.unused_tickets_of(user).next() {
                return Err(format!("{user} is excluded, but still has ticket {number} of {round}"));
            }
        }
        Ok(())
    }
}
