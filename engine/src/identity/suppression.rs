//! The suppression list: addresses that have hard-bounced or unsubscribed. It stores only hashes of the addresses.

use super::{ExactAddress, check_capacity, split_u128};
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use crate::{Millis, OrganisationId, Outcome, Refusal, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

const TABLE_BOUNCES: u8 = 0x84;
const TABLE_UNSUBSCRIBED: u8 = 0x85;
pub(crate) const TABLES: [u8; 2] = [TABLE_BOUNCES, TABLE_UNSUBSCRIBED];

/// A bounce expires, because the mailbox may be created or enabled again.
const BOUNCE_TTL: Millis = Millis::from_secs(180 * 24 * 60 * 60);
/// The maximum number of entries of each kind. Further bounces evict the oldest.
pub(crate) const SUPPRESSIONS_MAX: usize = 1_000_000;

/// An entry of the suppression list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Suppression {
    /// The address does not exist. The entry applies to all organisations, for 180 days.
    Bounced(ExactAddress),
    /// The address wants no reminders or messages from this organisation.
    Unsubscribed(OrganisationId, ExactAddress),
}

#[derive(Debug, Clone, Default)]
pub(crate) struct SuppressionList {
    /// The expiry of each bounce, by address.
    bounces: StoredMap<2, Timestamp>,
    /// The bounces by expiry. Derived.
    expiries: BTreeSet<(Timestamp, [u64; 2])>,
    /// The time of each unsubscription, by organisation and address.
    unsubscribed: StoredMap<3, Timestamp>,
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

    pub(crate) fn write_all(&self, rows: &mut RowWriter) {
        self.bounces.write_all(TABLE_BOUNCES, rows);
        self.unsubscribed.write_all(TABLE_UNSUBSCRIBED, rows);
    }

    pub(crate) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.bounces.write_dirty(TABLE_BOUNCES, rows);
        self.unsubscribed.write_dirty(TABLE_UNSUBSCRIBED, rows);
    }

    pub(crate) fn load(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        if table == TABLE_UNSUBSCRIBED {
            return self.unsubscribed.load(row);
        }
        let key = self.bounces.load(row).and(row.key_parts())?;
        self.expiries.insert((self.bounces[&key], key));
        Ok(())
    }
}
