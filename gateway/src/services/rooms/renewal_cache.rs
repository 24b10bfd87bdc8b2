//! What a gateway knows of renewed sessions.

use crate::common::single_flight::SingleFlight;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use vestibule_engine::{Millis, TicketId, Timestamp};

const KNOWN_MAX: NonZeroUsize = NonZeroUsize::new(1 << 20).expect("the limit is positive");

pub(super) struct Renewals {
    pub(super) known: Mutex<LruCache<TicketId, Renewal>>,
    pub(super) pending: SingleFlight<TicketId, Timestamp>,
}

impl Default for Renewals {
    fn default() -> Self {
        Self { known: Mutex::new(LruCache::sparse(KNOWN_MAX)), pending: SingleFlight::default() }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Renewal {
    pub(super) ends_at: Timestamp,
    pub(super) due_at: Timestamp,
}

impl Renewal {
    /// A session is due after its first quarter, so that every request leaves time for a visit to a payment page.
    pub(super) fn new(ends_at: Timestamp, length: Millis) -> Self {
        Self { ends_at, due_at: Timestamp(ends_at.0.saturating_sub(length.0 / 4 * 3)) }
    }
}
