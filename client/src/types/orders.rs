//! Orders, with their payments, refunds and passes.

use super::{HoldId, Money, OrderId, PassId, PaymentId, PricedPlaces, PricedSeat, Refunder, SeatDetails, ShowtimeId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use time::OffsetDateTime;

/// An order.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Order {
    /// Its id.
    pub order_id: OrderId,
    /// Its state.
    #[serde(alias = "status")]
    pub state: OrderState,
    /// Its seats.
    #[serde(default)]
    pub seats: Vec<PricedSeat>,
    /// Standing places, by area.
    #[serde(default)]
    pub areas: Vec<Value>,
    /// The total price.
    pub total: Money,
    /// All other JSON fields.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

/// The state of an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum OrderState {
    /// Awaiting payment.
    PendingPayment,
    /// The order is paid and its seats are sold.
    Completed,
    /// Cancelled by the buyer.
    Canceled,
    /// Not paid in time.
    Expired,
    /// A refund is due.
    RefundDue,
    /// The order was refunded.
    Refunded,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// A pass, which admits one person to the venue.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Pass {
    /// Its id.
    pub pass_id: PassId,
    /// The content of the QR code scanned at the door. `None` for a void pass.
    #[serde(default)]
    pub code: Option<String>,
    /// The seat, for a seated pass.
    #[serde(default)]
    pub seat: Option<PricedSeat>,
    /// The area, for a standing pass.
    #[serde(default)]
    pub area: Option<PricedSeat>,
    /// Whether the pass is valid.
    pub state: PassState,
    /// All other JSON fields.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

/// The state of a pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum PassState {
    /// Valid for entry.
    Valid,
    /// Already used for entry.
    Used,
    /// The pass was refunded or replaced.
    Void,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// A payment.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Payment {
    /// Its id.
    #[serde(default)]
    pub payment_id: Option<PaymentId>,
    /// Its status.
    #[serde(alias = "state")]
    pub status: PaymentStatus,
    /// The URL at which the buyer must confirm the payment.
    #[serde(default)]
    pub redirect_url: Option<String>,
    /// All other JSON fields.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

/// The status of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum PaymentStatus {
    /// The amount was captured.
    Succeeded,
    /// The card was declined.
    Failed,
    /// The buyer must confirm the payment.
    RequiresAction,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// The part of an order to refund.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum RefundPart {
    /// These seats of the order.
    Seats(Vec<String>),
    /// Standing places in an area.
    Places {
        /// The area's name.
        area: String,
        /// The number of standing places.
        quantity: u32,
    },
    /// An amount only. The buyer keeps all seats.
    Amount(Money),
}

/// `POST /orders`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewOrder {
    /// The hold whose seats are ordered.
    pub hold_id: HoldId,
    /// The address to send the passes to.
    pub email: String,
    /// The buyer's name, for the list of guests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Your own reference for the order, such as a cart id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub external_reference: Option<String>,
    /// The ticket types. Other places get the current tier, or else the full price.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tickets: Vec<super::TicketChoice>,
    /// A promo code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// The total of the [`Quote`](super::Quote) that the buyer saw. Required with `tickets` or `promo_code`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<Money>,
    /// The text of the marketing consent, if the buyer gave it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub marketing_consent: Option<String>,
}

impl NewOrder {
    /// Creates a request with only the required fields.
    pub fn new(hold_id: HoldId, email: impl Into<String>) -> Self {
        Self {
            hold_id,
            email: email.into(),
            name: None,
            external_reference: None,
            tickets: Vec::new(),
            promo_code: None,
            expected_total: None,
            marketing_consent: None,
        }
    }
}

/// A partial update of an order. `None` leaves a field unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct OrderChange {
    /// The new address to send the passes to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The buyer's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Keeps the entry codes valid although the address changes.
    #[serde(rename = "keepCodes", skip_serializing_if = "std::ops::Not::not")]
    pub keep_codes: bool,
}

/// Filters for listing orders. Fields that are `None` are ignored.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct OrderFilter {
    /// Only orders of this showtime.
    pub showtime_id: Option<ShowtimeId>,
    /// A search by buyer name, email address, seat, order id, user id or external reference.
    pub q: Option<String>,
    /// Only orders of this buyer.
    pub user_id: Option<String>,
    /// Only orders with exactly this reference.
    pub external_reference: Option<String>,
    /// Only orders in this state.
    pub state: Option<OrderState>,
    /// Only paid orders for coming showtimes whose valid entry codes were emailed to a former address.
    pub old_codes: bool,
    /// The number of orders on a page.
    pub limit: Option<u32>,
    /// The cursor of the page.
    pub cursor: Option<String>,
}

/// Where a list of changed orders starts.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum ChangesFrom {
    /// With all orders.
    Start,
    /// With the orders that changed at or after this time.
    Time(OffsetDateTime),
    /// After an earlier page, given its [`cursor`](OrderChanges::cursor). This misses no change.
    Cursor(String),
}

