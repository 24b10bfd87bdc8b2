//! The terms that make passes hard to resell.

use super::check_in::ScanResultBody;
use crate::serde_helpers::{clearable, some};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// When holders may send a pass to somebody else: at any time, from `transferHours` before the start, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum TransferPolicyName {
    Always,
    FromHours,
    Never,
}

impl TransferPolicyName {
    /// The name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Always => "always",
            Self::FromHours => "fromHours",
            Self::Never => "never",
        }
    }
}

/// What buyers may do with a showtime's passes. Returns do not depend on these terms.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassTermsBody {
    #[schema(value_type = TransferPolicyName)]
    pub transfers: String,
    /// `null` unless `transfers` is `fromHours`.
    pub transfer_hours: Option<u32>,
    /// How many hours before the start the entry codes of online orders appear, or `null` if they appear at once.
    pub code_hours: Option<u32>,
    /// When the codes appear, or `null` if they are shown.
    pub code_available_at: Option<Time>,
    /// Whether the door checks the lead booker's name. An online order then needs `name`.
    pub check_names: bool,
}

/// A change to the pass terms. Absent fields keep their values.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PassTermsPatch {
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub transfers: Option<TransferPolicyName>,
    /// Only with `fromHours`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 8760)]
    pub transfer_hours: Option<u32>,
    /// `null` shows the codes at once.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<u32>, minimum = 1, maximum = 8760)]
    pub code_hours: Option<Option<u32>>,
    /// It requires that `transfers` is `never`.
    #[serde(default, deserialize_with = "some", skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub check_names: Option<bool>,
}

/// The result of a scan, with the name that the door must check.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ScanResult)]
pub struct DoorResultBody {
    #[serde(flatten)]
    pub decision: ScanResultBody,
    /// Present only for a valid pass of a showtime whose door checks names, if its order has a name.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub lead_booker: Option<String>,
}

/// The response to `POST /showtimes/{id}/checkins/batch`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = ScanResultList)]
pub struct DoorResultList {
    /// One result for each scan, in order.
    pub items: Vec<DoorResultBody>,
}
