//! Placing, changing and cancelling orders, and their views.

use crate::{
    HoldId, Money, OrderId, OrderState, OrganisationId, PaymentId, Places, SeatId, ShowtimeId, TicketNumber, Timestamp,
    UserId,
};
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

/// Cancels an order that is not paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelOrder {
    /// The order.
    pub order: OrderId,
    /// The order's owner.
    pub user: UserId,
}

/// Sets whether the per-buyer limit also applies per email address, so that all orders with one address total at most
/// `seats_per_buyer_max` places. Addresses are compared ignoring ASCII case and any `+` suffix before the `@`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountAddresses {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// Whether the limit applies. Existing orders over the limit are unaffected.
    pub counts: bool,
}

/// The maximum number of times that an order's ticket link can be replaced.
pub(crate) const LINK_RENEWALS_MAX: u8 = 31;

/// Increments the generation (initially 0) of an order's ticket link. Gateways build the link and accept only the
/// newest generation. Returns [`Outcome::Stored`](crate::Outcome::Stored) with the generation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RenewLink {
    /// The order.
    pub order: OrderId,
}

/// An order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderView {
    /// Its id.
    pub order: OrderId,
    /// The hold that the order was created from. It ends once the order is paid or abandoned.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// The email address for the tickets.
    pub email: String,
    /// The seats and standing places, excluding refunded ones.
    pub places: Places,
    /// The name of the sales channel used for the hold.
    pub channel: Option<String>,
    /// The queue ticket used for the hold. `None` for a sale without a queue or a waitlist offer.
    pub ticket: Option<TicketNumber>,
    /// The price of everything that was ordered. A reversal sets it to what the order costs after its refunds and exchanges.
    pub total: Money,
    /// Its state.
    pub state: OrderState,
    /// When it was placed.
    pub placed_at: Timestamp,
    /// The payment deadline.
    pub pay_by: Timestamp,
    /// The gross amount captured, before refunds.
    pub captured: Money,
    /// Money due for refund.
    pub refund_due: Money,
    /// Money refunded.
    pub refunded: Money,
    /// Payments and refunds in the order recorded. The list has the last 100 successes and up to 100 failures. Bounced
    /// refunds count as failures.
    pub payments: Vec<PaymentView>,
    /// Money taken in other currencies by mistake. All of it is due for refund.
    pub foreign: Vec<ForeignMoney>,
}

/// A payment of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentView {
    /// The payment.
    pub payment: PaymentId,
    /// The outcome.
    pub outcome: PaymentOutcome,
    /// The amount.
    pub amount: Money,
    /// When it was recorded.
    pub at: Timestamp,
    /// Whether this is a refund.
    pub refund: bool,
}

/// How a payment ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum PaymentOutcome {
    /// The money was taken.
    Succeeded,
    /// No money was taken.
    Failed,
}

/// Money taken in a currency that is not the order's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForeignMoney {
    /// Money taken.
    pub captured: Money,
    /// Money refunded.
    pub refunded: Money,
}

/// An order with its refunded places and the buyer's name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoughtView {
    /// The order.
    pub order: OrderView,
    /// Its seats and places that were refunded since the group reached level 2.
    pub refunded: Places,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
}

/// A filter for orders. All conditions must hold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderFilter {
    /// The organisation whose orders are searched.
    pub organisation: OrganisationId,
    /// Only orders for this showtime.
    pub showtime: Option<ShowtimeId>,
    /// Only orders in this state.
    pub state: Option<OrderState>,
    /// Text to find in the email address or name, ignoring case and accents, or a whole external reference.
    pub text: Option<String>,
    /// Orders containing any of these seats also match, regardless of `text`.
    pub seats: Vec<(ShowtimeId, SeatId)>,
    /// The pagination cursor: only orders placed before this one.
    pub before: Option<OrderId>,
    /// The maximum number of orders to return; never more than 1,000.
    pub limit: u32,
}

/// An entry in an order's change history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderNote {
    /// The time.
    pub at: Timestamp,
    /// The change.
    pub change: OrderChanged,
}

/// A change to an order. Variants are stored by position, so new ones go at the end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OrderChanged {
    /// A refund was issued.
    Refunded {
        /// The amount. It is 0 for places that cost nothing or were already refunded.
        amount: Money,
        /// The reason as entered.
        reason: String,
    },
    /// The email address was changed.
    Readdressed {
        /// The previous address.
        from: String,
    },
    /// The buyer's name was changed.
    Renamed {
        /// The previous name, if any.
        from: Option<String>,
    },
    /// The tickets were resent.
    Resent {
        /// The recipient.
        to: String,
    },
    /// An email bounced. This is not an organiser's action.
    Bounced {
        /// The recipient.
        address: String,
        /// The mail server's response.
        why: String,
    },
    /// A payment bought nothing, because the tour has barred its buyer, address or card. Level 7 added it.
    PaymentBarred {
        /// The amount that is due for refund.
        amount: Money,
        /// Where the buyer can object. Empty if the exclusion was being erased.
        contact: String,
    },
}
