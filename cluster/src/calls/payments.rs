//! Queries about transactions. Nodes of an older version know none of them: then there are no transactions.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    PaymentHistory, GroupId, LedgerFilter, LedgerLine, MoneyFilter, MoneyPage, MoneyUnderWay, MoneyView, OrderId, PaymentId,
    Shard, ShardAnswer, ShardQuery,
};

/// The most orders in a page from a node of an older version.
const OLDER_PAGE_LEN: u32 = 50;

impl ClusterCalls {
    /// An order with its transactions, as of now. If a node of an older version answers, the error is
    /// [`CallError::Upgrading`].
    pub async fn money(&self, order: OrderId) -> Result<Option<Box<MoneyView>>, CallError> {
        match self.query_if_supported::<Shard>(order.group(), &ShardQuery::Money(order), Consistency::Linearizable).await? {
            Some(ShardAnswer::Money(view)) => Ok(view),
            _ => Err(CallError::Upgrading),
        }
    }

    /// Orders of a group with a payment or refund under way. A node of an older version gives all of them, whatever the
    /// filter says, and counts those that owe money only in this page.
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
        let found = self.money_under_way(group, filter.after, OLDER_PAGE_LEN, consistency).await?;
        let next = found.last().filter(|_| found.len() == OLDER_PAGE_LEN as usize).map(|last| last.order.order);
        let owing = found.iter().filter(|found| found.refund.is_some()).count() as u64;
        let view = |MoneyUnderWay { order, payment, refund }| MoneyView {
            order,
            dealings: PaymentHistory::default(),
            payment,
            refund,
        };
        Ok(MoneyPage { orders: found.into_iter().map(view).collect(), next, owing })
    }

    /// For each of these references, the transaction of a group that has it, as of now.
    pub async fn referenced(
        &self,
        group: GroupId,
        references: Vec<String>,
    ) -> Result<Vec<Option<(OrderId, PaymentId)>>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::Referenced(references), Consistency::Linearizable).await? {
            Some(ShardAnswer::Referenced(found)) => Ok(found),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A page of a group's ledger as of now, and where the next one begins.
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
