//! The relay's public interface: running, readiness and metrics.

use crate::consumer::{GroupSink, serve_sink};
use crate::context::{Context, RETRY_DELAY};
use crate::deliverer::Deliverer;
use crate::metrics::Metrics;
use crate::start_times::sync_start_times;
use futures::future::{BoxFuture, join, join_all};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::sleep;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{Cluster, ClusterCalls, Consistency};
use vestibule_engine::{GetGroups, GetSinks, GroupId, InGroup, SinksView};

/// The default for how long a lane may fail before it is dead-lettered.
pub const PARK_AFTER: Duration = Duration::from_secs(60);
/// How often the directory is polled for new groups.
const GROUP_POLL_INTERVAL: Duration = Duration::from_secs(10);
/// How often deliverers store their settings again, which a restore may have lost.
const PUBLISH_INTERVAL: Duration = Duration::from_secs(5 * 60);

/// A relay instance. It has no durable state, so any number can run concurrently and any of them may crash.
pub struct Relay {
    context: Arc<Context>,
    deliverers: Vec<Arc<dyn Deliverer>>,
}

/// Creates a cluster client whose timeouts are short enough for several calls to fit into one lease.
pub fn calls(cluster: Arc<dyn Cluster>) -> ClusterCalls {
    ClusterCalls::new(cluster, Arc::new(()), Duration::from_secs(3), Duration::from_secs(2))
}

impl Relay {
    /// Creates a relay for these deliverers. Call [`run`](Self::run) to start it.
    pub fn new(
        cluster: ClusterCalls,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
        deliverers: Vec<Arc<dyn Deliverer>>,
        park_after: Duration,
    ) -> Self {
        let metrics = Metrics::new(deliverers.iter().map(|deliverer| deliverer.sink()));
        let stop = watch::Sender::new(false);
        let context = Arc::new(Context {
            cluster,
            clock,
            ids,
            metrics,
            park_after,
            groups: AtomicU32::new(0),
            leases: Default::default(),
            elections: Default::default(),
            failure_logged_at: Default::default(),
            may_send_email: Default::default(),
            has_logged_pause: Default::default(),
            stop,
        });
        Self { context, deliverers }
    }

    /// Serves all sinks of all groups until `stop` completes. Then gives in-flight sends a few seconds to finish and
    /// releases the leases.
    pub async fn run(&self, stop: impl Future<Output = ()>) {
        let mut consumers = JoinSet::new();
        tokio::select! {
            biased;
            () = stop => {}
            () = self.work(&mut consumers) => {}
        }
        self.context.stop.send_replace(true);
        while consumers.join_next().await.is_some() {}
    }

    /// Boxed so that the future is compiled in this crate. An `async fn` is compiled in the crate that awaits it.
    fn work<'a>(&'a self, consumers: &'a mut JoinSet<()>) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            let background_work = self.deliverers.iter().map(|deliverer| deliverer.run_background_work());
            tokio::select! {
                biased;
                () = self.find_groups(consumers) => {}
                () = sync_start_times(Arc::clone(&self.context)) => {}
                _ = join(self.publish_settings(), join_all(background_work)) => {}
            }
        })
    }

    async fn publish_settings(&self) {
        loop {
            let results = join_all(self.deliverers.iter().map(|deliverer| deliverer.publish_settings())).await;
            let has_failed = results.iter().any(Result::is_err);
            sleep(if has_failed { GROUP_POLL_INTERVAL } else { PUBLISH_INTERVAL }).await;
        }
    }

    async fn find_groups(&self, consumers: &mut JoinSet<()>) {
        loop {
            let answer = self.context.cluster.ask(GetGroups, Consistency::AppliedMin(0)).await;
            let count = answer.map_or(0, |groups| groups.len() as u32);
            for group in (self.context.groups.fetch_max(count, Ordering::Relaxed) + 1..=count).map(GroupId) {
                for deliverer in &self.deliverers {
                    consumers.spawn(serve_sink(GroupSink {
                        context: Arc::clone(&self.context),
                        deliverer: Arc::clone(deliverer),
                        group,
                    }));
                }
            }
            sleep(if count == 0 { RETRY_DELAY } else { GROUP_POLL_INTERVAL }).await;
        }
    }

    /// The names of the relay's sinks.
    pub fn sinks(&self) -> Vec<&str> {
        self.deliverers.iter().map(|deliverer| deliverer.sink()).collect()
    }

    /// Readiness: whether the nodes run this release, and every group retains events for all of this relay's sinks.
    pub async fn is_ready(&self) -> bool {
        if self.context.is_ahead_of_nodes().await {
            return false;
        }
        let has_all =
            |view: &SinksView| self.deliverers.iter().all(|it| view.sinks.iter().any(|sink| sink.sink == it.sink()));
        let views = self.query_sinks().await;
        !views.is_empty() && views.iter().all(|view| view.as_ref().is_some_and(has_all))
    }

    /// Renders the metrics as OpenMetrics. The delay and dead-letter gauges are current and cover the whole cluster.
    pub async fn metrics(&self) -> String {
        let views = self.query_sinks().await;
        let context = &self.context;
        let silent = views.iter().filter(|view| view.is_none()).count();
        let sinks: Vec<_> = views.into_iter().flatten().flat_map(|view| view.sinks).collect();
        context.metrics.render(&sinks, context.clock.now(), context.lease_count(), silent)
    }

    async fn query_sinks(&self) -> Vec<Option<SinksView>> {
        let view = async |group| {
            self.context.cluster.ask(InGroup(GroupId(group), GetSinks(None)), Consistency::AppliedMin(0)).await.ok()
        };
        join_all((1..=self.context.groups.load(Ordering::Relaxed)).map(view)).await
    }
}
