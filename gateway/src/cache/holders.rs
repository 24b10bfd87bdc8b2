//! Who has or had a hold, without a query to the engine.

use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use vestibule_engine::{Event, EventRecord, HoldId, Holder};

/// How many holds are remembered, the newest ones.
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

    /// Another history has begun: it may give the same ids to other people.
    pub(super) fn clear(&self) {
        self.0.lock().clear();
    }
}
