//! The gateway's in-memory state for email and webhooks.

use crate::common::blocking::BlockingPool;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use tokio::time::Instant;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_engine::GroupId;
use vestibule_notifications::{Mailbox, PrivateHostAllowlist, CachedReader};
use vestibule_web::views::EnabledChannels;

pub(crate) struct NotificationState {
    pub(super) reader: Arc<CachedReader>,
    /// Renders PDFs and images one at a time, so that a burst of downloads cannot slow the queue.
    pub(crate) render_pool: BlockingPool,
    pub(crate) own_hosts: OnceLock<PrivateHostAllowlist>,
    pub(crate) mailbox: OnceLock<Arc<Mailbox>>,
    /// Cached per group, with the time of the last query.
    pub(super) relay_capabilities: Mutex<BTreeMap<GroupId, (EnabledChannels, Instant)>>,
}

impl NotificationState {
    pub(super) fn new(cluster: ClusterCalls, clock: Arc<dyn Clock>, ids: Arc<dyn IdSource>, work: BlockingPool) -> Self {
        let reader = Arc::new(CachedReader::new(cluster, clock, ids));
        Self { reader, render_pool: work, own_hosts: OnceLock::new(), mailbox: OnceLock::new(), relay_capabilities: Mutex::default() }
    }
}
