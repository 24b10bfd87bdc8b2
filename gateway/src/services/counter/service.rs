//! The state and dependencies of [`CounterService`].

use crate::services::context::Context;
use crate::services::notifications::NotificationService;
use crate::services::payments::PaymentService;
use crate::services::sales::SalesService;
use std::sync::Arc;
use vestibule_engine::{PaymentId, RequestId};

/// Counter sales and seat exchanges.
pub(crate) struct CounterService {
    pub(super) ctx: Arc<Context>,
    pub(super) notifications: Arc<NotificationService>,
    pub(super) sales: Arc<SalesService>,
    pub(super) payments: Arc<PaymentService>,
}

impl CounterService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        notifications: &Arc<NotificationService>,
        sales: &Arc<SalesService>,
        payments: &Arc<PaymentService>,
    ) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            notifications: Arc::clone(notifications),
            sales: Arc::clone(sales),
            payments: Arc::clone(payments),
        })
    }
}

/// Derives the id of a payment or payout from its request, so that a retry sends the same command.
pub(super) const fn payment_id_of(request: RequestId) -> PaymentId {
    PaymentId(request.0 as u64)
}
