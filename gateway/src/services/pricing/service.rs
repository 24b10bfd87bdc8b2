//! The state and dependencies of [`PricingService`].

use crate::cache::Showtime;
use crate::common::error::ServiceError;
use crate::services::context::Context;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use std::sync::Arc;
use vestibule_engine::{RequestId, ShardCommand};

/// Ticket types and promo codes.
pub(crate) struct PricingService {
    pub(super) ctx: Arc<Context>,
}

impl PricingService {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx) })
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
