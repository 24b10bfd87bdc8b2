//! What somebody has in a showtime: their ticket, holds and orders.
//!
//! Everybody in line reloads the waiting page again and again. So it is served from a cache while nothing can have
//! changed: a place is final once it is drawn, and the public status says how far the line has come.

use super::buyer_state_cache::{CachedStanding, Standing};
use super::state::Desk;
use crate::common::error::Fault;
use crate::cache::{Showtime, Status};
use crate::tokens::{Caller, Grant};
use futures::stream::{self, StreamExt};
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Belongings, BuyerView, GroupId, HoldAnswer, HoldId, OrderId, ShardAnswer, ShardQuery, ShowtimeId, Timestamp, UserId,
};

/// How many groups are asked at the same time for what somebody has.
const GROUPS_AT_ONCE: usize = 16;

/// How many orders are shown, the newest ones.
const ORDERS_MAX: usize = 20;

impl Desk {
    /// What the caller has, as of `index_min` in the log or later.
    pub(crate) async fn see_standing(
        &self,
        caller: Caller,
        showtime: &Showtime,
        status: &Status,
        index_min: u64,
    ) -> Result<Arc<Standing>, Fault> {
        if !caller.opens(showtime.id()) {
            return Ok(Arc::default());
        }
        let user = caller.buyer()?;
        let index_min = match caller.grant {
            Grant::Place { position, .. } => position.max(index_min),
            _ => index_min,
        };
        let key = (showtime.id(), user);
        let known = self.standings.0.lock().get(&key).cloned();
        let standing = match known {
            Some(known) if known.index >= index_min && known.is_still_so(status) => known.standing,
            _ => {
                let (standing, index) = self.read_standing(key, index_min).await?;
                let (standing, read_at, at) = (Arc::new(standing), Instant::now(), self.clock.now());
                self.standings
                    .0
                    .lock()
                    .put(key, CachedStanding { standing: Arc::clone(&standing), index, read_at, at });
                standing
            }
        };
        if let Some(ticket) = &standing.ticket {
            self.presence.saw(ticket);
        }
        Ok(standing)
    }

    /// The last known standing of the caller, and when it was read.
    pub(crate) fn last_standing(&self, caller: Caller, showtime: ShowtimeId) -> Option<(Arc<Standing>, Timestamp)> {
        let known = self.standings.0.lock().get(&(showtime, caller.user)).cloned()?;
        caller.opens(showtime).then_some((known.standing, known.at))
    }

    /// The order that was made from a hold of the caller, paid or not.
    pub(crate) async fn order_of_hold(&self, caller: Caller, hold: HoldId) -> Result<Option<OrderId>, Fault> {
        let found = self.cluster.belongings(hold.group(), caller.buyer()?).await?;
        let order = found.orders.iter().find(|order| order.hold == hold && caller.opens(order.showtime));
        Ok(order.map(|order| order.order))
    }

    /// What the caller has in all showtimes, and whether that is all: groups that have been silent for long are left out.
    pub(crate) async fn see_everything(&self, caller: Caller) -> Result<(Belongings, bool), Fault> {
        let user = caller.buyer()?;
        let (mut all, mut is_complete) = (Belongings::default(), true);
        let groups = stream::iter(1..=self.mirror.group_count().await?);
        let mut answers = groups.map(|group| self.cluster.belongings(GroupId(group), user)).buffered(GROUPS_AT_ONCE);
        while let Some(answer) = answers.next().await {
            let found = match answer {
                Err(error) if error.silent_for().is_some() => {
                    is_complete = false;
                    continue;
                }
                found => found?,
            };
            all.orders.extend(found.orders.into_iter().filter(|order| caller.opens(order.showtime)));
            all.places.extend(found.places.into_iter().filter(|&showtime| caller.opens(showtime)));
        }
        Ok((all, is_complete))
    }

    /// Reads it from any replica that has applied `index_min`.
    async fn read_standing(
        &self,
        (showtime, user): (ShowtimeId, UserId),
        index_min: u64,
    ) -> Result<(Standing, u64), Fault> {
        let group = showtime.group();
        let asked = Consistency::AppliedMin(index_min);
        let query = ShardQuery::TicketOf { showtime, user };
        let (ShardAnswer::Ticket(ticket), position) = self.cluster.ask_shard(group, &query, asked).await? else {
            return Err(Fault::internal("asking for a ticket gave something else"));
        };
        let asked = Consistency::AppliedMin(position.index);
        let query = ShardQuery::Buyer { showtime, user };
        let (ShardAnswer::Buyer(buyer), _) = self.cluster.ask_shard(group, &query, asked).await? else {
            return Err(Fault::internal("asking for a buyer gave something else"));
        };
        let BuyerView { holds, orders, taken } = buyer.unwrap_or_default();
        let mut standing = Standing { ticket, taken, ..Standing::default() };
        for hold in holds {
            // A hold that has ended meanwhile is left out.
            if let (ShardAnswer::Hold(HoldAnswer::Live(hold)), _) =
                self.cluster.ask_shard(group, &ShardQuery::Hold(hold), asked).await?
            {
                standing.holds.push(*hold);
            }
        }
        for &order in orders.iter().skip(orders.len().saturating_sub(ORDERS_MAX)) {
            if let (ShardAnswer::Order(Some(order)), _) =
                self.cluster.ask_shard(group, &ShardQuery::Order(order), asked).await?
            {
                standing.orders.push(*order);
            }
        }
        Ok((standing, position.index))
    }
}
