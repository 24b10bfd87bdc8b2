//! Lists the sales that are about to open, so that gateways can check them.

use crate::QueryStep;
use crate::incremental::QueryBudget;
use crate::shard::Shard;
use crate::{Opening, QueueState, ShardAnswer, ShowtimeId, Timestamp};

const OPENINGS_MAX: usize = 1_000;

impl Shard {
    /// `found` covers the showtimes up to `after`. A showtime is never compressed before its scheduled opening.
    pub(in crate::shard) fn openings(
        &self,
        until: Timestamp,
        after: Option<ShowtimeId>,
        mut found: Vec<Opening>,
    ) -> QueryStep<Self> {
        let mut budget = QueryBudget::new(&self.state.bounds);
        for (id, showtime, cost) in self.showtimes.after(after, None) {
            if let Some(showtime) = showtime
                && matches!(showtime.queue.head.state, QueueState::Scheduled | QueueState::Prequeue)
                && showtime.temporary.get().is_none()
                && (id.is_round() || id.tour().is_none())
                && let Some(at) = showtime.sale().opens_at.filter(|at| *at <= until)
            {
                found.push(Opening { at, showtime: id });
            }
            budget.spend(cost);
            if budget.is_spent() {
                return QueryStep::More(Box::new(move |shard: &Self| shard.openings(until, Some(id), found)));
            }
        }
        found.sort_unstable();
        found.truncate(OPENINGS_MAX);
        QueryStep::Answer(ShardAnswer::Openings(found))
    }
}
