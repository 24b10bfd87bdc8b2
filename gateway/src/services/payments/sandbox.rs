//! The sandbox payment provider. Its state is stored in transaction memos, so all gateways share it.

use super::service::PaymentService;
use crate::common::error::ServiceError;
use std::sync::{Arc, Weak};
use std::time::Duration;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{
    CompareAndSwapMemo, Money, OrderId, OrganisationId, PaymentHistory, PaymentId, ShardCommand, Timestamp,
};
use vestibule_payments::sandbox::{Choice, NAME, Sandbox, SandboxStore, parse_reference};
use vestibule_payments::{Accounts, ProviderError, ProviderFuture, Status, WebhookEvent};

/// The sandbox's storage backend. It holds a weak reference to the sandbox's owner to avoid a cycle.
struct ClusterSandboxStore {
    service: Weak<PaymentService>,
    clock: Arc<dyn Clock>,
}

/// A payment on the page of the sandbox.
pub(crate) struct SandboxPagePayment {
    pub(crate) order: OrderId,
    pub(crate) payment: PaymentId,
    pub(crate) amount: Money,
    pub(crate) status: Status,
}

fn to_provider_error(error: ServiceError) -> ProviderError {
    ProviderError::NoAnswer(error.to_string())
}

impl ClusterSandboxStore {
    fn service(&self) -> Result<Arc<PaymentService>, ProviderError> {
        self.service.upgrade().ok_or_else(|| ProviderError::NoAnswer("the gateway has stopped".to_owned()))
    }
}

impl SandboxStore for ClusterSandboxStore {
    fn now(&self) -> Timestamp {
        self.clock.now()
    }

    fn read(&self, order: OrderId) -> ProviderFuture<'_, PaymentHistory> {
        Box::pin(async move {
            match self.service()?.get_order_transactions(order).await {
                Err(error) if error.is_not_found() => Ok(PaymentHistory::default()),
                view => Ok(view.map_err(to_provider_error)?.payment_history),
            }
        })
    }

    fn write(&self, order: OrderId, id: PaymentId, memo: String) -> ProviderFuture<'_, String> {
        Box::pin(async move {
            let swap =
                ShardCommand::CompareAndSwapMemo(CompareAndSwapMemo { order, id, from: String::new(), to: memo });
            Ok(self.service()?.send_transaction_command(order, swap).await.map_err(to_provider_error)?.memo)
        })
    }

    fn notify(&self, notice: WebhookEvent, after: Duration) {
        let Ok(service) = self.service() else { return };
        let Some(account) = service.payment_account_by_name(NAME) else { return };
        Arc::clone(&service).spawn_payment_task(async move {
            tokio::time::sleep(after).await;
            service.ctx.metrics.record_provider_webhook(NAME, true);
            // A failure is treated like a lost webhook.
            let _ = service.poll_after_webhook(&account, notice, Default::default()).await;
        });
    }
}

impl PaymentService {
    /// Adds the sandbox for the organisations in `only`, or else for all that have no payment account.
    pub(crate) fn add_sandbox(self: &Arc<Self>, accounts: &mut Accounts, only: Option<&[OrganisationId]>) {
        let store = ClusterSandboxStore { service: Arc::downgrade(self), clock: Arc::clone(&self.ctx.clock) };
        let sandbox = Arc::new(Sandbox::new(Arc::new(store)));
        accounts.add(NAME, sandbox.clone(), only.or(accounts.serves_all().then_some(&[])));
        *self.providers.sandbox.write() = Some(sandbox);
    }

    /// Returns a sandbox payment, after applying `choice` if given. The reference is the only authorisation required.
    pub(crate) async fn visit_sandbox_payment(
        &self,
        reference: &str,
        choice: Option<Choice>,
    ) -> Result<SandboxPagePayment, ServiceError> {
        let sandbox = self.providers.sandbox.read().clone();
        let (sandbox, (order, payment)) = sandbox.zip(parse_reference(reference)).ok_or(ServiceError::NoSuchAccount)?;
        let found = sandbox
            .visit(order, payment, choice)
            .await
            .map_err(|error| ServiceError::Unavailable(error.to_string()))?;
        let (amount, status) = found.ok_or(ServiceError::NoSuchAccount)?;
        Ok(SandboxPagePayment { order, payment, amount, status })
    }
}
