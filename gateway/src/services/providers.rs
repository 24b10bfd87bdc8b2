//! The accounts at payment providers, and what all calls to them have in common.

use super::state::Desk;
use crate::common::error::{Fault, no_such_order};
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    MoneyView, NoteTransaction, OrderId, OrganisationId, Outcome, PaymentId, RequestId, ShardCommand, Transaction,
};
use vestibule_payments::{Abilities, Account, Accounts, Asked, Payment, ProviderError};

/// A payment as its provider knows it.
pub(super) fn payment_of(view: &MoneyView, id: PaymentId) -> Payment {
    let known = view.dealings.get(id);
    let (reference, charge) = known.map(|it| (it.reference.clone(), it.charge.clone())).unwrap_or_default();
    Payment { order: view.order.order, id, amount: known.map_or(view.order.total, |it| it.amount), reference, charge }
}

impl Desk {
    pub(crate) fn set_accounts(&self, accounts: Accounts) {
        accounts.names().for_each(|name| self.metrics.add_account(name));
        *self.providers.accounts.write() = accounts;
    }

    /// The account that takes the money of a house.
    pub(super) fn account_of(&self, house: OrganisationId) -> Option<Account> {
        self.providers.accounts.read().of_house(house).cloned()
    }

    /// The name of that account.
    pub(crate) fn account_name_of(&self, house: OrganisationId) -> Option<String> {
        self.account_of(house).map(|account| account.name)
    }

    pub(super) fn account_named(&self, name: &str) -> Option<Account> {
        self.providers.accounts.read().named(name).cloned()
    }

    pub(super) fn serves_all_houses(&self) -> bool {
        self.providers.accounts.read().serves_all()
    }

    /// What the provider of a house can do. Without one: nothing.
    pub(crate) fn abilities_of(&self, house: OrganisationId) -> Abilities {
        self.account_of(house).map(|account| account.provider.abilities()).unwrap_or_default()
    }

    /// The account of a payment. One without a transaction was charged by its token, before groups kept any.
    pub(super) fn account_for(&self, house: OrganisationId, known: Option<&Transaction>) -> Option<Account> {
        match known {
            Some(known) => self.account_named(&known.way),
            None => self.account_of(house).filter(|account| account.provider.abilities().takes_tokens),
        }
    }

    /// Waits for the answer of a provider, and counts what goes wrong.
    pub(super) async fn hear<T>(
        &self,
        account: &Account,
        patience: Duration,
        asked: Asked<'_, T>,
    ) -> Result<T, ProviderError> {
        let late = || ProviderError::NoAnswer(format!("{patience:?} are over"));
        let error = match tokio::time::timeout(patience, asked).await.unwrap_or_else(|_| Err(late())) {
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
        self.metrics.provider_error(&account.name, outcome);
        if self.providers.may_warn() {
            tracing::warn!(account = account.name, %error, "a call to a payment provider has failed");
        }
        Err(error)
    }

    /// An order with its transactions, as of now.
    pub(super) async fn money_of(&self, id: OrderId) -> Result<MoneyView, Fault> {
        self.mirror.check_group(id.group(), no_such_order).await?;
        Ok(*self.cluster.money(id).await?.ok_or_else(no_such_order)?)
    }

    pub(super) async fn house_of(&self, view: &MoneyView) -> Result<OrganisationId, Fault> {
        Ok(self.mirror.showtime(view.order.showtime).await?.info.organisation)
    }

    /// Sends a command that answers with a transaction. It gets a fresh request id: a remembered answer may be out of date.
    pub(super) async fn transact(&self, order: OrderId, command: ShardCommand) -> Result<Transaction, Fault> {
        match self.cluster.shard(order.group(), RequestId(self.ids.draw()), command).await?.outcome()? {
            Outcome::Transacted { transaction } => Ok(*transaction),
            other => Err(crate::common::error::unexpected(&other)),
        }
    }

    pub(super) async fn note(&self, note: NoteTransaction) -> Result<Transaction, Fault> {
        self.transact(note.order, ShardCommand::NoteTransaction(note)).await
    }

    /// Does work for which no request waits. If there is too much of it, it is left to the reconciler.
    pub(super) fn follow_up(&self, work: impl Future<Output = ()> + Send + 'static) {
        if let Ok(permit) = Arc::clone(&self.retries).try_acquire_owned() {
            tokio::spawn(async move {
                work.await;
                drop(permit);
            });
        }
    }
}
