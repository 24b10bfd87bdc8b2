//! The state and dependencies of [`SalesService`].

use crate::services::context::Context;
use crate::services::pricing::PricingService;
use crate::services::queue::QueueService;
use std::sync::Arc;

/// Preparing, publishing and changing sales.
pub(crate) struct SalesService {
    pub(super) ctx: Arc<Context>,
    pub(super) queue: Arc<QueueService>,
    pub(super) pricing: Arc<PricingService>,
}

impl SalesService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        queue: &Arc<QueueService>,
        pricing: &Arc<PricingService>,
    ) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx), queue: Arc::clone(queue), pricing: Arc::clone(pricing) })
    }
}
