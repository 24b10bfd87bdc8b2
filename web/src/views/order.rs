//! The checkout, order and ticket pages.

use super::{Hold, HoldItem, Moment, Money, SeatName, Show};
use serde::Serialize;

/// The checkout page for a hold.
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
    /// The card token.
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
    /// The email address has no @.
    NoAt,
    /// The value is invalid.
    Wrong,
    /// The value is too long.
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
    /// The order is awaiting payment.
    ToPay {
        /// The form for `POST /orders/{order}/pay`. It does not ask for the e-mail address again.
        pay: Pay,
        /// The seconds left to pay.
        left: u64,
    },
    /// The order is paid, and may be partially refunded.
    Paid {
        /// One pass per seat or standing place.
        passes: Vec<Pass>,
    },
    /// The order was cancelled. Any payment is refunded.
    Canceled,
    /// The order was not paid in time.
    Expired,
    /// The order has been or will be refunded.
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
    /// Whether the pass is valid.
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
    /// The pass was refunded or replaced.
    Void,
}

/// All orders of this visitor.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct MyTickets {
    /// The orders, starting with the next showtime.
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
    /// Whether the order is awaiting payment.
    pub to_pay: bool,
    /// Whether the order has been or will be fully refunded.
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
