//! The commands of a shard that make orders, and record what is paid and refunded.

use crate::{AreaId, HoldId, Money, OrderId, PaymentId, SeatId, UserId};
use serde::{Deserialize, Serialize};

/// Makes an order of a hold; its seats stay held until the payment deadline. In one showtime a buyer can place as many
/// orders as the sale allows seats per buyer, and 100 more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceOrder {
    /// Which hold.
    pub hold: HoldId,
    /// Whose hold.
    pub user: UserId,
    /// Where the tickets go: 3 to 254 bytes with an `@` inside.
    pub email: String,
}

/// The longest name of a buyer, in bytes.
pub const BUYER_LEN_MAX: usize = 200;

/// Places an order with the buyer's name. One command does both, so no such order is ever without its name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceNamedOrder {
    /// The order.
    pub order: PlaceOrder,
    /// The buyer's name: 1 to [`BUYER_LEN_MAX`] characters without control characters.
    pub name: String,
}

/// Changes the buyer's name on an order, or sets the first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RenameOrder {
    /// Which order.
    pub order: OrderId,
    /// The buyer's name: 1 to [`BUYER_LEN_MAX`] characters without control characters.
    pub name: String,
}

/// Cancels an order that is not paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelOrder {
    /// Which order.
    pub order: OrderId,
    /// Whose order.
    pub user: UserId,
}

/// Says that an order is about to be charged. No other payment of the order can begin until the result is known, so two
/// attempts to pay at once charge the buyer once. [`RecordPayment`] or [`GiveUpPayment`] ends it. The end of the order
/// does not: money may have been taken, and the payment provider has to be asked.
///
/// Repeating it for a payment that is under way sets the time at which it began to now. A payment that is recorded
/// already answers [`Outcome::PaymentKnown`](crate::Outcome::PaymentKnown). Use a new request id each time: a
/// remembered answer may be out of date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginPayment {
    /// Which order.
    pub order: OrderId,
    /// Whose order.
    pub user: UserId,
    /// The payment, as it will be recorded.
    pub payment: PaymentId,
}

/// Ends a payment that was begun and certainly charged nothing. Changes nothing if the payment is not under way, or has
/// a reference: a buyer may be at its page, so only the provider can say that it has ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiveUpPayment {
    /// Of which order.
    pub order: OrderId,
    /// Which payment.
    pub payment: PaymentId,
}

/// How a payment ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum PaymentOutcome {
    /// The money was taken.
    Succeeded,
    /// No money was taken.
    Failed,
}

/// Records how a payment ended, as reported by the payment provider: in any order, any number of times.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordPayment {
    /// For which order.
    pub order: OrderId,
    /// Which payment.
    pub payment: PaymentId,
    /// How it ended.
    pub outcome: PaymentOutcome,
    /// How much was taken, or was to be taken. 0 to 10^15 minor units.
    pub amount: Money,
}

/// Takes back sold seats. Their price becomes due for refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundOrder {
    /// Which order.
    pub order: OrderId,
    /// Which of its seats. `None`: the whole order.
    pub seats: Option<Vec<SeatId>>,
    /// Why, at most 200 bytes.
    pub reason: String,
}

/// A part of an order that was paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderPart {
    /// All that it has.
    Whole,
    /// These of its seats, 1 to 1,000; one named twice counts once.
    Seats(Vec<SeatId>),
    /// Places without numbers.
    Area {
        /// In which area.
        area: AreaId,
        /// How many of its places there, at least 1.
        quantity: u32,
    },
    /// No seats, only money: at least 1, and at most what was paid and not refunded.
    Amount(Money),
}

/// Makes money of an order due for refund: the price of a part of it, or any amount. No more is refunded than was paid,
/// so a buyer who got money back and kept the seats gets less for them later. [`RefundOrder`] does the same for seats
/// that are taken back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundPart {
    /// Which order.
    pub order: OrderId,
    /// For what.
    pub part: OrderPart,
    /// Whether the buyer keeps the places. With [`OrderPart::Amount`] the buyer always does.
    pub keeps_places: bool,
    /// Why, at most 200 bytes.
    pub reason: String,
}

/// Records how a refund ended, as reported by the payment provider. A refund that succeeded may fail later, when the
/// buyer's bank returns the money: then it is due again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordRefund {
    /// Of which order.
    pub order: OrderId,
    /// Which refund.
    pub refund: PaymentId,
    /// How it ended.
    pub outcome: PaymentOutcome,
    /// How much was refunded, or was to be refunded. 1 to 10^15 minor units.
    pub amount: Money,
}

/// Changes the e-mail address of an order. The gateway checks that the caller works for the organisation; the group
/// does not. Answers [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReaddressOrder {
    /// Which order.
    pub order: OrderId,
    /// Where its tickets go, 3 to 254 bytes with an @ inside.
    pub email: String,
}
