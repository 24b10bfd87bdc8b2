//! A cached showtime: immutable data, seats from the feed, and the public status.

mod mutable_details;
mod pricing;
mod tour;
mod waiting;

pub(super) use mutable_details::initial_terms;

use self::mutable_details::MutableDetails;
use self::pricing::PricingCache;
use super::broadcast::Broadcasters;
use super::events::GroupEvents;
use super::forwards::relocated_from;
use super::layout::Layout;
use super::read_your_writes::{AWAIT_MAX, OwnWrites, SeatWrite};
use super::seats::{RenderedSeats, Seats};
use crate::common::config::GatewayConfig;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::shared_body::SharedBody;
use crate::common::single_flight::SingleFlight;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;
use vestibule_api::bodies::queue_status::QueuePace;
use vestibule_api::bodies::queue_status::QueueStatusBody;
use vestibule_api::bodies::tours::TourBody;
use vestibule_api::convert::seating::Seating;
use vestibule_api::media::Media;
use vestibule_api::since::Since;
use vestibule_cluster::seams::Clock;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    Currency, Event, EventId, EventRecord, GroupId, Money, OrganisationId, PublicStatus, QueueState, RoomId,
    SaleStatus, SeatsView, Sequence, ShowtimeId, ShowtimeRecord, ShowtimeView, Timestamp, TourListing, VenueId,
};
use vestibule_web::views::{Preserialised, TourView};

/// Stale-while-revalidate: during a refresh, the old status is served for up to this multiple of its TTL.
const STALE_FACTOR: u32 = 4;
/// The additional grace period before a status is reported as stale.
const LATE_MIN: Duration = Duration::from_secs(1);
/// The most events that are buffered while a snapshot is loaded. If there are more, a new snapshot is needed.
const BUFFER_MAX: usize = 100_000;

/// The immutable data of a showtime.
#[derive(Debug)]
pub(crate) struct ShowtimeInfo {
    pub(crate) showtime: ShowtimeId,
    pub(crate) organisation: OrganisationId,
    pub(crate) event: EventId,
    pub(crate) venue: VenueId,
    pub(crate) seat_map_version: u32,
    pub(crate) currency: Currency,
    /// The id that the showtime had before it moved to a dedicated group.
    pub(crate) relocated_from: Option<ShowtimeId>,
    /// The room whose run this showtime is. A run has no event or venue: their ids are 0.
    pub(crate) room: Option<RoomId>,
}

impl From<&ShowtimeRecord> for ShowtimeInfo {
    fn from(record: &ShowtimeRecord) -> Self {
        Self {
            showtime: record.showtime,
            organisation: record.organisation,
            event: record.event,
            venue: record.venue,
            seat_map_version: record.seat_map_version,
            currency: record.prices.first().map_or(Currency(*b"XXX"), |price| price.currency),
            relocated_from: relocated_from(record),
            room: None,
        }
    }
}

/// One showtime in the cache.
pub(crate) struct Showtime {
    pub(crate) info: ShowtimeInfo,
    pub(crate) layout: Arc<Layout>,
    /// The clients of the live streams.
    pub(crate) broadcasters: Broadcasters,
    mutable: MutableDetails,
    /// Only the rounds and dates of a tour have one.
    listing: Mutex<Option<Arc<TourListing>>>,
    pricing: PricingCache,
    pub(super) cluster: ClusterCalls,
    clock: Arc<dyn Clock>,
    config: Arc<GatewayConfig>,
    events: Arc<GroupEvents>,
    seats: Mutex<FeedState>,
    /// Whether `seats` are loaded.
    ready: watch::Sender<bool>,
    /// Notified after each event that was applied.
    applied: Notify,
    status: Mutex<Option<Status>>,
    /// Status fetches, keyed by the log index that they must reflect.
    fetching: SingleFlight<u64, Status>,
    /// The next status must reflect this log index.
    index_min: Mutex<u64>,
    /// Set once the plan was corrected. The cache then loads the showtime anew.
    is_outdated: AtomicBool,
    /// For a room's run: whether a proxy has asked this gateway about an admitted visitor.
    pub(crate) is_behind_proxy: AtomicBool,
}

#[derive(Default)]
struct FeedState {
    seats: Option<Seats>,
    loading: Option<Loading>,
    followed: bool,
    own_writes: OwnWrites,
}

/// A snapshot is being loaded: events from `from` on are buffered for it.
struct Loading {
    from: Sequence,
    buffer: Vec<EventRecord>,
}

