//! Queries for shops that keep their own records of orders.

use super::error::CallError;
use super::sender::ClusterCalls;
use vestibule_engine::{
    BoughtView, ChangePosition, GroupId, OrderChanges, OrderFilter, OrderId, OrderKey, OrganisationId, ShardAnswer,
    ShardQuery, ShopData,
};

impl ClusterCalls {
    /// What shops have attached to at most 1,000 orders of one group (linearizable read).
    pub async fn shop_data(&self, group: GroupId, orders: Vec<OrderId>) -> Result<Vec<(OrderId, ShopData)>, CallError> {
        let answer = self.read_shard(group, ShardQuery::ShopData(orders)).await?;
        expect_answer!(answer, ShardAnswer::ShopData(found) => found)
    }

    /// Like [`Self::orders`], for the orders with this key. An empty key matches all orders.
    pub async fn orders_by_key(
        &self,
        group: GroupId,
        filter: OrderFilter,
        key: &OrderKey,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        if *key == OrderKey::default() {
            return self.orders(group, filter).await;
        }
        let answer = self.read_shard(group, ShardQuery::OrdersByKey(Box::new(filter), key.clone())).await?;
        expect_answer!(answer, ShardAnswer::Orders { orders, next } => (orders, next))
    }

    /// Like [`Self::orders_by_key`], but only the orders whose valid entry codes were emailed to a former address.
    pub async fn orders_with_old_codes(
        &self,
        group: GroupId,
        filter: OrderFilter,
        key: &OrderKey,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        let answer = self.read_shard(group, ShardQuery::OrdersWithOldCodes(Box::new(filter), key.clone())).await?;
        expect_answer!(answer, ShardAnswer::Orders { orders, next } => (orders, next))
    }

    /// An organisation's orders that changed after a position (linearizable read).
    pub async fn order_changes(
        &self,
        group: GroupId,
        organisation: OrganisationId,
        after: ChangePosition,
        limit: u32,
    ) -> Result<OrderChanges, CallError> {
        let answer = self.read_shard(group, ShardQuery::OrderChanges { organisation, after, limit }).await?;
        // A group that waits for its first raise has no list yet.
        expect_answer!(answer, ShardAnswer::OrderChanges(page) => page)?.ok_or(CallError::Upgrading)
    }
}
