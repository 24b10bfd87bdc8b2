//! Finding orders, changing them, and refunding them.

use crate::client::{Call, Connector};
use crate::path::segments;
use crate::{
    BulkRefundResult, ChangesFrom, Client, Error, IdempotencyKey, Link, List, NewRefund, Order, OrderChange,
    OrderChanges, OrderDetails, OrderFilter, OrderId, Refund, RefundPart, Token,
};
use http::Method;
use serde::Serialize;
use serde_json::json;
use time::format_description::well_known::Rfc3339;

/// The box office. These calls require an organiser's token.
impl<C: Connector> Client<C> {
    /// Finds orders of the organisation, the newest first.
    pub async fn orders(&self, token: &Token, filter: &OrderFilter) -> Result<List<OrderDetails>, Error> {
        let state = json!(filter.state);
        let call = Call::get("/orders")
            .token(token)
            .query("showtimeId", filter.showtime_id.as_ref().map(|id| id.0.as_str()))
            .query("q", filter.q.as_deref())
            .query("userId", filter.user_id.as_deref())
            .query("externalReference", filter.external_reference.as_deref())
            .query("oldCodes", filter.old_codes.then_some("true"))
            .query("state", state.as_str());
        self.fetch_json(call.page(filter.limit, filter.cursor.as_deref())).await
    }

    /// Lists the organisation's orders that are new or have changed, the oldest change first.
    pub async fn order_changes(
        &self,
        token: &Token,
        from: &ChangesFrom,
        limit: Option<u32>,
    ) -> Result<OrderChanges, Error> {
        let (since, cursor) = match from {
            ChangesFrom::Start => (None, None),
            ChangesFrom::Time(time) => {
                (Some(time.format(&Rfc3339).map_err(|error| Error::BadCall(error.to_string()))?), None)
            }
            ChangesFrom::Cursor(cursor) => (None, Some(cursor.as_str())),
        };
        let call = Call::get("/order-changes").token(token).query("since", since.as_deref());
        self.fetch_json(call.page(limit, cursor)).await
    }

    /// Changes an order's email address or buyer name.
    pub async fn change_order(
        &self,
        token: &Token,
        order: &OrderId,
        change: &OrderChange,
        key: &IdempotencyKey,
    ) -> Result<OrderDetails, Error> {
        self.fetch_json(Call::new(Method::PATCH, segments!["orders", order]).token(token).key(key).json(change)).await
    }

    /// Creates a link that opens an order's passes on any device.
    pub async fn link_order(&self, token: &Token, order: &OrderId) -> Result<Link, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "link"]).token(token)).await
    }

    /// Refunds a whole order or some of its seats.
    pub async fn refund(
        &self,
        token: &Token,
        order: &OrderId,
        seats: Option<&[String]>,
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<Order, Error> {
        let body = match seats {
            Some(seats) => json!({"seats": seats, "reason": reason}),
            None => json!({"reason": reason}),
        };
        self.fetch_json(Call::post(segments!["orders", order, "refunds"]).token(token).key(key).json(&body)).await
    }

    /// Refunds a part of an order, or any amount. With `keep_seats` the buyer keeps the seats.
    pub async fn refund_part(
        &self,
        token: &Token,
        order: &OrderId,
        part: &RefundPart,
        keep_seats: bool,
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<Order, Error> {
        #[derive(Serialize)]
        #[serde(rename_all = "camelCase")]
        struct Body<'a> {
            #[serde(flatten)]
            part: &'a RefundPart,
            #[serde(skip_serializing_if = "std::ops::Not::not")]
            keep_seats: bool,
            reason: &'a str,
        }
        let body = Body { part, keep_seats, reason };
        self.fetch_json(Call::post(segments!["orders", order, "refunds"]).token(token).key(key).json(&body)).await
    }

    /// Refunds an order in full or in part. The result names the party that pays the refund.
    pub async fn refund_order(
        &self,
        token: &Token,
        order: &OrderId,
        refund: &NewRefund,
        key: &IdempotencyKey,
    ) -> Result<Refund, Error> {
        self.fetch_json(Call::post(segments!["orders", order, "refunds"]).token(token).key(key).json(refund)).await
    }

    /// Refunds up to 100 orders in full, each separately.
    pub async fn refund_orders(
        &self,
        token: &Token,
        orders: &[OrderId],
        reason: &str,
        key: &IdempotencyKey,
    ) -> Result<Vec<BulkRefundResult>, Error> {
        #[derive(serde::Deserialize)]
        struct Results {
            items: Vec<BulkRefundResult>,
        }
        let results: Results = self
            .fetch_json(
                Call::post("/refunds").token(token).key(key).json(&json!({"orderIds": orders, "reason": reason})),
            )
            .await?;
        Ok(results.items)
    }
}
