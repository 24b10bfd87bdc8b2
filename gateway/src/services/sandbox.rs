//! The sandbox at this gateway. Its state is the memos of its transactions, so every gateway finds it.

use super::state::Desk;
use crate::common::error::Fault;
use std::sync::{Arc, Weak};
use std::time::Duration;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{Dealings, Money, OrderId, PaymentId, ShardCommand, SwapMemo, Timestamp};
use vestibule_payments::sandbox::{Choice, NAME, Sandbox, Shelf, named_by};
use vestibule_payments::{Accounts, Asked, Notice, ProviderError, Status};

/// The desk, as the sandbox sees it. The desk owns the sandbox.
struct DeskShelf {
    desk: Weak<Desk>,
    clock: Arc<dyn Clock>,
}

/// A payment on the page of the sandbox.
pub(crate) struct TestPayment {
    pub(crate) order: OrderId,
    pub(crate) payment: PaymentId,
    pub(crate) amount: Money,
    pub(crate) status: Status,
}

fn unanswered(fault: Fault) -> ProviderError {
    ProviderError::NoAnswer(fault.to_string())
}

impl DeskShelf {
    fn desk(&self) -> Result<Arc<Desk>, ProviderError> {
        self.desk.upgrade().ok_or_else(|| ProviderError::NoAnswer("the gateway has stopped".to_owned()))
    }
}

impl Shelf for DeskShelf {
    fn now(&self) -> Timestamp {
        self.clock.now()
    }

    fn read(&self, order: OrderId) -> Asked<'_, Dealings> {
        Box::pin(async move {
            match self.desk()?.money_of(order).await {
                // Groups that are being upgraded have no transactions yet.
                Err(fault) if fault.is_absence() || fault.code() == vestibule_api::Code::Upgrading => {
                    Ok(Dealings::default())
                }
                view => Ok(view.map_err(unanswered)?.dealings),
            }
        })
    }

    fn write(&self, order: OrderId, id: PaymentId, memo: String) -> Asked<'_, String> {
        Box::pin(async move {
            let swap = ShardCommand::SwapMemo(SwapMemo { order, id, from: String::new(), to: memo });
            Ok(self.desk()?.transact(order, swap).await.map_err(unanswered)?.memo)
        })
    }

    fn notify(&self, notice: Notice, after: Duration) {
        let Ok(desk) = self.desk() else { return };
        let Some(account) = desk.account_named(NAME) else { return };
        Arc::clone(&desk).follow_up(async move {
            tokio::time::sleep(after).await;
            desk.metrics.notice(NAME, true);
            // A notice that fails is one that never came.
            let _ = desk.look_again(&account, notice).await;
        });
    }
}

impl Desk {
    /// Adds the sandbox to these accounts, for the houses that have none.
    pub(crate) fn add_sandbox(self: &Arc<Self>, accounts: &mut Accounts) {
        let shelf = DeskShelf { desk: Arc::downgrade(self), clock: Arc::clone(&self.clock) };
        let sandbox = Arc::new(Sandbox::new(Arc::new(shelf)));
        accounts.add(NAME, sandbox.clone(), accounts.serves_all().then_some(&[]));
        *self.providers.sandbox.write() = Some(sandbox);
    }

    /// A payment of the sandbox, after a choice on its page if one is given. Whoever has its reference may make it.
    pub(crate) async fn test_payment(&self, reference: &str, choice: Option<Choice>) -> Result<TestPayment, Fault> {
        let sandbox = self.providers.sandbox.read().clone();
        let (sandbox, (order, payment)) = sandbox.zip(named_by(reference)).ok_or(Fault::NoSuchAccount)?;
        let found =
            sandbox.visit(order, payment, choice).await.map_err(|error| Fault::Unavailable(error.to_string()))?;
        let (amount, status) = found.ok_or(Fault::NoSuchAccount)?;
        Ok(TestPayment { order, payment, amount, status })
    }
}
