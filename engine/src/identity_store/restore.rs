//! What a cluster keeps about its restore from a backup: paused activities, and payments whose orders were lost.
//!
//! A backup cannot know what was revoked, paid or sent after it was taken. A restored cluster therefore starts with
//! its API keys suspended and with refunds and email paused.

use crate::protocol::validation::{check_capacity, check_text};
use crate::storage::stored_map::StoredMap;
use crate::{
    OrganisationId, Outcome, PAYMENT_METHOD_LEN_MAX, PausedActivity, REFERENCE_LEN_MAX, Refusal, RestoreStatus,
    UnmatchedPayment,
};

/// The maximum number of unmatched payments, including resolved ones.
pub(crate) const UNMATCHED_PAYMENTS_MAX: usize = 200_000;

/// The maximum number of unmatched payments in one answer.
const PAGE_LEN: usize = 200;

/// The second part of an unmatched payment's key.
const OPEN: u64 = 0;
const RESOLVED: u64 = 1;

#[derive(Debug, Clone, Default)]
pub(crate) struct RestoreRecords {
    pub(crate) status: StoredMap<[u64; 0], RestoreStatus>,
    /// Keyed by organisation and key id.
    pub(crate) suspended_keys: StoredMap<[u64; 2], ()>,
    /// Keyed by organisation, [`OPEN`] or [`RESOLVED`], and payment id. Resolved payments are kept, so that a repeated
    /// webhook does not reopen them.
    pub(crate) unmatched_payments: StoredMap<[u64; 3], UnmatchedPayment>,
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
        check_text("account", &payment.account, 1, PAYMENT_METHOD_LEN_MAX)?;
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
}
