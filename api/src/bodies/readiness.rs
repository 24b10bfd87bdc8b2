//! What would stop a sale.

use crate::ids::ShowtimeId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The name of the site's setting in which gateways store the [`ReadinessBody`] of all upcoming sales.
pub const READINESS_SETTING: &str = "readiness";

/// The result of the readiness check. No item stops a sale from being published.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReadinessBody {
    /// Empty if the sale is ready.
    pub items: Vec<ReadinessItem>,
    /// The warnings of the event's other upcoming dates and their rounds. They can be 15 seconds old.
    #[serde(default)]
    pub other_dates: Vec<ReadinessItem>,
    /// The other upcoming dates that could not be checked in time. Ask again for them.
    #[serde(default)]
    pub unchecked_showtime_ids: Vec<ShowtimeId>,
}

/// Something that would stop or harm a sale.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReadinessItem {
    /// `no_payment_method`, `no_access_codes`, `no_general_sale`, `beacon_unreachable`, `draw_overdue`,
    /// `timetable_conflict`, `no_email`, `late_codes`, `shared_shard`, `opening_clash`, `above_payment_limit`,
    /// `above_email_limit` or `above_daily_email_limit`. More may follow.
    pub code: String,
    /// Who must act: `organiser` or `operator`.
    pub actor: String,
    /// The draft, date or round that it concerns.
    pub showtime_id: ShowtimeId,
    /// What is wrong and what to do, in English.
    pub detail: String,
    /// The control in the back office that resolves it, or else the page that shows it.
    pub url: String,
}

impl FromIterator<ReadinessItem> for ReadinessBody {
    fn from_iter<I: IntoIterator<Item = ReadinessItem>>(items: I) -> Self {
        Self { items: items.into_iter().collect(), ..Self::default() }
    }
}
