//! The facts about an account that were added at level 4. They have their own table, because a released record is
//! never extended.

use crate::{Account, AccountChange, ExactAddress, Timestamp, fingerprint};
use serde::{Deserialize, Serialize};

/// The maximum length of a WebAuthn credential id, in bytes.
pub(crate) const CREDENTIAL_ID_LEN_MAX: usize = 1_023;
/// The number of former addresses that an account remembers. The oldest is dropped first.
const FORMER_ADDRESSES_MAX: usize = 10;

/// An account's credential ids and former addresses.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountDetails {
    /// The credential ids of the account's passkeys, except those that were added below level 4.
    pub credential_ids: Vec<Vec<u8>>,
    /// Confirmed addresses that the account gave up, and when. Tickets that an address received until then stay with
    /// the account.
    pub former_addresses: Vec<(ExactAddress, Timestamp)>,
}

impl AccountDetails {
    /// Follows a successful change of `account`. `confirmed_before` is its confirmed address before the change.
    pub(crate) fn update(
        &mut self,
        change: &AccountChange,
        confirmed_before: Option<&str>,
        account: &Account,
        now: Timestamp,
    ) {
        match (change, confirmed_before.map(ExactAddress::of_confirmed)) {
            (AccountChange::SetCredentialId(id), _) if !self.credential_ids.contains(id) => {
                self.credential_ids.push(id.clone());
            }
            (AccountChange::TakeAddress(..), Some(former)) => {
                self.former_addresses.retain(|(address, _)| *address != former);
                self.former_addresses.push((former, now));
                self.former_addresses.drain(..self.former_addresses.len().saturating_sub(FORMER_ADDRESSES_MAX));
            }
            _ => {}
        }
        self.credential_ids.retain(|id| account.passkeys.iter().any(|it| it.id == fingerprint(&[id.as_slice()])));
    }
}
