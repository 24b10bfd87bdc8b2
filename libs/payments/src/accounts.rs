//! Maps organisations to payment provider accounts.

use crate::Provider;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::OrganisationId;

/// A named provider account. Transactions store the name, so it must never change.
#[derive(Clone)]
pub struct Account {
    /// The account's name. Transactions store it in their `way` (payment account) field, and it is the last segment of
    /// the webhook URL.
    pub name: String,
    /// The provider's client.
    pub provider: Arc<dyn Provider>,
}

/// All accounts of a deployment.
#[derive(Clone, Default)]
pub struct Accounts {
    by_name: BTreeMap<String, Account>,
    by_organisation: BTreeMap<OrganisationId, String>,
    default_account: Option<String>,
}

impl Accounts {
    /// Uses one account for all organisations.
    pub fn only(name: &str, provider: Arc<dyn Provider>) -> Self {
        let mut accounts = Self::default();
        accounts.add(name, provider, None);
        accounts
    }

    /// Adds an account for these organisations. `None` makes it the default account. With an empty list, the account
    /// takes no new payments but still refunds its old ones.
    pub fn add(&mut self, name: &str, provider: Arc<dyn Provider>, organisations: Option<&[OrganisationId]>) {
        self.by_name.insert(name.to_owned(), Account { name: name.to_owned(), provider });
        match organisations {
            Some(organisations) => {
                self.by_organisation.extend(organisations.iter().map(|&organisation| (organisation, name.to_owned())))
            }
            None => self.default_account = Some(name.to_owned()),
        }
    }

    /// The account with this name.
    pub fn named(&self, name: &str) -> Option<&Account> {
        self.by_name.get(name)
    }

    /// The account that takes new payments for this organisation.
    pub fn of_organisation(&self, organisation: OrganisationId) -> Option<&Account> {
        self.named(self.by_organisation.get(&organisation).or(self.default_account.as_ref())?)
    }

    /// The names of all accounts.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.by_name.keys().map(String::as_str)
    }

    /// Whether there is a default account, so that every organisation has one.
    pub fn serves_all(&self) -> bool {
        self.default_account.is_some()
    }
}
