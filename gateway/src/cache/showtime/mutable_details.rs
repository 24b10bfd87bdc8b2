//! Caches the parts of a showtime that can change during a sale.
//!
//! The schedule (time and venue) is stored in the directory, and is refreshed on access every few seconds. The terms
//! (prices and cancellation) are stored in the showtime's group. They are refreshed when the public status suggests a
//! change, or when a hold's total does not match the cached prices.

use super::Showtime;
use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    GetSchedule, GetShowtimeRecord, GetTerms, HoldId, Money, Places, QueueState, ShowtimeRecord, ShowtimeSchedule,
    ShowtimeTerms, ShowtimeView, Timestamp, VenueDetails,
};

/// Terms this old are refreshed.
const REFRESH_AFTER: Duration = Duration::from_secs(10);

/// A cached value and its read time. The initial value comes from the showtime's record.
struct Cached<T> {
    value: Arc<T>,
    read_at: Option<Instant>,
}

impl<T> Cached<T> {
    fn unread(value: T) -> Mutex<Self> {
        Mutex::new(Self { value: Arc::new(value), read_at: None })
    }

    fn age(&self) -> Duration {
        self.read_at.map_or(Duration::MAX, |at| at.elapsed())
    }
}

pub(super) struct MutableDetails {
    schedule: Mutex<Arc<ShowtimeSchedule>>,
    terms: Mutex<Cached<ShowtimeTerms>>,
    reading_terms: SingleFlight<(), ()>,
}

impl MutableDetails {
    pub(super) fn new(record: &ShowtimeRecord, name: &str, city: &str) -> Self {
        let venue = record.venue;
        let organisation = record.organisation;
        let name = name.to_owned();
        let city = city.to_owned();
        let venue = VenueDetails { venue, organisation, name, city, country: String::new(), time_zone: None };
        Self {
            schedule: Mutex::new(Arc::new(ShowtimeSchedule { starts_at: record.starts_at, moved: None, venue })),
            terms: Cached::unread(initial_terms(record)),
            reading_terms: SingleFlight::default(),
        }
    }
}

/// The terms of a showtime as first scheduled.
pub(in crate::cache) fn initial_terms(record: &ShowtimeRecord) -> ShowtimeTerms {
    let updated_at = Timestamp(0);
    ShowtimeTerms {
        prices: record.prices.clone(),
        earlier: Vec::new(),
        cancellation: None,
        is_sold_out: false,
        lets_codes_pass: false,
        transfer: None,
        updated_at,
    }
}

impl Showtime {
    /// The showtime's time and venue.
    pub(crate) fn schedule(&self) -> Arc<ShowtimeSchedule> {
        Arc::clone(&self.mutable.schedule.lock())
    }

    pub(crate) fn starts_at(&self) -> Timestamp {
        self.mutable.schedule.lock().starts_at
    }

    /// The prices and cancellation state, as of the last [status](Self::status).
    pub(crate) fn terms(&self) -> Arc<ShowtimeTerms> {
        Arc::clone(&self.mutable.terms.lock().value)
    }

    pub(crate) async fn read_schedule(&self, consistency: Consistency) -> Result<(), ServiceError> {
        let listed = self.queue.read_listing(consistency).await;
        let found = self.queue.cluster.ask(GetSchedule(self.id()), consistency).await;
        self.queue.record_schedule_read();
        let mut known = self.mutable.schedule.lock();
        let moved_at = |schedule: &ShowtimeSchedule| schedule.moved.as_ref().map(|moved| moved.at);
        // A replica that lags must not undo a move.
        if let Some(schedule) = found?.filter(|schedule| moved_at(schedule) >= moved_at(&known)) {
            *known = schedule.into();
        }
        listed
    }

    /// Looks for a corrected plan. Only a showtime whose seats are followed learns of one from an event.
    pub(in crate::cache) async fn read_seat_map_version(&self) -> Result<(), ServiceError> {
        if let Some(record) = self.queue.cluster.ask(GetShowtimeRecord(self.id()), Consistency::AppliedMin(0)).await? {
            self.record_seat_map_version(record.seat_map_version);
        }
        Ok(())
    }

    pub(crate) async fn read_terms(&self, consistency: Consistency) -> Result<(), ServiceError> {
        let found = self.queue.cluster.ask(GetTerms(self.id()), consistency).await?;
        let mut copy = self.mutable.terms.lock();
        copy.read_at = Some(Instant::now());
        let version = |it: &ShowtimeTerms| (it.earlier.len(), it.cancellation.is_some(), it.updated_at);
        if let Some(terms) = found.filter(|found| version(found) >= version(&copy.value)) {
            copy.value = terms.into();
        }
        Ok(())
    }

    /// Refreshes stale terms. Nothing else picks up changes to an idle showtime.
    pub(crate) async fn refresh_terms_if_stale(&self) -> Result<(), ServiceError> {
        let is_fresh = {
            let copy = self.mutable.terms.lock();
            copy.read_at.is_some() && copy.age() <= REFRESH_AFTER
        };
        if is_fresh { Ok(()) } else { self.read_terms(Consistency::AppliedMin(0)).await }
    }

    /// Refreshes the terms if this status, read at log index `index`, suggests that they changed.
    pub(super) async fn refresh_terms_if_changed(&self, view: &ShowtimeView, index: u64) -> Result<(), ServiceError> {
        let may_differ = {
            let copy = self.mutable.terms.lock();
            let known = &copy.value;
            let has_other_prices = !view.availability.iter().map(|counts| &counts.price).eq(&known.prices);
            let may_be_cancelled = view.state == QueueState::Closed && known.cancellation.is_none();
            let has_changed = view.updated_at > known.updated_at && (may_be_cancelled || copy.age() > REFRESH_AFTER);
            copy.read_at.is_none() || has_other_prices || has_changed
        };
        if may_differ { self.read_terms(Consistency::AppliedMin(index)).await } else { Ok(()) }
    }

    /// Ensures that the list prices of a hold, or of an order without its own line prices, are cached. A total that does
    /// not match means that prices changed or that part was refunded.
    pub(crate) async fn ensure_prices(self: &Arc<Self>, hold: HoldId, places: &Places, total: Money) {
        // The first read may have begun before the hold was made.
        for _ in 0..2 {
            if self.list_price_of(hold, places) == total.amount {
                return;
            }
            let showtime = Arc::clone(self);
            let read = || async move { showtime.read_terms(Consistency::Linearizable).await };
            // The command succeeded and the total is correct. Only per-seat prices may be stale.
            if self.mutable.reading_terms.join((), read).await.is_err() {
                return;
            }
        }
    }

    /// The price of these places by the cached price list of a hold.
    pub(crate) fn list_price_of(&self, hold: HoldId, places: &Places) -> i64 {
        let terms = self.terms();
        let layout = &self.layout;
        let seats = places.seats.iter().filter_map(|&seat| Some((layout.index.category(seat)?, 1)));
        let areas = places.areas.iter().filter_map(|&(area, count)| Some((layout.map.area(area)?.category, count)));
        let prices = terms.prices_of(hold);
        let each = seats.chain(areas).filter_map(|(category, count)| {
            Some(prices.get(usize::from(category.0))?.amount.saturating_mul(count.into()))
        });
        each.fold(0, i64::saturating_add)
    }
}
