//! The checkout, order and ticket pages.

use super::{Hold, HoldItem, Moment, Money, SeatName, Show};
use serde::Serialize;

/// The page for paying a hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Checkout {
    /// Event, time and venue.
    pub show: Show,
    /// The hold.
    pub hold: Hold,
    /// The form for `POST /holds/{hold}/order`.
    pub pay: Pay,
    /// The URL of the seat selection page.
    pub seats_href: String,
}

/// The fields of a payment form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Pay {
    /// The buyer's name.
    pub name: FormField,
    /// The email address for the tickets.
    pub email: FormField,
    /// The card, as its token.
    pub card: FormField,
    /// The test cards of the sandbox, which moves no money.
    pub cards: Vec<TestCard>,
}

/// A form field with its submitted value and validation error.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FormField {
    /// The submitted value.
    pub value: String,
    /// The validation error.
    pub problem: Option<FieldProblem>,
}

/// A validation error of a form field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FieldProblem {
    /// Nothing was typed or chosen.
    Missing,
    /// An e-mail address without an @.
    NoAt,
    /// It is invalid.
    Wrong,
    /// It is too long.
    TooLong,
}

/// A test card of the sandbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TestCard {
    /// The card token that the form sends.
    pub token: String,
    /// Whether the card is accepted rather than declined.
    pub pays: bool,
}

/// An order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Order {
    /// Its id.
    pub order: String,
    /// Event, time and venue.
    pub show: Show,
    /// Its state.
    pub state: OrderState,
    /// Its seats and places.
    pub items: Vec<OrderLine>,
    /// The price of the whole order, including all fees.
    pub total: Money,
    /// Refunds that `state` does not already describe.
    pub back: Vec<RefundView>,
    /// The email address for the tickets.
    pub email: String,
    /// The buyer's name, if given.
    pub name: Option<String>,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RefundView {
    /// The amount.
    pub amount: Money,
    /// Whether the refund has completed.
    pub done: bool,
}

/// The state of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum OrderState {
    /// It is not paid yet.
    ToPay {
        /// The form for `POST /orders/{order}/pay`. It does not ask for the e-mail address again.
        pay: Pay,
        /// Seconds left.
        left: u64,
    },
    /// It is paid. A part may have been refunded.
    Paid {
        /// One for each seat or place.
        passes: Vec<Pass>,
    },
    /// It was cancelled. Nothing was charged, or it is refunded.
    Canceled,
    /// It was not paid in time.
    Expired,
    /// It was refunded, or will be.
    Refunded(RefundView),
}

/// See [`HoldItem`].
pub type OrderLine = HoldItem;

/// A pass, which admits one person. Pages call it a ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Pass {
    /// The code scanned at the door.
    pub code: String,
    /// The seat, or `None` for a standing place.
    pub seat: Option<SeatName>,
    /// The area of a standing place.
    pub area: Option<String>,
    /// Its price.
    pub price: Option<Money>,
    /// The name of the guest.
    pub holder: Option<String>,
    /// Whether it is valid.
    pub state: PassState,
}

/// The state of a pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PassState {
    /// Valid for entry.
    Valid,
    /// Already used for entry.
    Used,
    /// It was refunded or replaced.
    Void,
}

/// All orders of this visitor.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct MyTickets {
    /// The next show first.
    pub orders: Vec<OrderCard>,
    /// Showtimes for which the visitor is queuing or has an unpaid hold.
    pub places: Vec<Show>,
}

/// An order in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderCard {
    /// Its id.
    pub order: String,
    /// Event, time and venue.
    pub show: Show,
    /// The number of seats and places.
    pub quantity: u32,
    /// The price of the whole order.
    pub total: Money,
    /// Whether it is not paid yet.
    pub to_pay: bool,
    /// Whether it was refunded as a whole, or will be.
    pub refunded: bool,
}

/// The page that opens a queue ticket or order on another device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlacePage {
    /// Event, time and venue.
    pub show: Show,
    /// The token from the URL, for the form `POST /place/{token}`.
    pub token: String,
    /// The queue position or ticket number, if known.
    pub place: Option<u64>,
    /// When the link expires.
    pub ends_at: Option<Moment>,
    /// The order that the link opens. `None` if the link opens a queue ticket.
    pub order: Option<String>,
}
