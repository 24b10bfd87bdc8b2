//! The state and dependencies of [`BackOfficeService`].

use crate::services::context::Context;
use crate::services::payments::PaymentService;
use crate::services::sales::SalesService;
use std::sync::Arc;

/// Order search, reports and the ledger.
pub(crate) struct BackOfficeService {
    pub(super) ctx: Arc<Context>,
    pub(super) sales: Arc<SalesService>,
    pub(super) payments: Arc<PaymentService>,
}

impl BackOfficeService {
    pub(in crate::services) fn new(
        ctx: &Arc<Context>,
        sales: &Arc<SalesService>,
        payments: &Arc<PaymentService>,
    ) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx), sales: Arc::clone(sales), payments: Arc::clone(payments) })
    }
}
