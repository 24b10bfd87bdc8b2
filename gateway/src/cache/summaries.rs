//! What the list of events says of a showtime: its prices, and whether it is sold out or called off. It is read without the
//! showtime's layout, which may be megabytes.

use super::showtime::as_scheduled;
use crate::common::single_flight::Flights;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{Particulars, ShowtimeId, ShowtimeRecord};

const KNOWN_MAX: NonZeroUsize = NonZeroUsize::new(4_096).expect("it is not 0");
const AGE_MAX: Duration = Duration::from_secs(10);
/// A group that is slow must not hold up the list of all shows.
const WAIT_MAX: Duration = Duration::from_millis(300);

type Known = Mutex<LruCache<ShowtimeId, (Arc<Particulars>, Instant)>>;

pub(crate) struct Glances {
    known: Arc<Known>,
    reading: Flights<ShowtimeId, ()>,
}

impl Default for Glances {
    fn default() -> Self {
        Self { known: Arc::new(Mutex::new(LruCache::new(KNOWN_MAX))), reading: Flights::default() }
    }
}

impl Glances {
    /// Up to ten seconds old. While its group does not answer, what was last known, or else what was scheduled.
    pub(crate) async fn at(&self, cluster: &ClusterCalls, record: &ShowtimeRecord) -> Arc<Particulars> {
        let id = record.showtime;
        let before = match self.known.lock().get(&id) {
            Some((known, read_at)) if read_at.elapsed() < AGE_MAX => return Arc::clone(known),
            known => known.map(|(known, _)| Arc::clone(known)),
        };
        let (cluster, known) = (cluster.clone(), Arc::clone(&self.known));
        let read = || async move {
            if let Some(found) = cluster.particulars(id, Consistency::AppliedMin(0)).await? {
                known.lock().put(id, (found.into(), Instant::now()));
            }
            Ok(())
        };
        // Whatever came of it stands in the cache.
        let _ = tokio::time::timeout(WAIT_MAX, self.reading.join(id, read)).await;
        let mut known = self.known.lock();
        let fallback = || (before.unwrap_or_else(|| Arc::new(as_scheduled(record))), Instant::now());
        let entry = known.get_or_insert_mut(id, fallback);
        entry.1 = Instant::now();
        Arc::clone(&entry.0)
    }

    /// Drops a showtime, because it has changed.
    pub(crate) fn forget(&self, id: ShowtimeId) {
        self.reading.forget(&id);
        self.known.lock().pop(&id);
    }
}
