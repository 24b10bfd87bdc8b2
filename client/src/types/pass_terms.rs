//! The terms that make passes hard to resell.

use crate::ShowtimeId;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// What buyers may do with a showtime's passes.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PassTerms {
    /// `always`, `fromHours` or `never`.
    pub transfers: String,
    /// For `fromHours`, how many hours before the start transfers begin.
    pub transfer_hours: Option<u32>,
    /// How many hours before the start the entry codes of online orders appear. `None` if they appear at once.
    pub code_hours: Option<u32>,
    /// When the codes appear. `None` if they are shown.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub code_available_at: Option<OffsetDateTime>,
    /// Whether the door checks the lead booker's name, which an order then needs.
    pub check_names: bool,
}

/// A change of the pass terms. `None` is not sent.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PassTermsChange {
    /// `always`, `fromHours` or `never`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transfers: Option<String>,
    /// Only with `fromHours`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transfer_hours: Option<u32>,
    /// `Some(None)` shows the codes at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code_hours: Option<Option<u32>>,
    /// It requires that transfers are never allowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub check_names: Option<bool>,
}

/// The names that a showtime's doors check.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OfflineNames {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// By the low 48 bits of the order, in decimal.
    pub names: BTreeMap<String, String>,
}
