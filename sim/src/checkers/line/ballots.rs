//! A ballot invites nobody without seats for them, takes no entry after its draw, and lets no turn expire before its
//! invitation was sent, or less than half a turn later.

use super::{QueueModel, is_inside};
use std::collections::BTreeMap;
use vestibule_engine::{Event, EventRecord, Millis, QueueState, TicketNumber, Timestamp};

pub(super) struct Ballot {
    pub(super) turn: Millis,
    pub(super) limit: u64,
    /// When each winner's invitation was sent.
    pub(super) sent_at: BTreeMap<TicketNumber, Timestamp>,
}

impl QueueModel {
    fn live_turns(&self) -> u64 {
        self.tickets.iter().filter(|ticket| is_inside(ticket.state)).count() as u64
    }

    /// Whether this is a ballot that may not invite another winner for these free seats.
    pub(super) fn lacks_seats_for_winner(&self, free: u64) -> bool {
        let live = self.live_turns();
        self.ballot.as_ref().is_some_and(|ballot| live > 0 && (live + 1) * ballot.limit > free)
    }

    /// Checks an event that the queue has already applied.
    pub(super) fn check_ballot(&mut self, record: &EventRecord, free: u64) -> Result<(), String> {
        let Some(ballot) = &self.ballot else { return Ok(()) };
        let live = self.live_turns();
        let numbers = |from: u64, to: u64| -> Vec<_> {
            (1..=self.tickets.len() as u64)
                .filter(|&it| (from..=to).contains(&self.place(it)))
                .map(TicketNumber)
                .collect()
        };
        match record.event {
            Event::QueueAdmitted { .. } | Event::QueueRecalled { .. } if live > 1 && live * ballot.limit > free => {
                Err(format!("{live} winners may each buy {} seats, but only {free} are free", ballot.limit))
            }
            Event::QueueAdmitted { claim_by, .. } | Event::QueueRecalled { claim_by, .. }
                if claim_by != record.at + ballot.turn =>
            {
                Err(format!("a turn of {:?} lasts until {claim_by:?}", ballot.turn))
            }
            Event::QueueRecalled { ref tickets, .. } => {
                // A winner whose turn was given back needs another invitation.
                if let Some(ballot) = &mut self.ballot {
                    ballot.sent_at.retain(|number, _| !tickets.contains(number));
                }
                Ok(())
            }
            Event::QueueJoined { .. } | Event::QueueReturned { .. } if self.state != QueueState::Prequeue => {
                Err("the ballot took an entry after its draw".to_owned())
            }
            Event::ClaimsMissed { from, to, .. } => {
                let mut missed = numbers(from, to).into_iter().filter(|it| self.tickets[it.0 as usize - 1].has_missed);
                let had_time = |number: &TicketNumber| {
                    ballot.sent_at.get(number).is_some_and(|&at| (record.at - at).0 * 2 >= ballot.turn.0)
                };
                match missed.find(|number| !had_time(number)) {
                    Some(number) => {
                        Err(format!("the turn of {number} expired less than half a turn after its invitation"))
                    }
                    None => Ok(()),
                }
            }
            Event::ClaimsExtended { from, to, claim_by } => {
                for number in self.called_at(from, to) {
                    self.ticket(number)?.until = claim_by;
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }
}
