//! The state and dependencies of [`BankTransferService`].

use crate::services::context::Context;
use crate::services::payments::PaymentService;
use std::sync::Arc;

/// Bank transfers, manual transactions and bank statements.
pub(crate) struct BankTransferService {
    pub(super) ctx: Arc<Context>,
    pub(super) payments: Arc<PaymentService>,
}

impl BankTransferService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, payments: &Arc<PaymentService>) -> Arc<Self> {
        Arc::new(Self { ctx: Arc::clone(ctx), payments: Arc::clone(payments) })
    }
}
