//! Holds: temporary seat reservations.

use super::{HoldId, Money, OrderId, ShowtimeId};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::OffsetDateTime;

/// The seats or places to hold.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(untagged)]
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
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BestSeats {
    /// The number of seats.
    pub quantity: u32,
    /// Restricts the search to this price category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Restricts the search to this section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// Requires at least one wheelchair space.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessible: Option<bool>,
    /// Requires a wheelchair space with an adjacent companion seat.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub companion: Option<bool>,
    /// Requires adjacent seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub together: Option<bool>,
}

/// A hold.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Hold {
    /// Its id.
    pub hold_id: HoldId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The seats.
    pub seats: Vec<PricedSeat>,
    /// Standing places, by area.
    #[serde(default)]
    pub areas: Vec<Value>,
    /// The total price.
    pub total: Money,
    /// When the hold expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
}

/// A seat with its price.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PricedSeat {
    /// Its name, such as `Stalls-C-12`.
    pub id: String,
    /// Its price category.
    pub category: String,
    /// Its price.
    pub price: Money,
}

/// A hold request with options for channel and accessible seats.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct HoldChoice {
    /// The seats or places.
    #[serde(flatten)]
    pub request: HoldRequest,
    /// An access code for a channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The sales channel whose seats to hold. Staff can use this instead of an access code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// With [`HoldRequest::Seats`]: confirms that a requested wheelchair space is needed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessible: Option<bool>,
}

impl HoldChoice {
    /// Creates a request with only the required fields.
    pub fn new(request: HoldRequest) -> Self {
        Self { request, code: None, channel: None, accessible: None }
    }
}

/// A hold with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct HoldDetails {
    /// Its id.
    pub hold_id: HoldId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The seats.
    pub seats: Vec<SeatDetails>,
    /// Standing places, by area.
    pub areas: Vec<PricedPlaces>,
    /// The total price.
    pub total: Money,
    /// When the hold expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
    /// The order created from this hold.
    pub order_id: Option<OrderId>,
}

/// A seat of a hold, an order or a pass.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SeatDetails {
    /// The seat's label, such as `Stalls-C-12`, or the area's name.
    pub id: String,
    /// Its price category.
    pub category: String,
    /// Its price, if its category has one.
    pub price: Option<Money>,
}

/// Places in an area, with the unit price.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PricedPlaces {
    /// The name of the area.
    pub area: String,
    /// The number of standing places.
    pub quantity: u32,
    /// Their price category.
    pub category: String,
    /// The unit price, if the category has a price.
    pub price: Option<Money>,
}
