//! An LRU cache of each buyer's state per showtime.

use crate::cache::Status;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{
    HoldView, OrderView, QueueState, ShowtimeId, TicketState, TicketView, Timestamp, UserId, WaitlistEntry,
};

/// The maximum number of cached buyers. Each takes a few hundred bytes.
const CAPACITY: usize = 100_000;

/// Limits how long it takes to notice that a buyer left the queue on another device.
const QUEUED_TTL: Duration = Duration::from_secs(60);

/// The TTL for a buyer who has no queue ticket, or whose place an exclusion may have ended.
const NOT_QUEUED_TTL: Duration = Duration::from_secs(3);

/// A buyer's queue ticket, holds and orders in one showtime.
#[derive(Debug, Clone, Default)]
pub(crate) struct BuyerState {
    /// The newest ticket.
    pub(crate) ticket: Option<TicketView>,
    /// Active holds, oldest first.
    pub(crate) holds: Vec<HoldView>,
    /// Oldest first.
    pub(crate) orders: Vec<OrderView>,
    /// The number of seats and places held and bought.
    pub(crate) taken: u32,
    /// The same on all dates of the showtime's tour.
    pub(crate) taken_in_tour: u32,
    /// The waitlist entry.
    pub(crate) entry: Option<Box<WaitlistEntry>>,
}

pub(in crate::services) struct BuyerStateCache(
    pub(in crate::services) Mutex<LruCache<(ShowtimeId, UserId), CachedBuyerState>>,
);

#[derive(Clone)]
pub(in crate::services) struct CachedBuyerState {
    pub(in crate::services) state: Arc<BuyerState>,
    /// The log index at which the state was read.
    pub(in crate::services) index: u64,
    pub(in crate::services) read_at: Instant,
    pub(in crate::services) at: Timestamp,
    /// How many places the tour's exclusions had ended before the state was read, or fewer.
    pub(in crate::services) excluded_places: u32,
}

impl Default for BuyerStateCache {
    fn default() -> Self {
        Self(Mutex::new(LruCache::new(NonZeroUsize::new(CAPACITY).unwrap_or(NonZeroUsize::MIN))))
    }
}

impl CachedBuyerState {
    /// Whether the state cannot have changed, except by the buyer's own action through another gateway.
    pub(in crate::services) fn is_fresh(&self, status: &Status) -> bool {
        let age = self.read_at.elapsed();
        if !self.state.holds.is_empty() || self.state.entry.is_some() {
            return false;
        }
        let Some(ticket) = &self.state.ticket else { return age < NOT_QUEUED_TTL };
        let waits = match ticket.state {
            // The status of a tour's date may be that of another round.
            _ if ticket.queue != status.queue() => false,
            TicketState::Prequeue => matches!(status.view.state, QueueState::Scheduled | QueueState::Prequeue),
            TicketState::Waiting => {
                status.view.state != QueueState::Prequeue
                    && ticket.place.is_some_and(|place| status.view.cursor < place)
            }
            _ => false,
        };
        let may_be_excluded = status.tour().is_some_and(|tour| tour.excluded_places != self.excluded_places);
        let ttl = if may_be_excluded { NOT_QUEUED_TTL } else { QUEUED_TTL };
        waits && age < ttl
    }
}
