//! Passes: the admission tickets that buyers show at the door.

use crate::bodies::seating::SeatBody;
use crate::ids::{OrderId, PassId, ShowtimeId};
use crate::money::MoneyBody;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The response to `GET /orders/{id}/passes`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassList {
    pub items: Vec<PassBody>,
    /// The deadline for returns, or `null` if the organiser does not allow them.
    pub returns_until: Option<Time>,
}

/// A pass, which admits one person.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassBody {
    pub pass_id: PassId,
    pub showtime_id: ShowtimeId,
    pub order_id: OrderId,
    /// The code scanned at the door. `null` if the pass is void, you have sent it to somebody else, or the organiser
    /// withholds it.
    pub code: Option<String>,
    /// When a withheld code appears. Otherwise `null`.
    pub code_available_at: Option<Time>,
    /// The seat, or `null` for a place in an area.
    pub seat: Option<SeatBody>,
    /// The area, or `null` for a seat.
    pub area: Option<SeatBody>,
    /// The buyer's name, or the order's email address if no name was given. A recipient sees their own address.
    pub holder: String,
    /// The version of the pass code. Codes from earlier generations are void.
    pub generation: u16,
    /// `valid` if the pass admits you, even if its code is still withheld.
    pub state: PassState,
    /// Whether the pass admits anybody, even if you have sent it to somebody else.
    pub line_state: LineState,
    /// The price at which the pass was sold. `null` for a recipient.
    pub price: Option<MoneyBody>,
    /// The number of the ticket type. `0` is the full price.
    pub ticket_type: u8,
    /// The name of the ticket type, or `null` for the full price.
    pub ticket_type_name: Option<String>,
    /// What the holder must show at the door.
    pub condition: Option<String>,
    /// Whether the pass has been scanned at the door.
    pub used: bool,
    /// Whether you have sent the pass to somebody else. Its `state` is then `void` for you: see `lineState` and `transfer`.
    pub transferred: bool,
    /// Your pending or accepted transfer of the pass.
    pub transfer: Option<PassTransferBody>,
    /// The problem code with which a return would be refused, or `null` if the buyer can return the pass.
    pub return_refusal: Option<String>,
}

/// Whether a pass is valid for entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum PassState {
    Valid,
    Void,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// The state of a pass within its order. `refundedButKept` is valid for entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum LineState {
    Unpaid,
    Valid,
    RefundedButKept,
    Void,
    /// A value that this version does not know.
    #[serde(other, skip_serializing)]
    Unknown,
}

/// The transfer of a pass to another person.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PassTransferBody {
    /// The recipient's address.
    pub email: String,
    /// Whether the recipient has accepted. Until then you can take the pass back.
    pub accepted: bool,
    pub sent_at: Time,
}

/// A link that opens an order's tickets in any browser. Anyone with the link can use the tickets.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ShortLinkBody {
    pub url: String,
    /// The last part of the link, which can be read aloud and entered under "My tickets".
    pub code: String,
}

redacted_debug!(ShortLinkBody);
