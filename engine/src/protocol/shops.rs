//! External references, return addresses and change tracking, for shops that keep their own records of orders.

use crate::{BoughtView, OrderId, PaymentId, PlaceOrder, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// The maximum length of an order's external reference, in characters.
pub(crate) const EXTERNAL_REFERENCE_LEN_MAX: usize = 200;

/// The maximum length of a payment's return URL, in characters.
pub const RETURN_URL_LEN_MAX: usize = 2_000;

/// Places an order together with a shop's own reference for it, and optionally the buyer's name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlaceReferencedOrder {
    /// The order.
    pub order: PlaceOrder,
    /// The buyer's name, as in [`PlaceNamedOrder`](crate::PlaceNamedOrder).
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

/// What a shop has attached to an order. Erasure removes it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShopData {
    /// The shop's own reference for the order.
    pub reference: Option<String>,
    /// The latest hosted payment that has a return URL, and that URL.
    pub return_url: Option<(PaymentId, String)>,
}

/// Exact values to find orders by. Each value that is given must match.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderKey {
    /// The buyer.
    pub user: Option<UserId>,
    /// The external reference.
    pub reference: Option<String>,
}

/// The position of an order's last change. Within a group, every change has a higher position than all earlier ones.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ChangePosition {
    /// The time of the change. It is 0 for an order that has not changed since the group reached level 4.
    pub at: Timestamp,
    /// Orders the changes of one millisecond. No change has the number 0, which therefore means "from `at` on".
    pub number: u64,
}

/// One page of changed orders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderChanges {
    /// The orders as they are now, by ascending position.
    pub orders: Vec<(ChangePosition, BoughtView)>,
    /// Whether more orders follow.
    pub has_more: bool,
}