/// The public status, as of when it was fetched.
#[derive(Clone)]
pub(crate) struct Status {
    pub(crate) view: Arc<ShowtimeView>,
    pub(crate) sale: Arc<SaleStatus>,
    /// The times and venues of the dates in `sale.tour`.
    listing: Option<Arc<TourListing>>,
    /// The history to which the view's sequence belongs; 0 while it has no number.
    pub(crate) history: u64,
    pub(crate) body: SharedBody,
    pub(crate) details_version: u32,
    pub(crate) terms_version: u32,
    draw_seed: Option<[u8; 32]>,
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
        QueuePace::after_calls(&self.view, self.sale.queue.called, self.sale.queue.claimed)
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

impl Showtime {
    pub(crate) fn new(
        record: &ShowtimeRecord,
        room: Option<RoomId>,
        layout: Arc<Layout>,
        cluster: ClusterCalls,
        clock: Arc<dyn Clock>,
        config: Arc<GatewayConfig>,
        events: Arc<GroupEvents>,
    ) -> Arc<Self> {
        Arc::new(Self {
            info: ShowtimeInfo { room, ..record.into() },
            mutable: MutableDetails::new(record, &layout.name, &layout.city),
            pricing: PricingCache::default(),
            listing: Mutex::default(),
            layout,
            broadcasters: Broadcasters::new(),
            cluster,
            clock,
            config,
            events,
            seats: Mutex::default(),
            ready: watch::Sender::new(false),
            applied: Notify::new(),
            status: Mutex::new(None),
            fetching: SingleFlight::default(),
            index_min: Mutex::new(0),
            is_outdated: AtomicBool::new(false),
            is_behind_proxy: AtomicBool::new(false),
        })
    }

    pub(crate) fn id(&self) -> ShowtimeId {
        self.info.showtime
    }

    pub(crate) fn group(&self) -> GroupId {
        self.info.showtime.group()
    }

    pub(crate) fn is_outdated(&self) -> bool {
        self.is_outdated.load(Ordering::Relaxed)
    }

    pub(crate) fn record_seat_map_version(&self, version: u32) {
        self.is_outdated.fetch_or(version > self.info.seat_map_version, Ordering::Relaxed);
    }

    /// The data for labelling and pricing this showtime's seats and areas.
    pub(crate) fn seating<'a>(&'a self, prices: &'a [Money]) -> Seating<'a> {
        Seating { map: &self.layout.map, index: &self.layout.index, prices }
    }

