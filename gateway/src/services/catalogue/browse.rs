//! The public catalogue of events and showtimes.

use super::service::CatalogueService;
use crate::cache::read_event;
use crate::common::error::ServiceError;
use crate::tokens::Caller;
use std::sync::Arc;
use vestibule_engine::{EventEntry, EventId, ShowtimeRecord, ShowtimeTerms};

impl CatalogueService {
    /// The cities and categories of the events covered by the last search.
    pub(crate) fn event_facets(&self) -> [Vec<String>; 2] {
        self.ctx.catalogue.facets()
    }

    /// A showtime's prices and its sold-out or cancelled status, for event listings.
    pub(crate) async fn showtime_summary(&self, record: &ShowtimeRecord) -> Arc<ShowtimeTerms> {
        self.ctx.summaries.get(&self.ctx.cluster, record).await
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
