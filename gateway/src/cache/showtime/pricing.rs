//! Caches a showtime's ticket types and tax terms.

use super::Showtime;
use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::PricingOptions;

/// Limits the age of the options of a showtime whose events this gateway does not follow.
const TTL: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct PricingCache {
    entry: Mutex<Entry>,
    /// Reads, keyed by generation.
    reading: SingleFlight<u64, Arc<PricingOptions>>,
}

#[derive(Clone, Default)]
struct Entry {
    /// Counts invalidations, so that a read that began before a change is not cached.
    generation: u64,
    options: Option<Arc<PricingOptions>>,
    fresh_until: Option<Instant>,
}

impl Showtime {
    /// The ticket types and tax terms. Concurrent callers share one query. If the group is unresponsive, returns the
    /// last known options.
    pub(crate) async fn pricing_options(&self) -> Result<Arc<PricingOptions>, ServiceError> {
        let (Entry { generation, options, fresh_until }, now) = (self.pricing.entry.lock().clone(), Instant::now());
        if let Some(options) = &options
            && (fresh_until.is_some_and(|until| now < until) || self.cluster.is_silent(self.group()))
        {
            return Ok(Arc::clone(options));
        }
        let (cluster, id) = (self.cluster.clone(), self.id());
        let read = || async move { cluster.pricing_options(id).await.map(Arc::new).map_err(ServiceError::from) };
        let found = match self.pricing.reading.join(generation, read).await {
            Ok(found) => found,
            Err(error) => return options.ok_or(error),
        };
        let mut entry = self.pricing.entry.lock();
        if entry.generation == generation {
            (entry.options, entry.fresh_until) = (Some(Arc::clone(&found)), Some(now + TTL));
        }
        Ok(found)
    }

    /// Call this after changing the ticket types, promo codes or tax terms.
    pub(crate) fn invalidate_pricing(&self) {
        let mut entry = self.pricing.entry.lock();
        (entry.generation, entry.fresh_until) = (entry.generation + 1, None);
    }
}
