//! The application state shared by all services.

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

/// The maximum number of concurrent background payment tasks.
const PAYMENT_TASKS_MAX: usize = 1_024;

/// The state shared by all handlers and services. Only services access the cluster.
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
    /// Computes `Retry-After` for rejected requests.
    pub(crate) retry_after: RetrySchedule,
    /// Runs latency-sensitive CPU work, such as signing.
    pub(crate) blocking_pool: BlockingPool,
    /// Processes organisers' imports and exports one at a time, because each takes seconds and a lot of memory.
    pub(crate) file_pool: BlockingPool,
    pub(super) cluster: ClusterCalls,
    /// The concrete type behind `clock`, for skew correction.
    pub(super) common_clock: Arc<CorrectedClock>,
    pub(super) catalogue: CatalogueCache,
    pub(super) event_cache: EventCache,
    pub(super) summaries: SummaryCache,
    pub(super) pictures: PictureCache,
    /// The cached ticket link key, and when it was read.
    pub(super) link_key: RwLock<Option<(LinkKey, Instant)>>,
    pub(super) buyer_states: BuyerStateCache,
    /// Limits concurrent background payment tasks.
    pub(super) payment_task_permits: Arc<Semaphore>,
    pub(super) providers: PaymentProviderState,
    pub(crate) notification_state: NotificationState,
    pub(crate) identity_state: IdentityState,
    pub(super) due_groups: DueGroups,
    /// The cluster admin client, if configured.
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

    /// The gateway's public address.
    pub(crate) fn site(&self) -> Arc<Site> {
        Arc::clone(&self.site.read())
    }

    pub(crate) fn set_site(&self, site: Site) {
        if site.is_configured {
            self.tokens.set_address(&site.origin);
        }
        *self.site.write() = Arc::new(site);
    }

    /// Whether this process is known to have only gateway permissions on the nodes.
    pub(crate) fn is_restricted_to_gateway_role(&self) -> bool {
        self.admin_client.read().as_ref().is_some_and(|operators| operators.changes.is_none())
    }

    /// Sets the cluster admin client. `changes` is `None` if this gateway has read-only access.
    pub(crate) fn set_admin_client(&self, reads: Admin, changes: Option<Admin>) {
        *self.admin_client.write() = Some(Arc::new(ClusterAdminClient::new(reads, changes)));
    }
}
