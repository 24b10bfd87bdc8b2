//! A sale's prices, phases and entry rules, as several pages for buyers show them.

use super::{Moment, Money, PassTermsView};
use serde::Serialize;
use std::collections::BTreeMap;

/// A price category with its availability.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceGroup {
    pub name: String,
    /// The price of one seat, including all fees.
    pub price: Option<Money>,
    /// Seats and places that are free.
    pub left: Option<u64>,
}

/// The terms that can change while a visitor waits.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct LiveTerms {
    /// The status's `termsVersion`.
    pub version: u32,
    /// The name of the current phase, which may be empty.
    pub phase: String,
    pub next: Option<NextPhase>,
    /// The prices in the order in which they apply. Empty if they will not change.
    pub steps: Vec<PriceStep>,
    /// The time in Unix seconds. Only a visitor who has yet to join gets it, and the two fields below.
    pub now_secs: Option<u64>,
    pub history: String,
    pub sequence: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NextPhase {
    pub name: String,
    pub starts_at: Moment,
    /// The seconds of a countdown.
    pub starts_in: Option<u64>,
    pub changes_entry: bool,
}

/// A tier, the full price, or an announced change of the full price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceStep {
    /// A tier's state, `full` or `upcoming`.
    pub kind: &'static str,
    pub name: String,
    /// The end of a tier that is on sale, or the start of an upcoming price.
    pub at: Option<Moment>,
    pub prices: Vec<BandPrice>,
}

/// What buyers learn of a performance's schedule.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleSchedule {
    /// The end, if the organiser has given one.
    pub ends_at: Option<Moment>,
    /// The name of the current phase, which may be empty.
    pub phase: String,
    /// The next phase.
    pub next: Option<PhaseStart>,
    /// In a tour, the round after that.
    pub after_next: Option<PhaseStart>,
    /// The cheapest open tier.
    pub tier: Option<OpenTier>,
    /// The names of the cheaper tiers that have sold out.
    pub sold_out_tiers: Vec<String>,
    /// What that tier's price band costs after it.
    pub later_price: Option<Money>,
    /// Whether the current round of the tour needs an access code.
    pub needs_code: bool,
    /// Whether that round is a ballot.
    pub is_ballot: bool,
    /// The time of its draw, while that is ahead.
    pub entries_close_at: Option<Moment>,
    pub windows: Vec<EntryWindowView>,
    /// The price bands whose last entry day has ended.
    pub ended: Vec<String>,
    /// The cheapest open tier of each price band that has one.
    pub band_tiers: BTreeMap<String, BandTier>,
}

/// The entry requirements of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EntryRequirements {
    /// `anybody`, `confirmed`, `invited`, `provider` or `shop`.
    pub admits: &'static str,
    /// The identity provider's display name.
    pub provider: String,
    /// Whether proof of work is required.
    pub needs_work: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BandPrice {
    pub band: String,
    pub price: Money,
}

/// The facts about a sale that both the queue page and seat selection show.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SaleHintsView {
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
    pub schedule: Option<SaleSchedule>,
    /// Shown to a visitor who has not met them yet.
    pub entry_requirements: Option<EntryRequirements>,
    /// Whether only wheelchair spaces and companion seats are left.
    pub is_only_accessible_left: bool,
    pub invites_to_waitlist: bool,
    pub waitlist_position: Option<u64>,
}

/// The start of a phase or round.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PhaseStart {
    pub name: String,
    pub starts_at: Moment,
}

/// A tier that is on sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OpenTier {
    pub name: String,
    /// Its lowest price.
    pub price: Money,
    pub until: Option<Moment>,
}

/// An entry window.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EntryWindowView {
    pub from: Moment,
    pub until: Moment,
    /// The names of the price bands that it admits.
    pub bands: Vec<String>,
}

/// A tier with its price in one price band.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BandTier {
    pub name: String,
    pub price: Money,
}
