//! The three ways to ask for a hold, as an enum that cannot mix them.

use crate::bodies::holds::{BestInput, HoldInput};

/// The seats or places to hold.
#[derive(Debug, Clone, PartialEq)]
pub enum HoldRequest {
    /// Specific seats, held atomically.
    Seats {
        /// The seat ids.
        seats: Vec<String>,
    },
    /// The best free seats.
    Best {
        /// The quantity and criteria.
        best: BestSeats,
    },
    /// Standing places in an area.
    Area {
        /// Its name.
        area: String,
        /// The number of standing places.
        quantity: u32,
    },
}

/// A request for the best seats.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct BestSeats {
    /// The number of seats.
    pub quantity: u32,
    /// Restricts the search to this price category.
    pub category: Option<String>,
    /// Restricts the search to this section.
    pub section: Option<String>,
    /// Requires at least one wheelchair space.
    pub accessible: Option<bool>,
    /// Requires a wheelchair space with an adjacent companion seat.
    pub companion: Option<bool>,
    /// Requires adjacent seats.
    pub together: Option<bool>,
}

impl From<HoldRequest> for HoldInput {
    fn from(request: HoldRequest) -> Self {
        match request {
            HoldRequest::Seats { seats } => Self { seats: Some(seats), ..Self::default() },
            HoldRequest::Best { best } => Self { best: Some(best.into()), ..Self::default() },
            HoldRequest::Area { area, quantity } => {
                Self { area: Some(area), quantity: Some(quantity), ..Self::default() }
            }
        }
    }
}

impl From<&HoldRequest> for HoldInput {
    fn from(request: &HoldRequest) -> Self {
        request.clone().into()
    }
}

impl From<BestSeats> for BestInput {
    fn from(best: BestSeats) -> Self {
        Self {
            quantity: best.quantity,
            category: best.category,
            section: best.section,
            accessible: best.accessible.unwrap_or(false),
            companion: best.companion.unwrap_or(false),
            together: best.together.unwrap_or(false),
        }
    }
}
