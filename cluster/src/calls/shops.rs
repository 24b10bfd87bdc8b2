//! Queries for shops that keep their own records of orders.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    BoughtView, ChangePosition, GroupId, OrderChanges, OrderFilter, OrderId, OrderKey, OrganisationId, Shard,
    ShardAnswer, ShardQuery, ShopData,
};

impl ClusterCalls {
    /// What shops have attached to at most 1,000 orders of one group (linearizable read). Empty if the node is too old
    /// to have any.
    pub async fn shop_data(&self, group: GroupId, orders: Vec<OrderId>) -> Result<Vec<(OrderId, ShopData)>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::ShopData(orders), Consistency::Linearizable).await? {
            Some(ShardAnswer::ShopData(found)) => Ok(found),
            Some(_) => Err(CallError::Bug("unexpected response to the shop data query".to_owned())),
            None => Ok(Vec::new()),
        }
    }

    /// Like [`Self::orders`], for the orders with this key. An empty key matches all orders, and works on every node.
    pub async fn orders_by_key(
        &self,
        group: GroupId,
        filter: OrderFilter,
        key: &OrderKey,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        if *key == OrderKey::default() {
            return self.orders(group, filter).await;
        }
        match self.query_without_fallback(group, ShardQuery::OrdersByKey(Box::new(filter), key.clone())).await? {
            ShardAnswer::Orders { orders, next } => Ok((orders, next)),
            _ => Err(CallError::Bug("unexpected response to the query for orders by key".to_owned())),
        }
    }

    /// Like [`Self::orders_by_key`], but only the orders whose valid entry codes were emailed to a former address.
    pub async fn orders_with_old_codes(
        &self,
        group: GroupId,
        filter: OrderFilter,
        key: &OrderKey,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        match self.query_without_fallback(group, ShardQuery::OrdersWithOldCodes(Box::new(filter), key.clone())).await? {
            ShardAnswer::Orders { orders, next } => Ok((orders, next)),
            _ => Err(CallError::Bug("unexpected response to the query for orders with old codes".to_owned())),
        }
    }

    /// An organisation's orders that changed after a position (linearizable read). Fails with
    /// [`CallError::Upgrading`] below level 4.
    pub async fn order_changes(
        &self,
        group: GroupId,
        organisation: OrganisationId,
        after: ChangePosition,
        limit: u32,
    ) -> Result<OrderChanges, CallError> {
        match self.query_without_fallback(group, ShardQuery::OrderChanges { organisation, after, limit }).await? {
            ShardAnswer::OrderChanges(page) => page.ok_or(CallError::Upgrading),
            _ => Err(CallError::Bug("unexpected response to the order changes query".to_owned())),
        }
    }
}
