//! Shard commands that place orders and record payments and refunds.

use crate::{AreaId, HoldId, Money, OrderId, PaymentId, SeatId, UserId};
use serde::{Deserialize, Serialize};

/// Creates an order from a hold; its seats stay held until the payment deadline. A buyer's orders per showtime are
/// capped at the per-buyer seat limit plus 100.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceOrder {
    /// The hold.
    pub hold: HoldId,
    /// The hold's owner.
    pub user: UserId,
    /// The email address for the tickets: 3 to 254 bytes with an `@` inside.
    pub email: String,
}

/// The maximum length of a buyer's name, in characters.
pub const BUYER_LEN_MAX: usize = 200;

/// Places an order and sets the buyer's name atomically.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceNamedOrder {
    /// The order.
    pub order: PlaceOrder,
    /// The buyer's name: 1 to [`BUYER_LEN_MAX`] characters without control characters.
    pub name: String,
}

/// Sets or changes the buyer's name on an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RenameOrder {
    /// The order.
    pub order: OrderId,
    /// The buyer's name: 1 to [`BUYER_LEN_MAX`] characters without control characters.
    pub name: String,
}

/// Cancels an order that is not paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelOrder {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
}

/// Records that an order is about to be charged. No other payment of the order can begin until the result is known, so
/// concurrent attempts charge the buyer once. Only [`RecordPayment`] or [`GiveUpPayment`] ends the payment. The payment
/// stays in progress after the order ends, because money may have been taken and the provider must be queried.
///
/// Repeating the command for a payment in progress resets its start time. For a payment already recorded, it returns
/// [`Outcome::PaymentKnown`](crate::Outcome::PaymentKnown). Use a new request id each time, because a cached reply may
/// be stale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginPayment {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
    /// The id under which the payment will be recorded.
    pub payment: PaymentId,
}

/// Abandons a payment that certainly charged nothing. Has no effect if the payment is not in progress or has a provider
/// reference: the buyer may still be on the payment page, so only the provider can end it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiveUpPayment {
    /// The order.
    pub order: OrderId,
    /// The payment.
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

/// Records a payment's outcome as reported by the provider. Reports may be duplicated or arrive out of order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordPayment {
    /// The order.
    pub order: OrderId,
    /// The payment.
    pub payment: PaymentId,
    /// The outcome.
    pub outcome: PaymentOutcome,
    /// The amount charged or attempted, 0 to 10^15 minor units.
    pub amount: Money,
}

/// Takes back sold seats. Their price becomes due for refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundOrder {
    /// The order.
    pub order: OrderId,
    /// The seats to refund. `None` refunds the whole order.
    pub seats: Option<Vec<SeatId>>,
    /// The reason, at most 200 bytes.
    pub reason: String,
}

/// The part of a paid order to refund.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderPart {
    /// The whole order.
    Whole,
    /// 1 to 1,000 of the order's seats. Duplicates count once.
    Seats(Vec<SeatId>),
    /// Unnumbered standing places.
    Area {
        /// The area.
        area: AreaId,
        /// The number of standing places, at least 1.
        quantity: u32,
    },
    /// An amount without any seats: at least 1, and at most the amount paid and not yet refunded.
    Amount(Money),
}

/// Makes part of an order, or an arbitrary amount, due for refund. Total refunds never exceed the amount paid, so an
/// earlier refund can reduce a later one. [`RefundOrder`] is the special case that also releases the seats.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundPart {
    /// The order.
    pub order: OrderId,
    /// The part to refund.
    pub part: OrderPart,
    /// Whether the buyer keeps the seats and standing places. [`OrderPart::Amount`] never releases any.
    pub keeps_places: bool,
    /// The reason, at most 200 bytes.
    pub reason: String,
}

/// Records a refund's outcome as reported by the provider. A successful refund can fail later if the buyer's bank
/// returns the money. The amount then becomes due again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordRefund {
    /// The order.
    pub order: OrderId,
    /// The refund.
    pub refund: PaymentId,
    /// The outcome.
    pub outcome: PaymentOutcome,
    /// How much was refunded, or was to be refunded. 1 to 10^15 minor units.
    pub amount: Money,
}

/// Changes the email address of an order. The gateway checks that the caller works for the organisation; the group does
/// not. From level 4, an unpaid order must fit the new address's limit. Returns
/// [`Outcome::Ordered`](crate::Outcome::Ordered).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReaddressOrder {
    /// The order.
    pub order: OrderId,
    /// The email address for the tickets, 3 to 254 bytes with an @ inside.
    pub email: String,
}

/// The maximum length of an order's external reference, in characters.
pub const EXTERNAL_REFERENCE_LEN_MAX: usize = 200;
/// The maximum length of a payment's return URL, in characters.
pub const RETURN_URL_LEN_MAX: usize = 2_000;

/// Places an order together with a shop's own reference for it, and optionally the buyer's name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceReferencedOrder {
    /// The order.
    pub order: PlaceOrder,
    /// The buyer's name, as in [`PlaceNamedOrder`].
    pub name: Option<String>,
    /// 1 to [`EXTERNAL_REFERENCE_LEN_MAX`] characters without control characters. It need not be unique.
    pub reference: String,
}

/// Stores where the buyer goes after a hosted payment. An order keeps only the latest URL. The gateway checks that the
/// URL is allowed; the group does not. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetReturnUrl {
    /// The order.
    pub order: OrderId,
    /// The payment.
    pub payment: PaymentId,
    /// 1 to [`RETURN_URL_LEN_MAX`] characters without control characters.
    pub url: String,
}
