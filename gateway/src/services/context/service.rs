//! The state that all services share.

use super::buyer_state_cache::BuyerStateCache;
use super::due_groups::DueGroups;
use super::groups_cache::GroupsCache;
use crate::cache::{CatalogueCache, EventCache, ForwardCache, ShowtimeCache, SiteBrandCache, SummaryCache};
use crate::common::blocking::BlockingPool;
use crate::common::body_budget::BodyBudget;
use crate::common::cluster_level::ClusterLevel;
use crate::common::config::GatewayConfig;
use crate::common::erased::Erased;
use crate::common::metrics::Metrics;
use crate::common::site::Site;
use crate::tokens::Tokens;
use parking_lot::RwLock;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_cluster::{Cluster, ClusterCalls};
use vestibule_notifications::links::LinkKey;

/// Settings, caches and lookups that every service needs. Only services can access its cluster client.
pub(crate) type Context = Erased<ContextFields>;

pub(crate) struct ContextFields {
    pub(crate) config: Arc<GatewayConfig>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) ids: Arc<dyn IdSource>,
    pub(crate) metrics: Metrics,
    pub(crate) level: Arc<ClusterLevel>,
    pub(crate) tokens: Arc<Tokens>,
    pub(crate) cache: Arc<ShowtimeCache>,
    pub(crate) forwards: Arc<ForwardCache>,
    pub(crate) site_brand: SiteBrandCache,
    /// Runs latency-sensitive CPU work, such as signing.
    pub(crate) blocking_pool: BlockingPool,
    /// Processes organisers' imports and exports one at a time, because each takes seconds and a lot of memory.
    pub(crate) file_pool: BlockingPool,
    pub(crate) body_budget: BodyBudget,
    pub(in crate::services) cluster: ClusterCalls,
    pub(in crate::services) catalogue: CatalogueCache,
    pub(in crate::services) event_cache: EventCache,
    pub(in crate::services) summaries: SummaryCache,
    /// The cached ticket link key, and when it was read.
    pub(in crate::services) link_key: RwLock<Option<(LinkKey, Instant)>>,
    pub(in crate::services) buyer_states: BuyerStateCache,
    pub(in crate::services) due_groups: DueGroups,
    pub(super) organisation_groups: GroupsCache,
    site: RwLock<Arc<Site>>,
}

impl Context {
    pub(in crate::services) fn new(
        config: GatewayConfig,
        cluster: Arc<dyn Cluster>,
        clock: Arc<dyn Clock>,
        ids: Arc<dyn IdSource>,
    ) -> Arc<Self> {
        let config = Arc::new(config);
        let metrics = Metrics::new(Arc::clone(&clock));
        let cluster =
            ClusterCalls::new(cluster, Arc::new(metrics.clone()), config.command_timeout, config.read_timeout);
        let blocking_pool = BlockingPool::new(config.heavy_work);
        let level = Arc::new(ClusterLevel::new(cluster.clone()));
        let tokens = Tokens::new(
            cluster.clone(),
            Arc::clone(&level),
            Arc::clone(&clock),
            Arc::clone(&ids),
            Arc::clone(&config),
            blocking_pool.clone(),
        );
        let fields = ContextFields {
            tokens: Arc::new(tokens),
            cache: Arc::new(ShowtimeCache::new(
                cluster.clone(),
                Arc::clone(&clock),
                Arc::clone(&config),
                metrics.clone(),
            )),
            forwards: ForwardCache::new(cluster.clone()),
            file_pool: BlockingPool::serial(config.heavy_work),
            body_budget: BodyBudget::default(),
            catalogue: CatalogueCache::new(cluster.clone()),
            event_cache: EventCache::default(),
            site_brand: SiteBrandCache::default(),
            summaries: SummaryCache::default(),
            link_key: RwLock::default(),
            buyer_states: BuyerStateCache::default(),
            due_groups: DueGroups::default(),
            organisation_groups: GroupsCache::default(),
            site: RwLock::default(),
            config,
            clock,
            ids,
            metrics,
            level,
            blocking_pool,
            cluster,
        };
        Arc::new(Self::from(fields))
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
}
