//! Seats and areas by their names, with their prices.

use crate::money::MoneyBody;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Seats and places with their prices.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PlacesBody {
    /// Numbered seats.
    pub seats: Vec<SeatBody>,
    /// Standing places, which have no seat number. An order lists an area once for each price.
    pub areas: Vec<AreaBody>,
}

/// A seat with its price.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SeatBody {
    /// The seat's label, such as `Stalls-C-12`, or the area's name.
    pub id: String,
    pub category: String,
    pub price: Option<MoneyBody>,
}

/// Places in an area, with the unit price.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct AreaBody {
    pub area: String,
    pub quantity: u32,
    pub category: String,
    pub price: Option<MoneyBody>,
}
