//! What a gateway keeps for mail and webhooks.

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
    /// Makes PDFs and pictures, one at a time: a crowd that wants them must not slow the line.
    pub(crate) render_pool: BlockingPool,
    pub(crate) own_hosts: OnceLock<PrivateHostAllowlist>,
    pub(crate) mailbox: OnceLock<Arc<Mailbox>>,
    /// By group, with the time at which it was last asked.
    pub(super) relay_capabilities: Mutex<BTreeMap<GroupId, (EnabledChannels, Instant)>>,
}

impl NotificationState {
    pub(super) fn new(cluster: ClusterCalls, clock: Arc<dyn Clock>, ids: Arc<dyn IdSource>, work: BlockingPool) -> Self {
        let reader = Arc::new(CachedReader::new(cluster, clock, ids));
        Self { reader, render_pool: work, own_hosts: OnceLock::new(), mailbox: OnceLock::new(), relay_capabilities: Mutex::default() }
    }
}
