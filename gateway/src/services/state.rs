//! The desk itself: all that the use cases work with.

use super::due_groups::DueGroups;
use super::admin_client::ClusterAdminClient;
use super::identity_state::IdentityState;
use super::notification_state::NotificationState;
use super::provider_state::PaymentProviderState;
use super::buyer_state_cache::BuyerStateCache;
use crate::common::blocking::BlockingPool;
use crate::common::clock::CorrectedClock;
use crate::common::config::{GatewayConfig, HeavyWork};
use crate::common::metrics::Metrics;
use crate::common::retry_after::RetrySchedule;
use crate::common::site::Site;
use crate::common::streams::Streams;
use crate::cache::{CatalogueCache, SummaryCache, ShowtimeCache, PictureCache, EventCache, PageCache};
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
const PAYMENT_TASKS_MAX: usize = 1_024;

/// All that the use cases work with. The faces share one; only the use cases reach the cluster.
pub(crate) struct AppState {
    pub(crate) config: Arc<GatewayConfig>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ids: Arc<dyn IdSource>,
    pub(crate) metrics: Metrics,
    pub(crate) tokens: Arc<Tokens>,
    pub(crate) cache: Arc<ShowtimeCache>,
    pub(crate) pages: PageCache,
    pub(crate) presence: Arc<Presence>,
    pub(crate) streams: Streams,
    /// When those come again who are turned away.
    pub(crate) retry_after: RetrySchedule,
    /// Runs work that buyers wait for, such as signatures.
    pub(crate) blocking_pool: BlockingPool,
    /// Reads and writes the files of organisers, one at a time: each takes seconds, and much memory.
    pub(crate) file_pool: BlockingPool,
    pub(super) cluster: ClusterCalls,
    /// The same clock, for those who correct it.
    pub(super) common_clock: Arc<CorrectedClock>,
    pub(super) catalogue: CatalogueCache,
    pub(super) event_cache: EventCache,
    pub(super) summaries: SummaryCache,
    pub(super) pictures: PictureCache,
    /// The key of the links to tickets, and when it was read.
    pub(super) link_key: RwLock<Option<(LinkKey, Instant)>>,
    pub(super) buyer_states: BuyerStateCache,
    /// Limits the payments that are followed up at once.
    pub(super) payment_task_permits: Arc<Semaphore>,
    pub(super) providers: PaymentProviderState,
    pub(crate) notification_state: NotificationState,
    pub(crate) identity_state: IdentityState,
    pub(super) due_groups: DueGroups,
    /// How operators reach the nodes, if that is set.
    pub(super) admin_client: RwLock<Option<Arc<ClusterAdminClient>>>,
    site: RwLock<Arc<Site>>,
}

impl AppState {
    pub(crate) fn new(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
    ) -> Self {
        let config = Arc::new(config);
        let common_clock = CorrectedClock::new(clock);
        let clock: Arc<dyn Clock> = common_clock.clone();
        let metrics = Metrics::new(Arc::clone(&clock));
        let cluster =
            ClusterCalls::new(cluster, Arc::new(metrics.clone()), config.write_patience, config.read_patience);
        let blocking_pool = BlockingPool::new(config.heavy_work);
        let one_at_a_time = match config.heavy_work {
            HeavyWork::Pool(_) => HeavyWork::Pool(1),
            HeavyWork::Inline => HeavyWork::Inline,
        };
        let file_pool = BlockingPool::new(one_at_a_time);
        let tokens =
            Tokens::new(cluster.clone(), Arc::clone(&clock), Arc::clone(&ids), Arc::clone(&config), blocking_pool.clone());
        Self {
            tokens: Arc::new(tokens),
            cache: Arc::new(ShowtimeCache::new(cluster.clone(), Arc::clone(&config), metrics.clone())),
            pages: PageCache::new(ids.draw()),
            presence: Arc::default(),
            streams: Streams::new(&config, metrics.clone()),
            retry_after: RetrySchedule::default(),
            catalogue: CatalogueCache::new(cluster.clone()),
            notification_state: NotificationState::new(cluster.clone(), Arc::clone(&clock), Arc::clone(&ids), BlockingPool::new(one_at_a_time)),
            identity_state: IdentityState::new(config.heavy_work),
            event_cache: EventCache::default(),
            summaries: SummaryCache::default(),
            pictures: PictureCache::default(),
            link_key: RwLock::default(),
            buyer_states: BuyerStateCache::default(),
            payment_task_permits: Arc::new(Semaphore::new(PAYMENT_TASKS_MAX)),
            due_groups: DueGroups::default(),
            admin_client: RwLock::default(),
            site: RwLock::default(),
            config,
            clock,
            ids,
            metrics,
            providers: PaymentProviderState::default(),
            blocking_pool,
            file_pool,
            cluster,
            common_clock,
        }
    }

    /// Where browsers find this gateway.
    pub(crate) fn site(&self) -> Arc<Site> {
        Arc::clone(&self.site.read())
    }

    pub(crate) fn set_site(&self, site: Site) {
        if site.is_configured {
            self.tokens.set_address(&site.origin);
        }
        *self.site.write() = Arc::new(site);
    }

    /// Whether it is known that the nodes take from this process only what gateways may send.
    pub(crate) fn is_restricted_to_gateway_role(&self) -> bool {
        self.admin_client.read().as_ref().is_some_and(|operators| operators.changes.is_none())
    }

    /// Sets how operators reach the nodes. `changes` is `None` if the nodes accept no changes from here.
    pub(crate) fn set_admin_client(&self, reads: Admin, changes: Option<Admin>) {
        *self.admin_client.write() = Some(Arc::new(ClusterAdminClient::new(reads, changes)));
    }
}
