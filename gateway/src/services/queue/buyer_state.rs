//! A buyer's state in a showtime: queue ticket, holds and orders.
//!
//! Browsers without scripts reload the waiting page, so the state is served from a cache while it cannot have changed:
//! a queue position is final once drawn, and the public status shows the queue's progress.

use super::service::QueueService;
use super::waitlist::entry_owner;
use crate::cache::Status;
use crate::common::error::ServiceError;
use crate::services::context::buyer_state_cache::{BuyerState, CachedBuyerState};
use crate::tokens::{Caller, Grant, JoinReceipt};
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    BuyerView, GetBuyer, GetHold, GetHoldings, GetTicketOf, GetWaitlistEntryOf, HoldAnswer, HoldId, InGroup, OrderId,
    Sale, ShowtimeId, Timestamp, UserId, order_part,
};

/// Only this many of the newest orders are shown.
const ORDERS_MAX: usize = 20;

/// Whether the buyer's waitlist entry is worth a query. An offer stands although the waitlist is switched off, and only
/// an offer lasts longer than an ordinary hold.
fn may_have_entry(state: &BuyerState, sale: &Sale, now: Timestamp) -> bool {
    sale.waitlist || state.holds.iter().any(|hold| hold.order.is_none() && hold.expires_at > now + sale.hold_ttl)
}

impl QueueService {
    /// The caller's state in the showtime, round or run of this status, as of log index `index_min` or later.
    pub(crate) async fn get_buyer_state(
        &self,
        caller: Caller,
        status: &Status,
        index_min: u64,
    ) -> Result<Arc<BuyerState>, ServiceError> {
        let showtime = status.view.showtime;
        if !caller.covers_showtime(showtime) {
            return Ok(Arc::default());
        }
        let user = caller.buyer()?;
        let index_min = match caller.grant {
            Grant::DeviceLink { log_index: position, .. } => position.max(index_min),
            _ => index_min,
        };
        let key = (showtime, user);
        let cached = self.ctx.buyer_states.0.lock().get(&key).cloned();
        let state = match cached {
            Some(cached) if cached.index >= index_min && cached.is_fresh(status) => cached.state,
            _ => {
                let (mut state, index) = self.fetch_buyer_state(key, index_min).await?;
                if may_have_entry(&state, &status.view.sale, self.ctx.clock.now()) {
                    let owner = entry_owner(caller);
                    let consistency = Consistency::AppliedMin(index);
                    let query = GetWaitlistEntryOf { showtime, user: owner };
                    state.entry = self.ctx.cluster.ask(query, consistency).await?;
                }
                let state = Arc::new(state);
                let read_at = Instant::now();
                let at = self.ctx.clock.now();
                let excluded_places = status.tour().map_or(0, |tour| tour.excluded_places);
                let cached = CachedBuyerState { state: Arc::clone(&state), index, read_at, at, excluded_places };
                self.ctx.buyer_states.0.lock().put(key, cached);
                state
            }
        };
        if let Some(ticket) = &state.ticket {
            self.presence.record_ticket(ticket);
        }
        Ok(state)
    }

    /// The caller's state with every change that any device has made, and the log index of that read. It includes an
    /// entry on a waitlist that is switched off.
    pub(crate) async fn get_latest_buyer_state(
        &self,
        caller: Caller,
        status: &Status,
    ) -> Result<(BuyerState, u64), ServiceError> {
        let showtime = status.view.showtime;
        if !caller.covers_showtime(showtime) {
            return Ok((BuyerState::default(), 0));
        }
        let query = GetWaitlistEntryOf { showtime, user: entry_owner(caller) };
        let (entry, position) = self.ctx.cluster.ask_with_position(query, Consistency::Linearizable).await?;
        let state = self.get_buyer_state(caller, status, position.index).await?;
        Ok((BuyerState { entry, ..Arc::unwrap_or_clone(state) }, position.index))
    }

    /// Caches the state of a buyer who has only just joined, unless this gateway knows of something later.
    pub(crate) fn cache_new_buyer(&self, JoinReceipt { ticket, index, at }: JoinReceipt) {
        if self.ctx.cache.ticket_log_index(ticket.id()) <= index {
            self.ctx.buyer_states.0.lock().get_or_insert((ticket.queue.showtime(), ticket.user), || {
                let state = Arc::new(BuyerState { ticket: Some(ticket), ..BuyerState::default() });
                CachedBuyerState { state, index, read_at: Instant::now(), at, excluded_places: 0 }
            });
        }
    }

    /// The caller's last cached state, and when it was read.
    pub(crate) fn cached_buyer_state(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
    ) -> Option<(Arc<BuyerState>, Timestamp)> {
        let cached = self.ctx.buyer_states.0.lock().get(&(showtime, caller.user)).cloned()?;
        caller.covers_showtime(showtime).then_some((cached.state, cached.at))
    }

    /// The order that was made from a hold of the caller, paid or not.
    pub(crate) async fn order_of_hold(&self, caller: Caller, hold: HoldId) -> Result<Option<OrderId>, ServiceError> {
        let found = self.ctx.cluster.read(InGroup(hold.group(), GetHoldings(caller.buyer()?))).await?;
        let order = found.orders.iter().find(|order| order.hold == hold && caller.covers_showtime(order.showtime));
        Ok(order.map(|order| order.order))
    }

    /// Reads a buyer's state from any replica that has applied `index_min`.
    async fn fetch_buyer_state(
        &self,
        (showtime, user): (ShowtimeId, UserId),
        index_min: u64,
    ) -> Result<(BuyerState, u64), ServiceError> {
        let cluster = &self.ctx.cluster;
        let consistency = Consistency::AppliedMin(index_min);
        let (ticket, position) = cluster.ask_with_position(GetTicketOf { showtime, user }, consistency).await?;
        let consistency = Consistency::AppliedMin(position.index);
        let read_buyer =
            async |showtime| cluster.ask(GetBuyer { showtime, user }, consistency).await.map(Option::unwrap_or_default);
        let BuyerView { holds, orders, taken } = read_buyer(showtime).await?;
        let taken_in_tour = match showtime.tour() {
            Some(tour) if !showtime.is_round() => read_buyer(tour.first_round()).await?.taken,
            _ => taken,
        };
        let mut state = BuyerState { ticket, taken, taken_in_tour, ..BuyerState::default() };
        for hold in holds {
            // A hold that has ended meanwhile is left out.
            if let HoldAnswer::Live(hold) = cluster.ask(GetHold(hold), consistency).await? {
                state.holds.push(*hold);
            }
        }
        let newest = orders[orders.len().saturating_sub(ORDERS_MAX)..].to_vec();
        for (_, order) in cluster.orders(newest, order_part::View, consistency).await? {
            state.orders.push(*order);
        }
        Ok((state, position.index))
    }
}
