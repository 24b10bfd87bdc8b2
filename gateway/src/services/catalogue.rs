//! The public catalogue of events and showtimes.

use super::state::AppState;
use crate::common::error::ServiceError;
use crate::cache::{DateOptions, EventsFound, CachedEvent, read_event};
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    DirectoryAnswer, DirectoryQuery, EventEntry, EventFilter, EventId, ShowtimeTerms, SEARCH_LEN_MAX, ShowtimeRecord,
};

/// The maximum page size.
const LIMIT_MAX: u32 = 1_000;

impl AppState {
    /// Lists matching events from the catalogue cache, falling back to the directory.
    pub(crate) async fn list_events(&self, filter: EventFilter) -> Result<EventsFound, ServiceError> {
        self.list_events_by_calendar(filter, DateOptions::default()).await
    }

    /// Lists matching events, with dates interpreted in each venue's local calendar.
    pub(crate) async fn list_events_by_calendar(&self, filter: EventFilter, calendar: DateOptions) -> Result<EventsFound, ServiceError> {
        if !(1..=LIMIT_MAX).contains(&filter.limit) {
            return Err(ServiceError::Malformed(format!("limit must be between 1 and {LIMIT_MAX}")).for_field("limit"));
        }
        // An overlong text cannot match any event, so skip the search and the cache.
        if [&filter.text, &filter.city, &filter.category].into_iter().flatten().any(|text| text.len() > SEARCH_LEN_MAX)
        {
            return Ok(EventsFound::default());
        }
        if let Some(found) = self.catalogue.find(&filter, calendar).await {
            return Ok(found);
        }
        match self.cluster.ask_directory(&DirectoryQuery::Events(filter), Consistency::AppliedMin(0)).await? {
            DirectoryAnswer::Events { events, next } => {
                Ok(EventsFound { events: events.into(), next, ..EventsFound::default() })
            }
            _ => Err(ServiceError::internal("unexpected response to the events query")),
        }
    }

    /// The cities and categories of the events covered by the last search.
    pub(crate) fn event_facets(&self) -> [Vec<String>; 2] {
        self.catalogue.facets()
    }

    /// A showtime's prices and its sold-out or cancelled status, for event listings.
    pub(crate) async fn showtime_summary(&self, record: &ShowtimeRecord) -> Arc<ShowtimeTerms> {
        self.summaries.get(&self.cluster, record).await
    }

    /// An event, whether or not it is public.
    pub(crate) async fn find_event(
        &self,
        id: EventId,
        consistency: Consistency,
    ) -> Result<Option<Box<EventEntry>>, ServiceError> {
        match self.cluster.ask_directory(&DirectoryQuery::Event(id), consistency).await? {
            DirectoryAnswer::Event(event) => Ok(event),
            _ => Err(ServiceError::internal("unexpected response to the event query")),
        }
    }

    /// An event and its showtimes in start order, excluding those still being provisioned. An event that has only
    /// drafts is visible only to its organisation.
    pub(crate) async fn get_event(
        &self,
        id: EventId,
        asked_by: Option<Caller>,
    ) -> Result<(Box<EventEntry>, Vec<ShowtimeRecord>), ServiceError> {
        let organiser = asked_by.and_then(|caller| caller.organiser().ok());
        read_event(&self.cluster, id, |organisation| organiser.is_some_and(|organiser| organiser.require_owner(organisation).is_ok()))
            .await
    }

    /// A cached event with its showtimes, for pages. See [`EventCache::event`](crate::cache::EventCache::event).
    pub(crate) async fn cached_event(&self, id: EventId) -> Result<Arc<CachedEvent>, ServiceError> {
        self.event_cache.event(&self.cluster, id).await
    }
}
