//! Limits how many different promo codes a buyer can try, so that guessing is slow. Each gateway counts separately.

use crate::common::error::ServiceError;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{UserId, fingerprint, normalise_promo_code};

const CODES_MAX: usize = 10;
const WINDOW: Duration = Duration::from_secs(10 * 60);
const BUYERS_MAX: NonZeroUsize = NonZeroUsize::new(50_000).expect("the number is not zero");

/// The hashes of each buyer's recent codes, oldest first.
pub(super) struct PromoAttempts(Mutex<LruCache<UserId, Vec<(u64, Instant)>>>);

impl Default for PromoAttempts {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(BUYERS_MAX)))
    }
}

impl PromoAttempts {
    /// Counts a code before it is looked up, so that concurrent requests cannot exceed the limit. Repeating a code is
    /// free, because a checkout sends it with every change.
    pub(super) fn count(&self, user: UserId, code: Option<&str>) -> Result<(), ServiceError> {
        let Some(code) = code else { return Ok(()) };
        let hash = fingerprint(&[normalise_promo_code(code).as_bytes()]) as u64;
        let mut buyers = self.0.lock();
        let tried = buyers.get_or_insert_mut(user, Vec::new);
        tried.retain(|(_, at)| at.elapsed() < WINDOW);
        if tried.iter().any(|&(other, _)| other == hash) {
            return Ok(());
        }
        if let Some((_, oldest)) = tried.first().filter(|_| tried.len() >= CODES_MAX) {
            let wait = WINDOW.saturating_sub(oldest.elapsed());
            return Err(ServiceError::PromoCodesThrottled(wait.as_secs() as u32 + 1));
        }
        tried.push((hash, Instant::now()));
        Ok(())
    }
}
