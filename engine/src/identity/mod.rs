//! Who is who. Shards keep [accounts](Account), the [gates](Gate) of their sales, and who [was whom](PeopleCommand::Adopt). The
//! directory keeps the [teams](Team) of houses with their [log](Deed), the [keys](KeySet), and what was [erased](Erasure).
//!
//! The engine checks no password and no signature. Gateways do, and the engine decides what may happen only once.
//!
//! `account`, `entry`, `team`, `keys`: the vocabulary. `register` with `changes`, and `roster` with `deeds`: the state.

mod account;
mod changes;
mod audit_log;
mod eligibility;
mod keys;
pub(crate) mod account_store;
pub(crate) mod roster;
mod team;
#[cfg(test)]
pub(crate) mod tests;

pub use account::*;
pub use eligibility::*;
pub use keys::*;
pub use team::*;

#[doc(hidden)]
pub use crate::compat::identity::*;

use crate::{Refusal, Timestamp};
use serde::{Deserialize, Serialize};

/// Why somebody is turned away.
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
    /// The next try may be made then.
    #[error("there were too many tries")]
    TooOften(Timestamp),
    /// It belongs to another account.
    #[error("another account has this address or sign-in")]
    Taken,
    /// Nobody could sign in to the account any more.
    #[error("this is the only way to sign in")]
    LastWay,
    /// Nobody could look after the team any more.
    #[error("the last admin cannot leave: make somebody else an admin first")]
    LastAdmin,
    /// The invitation is for another address.
    #[error("the invitation is for another address")]
    OtherAddress,
    /// The organisation is closed.
    #[error("the organisation is closed")]
    Closed,
    /// The gate of the sale asks for something that was not shown.
    #[error("this sale is not open to everybody")]
    NotEligible,
    /// The sale has no such invitation code.
    #[error("there is no such invitation code")]
    NoSuchCode,
    /// Somebody else has entered with this code, address or sign-in.
    #[error("somebody else has used this for this sale")]
    Used,
    /// The person is in this line under another id.
    #[error("this person has a place in this line already")]
    HasPlace,
}

impl From<Denial> for Refusal {
    fn from(denial: Denial) -> Self {
        Self::Denied(denial)
    }
}

/// The first 16 bytes of SHA-256 over the parts, each with its length. Secrets and addresses are stored as this.
pub fn fingerprint(parts: &[&[u8]]) -> u128 {
    use sha2::Digest;
    let mut hash = sha2::Sha256::new();
    for part in parts {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part);
    }
    hash.finalize().iter().take(16).fold(0, |bits, &byte| bits << 8 | u128::from(byte))
}

/// The two key numbers of a 128-bit id.
pub(crate) fn split_u128(id: u128) -> [u64; 2] {
    [(id >> 64) as u64, id as u64]
}

pub(crate) fn join_u128([high, low]: [u64; 2]) -> u128 {
    u128::from(high) << 64 | u128::from(low)
}

/// Refuses one more if there are `max` already.
pub(crate) fn check_capacity(what: &str, len: usize, max: usize) -> Result<(), Refusal> {
    if len < max { Ok(()) } else { Err(Refusal::AtCapacity { what: what.to_owned() }) }
}
