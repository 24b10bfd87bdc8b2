//! Caches the owners of holds, to avoid engine queries.

use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use vestibule_engine::{Event, EventRecord, HoldId, Holder};

/// The capacity of the LRU cache.
const HOLDS_MAX: usize = 100_000;

/// Holders of holds that were made here, or that a feed has reported.
pub(super) struct HolderCache(Mutex<LruCache<HoldId, Holder>>);

impl Default for HolderCache {
    fn default() -> Self {
        Self(Mutex::new(LruCache::new(NonZeroUsize::new(HOLDS_MAX).unwrap_or(NonZeroUsize::MIN))))
    }
}

impl HolderCache {
    pub(super) fn get(&self, hold: HoldId) -> Option<Holder> {
        self.0.lock().get(&hold).copied()
    }

    pub(super) fn put(&self, hold: HoldId, holder: Holder) {
        self.0.lock().put(hold, holder);
    }

    /// Call this for each event that a feed receives.
    pub(super) fn record_event(&self, record: &EventRecord) {
        if let (Event::SeatsHeld { hold, user, .. }, Some(showtime)) = (&record.event, record.showtime) {
            self.put(*hold, Holder { showtime, user: *user });
        }
    }

    /// Call this when a new history begins, since it may reuse hold ids for other users.
    pub(super) fn clear(&self) {
        self.0.lock().clear();
    }
}
