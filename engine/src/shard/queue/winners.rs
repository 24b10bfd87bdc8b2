//! The places that a ballot's winners hold or have bought during their turn, from which its promise follows.

use super::{Queue, TicketStanding};
use crate::TicketNumber;
use std::collections::BTreeMap;

/// The places of the winners who are choosing seats. Derived, and empty unless the queue is a ballot.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct WinnerPlaces {
    by_ticket: BTreeMap<TicketNumber, u32>,
    /// The number of winners with each number of places, so that a hold need not visit every winner.
    winners_by_count: BTreeMap<u32, u64>,
}

impl WinnerPlaces {
    pub(crate) fn change(&mut self, ticket: TicketNumber, change: impl FnOnce(u32) -> u32) {
        let before = self.by_ticket.remove(&ticket).unwrap_or(0);
        if let Some(winners) = self.winners_by_count.remove(&before).filter(|winners| *winners > 1) {
            self.winners_by_count.insert(before, winners - 1);
        }
        let after = change(before);
        if after > 0 {
            self.by_ticket.insert(ticket, after);
            *self.winners_by_count.entry(after).or_default() += 1;
        }
    }

    pub(super) fn remove(&mut self, ticket: TicketNumber) {
        if !self.is_empty() {
            self.change(ticket, |_| 0);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_ticket.is_empty()
    }
}

impl Queue {
    /// Whether this ticket exists and its buyer is choosing seats.
    pub(crate) fn is_shopping(&self, number: TicketNumber) -> bool {
        self.ticket(number).is_some() && matches!(self.standing(number), TicketStanding::Shopping { .. })
    }

    /// The number of places that the live turns may still take, if each may have `limit`.
    pub(crate) fn places_promised(&self, limit: u32) -> u64 {
        let counts = self.winner_places.winners_by_count.iter();
        let taken: u64 = counts.map(|(&places, &winners)| u64::from(places.min(limit)) * winners).sum();
        self.head.active.saturating_mul(u64::from(limit)).saturating_sub(taken)
    }
}
