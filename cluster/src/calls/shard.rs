//! Queries to the shard groups.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::{Consistency, QueryError};
use vestibule_engine::{
    BuyerHoldings, BlockView, BoughtView, Calls, DrawTimes, Entrants, GroupId, HoldAnswer, HoldId, Holder, Inclusion,
    Money, MoneyUnderWay, OrderFilter, OrderId, Places, PlannedBeacon, RefundPart, Refusal, RequestId, SalesView,
    SeatId, Sequence, Shard, ShardAnswer, ShardQuery, ShowtimeId, TicketId, Timestamp, UserId,
};

impl ClusterCalls {
    /// The number that names the history of a shard group's events (0 while it has none), and the last event. `None` if
    /// a node of an older version answers, which does not know the query.
    pub async fn history(
        &self,
        group: GroupId,
        consistency: Consistency,
    ) -> Result<Option<(u64, Sequence)>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::History, consistency).await? {
            Some(ShardAnswer::History { history, sequence }) => Ok(Some((history, sequence))),
            Some(other) => Err(CallError::Bug(format!("the history of {group} is {other:?}"))),
            None => Ok(None),
        }
    }

    /// Who has or had a hold. A node of an older version does not know the query, and finds live holds only.
    pub async fn holder(&self, hold: HoldId) -> Result<Option<Holder>, CallError> {
        let group = hold.group();
        match self.query_if_supported::<Shard>(group, &ShardQuery::Holder(hold), Consistency::Linearizable).await? {
            Some(ShardAnswer::Holder(holder)) => Ok(holder),
            Some(other) => Err(CallError::Bug(format!("the holder of a hold is {other:?}"))),
            None => match self.ask_shard(group, &ShardQuery::Hold(hold), Consistency::Linearizable).await? {
                (ShardAnswer::Hold(HoldAnswer::Live(hold)), _) => {
                    Ok(Some(Holder { showtime: hold.showtime, user: hold.user }))
                }
                _ => Ok(None),
            },
        }
    }

    /// Free seats that are kept for a channel. A node of an older version does not know the query: then they can still
    /// be taken by name, and are shown as kept back.
    pub async fn kept_seats(&self, showtime: ShowtimeId, channel: &str) -> Result<Vec<SeatId>, CallError> {
        let query = ShardQuery::KeptSeats { showtime, channel: channel.to_owned() };
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::KeptSeats(seats)) => Ok(seats),
            Some(other) => Err(CallError::Bug(format!("the seats of a channel are {other:?}"))),
            None => Ok(Vec::new()),
        }
    }

    /// Until how many hours before the show wheelchair spaces and companion seats are only for people who need them. A
    /// node of an older version does not know the query: then anybody may take them.
    pub async fn accessible_hours(&self, showtime: ShowtimeId) -> Result<Option<u32>, CallError> {
        let query = ShardQuery::AccessibleHours(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::AccessibleHours(hours)) => Ok(hours),
            Some(other) => Err(CallError::Bug(format!("the hours of accessible seats are {other:?}"))),
            None => Ok(None),
        }
    }

    /// What a user has in all showtimes of a group. A node of an older version does not know the query.
    pub async fn holdings(&self, group: GroupId, user: UserId) -> Result<Box<BuyerHoldings>, CallError> {
        match self.query_if_supported::<Shard>(group, &ShardQuery::Belongings(user), Consistency::Linearizable).await? {
            Some(ShardAnswer::Belongings(found)) => Ok(found),
            Some(_) => Err(CallError::Bug("asking for belongings gave something else".to_owned())),
            None => Err(CallError::Upgrading),
        }
    }

    /// Whether a ticket missed its call and keeps its place. A node of an older version does not know the query: then it
    /// does not.
    pub async fn keeps_place(&self, ticket: TicketId) -> Result<bool, CallError> {
        let TicketId { showtime, number } = ticket;
        let query = ShardQuery::KeepsPlace { showtime, number };
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(matches!(answer, Some(ShardAnswer::KeepsPlace(true))))
    }

    /// The places of each area. Empty if a node of an older version answers.
    pub async fn area_sizes(&self, showtime: ShowtimeId) -> Result<Vec<vestibule_engine::AreaSize>, CallError> {
        let query = ShardQuery::AreaSizes(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(if let Some(ShardAnswer::AreaSizes(sizes)) = answer { sizes } else { Vec::new() })
    }

    /// Who takes part in the draw of a showtime. `None` before that is fixed, or if a node of an older version answers.
    pub async fn entrants(&self, showtime: ShowtimeId) -> Result<Option<Entrants>, CallError> {
        let query = ShardQuery::Entrants(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::AppliedMin(0)).await?;
        Ok(if let Some(ShardAnswer::Entrants(entrants)) = answer { entrants } else { None })
    }

    /// Whether a sale counts its limit for a buyer by e-mail address too. A node of an older version does not know the
    /// query: then it does not.
    pub async fn counts_addresses(&self, showtime: ShowtimeId) -> Result<bool, CallError> {
        let query = ShardQuery::CountsAddresses(showtime);
        let answer = self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await?;
        Ok(answer == Some(ShardAnswer::CountsAddresses(true)))
    }

    /// Whether a group has a reply to this request. A node of an older version does not know the query: then it has none.
    pub async fn remembers(&self, group: GroupId, request: RequestId) -> Result<bool, CallError> {
        let answer = self.query_if_supported::<Shard>(group, &ShardQuery::Remembers(request), Consistency::Linearizable).await?;
        Ok(answer == Some(ShardAnswer::Remembers(true)))
    }

    /// When a draw closed, and whether it was moved. Nothing is known if a node of an older version answers.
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

    /// The randomness that lines of a group will be drawn with; empty if a node of an older version answers.
    pub async fn planned_beacons(&self, group: GroupId) -> Result<Vec<PlannedBeacon>, CallError> {
        let answer = self.query_if_supported::<Shard>(group, &ShardQuery::Beacons, Consistency::AppliedMin(0)).await?;
        Ok(if let Some(ShardAnswer::Beacons(planned)) = answer { planned } else { Vec::new() })
    }

    /// Orders of a group with payments or refunds under way, after this one. A node of an older version does not know
    /// the query.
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
            Ok(_) => Err(CallError::Bug("asking for money under way gave something else".to_owned())),
            Err(QueryError::Malformed(_)) => Err(CallError::Upgrading),
            Err(error) => Err(self.with_connection_errors(error.into())),
        }
    }

    /// An order with its refunds and name, as of now. A node of an older version knows the order alone.
    pub async fn bought(&self, id: OrderId) -> Result<Option<Box<BoughtView>>, CallError> {
        match self.query_if_supported::<Shard>(id.group(), &ShardQuery::Bought(id), Consistency::Linearizable).await? {
            Some(ShardAnswer::Bought(bought)) => Ok(bought),
            Some(other) => Err(CallError::Bug(format!("an order is {other:?}"))),
            None => {
                match self.ask_shard(id.group(), &ShardQuery::Order(id), Consistency::Linearizable).await? {
                    (ShardAnswer::Order(order), _) => Ok(order
                        .map(|order| Box::new(BoughtView { order: *order, refunded: Places::default(), name: None }))),
                    (other, _) => Err(CallError::Bug(format!("an order is {other:?}"))),
                }
            }
        }
    }

    /// How much this refund would pay back now, or why it would be refused.
    pub async fn refund_of(&self, ask: RefundPart) -> Result<Result<Money, Refusal>, CallError> {
        match self.query_without_fallback(ask.order.group(), ShardQuery::RefundOf(ask)).await? {
            ShardAnswer::RefundOf(amount) => Ok(amount),
            other => Err(CallError::Bug(format!("a refund is {other:?}"))),
        }
    }

    /// Orders of a house, and where the next page begins.
    pub async fn orders(
        &self,
        group: GroupId,
        filter: OrderFilter,
    ) -> Result<(Vec<BoughtView>, Option<OrderId>), CallError> {
        match self.query_without_fallback(group, ShardQuery::Orders(filter)).await? {
            ShardAnswer::Orders { orders, next } => Ok((orders, next)),
            other => Err(CallError::Bug(format!("orders are {other:?}"))),
        }
    }

    /// The sales of a showtime, by days that begin at these times.
    pub async fn sales(&self, showtime: ShowtimeId, days: Vec<Timestamp>) -> Result<SalesView, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Sales { showtime, days }).await? {
            ShardAnswer::Sales(sold) => Ok(sold.unwrap_or_default()),
            other => Err(CallError::Bug(format!("sales are {other:?}"))),
        }
    }

    /// How many tickets were called, by time. `None` if a node of an older version answers, which does not know the
    /// query.
    pub async fn calls(&self, showtime: ShowtimeId) -> Result<Option<Calls>, CallError> {
        let query = ShardQuery::Calls(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::Calls(calls)) => Ok(calls),
            Some(other) => Err(CallError::Bug(format!("calls are {other:?}"))),
            None => Ok(None),
        }
    }

    /// The seats and places that are kept back in a showtime; `None` if the group does not have the showtime.
    pub async fn blocks(&self, showtime: ShowtimeId) -> Result<Option<Vec<BlockView>>, CallError> {
        match self.query_without_fallback(showtime.group(), ShardQuery::Blocks(showtime)).await? {
            ShardAnswer::Blocks(blocks) => Ok(blocks),
            other => Err(CallError::Bug(format!("blocks are {other:?}"))),
        }
    }

    /// Sends a query without whose answer the caller cannot go on: if a node of an older version answers, the error
    /// is [`CallError::Upgrading`].
    pub(super) async fn query_without_fallback(&self, group: GroupId, query: ShardQuery) -> Result<ShardAnswer, CallError> {
        let answer = self.query_if_supported::<Shard>(group, &query, Consistency::Linearizable).await?;
        answer.ok_or(CallError::Upgrading)
    }
}
