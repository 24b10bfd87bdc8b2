//! The state and dependencies of [`PaymentService`].

use super::provider_state::PaymentProviderState;
use super::restore_state::RestoreState;
use crate::services::context::Context;
use crate::services::context::signal_keys::SignalKeys;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// The maximum number of concurrent background payment tasks.
const PAYMENT_TASKS_MAX: usize = 1_024;

/// Payments and refunds through providers, and their reconciliation.
pub(crate) struct PaymentService {
    pub(super) ctx: Arc<Context>,
    /// Limits concurrent background payment tasks.
    pub(super) payment_task_permits: Arc<Semaphore>,
    pub(super) providers: PaymentProviderState,
    pub(super) signal_keys: SignalKeys,
    pub(crate) restore: RestoreState,
}

impl PaymentService {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            payment_task_permits: Arc::new(Semaphore::new(PAYMENT_TASKS_MAX)),
            providers: PaymentProviderState::default(),
            signal_keys: SignalKeys::new(ctx),
            restore: RestoreState::new(ctx),
        })
    }
}
