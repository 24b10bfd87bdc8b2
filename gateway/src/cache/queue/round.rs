//! A tour's round in the cache. Its event and dates come from the tour's listing.

use super::QueueData;
use crate::common::error::ServiceError;
use std::sync::Arc;
use vestibule_cluster::Consistency;
use vestibule_engine::{EventId, Millis, ShowtimeState, Timestamp, TourDate, TourListing};

/// How long the queue tickets of a round last while its tour has no date.
const UNDATED_TICKET_TTL: Millis = Millis::from_secs(30 * 24 * 60 * 60);

pub(crate) struct Round {
    pub(in crate::cache) queue: QueueData,
}

impl Round {
    /// A rehearsal's round has no listing.
    pub(in crate::cache) fn new(queue: QueueData, listing: Option<Arc<TourListing>>) -> Arc<Self> {
        *queue.listing.lock() = listing;
        Arc::new(Self { queue })
    }

    pub(in crate::cache) fn event(&self) -> Option<EventId> {
        self.queue.listing.lock().as_ref().map(|listing| listing.event)
    }

    /// The tour's date, if it has exactly one. Pages then show its time and venue for the round.
    pub(crate) fn only_date(&self) -> Option<TourDate> {
        let listing = self.queue.listing.lock();
        let mut dates = current_dates(listing.as_deref());
        match (dates.next(), dates.next()) {
            (Some(only), None) => Some(only.clone()),
            _ => None,
        }
    }

    /// The time zone of the tour's first date.
    pub(crate) fn time_zone(&self) -> Option<String> {
        current_dates(self.queue.listing.lock().as_deref()).next()?.venue.time_zone.clone()
    }

    pub(in crate::cache) fn ends_at(&self) -> Timestamp {
        let last_start = current_dates(self.queue.listing.lock().as_deref()).next_back().map(|date| date.starts_at);
        last_start.unwrap_or_else(|| self.queue.clock.now() + UNDATED_TICKET_TTL)
    }

    pub(in crate::cache) async fn read_schedule(&self, consistency: Consistency) -> Result<(), ServiceError> {
        let listed = self.queue.read_listing(consistency).await;
        self.queue.record_schedule_read();
        listed
    }
}

/// The dates that have not been replaced, earliest first.
fn current_dates(listing: Option<&TourListing>) -> impl DoubleEndedIterator<Item = &TourDate> {
    listing.into_iter().flat_map(|listing| &listing.dates).filter(|date| date.state != ShowtimeState::Archived)
}
