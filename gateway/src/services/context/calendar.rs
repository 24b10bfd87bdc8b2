//! An organisation's events and performances by date. Lists are filtered and sorted here, before they are cut.

use super::Context;
use crate::cache::CachedEvent;
use crate::common::error::ServiceError;
use futures::{StreamExt, stream};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use vestibule_engine::{EventId, OrganisationId, ShowtimeId, ShowtimeRecord, Timestamp};

const CONCURRENCY: usize = 16;

/// Which performances a list has, and in which order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Period {
    /// Those that end after this time, earliest first.
    Current(Timestamp),
    /// The others, latest first.
    Past(Timestamp),
    /// All, beginning with those closest to this time.
    Around(Timestamp),
}

impl Period {
    fn rank(self, time: &Range<Timestamp>) -> Option<u64> {
        match self {
            Self::Current(now) => (now < time.end).then_some(time.start.0),
            Self::Past(now) => (time.end <= now).then_some(u64::MAX - time.start.0),
            Self::Around(now) => Some(time.start.0.abs_diff(now.0)),
        }
    }

    fn rank_of(self, event: &CachedEvent, record: &ShowtimeRecord) -> Option<(u64, ShowtimeId)> {
        Some((self.rank(&(record.starts_at..event.end_of(record.starts_at, record.venue)))?, record.showtime))
    }

    /// An event's performances in this period, including replaced sales.
    pub(crate) fn select(self, event: &CachedEvent) -> Vec<&ShowtimeRecord> {
        let mut all: Vec<_> = event.showtimes.iter().filter(|it| self.rank_of(event, it).is_some()).collect();
        all.sort_by_key(|it| self.rank_of(event, it));
        all
    }
}

impl Context {
    /// The events that have one of the period's first `dates_max` performances, in its order.
    pub(crate) async fn events_by_date(
        &self,
        organisation: OrganisationId,
        period: Period,
        dates_max: usize,
    ) -> Result<Vec<EventId>, ServiceError> {
        let mut dates = Vec::new();
        if let Some(cached) = self.catalogue.dates_of(organisation).await {
            dates = cached;
        } else {
            for event in cached_events(self, self.read_organisation_events(organisation).await?).await? {
                dates.extend(
                    event.showtimes.iter().map(|it| (it.starts_at..event.end_of(it.starts_at, it.venue), it.event)),
                );
            }
        }
        let mut ranked: Vec<_> = dates.iter().filter_map(|(time, id)| Some((period.rank(time)?, *id))).collect();
        ranked.sort_unstable();
        let mut seen = BTreeSet::new();
        Ok(ranked.into_iter().take(dates_max).map(|it| it.1).filter(|id| seen.insert(*id)).collect())
    }

    /// The first `len_max` performances of a period.
    pub(crate) async fn performances_by_date(
        &self,
        organisation: OrganisationId,
        period: Period,
        len_max: usize,
    ) -> Result<Vec<(ShowtimeRecord, Arc<CachedEvent>)>, ServiceError> {
        let mut all = Vec::new();
        for event in cached_events(self, self.events_by_date(organisation, period, len_max).await?).await? {
            all.extend(period.select(&event).into_iter().map(|it| (it.clone(), Arc::clone(&event))));
        }
        all.sort_by_key(|(record, event)| period.rank_of(event, record));
        all.truncate(len_max);
        Ok(all)
    }
}

/// Leaves out events that were deleted meanwhile, or that have only drafts.
async fn cached_events(ctx: &Context, ids: Vec<EventId>) -> Result<Vec<Arc<CachedEvent>>, ServiceError> {
    let found: Vec<_> = stream::iter(ids).map(|id| ctx.cached_event(id)).buffered(CONCURRENCY).collect().await;
    found.into_iter().filter(|it| !it.as_ref().is_err_and(ServiceError::is_not_found)).collect()
}
