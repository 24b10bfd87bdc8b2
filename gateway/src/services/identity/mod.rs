//! Identity and access management.
//!
//! | For | Modules |
//! |---|---|
//! | every request | `authentication` |
//! | buyers | `sessions`, `account`, `second_factors`, `external_logins`, `entry_gate` |
//! | organisations | `team`, `api_keys`, `oauth`, `audit_log`, `privacy` |
//! | operators | `organisations` |
//!
//! `account_store` contains the shared helpers.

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
