//! The admin client for the cluster's nodes, with a cached cluster overview.

use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use vestibule_cluster::admin::{Admin, Overview};
use vestibule_cluster::seams::Clock;
use vestibule_engine::Timestamp;

const OVERVIEW_TTL: Duration = Duration::from_millis(500);

/// An unreachable node delays a refresh by a second or two. After this wait, callers get the cached overview if it is
/// no older than [`STALE_AGE_MAX`].
const REFRESH_WAIT_MAX: Duration = Duration::from_millis(300);

const STALE_AGE_MAX: Duration = Duration::from_secs(3);

/// How long the readiness check uses a balance. Organisers' dashboards ask every second.
const BALANCE_TTL: Duration = Duration::from_secs(15);

/// A timestamped overview of the cluster.
#[derive(Debug)]
pub(crate) struct ClusterOverview {
    pub(crate) overview: Overview,
    pub(crate) at: Timestamp,
    /// When the fetch started.
    since: Instant,
}

pub(crate) struct ClusterAdminClient {
    reads: Admin,
    /// `None` if this gateway has read-only access.
    pub(super) changes: Option<Admin>,
    cache: Mutex<OverviewCache>,
    /// The refresh in progress, shared by concurrent callers.
    in_flight: SingleFlight<(), Arc<ClusterOverview>>,
}

#[derive(Default)]
struct OverviewCache {
    last: Option<Arc<ClusterOverview>>,
    /// An overview begun before this time may not show the last change.
    changed: Option<Instant>,
}

impl ClusterAdminClient {
    pub(crate) fn new(reads: Admin, changes: Option<Admin>) -> Self {
        Self { reads, changes, cache: Mutex::default(), in_flight: SingleFlight::default() }
    }

    fn cached_within(&self, age_max: Duration) -> Option<Arc<ClusterOverview>> {
        let memory = self.cache.lock();
        let is_good = |seen: &&Arc<ClusterOverview>| {
            seen.since.elapsed() <= age_max && memory.changed.is_none_or(|at| seen.since > at)
        };
        memory.last.as_ref().filter(is_good).cloned()
    }

    pub(super) async fn overview(
        self: &Arc<Self>,
        clock: &Arc<dyn Clock>,
    ) -> Result<Arc<ClusterOverview>, ServiceError> {
        if let Some(seen) = self.cached_within(OVERVIEW_TTL) {
            return Ok(seen);
        }
        let operators = Arc::clone(self);
        let clock = Arc::clone(clock);
        let next = self.in_flight.start((), || async move { Ok(operators.refresh(&*clock).await) });
        match self.cached_within(STALE_AGE_MAX) {
            Some(old) => Ok(timeout(REFRESH_WAIT_MAX, next.wait()).await.ok().and_then(Result::ok).unwrap_or(old)),
            None => next.wait().await,
        }
    }

    /// Like [`Self::overview`], but an older one will do if it has the controller's balance.
    pub(super) async fn overview_for_balance(
        self: &Arc<Self>,
        clock: &Arc<dyn Clock>,
    ) -> Result<Arc<ClusterOverview>, ServiceError> {
        match self.cached_within(BALANCE_TTL) {
            Some(seen) if seen.overview.balance().is_some() => Ok(seen),
            _ => self.overview(clock).await,
        }
    }

    async fn refresh(&self, clock: &dyn Clock) -> Arc<ClusterOverview> {
        let since = Instant::now();
        let at = clock.now();
        let seen = Arc::new(ClusterOverview { overview: self.reads.quick_overview().await, at, since });
        self.cache.lock().last = Some(Arc::clone(&seen));
        seen
    }

    /// Invalidates the cached overview and any refresh in progress, which may predate a cluster change.
    pub(super) fn invalidate(&self) {
        self.in_flight.invalidate(&());
        self.cache.lock().changed = Some(Instant::now());
    }
}
