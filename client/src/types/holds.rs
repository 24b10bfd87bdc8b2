//! Holds: seats kept for a buyer for a short time.

use super::{HoldId, Money, OrderId, ShowtimeId};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::OffsetDateTime;

/// The seats or places to hold.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(untagged)]
pub enum HoldRequest {
    /// These seats, all or none.
    Seats {
        /// Their ids.
        seats: Vec<String>,
    },
    /// The best free seats.
    Best {
        /// How many, and which.
        best: BestSeats,
    },
    /// Places in an area.
    Area {
        /// Its name.
        area: String,
        /// How many places.
        quantity: u32,
    },
}

/// A request for the best seats.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BestSeats {
    /// How many.
    pub quantity: u32,
    /// Only of this category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Only in this section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    /// With at least one wheelchair space.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessible: Option<bool>,
    /// With a wheelchair space and a companion seat directly beside it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub companion: Option<bool>,
    /// Only side by side.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub together: Option<bool>,
}

/// A hold.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Hold {
    /// Its id.
    pub hold_id: HoldId,
    /// In which showtime.
    pub showtime_id: ShowtimeId,
    /// The seats.
    pub seats: Vec<PricedSeat>,
    /// Places in areas.
    #[serde(default)]
    pub areas: Vec<Value>,
    /// What it costs.
    pub total: Money,
    /// When it expires.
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

/// Seats or places to hold, with what opens those that are not for everybody.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct HoldChoice {
    /// The seats or places.
    #[serde(flatten)]
    pub request: HoldRequest,
    /// A code that opens a channel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The channel whose seats to take without a code. Only for those who work for the organisation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// With [`HoldRequest::Seats`]: somebody needs a wheelchair space among them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accessible: Option<bool>,
}

impl HoldChoice {
    /// Takes what is required, and leaves the rest out.
    pub fn new(request: HoldRequest) -> Self {
        Self { request, code: None, channel: None, accessible: None }
    }
}

/// All that the API says of a hold.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct HoldDetails {
    /// Its id.
    pub hold_id: HoldId,
    /// In which showtime.
    pub showtime_id: ShowtimeId,
    /// The seats.
    pub seats: Vec<SeatDetails>,
    /// Places in areas.
    pub areas: Vec<PricedPlaces>,
    /// What it costs.
    pub total: Money,
    /// When it expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
    /// The order that was made of it.
    pub order_id: Option<OrderId>,
}

/// A seat of a hold, an order or a pass.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SeatDetails {
    /// Its name, such as `Stalls-C-12`. Of a place in an area: the name of the area.
    pub id: String,
    /// Its price category.
    pub category: String,
    /// Its price, if its category has one.
    pub price: Option<Money>,
}

/// Places in an area, with the price of one.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PricedPlaces {
    /// The name of the area.
    pub area: String,
    /// How many places.
    pub quantity: u32,
    /// Their price category.
    pub category: String,
    /// The price of one, if the category has one.
    pub price: Option<Money>,
}
