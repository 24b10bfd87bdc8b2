//! Answers that are believed for a moment.

use lru::LruCache;
use parking_lot::Mutex;
use std::hash::Hash;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;

/// For how long an answer is believed, from when it was asked for.
const TTL: Duration = Duration::from_secs(2);

pub(crate) struct TtlCache<K, T>(Mutex<LruCache<K, (T, Instant)>>);

impl<K: Hash + Eq, T: Clone> TtlCache<K, T> {
    pub(crate) fn new(len_max: usize) -> Self {
        Self(Mutex::new(LruCache::sparse(NonZeroUsize::new(len_max).unwrap_or(NonZeroUsize::MIN))))
    }

    /// The last answer if it is young and `will_do`, and else what `read` gives.
    pub(crate) async fn get<E>(
        &self,
        key: K,
        is_usable: impl Fn(&T) -> bool,
        read: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        if let Some((value, _)) = self.0.lock().get(&key).filter(|(value, at)| at.elapsed() < TTL && is_usable(value))
        {
            return Ok(value.clone());
        }
        let asked_at = Instant::now();
        read.await.inspect(|value| drop(self.0.lock().put(key, (value.clone(), asked_at))))
    }

    /// The last answer, however old.
    pub(crate) fn get_stale(&self, key: &K) -> Option<T> {
        self.0.lock().peek(key).map(|(value, _)| value.clone())
    }

    pub(crate) fn evict(&self, key: &K) {
        self.0.lock().pop(key);
    }

    pub(crate) fn clear(&self) {
        self.0.lock().clear();
    }
}
