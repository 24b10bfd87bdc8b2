//! The state and dependencies of [`PassService`].

use crate::services::checkout::CheckoutService;
use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::payments::PaymentService;
use std::sync::Arc;

/// Pass transfers and returns.
pub(crate) struct PassService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) payments: Arc<PaymentService>,
    pub(super) checkout: Arc<CheckoutService>,
}

impl PassService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        payments: &Arc<PaymentService>,
        checkout: &Arc<CheckoutService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            payments: Arc::clone(payments),
            checkout: Arc::clone(checkout),
        })
    }
}
