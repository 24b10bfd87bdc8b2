//! The two ends of a copy or a replacement.

use crate::services::context::jobs::SaleShift;
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use vestibule_engine::{CategoryId, Currency, Money, Sale, SeatMap, ShowtimeId, TicketType, Timestamp, VenueId};

/// What the source is to the new performance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// It was copied. A job from before 0.7.0 has no shift, and gets the sale as it is now.
    Original(Option<SaleShift>),
    Replaced,
    /// It is replaced by its own copy, whose draft began with its first prices and limits.
    ReplacedOriginal,
}

impl Origin {
    pub(super) fn of_replaced(id: ShowtimeId, original: Option<ShowtimeId>) -> Self {
        if original == Some(id) { Self::ReplacedOriginal } else { Self::Replaced }
    }

    pub(super) const fn is_replaced(self) -> bool {
        matches!(self, Self::Replaced | Self::ReplacedOriginal)
    }
}

/// What the draft or the request has chosen for a new performance.
pub(super) struct Target<'a> {
    /// The venue, and the version of its seating plan.
    pub(super) plan: (VenueId, u32),
    pub(super) map: &'a SeatMap,
    pub(super) zone: &'a TimeZone,
    pub(super) starts_at: Timestamp,
    pub(super) sale: &'a Sale,
    /// By category. A draft's may be incomplete.
    pub(super) prices: BTreeMap<CategoryId, Money>,
    pub(super) types: &'a [TicketType],
    pub(super) is_in_tour: bool,
}

impl Target<'_> {
    pub(super) fn currency(&self) -> Option<Currency> {
        self.prices.values().next().map(|price| price.currency)
    }
}
