//! Which provider takes the money of which house.

use crate::Provider;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::OrganisationId;

/// A provider under a name. Transactions keep the name, so it stays with the account for good.
#[derive(Clone)]
pub struct Account {
    /// The way of its transactions, and the last part of the address for its notices.
    pub name: String,
    /// Who is asked.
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
    /// One account for all houses.
    pub fn only(name: &str, provider: Arc<dyn Provider>) -> Self {
        let mut accounts = Self::default();
        accounts.add(name, provider, None);
        accounts
    }

    /// Adds the account of these houses; with `None`, of all that have no other. With an empty list it takes no new
    /// payments, and still refunds its old ones.
    pub fn add(&mut self, name: &str, provider: Arc<dyn Provider>, organisations: Option<&[OrganisationId]>) {
        self.by_name.insert(name.to_owned(), Account { name: name.to_owned(), provider });
        match organisations {
            Some(organisations) => self.by_organisation.extend(organisations.iter().map(|&organisation| (organisation, name.to_owned()))),
            None => self.default_account = Some(name.to_owned()),
        }
    }

    /// The account with this name.
    pub fn named(&self, name: &str) -> Option<&Account> {
        self.by_name.get(name)
    }

    /// The account that takes new payments for this house.
    pub fn of_organisation(&self, organisation: OrganisationId) -> Option<&Account> {
        self.named(self.by_organisation.get(&organisation).or(self.default_account.as_ref())?)
    }

    /// The names of all accounts.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.by_name.keys().map(String::as_str)
    }

    /// Whether every house has an account.
    pub fn serves_all(&self) -> bool {
        self.default_account.is_some()
    }
}
