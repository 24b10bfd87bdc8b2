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
mod audit;
mod entry;
mod factors;
mod houses;
mod identify;
mod logins;
mod oauth;
mod privacy;
mod sessions;
mod steps;
mod team;

pub(crate) use api_keys::{KeyId, NewKey};
pub(crate) use entry::Shown;
pub(crate) use factors::{Assertion, Attestation, FactorName};
pub(crate) use houses::HouseRow;
pub(crate) use privacy::{erasure_line, erasures_in};
pub(crate) use sessions::{Arrival, Entered};
pub(crate) use team::Invited;
