//! Queries about order lines and returns. They fail with [`CallError::Upgrading`] if the node is too old.

use super::error::CallError;
use super::sender::ClusterCalls;
use vestibule_engine::{OrderId, OrderLines, ReturnTerms, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// An order's lines and pass transfers (linearizable read).
    pub async fn order_lines(&self, order: OrderId) -> Result<Option<Box<OrderLines>>, CallError> {
        match self.query_without_fallback(order.group(), ShardQuery::OrderLines(order)).await? {
            ShardAnswer::OrderLines(lines) => Ok(lines),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A showtime's return terms, if returns are allowed (linearizable read).
    pub async fn return_terms(&self, showtime: ShowtimeId) -> Result<Option<ReturnTerms>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::ReturnTerms(showtime)).await? {
            ShardAnswer::ReturnTerms(terms) => Ok(terms),
            _ => Err(CallError::Upgrading),
        }
    }
}
