//! The terms that make passes hard to resell.

use super::check_in::ScanResultBody;
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;
use vestibule_engine::{LeadBooker, PassRules, PassTerms, Refusal, ShowtimeId, TransferPolicy};

/// When holders may send a pass to somebody else: at any time, from `transferHours` before the start, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum TransferPolicyName {
    Always,
    FromHours,
    Never,
}

/// What buyers may do with a showtime's passes. Returns do not depend on these terms.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassTermsBody {
    transfers: TransferPolicyName,
    /// `null` unless `transfers` is `fromHours`.
    transfer_hours: Option<u32>,
    /// How many hours before the start the entry codes of online orders appear, or `null` if they appear at once.
    code_hours: Option<u32>,
    /// When the codes appear, or `null` if they are shown.
    code_available_at: Option<Time>,
    /// Whether the door checks the lead booker's name. An online order then needs `name`.
    check_names: bool,
}

impl PassTermsBody {
    /// `None` if the terms restrict nothing.
    pub(crate) fn if_restrictive(rules: PassRules) -> Option<Self> {
        (rules.terms != PassTerms::default()).then(|| rules.into())
    }
}

impl From<PassRules> for PassTermsBody {
    fn from(rules: PassRules) -> Self {
        let (transfers, transfer_hours) = match rules.terms.transfers {
            TransferPolicy::Always => (TransferPolicyName::Always, None),
            TransferPolicy::FromHours(hours) => (TransferPolicyName::FromHours, Some(hours)),
            _ => (TransferPolicyName::Never, None),
        };
        Self {
            transfers,
            transfer_hours,
            code_hours: rules.terms.code_hours,
            code_available_at: rules.codes_at().map(Time),
            check_names: rules.terms.checks_names,
        }
    }
}

/// A change to the pass terms. Absent fields keep their values.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PassTermsPatch {
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub transfers: Option<TransferPolicyName>,
    /// Only with `fromHours`.
    #[schema(minimum = 1, maximum = 8760)]
    pub transfer_hours: Option<u32>,
    /// `null` shows the codes at once.
    #[serde(default, deserialize_with = "clearable")]
    #[schema(value_type = Option<u32>, minimum = 1, maximum = 8760)]
    pub code_hours: Option<Option<u32>>,
    /// It requires that `transfers` is `never`.
    #[serde(default, deserialize_with = "some")]
    #[schema(nullable = false)]
    pub check_names: Option<bool>,
}

impl PassTermsPatch {
    /// The terms after the change.
    pub fn apply(&self, before: PassRules) -> Result<PassTerms, Refusal> {
        let before = PassTermsBody::from(before);
        let transfers = match (self.transfers.unwrap_or(before.transfers), self.transfer_hours) {
            (TransferPolicyName::Always, None) => Some(TransferPolicy::Always),
            (TransferPolicyName::Never, None) => Some(TransferPolicy::Never),
            (TransferPolicyName::FromHours, hours) => hours.or(before.transfer_hours).map(TransferPolicy::FromHours),
            (_, Some(_)) => None,
        };
        let reason = "it is required if transfers is fromHours, and not accepted otherwise";
        let transfers = transfers.ok_or_else(|| Refusal::out_of_bounds("transferHours", reason))?;
        let code_hours = self.code_hours.unwrap_or(before.code_hours);
        Ok(PassTerms { transfers, code_hours, checks_names: self.check_names.unwrap_or(before.check_names) })
    }
}

/// The result of a scan, with the name that the door must check.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ScanResult)]
pub struct DoorResultBody {
    #[serde(flatten)]
    decision: ScanResultBody,
    /// Present only for a valid pass of a showtime whose door checks names, if its order has a name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    lead_booker: Option<String>,
}

impl DoorResultBody {
    pub const fn new(decision: ScanResultBody, lead_booker: Option<String>) -> Self {
        Self { decision, lead_booker }
    }
}

/// The response to `POST /showtimes/{id}/checkins/batch`.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ScanResultList)]
pub struct DoorResultList {
    /// One result for each scan, in order.
    items: Vec<DoorResultBody>,
}

impl FromIterator<DoorResultBody> for DoorResultList {
    fn from_iter<I: IntoIterator<Item = DoorResultBody>>(items: I) -> Self {
        Self { items: items.into_iter().collect() }
    }
}

/// The names that a showtime's doors check. Send a guest whose pass is not in the list to the box office.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfflineNamesBody {
    showtime_id: String,
    /// By the low 48 bits of the order, in decimal. A box office sale may have no name.
    names: BTreeMap<String, String>,
}

impl OfflineNamesBody {
    pub fn new(showtime: ShowtimeId, bookers: Vec<LeadBooker>) -> Self {
        let names = bookers.into_iter().map(|it| (it.order.counter().to_string(), it.name)).collect();
        Self { showtime_id: showtime.to_string(), names }
    }
}
