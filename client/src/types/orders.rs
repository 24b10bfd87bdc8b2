//! Orders, with their payments, refunds and passes.

use super::{HoldId, Money, OrderId, PassId, PaymentId, PricedPlaces, PricedSeat, SeatDetails, ShowtimeId};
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
    /// Places in areas.
    #[serde(default)]
    pub areas: Vec<Value>,
    /// What it costs.
    pub total: Money,
    /// All other members.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

/// The state of an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum OrderState {
    /// To be paid.
    PendingPayment,
    /// Paid, the seats are sold.
    Completed,
    /// Canceled by its buyer.
    Canceled,
    /// Not paid in time.
    Expired,
    /// A refund is due.
    RefundDue,
    /// It was refunded.
    Refunded,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// With a pass, one person enters the venue.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Pass {
    /// Its id.
    pub pass_id: PassId,
    /// The text that doors scan, for a QR code. A void pass has none.
    #[serde(default)]
    pub code: Option<String>,
    /// The seat, if it is for one.
    #[serde(default)]
    pub seat: Option<PricedSeat>,
    /// The area, by its name, if it is for a place in one.
    #[serde(default)]
    pub area: Option<PricedSeat>,
    /// Whether it is valid.
    pub state: PassState,
    /// All other members.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

/// The state of a pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum PassState {
    /// It opens the door.
    Valid,
    /// Somebody has entered with it.
    Used,
    /// It was refunded or replaced.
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
    /// The page on which the buyer has to confirm it.
    #[serde(default)]
    pub redirect_url: Option<String>,
    /// All other members.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

/// The status of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum PaymentStatus {
    /// The money is taken.
    Succeeded,
    /// The card was declined.
    Failed,
    /// The buyer has to confirm it.
    RequiresAction,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// What a refund is for.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum RefundPart {
    /// These seats of the order.
    Seats(Vec<String>),
    /// This many of its places in an area.
    Places {
        /// The area's name.
        area: String,
        /// How many places.
        quantity: u32,
    },
    /// An amount that is not for particular seats: the buyer keeps all of them.
    Amount(Money),
}

/// `POST /orders`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewOrder {
    /// The hold whose seats are ordered.
    pub hold_id: HoldId,
    /// Where the passes go.
    pub email: String,
    /// The buyer's name, for the list of guests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

impl NewOrder {
    /// Takes what is required, and leaves the rest out.
    pub fn new(hold_id: HoldId, email: impl Into<String>) -> Self {
        Self { hold_id, email: email.into(), name: None }
    }
}

/// A change to an order. What is `None` stays as it is.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct OrderChange {
    /// Where the passes go from now on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The buyer's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// Which orders to list. `None` does not filter.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct OrderFilter {
    /// Only orders of this showtime.
    pub showtime_id: Option<ShowtimeId>,
    /// Words of the name or the address, a seat, or the id of an order.
    pub q: Option<String>,
    /// Only orders in this state.
    pub state: Option<OrderState>,
    /// The number of orders on a page.
    pub limit: Option<u32>,
    /// The cursor of the page.
    pub cursor: Option<String>,
}

/// All that the API says of an order.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrderDetails {
    /// Its id.
    pub order_id: OrderId,
    /// The hold that it was made of.
    pub hold_id: HoldId,
    /// In which showtime.
    pub showtime_id: ShowtimeId,
    /// Its state.
    pub state: OrderState,
    /// Where the passes go.
    pub email: String,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
    /// Its seats.
    pub seats: Vec<SeatDetails>,
    /// Places in areas.
    pub areas: Vec<PricedPlaces>,
    /// What it costs.
    pub total: Money,
    /// When it was placed.
    #[serde(with = "time::serde::rfc3339")]
    pub placed_at: OffsetDateTime,
    /// It expires if it is not paid by then.
    #[serde(with = "time::serde::rfc3339")]
    pub pay_by: OffsetDateTime,
    /// Money taken, including what was refunded.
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
    /// How it ended.
    pub status: PaymentStatus,
    /// How much.
    pub amount: Money,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether it is a refund.
    pub refund: bool,
}

/// All that the API says of a payment that was just made.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PaymentDetails {
    /// Its id.
    pub payment_id: PaymentId,
    /// The order that it is for.
    pub order_id: OrderId,
    /// How it ended.
    pub status: PaymentStatus,
    /// How much.
    pub amount: Money,
    /// The order as it is now.
    pub order: OrderDetails,
}

/// `POST /orders/{id}/refunds`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewRefund {
    /// For the books. It may be empty.
    pub reason: String,
    /// What is refunded; `None` is the whole order.
    #[serde(flatten, skip_serializing_if = "Option::is_none")]
    pub part: Option<RefundPart>,
    /// Whether the buyer keeps the seats all the same.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keep_seats: bool,
}

impl NewRefund {
    /// Takes what is required, and leaves the rest out.
    pub fn new(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), part: None, keep_seats: false }
    }
}

/// The response to a refund.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Refund {
    /// The order as it is now. `refunded` grows once the money has been sent.
    #[serde(flatten)]
    pub order: OrderDetails,
    /// Who sends the money.
    pub paid_back_by: Refunder,
}

/// Who sends the money of a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum Refunder {
    /// The payment provider.
    Provider,
    /// The organiser, by hand, because the provider cannot.
    Organizer,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}

/// All that the API says of a pass.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PassDetails {
    /// Its id.
    pub pass_id: PassId,
    /// For which showtime.
    pub showtime_id: ShowtimeId,
    /// Its order.
    pub order_id: OrderId,
    /// The text that doors scan, for a QR code. A void pass has none.
    pub code: Option<String>,
    /// The seat, if it is for one.
    pub seat: Option<SeatDetails>,
    /// The area, if it is for a place in one.
    pub area: Option<SeatDetails>,
    /// The buyer's name, or the address of the order if no name was given.
    pub holder: String,
    /// A new generation makes older codes void.
    pub generation: u32,
    /// Whether it is valid.
    pub state: PassState,
}
