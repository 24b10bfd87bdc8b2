//! Refunding several orders with one request.

use crate::ids::OrderId;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /refunds`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BulkRefundInput {
    #[schema(min_items = 1, max_items = 100)]
    pub order_ids: Vec<OrderId>,
    pub reason: String,
}

/// The result for each order, in the order of the request.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BulkRefundBody {
    pub items: Vec<BulkRefundResultBody>,
}

/// Whether the refund of one order has started.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BulkRefundResultBody {
    pub order_id: OrderId,
    /// The problem code if the order was not refunded, and `null` otherwise.
    pub code: Option<String>,
    /// Why the order was not refunded.
    pub detail: Option<String>,
}
