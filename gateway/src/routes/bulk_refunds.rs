//! The API handler that refunds several orders.

use crate::common::error::{no_such_order, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::Body;
use crate::http::responses::{ApiResult, json};
use crate::services::{AppState, RefundSelection};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::bulk_refunds::{BulkRefundBody, BulkRefundInput, BulkRefundResultBody};
use vestibule_engine::OrderId;

const ORDERS_MAX: usize = 100;

/// Each order has its own request id, so a retry refunds only those that are left.
pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(BulkRefundInput { order_ids, reason, .. }): Body<BulkRefundInput>,
) -> ApiResult<BulkRefundBody> {
    key.required()?;
    if !(1..=ORDERS_MAX).contains(&order_ids.len()) {
        return Err(out_of_bounds("orderIds", format!("expected 1 to {ORDERS_MAX} orders")).into());
    }
    let mut items = Vec::with_capacity(order_ids.len());
    for order_id in order_ids {
        let refused = match order_id.parse::<OrderId>().ok() {
            Some(id) => {
                let key = key.step(&id.to_string());
                app.payments.refund_order(caller, id, RefundSelection::Whole, false, reason.clone(), &key).await.err()
            }
            None => Some(no_such_order()),
        };
        let mut item = BulkRefundResultBody { order_id, ..BulkRefundResultBody::default() };
        match refused {
            Some(error) if error.is_server_error() => return Err(error.into()),
            Some(error) => {
                item.code = Some(error.code().to_string());
                item.detail = Some(error.to_string());
            }
            None => {}
        }
        items.push(item);
    }
    json(StatusCode::ACCEPTED, &BulkRefundBody { items })
}
