//! Queries for sales statistics and order history.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{Demand, OrderId, OrderNote, Shard, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// A showtime's conversion funnel and sales rate; `None` if the group does not have the showtime. Fails with
    /// [`CallError::Upgrading`] if the node is too old.
    pub async fn demand(&self, showtime: ShowtimeId) -> Result<Option<Box<Demand>>, CallError> {
        let query = ShardQuery::Demand(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::Demand(demand)) => Ok(demand),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the demand query: {other:?}"))),
            None => Err(CallError::Upgrading),
        }
    }

    /// The organisers' actions on an order, oldest first. Empty if the node is too old for the query.
    pub async fn order_notes(&self, order: OrderId) -> Result<Vec<OrderNote>, CallError> {
        let query = ShardQuery::OrderNotes(order);
        match self.query_if_supported::<Shard>(order.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::OrderNotes(notes)) => Ok(notes),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the order notes query: {other:?}"))),
            None => Ok(Vec::new()),
        }
    }

    /// The amount of the refund that brought an order's refunds to `total`, if it is known (linearizable read).
    pub async fn refund_reaching(
        &self,
        order: OrderId,
        total: i64,
    ) -> Result<Option<vestibule_engine::Money>, CallError> {
        match self.query_without_fallback(order.group(), ShardQuery::RefundReaching { order, total }).await? {
            ShardAnswer::RefundReaching(amount) => Ok(amount),
            _ => Err(CallError::Upgrading),
        }
    }
}
