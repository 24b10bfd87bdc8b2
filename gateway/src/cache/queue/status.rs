//! The public status of a queue, and its cache.

use super::{Queue, QueueData, waiting};
use crate::cache::showtime::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::shared_body::SharedBody;
use futures::future::BoxFuture;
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

impl Queue {
    /// Returns the public status, at most slightly older than its TTL. Concurrent callers share one query. If the group
    /// is unresponsive, returns the last status, which reports its [age](Status::stale_age).
    pub(crate) async fn status(&self) -> Result<Status, ServiceError> {
        let data = self.data();
        let age_max = data.config.status_age_max;
        let index_min = *data.index_min.lock();
        let known = data.status.lock().clone();
        let fetch = || {
            let queue = self.clone();
            async move { queue.fetch_status(Consistency::AppliedMin(index_min)).await }
        };
        if let Some(status) = &known {
            let age = status.fetched_at.elapsed();
            let is_current = status.index >= index_min;
            if is_current && age < age_max {
                return Ok(status.clone());
            }
            if data.cluster.is_silent(self.group()) {
                return Ok(status.clone().into_fallback(age_max));
            }
            if is_current && age < age_max * STALE_FACTOR {
                drop(data.fetching.start(index_min, fetch));
                return Ok(status.clone());
            }
        }
        match (data.fetching.join(index_min, fetch).await, known) {
            (Err(error), Some(status)) if error.is_server_error() => Ok(status.into_fallback(age_max)),
            (fetched, _) => fetched,
        }
    }

    /// Whether the group has answered with a status within this time.
    pub(crate) fn had_status_within(&self, span: Duration) -> bool {
        self.data().status.lock().as_ref().is_some_and(|status| status.fetched_at.elapsed() < span)
    }

    /// The cached status body, if it is fresh. The status of a closed sale is returned only if `may_be_closed` agrees.
    pub(crate) fn cached_status(&self, may_be_closed: impl FnOnce() -> bool) -> Option<SharedBody> {
        let data = self.data();
        let index_min = *data.index_min.lock();
        let status = data.status.lock();
        let is_fresh = |it: &&Status| it.index >= index_min && it.fetched_at.elapsed() < data.config.status_age_max;
        let status = status.as_ref().filter(is_fresh)?;
        (status.view.state != QueueState::Closed || may_be_closed()).then(|| status.body.clone())
    }

    /// Fetches the status with a linearizable read.
    pub(crate) fn status_now(&self) -> BoxFuture<'_, Result<Status, ServiceError>> {
        Box::pin(self.fetch_status(Consistency::Linearizable))
    }

    /// The queue's opening time, if an up-to-date status is cached and has one.
    pub(crate) fn opens_at(&self) -> Option<Timestamp> {
        let data = self.data();
        let index_min = *data.index_min.lock();
        let status = data.status.lock();
        status.as_ref().filter(|status| status.index >= index_min).and_then(|status| status.view.sale.opens_at)
    }

    async fn fetch_status(&self, consistency: Consistency) -> Result<Status, ServiceError> {
        self.data().fetch_status(self.showtime().map(Arc::as_ref), consistency).await
    }
}

impl QueueData {
    /// `showtime` is the performance or date that has this queue, if any.
    pub(in crate::cache) async fn fetch_status(
        &self,
        showtime: Option<&Showtime>,
        consistency: Consistency,
    ) -> Result<Status, ServiceError> {
        let found = self.cluster.public_status(self.id, self.clock.now(), consistency);
        let (found, history) = futures::join!(found, self.events.history());
        let (PublicStatus { view, mut sale, .. }, position) = found?.ok_or_else(no_such_showtime)?;
        // Every page and API response announces the phases of this status, so it omits those that nobody can buy in.
        let is_closed = view.state == QueueState::Closed;
        sale.phases.retain(|it| !is_closed && view.sale.closes_at.is_none_or(|end| it.starts_at < end));
        if let Some(showtime) = showtime {
            showtime.refresh_terms_if_changed(&view, position.index).await?;
        }
        let draw_seed = self.draw_seed(&view, history, position.index).await?;
        let details_version = waiting::details_version(&view, &sale, history, showtime);
        let terms_version = waiting::terms_version(&view, &sale);
        let listing = self.listing_for(&sale).await;
        let tour = sale.tour.as_deref().zip(listing.as_deref()).map(|(tour, listing)| TourBody::new(tour, listing));
        let mut body = QueueStatusBody::new(&view, &sale, history, draw_seed, details_version, terms_version);
        body.tour = tour;
        let is_room = showtime.is_none() && !view.showtime.is_round();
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
            index: position.index,
            fetched_at: Instant::now(),
            stale_age: None,
            tour_view: Arc::default(),
        };
        let mut index_min = self.index_min.lock();
        if position.index >= *index_min {
            *index_min = position.index;
            *self.status.lock() = Some(status.clone());
        }
        Ok(status)
    }
}
