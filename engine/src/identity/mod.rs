//! Identity and access. Shards store [accounts](Account), sale [gates](Gate) and [merged guests](PeopleCommand::Adopt).
//! The directory stores [teams](Team) with their [audit logs](AuditEntry), [signing keys](KeySet) and [erasure
//! tombstones](Erasure).
//!
//! Gateways verify passwords and signatures. The engine only enforces uniqueness and single use.
//!
//! The types are in `account`, `account_details`, `notice`, `eligibility`, `team` and `keys`. The state is in
//! `account_store` with `changes`, and in `roster` with `audit_log`, `restore` and `suppression`.

mod account;
mod account_details;
pub(crate) mod account_store;
mod audit_log;
pub(crate) mod changes;
mod eligibility;
mod keys;
mod notice;
pub(crate) mod restore;
pub(crate) mod roster;
pub(crate) mod suppression;
mod team;
#[cfg(test)]
pub(crate) mod tests;

pub use account::*;
pub use account_details::AccountDetails;
pub use eligibility::*;
pub use keys::*;
pub use notice::*;
pub use restore::{PausedActivity, RestoreStatus, UnmatchedPayment};
pub use suppression::Suppression;
pub use team::*;

#[doc(hidden)]
pub use crate::compat::identity::*;

use crate::{Refusal, Timestamp};
use serde::{Deserialize, Serialize};

/// The reason for an authentication or authorisation failure.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Denial {
    /// The password has changed since it was checked, or the code was used before.
    #[error("the password or the code is wrong")]
    Credentials,
    /// There is no such session.
    #[error("the session has ended")]
    SessionOver,
    /// Rate limited until the given time.
    #[error("there were too many tries")]
    TooOften(Timestamp),
    /// The address or login belongs to another account.
    #[error("another account has this address or sign-in")]
    Taken,
    /// The change would remove the account's last sign-in method.
    #[error("this is the only way to sign in")]
    LastWay,
    /// The change would leave the team without an admin.
    #[error("the last admin cannot leave: make somebody else an admin first")]
    LastAdmin,
    /// The invitation is for another address.
    #[error("the invitation is for another address")]
    OtherAddress,
    /// The organisation is closed.
    #[error("the organisation is closed")]
    Closed,
    /// The buyer does not meet the sale's requirements.
    #[error("this sale is not open to everybody")]
    NotEligible,
    /// The sale has no such invitation code.
    #[error("there is no such invitation code")]
    NoSuchCode,
    /// Another user has already qualified with this invitation code, email address or login.
    #[error("somebody else has used this for this sale")]
    Used,
    /// The person is in this queue under another id.
    #[error("this person has a place in this line already")]
    HasPlace,
}

impl From<Denial> for Refusal {
    fn from(denial: Denial) -> Self {
        Self::Denied(denial)
    }
}

/// A SHA-256 hash truncated to 128 bits, stored in place of a secret. See [`fingerprint`].
pub type Fingerprint = u128;

/// Hashes the parts and their lengths with SHA-256, and returns the first 16 bytes. This fingerprint is stored in place
/// of secrets and addresses.
pub fn fingerprint(parts: &[&[u8]]) -> Fingerprint {
    use sha2::Digest;
    let mut hash = sha2::Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    hash.finalize().iter().take(16).fold(0, |bits, &byte| bits << 8 | u128::from(byte))
}

/// Splits a 128-bit id into two row key parts.
pub(crate) fn split_u128(id: u128) -> [u64; 2] {
    [(id >> 64) as u64, id as u64]
}

pub(crate) fn join_u128([high, low]: [u64; 2]) -> u128 {
    u128::from(high) << 64 | u128::from(low)
}

/// Refuses a new item if there are already `max`.
pub(crate) fn check_capacity(what: &str, len: usize, max: usize) -> Result<(), Refusal> {
    if len < max { Ok(()) } else { Err(Refusal::AtCapacity { what: what.to_owned() }) }
}
