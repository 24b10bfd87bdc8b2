//! Views for shops that keep their own records of orders.

use crate::{BoughtView, PaymentId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// What a shop has attached to an order. Erasure removes it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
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
#[non_exhaustive]
pub struct OrderChanges {
    /// The orders as they are now, by ascending position.
    pub orders: Vec<(ChangePosition, BoughtView)>,
    /// Whether more orders follow.
    pub has_more: bool,
}
