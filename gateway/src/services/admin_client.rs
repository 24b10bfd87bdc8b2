//! How operators reach the nodes, and the last overview of the cluster.

use crate::common::error::Fault;
use crate::common::single_flight::Flights;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use vestibule_cluster::admin::{Admin, Overview};
use vestibule_cluster::seams::Clock;
use vestibule_engine::Timestamp;

/// An overview of the cluster is reused for this time.
const FRESH: Duration = Duration::from_millis(500);

/// A node that does not answer delays an overview by a second or two. Callers wait at most this long, and then get the
/// last one if it is not older than [`OLD_MAX`].
const SOON: Duration = Duration::from_millis(300);

const OLD_MAX: Duration = Duration::from_secs(3);

/// An overview of the cluster at some time.
#[derive(Debug)]
pub(crate) struct ClusterOverview {
    pub(crate) overview: Overview,
    pub(crate) at: Timestamp,
    /// When collecting it began.
    since: Instant,
}

/// How operators reach the nodes.
pub(crate) struct Operators {
    reads: Admin,
    /// `None` if the nodes accept no changes from here.
    pub(super) changes: Option<Admin>,
    memory: Mutex<Memory>,
    /// The overview that is being collected.
    looking: Flights<(), Arc<ClusterOverview>>,
}

#[derive(Default)]
struct Memory {
    last: Option<Arc<ClusterOverview>>,
    /// An overview begun before this time may not show the last change.
    changed: Option<Instant>,
}

impl Operators {
    pub(crate) fn new(reads: Admin, changes: Option<Admin>) -> Self {
        Self { reads, changes, memory: Mutex::default(), looking: Flights::default() }
    }

    fn seen_within(&self, age_max: Duration) -> Option<Arc<ClusterOverview>> {
        let memory = self.memory.lock();
        let is_good = |seen: &&Arc<ClusterOverview>| {
            seen.since.elapsed() <= age_max && memory.changed.is_none_or(|at| seen.since > at)
        };
        memory.last.as_ref().filter(is_good).cloned()
    }

    pub(super) async fn look(self: &Arc<Self>, clock: &Arc<dyn Clock>) -> Result<Arc<ClusterOverview>, Fault> {
        if let Some(seen) = self.seen_within(FRESH) {
            return Ok(seen);
        }
        let (operators, clock) = (Arc::clone(self), Arc::clone(clock));
        let next = self.looking.begin((), || async move { Ok(operators.look_again(&*clock).await) });
        match self.seen_within(OLD_MAX) {
            Some(old) => Ok(timeout(SOON, next.answer()).await.ok().and_then(Result::ok).unwrap_or(old)),
            None => next.answer().await,
        }
    }

    async fn look_again(&self, clock: &dyn Clock) -> Arc<ClusterOverview> {
        let (since, at) = (Instant::now(), clock.now());
        let seen = Arc::new(ClusterOverview { overview: self.reads.glance().await, at, since });
        self.memory.lock().last = Some(Arc::clone(&seen));
        seen
    }

    /// The cluster has changed: what is being collected may not show it.
    pub(super) fn note_change(&self) {
        self.looking.forget(&());
        self.memory.lock().changed = Some(Instant::now());
    }
}
