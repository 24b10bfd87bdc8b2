//! Queries for sales statistics and order history.

use super::error::CallError;
use super::sender::ClusterCalls;
use vestibule_engine::{Demand, OrderId, OrderNote, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// A showtime's conversion funnel and sales rate; `None` if the group does not have the showtime.
    pub async fn demand(&self, showtime: ShowtimeId) -> Result<Option<Box<Demand>>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Demand(showtime)).await?;
        expect_answer!(answer, ShardAnswer::Demand(demand) => demand)
    }

    /// The organisers' actions on an order, oldest first.
    pub async fn order_notes(&self, order: OrderId) -> Result<Vec<OrderNote>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::OrderNotes(order)).await?;
        expect_answer!(answer, ShardAnswer::OrderNotes(notes) => notes)
    }

    /// The amount of the refund that brought an order's refunds to `total`, if it is known (linearizable read).
    pub async fn refund_reaching(
        &self,
        order: OrderId,
        total: i64,
    ) -> Result<Option<vestibule_engine::Money>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::RefundReaching { order, total }).await?;
        expect_answer!(answer, ShardAnswer::RefundReaching(amount) => amount)
    }
}
