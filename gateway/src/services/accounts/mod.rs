//! User accounts: profile, second factors, single sign-on and erasure.

mod account;
pub(super) mod address_records;
mod credit_erasure;
mod external_logins;
mod factor_reset;
pub(super) mod privacy;
pub(super) mod second_factors;
mod service;
mod ticket_links;

pub(crate) use external_logins::SsoService;
pub(crate) use service::AccountService;
