//! A bounded cache with a short TTL.

use lru::LruCache;
use parking_lot::Mutex;
use std::hash::Hash;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;

/// The default TTL. It is measured from the start of the read.
const TTL: Duration = Duration::from_secs(2);

pub(crate) struct TtlCache<K, T>(Mutex<LruCache<K, (T, Instant)>>, Duration);

impl<K: Hash + Eq, T: Clone> TtlCache<K, T> {
    pub(crate) fn new(len_max: usize) -> Self {
        Self::with_ttl(len_max, TTL)
    }

    pub(crate) fn with_ttl(len_max: usize, ttl: Duration) -> Self {
        Self(Mutex::new(LruCache::sparse(NonZeroUsize::new(len_max).unwrap_or(NonZeroUsize::MIN))), ttl)
    }

    /// Returns the cached value if it is fresh and passes `is_usable`. Otherwise awaits `read` and caches the result.
    pub(crate) async fn get<E>(
        &self,
        key: K,
        is_usable: impl Fn(&T) -> bool,
        read: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        if let Some(value) = self.get_fresh(&key).filter(is_usable) {
            return Ok(value);
        }
        let asked_at = Instant::now();
        read.await.inspect(|value| drop(self.0.lock().put(key, (value.clone(), asked_at))))
    }

    /// Returns the cached value if it is younger than the TTL.
    pub(crate) fn get_fresh(&self, key: &K) -> Option<T> {
        self.0.lock().get(key).filter(|(_, at)| at.elapsed() < self.1).map(|(value, _)| value.clone())
    }

    /// Returns the cached value regardless of its age.
    pub(crate) fn get_stale(&self, key: &K) -> Option<T> {
        self.0.lock().peek(key).map(|(value, _)| value.clone())
    }

    /// Returns the cached value if it is younger than `age_max`, which may exceed the TTL.
    pub(crate) fn get_younger_than(&self, key: &K, age_max: Duration) -> Option<T> {
        self.0.lock().peek(key).filter(|(_, at)| at.elapsed() < age_max).map(|(value, _)| value.clone())
    }

    /// Caches a value for one TTL from now.
    pub(crate) fn put(&self, key: K, value: T) {
        self.0.lock().put(key, (value, Instant::now()));
    }

    /// Keeps the cached value, or else `fallback`, for another TTL, and returns it.
    pub(crate) fn renew_or_insert(&self, key: K, fallback: impl FnOnce() -> T) -> T {
        let mut entries = self.0.lock();
        let now = Instant::now();
        let (value, at) = entries.get_or_insert_mut(key, || (fallback(), now));
        *at = now;
        value.clone()
    }

    pub(crate) fn evict(&self, key: &K) {
        self.0.lock().pop(key);
    }

    pub(crate) fn clear(&self) {
        self.clear_with(|_| {});
    }

    /// Evicts all entries, and calls `on_evict` with the key of each.
    pub(crate) fn clear_with(&self, on_evict: impl Fn(&K)) {
        let mut entries = self.0.lock();
        entries.iter().for_each(|(key, _)| on_evict(key));
        entries.clear();
    }
}
