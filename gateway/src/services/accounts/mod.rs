//! User accounts: profile, second factors, single sign-on and erasure.

mod account;
pub(super) mod address_records;
mod external_logins;
pub(super) mod privacy;
pub(super) mod second_factors;
mod service;

pub(crate) use service::AccountService;