    /// Returns the public status, at most slightly older than its TTL. Concurrent callers share one query. If the group
    /// is unresponsive, returns the last status, which reports its [age](Status::stale_age).
    pub(crate) async fn status(self: &Arc<Self>) -> Result<Status, ServiceError> {
        let age_max = self.config.status_age_max;
        let index_min = *self.index_min.lock();
        let known = self.status.lock().clone();
        let fetch = || {
            let showtime = Arc::clone(self);
            async move { showtime.fetch(Consistency::AppliedMin(index_min)).await }
        };
        if let Some(status) = &known {
            let age = status.fetched_at.elapsed();
            let is_current = status.index >= index_min;
            if is_current && age < age_max {
                return Ok(status.clone());
            }
            if self.cluster.is_silent(self.group()) {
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

    /// Whether the group has answered with a status within this time.
    pub(crate) fn had_status_within(&self, span: Duration) -> bool {
        self.status.lock().as_ref().is_some_and(|status| status.fetched_at.elapsed() < span)
    }

    /// The cached status body, if it is fresh. The status of a closed sale is returned only if `may_be_closed` agrees.
    pub(crate) fn cached_status(&self, may_be_closed: impl FnOnce() -> bool) -> Option<SharedBody> {
        let index_min = *self.index_min.lock();
        let status = self.status.lock();
        let is_fresh = |it: &&Status| it.index >= index_min && it.fetched_at.elapsed() < self.config.status_age_max;
        let status = status.as_ref().filter(is_fresh)?;
        (status.view.state != QueueState::Closed || may_be_closed()).then(|| status.body.clone())
    }

    /// Fetches the status with a linearizable read.
    pub(crate) fn status_now(&self) -> BoxFuture<'_, Result<Status, ServiceError>> {
        Box::pin(self.fetch(Consistency::Linearizable))
    }

    async fn fetch(&self, consistency: Consistency) -> Result<Status, ServiceError> {
        let found = self.cluster.public_status(self.id(), self.clock.now(), consistency);
        let (found, history) = futures::join!(found, self.events.history());
        let (PublicStatus { view, mut sale, .. }, position) = found?.ok_or_else(no_such_showtime)?;
        // Every page and API response announces the phases of this status, so it omits those that nobody can buy in.
        let is_closed = view.state == QueueState::Closed;
        sale.phases.retain(|it| !is_closed && view.sale.closes_at.is_none_or(|end| it.starts_at < end));
        self.refresh_terms_if_changed(&view, position.index).await?;
        let draw_seed = self.draw_seed(&view, history, position.index).await?;
        let details_version = self.details_version(&view, history);
        let terms_version = waiting::terms_version(&view, &sale);
        let listing = self.listing_for(&sale).await;
        let tour = sale.tour.as_deref().zip(listing.as_deref()).map(|(tour, listing)| TourBody::new(tour, listing));
        let mut body = QueueStatusBody::new(&view, &sale, history, draw_seed, details_version, terms_version);
        body.tour = tour;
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

    /// A command through this gateway changed the showtime: the next status must reflect it.
    pub(crate) fn record_change(&self, index: u64) {
        let mut index_min = self.index_min.lock();
        *index_min = index.max(*index_min);
    }

    /// The queue's opening time, if an up-to-date status is cached and has one.
    pub(crate) fn opens_at(&self) -> Option<Timestamp> {
        let index_min = *self.index_min.lock();
        let status = self.status.lock();
        status.as_ref().filter(|status| status.index >= index_min).and_then(|status| status.view.sale.opens_at)
    }

    /// Waits up to `timeout` for the seats to load. Fails early if the group is unresponsive.
    pub(crate) async fn seats_ready(&self, timeout: Duration) -> Result<(), ServiceError> {
        let mut ready = self.ready.subscribe();
        let is_ready = tokio::select! {
            biased;
            ready = ready.wait_for(|ready| *ready) => ready.is_ok(),
            () = self.cluster.falls_silent(self.group()) => false,
            () = tokio::time::sleep(timeout) => false,
        };
        let error = || ServiceError::Unavailable("the seats of this showtime are not loaded yet".to_owned());
        if is_ready { Ok(()) } else { Err(error()) }
    }

    /// Records a write that was confirmed to a client, so that later seat reads on this gateway include it.
    pub(crate) fn record_write(&self, write: SeatWrite) {
        let mut followed = self.seats.lock();
        if followed.seats.is_some() {
            followed.own_writes.record_confirmed(write);
        }
    }

    /// Waits until the feed has delivered what this gateway has confirmed so far, and what the client has seen
    /// elsewhere, but no longer than [`AWAIT_MAX`].
    pub(crate) async fn wait_for_feed(&self, since: Option<Since>) {
        let (turn, history) = {
            let followed = self.seats.lock();
            (followed.own_writes.watermark(), followed.seats.as_ref().map_or(0, Seats::history))
        };
        let caught_up = async {
            if let Some(since) = since.filter(|since| since.is_of(history)) {
                self.events.wait_applied(since.sequence).await;
            }
            loop {
                let applied = self.applied.notified();
                if self.seats.lock().own_writes.is_delivered(turn) {
                    return;
                }
                applied.await;
            }
        };
        // If the feed lags longer than that, old seats are better than none.
        if tokio::time::timeout(AWAIT_MAX, caught_up).await.is_err()
            && let Some(since) = since.filter(|since| since.is_of(history))
        {
            self.events.refresh_head(since.sequence).await;
        }
    }

    /// A body with all seats, or with those that changed after `since`. `None` before the seats are loaded.
    pub(crate) fn render_seats(&self, media: Media, since: Option<Since>) -> Option<RenderedSeats> {
        let mut followed = self.seats.lock();
        let answered = followed.own_writes.sequence();
        let last = self.events.last_possible();
        let seats = followed.seats.as_mut()?;
        let changed = since.and_then(|since| seats.changes(media, since, last));
        Some(changed.unwrap_or_else(|| {
            // A client that has seen later seats through another gateway must not get an older body.
            let seen = since.filter(|since| since.is_of(seats.history())).map_or(0, |since| since.sequence);
            seats.render_all(media, answered.max(seen), self.config.seats_age_max)
        }))
    }

    /// Starts the live stream at the current sequence.
    pub(crate) fn begin_live(&self) {
        if let Some(seats) = &mut self.seats.lock().seats {
            seats.begin_live();
        }
    }

    /// Lets the live stream announce the current version of the terms. While the status is unavailable, it keeps the last.
    pub(crate) async fn refresh_live_terms(self: &Arc<Self>) {
        let Ok(status) = self.status().await else { return };
        if self.seats.lock().seats.as_mut().is_some_and(|seats| seats.set_terms_version(status.terms_version)) {
            self.applied.notify_waiters();
        }
    }

    /// The next message of the live stream: see [`Seats::next_live`]. Waits for a change until `due`.
    pub(crate) async fn next_live(&self, due: Instant) -> Option<RenderedSeats> {
        loop {
            let applied = self.applied.notified();
            let message = self.seats.lock().seats.as_mut().and_then(|seats| seats.next_live(self.is_outdated()));
            if message.is_some() {
                return message;
            }
            if tokio::time::timeout_at(due, applied).await.is_err() {
                return self.seats.lock().seats.as_mut().and_then(|seats| seats.next_live(true));
            }
        }
    }

    /// The state of every seat and area; `None` before they are loaded.
    pub(crate) fn seats_view(&self) -> Option<SeatsView> {
        self.seats.lock().seats.as_ref().map(Seats::view)
    }

    /// Whether only wheelchair spaces and companion seats are available. `false` if the seats are not loaded.
    pub(crate) fn has_only_accessible(&self) -> bool {
        self.seats.lock().seats.as_ref().is_some_and(|seats| seats.has_only_available(&self.layout.accessible))
    }

    /// Marks the seats as followed. Returns `true` if they were not already.
    pub(super) fn start_following(&self) -> bool {
        !std::mem::replace(&mut self.seats.lock().followed, true)
    }

    /// Call this when the group does not have the showtime. The next seat request subscribes again.
    pub(super) fn stop_following(&self) {
        self.seats.lock().followed = false;
    }

    /// A snapshot is being loaded: `apply` buffers the events from `from` on.
    pub(super) fn start_loading(&self, from: Sequence) {
        self.seats.lock().loading = Some(Loading { from, buffer: Vec::new() });
    }

    /// Installs a snapshot. Returns `false` if there is a gap before the buffered events, so that a newer snapshot is
    /// needed.
    pub(super) fn finish_loading(&self, history: u64, view: SeatsView) -> bool {
        let mut followed = self.seats.lock();
        let FeedState { seats, loading, own_writes, .. } = &mut *followed;
        let buffer = match loading.take() {
            Some(Loading { from, buffer }) if view.sequence + 1 < from => {
                *loading = Some(Loading { from, buffer });
                return false;
            }
            Some(Loading { buffer, .. }) => buffer,
            None => Vec::new(),
        };
        match seats {
            Some(seats) => seats.replace(history, view),
            None => {
                let layout = Arc::clone(&self.layout);
                *seats = Some(Seats::new(self.id(), layout, history, view, self.config.changes_max));
            }
        }
        if let Some(seats) = seats {
            buffer.iter().for_each(|record| seats.apply(record));
        }
        own_writes.clear(seats.as_ref().map_or(0, Seats::sequence));
        drop(followed);
        self.ready.send_replace(true);
        self.applied.notify_waiters();
        true
    }

    /// Applies an event of this showtime, or buffers it while a snapshot is loaded.
    pub(super) fn apply(&self, record: &EventRecord) {
        match record.event {
            Event::PricingChanged => self.invalidate_pricing(),
            Event::VenueUpdated { version, .. } => self.record_seat_map_version(version),
            _ => {}
        }
        let mut followed = self.seats.lock();
        // The directory has a correction before the shard, so the seats may have been loaded without the added ones.
        if let (Event::VenueUpdated { .. }, Some(seats)) = (&record.event, &followed.seats)
            && seats.view().states.len() != self.layout.index.seat_count()
        {
            self.is_outdated.store(true, Ordering::Relaxed);
        }
        if let Some(loading) = &mut followed.loading {
            if loading.buffer.len() >= BUFFER_MAX {
                loading.buffer.clear();
                loading.from = record.sequence;
            }
            loading.buffer.push(record.clone());
        } else {
            if let Some(seats) = &mut followed.seats {
                seats.apply(record);
            }
            followed.own_writes.delivered(record);
            drop(followed);
            self.applied.notify_waiters();
        }
    }

    /// The history and the sequence of the seats; `None` before they are loaded.
    pub(super) fn position(&self) -> Option<(u64, Sequence)> {
        self.seats.lock().seats.as_ref().map(|seats| (seats.history(), seats.sequence()))
    }
}
