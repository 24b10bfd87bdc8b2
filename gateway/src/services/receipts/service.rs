//! The state and dependencies of [`ReceiptService`].

use crate::services::back_office::BackOfficeService;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use std::sync::Arc;

/// How many groups, events, showtimes or orders are queried concurrently.
pub(super) const CONCURRENCY: usize = 16;

/// Tax settings, receipts, credit notes and invoices.
pub(crate) struct ReceiptService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) back_office: Arc<BackOfficeService>,
}

impl ReceiptService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        back_office: &Arc<BackOfficeService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            back_office: Arc::clone(back_office),
        })
    }
}
