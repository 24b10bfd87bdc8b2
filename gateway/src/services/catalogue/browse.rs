//! The public catalogue of events and showtimes.

use super::service::CatalogueService;
use crate::cache::{Summary, read_event};
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use futures::stream::{self, StreamExt};
use std::sync::Arc;
use vestibule_engine::{EventEntry, EventId, ShowtimeRecord};

/// How many events are queried concurrently.
const CONCURRENCY: usize = 16;

impl CatalogueService {
    /// The cities and categories of the events covered by the last search.
    pub(crate) fn event_facets(&self) -> [Vec<String>; 2] {
        self.ctx.catalogue.facets()
    }

    /// A showtime's prices and its upcoming, sold-out or cancelled status, for event listings.
    pub(crate) async fn showtime_summary(&self, record: &ShowtimeRecord) -> Arc<Summary> {
        self.ctx.summaries.get(&self.ctx.cluster, record, self.ctx.clock.now()).await
    }

    /// The published showtimes of the caller's organisation with their titles, the earliest first.
    pub(crate) async fn list_own_showtimes(
        &self,
        caller: Caller,
    ) -> Result<Vec<(ShowtimeRecord, String)>, ServiceError> {
        let events = self.ctx.read_organisation_events(caller.organiser()?.organisation()?).await?;
        let mut events = stream::iter(events).map(|id| self.get_event(id, Some(caller))).buffer_unordered(CONCURRENCY);
        let mut all = Vec::new();
        while let Some(found) = events.next().await {
            let (event, showtimes) = match found {
                // The event was deleted meanwhile.
                Err(error) if error.is_not_found() => continue,
                found => found?,
            };
            all.extend(showtimes.into_iter().map(|showtime| (showtime, event.details.title.clone())));
        }
        all.sort_by_key(|(showtime, _)| (showtime.starts_at, showtime.showtime));
        Ok(all)
    }

    /// An event and its showtimes in start order, excluding those still being provisioned. An event that has only
    /// drafts is visible only to its organisation.
    pub(crate) async fn get_event(
        &self,
        id: EventId,
        asked_by: Option<Caller>,
    ) -> Result<(Box<EventEntry>, Vec<ShowtimeRecord>), ServiceError> {
        let organiser = asked_by.and_then(|caller| caller.organiser().ok());
        read_event(&self.ctx.cluster, id, |organisation| {
            organiser.is_some_and(|organiser| organiser.require_owner(organisation).is_ok())
        })
        .await
    }
}
