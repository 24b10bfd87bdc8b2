//! The state and dependencies of [`PricingService`].

use crate::services::context::Context;
use std::sync::Arc;

/// Ticket types and promo codes.
pub(crate) struct PricingService {
    pub(super) ctx: Arc<Context>,
}

impl PricingService {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx) })
    }
}
