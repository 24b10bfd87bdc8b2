//! The state and dependencies of [`RoomService`].

use super::renewal_cache::Renewals;
use super::room_cache::RoomCache;
use crate::services::context::Context;
use crate::services::queue::QueueService;
use std::sync::Arc;

/// Waiting rooms for outside sites: their settings, runs and visitors.
pub(crate) struct RoomService {
    pub(super) ctx: Arc<Context>,
    pub(super) queue: Arc<QueueService>,
    pub(super) cache: RoomCache,
    pub(super) renewals: Renewals,
}

impl RoomService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, queue: &Arc<QueueService>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            queue: Arc::clone(queue),
            cache: RoomCache::default(),
            renewals: Renewals::default(),
        })
    }
}
