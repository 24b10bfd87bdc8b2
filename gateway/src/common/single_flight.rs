//! Single-flight (request coalescing): concurrent requests for one key share one fetch.
//!
//! All callers get the result of the in-flight fetch, even if it is an error. An unreachable group is therefore queried
//! once, and callers do not queue behind each other.

use super::error::ServiceError;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::sync::watch;

type InFlight<K, T> = Arc<Mutex<BTreeMap<K, PendingFetch<T>>>>;

/// A handle to the result of an in-flight fetch.
pub(crate) struct PendingFetch<T>(watch::Receiver<Option<Result<T, ServiceError>>>);

impl<T> Clone for PendingFetch<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T: Clone> PendingFetch<T> {
    pub(crate) async fn wait(mut self) -> Result<T, ServiceError> {
        let answered = self.0.wait_for(Option::is_some).await.ok().and_then(|answer| answer.clone());
        answered.unwrap_or_else(|| Err(ServiceError::internal("a fetch ended without an answer")))
    }
}

/// In-flight fetches, by key.
pub(crate) struct SingleFlight<K, T>(InFlight<K, T>);

impl<K, T> Default for SingleFlight<K, T> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<K: Ord + Clone + Send + 'static, T: Clone + Send + Sync + 'static> SingleFlight<K, T> {
    /// Awaits the in-flight fetch for `key`, or starts `fetch` if there is none.
    ///
    /// `fetch` must check the cache first and store its result, because a caller that just misses one fetch starts
    /// another. The fetch starts at the call, not at the first poll.
    pub(crate) fn join<F>(&self, key: K, fetch: impl FnOnce() -> F) -> BoxFuture<'static, Result<T, ServiceError>>
    where
        F: Future<Output = Result<T, ServiceError>> + Send + 'static,
    {
        Box::pin(self.start(key, fetch).wait())
    }

    /// Like [`join`](Self::join), but does not wait for the result.
    pub(crate) fn start<F>(&self, key: K, fetch: impl FnOnce() -> F) -> PendingFetch<T>
    where
        F: Future<Output = Result<T, ServiceError>> + Send + 'static,
    {
        let mut in_flight = self.0.lock();
        if let Some(pending) = in_flight.get(&key) {
            return pending.clone();
        }
        let (answered, answer) = watch::channel(None);
        let pending = PendingFetch(answer);
        in_flight.insert(key.clone(), pending.clone());
        drop(in_flight);
        let fetching = fetch();
        let entry = FetchGuard { in_flight: Arc::clone(&self.0), key, pending: pending.clone() };
        // Boxed, so that tokio's task code is compiled once and not for each type of fetch.
        let task: BoxFuture<'static, ()> = Box::pin(async move {
            let fetched = fetching.await;
            drop(entry);
            answered.send_replace(Some(fetched));
        });
        // The fetch continues even if all callers are cancelled.
        tokio::spawn(task);
        pending
    }

    /// Marks the in-flight fetch as stale, so that later callers start a new one.
    pub(crate) fn invalidate(&self, key: &K) {
        self.0.lock().remove(key);
    }
}

/// Unregisters a fetch when it ends, even by a panic.
struct FetchGuard<K: Ord, T> {
    in_flight: InFlight<K, T>,
    key: K,
    pending: PendingFetch<T>,
}

impl<K: Ord, T> Drop for FetchGuard<K, T> {
    fn drop(&mut self) {
        let mut in_flight = self.in_flight.lock();
        if in_flight.get(&self.key).is_some_and(|pending| pending.0.same_channel(&self.pending.0)) {
            in_flight.remove(&self.key);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicU32, Ordering};
    use std::time::Duration;
    use tokio::time::{Instant, sleep};

    #[tokio::test(start_paused = true)]
    async fn concurrent_callers_share_one_fetch() {
        let flights = SingleFlight::<u8, u32>::default();
        let count = Arc::new(AtomicU32::new(0));
        let fetch = || {
            let count = Arc::clone(&count);
            async move {
                sleep(Duration::from_secs(2)).await;
                match count.fetch_add(1, Ordering::SeqCst) {
                    0 => Err(ServiceError::Unavailable("nobody answers".to_owned())),
                    turn => Ok(turn),
                }
            }
        };
        let begun = Instant::now();
        let answers = futures::future::join_all((0..1_000).map(|_| flights.join(7, fetch))).await;
        assert!(
            answers
                .iter()
                .all(|answer| answer.as_ref().is_err_and(|error| error.code() == vestibule_api::Code::Unavailable))
        );
        assert_eq!((begun.elapsed(), count.load(Ordering::SeqCst)), (Duration::from_secs(2), 1));
        assert_eq!(flights.join(7, fetch).await.ok(), Some(1));
        assert!(flights.0.lock().is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn invalidated_fetch_serves_only_existing_waiters() {
        let flights = SingleFlight::<(), u32>::default();
        let fetch = |value| {
            move || async move {
                sleep(Duration::from_secs(1)).await;
                Ok(value)
            }
        };
        let first = flights.start((), fetch(1));
        flights.invalidate(&());
        assert_eq!(flights.join((), fetch(2)).await.ok(), Some(2));
        assert_eq!(first.wait().await.ok(), Some(1));
    }

    #[tokio::test]
    async fn panicking_fetch_fails_and_can_be_retried() {
        let flights = SingleFlight::<(), u32>::default();
        let broken = flights.join((), || async { panic!("a planned one") }).await;
        assert_eq!(broken.err(), Some(ServiceError::Internal));
        assert_eq!(flights.join((), || async { Ok(1) }).await.ok(), Some(1));
    }
}
