//! State shared by all of a relay's tasks.

use crate::metrics::Metrics;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicU32;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_engine::{Millis, Timestamp};

/// The lease duration, which is also the failover delay after a relay crashes.
pub(crate) const LEASE_DURATION: Duration = Duration::from_secs(15);
/// The delay before retrying a failed cluster call.
pub(crate) const RETRY_DELAY: Duration = Duration::from_secs(1);

pub(crate) struct Context {
    pub(crate) cluster: ClusterCalls,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ids: Arc<dyn IdSource>,
    pub(crate) metrics: Metrics,
    /// How long a lane may fail before it is dead-lettered.
    pub(crate) park_after: Duration,
    /// How many leases this relay has.
    pub(crate) leases: AtomicU32,
    /// When a failure was last logged for each sink.
    pub(crate) failure_logged_at: Mutex<BTreeMap<String, Instant>>,
    /// The shutdown signal.
    pub(crate) stop: watch::Sender<bool>,
}

impl Context {
    /// Returns the time after `pause` with 10% jitter, so that deliveries that failed together are not retried
    /// together.
    pub(crate) fn jittered_deadline(&self, pause: Duration) -> Timestamp {
        let millis = pause.as_millis() as u64;
        self.clock.now() + Millis(millis - millis / 10 + self.ids.draw() as u64 % (millis / 5 + 1))
    }

    /// Converts a wall-clock time to an `Instant`. Past times become now.
    pub(crate) fn instant_of(&self, at: Timestamp) -> Instant {
        const FAR: u64 = 365 * 24 * 60 * 60 * 1_000;
        Instant::now() + Duration::from_millis(at.0.saturating_sub(self.clock.now().0).min(FAR))
    }

    /// Rate-limits failure logs to one per sink per minute.
    pub(crate) fn should_log_failure(&self, sink: &str) -> bool {
        let mut all = self.failure_logged_at.lock();
        let may = all.get(sink).is_none_or(|last| last.elapsed() >= Duration::from_secs(60));
        all.extend(may.then(|| (sink.to_owned(), Instant::now())));
        may
    }

    /// Waits for the shutdown signal.
    pub(crate) async fn stopped(&self) {
        // The sender lives as long as `self`.
        let _ = self.stop.subscribe().wait_for(|stop| *stop).await;
    }
}
