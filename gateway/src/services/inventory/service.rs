//! The state and dependencies of [`InventoryService`].

use crate::services::context::Context;
use crate::services::sales::SalesService;
use std::sync::Arc;

/// Blocked seats, standing areas and sales channels.
pub(crate) struct InventoryService {
    pub(super) ctx: Arc<Context>,
    pub(super) sales: Arc<SalesService>,
}

impl InventoryService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, sales: &Arc<SalesService>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx), sales: Arc::clone(sales) })
    }
}
