//! Passes: the admission tickets that buyers show at the door.

use crate::bodies::seating::SeatBody;
use serde::Serialize;
use utoipa::ToSchema;

/// The response to `GET /orders/{id}/passes`.
#[derive(Debug, Serialize, ToSchema)]
pub struct PassList {
    pub items: Vec<PassBody>,
}

/// A pass, which admits one person.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassBody {
    pub pass_id: String,
    pub showtime_id: String,
    pub order_id: String,
    /// The code scanned at the door. `null` once the pass is void.
    pub code: Option<String>,
    /// The seat, or `null` for a place in an area.
    pub seat: Option<SeatBody>,
    /// The area, or `null` for a seat.
    pub area: Option<SeatBody>,
    /// The buyer's name, or the order's email address if no name was given.
    pub holder: String,
    /// The version of the pass code. Codes from earlier generations are void.
    pub generation: u16,
    pub state: PassState,
}

/// Whether a pass is valid for entry.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum PassState {
    Valid,
    Void,
}

/// A link that opens an order's tickets in any browser. Anyone with the link can use the tickets.
#[derive(Debug, Serialize, ToSchema)]
pub struct ShortLinkBody {
    pub url: String,
    /// The last part of the link, which can be read aloud and entered under "My tickets".
    pub code: String,
}
