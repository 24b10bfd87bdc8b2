//! What all tasks of a relay share.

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

/// How long a lease lasts, and so how long the groups of a relay that has died wait for the next.
pub(crate) const LEASE_DURATION: Duration = Duration::from_secs(15);
/// The pause after the cluster gave no answer.
pub(crate) const RETRY_DELAY: Duration = Duration::from_secs(1);

pub(crate) struct Context {
    pub(crate) cluster: ClusterCalls,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ids: Arc<dyn IdSource>,
    pub(crate) metrics: Metrics,
    /// How long a lane may fail before it is parked.
    pub(crate) park_after: Duration,
    /// How many leases this relay has.
    pub(crate) leases: AtomicU32,
    /// When the log last said of each sink that it fails.
    pub(crate) failure_logged_at: Mutex<BTreeMap<String, Instant>>,
    /// Set when the relay is to stop.
    pub(crate) stop: watch::Sender<bool>,
}

impl Context {
    /// The time of day after this pause, give or take a tenth: what has failed together does not come back together.
    pub(crate) fn jittered_deadline(&self, pause: Duration) -> Timestamp {
        let millis = pause.as_millis() as u64;
        self.clock.now() + Millis(millis - millis / 10 + self.ids.draw() as u64 % (millis / 5 + 1))
    }

    /// When a time of day comes, or now if it has passed.
    pub(crate) fn instant_of(&self, at: Timestamp) -> Instant {
        const FAR: u64 = 365 * 24 * 60 * 60 * 1_000;
        Instant::now() + Duration::from_millis(at.0.saturating_sub(self.clock.now().0).min(FAR))
    }

    /// Whether the log may say that a sink fails: once a minute, however many deliveries wait for it.
    pub(crate) fn should_log_failure(&self, sink: &str) -> bool {
        let mut all = self.failure_logged_at.lock();
        let may = all.get(sink).is_none_or(|last| last.elapsed() >= Duration::from_secs(60));
        all.extend(may.then(|| (sink.to_owned(), Instant::now())));
        may
    }

    /// Waits until the relay is to stop.
    pub(crate) async fn stopped(&self) {
        // The sender lives as long as `self`.
        let _ = self.stop.subscribe().wait_for(|stop| *stop).await;
    }
}
