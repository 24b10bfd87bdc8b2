//! Orders, with their payments, refunds and passes.

use super::{Money, OrderId, PassId, PaymentId, PricedSeat};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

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
