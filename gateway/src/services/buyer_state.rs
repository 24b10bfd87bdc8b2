//! A buyer's state in a showtime: queue ticket, holds and orders.
//!
//! Queued buyers reload the waiting page constantly, so the state is served from a cache while it cannot have changed:
//! a queue position is final once drawn, and the public status shows the queue's progress.

use super::buyer_state_cache::{CachedBuyerState, BuyerState};
use super::state::AppState;
use crate::common::error::ServiceError;
use crate::cache::{Showtime, Status};
use crate::tokens::{Caller, Grant};
use futures::stream::{self, StreamExt};
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BuyerHoldings, BuyerView, GroupId, HoldAnswer, HoldId, OrderId, ShardAnswer, ShardQuery, ShowtimeId, Timestamp, UserId,
};

const GROUP_CONCURRENCY: usize = 16;

/// Only this many of the newest orders are shown.
const ORDERS_MAX: usize = 20;

impl AppState {
    /// The caller's state as of log index `index_min` or later.
    pub(crate) async fn get_buyer_state(
        &self,
        caller: Caller,
        showtime: &Showtime,
        status: &Status,
        index_min: u64,
    ) -> Result<Arc<BuyerState>, ServiceError> {
        if !caller.covers_showtime(showtime.id()) {
            return Ok(Arc::default());
        }
        let user = caller.buyer()?;
        let index_min = match caller.grant {
            Grant::Place { position, .. } => position.max(index_min),
            _ => index_min,
        };
        let key = (showtime.id(), user);
        let cached = self.buyer_states.0.lock().get(&key).cloned();
        let state = match cached {
            Some(cached) if cached.index >= index_min && cached.is_fresh(status) => cached.state,
            _ => {
                let (state, index) = self.fetch_buyer_state(key, index_min).await?;
                let (state, read_at, at) = (Arc::new(state), Instant::now(), self.clock.now());
                self.buyer_states
                    .0
                    .lock()
                    .put(key, CachedBuyerState { state: Arc::clone(&state), index, read_at, at });
                state
            }
        };
        if let Some(ticket) = &state.ticket {
            self.presence.record_ticket(ticket);
        }
        Ok(state)
    }

    /// The caller's last cached state, and when it was read.
    pub(crate) fn cached_buyer_state(&self, caller: Caller, showtime: ShowtimeId) -> Option<(Arc<BuyerState>, Timestamp)> {
        let cached = self.buyer_states.0.lock().get(&(showtime, caller.user)).cloned()?;
        caller.covers_showtime(showtime).then_some((cached.state, cached.at))
    }

    /// The order that was made from a hold of the caller, paid or not.
    pub(crate) async fn order_of_hold(&self, caller: Caller, hold: HoldId) -> Result<Option<OrderId>, ServiceError> {
        let found = self.cluster.holdings(hold.group(), caller.buyer()?).await?;
        let order = found.orders.iter().find(|order| order.hold == hold && caller.covers_showtime(order.showtime));
        Ok(order.map(|order| order.order))
    }

    /// The caller's orders and queue positions across all showtimes, and whether the result is complete. Groups that
    /// have been unreachable for a long time are skipped.
    pub(crate) async fn get_buyer_holdings(&self, caller: Caller) -> Result<(BuyerHoldings, bool), ServiceError> {
        let user = caller.buyer()?;
        let (mut all, mut is_complete) = (BuyerHoldings::default(), true);
        let groups = stream::iter(1..=self.cache.group_count().await?);
        let mut answers = groups.map(|group| self.cluster.holdings(GroupId(group), user)).buffered(GROUP_CONCURRENCY);
        while let Some(answer) = answers.next().await {
            let found = match answer {
                Err(error) if error.silent_for().is_some() => {
                    is_complete = false;
                    continue;
                }
                found => found?,
            };
            all.orders.extend(found.orders.into_iter().filter(|order| caller.covers_showtime(order.showtime)));
            all.places.extend(found.places.into_iter().filter(|&showtime| caller.covers_showtime(showtime)));
        }
        Ok((all, is_complete))
    }

    /// Reads a buyer's state from any replica that has applied `index_min`.
    async fn fetch_buyer_state(
        &self,
        (showtime, user): (ShowtimeId, UserId),
        index_min: u64,
    ) -> Result<(BuyerState, u64), ServiceError> {
        let group = showtime.group();
        let consistency = Consistency::AppliedMin(index_min);
        let query = ShardQuery::TicketOf { showtime, user };
        let (ShardAnswer::Ticket(ticket), position) = self.cluster.ask_shard(group, &query, consistency).await? else {
            return Err(ServiceError::internal("unexpected response to the ticket query"));
        };
        let consistency = Consistency::AppliedMin(position.index);
        let query = ShardQuery::Buyer { showtime, user };
        let (ShardAnswer::Buyer(buyer), _) = self.cluster.ask_shard(group, &query, consistency).await? else {
            return Err(ServiceError::internal("unexpected response to the buyer query"));
        };
        let BuyerView { holds, orders, taken } = buyer.unwrap_or_default();
        let mut state = BuyerState { ticket, taken, ..BuyerState::default() };
        for hold in holds {
            // A hold that has ended meanwhile is left out.
            if let (ShardAnswer::Hold(HoldAnswer::Live(hold)), _) =
                self.cluster.ask_shard(group, &ShardQuery::Hold(hold), consistency).await?
            {
                state.holds.push(*hold);
            }
        }
        for &order in orders.iter().skip(orders.len().saturating_sub(ORDERS_MAX)) {
            if let (ShardAnswer::Order(Some(order)), _) =
                self.cluster.ask_shard(group, &ShardQuery::Order(order), consistency).await?
            {
                state.orders.push(*order);
            }
        }
        Ok((state, position.index))
    }
}
