//! The settings of a sale.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The settings of a sale, or a change to them: `None` is not sent.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[expect(missing_docs, reason = "the settings are documented where they are decided, in the engine's `Sale`")]
pub struct Sale {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none", with = "time::serde::rfc3339::option")]
    pub closes_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admission: Option<AdmissionSettings>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hold_total_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_hold: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_buyer: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prevent_orphans: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waitlist: Option<bool>,
}

/// How fast a line admits buyers.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
#[expect(missing_docs, reason = "the settings are documented where they are decided, in the engine's `Admission`")]
pub struct AdmissionSettings {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate_per_minute: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_active: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub claim_seconds: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub session_seconds: Option<u64>,
}
