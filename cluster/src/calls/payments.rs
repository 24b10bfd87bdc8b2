//! Queries about payment transactions.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    GroupId, LedgerFilter, LedgerLine, MoneyFilter, MoneyPage, MoneyView, OrderId, PaymentId, PollCursor, PollPage,
    PollQueue, PollQueues, ShardAnswer, ShardQuery, Timestamp,
};

impl ClusterCalls {
    /// An order with its transactions (linearizable read).
    pub async fn order_payments(&self, order: OrderId) -> Result<Option<Box<MoneyView>>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::Money(order)).await?;
        expect_answer!(answer, ShardAnswer::Money(view) => view)
    }

    /// A page of a group's orders with a pending payment or refund.
    pub async fn money_due(
        &self,
        group: GroupId,
        filter: MoneyFilter,
        consistency: Consistency,
    ) -> Result<MoneyPage, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::MoneyDue(filter), consistency).await?;
        expect_answer!(answer, ShardAnswer::MoneyDue(page) => page)
    }

    /// A group's queues in which a poll is due at `now`.
    pub async fn poll_queues(
        &self,
        group: GroupId,
        now: Timestamp,
        consistency: Consistency,
    ) -> Result<PollQueues, CallError> {
        let answer = self.read_shard_at(group, ShardQuery::PollQueues(now), consistency).await?;
        expect_answer!(answer, ShardAnswer::PollQueues(queues) => queues)
    }

    /// A page of the orders in a queue whose poll is due at `now` (linearizable read).
    pub async fn polls_due(
        &self,
        queue: PollQueue,
        now: Timestamp,
        after: Option<PollCursor>,
    ) -> Result<PollPage, CallError> {
        let answer = self.read_shard(queue.showtime.group(), ShardQuery::PollsDue { queue, now, after }).await?;
        expect_answer!(answer, ShardAnswer::PollsDue(page) => page)
    }

    /// Looks up a group's transaction for each reference (linearizable read).
    pub async fn referenced(
        &self,
        group: GroupId,
        references: Vec<String>,
    ) -> Result<Vec<Option<(OrderId, PaymentId)>>, CallError> {
        let answer = self.read_shard(group, ShardQuery::Referenced(references)).await?;
        expect_answer!(answer, ShardAnswer::Referenced(found) => found)
    }

    /// A page of a group's ledger, and the cursor of the next page (linearizable read).
    pub async fn ledger(
        &self,
        group: GroupId,
        filter: LedgerFilter,
    ) -> Result<(Vec<LedgerLine>, Option<OrderId>), CallError> {
        let answer = self.read_shard(group, ShardQuery::Ledger(filter)).await?;
        expect_answer!(answer, ShardAnswer::Ledger { lines, next } => (lines, next))
    }
}
