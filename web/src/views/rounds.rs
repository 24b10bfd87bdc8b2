//! A tour's rounds and figures, for organisers.

use super::{EntryRequirements, Forms, PageView, SaleStatsView, Show};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoundsPage {
    pub show: Show,
    pub path: String,
    pub forms: Forms,
    pub zone: String,
    pub rounds: Vec<RoundRow>,
    pub can_add: bool,
    pub has_limit: bool,
    /// The text that says why a change was refused.
    pub refusal: Option<&'static str>,
}

impl PageView for RoundsPage {
    fn template(&self) -> &'static str {
        "organiser/tour/rounds.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoundRow {
    pub round: String,
    pub name: String,
    pub state: &'static str,
    /// Whether its method and times can still change.
    pub is_ahead: bool,
    pub is_ballot: bool,
    pub entry: EntryRequirements,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TourStats {
    pub dates: Vec<DateStats>,
    /// Amounts in different currencies have no sum.
    pub has_one_currency: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DateStats {
    pub show: Show,
    pub figures: SaleStatsView,
    pub is_cancelled: bool,
    /// A replaced date's successor has its sold seats as blocked ones.
    pub is_replaced: bool,
    pub tiers: Vec<TierStock>,
}

/// The tickets that are left in a tier with a quota.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TierStock {
    pub name: String,
    pub left: u32,
}

/// A ballot on the dashboard of its round.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BallotStats {
    pub entries: u64,
    pub invited: u64,
    pub unsent: u64,
    pub undeliverable: u64,
    pub purchases: u64,
    /// The form that emails the entrants.
    pub forms: Forms,
}
