//! The state and dependencies of [`CheckoutService`].

use super::promo_attempts::PromoAttempts;
use crate::services::context::Context;
use crate::services::inventory::InventoryService;
use crate::services::notifications::NotificationService;
use crate::services::payments::PaymentService;
use crate::services::queue::QueueService;
use crate::services::sales::SalesService;
use crate::services::sessions::SessionService;
use std::sync::Arc;

/// Holds, orders and tickets.
pub(crate) struct CheckoutService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sessions: Arc<SessionService>,
    pub(super) queue: Arc<QueueService>,
    pub(super) sales: Arc<SalesService>,
    pub(super) inventory: Arc<InventoryService>,
    pub(super) payments: Arc<PaymentService>,
    pub(super) promo_attempts: PromoAttempts,
}

impl CheckoutService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sessions: &Arc<SessionService>,
        queue: &Arc<QueueService>,
        sales: &Arc<SalesService>,
        inventory: &Arc<InventoryService>,
        payments: &Arc<PaymentService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sessions: Arc::clone(sessions),
            queue: Arc::clone(queue),
            sales: Arc::clone(sales),
            inventory: Arc::clone(inventory),
            payments: Arc::clone(payments),
            promo_attempts: PromoAttempts::default(),
        })
    }
}
