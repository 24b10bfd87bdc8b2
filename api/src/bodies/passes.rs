//! Passes: what buyers show at the door.

use crate::bodies::seating::SeatBody;
use serde::Serialize;
use utoipa::ToSchema;

/// The answer to `GET /orders/{id}/passes`.
#[derive(Debug, Serialize, ToSchema)]
pub struct PassList {
    pub items: Vec<PassBody>,
}

/// A pass: what lets one person in.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassBody {
    pub pass_id: String,
    pub showtime_id: String,
    pub order_id: String,
    /// What doors scan; `null` once the pass is void.
    pub code: Option<String>,
    /// The seat, or `null` for a place in an area.
    pub seat: Option<SeatBody>,
    /// The area, or `null` for a seat.
    pub area: Option<SeatBody>,
    /// The buyer's name, or the address of the order if no name was given.
    pub holder: String,
    /// A new one makes older codes void.
    pub generation: u16,
    pub state: PassState,
}

/// Whether a pass lets anybody in.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum PassState {
    Valid,
    Void,
}

/// The link that opens the tickets of an order in any browser. Whoever has it can use them.
#[derive(Debug, Serialize, ToSchema)]
pub struct ShortLinkBody {
    pub url: String,
    /// Its last part, which can be read out, and typed in under "My tickets".
    pub code: String,
}
