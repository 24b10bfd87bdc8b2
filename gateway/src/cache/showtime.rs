//! A cached performance or date: immutable data, seats from the feed, and its queue.

mod mutable_details;
mod pricing;

pub(super) use mutable_details::initial_terms;

use self::mutable_details::MutableDetails;
use self::pricing::PricingCache;
use super::broadcast::{Broadcaster, SEAT_MESSAGES_MAX};
use super::forwards::relocated_from;
use super::layout::Layout;
use super::queue::{QueueData, Status};
use super::read_your_writes::{AWAIT_MAX, OwnWrites, SeatWrite};
use super::seats::{RenderedSeats, Seats};
use crate::common::error::ServiceError;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;
use vestibule_api::convert::seating::Seating;
use vestibule_api::media::Media;
use vestibule_api::since::Since;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Currency, Event, EventId, EventRecord, GroupId, Money, OrganisationId, SeatsView, Sequence, ShowtimeId,
    ShowtimeRecord, VenueId,
};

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
        }
    }
}

/// A performance or a tour's date in the cache.
pub(crate) struct Showtime {
    pub(crate) info: ShowtimeInfo,
    pub(crate) layout: Arc<Layout>,
    /// The clients of the live stream of seats.
    pub(crate) seat_broadcaster: Broadcaster<RenderedSeats>,
    pub(super) queue: QueueData,
    mutable: MutableDetails,
    pricing: PricingCache,
    seats: Mutex<FeedState>,
    /// Whether `seats` are loaded.
    ready: watch::Sender<bool>,
    /// Notified after each event that was applied.
    applied: Notify,
    /// Set once the plan was corrected. The cache then loads the showtime anew.
    is_outdated: AtomicBool,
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

impl Showtime {
    pub(super) fn new(record: &ShowtimeRecord, layout: Arc<Layout>, queue: QueueData) -> Arc<Self> {
        Arc::new(Self {
            info: record.into(),
            mutable: MutableDetails::new(record, &layout.name, &layout.city),
            pricing: PricingCache::default(),
            layout,
            seat_broadcaster: Broadcaster::new(SEAT_MESSAGES_MAX),
            queue,
            seats: Mutex::default(),
            ready: watch::Sender::new(false),
            applied: Notify::new(),
            is_outdated: AtomicBool::new(false),
        })
    }

    pub(crate) fn id(&self) -> ShowtimeId {
        self.info.showtime
    }

    pub(crate) fn group(&self) -> GroupId {
        self.info.showtime.group()
    }

    /// `None` for a rehearsal.
    pub(crate) fn event(&self) -> Option<EventId> {
        (!self.id().is_rehearsal()).then_some(self.info.event)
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

    /// See [`Queue::status`](super::Queue::status).
    pub(crate) async fn status(self: &Arc<Self>) -> Result<Status, ServiceError> {
        let fetch = |consistency| {
            let showtime = Arc::clone(self);
            async move { showtime.fetch_status(consistency).await }
        };
        self.queue.status(fetch).await
    }

    /// Fetches the status with a linearizable read.
    pub(crate) fn status_now(&self) -> BoxFuture<'_, Result<Status, ServiceError>> {
        Box::pin(self.fetch_status(Consistency::Linearizable))
    }

    pub(super) async fn fetch_status(&self, consistency: Consistency) -> Result<Status, ServiceError> {
        let read = self.queue.read_status(consistency).await?;
        self.refresh_terms_if_changed(&read.view, read.index).await?;
        self.queue.store_status(read, Some(self.starts_at())).await
    }

    /// See [`Queue::record_change`](super::Queue::record_change).
    pub(crate) fn record_change(&self, index: u64) {
        self.queue.record_change(index);
    }

    /// Waits up to `timeout` for the seats to load. Fails early if the group is unresponsive.
    pub(crate) async fn seats_ready(&self, timeout: Duration) -> Result<(), ServiceError> {
        let mut ready = self.ready.subscribe();
        let is_ready = tokio::select! {
            biased;
            ready = ready.wait_for(|ready| *ready) => ready.is_ok(),
            () = self.queue.cluster.falls_silent(self.group()) => false,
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
                self.queue.events.wait_applied(since.sequence).await;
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
            self.queue.events.refresh_head(since.sequence).await;
        }
    }

    /// A body with all seats, or with those that changed after `since`. `None` before the seats are loaded.
    pub(crate) fn render_seats(&self, media: Media, since: Option<Since>) -> Option<RenderedSeats> {
        let mut followed = self.seats.lock();
        let answered = followed.own_writes.sequence();
        let last = self.queue.events.last_possible();
        let seats = followed.seats.as_mut()?;
        let changed = since.and_then(|since| seats.changes(media, since, last));
        Some(changed.unwrap_or_else(|| {
            // A client that has seen later seats through another gateway must not get an older body.
            let seen = since.filter(|since| since.is_of(seats.history())).map_or(0, |since| since.sequence);
            seats.render_all(media, answered.max(seen), self.queue.config.seats_age_max)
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
                *seats = Some(Seats::new(self.id(), layout, history, view, self.queue.config.changes_max));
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
