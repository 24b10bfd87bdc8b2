//! Caches showtime summaries for event listings: prices, and whether the showtime is upcoming, sold out or cancelled.
//! This avoids loading the layout, which can take megabytes.

use super::showtime::initial_terms;
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    GetTerms, Money, PublicStatus, QueueState, ShowtimeId, ShowtimeRecord, ShowtimeTerms, Timestamp,
};

const CAPACITY: usize = 4_096;
const AGE_MAX: Duration = Duration::from_secs(10);
/// A group that is slow must not hold up the list of all shows.
const WAIT_MAX: Duration = Duration::from_millis(300);

/// What a listing shows of a showtime.
pub(crate) struct Summary {
    pub(crate) terms: ShowtimeTerms,
    /// Whether the sale is known not to have opened yet.
    pub(crate) is_upcoming: bool,
    /// The lowest price at which a place is on sale.
    pub(crate) price_from: Option<Money>,
}

pub(crate) struct SummaryCache {
    entries: Arc<TtlCache<ShowtimeId, Arc<Summary>>>,
    reading: SingleFlight<ShowtimeId, ()>,
}

impl Default for SummaryCache {
    fn default() -> Self {
        Self { entries: Arc::new(TtlCache::with_ttl(CAPACITY, AGE_MAX)), reading: SingleFlight::default() }
    }
}

impl SummaryCache {
    /// Returns a summary up to ten seconds old. If the group is unresponsive, falls back to the last cached value, then
    /// to the initial terms.
    pub(crate) async fn get(&self, cluster: &ClusterCalls, record: &ShowtimeRecord, now: Timestamp) -> Arc<Summary> {
        let id = record.showtime;
        if let Some(summary) = self.entries.get_fresh(&id) {
            return summary;
        }
        let before = self.entries.get_stale(&id);
        let cluster = cluster.clone();
        let known = Arc::clone(&self.entries);
        let read = || async move {
            if let Some(terms) = cluster.ask(GetTerms(id), Consistency::AppliedMin(0)).await? {
                let status = cluster.public_status(id, now, Consistency::AppliedMin(0)).await?;
                let Some((PublicStatus { view, sale, .. }, _)) = status else { return Ok(()) };
                let summary = Summary {
                    terms: *terms,
                    is_upcoming: matches!(view.state, QueueState::Scheduled | QueueState::Prequeue),
                    price_from: sale.prices.range(&view.availability).map(|[lowest, _]| lowest),
                };
                known.put(id, Arc::new(summary));
            }
            Ok(())
        };
        // A successful fetch stores its result in the cache.
        let _ = tokio::time::timeout(WAIT_MAX, self.reading.join(id, read)).await;
        let price_from = record.prices.iter().copied().min_by_key(|it| it.amount);
        let initial = || Arc::new(Summary { terms: initial_terms(record), is_upcoming: false, price_from });
        self.entries.renew_or_insert(id, || before.unwrap_or_else(initial))
    }

    /// Drops a showtime, because it has changed.
    pub(crate) fn evict(&self, id: ShowtimeId) {
        self.reading.invalidate(&id);
        self.entries.evict(&id);
    }
}
