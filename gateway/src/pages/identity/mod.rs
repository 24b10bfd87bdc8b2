//! The pages about people.
//!
//! | For | Modules |
//! |---|---|
//! | buyers | `sign_in`, `links` from mails, `factors`, `account`, `others`: other services and programs |
//! | staff | `work`: the way into a house; `team` with keys and privacy; `log` |
//! | both | `entry`: who may take part in a sale |
//! | operators | `organisations` |
//!
//! `sheet` has what they share. A form that makes a secret answers with a page, and not with a redirect: no address may show a
//! secret twice.

pub(super) mod account;
pub(super) mod entry;
pub(super) mod two_factor;
pub(super) mod email_links;
pub(super) mod audit_log;
pub(super) mod organisations;
pub(super) mod sso;
mod shared;
pub(super) mod sign_in;
pub(super) mod team;
pub(super) mod staff_access;
