//! The box office page, where clerks sell tickets and exchange seats.

use super::{Moment, Money, OrderLink, PageView, PagerView, SeatName, Show};
use serde::Serialize;
use std::collections::BTreeMap;

/// The seat picker, and beside it the basket or the last result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterForm {
    pub show: Show,
    pub venue: String,
    /// Whether the performance is today at its venue.
    pub is_today: bool,
    /// Whether it has started, after which there are no invoices.
    pub has_started: bool,
    /// Whether it was cancelled.
    pub is_canceled: bool,
    /// The first seat as a clerk would type it. `None` if the venue has only standing places.
    pub example: Option<String>,
    /// The price bands that have seats, and the standing areas.
    pub sources: Vec<CounterSource>,
    /// The sales channels that have seats.
    pub channels: Vec<String>,
    /// The blocks, for the map. Empty in the response to a form.
    pub blocks: Vec<CounterBlock>,
    /// The ticket types on sale, without the full price.
    pub types: Vec<CounterTicketType>,
    pub has_promo_codes: bool,
    /// The number of decimals of its currency.
    pub digits: u32,
    /// The form's values, by field name.
    pub fields: BTreeMap<String, String>,
    /// The customer's seats.
    pub basket: Option<CounterBasket>,
    /// The order whose seats are being exchanged.
    pub exchange: Option<CounterExchange>,
    /// The sale, void or exchange that was just completed.
    pub result: Option<CounterResult>,
    /// One of [`COUNTER_ERRORS`].
    pub error: Option<&'static str>,
    /// The section that the seat map draws behind the stage.
    pub behind_stage: Option<String>,
    /// For an exchange: like [`OrderCorrections::cash_before`](super::OrderCorrections::cash_before).
    pub cash_before: i64,
}

impl PageView for CounterForm {
    fn template(&self) -> &'static str {
        "organiser/counter/sale.html"
    }
}

/// The choice of a performance (`/organiser/box-office`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterPerformances {
    /// Today's and later performances, in order.
    pub rows: Vec<CounterPerformance>,
    pub pager: Option<PagerView>,
}

impl PageView for CounterPerformances {
    fn template(&self) -> &'static str {
        "organiser/counter/performances.html"
    }
}

/// The errors that the box office explains in its own words: problem codes, and the names of invalid fields.
pub const COUNTER_ERRORS: &[&str] = &[
    "seats_unavailable",
    "wrong_role",
    "no_seats_fit",
    "area_full",
    "too_many_seats",
    "no_such_seat",
    "hold_gone",
    "amount_changed",
    "promo_code_unknown",
    "promo_code_expired",
    "promo_code_used_up",
    "ticket_type_not_available",
    "ticket_type_limit",
    "day_ended",
    "void_period_over",
    "order_changed",
    "pass_used",
    "pass_transferred",
    "pass_not_valid",
    "seat_refunded_before",
    "wrong_order_state",
    "outcome_unknown",
    "upgrading",
    "email",
    "name",
    "reason",
    "tendered",
    "spots",
    "settlement",
    "replaced",
];

/// A performance that the box office can sell.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterPerformance {
    /// The event, time and venue.
    pub show: Show,
    pub is_today: bool,
    /// The available places, if they are known.
    pub left: Option<u64>,
}

/// A price band or a standing area to take places from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterSource {
    pub name: String,
    pub is_area: bool,
    pub price: Money,
    /// The available places.
    pub left: u32,
}

/// A customer's hold with its price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterBasket {
    pub hold: String,
    /// When it expires.
    pub expires_at: Moment,
    /// Its places.
    pub lines: Vec<CounterLine>,
    /// The amount to pay.
    pub total: Money,
    /// The amount that a promo code takes off.
    pub discount: Money,
    /// Round amounts above the total that the customer may hand over.
    pub notes: Vec<Money>,
}

/// A place in the basket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterLine {
    /// The place and its price.
    pub ticket: CounterTicket,
    /// The chosen type's number.
    pub ticket_type: u8,
    /// The numbers of the types that have a price for this place, without the full price.
    pub offered: Vec<u8>,
    /// The reason for which the seat is blocked.
    pub block: Option<String>,
}

/// A seat or standing place with its type and price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterTicket {
    /// The number that identifies it in forms.
    pub line_id: u32,
    pub seat: Option<SeatName>,
    pub area: Option<String>,
    /// The ticket type's name. Empty for the full price.
    pub type_name: String,
    /// What the holder must show.
    pub condition: String,
    /// The price after any discount.
    pub price: Money,
}

/// An order whose seats are being exchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterExchange {
    pub order: OrderLink,
    /// The buyer's name or email address. It may be empty.
    pub buyer: String,
    /// The valid tickets.
    pub tickets: Vec<ExchangeTicket>,
    /// `None` until both sides are chosen.
    pub quote: Option<ExchangePrice>,
}

/// The latest sale, void or exchange of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterResult {
    pub order: OrderLink,
    /// `sale`, `void`, `exchange`, `payment` (of a reservation) or `payment-void`.
    pub kind: &'static str,
    /// `cash`, `terminal`, `invoice`, `complimentary` or `none`.
    pub method: &'static str,
    /// The amount that was taken or invoiced. Negative if it was paid out.
    pub amount: Money,
    /// The change for the cash that was handed over.
    pub change: Option<Money>,
    /// The deadline of an unpaid invoice.
    pub pay_by: Option<Moment>,
    /// The amount that has yet to be refunded.
    pub refund_due: Money,
    pub name: Option<String>,
    /// The customer's email address. It may be empty.
    pub email: String,
    /// The tickets to print.
    pub tickets: Vec<PrintableTicket>,
    /// Whether the sale can still be voided.
    pub can_void: bool,
    pub has_receipts: bool,
}

/// Seats that are blocked for one reason.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterBlock {
    pub reason: String,
    pub seats: Vec<u32>,
}

/// A ticket type that the box office sells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CounterTicketType {
    pub id: u8,
    pub name: String,
}

/// A valid ticket of the order that is being exchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ExchangeTicket {
    pub ticket: CounterTicket,
    /// `None` if the ticket cannot be exchanged.
    pub is_chosen: Option<bool>,
}

/// The price of an exchange.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ExchangePrice {
    /// The price of the chosen tickets.
    pub old: Money,
    /// The amount that the customer owes.
    pub difference: Money,
}

/// A ticket with its number and entry code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PrintableTicket {
    pub ticket: CounterTicket,
    pub number: String,
    pub code: String,
}
