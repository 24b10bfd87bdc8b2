//! Limits how many different codes a buyer can try, so that guessing is slow. Each gateway counts separately.

use lru::LruCache;
use parking_lot::Mutex;
use std::hash::Hash;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::Fingerprint;

const CODES_MAX: usize = 10;
const WINDOW: Duration = Duration::from_secs(10 * 60);
const BUYERS_MAX: NonZeroUsize = NonZeroUsize::new(50_000).expect("the number is not zero");

/// Each buyer's recent codes, oldest first.
pub(crate) struct CodeAttempts<K>(Mutex<LruCache<K, Vec<Attempt>>>);

struct Attempt {
    hash: u64,
    at: Instant,
}

impl<K: Hash + Eq> Default for CodeAttempts<K> {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(BUYERS_MAX)))
    }
}

impl<K: Hash + Eq> CodeAttempts<K> {
    /// Whether the buyer has tried this code recently.
    pub(crate) fn has_tried(&self, buyer: &K, code: Fingerprint) -> bool {
        let is_code = |it: &Attempt| it.hash == code as u64 && it.at.elapsed() < WINDOW;
        self.0.lock().peek(buyer).is_some_and(|tried| tried.iter().any(is_code))
    }

    /// Counts a code before it is looked up, so that concurrent requests cannot exceed the limit. Repeating a code is
    /// free, because a checkout sends it with every change. The error is the number of seconds to wait.
    pub(crate) fn count(&self, buyer: K, code: Fingerprint) -> Result<(), u32> {
        let hash = code as u64;
        let mut buyers = self.0.lock();
        let tried = buyers.get_or_insert_mut(buyer, Vec::new);
        tried.retain(|it| it.at.elapsed() < WINDOW);
        if tried.iter().any(|it| it.hash == hash) {
            return Ok(());
        }
        if let Some(oldest) = tried.first()
            && tried.len() >= CODES_MAX
        {
            return Err(WINDOW.saturating_sub(oldest.at.elapsed()).as_secs() as u32 + 1);
        }
        tried.push(Attempt { hash, at: Instant::now() });
        Ok(())
    }
}
