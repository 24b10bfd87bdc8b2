//! An organisation's events and performances by date. Lists are filtered and sorted here, before they are cut.

use super::Context;
use crate::cache::{CachedEvent, CalendarDate};
use crate::common::error::ServiceError;
use futures::{StreamExt, stream};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;
use vestibule_engine::{EventId, OrganisationId, ShowtimeId, ShowtimeRecord, ShowtimeState, Timestamp};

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
    /// All, earliest first.
    All,
}

impl Period {
    fn rank(self, time: &Range<Timestamp>) -> Option<u64> {
        match self {
            Self::Current(now) => (now < time.end).then_some(time.start.0),
            Self::Past(now) => (time.end <= now).then_some(u64::MAX - time.start.0),
            Self::Around(now) => Some(time.start.0.abs_diff(now.0)),
            Self::All => Some(time.start.0),
        }
    }

    fn rank_of(self, event: &CachedEvent, record: &ShowtimeRecord) -> Option<(u64, ShowtimeId)> {
        Some((self.rank(&(record.starts_at..event.end_of(record.starts_at, record.venue)))?, record.showtime))
    }

    /// An event's performances in this period, including replaced sales.
    pub(crate) fn select(self, event: &CachedEvent) -> Vec<&ShowtimeRecord> {
        let mut all: Vec<_> = event.showtimes.iter().filter(|it| self.rank_of(event, it).is_some()).collect();
        all.sort_by_cached_key(|it| self.rank_of(event, it));
        all
    }
}

/// A published showtime with its event.
pub(crate) struct Performance {
    pub(crate) record: ShowtimeRecord,
    pub(crate) event: Arc<CachedEvent>,
}

impl Context {
    /// All dates of a period, in its order. A sale and those that it replaced share one date.
    ///
    /// This reads no event while the catalogue is cached, so a list can choose its page first.
    pub(crate) async fn calendar(
        &self,
        organisation: OrganisationId,
        period: Period,
    ) -> Result<Vec<CalendarDate>, ServiceError> {
        let mut dates = Vec::new();
        if let Some(cached) = self.catalogue.dates_of(organisation).await {
            dates = cached;
        } else {
            for event in cached_events(self, self.read_organisation_events(organisation).await?).await? {
                dates.extend(event.showtimes.iter().map(|it| event.date_of(it)));
            }
        }
        let key = |it: &CalendarDate| (period.rank(&it.time), it.time.start, it.event, it.venue);
        dates.retain(|it| period.rank(&it.time).is_some());
        dates.sort_by_cached_key(key);
        dates.dedup_by_key(|it| key(it));
        Ok(dates)
    }

    /// The performances on these dates, including replaced sales.
    pub(crate) async fn performances_on(&self, dates: &[CalendarDate]) -> Result<Vec<Performance>, ServiceError> {
        let ids: BTreeSet<EventId> = dates.iter().map(|it| it.event).collect();
        let events = cached_events(self, Vec::from_iter(ids)).await?;
        let events: BTreeMap<_, _> = events.into_iter().map(|it| (it.event.event, it)).collect();
        let mut all = Vec::new();
        for date in dates {
            let Some(event) = events.get(&date.event) else { continue };
            let first = event.showtimes.partition_point(|it| it.starts_at < date.time.start);
            let same_start = event.showtimes[first..].iter().take_while(|it| it.starts_at == date.time.start);
            for record in same_start.filter(|it| it.venue == date.venue) {
                all.push(Performance { record: record.clone(), event: Arc::clone(event) });
            }
        }
        Ok(all)
    }

    /// The performances on these dates, without replaced sales.
    pub(crate) async fn offered_on(&self, dates: &[CalendarDate]) -> Result<Vec<Performance>, ServiceError> {
        let mut all = self.performances_on(dates).await?;
        all.retain(|it| it.record.state != ShowtimeState::Archived);
        Ok(all)
    }
}

/// Leaves out events that were deleted meanwhile, or that have only drafts.
async fn cached_events(ctx: &Context, ids: Vec<EventId>) -> Result<Vec<Arc<CachedEvent>>, ServiceError> {
    let found: Vec<_> = stream::iter(ids).map(|id| ctx.cached_event(id)).buffered(CONCURRENCY).collect().await;
    found.into_iter().filter(|it| !it.as_ref().is_err_and(ServiceError::is_not_found)).collect()
}
