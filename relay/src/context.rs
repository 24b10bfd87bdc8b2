//! State shared by all of a relay's tasks.

use crate::metrics::Metrics;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{CallError, ClusterCalls, Consistency};
use vestibule_engine::{GetLevel, GetRestoreStatus, GroupId, LEVEL_MAX, Millis, Timestamp};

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
    /// The number of shard groups discovered so far.
    pub(crate) groups: AtomicU32,
    /// The group and sink of each lease that this relay has.
    pub(crate) leases: Mutex<BTreeSet<(GroupId, String)>>,
    /// For each destination with shared limits, by its first sink.
    pub(crate) elections: tokio::sync::Mutex<BTreeMap<String, Election>>,
    /// When a failure was last logged for each sink.
    pub(crate) failure_logged_at: Mutex<BTreeMap<String, Instant>>,
    /// Whether the directory last reported that email is not paused.
    pub(crate) may_send_email: AtomicBool,
    pub(crate) has_logged_pause: AtomicBool,
    /// The shutdown signal.
    pub(crate) stop: watch::Sender<bool>,
}

/// Whether this relay was the one to send to a destination when it last checked.
pub(crate) struct Election {
    pub(crate) is_won: bool,
    pub(crate) checked_at: Instant,
}

impl Context {
    /// Whether a node of an older release still serves, which cannot answer this relay's queries for orders.
    pub(crate) async fn is_ahead_of_nodes(&self) -> bool {
        // At this release's level, the cluster refuses such a node.
        self.cluster.outdated_node().is_some()
            && !self.cluster.ask(GetLevel, Consistency::AppliedMin(0)).await.is_ok_and(|level| level >= LEVEL_MAX)
    }

    pub(crate) fn lease_count(&self) -> u32 {
        self.leases.lock().len() as u32
    }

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

    /// Whether a restore has paused email. Only a restore starts a pause, so email that was allowed continues while the
    /// directory is unavailable.
    pub(crate) async fn is_email_paused(&self) -> Result<bool, CallError> {
        let was_allowed = self.may_send_email.load(Ordering::Relaxed);
        // An empty replica knows of no restore, so only a linearizable read can end a pause.
        let consistency = if was_allowed { Consistency::AppliedMin(0) } else { Consistency::Linearizable };
        let is_paused = match self.cluster.ask(GetRestoreStatus, consistency).await {
            Ok(status) => status.is_some_and(|status| status.is_email_paused),
            Err(_) if was_allowed => false,
            Err(error) => return Err(error),
        };
        self.may_send_email.store(!is_paused, Ordering::Relaxed);
        if is_paused && !self.has_logged_pause.swap(true, Ordering::Relaxed) {
            tracing::warn!(event = "email_paused", "email is paused after a restore: run `vestibule ctl resume email`");
        }
        Ok(is_paused)
    }

    /// Waits for the shutdown signal.
    pub(crate) async fn stopped(&self) {
        // The sender lives as long as `self`.
        let _ = self.stop.subscribe().wait_for(|stop| *stop).await;
    }
}
