//! The state and dependencies of [`SalesService`].

use super::new_showtime::Provisioner;
use super::transfer_deadlines::Deadlines;
use crate::common::ttl_cache::TtlCache;
use crate::services::context::Context;
use crate::services::pricing::PricingService;
use crate::services::queue::QueueService;
use std::sync::Arc;
use vestibule_engine::{SettingsView, ShowtimeId, ShowtimeView};

/// Preparing, publishing and changing sales.
pub(crate) struct SalesService {
    pub(super) ctx: Arc<Context>,
    pub(super) queue: Arc<QueueService>,
    pub(super) pricing: Arc<PricingService>,
    pub(super) provisioner: Provisioner,
    pub(super) deadlines: Deadlines,
    pub(super) public_settings: TtlCache<ShowtimeId, CachedSettings>,
}

/// Settings for the public. They are used only with the cached status for which they were read, so they are never older.
#[derive(Clone)]
pub(super) struct CachedSettings {
    pub(super) status: Arc<ShowtimeView>,
    pub(super) view: Arc<SettingsView>,
}

impl SalesService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        queue: &Arc<QueueService>,
        pricing: &Arc<PricingService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            queue: Arc::clone(queue),
            pricing: Arc::clone(pricing),
            provisioner: Provisioner { ctx: Arc::clone(ctx), queue: Arc::clone(queue) },
            deadlines: Deadlines { ctx: Arc::clone(ctx) },
            public_settings: TtlCache::new(256),
        })
    }
}
