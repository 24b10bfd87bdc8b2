//! Refunding several orders with one request.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /refunds`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BulkRefundInput {
    #[schema(min_items = 1, max_items = 100)]
    pub order_ids: Vec<String>,
    pub reason: String,
}

/// The result for each order, in the order of the request.
#[derive(Debug, Serialize, ToSchema)]
pub struct BulkRefundBody {
    pub items: Vec<BulkRefundResultBody>,
}

/// Whether the refund of one order has started.
#[derive(Debug, Default, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct BulkRefundResultBody {
    pub order_id: String,
    /// The problem code if the order was not refunded, and `null` otherwise.
    pub code: Option<&'static str>,
    /// Why the order was not refunded.
    pub detail: Option<String>,
}
