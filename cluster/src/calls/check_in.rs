//! Queries for check-in at the doors.

use super::error::CallError;
use super::sender::ClusterCalls;
use vestibule_engine::{Arrivals, LeadBookerPage, PassPage, ShardAnswer, ShardQuery, ShowtimeId};

impl ClusterCalls {
    /// A showtime's arrivals; `None` if the group does not have the showtime.
    pub async fn arrivals(&self, showtime: ShowtimeId) -> Result<Option<Box<Arrivals>>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Arrivals(showtime)).await?;
        expect_answer!(answer, ShardAnswer::Arrivals(arrivals) => arrivals)
    }

    /// One page of a showtime's passes. `from` is 0 or the previous page's `next`.
    pub async fn pass_page(&self, showtime: ShowtimeId, from: u64) -> Result<Option<PassPage>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::Passes { showtime, from }).await?;
        expect_answer!(answer, ShardAnswer::Passes(page) => page)
    }

    /// One page of the names that a showtime's doors check. Empty unless its terms say that they do.
    pub async fn lead_bookers(&self, showtime: ShowtimeId, from: u64) -> Result<LeadBookerPage, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::LeadBookers(showtime, from)).await?;
        expect_answer!(answer, ShardAnswer::LeadBookers(page) => page)
    }
}
