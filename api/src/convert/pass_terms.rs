//! The terms of passes, and what a door decides about them.

use crate::bodies::check_in::{OfflineNamesBody, ScanVerdictName};
use crate::bodies::pass_terms::{PassTermsBody, PassTermsPatch, TransferPolicyName};
use crate::time::Time;
use vestibule_engine::{
    LeadBooker, PassRules, PassTerms, Patch, Refusal, ScanVerdict, SettingValue, ShowtimeId, TransferPolicy,
};

impl PassTermsBody {
    /// `None` if the terms restrict nothing.
    pub(crate) fn if_restrictive(rules: PassRules) -> Option<Self> {
        (rules.terms != PassTerms::default()).then(|| rules.into())
    }
}

impl From<PassRules> for PassTermsBody {
    fn from(rules: PassRules) -> Self {
        let (transfers, transfer_hours) = policy_fields(rules.terms.transfers);
        Self {
            transfers: transfers.as_str().to_owned(),
            transfer_hours,
            code_hours: rules.terms.code_hours,
            code_available_at: rules.codes_at().map(Time::from),
            check_names: rules.terms.checks_names,
        }
    }
}

/// A policy as the fields `transfers` and `transferHours`.
fn policy_fields(policy: TransferPolicy) -> (TransferPolicyName, Option<u32>) {
    match policy {
        TransferPolicy::Always => (TransferPolicyName::Always, None),
        TransferPolicy::FromHours(hours) => (TransferPolicyName::FromHours, Some(hours)),
        _ => (TransferPolicyName::Never, None),
    }
}

impl PassTermsPatch {
    /// The patch that this body makes. `transfers` and `transferHours` are one setting: `before` supplies a missing half.
    pub fn to_patch(&self, before: TransferPolicy) -> Result<Patch<SettingValue>, Refusal> {
        let mut patch = Patch::new([]);
        if self.transfers.is_some() || self.transfer_hours.is_some() {
            let (policy_before, hours_before) = policy_fields(before);
            let transfers = match (self.transfers.unwrap_or(policy_before), self.transfer_hours) {
                (TransferPolicyName::Always, None) => Some(TransferPolicy::Always),
                (TransferPolicyName::Never, None) => Some(TransferPolicy::Never),
                (TransferPolicyName::FromHours, hours) => hours.or(hours_before).map(TransferPolicy::FromHours),
                (_, Some(_)) => None,
            };
            let reason = "it is required if transfers is fromHours, and not accepted otherwise";
            let transfers = transfers.ok_or_else(|| Refusal::out_of_bounds("transferHours", reason))?;
            patch.values.push(SettingValue::PassTransfers(transfers));
            patch.expected.push(SettingValue::PassTransfers(before));
        }
        patch.values.extend(self.code_hours.map(SettingValue::CodeHours));
        patch.values.extend(self.check_names.map(SettingValue::ChecksNames));
        Ok(patch)
    }
}

impl OfflineNamesBody {
    pub fn new(showtime: ShowtimeId, bookers: Vec<LeadBooker>) -> Self {
        let names = bookers.into_iter().map(|it| (it.order.counter().to_string(), it.name)).collect();
        Self { showtime_id: showtime.into(), names }
    }
}

impl From<ScanVerdict> for ScanVerdictName {
    fn from(verdict: ScanVerdict) -> Self {
        match verdict {
            ScanVerdict::Valid => Self::Valid,
            ScanVerdict::AlreadyUsed => Self::AlreadyUsed,
            ScanVerdict::NotInside => Self::NotInside,
            ScanVerdict::Void => Self::Void,
            ScanVerdict::Unpaid => Self::Unpaid,
            ScanVerdict::Replaced => Self::Replaced,
            ScanVerdict::Cancelled => Self::Canceled,
            ScanVerdict::WrongTime => Self::WrongTime,
            ScanVerdict::WrongShowtime => Self::WrongShowtime,
            _ => Self::NotFound,
        }
    }
}
