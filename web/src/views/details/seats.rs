//! More for the page of the seats.

use crate::views::{HoldItem, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// More for the page of the seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SeatDetails {
    /// The wheelchair spaces and companion seats on the page, by their ids. Lists of held seats name them.
    pub kinds: BTreeMap<String, SeatKind>,
    /// By the id of a seat of the list: whether the visitor's code opens it.
    pub by_code: BTreeMap<String, bool>,
    /// Whether the venue has wheelchair spaces or companion seats.
    pub has_spaces: bool,
    /// For how many seconds chosen seats are kept; 0 if the page does not say it.
    pub hold_seconds: u64,
    /// The most tickets that one person may have.
    pub person_max: u32,
    /// How many the visitor has besides those in the basket.
    pub bought: u32,
    /// What the visitor looks for, encoded by the gateway. Forms send it back unchanged.
    pub wishes: String,
    /// The result of a search that has changed nothing.
    pub offer: Option<SeatOffer>,
}

/// A seat that is not for everybody.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum SeatKind {
    /// A wheelchair space.
    Wheelchair,
    /// The seat beside it.
    Companion,
}

/// Seats that are proposed, and not held.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SeatOffer {
    /// Why these, or none.
    pub reason: OfferReason,
    /// How many seats the visitor wants.
    pub wanted: u32,
    /// The seats.
    pub items: Vec<HoldItem>,
    /// Their price together.
    pub total: Option<Money>,
    /// Whether they can take the place of those in the basket.
    pub can_swap: bool,
    /// Whether they can be added to the basket.
    pub can_add: bool,
}

impl SeatOffer {
    /// An offer without seats.
    pub fn new(reason: OfferReason, wanted: u32) -> Self {
        Self { reason, wanted, items: Vec::new(), total: None, can_swap: false, can_add: false }
    }
}

/// Why seats are offered, or none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum OfferReason {
    /// They are as wished.
    AsWished,
    /// They are as wished, but those in the basket are better.
    NextBest,
    /// No row has them all.
    Split,
    /// They are in another section, or have another price.
    Elsewhere,
    /// The visitor's code has no such seats.
    BeyondCode,
    /// No seat beside those in the basket is free. The whole group can sit together here.
    MoveTogether,
    /// The same, and this is the nearest seat.
    Nearest,
    /// Fewer are left than wished.
    TooFew,
    /// No wheelchair space is left.
    NoSpace,
    /// There is nothing but the seats in the basket.
    NoOthers,
    /// The visitor may not have so many.
    Limit,
}
