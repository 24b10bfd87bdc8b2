//! The signals of a tour's places and the cards of its orders.
//!
//! [`signals`] and [`cards`] have their storage and retention, [`scans`] finds the members of a group, and [`queries`]
//! pages them out.

mod cards;
mod queries;
mod scans;
mod signals;
#[cfg(test)]
mod tests;

pub(super) use scans::Scan;

use super::Shard;
use crate::storage::memory::vec_bytes;
use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::{CardHash, Refusal, ShowtimeId, Signals, Timestamp, TourId};

/// The number of tickets whose signals are stored in one row.
const PAGE_LEN: u64 = 1_024;

#[derive(Debug, Default)]
pub(super) struct Review {
    /// Since when each tour has had review on. A tour without a row collects nothing.
    pub(super) tours: StoredMap<TourId, Timestamp>,
    /// Keyed by round and page. Ticket `n` is at `(n - 1) % PAGE_LEN` of page `(n - 1) / PAGE_LEN`. A page may be missing
    /// or end early, and those tickets have no signals.
    pub(super) signals: StoredMap<[u64; 2], Vec<Signals>>,
    /// When the signals of each round are deleted. Exactly the rounds with signals have a row.
    pub(super) expiries: StoredMap<ShowtimeId, Timestamp>,
    /// The card that paid each order, keyed by tour, zero and order counter.
    pub(super) cards: PackedMap<CardHash>,
}

impl Review {
    pub(super) fn memory_bytes(&self) -> usize {
        self.tours.memory_bytes(|_| 0)
            + self.signals.memory_bytes(vec_bytes)
            + self.expiries.memory_bytes(|_| 0)
            + self.cards.memory_bytes()
    }
}

impl Shard {
    pub(super) fn set_review(&mut self, tour: TourId, is_on: bool) -> Result<(), Refusal> {
        self.tour(tour)?;

        if is_on != self.review.tours.contains_key(&tour) {
            self.review.tours.set(tour, is_on.then_some(self.state.now));
        }
        Ok(())
    }

    /// Deletes the rows of a rehearsed tour, which has one round. Its cards were deleted with its orders.
    pub(super) fn purge_review(&mut self, tour: TourId) {
        self.review.tours.remove(tour);
        self.forget_signals(tour.first_round());
    }

    pub(super) fn audit_review(&self) -> Result<(), String> {
        if let Some(tour) = self.review.tours.keys().find(|&&tour| self.tour(tour).is_err()) {
            return Err(format!("{tour} has review on and is missing"));
        }
        self.audit_signals()?;
        self.audit_cards()
    }
}
