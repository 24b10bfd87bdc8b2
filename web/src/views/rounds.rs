//! A tour's rounds and figures, for organisers.

use super::{EntryRequirements, Forms, Moment, PageView, SaleStatsView, Show};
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
    pub lower_limits: Vec<DateLimit>,
    pub refusal: Option<RoundRefusal>,
}

/// Why a change was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoundRefusal {
    pub text: &'static str,
    /// The index of the round that the text names.
    pub other: Option<usize>,
}

/// A date whose own limit per buyer is below the tour's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DateLimit {
    pub showtime: String,
    pub starts_at: Moment,
    pub max: u32,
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
    pub is_removable: bool,
    /// Whether the dates have changed so that none is left when it opens.
    pub opens_too_late: bool,
    /// The tickets that its buyers hold or have bought.
    pub taken: u64,
    pub entry: EntryRequirements,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TourStats {
    pub dates: Vec<DateStats>,
    /// Amounts in different currencies have no sum.
    pub has_one_currency: bool,
    pub rounds: Vec<RoundStats>,
    /// Whether the dashboard's round has sold all that it may.
    pub has_reached_cap: bool,
    /// The seats that a ballot's invited winners may still buy, but would not find.
    pub shortfall: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoundStats {
    pub round: String,
    pub name: String,
    pub state: &'static str,
    /// The tickets that its buyers hold or have bought.
    pub taken: u64,
    pub cap: Option<CapView>,
}

/// The most that a round may sell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct CapView {
    pub count: u32,
    /// `tickets` or `percent`.
    pub unit: &'static str,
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
