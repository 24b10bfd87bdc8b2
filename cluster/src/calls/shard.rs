//! Queries to the shard groups.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::{Consistency, QueryError};
use vestibule_engine::{
    BlockView, BoughtView, BuyerHoldings, Calls, DrawTimes, Entrants, GroupId, HoldAnswer, HoldId, Holder, Inclusion,
    Money, MoneyUnderWay, Opening, OrderFilter, OrderId, Places, PlannedBeacon, RefundPart, Refusal, RequestId,
    SalesView, SeatId, Sequence, Shard, ShardAnswer, ShardQuery, ShowtimeId, TicketId, Timestamp, UserId,
};

impl ClusterCalls {
    /// The id of a shard group's event history (0 while it has none), and its last event. `None` if the node is too old
    /// for the query.
    pub async fn history(
        &self,
        group: GroupId,
        consistency: Consistency,
    ) -> Result<Option<(u64, Sequence)>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::History, consistency).await? {
            Some(ShardAnswer::History { history, sequence }) => Ok(Some((history, sequence))),
            Some(other) => {
                Err(CallError::Bug(format!("unexpected response to the history query of {group}: {other:?}")))
            }
            None => Ok(None),
        }
    }

    /// The current or former owner of a hold. With an older node, only live holds are found.
    pub async fn holder(&self, hold: HoldId) -> Result<Option<Holder>, CallError> {
        let group = hold.group();
        match self.query_if_supported::<Shard>(group, &ShardQuery::Holder(hold), Consistency::Linearizable).await? {
            Some(ShardAnswer::Holder(holder)) => Ok(holder),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the holder query: {other:?}"))),
            None => match self.ask_shard(group, &ShardQuery::Hold(hold), Consistency::Linearizable).await? {
                (ShardAnswer::Hold(HoldAnswer::Live(hold)), _) => {
                    Ok(Some(Holder { showtime: hold.showtime, user: hold.user }))
                }
                _ => Ok(None),
            },
        }
    }

    /// Free seats reserved for a channel. If the node is too old for the query, these seats appear blocked but can
    /// still be requested by name.
    pub async fn kept_seats(&self, showtime: ShowtimeId, channel: &str) -> Result<Vec<SeatId>, CallError> {
        let query = ShardQuery::KeptSeats { showtime, channel: channel.to_owned() };
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::KeptSeats(seats)) => Ok(seats),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the channel seats query: {other:?}"))),
            None => Ok(Vec::new()),
        }
    }

    /// How many hours before the showtime its wheelchair spaces and companion seats go on general sale. If the node is
    /// too old for the query, these seats are unrestricted.
    pub async fn accessible_hours(&self, showtime: ShowtimeId) -> Result<Option<u32>, CallError> {
        let query = ShardQuery::AccessibleHours(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::AccessibleHours(hours)) => Ok(hours),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the accessible hours query: {other:?}"))),
            None => Ok(None),
        }
    }

    /// A user's holdings in all showtimes of a group. Older nodes do not support the query.
    pub async fn holdings(&self, group: GroupId, user: UserId) -> Result<Box<BuyerHoldings>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::Belongings(user), Consistency::Linearizable).await? {
            Some(ShardAnswer::Belongings(found)) => Ok(found),
            Some(_) => Err(CallError::Bug("unexpected response to the holdings query".to_owned())),
            None => Err(CallError::Upgrading),
        }
    }

    /// Whether a buyer missed their turn but keeps their queue position. `false` if the node is too old for the query.
    pub async fn keeps_place(&self, ticket: TicketId) -> Result<bool, CallError> {
        let TicketId { showtime, number } = ticket;
        let query = ShardQuery::KeepsPlace { showtime, number };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(matches!(answer, Some(ShardAnswer::KeepsPlace(true))))
    }

    /// The size of each standing area. Empty if the node is too old for the query.
    pub async fn area_sizes(&self, showtime: ShowtimeId) -> Result<Vec<vestibule_engine::AreaSize>, CallError> {
        let query = ShardQuery::AreaSizes(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::AreaSizes(sizes)) = answer { sizes } else { Vec::new() })
    }

    /// The entrants of a showtime's draw. `None` until they are fixed, or if the node is too old for the query.
    pub async fn entrants(&self, showtime: ShowtimeId) -> Result<Option<Entrants>, CallError> {
        let query = ShardQuery::Entrants(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::AppliedMin(0)).await?;
        Ok(if let Some(ShardAnswer::Entrants(entrants)) = answer { entrants } else { None })
    }

    /// The level at which a showtime was created (linearizable read).
    pub async fn created_at_level(&self, showtime: ShowtimeId) -> Result<Option<vestibule_engine::Level>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::CreatedAtLevel(showtime)).await? {
            ShardAnswer::CreatedAtLevel(level) => Ok(level),
            other => Err(CallError::Bug(format!("unexpected response to the query for a showtime's level: {other:?}"))),
        }
    }

    /// The names of a showtime's sales channels (linearizable read).
    pub async fn channels(&self, showtime: ShowtimeId) -> Result<Vec<String>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Channels(showtime)).await? {
            ShardAnswer::Channels(names) => Ok(names),
            other => Err(CallError::Bug(format!("unexpected response to the channels query: {other:?}"))),
        }
    }

    /// Whether the per-buyer limit also applies per email address. `false` if the node is too old for the query.
    pub async fn counts_addresses(&self, showtime: ShowtimeId) -> Result<bool, CallError> {
        let query = ShardQuery::CountsAddresses(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(answer == Some(ShardAnswer::CountsAddresses(true)))
    }

    /// Whether a group has stored a reply for this request id. `false` if the node is too old for the query.
    pub async fn remembers(&self, group: GroupId, request: RequestId) -> Result<bool, CallError> {
        let answer =
            self.query_if_supported::<Shard>(group, &ShardQuery::Remembers(request), Consistency::Linearizable).await?;
        Ok(answer == Some(ShardAnswer::Remembers(true)))
    }

    /// When a draw closed, and whether it was rescheduled. Empty if the node is too old for the query.
    pub async fn draw_times(&self, showtime: ShowtimeId) -> Result<DrawTimes, CallError> {
        let query = ShardQuery::DrawTimes(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::AppliedMin(0)).await?;
        Ok(if let Some(ShardAnswer::DrawTimes(times)) = answer { times } else { DrawTimes::default() })
    }

    /// The proof that a ticket takes part in a draw. `None` before the entrants are fixed, or if a node of an older
    /// version answers.
    pub async fn inclusion(&self, ticket: TicketId) -> Result<Option<Box<Inclusion>>, CallError> {
        let TicketId { showtime, number } = ticket;
        let query = ShardQuery::Inclusion { showtime, number };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::Inclusion(inclusion)) = answer { inclusion } else { None })
    }

    /// The randomness beacons planned for a group's queue draws. Empty if the node is too old for the query.
    pub async fn planned_beacons(&self, group: GroupId) -> Result<Vec<PlannedBeacon>, CallError> {
        let answer = self.query_if_supported::<Shard>(group, &ShardQuery::Beacons, Consistency::AppliedMin(0)).await?;
        Ok(if let Some(ShardAnswer::Beacons(planned)) = answer { planned } else { Vec::new() })
    }

    /// A group's sales and rounds that are to open by `until`, earliest first. Empty if the node is too old.
    pub async fn openings(&self, group: GroupId, until: Timestamp) -> Result<Vec<Opening>, CallError> {
        let query = ShardQuery::Openings(until);
        let answer = self.query_if_supported::<Shard>(group, &query, Consistency::AppliedMin(0)).await?;
        Ok(if let Some(ShardAnswer::Openings(all)) = answer { all } else { Vec::new() })
    }

    /// A group's orders with pending payments or refunds, after the given order. Older nodes do not support the query.
    pub async fn money_under_way(
        &self,
        group: GroupId,
        after: Option<OrderId>,
        limit: u32,
        consistency: Consistency,
    ) -> Result<Vec<MoneyUnderWay>, CallError> {
        let query = ShardQuery::PaymentsUnderWay { after, limit };
        match self.query::<Shard>(group, &query, consistency).await? {
            Ok((ShardAnswer::PaymentsUnderWay(found), _)) => Ok(found),
            Ok(_) => Err(CallError::Bug("unexpected response to the pending payments query".to_owned())),
            Err(QueryError::Malformed(_)) => Err(CallError::Upgrading),
            Err(error) => Err(self.with_connection_errors(error.into())),
        }
    }

    /// An order with its refunds and name (linearizable read). An older node returns only the order.
    pub async fn bought(&self, id: OrderId) -> Result<Option<Box<BoughtView>>, CallError> {
        match self.query_if_supported::<Shard>(id.group(), &ShardQuery::Bought(id), Consistency::Linearizable).await? {
            Some(ShardAnswer::Bought(bought)) => Ok(bought),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the order query: {other:?}"))),
            None => {
                match self.ask_shard(id.group(), &ShardQuery::Order(id), Consistency::Linearizable).await? {
                    (ShardAnswer::Order(order), _) => Ok(order
                        .map(|order| Box::new(BoughtView { order: *order, refunded: Places::default(), name: None }))),
                    (other, _) => Err(CallError::Bug(format!("unexpected response to the order query: {other:?}"))),
                }
            }
        }
    }

    /// Previews a refund: its amount, or why it would be refused.
    pub async fn refund_of(&self, request: RefundPart) -> Result<Result<Money, Refusal>, CallError> {
        match self.query_without_fallback(request.order.group(), ShardQuery::RefundOf(request)).await? {
            ShardAnswer::RefundOf(amount) => Ok(amount),
            other => Err(CallError::Bug(format!("unexpected response to the refund query: {other:?}"))),
        }
    }

    /// A page of an organisation's orders, and the cursor of the next page.
    pub async fn orders(
        &self,
        group: GroupId,
        filter: OrderFilter,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        match self.query_without_fallback(group, ShardQuery::Orders(filter)).await? {
            ShardAnswer::Orders { orders, next } => Ok((orders, next)),
            other => Err(CallError::Bug(format!("unexpected response to the orders query: {other:?}"))),
        }
    }

    /// A showtime's sales per day, given the start of each day.
    pub async fn sales(&self, showtime: ShowtimeId, days: Vec<Timestamp>) -> Result<SalesView, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Sales { showtime, days }).await? {
            ShardAnswer::Sales(sold) => Ok(sold.unwrap_or_default()),
            other => Err(CallError::Bug(format!("unexpected response to the sales query: {other:?}"))),
        }
    }

    /// The number of queue tickets called over time. `None` if the node is too old for the query.
    pub async fn calls(&self, showtime: ShowtimeId) -> Result<Option<Calls>, CallError> {
        let query = ShardQuery::Calls(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::Calls(calls)) => Ok(calls),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the queue calls query: {other:?}"))),
            None => Ok(None),
        }
    }

    /// A showtime's blocked seats and standing places; `None` if the group does not have the showtime.
    pub async fn blocks(&self, showtime: ShowtimeId) -> Result<Option<Vec<BlockView>>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Blocks(showtime)).await? {
            ShardAnswer::Blocks(blocks) => Ok(blocks),
            other => Err(CallError::Bug(format!("unexpected response to the blocks query: {other:?}"))),
        }
    }

    /// Sends a query that has no fallback. Fails with [`CallError::Upgrading`] if the node is too old.
    pub(super) async fn query_without_fallback(
        &self,
        group: GroupId,
        query: ShardQuery,
    ) -> Result<ShardAnswer, CallError> {
        let answer = self.query_if_supported::<Shard>(group, &query, Consistency::Linearizable).await?;
        answer.ok_or(CallError::Upgrading)
    }
}
