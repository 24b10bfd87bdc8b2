//! Queries about order lines and returns.

use super::error::CallError;
use super::sender::ClusterCalls;
use std::collections::BTreeSet;
use vestibule_engine::{OrderId, OrderLines, ReturnTerms, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// An order's lines and pass transfers, with what its showtime's terms allow (linearizable read).
    pub async fn order_lines(&self, order: OrderId) -> Result<Option<Box<OrderLines>>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::OrderPasses(order)).await?;
        let (mut lines, rules) = expect_answer!(answer, ShardAnswer::OrderPasses(lines, rules) => (lines, rules))?;
        if let Some(lines) = &mut lines {
            lines.rules = rules;
        }
        Ok(lines)
    }

    /// A showtime's orders that have had a pass transfer.
    pub async fn orders_with_transfers(&self, showtime: ShowtimeId) -> Result<BTreeSet<OrderId>, CallError> {
        let mut orders = BTreeSet::new();
        let mut from = 0;
        loop {
            let Some(page) = self.pass_page(showtime, from).await? else { return Ok(orders) };
            orders.extend(page.passes.iter().filter(|pass| pass.generation > 1).map(|pass| pass.order));
            let Some(next) = page.next.filter(|next| *next > from) else { return Ok(orders) };
            from = next;
        }
    }

    /// A showtime's return terms, if returns are allowed (linearizable read).
    pub async fn return_terms(&self, showtime: ShowtimeId) -> Result<Option<ReturnTerms>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::ReturnTerms(showtime)).await?;
        expect_answer!(answer, ShardAnswer::ReturnTerms(terms) => terms)
    }
}
