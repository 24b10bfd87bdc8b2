//! Queries about payment transactions. Older nodes store no transactions and do not support these queries.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    GroupId, LedgerFilter, LedgerLine, MoneyFilter, MoneyPage, MoneyUnderWay, MoneyView, OrderId, PaymentHistory,
    PaymentId, PollCursor, PollPage, PollQueue, PollQueues, Shard, ShardAnswer, ShardQuery, Timestamp,
};

/// The maximum number of orders per page from an older node.
const LEGACY_PAGE_LEN: u32 = 50;

impl ClusterCalls {
    /// An order with its transactions (linearizable read). Fails with [`CallError::Upgrading`] if the node is too old.
    pub async fn order_payments(&self, order: OrderId) -> Result<Option<Box<MoneyView>>, CallError> {
        match self
            .query_if_supported::<Shard>(order.group(), &ShardQuery::Money(order), Consistency::Linearizable)
            .await?
        {
            Some(ShardAnswer::Money(view)) => Ok(view),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A group's orders with a pending payment or refund. An older node ignores the filter, and counts the orders that
    /// owe money only within this page.
    pub async fn money_due(
        &self,
        group: GroupId,
        filter: MoneyFilter,
        consistency: Consistency,
    ) -> Result<MoneyPage, CallError> {
        if let Some(ShardAnswer::MoneyDue(page)) =
            self.query_if_supported::<Shard>(group, &ShardQuery::MoneyDue(filter), consistency).await?
        {
            return Ok(page);
        }
        let found = self.money_under_way(group, filter.after, LEGACY_PAGE_LEN, consistency).await?;
        let next = found.last().filter(|_| found.len() == LEGACY_PAGE_LEN as usize).map(|last| last.order.order);
        let owing = found.iter().filter(|found| found.refund.is_some()).count() as u64;
        let view = |MoneyUnderWay { order, payment, refund }| MoneyView {
            order,
            dealings: PaymentHistory::default(),
            payment,
            refund,
        };
        Ok(MoneyPage { orders: found.into_iter().map(view).collect(), next, owing })
    }

    /// A group's queues in which a poll is due at `now`, or `None` if the node is too old to have queues.
    pub async fn poll_queues(
        &self,
        group: GroupId,
        now: Timestamp,
        consistency: Consistency,
    ) -> Result<Option<PollQueues>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::PollQueues(now), consistency).await? {
            Some(ShardAnswer::PollQueues(queues)) => Ok(Some(queues)),
            _ => Ok(None),
        }
    }

    /// A page of the orders in a queue whose poll is due at `now` (linearizable read).
    pub async fn polls_due(
        &self,
        queue: PollQueue,
        now: Timestamp,
        after: Option<PollCursor>,
    ) -> Result<PollPage, CallError> {
        let query = ShardQuery::PollsDue { queue, now, after };
        match self.query_if_supported::<Shard>(queue.showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::PollsDue(page)) => Ok(page),
            _ => Err(CallError::Upgrading),
        }
    }

    /// Looks up a group's transaction for each reference (linearizable read).
    pub async fn referenced(
        &self,
        group: GroupId,
        references: Vec<String>,
    ) -> Result<Vec<Option<(OrderId, PaymentId)>>, CallError> {
        match self
            .query_if_supported::<Shard>(group, &ShardQuery::Referenced(references), Consistency::Linearizable)
            .await?
        {
            Some(ShardAnswer::Referenced(found)) => Ok(found),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A page of a group's ledger, and the cursor of the next page (linearizable read).
    pub async fn ledger(
        &self,
        group: GroupId,
        filter: LedgerFilter,
    ) -> Result<(Vec<LedgerLine>, Option<OrderId>), CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::Ledger(filter), Consistency::Linearizable).await? {
            Some(ShardAnswer::Ledger { lines, next }) => Ok((lines, next)),
            _ => Err(CallError::Upgrading),
        }
    }
}
