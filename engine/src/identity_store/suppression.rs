//! The suppression list: addresses that have hard-bounced or unsubscribed. It stores only hashes of the addresses.

use crate::protocol::validation::check_capacity;
use crate::row::split_u128;
use crate::storage::stored_map::StoredMap;
use crate::{ExactAddress, Millis, OrganisationId, Outcome, Refusal, Suppression, Timestamp};
use std::collections::BTreeSet;

/// A bounce expires, because the mailbox may be created or enabled again.
const BOUNCE_TTL: Millis = Millis::from_secs(180 * 24 * 60 * 60);

/// The maximum number of entries of each kind. Further bounces evict the oldest.
pub(crate) const SUPPRESSIONS_MAX: usize = 1_000_000;

#[derive(Debug, Clone, Default)]
pub(crate) struct SuppressionList {
    /// The expiry of each bounce, by address.
    pub(crate) bounces: StoredMap<[u64; 2], Timestamp>,
    /// The bounces by expiry. Derived.
    expiries: BTreeSet<(Timestamp, [u64; 2])>,
    /// The time of each unsubscription, by organisation and address.
    pub(crate) unsubscribed: StoredMap<[u64; 3], Timestamp>,
}

fn unsubscription_key(organisation: OrganisationId, address: ExactAddress) -> [u64; 3] {
    let [high, low] = split_u128(address.0);
    [organisation.0, high, low]
}

impl SuppressionList {
    pub(crate) fn contains(&self, entry: Suppression, now: Timestamp) -> bool {
        match entry {
            Suppression::Bounced(address) => self.bounces.get(&split_u128(address.0)).is_some_and(|&end| now < end),
            Suppression::Unsubscribed(organisation, address) => {
                self.unsubscribed.contains_key(&unsubscription_key(organisation, address))
            }
        }
    }

    pub(crate) fn set(&mut self, entry: Suppression, is_listed: bool, now: Timestamp) -> Result<Outcome, Refusal> {
        match entry {
            Suppression::Bounced(address) => self.set_bounce(split_u128(address.0), is_listed, now),
            Suppression::Unsubscribed(organisation, address) => {
                let key = unsubscription_key(organisation, address);
                if !is_listed {
                    self.unsubscribed.remove(key);
                } else if !self.unsubscribed.contains_key(&key) {
                    check_capacity("unsubscribed addresses", self.unsubscribed.len(), SUPPRESSIONS_MAX)?;
                    self.unsubscribed.insert(key, now);
                }
            }
        }
        Ok(Outcome::Done)
    }

    fn set_bounce(&mut self, key: [u64; 2], is_listed: bool, now: Timestamp) {
        self.remove_bounce(key);
        if is_listed {
            self.bounces.insert(key, now + BOUNCE_TTL);
            self.expiries.insert((now + BOUNCE_TTL, key));
        }
        // Each command adds at most one entry, so evicting two keeps up.
        for _ in 0..2 {
            match self.expiries.first() {
                Some(&(end, oldest)) if end <= now || self.bounces.len() > SUPPRESSIONS_MAX => {
                    self.remove_bounce(oldest)
                }
                _ => return,
            }
        }
    }

    fn remove_bounce(&mut self, key: [u64; 2]) {
        if let Some(end) = self.bounces.remove(key) {
            self.expiries.remove(&(end, key));
        }
    }

    pub(super) fn finish_load(&mut self) {
        self.expiries.extend(self.bounces.iter().map(|(&key, &at)| (at, key)));
    }
}
