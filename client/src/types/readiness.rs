//! What would stop a sale.

use crate::ShowtimeId;
use serde::Deserialize;

/// Something that would stop or harm a sale.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReadinessItem {
    /// Such as `no_payment_method`.
    pub code: String,
    /// Who must act: `organiser` or `operator`.
    pub actor: String,
    /// The draft, date or round that it concerns.
    pub showtime_id: ShowtimeId,
    /// What is wrong and what to do, in English.
    pub detail: String,
    /// The back office page on which it is resolved or shown.
    pub url: String,
}
