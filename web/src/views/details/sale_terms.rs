//! The phase and the prices of a sale, on the pages that follow its public status.

use crate::views::{Moment, Money};
use serde::Serialize;

/// The terms that can change while a visitor waits.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct LiveTerms {
    /// The status's `termsVersion`.
    pub version: u32,
    /// The name of the current phase, which may be empty.
    pub phase: String,
    /// The next phase.
    pub next: Option<NextPhase>,
    /// The prices in the order in which they apply. Empty if they will not change.
    pub steps: Vec<PriceStep>,
    /// Whether the visitor has yet to meet the entry rule, whatever it becomes.
    pub follows_entry: bool,
    /// The time in Unix seconds, for a visitor who has yet to join.
    pub now_secs: Option<u64>,
    /// The status's `history`, for the same visitor.
    pub history: String,
    /// The status's `sequence`, for the same visitor.
    pub sequence: u64,
}

/// The next phase of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NextPhase {
    name: String,
    starts_at: Moment,
    starts_in: Option<u64>,
}

impl NextPhase {
    /// The page has a countdown if `starts_in` gives its seconds.
    pub const fn new(name: String, starts_at: Moment, starts_in: Option<u64>) -> Self {
        Self { name, starts_at, starts_in }
    }
}

/// A tier, the full price, or an announced change of the full price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceStep {
    kind: PriceStepKind,
    name: String,
    at: Option<Moment>,
    prices: Vec<BandPrice>,
}

impl PriceStep {
    /// `at` is the end of a tier that is on sale, or the start of an upcoming price.
    pub const fn new(kind: PriceStepKind, name: String, at: Option<Moment>, prices: Vec<BandPrice>) -> Self {
        Self { kind, name, at, prices }
    }
}

/// The kind of a [`PriceStep`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum PriceStepKind {
    /// A tier that can be bought.
    OnSale,
    /// A tier whose quota is used.
    SoldOut,
    /// A tier whose time is up.
    Ended,
    /// The full price.
    Full,
    /// The full price from the start of a phase.
    Upcoming,
}

/// The price of one band.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BandPrice {
    band: String,
    price: Money,
}

impl BandPrice {
    /// Creates it from the band's name.
    pub const fn new(band: String, price: Money) -> Self {
        Self { band, price }
    }
}
