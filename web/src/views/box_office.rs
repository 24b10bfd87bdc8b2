//! Organisers' pages for orders: the list, refunds, and a single order.

use super::{HoldItem, Moment, Money, Show, FormField};
use serde::Serialize;

/// Orders of a house.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FoundOrders {
    /// The search.
    pub search: Search,
    /// Shows to choose from.
    pub shows: Vec<Show>,
    /// The orders, the newest first.
    pub rows: Vec<FoundOrder>,
    /// The address of the next page.
    pub next: Option<String>,
    /// The results of the refunds that were just made.
    pub outcomes: Vec<Outcome>,
}

/// The fields of the search, as they were typed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Search {
    /// Part of a name or address, a seat, or the id of an order.
    pub q: String,
    /// Only this showtime; empty: all.
    pub showtime: String,
    /// Only this state, as the API names it; empty: any.
    pub state: String,
}

/// An order in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FoundOrder {
    /// Its id.
    pub order: String,
    /// Event, time and venue.
    pub show: Show,
    /// The buyer's address.
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// Its seats and places, row by row: `Stalls H 7, 9`.
    pub places: Vec<String>,
    /// Its state.
    pub standing: OrderStatusView,
    /// When it was placed.
    pub placed_at: Moment,
    /// The price of the whole order.
    pub total: Money,
}

/// The state of an order, as the box office shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderStatusView {
    /// It is not paid yet.
    ToPay,
    /// It is paid.
    Paid,
    /// It is paid, and partly refunded.
    PartBack,
    /// It is being refunded as a whole.
    Refunding,
    /// It was refunded as a whole.
    Refunded,
    /// It was canceled.
    Canceled,
    /// It was not paid in time.
    Expired,
}

/// The result of one refund out of several.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Outcome {
    /// Its id.
    pub order: String,
    /// Why it was refused, as the API names it; `None` if it succeeded.
    pub problem: Option<String>,
}

/// Asks for confirmation before a refund, since money that was sent cannot be fetched back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundQuestion {
    /// The address to which the confirmation is sent.
    pub action: String,
    /// The fields of the form, by name and value: they are sent again with the confirmation.
    pub fields: Vec<(String, String)>,
    /// The page to return to.
    pub back: String,
    /// One row for each order.
    pub rows: Vec<RefundRow>,
    /// The sum of all refunds. `None` if nothing can be refunded, or there are several currencies.
    pub total: Option<Money>,
    /// Whether the buyers keep their seats.
    pub keeps_seats: bool,
}

/// The refund of one order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundRow {
    /// Event, time and venue.
    pub show: Show,
    /// The buyer's address.
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The places that it is for, row by row.
    pub places: Vec<String>,
    /// The amount; `None` if nothing can be refunded.
    pub amount: Option<Money>,
}

/// One order, for organisers who help its buyer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrganiserOrder {
    /// Its id.
    pub order: String,
    /// Event, time and venue.
    pub show: Show,
    /// The buyer's address.
    pub address: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The field for another name.
    pub called: FormField,
    /// The field for another address.
    pub email: FormField,
    /// Its state.
    pub standing: OrderStatusView,
    /// The price of the whole order.
    pub total: Money,
    /// Its seats and places.
    pub items: Vec<HoldItem>,
    /// What can still be refunded; `None` if nothing.
    pub left: Option<Money>,
    /// Its history, the oldest entry first.
    pub history: Vec<OrderHistoryEntry>,
    /// A link that opens its tickets, if it was just made.
    pub link: Option<TicketLink>,
    /// What was just done.
    pub done: Option<OrderDone>,
}

/// An entry in the history of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderHistoryEntry {
    /// What happened.
    pub what: OrderHistoryEvent,
    /// When, if that is known.
    pub at: Option<Moment>,
}

/// The kinds of entries.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "fact", rename_all = "snake_case")]
pub enum OrderHistoryEvent {
    /// Its buyer was admitted from the line.
    CameIn {
        /// The place in line.
        place: u64,
    },
    /// It was placed.
    Ordered {
        /// The channel through which its seats were held.
        channel: Option<String>,
    },
    /// It was paid.
    Paid {
        /// How much.
        amount: Money,
    },
    /// A payment failed.
    Declined {
        /// How much.
        amount: Money,
    },
    /// A refund was paid.
    WentBack {
        /// How much.
        amount: Money,
    },
    /// A refund failed.
    CameBack {
        /// How much.
        amount: Money,
    },
    /// A refund is due, but not paid yet.
    Due {
        /// How much.
        amount: Money,
    },
    /// Seats and places were taken back.
    Returned {
        /// Which, row by row.
        places: Vec<String>,
    },
    /// It was canceled.
    Canceled,
    /// It was not paid in time.
    Expired,
}

/// A link that opens the tickets of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TicketLink {
    /// The whole address.
    pub url: String,
    /// When it expires.
    pub ends_at: Moment,
}

/// What was done with an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderDone {
    /// Money goes back.
    Refund,
    /// The address was changed.
    Address,
}

impl OrderDone {
    /// All of them.
    pub const ALL: [Self; 2] = [Self::Refund, Self::Address];

    /// The name in addresses.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Refund => "refund",
            Self::Address => "address",
        }
    }
}
