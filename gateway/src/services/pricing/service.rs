//! The state and dependencies of [`PricingService`].

use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use std::sync::Arc;
use vestibule_engine::{Level, RequestId, ShardCommand};

/// The first level with ticket types and promo codes.
const LEVEL_MIN: Level = 4;

/// Ticket types and promo codes.
pub(crate) struct PricingService {
    pub(super) ctx: Arc<Context>,
}

impl PricingService {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx) })
    }

    /// Whether the cluster's level has ticket types and promo codes.
    pub(crate) async fn is_available(&self) -> Result<bool, ServiceError> {
        Ok(self.ctx.cluster.level().await? >= Some(LEVEL_MIN))
    }

    /// Sends a command that changes a showtime's pricing options.
    pub(super) async fn change(
        &self,
        showtime: &Showtime,
        request: RequestId,
        command: ShardCommand,
    ) -> Result<WriteResult<()>, ServiceError> {
        let applied = self.ctx.cluster.shard(showtime.group(), request, command).await;
        showtime.invalidate_pricing();
        applied?.into_write_result(None, |_| Ok(()))
    }
}
