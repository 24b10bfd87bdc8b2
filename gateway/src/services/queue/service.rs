//! The state and dependencies of [`QueueService`].

use crate::common::ttl_cache::TtlCache;
use crate::presence::Presence;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::sessions::SessionService;
use std::sync::Arc;
use vestibule_engine::{GateView, ShowtimeId};

/// The waiting room: entry gates, joining, draws and admission.
pub(crate) struct QueueService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
    pub(crate) presence: Arc<Presence>,
    pub(super) gates: TtlCache<ShowtimeId, GateView>,
}

impl QueueService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
            presence: Arc::default(),
            gates: TtlCache::new(1_024),
        })
    }
}
