//! The desk itself: all that the use cases work with.

use super::due_groups::DueGroups;
use super::admin_client::Operators;
use super::identity_state::People;
use super::notification_state::Post;
use super::provider_state::Providers;
use super::buyer_state_cache::Standings;
use crate::common::blocking::Heavy;
use crate::common::clock::CommonClock;
use crate::common::config::{GatewayConfig, HeavyWork};
use crate::common::metrics::Metrics;
use crate::common::retry_after::Returns;
use crate::common::site::Site;
use crate::common::streams::Streams;
use crate::cache::{Catalogue, Glances, Mirror, Pictures, Playbill, PreparedPages};
use crate::presence::Presence;
use crate::tokens::Tokens;
use parking_lot::RwLock;
use std::sync::Arc;
use tokio::sync::Semaphore;
use tokio::time::Instant;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{Cluster, ClusterCalls};
use vestibule_notifications::links::LinkKey;

/// How many payments are followed up at once after their requests have ended.
const RETRIES_MAX: usize = 1_024;

/// All that the use cases work with. The faces share one; only the use cases reach the cluster.
pub(crate) struct Desk {
    pub(crate) config: Arc<GatewayConfig>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ids: Arc<dyn IdSource>,
    pub(crate) metrics: Metrics,
    pub(crate) tokens: Arc<Tokens>,
    pub(crate) mirror: Arc<Mirror>,
    pub(crate) pages: PreparedPages,
    pub(crate) presence: Arc<Presence>,
    pub(crate) streams: Streams,
    /// When those come again who are turned away.
    pub(crate) returns: Returns,
    /// Runs work that buyers wait for, such as signatures.
    pub(crate) heavy: Heavy,
    /// Reads and writes the files of organisers, one at a time: each takes seconds, and much memory.
    pub(crate) file_work: Heavy,
    pub(super) cluster: ClusterCalls,
    /// The same clock, for those who correct it.
    pub(super) common_clock: Arc<CommonClock>,
    pub(super) catalogue: Catalogue,
    pub(super) playbill: Playbill,
    pub(super) glances: Glances,
    pub(super) pictures: Pictures,
    /// The key of the links to tickets, and when it was read.
    pub(super) link_key: RwLock<Option<(LinkKey, Instant)>>,
    pub(super) standings: Standings,
    /// Limits the payments that are followed up at once.
    pub(super) retries: Arc<Semaphore>,
    pub(super) providers: Providers,
    pub(crate) post: Post,
    pub(crate) people: People,
    pub(super) due_groups: DueGroups,
    /// How operators reach the nodes, if that is set.
    pub(super) operators: RwLock<Option<Arc<Operators>>>,
    site: RwLock<Arc<Site>>,
}

impl Desk {
    pub(crate) fn new(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
    ) -> Self {
        let config = Arc::new(config);
        let common_clock = CommonClock::new(clock);
        let clock: Arc<dyn Clock> = common_clock.clone();
        let metrics = Metrics::new(Arc::clone(&clock));
        let cluster =
            ClusterCalls::new(cluster, Arc::new(metrics.clone()), config.write_patience, config.read_patience);
        let heavy = Heavy::new(config.heavy_work);
        let one_at_a_time = match config.heavy_work {
            HeavyWork::Pool(_) => HeavyWork::Pool(1),
            HeavyWork::Inline => HeavyWork::Inline,
        };
        let file_work = Heavy::new(one_at_a_time);
        let tokens =
            Tokens::new(cluster.clone(), Arc::clone(&clock), Arc::clone(&ids), Arc::clone(&config), heavy.clone());
        Self {
            tokens: Arc::new(tokens),
            mirror: Arc::new(Mirror::new(cluster.clone(), Arc::clone(&config), metrics.clone())),
            pages: PreparedPages::new(ids.draw()),
            presence: Arc::default(),
            streams: Streams::new(&config, metrics.clone()),
            returns: Returns::default(),
            catalogue: Catalogue::new(cluster.clone()),
            post: Post::new(cluster.clone(), Arc::clone(&clock), Arc::clone(&ids), Heavy::new(one_at_a_time)),
            people: People::new(config.heavy_work),
            playbill: Playbill::default(),
            glances: Glances::default(),
            pictures: Pictures::default(),
            link_key: RwLock::default(),
            standings: Standings::default(),
            retries: Arc::new(Semaphore::new(RETRIES_MAX)),
            due_groups: DueGroups::default(),
            operators: RwLock::default(),
            site: RwLock::default(),
            config,
            clock,
            ids,
            metrics,
            providers: Providers::default(),
            heavy,
            file_work,
            cluster,
            common_clock,
        }
    }

    /// Where browsers find this gateway.
    pub(crate) fn site(&self) -> Arc<Site> {
        Arc::clone(&self.site.read())
    }

    pub(crate) fn set_site(&self, site: Site) {
        if site.is_given {
            self.tokens.set_address(&site.origin);
        }
        *self.site.write() = Arc::new(site);
    }

    /// Whether it is known that the nodes take from this process only what gateways may send.
    pub(crate) fn is_only_a_gateway(&self) -> bool {
        self.operators.read().as_ref().is_some_and(|operators| operators.changes.is_none())
    }

    /// Sets how operators reach the nodes. `changes` is `None` if the nodes accept no changes from here.
    pub(crate) fn set_operators(&self, reads: Admin, changes: Option<Admin>) {
        *self.operators.write() = Some(Arc::new(Operators::new(reads, changes)));
    }
}
