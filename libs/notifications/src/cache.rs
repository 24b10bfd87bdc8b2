//! An LRU cache with a TTL and single-flight loading: concurrent requests for one key share one fetch.

use futures::future::BoxFuture;
use lru::LruCache;
use parking_lot::Mutex;
use std::hash::Hash;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::CallError;

/// The latest entry for a key. The lock holder fetches while the other callers wait.
type Slot<T> = Arc<tokio::sync::Mutex<Option<CacheEntry<T>>>>;

struct CacheEntry<T> {
    value: Result<T, CallError>,
    /// When the fetch started, or when it failed.
    at: Instant,
    /// Whether the fetch failed. If so, `value` is that of an earlier fetch, if there was one.
    has_failed: bool,
}

/// How long a failure is cached, so that all callers waiting for the fetch share it.
const FAILURE_TTL: Duration = Duration::from_millis(500);

pub(crate) struct Cache<K: Hash + Eq, T> {
    slots: Mutex<LruCache<K, Slot<T>>>,
    ttl: Duration,
}

impl<K: Hash + Eq, T: Clone> Cache<K, T> {
    pub(crate) fn new(len_max: usize, ttl: Duration) -> Self {
        Self { slots: Mutex::new(LruCache::sparse(NonZeroUsize::new(len_max).unwrap_or(NonZeroUsize::MIN))), ttl }
    }

    /// Returns the value, refetching it if it has expired. Serves a stale value while the cluster is unavailable.
    pub(crate) async fn get(&self, key: K, read: BoxFuture<'_, Result<T, CallError>>) -> Result<T, CallError> {
        let slot = Arc::clone(self.slots.lock().get_or_insert(key, Slot::default));
        let asked_at = Instant::now();
        let mut last = slot.lock().await;
        let is_fresh = |it: &&CacheEntry<T>| asked_at < it.at + if it.has_failed { FAILURE_TTL } else { self.ttl };
        if let Some(entry) = last.as_ref().filter(is_fresh) {
            return entry.value.clone();
        }
        let begun = Instant::now();
        let value = read.await;
        let has_failed = value.is_err();
        let value = value.or_else(|error| last.take().and_then(|old| old.value.ok()).ok_or(error));
        *last =
            Some(CacheEntry { value: value.clone(), at: if has_failed { Instant::now() } else { begun }, has_failed });
        value
    }

    /// Invalidates a key. Later callers get a freshly fetched value or an error, never a stale value.
    pub(crate) fn invalidate(&self, key: &K) {
        self.slots.lock().pop(key);
    }
}
