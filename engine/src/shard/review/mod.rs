//! The signals of a tour's places and the cards of its orders: their storage, their retention and the scans for groups.

use crate::storage::packed_map::PackedMap;
use crate::storage::stored_map::StoredMap;
use crate::{CardHash, ShowtimeId, Signals, Timestamp, TourId};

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
