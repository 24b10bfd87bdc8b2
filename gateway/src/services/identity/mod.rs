//! Who is who.
//!
//! | For | Modules |
//! |---|---|
//! | every request | `identify` |
//! | buyers | `sessions`, `account`, `factors`, `logins` at other services, `entry` to a sale |
//! | houses | `team`, `api_keys`, `oauth`, `audit`, `privacy` |
//! | operators | `houses` |
//!
//! `steps` has what they share.

mod account;
mod api_keys;
mod audit_log;
mod entry_gate;
mod second_factors;
mod organisations;
mod authentication;
mod external_logins;
mod oauth;
mod privacy;
mod sessions;
mod account_store;
mod team;

pub(crate) use api_keys::{KeyId, ApiKeyParams};
pub(crate) use entry_gate::GateProofs;
pub(crate) use second_factors::{Assertion, Attestation, SecondFactorId};
pub(crate) use organisations::OrganisationRow;
pub(crate) use privacy::{format_tombstone, parse_tombstones};
pub(crate) use sessions::{SignInContext, IssuedSession};
pub(crate) use team::VerifiedInvitation;
