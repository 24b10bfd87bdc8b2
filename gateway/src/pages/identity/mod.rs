//! Pages for authentication, accounts and teams.
//!
//! | For | Modules |
//! |---|---|
//! | buyers | `sign_in`, `email_links`, `two_factor`, `account`, `sso`, `find_tickets`, `unsubscribe` |
//! | staff | `staff_access`, `team` (with API keys and privacy), `audit_log` |
//! | both | `entry`: who may take part in a sale, with `confirm_codes` |
//! | operators | `organisations` |
//!
//! `shared` has their helpers. A form that creates a secret responds with a page instead of a redirect, so that no URL
//! can show the secret again.

pub(super) mod access_codes;
pub(super) mod account;
pub(super) mod audit_log;
mod confirm_codes;
pub(super) mod email_links;
pub(super) mod entry;
pub(super) mod find_tickets;
pub(super) mod organisations;
mod shared;
pub(super) mod sign_in;
pub(super) mod sso;
pub(super) mod staff_access;
pub(super) mod team;
pub(super) mod two_factor;
pub(super) mod unsubscribe;
