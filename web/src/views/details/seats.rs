//! Optional data for the seat selection page.

use crate::views::{HoldItem, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// Optional data for the seat selection page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SeatDetails {
    /// The page's wheelchair spaces and companion seats by id, for labelling held seats.
    pub kinds: BTreeMap<String, SeatKind>,
    /// Whether the visitor's access code unlocks a listed seat, by seat id.
    pub by_code: BTreeMap<String, bool>,
    /// Whether the venue has wheelchair spaces or companion seats.
    pub has_spaces: bool,
    /// The hold duration in seconds. If 0, the page does not show a duration.
    pub hold_seconds: u64,
    /// The maximum number of tickets per person.
    pub person_max: u32,
    /// Whether `person_max` and `bought` are for all dates of a tour.
    pub limit_spans_dates: bool,
    /// The visitor's number of tickets, excluding the basket.
    pub bought: u32,
    /// The visitor's search criteria, encoded by the gateway. Forms send them back unchanged.
    pub wishes: String,
    /// The result of a search that left the basket unchanged.
    pub offer: Option<SeatOffer>,
}

/// The kind of an accessible seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatKind {
    /// A wheelchair space.
    Wheelchair,
    /// The companion seat beside a wheelchair space.
    Companion,
}

/// Suggested seats, which are not held.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatOffer {
    /// The reason for the suggestion, or for the lack of one.
    pub reason: OfferReason,
    /// How many seats the visitor wants.
    pub wanted: u32,
    /// The seats.
    pub items: Vec<HoldItem>,
    /// The total price.
    pub total: Option<Money>,
    /// Whether the seats can replace those in the basket.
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

/// The reason for a seat suggestion, or for the lack of one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OfferReason {
    /// The seats match the search.
    AsWished,
    /// The seats match the search, but those in the basket are better.
    NextBest,
    /// No single row has enough seats.
    Split,
    /// The seats are in another section or price category.
    Elsewhere,
    /// The visitor's access code unlocks no matching seats.
    BeyondCode,
    /// No seat next to those in the basket is free, but the suggested seats fit the whole party together.
    MoveTogether,
    /// No seat next to those in the basket is free, so the nearest free seat is suggested.
    Nearest,
    /// Fewer seats are left than requested.
    TooFew,
    /// No wheelchair space is left.
    NoSpace,
    /// There are no seats other than those in the basket.
    NoOthers,
    /// The request exceeds the visitor's ticket limit.
    Limit,
}
