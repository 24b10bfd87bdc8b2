//! Tests of `services/accounts`, through the API and the pages.

mod account_emails;
mod account_recovery;
mod email_addresses;
mod identity_pages;
mod privacy;
mod sessions;
mod sign_in_limits;
mod sso;
mod sso_providers;
