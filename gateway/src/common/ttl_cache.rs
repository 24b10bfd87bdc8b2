//! Answers that are believed for a moment.

use lru::LruCache;
use parking_lot::Mutex;
use std::hash::Hash;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;

/// For how long an answer is believed, from when it was asked for.
const AGE_MAX: Duration = Duration::from_secs(2);

pub(crate) struct Recent<K, T>(Mutex<LruCache<K, (T, Instant)>>);

impl<K: Hash + Eq, T: Clone> Recent<K, T> {
    pub(crate) fn new(len_max: usize) -> Self {
        Self(Mutex::new(LruCache::sparse(NonZeroUsize::new(len_max).unwrap_or(NonZeroUsize::MIN))))
    }

    /// The last answer if it is young and `will_do`, and else what `read` gives.
    pub(crate) async fn get<E>(
        &self,
        key: K,
        will_do: impl Fn(&T) -> bool,
        read: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        if let Some((value, _)) = self.0.lock().get(&key).filter(|(value, at)| at.elapsed() < AGE_MAX && will_do(value))
        {
            return Ok(value.clone());
        }
        let asked_at = Instant::now();
        read.await.inspect(|value| drop(self.0.lock().put(key, (value.clone(), asked_at))))
    }

    /// The last answer, however old.
    pub(crate) fn last(&self, key: &K) -> Option<T> {
        self.0.lock().peek(key).map(|(value, _)| value.clone())
    }

    pub(crate) fn forget(&self, key: &K) {
        self.0.lock().pop(key);
    }

    pub(crate) fn clear(&self) {
        self.0.lock().clear();
    }
}
