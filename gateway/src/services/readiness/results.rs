//! The results of checks, and their cache.

use super::warning::Warning;
use crate::common::ttl_cache::TtlCache;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{OrganisationId, ShowtimeId};

/// A change through another gateway shows after this long at the latest.
const TTL: Duration = Duration::from_secs(15);
const CAPACITY: usize = 8_192;

/// The result for the settings of one date or round.
pub(super) struct Checked {
    pub(super) warnings: Vec<Warning>,
    /// In a tour: the rounds that have not closed and, for a round, the dates.
    pub(super) related: Vec<ShowtimeId>,
    /// When the check began.
    pub(super) read_at: Instant,
}

/// The readiness of a sale, and of the other upcoming dates of its event.
#[derive(Default)]
pub(crate) struct EventReadiness {
    /// The current warnings of a draft, a date with its rounds, or a round with its tour.
    pub(crate) own: Vec<Warning>,
    /// The other dates that have further warnings, earliest first.
    pub(crate) others: Vec<(ShowtimeId, Vec<Warning>)>,
    pub(crate) unchecked: Vec<ShowtimeId>,
}

pub(in crate::services) struct ResultCache {
    results: TtlCache<ShowtimeId, Arc<Checked>>,
    pub(super) changed_at: TtlCache<OrganisationId, Instant>,
}

impl Default for ResultCache {
    fn default() -> Self {
        Self { results: TtlCache::with_ttl(CAPACITY, TTL), changed_at: TtlCache::with_ttl(CAPACITY, TTL) }
    }
}

impl ResultCache {
    pub(super) fn insert(&self, id: ShowtimeId, checked: Checked) -> Arc<Checked> {
        let checked = Arc::new(checked);
        self.results.put(id, Arc::clone(&checked));
        checked
    }

    pub(super) fn get(&self, organisation: OrganisationId, id: ShowtimeId) -> Option<Arc<Checked>> {
        let changed_at = self.changed_at.get_stale(&organisation);
        self.results.get_fresh(&id).filter(|it| changed_at.is_none_or(|at| at < it.read_at))
    }
}