/// Orders that have changed, each in its current state.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderChanges {
    /// The orders.
    pub items: Vec<OrderDetails>,
    /// Continues after this page, now or at any later time.
    pub cursor: String,
    /// Whether more changes are already waiting.
    pub has_more: bool,
}

/// An order with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderDetails {
    /// Its id.
    pub order_id: OrderId,
    /// The hold that the order was created from.
    pub hold_id: HoldId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// Its state.
    pub state: OrderState,
    /// The address that the passes are sent to.
    pub email: String,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
    /// The buyer. This field and the next three are `None` in the responses to payments, refunds and other changes.
    pub user_id: Option<String>,
    /// The reference that the order was placed with.
    pub external_reference: Option<String>,
    /// What the order's present places cost, after exchanges and returns.
    pub current_total: Option<Money>,
    /// The latest return URL of a payment.
    pub return_url: Option<String>,
    /// Its seats.
    pub seats: Vec<SeatDetails>,
    /// Standing places, by area.
    pub areas: Vec<PricedPlaces>,
    /// The total price.
    pub total: Money,
    /// When the order was placed.
    #[serde(with = "time::serde::rfc3339")]
    pub placed_at: OffsetDateTime,
    /// The payment deadline, after which an unpaid order expires.
    #[serde(with = "time::serde::rfc3339")]
    pub pay_by: OffsetDateTime,
    /// The amount captured, before refunds.
    pub captured: Money,
    /// Money that still has to be refunded.
    pub refund_due: Money,
    /// Money that was refunded.
    pub refunded: Money,
    /// Its payments and refunds.
    pub payments: Vec<OrderPayment>,
}

/// A payment or a refund of an order.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderPayment {
    /// Its id.
    pub payment_id: PaymentId,
    /// The outcome.
    pub status: PaymentStatus,
    /// The amount.
    pub amount: Money,
    /// The time of the payment or refund.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether it is a refund.
    pub refund: bool,
}

/// A finished payment with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PaymentDetails {
    /// Its id.
    pub payment_id: PaymentId,
    /// The order being paid.
    pub order_id: OrderId,
    /// The outcome.
    pub status: PaymentStatus,
    /// The amount.
    pub amount: Money,
    /// The updated order.
    pub order: OrderDetails,
}

/// `POST /orders/{id}/refunds`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewRefund {
    /// The reason for the refund, for accounting. May be empty.
    pub reason: String,
    /// The part to refund. `None` refunds the whole order.
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    pub part: Option<RefundPart>,
    /// Whether the buyer keeps the refunded seats.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keep_seats: bool,
}

impl NewRefund {
    /// Creates a request with only the required fields.
    pub fn new(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), part: None, keep_seats: false }
    }
}

/// The response to a refund.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Refund {
    /// The updated order. `refunded` increases once the refund completes.
    #[serde(flatten)]
    pub order: OrderDetails,
    /// The party that pays the refund.
    pub paid_back_by: Refunder,
}

/// A pass with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PassDetails {
    /// Its id.
    pub pass_id: PassId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// Its order.
    pub order_id: OrderId,
    /// The content of the QR code scanned at the door. `None` for a void pass.
    pub code: Option<String>,
    /// The seat, for a seated pass.
    pub seat: Option<SeatDetails>,
    /// The area, for a standing pass.
    pub area: Option<SeatDetails>,
    /// The buyer's name, or the order's email address if no name was given.
    pub holder: String,
    /// The version of the pass code. Codes from earlier generations are void.
    pub generation: u32,
    /// Whether the caller can enter with the pass.
    pub state: PassState,
    /// Whether the pass admits anybody, even after a transfer.
    #[serde(default)]
    pub line_state: Option<super::LineState>,
    /// Whether you have sent the pass to somebody else.
    #[serde(default)]
    pub transferred: bool,
    /// The price at which it was sold. `None` for a recipient.
    #[serde(default)]
    pub price: Option<Money>,
    /// The number of the ticket type. 0 is the full price.
    #[serde(default)]
    pub ticket_type: u16,
    /// The name of the ticket type. `None` for the full price.
    pub ticket_type_name: Option<String>,
    /// What the holder must show at the door.
    pub condition: Option<String>,
    /// Whether the pass has been scanned at the door.
    #[serde(default)]
    pub used: bool,
    /// When the code appears, if the organiser withholds it.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub code_available_at: Option<OffsetDateTime>,
    /// The caller's pending or accepted transfer of the pass.
    #[serde(default)]
    pub transfer: Option<super::PassTransfer>,
    /// The problem code with which a return would be refused.
    #[serde(default)]
    pub return_refusal: Option<String>,
}

/// An order's passes, and the deadline for returning them.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderPasses {
    /// The passes, the valid ones first.
    pub items: Vec<PassDetails>,
    /// The deadline for returns; `None` if the organiser does not allow them.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub returns_until: Option<OffsetDateTime>,
}
