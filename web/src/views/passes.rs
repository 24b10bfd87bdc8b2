//! Transferring and returning tickets.

use super::{Compression, DoorScan, Forms, Moment, Money, PageView, SeatName, Show, VenueAccess};
use serde::Serialize;
use std::collections::BTreeSet;

/// The form that sends a ticket.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SendPassPage {
    pub show: Show,
    /// The form field `email`.
    pub forms: Forms,
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
    /// The path of the page with the visitor's tickets, below which the forms are. `None` if the visitor may not use them.
    pub base: Option<String>,
    /// The tickets. On the order page there is one row for each pass.
    pub rows: Vec<PassRow>,
    /// Why a form was refused.
    pub refusal: Option<&'static str>,
}

impl PageView for SendPassPage {
    fn template(&self) -> &'static str {
        "passes/send.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::UnlessReflecting
    }
}

/// A transferred ticket, as its recipient sees it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ReceivedPassPage {
    /// `pending`, `accepted`, `forwarded`, `taken-back` or `void`.
    pub state: &'static str,
    /// The entry code, in the state `accepted`.
    pub code: Option<String>,
    pub show: Show,
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
    pub directions: VenueAccess,
    /// The path of the page with the visitor's tickets, below which the forms are. `None` if the visitor may not use them.
    pub base: Option<String>,
    /// The tickets. On the order page there is one row for each pass.
    pub rows: Vec<PassRow>,
    /// The form that just succeeded.
    pub done: Option<&'static str>,
    /// The name of the person who sent a received ticket.
    pub sender: Option<String>,
    /// The human-readable order number.
    pub number: String,
    /// When the doors open.
    pub doors_at: Option<Moment>,
    /// How many more seconds the browser should cache the page for offline use.
    pub keep_seconds: u64,
    /// The deadline for returns, if the page offers them.
    pub returns_until: Option<Moment>,
}

impl PageView for ReceivedPassPage {
    fn template(&self) -> &'static str {
        "passes/received.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::UnlessReflecting
    }
}

/// The choice of tickets to return, or the confirmation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ReturnPage {
    pub show: Show,
    /// Set once the tickets are chosen.
    pub refund: Option<ReturnRefund>,
    /// The path of the page with the visitor's tickets, below which the forms are. `None` if the visitor may not use them.
    pub base: Option<String>,
    /// The tickets. On the order page there is one row for each pass.
    pub rows: Vec<PassRow>,
    /// The deadline for returns, if the organiser allows them.
    pub returns_until: Option<Moment>,
    /// Why a form was refused.
    pub refusal: Option<&'static str>,
    /// The tickets that are preselected for a return.
    pub chosen: Vec<String>,
    /// Whether tickets can be returned: `never`, `always`, or only while somebody is on the `waitlist`. `None` if unknown.
    pub returns: Option<&'static str>,
}

impl PageView for ReturnPage {
    fn template(&self) -> &'static str {
        "passes/return.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::UnlessReflecting
    }
}

/// The ticket forms whose success a page confirms.
pub const PASS_CONFIRMATIONS: [&str; 4] = ["sent", "taken-back", "accepted", "returned"];

/// The reasons for refusing a ticket form. All but `amount_changed` are problem codes.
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

/// A received ticket in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReceivedCard {
    pub show: Show,
    pub path: String,
    /// Whether the visitor has yet to accept.
    pub is_pending: bool,
}

/// The state of one ticket.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PassRow {
    pub id: String,
    pub number: String,
    /// The seat, or `None` for a standing place.
    pub seat: Option<SeatName>,
    pub area: Option<String>,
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
    pub inside: Option<DoorScan>,
    /// The address that the ticket was sent to.
    pub sent_to: Option<String>,
    /// Whether that address has been erased.
    pub is_recipient_erased: bool,
    /// Whether the recipient has yet to accept.
    pub is_pending: bool,
    pub can_send: bool,
    /// Why the buyer cannot return the ticket.
    pub return_refusal: Option<&'static str>,
    /// Its entry windows, if it is not valid at any time.
    pub windows: Vec<[Moment; 2]>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PassTermsView {
    pub terms: BTreeSet<PassTerm>,
    /// Whether the dates of a tour have different terms.
    pub varies: bool,
    /// For tickets: whether they cannot be sent now.
    pub forbids_transfers: bool,
    /// For tickets: when their codes appear.
    pub codes_at: Option<Moment>,
}

/// One sentence, which is the message `pass-terms-{name}`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct PassTerm {
    pub name: &'static str,
    pub hours: Option<u32>,
}

/// The confirmation before a return.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReturnRefund {
    pub amount: Money,
    /// Whether staff pay the refund, as after a bank transfer.
    pub is_manual: bool,
}
