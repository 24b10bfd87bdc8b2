//! Payment provider accounts, and helpers shared by all provider calls.

use super::service::PaymentService;
use crate::common::error::{ServiceError, no_such_order};
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    MoneyView, NoteTransaction, OrderId, OrganisationId, Outcome, PaymentId, RequestId, ShardCommand, Transaction,
    TransactionKind, order_part,
};
use vestibule_payments::direct::{Direct, Sandbox};
use vestibule_payments::{Account, Accounts, Capabilities, Payment, ProviderError, ProviderFuture};
use vestibule_trace::{Span, SpanKind};

/// No configured account can have this name, because it has an underscore.
const REHEARSAL_ACCOUNT: &str = "_rehearsal";

/// The account of all rehearsals, whatever the configuration. It takes the sandbox's test cards and moves no money.
fn rehearsal_account() -> Account {
    Account { name: REHEARSAL_ACCOUNT.to_owned(), provider: Arc::new(Direct(Arc::new(Sandbox))) }
}

/// Describes a payment for a provider call.
pub(super) fn provider_payment(view: &MoneyView, id: PaymentId) -> Payment {
    let known = view.payment_history.get(id);
    let (reference, charge) = known.map(|it| (it.reference.clone(), it.charge.clone())).unwrap_or_default();
    Payment { order: view.order.order, id, amount: known.map_or(view.order.total, |it| it.amount), reference, charge }
}

/// An order's payment with this payment id or charge id at the provider.
pub(super) fn find_payment<'a>(view: &'a MoneyView, account: &Account, reference: &str) -> Option<&'a Transaction> {
    view.payment_history.transactions.iter().find(|it| {
        it.kind == TransactionKind::Payment
            && it.payment_method == account.name
            && [&*it.reference, &*it.charge].contains(&reference)
    })
}

impl PaymentService {
    pub(crate) fn set_payment_accounts(&self, accounts: Accounts) {
        accounts.names().for_each(|name| self.ctx.metrics.add_account(name));
        *self.providers.accounts.write() = accounts;
    }

    /// The provider account that receives an organisation's payments.
    pub(super) fn payment_account(&self, organisation: OrganisationId) -> Option<Account> {
        if organisation == OrganisationId::REHEARSAL {
            return Some(rehearsal_account());
        }
        self.providers.accounts.read().of_organisation(organisation).cloned()
    }

    pub(crate) fn payment_account_name(&self, organisation: OrganisationId) -> Option<String> {
        self.payment_account(organisation).map(|account| account.name)
    }

    pub(super) fn payment_account_by_name(&self, name: &str) -> Option<Account> {
        if name == REHEARSAL_ACCOUNT {
            return Some(rehearsal_account());
        }
        self.providers.accounts.read().named(name).cloned()
    }

    pub(super) fn has_default_payment_account(&self) -> bool {
        self.providers.accounts.read().serves_all()
    }

    /// The capabilities of an organisation's provider. All are off if it has no provider.
    pub(crate) fn provider_capabilities(&self, organisation: OrganisationId) -> Capabilities {
        self.payment_account(organisation).map(|account| account.provider.abilities()).unwrap_or_default()
    }

    /// The provider account of a payment. A payment without a transaction is a card token charge that predates stored
    /// transactions.
    pub(super) fn payment_account_for_transaction(
        &self,
        organisation: OrganisationId,
        known: Option<&Transaction>,
    ) -> Option<Account> {
        match known {
            Some(known) => self.payment_account_by_name(&known.payment_method),
            None => self.payment_account(organisation).filter(|account| account.provider.abilities().takes_tokens),
        }
    }

    /// Awaits a provider call with a timeout, and records errors in the metrics and the log.
    pub(super) async fn await_provider<T>(
        &self,
        account: &Account,
        timeout: Duration,
        call: ProviderFuture<'_, T>,
    ) -> Result<T, ProviderError> {
        let late = || ProviderError::NoAnswer(format!("timed out after {timeout:?}"));
        let mut span = Span::child("payment provider call", SpanKind::Client);
        span.set_text("vestibule.payment.account", &account.name);
        let result = tokio::time::timeout(timeout, call).await.unwrap_or_else(|_| Err(late()));
        self.update_breaker(account, result.as_ref().err());
        let error = match result {
            Ok(answer) => return Ok(answer),
            Err(error) => error,
        };
        let outcome = match error {
            ProviderError::UnknownCard | ProviderError::ByHand | ProviderError::TooSoon => return Err(error),
            ProviderError::NoAnswer(_) => "silent",
            ProviderError::Busy => "limited",
            ProviderError::BadKey(_) => "key",
            ProviderError::Refused(_) | ProviderError::BadAmount(_) => "refused",
        };
        span.fail(outcome);
        self.ctx.metrics.provider_error(&account.name, outcome);
        if self.providers.may_warn() {
            tracing::warn!(
                event = "provider_call_failed",
                account = account.name,
                %error,
                "payment provider call failed"
            );
        }
        Err(error)
    }

    fn update_breaker(&self, account: &Account, error: Option<&ProviderError>) {
        match self.providers.limits(&account.name).record_call(error) {
            Some(true) => {
                tracing::warn!(
                    event = "provider_breaker_opened",
                    account = account.name,
                    "circuit breaker opened: the provider does not answer"
                )
            }
            Some(false) => {
                tracing::info!(event = "provider_breaker_closed", account = account.name, "circuit breaker closed")
            }
            None => {}
        }
    }

    /// An order with its transactions, from a linearizable read.
    pub(in crate::services) async fn get_order_transactions(&self, id: OrderId) -> Result<MoneyView, ServiceError> {
        self.ctx.cache.check_group(id.group(), no_such_order).await?;
        Ok(*self.ctx.cluster.order(id, order_part::Payments).await?.ok_or_else(no_such_order)?)
    }

    /// Sends a command that returns a transaction. It uses a new request id, because a replayed response could be
    /// stale.
    pub(super) async fn send_transaction_command(
        &self,
        order: OrderId,
        command: ShardCommand,
    ) -> Result<Transaction, ServiceError> {
        match self.ctx.cluster.shard(order.group(), RequestId(self.ctx.ids.draw()), command).await?.outcome()? {
            Outcome::Transacted { transaction } => Ok(*transaction),
            other => Err(crate::common::error::unexpected(&other)),
        }
    }

    pub(super) async fn update_transaction(&self, note: NoteTransaction) -> Result<Transaction, ServiceError> {
        self.send_transaction_command(note.order, ShardCommand::NoteTransaction(note)).await
    }

    /// Spawns background payment work. At the concurrency limit, the work is dropped and left to the reconciler.
    pub(super) fn spawn_payment_task(&self, work: impl Future<Output = ()> + Send + 'static) {
        if let Ok(permit) = Arc::clone(&self.payment_task_permits).try_acquire_owned() {
            let work = vestibule_trace::inherit(work);
            tokio::spawn(async move {
                work.await;
                drop(permit);
            });
        }
    }
}
