//! Optional data about transferring and returning tickets.

use crate::views::{Forms, Moment, Money, SeatName, Show};
use serde::Serialize;

/// The values of [`PassDetails::done`].
pub const PASS_CONFIRMATIONS: [&str; 4] = ["sent", "taken-back", "accepted", "returned"];

/// The values of [`PassDetails::refusal`] and [`PassRow::return_refusal`]. All but `amount_changed` are problem codes.
pub const PASS_REFUSALS: [&str; 13] = [
    "pass_not_valid",
    "pass_transferred",
    "pass_used",
    "transfer_pending",
    "transfer_accepted",
    "too_many_transfers",
    "too_many_requests",
    "not_relayed",
    "returns_not_allowed",
    "returns_closed",
    "nobody_waiting",
    "nothing_chosen",
    "amount_changed",
];

/// Optional data about transferring and returning tickets.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PassDetails {
    /// The path of the page with the visitor's tickets, below which the forms are. `None` if the visitor may not use them.
    pub base: Option<String>,
    /// The tickets. On the order page there is one row for each pass.
    pub rows: Vec<PassRow>,
    /// The deadline for returns, if the organiser allows them.
    pub returns_until: Option<Moment>,
    /// The form that just succeeded.
    pub done: Option<&'static str>,
    /// Why a form was refused.
    pub refusal: Option<&'static str>,
    /// For the list of all tickets: those that others have sent to the visitor.
    pub received: Vec<ReceivedCard>,
    /// The name of the person who sent a received ticket.
    pub sender: Option<String>,
    /// The tickets that are preselected for a return.
    pub chosen: Vec<String>,
}

/// A received ticket in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReceivedCard {
    /// Event, time and venue.
    pub show: Show,
    /// The path of the ticket's page.
    pub path: String,
    /// Whether the visitor has yet to accept.
    pub is_pending: bool,
}

/// The state of one ticket.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PassRow {
    /// The pass's id.
    pub id: String,
    /// The ticket number.
    pub number: String,
    /// The seat, or `None` for a standing place.
    pub seat: Option<SeatName>,
    /// The area of a standing place.
    pub area: Option<String>,
    /// Its price.
    pub price: Option<Money>,
    /// The name of its ticket type. Empty for the full price.
    pub type_name: String,
    /// What the holder must show at the door. It may be empty.
    pub condition: String,
    /// Whether the ticket is void because it was exchanged.
    pub is_exchanged: bool,
    /// Whether the ticket admits anybody.
    pub is_valid: bool,
    /// Whether the ticket has been scanned.
    pub is_used: bool,
    /// For staff: the door and time of the check-in, while the guest is inside.
    pub inside: Option<(String, Moment)>,
    /// The address that the ticket was sent to.
    pub sent_to: Option<String>,
    /// Whether that address has been erased.
    pub is_recipient_erased: bool,
    /// Whether the recipient has yet to accept.
    pub is_pending: bool,
    /// Whether the visitor can send the ticket.
    pub can_send: bool,
    /// Why the buyer cannot return the ticket.
    pub return_refusal: Option<&'static str>,
    /// Its entry windows, if it is not valid at any time.
    pub windows: Vec<[Moment; 2]>,
}

/// A page about the tickets in [`PassDetails::rows`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "page", rename_all = "snake_case")]
pub enum PassPage {
    /// The form that sends a ticket.
    Send {
        /// The form field `email`.
        forms: Forms,
    },
    /// A transferred ticket, as its recipient sees it.
    Received {
        /// `pending`, `accepted`, `forwarded`, `taken-back` or `void`.
        state: &'static str,
        /// The entry code, in the state `accepted`.
        code: Option<String>,
    },
    /// The choice of tickets to return.
    Return,
    /// The confirmation before a return.
    ConfirmReturn {
        /// The refund.
        amount: Money,
        /// Whether staff pay the refund, as after a bank transfer.
        is_manual: bool,
    },
}

impl PassPage {
    pub(crate) const fn template(&self) -> &'static str {
        match self {
            Self::Send { .. } => "passes/send.html",
            Self::Received { .. } => "passes/received.html",
            Self::Return | Self::ConfirmReturn { .. } => "passes/return.html",
        }
    }
}
