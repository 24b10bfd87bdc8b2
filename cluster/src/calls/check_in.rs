//! Queries for check-in at the doors.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{Arrivals, LeadBookerPage, PassPage, Shard, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// A showtime's arrivals; `None` if the group does not have the showtime. Fails with [`CallError::Upgrading`] if
    /// the node is too old.
    pub async fn arrivals(&self, showtime: ShowtimeId) -> Result<Option<Box<Arrivals>>, CallError> {
        let query = ShardQuery::Arrivals(showtime);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::Arrivals(arrivals)) => Ok(arrivals),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the arrivals query: {other:?}"))),
            None => Err(CallError::Upgrading),
        }
    }

    /// One page of a showtime's passes. `from` is 0 or the previous page's `next`. Fails with
    /// [`CallError::Upgrading`] if the node is too old.
    pub async fn pass_page(&self, showtime: ShowtimeId, from: u64) -> Result<Option<PassPage>, CallError> {
        let query = ShardQuery::Passes { showtime, from };
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::Passes(page)) => Ok(page),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the passes query: {other:?}"))),
            None => Err(CallError::Upgrading),
        }
    }

    /// One page of the names that a showtime's doors check. Empty unless its terms say that they do.
    pub async fn lead_bookers(&self, showtime: ShowtimeId, from: u64) -> Result<LeadBookerPage, CallError> {
        let query = ShardQuery::LeadBookers(showtime, from);
        match self.query_if_supported::<Shard>(showtime.group(), &query, Consistency::Linearizable).await? {
            Some(ShardAnswer::LeadBookers(page)) => Ok(page),
            Some(other) => Err(CallError::Bug(format!("unexpected response to the query for names: {other:?}"))),
            None => Ok(LeadBookerPage::default()),
        }
    }
}
