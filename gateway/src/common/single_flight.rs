//! One fetch for everybody who wants the same thing.
//!
//! Whoever asks while a fetch is under way gets its answer, also if that is a failure. So however many people wait for a
//! part of the cluster that is gone, it is asked once, and nobody waits for the others.

use super::error::Fault;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::sync::watch;

type UnderWay<K, T> = Arc<Mutex<BTreeMap<K, Coming<T>>>>;

/// The answer of a fetch that is under way.
pub(crate) struct Coming<T>(watch::Receiver<Option<Result<T, Fault>>>);

impl<T> Clone for Coming<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T: Clone> Coming<T> {
    /// Waits for it.
    pub(crate) async fn answer(mut self) -> Result<T, Fault> {
        let answered = self.0.wait_for(Option::is_some).await.ok().and_then(|answer| answer.clone());
        answered.unwrap_or_else(|| Err(Fault::internal("a fetch ended without an answer")))
    }
}

/// The fetches under way, by what they fetch.
pub(crate) struct Flights<K, T>(UnderWay<K, T>);

impl<K, T> Default for Flights<K, T> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<K: Ord + Clone + Send + 'static, T: Clone + Send + Sync + 'static> Flights<K, T> {
    /// The answer of the fetch of `key` that is under way, or of `fetch` if there is none.
    ///
    /// `fetch` must store what it gets, and look first whether it is there: a caller who has just missed the end of one
    /// fetch begins another.
    pub(crate) async fn join<F>(&self, key: K, fetch: impl FnOnce() -> F) -> Result<T, Fault>
    where
        F: Future<Output = Result<T, Fault>> + Send + 'static,
    {
        self.begin(key, fetch).answer().await
    }

    /// The same for callers who do not have to wait for it.
    pub(crate) fn begin<F>(&self, key: K, fetch: impl FnOnce() -> F) -> Coming<T>
    where
        F: Future<Output = Result<T, Fault>> + Send + 'static,
    {
        let mut under_way = self.0.lock();
        if let Some(coming) = under_way.get(&key) {
            return coming.clone();
        }
        let (answered, answer) = watch::channel(None);
        let coming = Coming(answer);
        under_way.insert(key.clone(), coming.clone());
        drop(under_way);
        let (fetching, entry) = (fetch(), Entry { under_way: Arc::clone(&self.0), key, coming: coming.clone() });
        // Boxed, so that tokio's task code is compiled once and not for each type of fetch.
        let task: BoxFuture<'static, ()> = Box::pin(async move {
            let fetched = fetching.await;
            drop(entry);
            answered.send_replace(Some(fetched));
        });
        // It goes on if its callers have left.
        tokio::spawn(task);
        coming
    }

    /// What is under way may be out of date: whoever asks from now on begins another fetch.
    pub(crate) fn forget(&self, key: &K) {
        self.0.lock().remove(key);
    }
}

/// Removes a fetch from those under way when it ends, even by a panic.
struct Entry<K: Ord, T> {
    under_way: UnderWay<K, T>,
    key: K,
    coming: Coming<T>,
}

impl<K: Ord, T> Drop for Entry<K, T> {
    fn drop(&mut self) {
        let mut under_way = self.under_way.lock();
        if under_way.get(&self.key).is_some_and(|coming| coming.0.same_channel(&self.coming.0)) {
            under_way.remove(&self.key);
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
    async fn one_answer_serves_all_who_wait_and_the_next_fetch_begins_anew() {
        let (flights, count) = (Flights::<u8, u32>::default(), Arc::new(AtomicU32::new(0)));
        let fetch = || {
            let count = Arc::clone(&count);
            async move {
                sleep(Duration::from_secs(2)).await;
                match count.fetch_add(1, Ordering::SeqCst) {
                    0 => Err(Fault::Unavailable("nobody answers".to_owned())),
                    turn => Ok(turn),
                }
            }
        };
        let begun = Instant::now();
        let answers = futures::future::join_all((0..1_000).map(|_| flights.join(7, fetch))).await;
        assert!(
            answers
                .iter()
                .all(|answer| answer.as_ref().is_err_and(|fault| fault.code() == vestibule_api::Code::Unavailable))
        );
        assert_eq!((begun.elapsed(), count.load(Ordering::SeqCst)), (Duration::from_secs(2), 1));
        assert_eq!(flights.join(7, fetch).await.ok(), Some(1));
        assert!(flights.0.lock().is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn a_fetch_that_may_be_out_of_date_serves_only_those_who_waited_already() {
        let flights = Flights::<(), u32>::default();
        let fetch = |value| {
            move || async move {
                sleep(Duration::from_secs(1)).await;
                Ok(value)
            }
        };
        let first = flights.begin((), fetch(1));
        flights.forget(&());
        assert_eq!(flights.join((), fetch(2)).await.ok(), Some(2));
        assert_eq!(first.answer().await.ok(), Some(1));
    }

    #[tokio::test]
    async fn a_fetch_that_panics_is_a_problem_and_not_the_last_one() {
        let flights = Flights::<(), u32>::default();
        let broken = flights.join((), || async { panic!("a planned one") }).await;
        assert_eq!(broken.err(), Some(Fault::Internal));
        assert_eq!(flights.join((), || async { Ok(1) }).await.ok(), Some(1));
    }
}
