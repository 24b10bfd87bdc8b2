//! Organisers' pages for orders: the list, refunds, and a single order.

use super::{FormField, HoldItem, Moment, Money, Show};
use serde::Serialize;

/// The order search page of an organisation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FoundOrders {
    /// The search.
    pub search: Search,
    /// Shows to choose from.
    pub shows: Vec<Show>,
    /// The orders, the newest first.
    pub rows: Vec<FoundOrder>,
    /// The URL of the next page.
    pub next: Option<String>,
    /// The results of the refunds that were just made.
    pub outcomes: Vec<Outcome>,
}

/// The fields of the search, as they were typed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Search {
    /// Part of a name or address, a seat, or the id of an order.
    pub q: String,
    /// The showtime to filter by. Empty for all showtimes.
    pub showtime: String,
    /// The order state to filter by, using the API's name. Empty for all states.
    pub state: String,
}

/// An order in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FoundOrder {
    /// Its id.
    pub order: String,
    /// Event, time and venue.
    pub show: Show,
    /// The buyer's email address.
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// Its seats and places, row by row: `Stalls H 7, 9`.
    pub places: Vec<String>,
    /// Its state.
    pub standing: OrderStatusView,
    /// When the order was placed.
    pub placed_at: Moment,
    /// The price of the whole order.
    pub total: Money,
}

/// The state of an order, as the box office shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderStatusView {
    /// Awaiting payment.
    ToPay,
    /// Paid.
    Paid,
    /// Paid and partially refunded.
    PartBack,
    /// A full refund is in progress.
    Refunding,
    /// Fully refunded.
    Refunded,
    /// Cancelled.
    Canceled,
    /// Not paid in time.
    Expired,
}

/// The result for one order in a bulk refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Outcome {
    /// The order id.
    pub order: String,
    /// The API error code. `None` if the refund succeeded.
    pub problem: Option<String>,
}

/// The confirmation page shown before a refund, since refunds cannot be reversed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundQuestion {
    /// The URL that the confirmation is posted to.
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
    /// The buyer's email address.
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The seats and places to refund, by row.
    pub places: Vec<String>,
    /// The amount; `None` if nothing can be refunded.
    pub amount: Option<Money>,
}

/// The organiser's page for one order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrganiserOrder {
    /// Its id.
    pub order: String,
    /// Event, time and venue.
    pub show: Show,
    /// The buyer's email address.
    pub address: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
    /// The form field for changing the name.
    pub called: FormField,
    /// The form field for changing the email address.
    pub email: FormField,
    /// Its state.
    pub standing: OrderStatusView,
    /// The price of the whole order.
    pub total: Money,
    /// Its seats and places.
    pub items: Vec<HoldItem>,
    /// The refundable amount, if any.
    pub left: Option<Money>,
    /// The order's history, oldest first.
    pub history: Vec<OrderHistoryEntry>,
    /// The action that just succeeded.
    pub done: Option<OrderDone>,
}

/// An entry in the history of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderHistoryEntry {
    /// The event.
    pub what: OrderHistoryEvent,
    /// The time of the event, if known.
    pub at: Option<Moment>,
}

/// An event in an order's history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "fact", rename_all = "snake_case")]
pub enum OrderHistoryEvent {
    /// The buyer was admitted from the queue.
    CameIn {
        /// The queue position.
        place: u64,
    },
    /// The order was placed.
    Ordered {
        /// The channel through which its seats were held.
        channel: Option<String>,
    },
    /// The order was paid.
    Paid {
        /// The amount.
        amount: Money,
    },
    /// A payment failed.
    Declined {
        /// The amount.
        amount: Money,
    },
    /// A refund was paid.
    WentBack {
        /// The amount.
        amount: Money,
    },
    /// A refund failed.
    CameBack {
        /// The amount.
        amount: Money,
    },
    /// A refund is due, but not paid yet.
    Due {
        /// The amount.
        amount: Money,
    },
    /// Seats or standing places were returned.
    Returned {
        /// The seats and places, by row.
        places: Vec<String>,
    },
    /// The order was cancelled.
    Canceled,
    /// The order was not paid in time.
    Expired,
}

/// An action on an order, for the success message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OrderDone {
    /// A refund was started.
    Refund,
    /// The email address was changed.
    Address,
    /// The link and the entry codes were replaced.
    Reissue,
}

impl OrderDone {
    /// All variants.
    pub const ALL: [Self; 3] = [Self::Refund, Self::Address, Self::Reissue];

    /// The name used in URLs.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Refund => "refund",
            Self::Address => "address",
            Self::Reissue => "reissue",
        }
    }
}
