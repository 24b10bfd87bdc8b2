//! Queries for the figures of a sale and the history of an order.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{Demand, OrderId, OrderNote, Shard, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// How far buyers got, and how fast a showtime sold; `None` if the group does not have the showtime. If a node of an
    /// older version answers, the error is [`CallError::Upgrading`].
    pub async fn demand(&self, showtime: ShowtimeId) -> Result<Option<Box<Demand>>, CallError> {
        let query = ShardQuery::Demand(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::Demand(demand)) => Ok(demand),
            Some(other) => Err(CallError::Bug(format!("the demand is {other:?}"))),
            None => Err(CallError::Upgrading),
        }
    }

    /// What organisers did to an order, the oldest first. A node of an older version does not know the query: then nothing.
    pub async fn order_notes(&self, order: OrderId) -> Result<Vec<OrderNote>, CallError> {
        let query = ShardQuery::OrderNotes(order);
        match self.query_if_supported::<Shard>(order.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::OrderNotes(notes)) => Ok(notes),
            Some(other) => Err(CallError::Bug(format!("the notes of an order are {other:?}"))),
            None => Ok(Vec::new()),
        }
    }
}
