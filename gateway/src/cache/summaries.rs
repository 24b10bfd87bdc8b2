//! Caches showtime summaries for event listings: prices, and whether the showtime is sold out or cancelled. This avoids
//! loading the layout, which can take megabytes.

use super::showtime::initial_terms;
use crate::common::single_flight::SingleFlight;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{ShowtimeId, ShowtimeRecord, ShowtimeTerms};

const CAPACITY: NonZeroUsize = NonZeroUsize::new(4_096).expect("the constant is not zero");
const AGE_MAX: Duration = Duration::from_secs(10);
/// A group that is slow must not hold up the list of all shows.
const WAIT_MAX: Duration = Duration::from_millis(300);

type Entries = Mutex<LruCache<ShowtimeId, (Arc<ShowtimeTerms>, Instant)>>;

pub(crate) struct SummaryCache {
    entries: Arc<Entries>,
    reading: SingleFlight<ShowtimeId, ()>,
}

impl Default for SummaryCache {
    fn default() -> Self {
        Self { entries: Arc::new(Mutex::new(LruCache::new(CAPACITY))), reading: SingleFlight::default() }
    }
}

impl SummaryCache {
    /// Returns a summary up to ten seconds old. If the group is unresponsive, falls back to the last cached value, then
    /// to the initial terms.
    pub(crate) async fn get(&self, cluster: &ClusterCalls, record: &ShowtimeRecord) -> Arc<ShowtimeTerms> {
        let id = record.showtime;
        let before = match self.entries.lock().get(&id) {
            Some((known, read_at)) if read_at.elapsed() < AGE_MAX => return Arc::clone(known),
            known => known.map(|(known, _)| Arc::clone(known)),
        };
        let (cluster, known) = (cluster.clone(), Arc::clone(&self.entries));
        let read = || async move {
            if let Some(found) = cluster.showtime_terms(id, Consistency::AppliedMin(0)).await? {
                known.lock().put(id, (found.into(), Instant::now()));
            }
            Ok(())
        };
        // A successful fetch stores its result in the cache.
        let _ = tokio::time::timeout(WAIT_MAX, self.reading.join(id, read)).await;
        let mut known = self.entries.lock();
        let fallback = || (before.unwrap_or_else(|| Arc::new(initial_terms(record))), Instant::now());
        let entry = known.get_or_insert_mut(id, fallback);
        entry.1 = Instant::now();
        Arc::clone(&entry.0)
    }

    /// Drops a showtime, because it has changed.
    pub(crate) fn evict(&self, id: ShowtimeId) {
        self.reading.invalidate(&id);
        self.entries.lock().pop(&id);
    }
}
