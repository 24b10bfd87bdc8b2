//! The public status of a queue, and its cache.

use super::{QueueData, waiting};
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::shared_body::SharedBody;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::bodies::queue_status::{QueuePace, QueueStatusBody};
use vestibule_api::bodies::tours::TourBody;
use vestibule_cluster::Consistency;
use vestibule_engine::{PublicStatus, QueueState, SaleStatus, ShowtimeView, Timestamp, TourListing};
use vestibule_web::views::{Preserialised, TourView};

/// Stale-while-revalidate: during a refresh, the old status is served for up to this multiple of its TTL.
const STALE_FACTOR: u32 = 4;
/// The additional grace period before a status is reported as stale.
const LATE_MIN: Duration = Duration::from_secs(1);

/// The public status, as of when it was fetched.
#[derive(Clone)]
pub(crate) struct Status {
    pub(crate) view: Arc<ShowtimeView>,
    pub(crate) sale: Arc<SaleStatus>,
    /// The times and venues of the dates in `sale.tour`.
    pub(super) listing: Option<Arc<TourListing>>,
    /// The history to which the view's sequence belongs; 0 while it has no number.
    pub(crate) history: u64,
    pub(crate) body: SharedBody,
    pub(crate) details_version: u32,
    pub(crate) terms_version: u32,
    pub(super) draw_seed: Option<[u8; 32]>,
    /// The log index that it reflects.
    index: u64,
    fetched_at: Instant,
    stale_age: Option<Duration>,
    /// The pages' view of the tour, which the first of them builds.
    pub(crate) tour_view: Arc<OnceLock<Option<Preserialised<TourView>>>>,
}

impl Status {
    /// `None` unless the queue is open.
    pub(crate) fn pace(&self) -> Option<QueuePace> {
        QueuePace::after_calls(&self.view, &self.sale.supply, self.sale.queue.called, self.sale.queue.claimed)
    }

    /// The age of the status, if it is stale because the group is not responding. A status does not become stale while
    /// a request works with it, because a slow request is no sign of an outage.
    pub(crate) const fn stale_age(&self) -> Option<Duration> {
        self.stale_age
    }

    /// This status, for a caller who cannot get a newer one.
    fn into_fallback(self, ttl: Duration) -> Self {
        let age = self.fetched_at.elapsed();
        let is_stale = age > ttl * STALE_FACTOR + LATE_MIN;
        Self { stale_age: is_stale.then_some(age), ..self }
    }
}

/// A group's answer, from which a [`Status`] is built.
pub(in crate::cache) struct StatusRead {
    pub(in crate::cache) view: ShowtimeView,
    sale: SaleStatus,
    history: u64,
    /// The log index that it reflects.
    pub(in crate::cache) index: u64,
}

impl QueueData {
    /// Returns the cached status, and calls `fetch` if it is old and no fetch is running.
    pub(in crate::cache) async fn status<F>(&self, fetch: impl FnOnce(Consistency) -> F) -> Result<Status, ServiceError>
    where
        F: Future<Output = Result<Status, ServiceError>> + Send + 'static,
    {
        let age_max = self.config.status_age_max;
        let index_min = *self.index_min.lock();
        let known = self.status.lock().clone();
        let fetch = || fetch(Consistency::AppliedMin(index_min));
        if let Some(status) = &known {
            let age = status.fetched_at.elapsed();
            let is_current = status.index >= index_min;
            if is_current && age < age_max {
                return Ok(status.clone());
            }
            if self.cluster.is_silent(self.id.group()) {
                return Ok(status.clone().into_fallback(age_max));
            }
            if is_current && age < age_max * STALE_FACTOR {
                drop(self.fetching.start(index_min, fetch));
                return Ok(status.clone());
            }
        }
        match (self.fetching.join(index_min, fetch).await, known) {
            (Err(error), Some(status)) if error.is_server_error() => Ok(status.into_fallback(age_max)),
            (fetched, _) => fetched,
        }
    }

    pub(in crate::cache) fn had_status_within(&self, span: Duration) -> bool {
        self.status.lock().as_ref().is_some_and(|status| status.fetched_at.elapsed() < span)
    }

    pub(in crate::cache) fn cached_status(&self, may_be_closed: impl FnOnce() -> bool) -> Option<SharedBody> {
        let index_min = *self.index_min.lock();
        let status = self.status.lock();
        let is_fresh = |it: &&Status| it.index >= index_min && it.fetched_at.elapsed() < self.config.status_age_max;
        let status = status.as_ref().filter(is_fresh)?;
        (status.view.state != QueueState::Closed || may_be_closed()).then(|| status.body.clone())
    }

    pub(in crate::cache) fn opens_at(&self) -> Option<Timestamp> {
        let index_min = *self.index_min.lock();
        let status = self.status.lock();
        status.as_ref().filter(|status| status.index >= index_min).and_then(|status| status.view.sale.opens_at)
    }

    /// The first step of a fetch. A showtime refreshes its terms before the [second](Self::store_status).
    pub(in crate::cache) async fn read_status(&self, consistency: Consistency) -> Result<StatusRead, ServiceError> {
        let found = self.cluster.public_status(self.id, self.clock.now(), consistency);
        let (found, history) = futures::join!(found, self.events.history());
        let (PublicStatus { view, mut sale, .. }, position) = found?.ok_or_else(no_such_showtime)?;
        // Every page and API response announces the phases of this status, so it omits those that nobody can buy in.
        let is_closed = view.state == QueueState::Closed;
        sale.phases.retain(|it| !is_closed && view.sale.closes_at.is_none_or(|end| it.starts_at < end));
        Ok(StatusRead { view, sale, history, index: position.index })
    }

    /// Builds a status and caches it. `starts_at` is the start of a performance or a date: other queues have none.
    pub(in crate::cache) async fn store_status(
        &self,
        StatusRead { view, sale, history, index }: StatusRead,
        starts_at: Option<Timestamp>,
    ) -> Result<Status, ServiceError> {
        let draw_seed = self.draw_seed(&view, history, index).await?;
        let details_version = waiting::details_version(&view, &sale, history, starts_at);
        let terms_version = waiting::terms_version(&view, &sale);
        let listing = self.listing_for(&sale).await;
        let tour = sale.tour.as_deref().zip(listing.as_deref()).map(|(tour, listing)| TourBody::new(tour, listing));
        let mut body = QueueStatusBody::new(&view, &sale, history, draw_seed, details_version, terms_version);
        body.tour = tour;
        let is_room = starts_at.is_none() && !view.showtime.is_round();
        if is_room {
            body.supply = None;
        }
        let body = SharedBody::new(serde_json::to_vec(&body).map_err(ServiceError::internal)?);
        let status = Status {
            view: Arc::new(view),
            sale: Arc::new(sale),
            listing,
            history,
            body,
            details_version,
            terms_version,
            draw_seed,
            index,
            fetched_at: Instant::now(),
            stale_age: None,
            tour_view: Arc::default(),
        };
        let mut index_min = self.index_min.lock();
        if index >= *index_min {
            *index_min = index;
            *self.status.lock() = Some(status.clone());
        }
        Ok(status)
    }
}
