//! What a cluster keeps about its restore from a backup: paused activities, and payments whose orders were lost.
//!
//! A backup cannot know what was revoked, paid or sent after it was taken. A restored cluster therefore starts with
//! its API keys suspended and with refunds and email paused.

use super::{check_capacity, fingerprint};
use crate::group_state::check_text;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use crate::{Money, OrderId, OrganisationId, Outcome, REFERENCE_LEN_MAX, Refusal, Timestamp, WAY_LEN_MAX};
use serde::{Deserialize, Serialize};

const TABLE_STATUS: u8 = 0x6c;
const TABLE_SUSPENDED_KEYS: u8 = 0x6d;
const TABLE_UNMATCHED_PAYMENTS: u8 = 0x6e;
pub(crate) const TABLES: std::ops::RangeInclusive<u8> = TABLE_STATUS..=TABLE_UNMATCHED_PAYMENTS;

/// The maximum number of unmatched payments, including resolved ones.
pub(crate) const UNMATCHED_PAYMENTS_MAX: usize = 200_000;
/// The maximum number of unmatched payments in one answer.
const PAGE_LEN: usize = 200;
/// The second part of an unmatched payment's key.
const OPEN: u64 = 0;
const RESOLVED: u64 = 1;

/// The latest restore of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RestoreStatus {
    /// The backup includes everything that was acknowledged before this time.
    pub complete_until: Timestamp,
    /// The time of the newest command in the backup.
    pub last_command_at: Timestamp,
    /// Whether gateways hold refunds back.
    pub are_refunds_paused: bool,
    /// Whether relays hold emails, text messages and push notifications back.
    pub is_email_paused: bool,
}

impl RestoreStatus {
    /// The status directly after a restore, with everything paused.
    pub fn new(complete_until: Timestamp, last_command_at: Timestamp) -> Self {
        Self { complete_until, last_command_at, are_refunds_paused: true, is_email_paused: true }
    }
}

/// An activity that a restore pauses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum PausedActivity {
    /// Refunds through payment providers.
    Refunds,
    /// Emails, text messages and push notifications.
    Email,
}

/// Money that a provider took for an order, although no order has a record of the payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnmatchedPayment {
    /// The name of the provider account.
    pub account: String,
    /// The provider's id for the payment.
    pub reference: String,
    /// The order that the provider names. It may not exist.
    pub order: OrderId,
    /// The amount paid.
    pub amount: Money,
    /// When the payment began.
    pub begun_at: Timestamp,
}

impl UnmatchedPayment {
    /// The version that recording a payment returns the first time.
    pub const NEW: u64 = 0;
    /// The version that recording a payment returns if it is recorded already.
    pub const STILL_OPEN: u64 = 1;
    /// The version that recording a payment returns if staff have dealt with it.
    pub const RESOLVED: u64 = 2;

    /// The payment's id, derived from its account and reference.
    pub fn id(&self) -> u64 {
        fingerprint(&[self.account.as_bytes(), self.reference.as_bytes()]) as u64
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct RestoreRecords {
    status: StoredMap<0, RestoreStatus>,
    /// Keyed by organisation and key id.
    suspended_keys: StoredMap<2, ()>,
    /// Keyed by organisation, [`OPEN`] or [`RESOLVED`], and payment id. Resolved payments are kept, so that a repeated
    /// webhook does not reopen them.
    unmatched_payments: StoredMap<3, UnmatchedPayment>,
}

impl RestoreRecords {
    pub(super) fn begin(&mut self, status: RestoreStatus, keys: impl Iterator<Item = [u64; 2]>) {
        self.status.insert([], status);
        keys.for_each(|key| self.suspended_keys.insert(key, ()));
    }

    pub(super) fn status(&self) -> Option<RestoreStatus> {
        self.status.get(&[]).copied()
    }

    pub(super) fn resume(&mut self, activity: PausedActivity) {
        match (self.status.get_mut([]), activity) {
            (Some(status), PausedActivity::Refunds) => status.are_refunds_paused = false,
            (Some(status), PausedActivity::Email) => status.is_email_paused = false,
            (None, _) => {}
        }
    }

    pub(super) fn is_suspended(&self, organisation: OrganisationId, key: u64) -> bool {
        self.suspended_keys.contains_key(&[organisation.0, key])
    }

    pub(super) fn suspended_keys(&self, organisation: OrganisationId) -> Vec<u64> {
        self.suspended_keys.with_prefix(&[organisation.0]).map(|(&[_, key], ())| key).collect()
    }

    pub(super) fn lift_suspension(&mut self, organisation: OrganisationId, key: u64) {
        self.suspended_keys.remove([organisation.0, key]);
    }

    pub(super) fn record_payment(
        &mut self,
        organisation: OrganisationId,
        payment: &UnmatchedPayment,
    ) -> Result<Outcome, Refusal> {
        check_text("account", &payment.account, 1, WAY_LEN_MAX)?;
        check_text("reference", &payment.reference, 1, REFERENCE_LEN_MAX)?;
        let key = |state| [organisation.0, state, payment.id()];
        for (state, version) in [(OPEN, UnmatchedPayment::STILL_OPEN), (RESOLVED, UnmatchedPayment::RESOLVED)] {
            if self.unmatched_payments.contains_key(&key(state)) {
                return Ok(Outcome::Stored { version });
            }
        }
        check_capacity("unmatched payments", self.unmatched_payments.len(), UNMATCHED_PAYMENTS_MAX)?;

        self.unmatched_payments.insert(key(OPEN), payment.clone());
        Ok(Outcome::Stored { version: UnmatchedPayment::NEW })
    }

    pub(super) fn resolve_payment(&mut self, organisation: OrganisationId, id: u64) -> Result<Outcome, Refusal> {
        if let Some(payment) = self.unmatched_payments.remove([organisation.0, OPEN, id]) {
            self.unmatched_payments.insert([organisation.0, RESOLVED, id], payment);
        }
        let is_known = self.unmatched_payments.contains_key(&[organisation.0, RESOLVED, id]);
        if is_known { Ok(Outcome::Done) } else { Err(Refusal::NoSuchOrder) }
    }

    pub(super) fn open_payments(&self, organisation: OrganisationId) -> Vec<UnmatchedPayment> {
        let open = self.unmatched_payments.with_prefix(&[organisation.0, OPEN]);
        open.take(PAGE_LEN).map(|(_, payment)| payment.clone()).collect()
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.status.write_all(TABLE_STATUS, rows);
        self.suspended_keys.write_all(TABLE_SUSPENDED_KEYS, rows);
        self.unmatched_payments.write_all(TABLE_UNMATCHED_PAYMENTS, rows);
    }

    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.status.write_dirty(TABLE_STATUS, rows);
        self.suspended_keys.write_dirty(TABLE_SUSPENDED_KEYS, rows);
        self.unmatched_payments.write_dirty(TABLE_UNMATCHED_PAYMENTS, rows);
    }

    pub(super) fn load(&mut self, table: u8, row: &Row) -> Result<(), CorruptRow> {
        match table {
            TABLE_STATUS => self.status.load(row),
            TABLE_SUSPENDED_KEYS => self.suspended_keys.load(row),
            _ => self.unmatched_payments.load(row),
        }
    }
}
