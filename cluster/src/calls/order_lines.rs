//! Queries about order lines and returns. They fail with [`CallError::Upgrading`] if the node is too old.

use super::error::CallError;
use super::sender::ClusterCalls;
use std::collections::BTreeSet;
use vestibule_engine::{OrderId, OrderLines, ReturnTerms, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// An order's lines and pass transfers, with what its showtime's terms allow (linearizable read).
    pub async fn order_lines(&self, order: OrderId) -> Result<Option<Box<OrderLines>>, CallError> {
        match self.query_without_fallback(order.group(), ShardQuery::OrderPasses(order)).await {
            Ok(ShardAnswer::OrderPasses(lines, rules)) => Ok(lines.map(|mut lines| {
                lines.rules = rules;
                lines
            })),
            Ok(other) => Err(CallError::Bug(format!("unexpected response to the query for passes: {other:?}"))),
            // A group with a node that lacks the query cannot have stored any terms.
            Err(CallError::Upgrading) => self.order_lines_without_rules(order).await,
            Err(error) => Err(error),
        }
    }

    async fn order_lines_without_rules(&self, order: OrderId) -> Result<Option<Box<OrderLines>>, CallError> {
        match self.query_without_fallback(order.group(), ShardQuery::OrderLines(order)).await? {
            ShardAnswer::OrderLines(lines) => Ok(lines),
            _ => Err(CallError::Upgrading),
        }
    }

    /// A showtime's orders that have had a pass transfer. Empty if the node is too old to have any.
    pub async fn orders_with_transfers(&self, showtime: ShowtimeId) -> Result<BTreeSet<OrderId>, CallError> {
        let mut orders = BTreeSet::new();
        let mut from = 0;
        loop {
            let page = match self.pass_page(showtime, from).await {
                Ok(Some(page)) => page,
                Ok(None) | Err(CallError::Upgrading) => return Ok(orders),
                Err(error) => return Err(error),
            };
            orders.extend(page.passes.iter().filter(|pass| pass.generation > 1).map(|pass| pass.order));
            let Some(next) = page.next.filter(|next| *next > from) else { return Ok(orders) };
            from = next;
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
