//! What a gateway keeps for mail and webhooks.

use crate::common::blocking::Heavy;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use tokio::time::Instant;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_engine::GroupId;
use vestibule_notifications::{Mailbox, OwnHosts, Reader};
use vestibule_web::views::Relayed;

pub(crate) struct Post {
    pub(super) reader: Arc<Reader>,
    /// Makes PDFs and pictures, one at a time: a crowd that wants them must not slow the line.
    pub(crate) work: Heavy,
    pub(crate) own_hosts: OnceLock<OwnHosts>,
    pub(crate) mailbox: OnceLock<Arc<Mailbox>>,
    /// By group, with the time at which it was last asked.
    pub(super) relayed: Mutex<BTreeMap<GroupId, (Relayed, Instant)>>,
}

impl Post {
    pub(super) fn new(cluster: ClusterCalls, clock: Arc<dyn Clock>, ids: Arc<dyn IdSource>, work: Heavy) -> Self {
        let reader = Arc::new(Reader::new(cluster, clock, ids));
        Self { reader, work, own_hosts: OnceLock::new(), mailbox: OnceLock::new(), relayed: Mutex::default() }
    }
}
