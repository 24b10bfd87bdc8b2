//! The state and dependencies of [`NotificationService`].

use crate::common::blocking::BlockingPool;
use crate::services::context::Context;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use tokio::time::Instant;
use vestibule_engine::GroupId;
use vestibule_notifications::{CachedReader, Mailbox, PrivateHostAllowlist};
use vestibule_web::views::EnabledChannels;

/// Emails, outgoing webhooks and the dead-letter queue.
pub(crate) struct NotificationService {
    pub(super) ctx: Arc<Context>,
    pub(super) reader: Arc<CachedReader>,
    /// Renders PDFs and images one at a time, so that a burst of downloads cannot slow the queue.
    pub(crate) render_pool: BlockingPool,
    pub(crate) private_host_allowlist: OnceLock<PrivateHostAllowlist>,
    pub(crate) mailbox: OnceLock<Arc<Mailbox>>,
    /// Cached per group, with the time of the last query.
    pub(super) relay_capabilities: Mutex<BTreeMap<GroupId, (EnabledChannels, Instant)>>,
}

impl NotificationService {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            reader: Arc::new(CachedReader::new(ctx.cluster.clone(), Arc::clone(&ctx.clock), Arc::clone(&ctx.ids))),
            render_pool: BlockingPool::serial(ctx.config.heavy_work),
            private_host_allowlist: OnceLock::new(),
            mailbox: OnceLock::new(),
            relay_capabilities: Mutex::default(),
        })
    }
}
