//! What can change about a showtime while it sells, and how the gateway's copy of it stays current.
//!
//! When and where it takes place is the directory's to say, and is read again every few seconds while somebody asks. Prices
//! and a cancellation are its group's: they are read again when the public status hints at a change, or when a hold's total
//! does not add up.

use super::Showtime;
use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    ShowtimeSchedule, GroupId, HoldId, Money, ShowtimeTerms, Places, QueueState, ShowtimeRecord, ShowtimeView, Timestamp,
    VenueDetails,
};

/// From this age on, a copy is read again.
const REFRESH_AFTER: Duration = Duration::from_secs(10);
/// From this age on, whoever asks waits for that, but not for longer than [`WAIT_MAX`].
const STALE_AFTER: Duration = Duration::from_secs(15);
const WAIT_MAX: Duration = Duration::from_millis(300);

/// A copy, and when it was read. It begins as what the showtime was scheduled with.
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
    schedule: Mutex<Cached<ShowtimeSchedule>>,
    terms: Mutex<Cached<ShowtimeTerms>>,
    reading_schedule: SingleFlight<(), ()>,
    reading_terms: SingleFlight<(), ()>,
}

impl MutableDetails {
    pub(super) fn new(record: &ShowtimeRecord, name: &str, city: &str) -> Self {
        let (venue, organisation, name, city) = (record.venue, record.organisation, name.to_owned(), city.to_owned());
        let venue = VenueDetails { venue, organisation, name, city, country: String::new(), time_zone: None };
        Self {
            schedule: Cached::unread(ShowtimeSchedule { starts_at: record.starts_at, moved: None, venue }),
            terms: Cached::unread(initial_terms(record)),
            reading_schedule: SingleFlight::default(),
            reading_terms: SingleFlight::default(),
        }
    }
}

/// What is true of a showtime of which nothing has changed.
pub(in crate::cache) fn initial_terms(record: &ShowtimeRecord) -> ShowtimeTerms {
    let (prices, updated_at) = (record.prices.clone(), Timestamp(0));
    ShowtimeTerms {
        prices,
        earlier: Vec::new(),
        cancellation: None,
        is_sold_out: false,
        lets_codes_pass: false,
        transfer: None,
        updated_at,
    }
}

impl Showtime {
    /// When and where it takes place.
    pub(crate) fn schedule(&self) -> Arc<ShowtimeSchedule> {
        Arc::clone(&self.mutable.schedule.lock().value)
    }

    pub(crate) fn starts_at(&self) -> Timestamp {
        self.mutable.schedule.lock().value.starts_at
    }

    /// Its prices and whether it takes place, as of the last [status](Self::status).
    pub(crate) fn terms(&self) -> Arc<ShowtimeTerms> {
        Arc::clone(&self.mutable.terms.lock().value)
    }

    /// Reads the billing again if it is old.
    pub(in crate::cache) async fn refresh_schedule_if_stale(self: &Arc<Self>) {
        let age = self.mutable.schedule.lock().age();
        if age < REFRESH_AFTER || self.cluster.is_silent(GroupId::DIRECTORY) {
            return;
        }
        let showtime = Arc::clone(self);
        let read = || async move { showtime.read_schedule(Consistency::AppliedMin(0)).await };
        let pending = self.mutable.reading_schedule.start((), read);
        if age > STALE_AFTER && tokio::time::timeout(WAIT_MAX, pending.wait()).await.is_err() {
            // What is known is better than nothing. Nobody else waits for this attempt.
            self.mutable.schedule.lock().read_at = Some(Instant::now());
        }
    }

    pub(crate) async fn read_schedule(&self, consistency: Consistency) -> Result<(), ServiceError> {
        let found = self.cluster.showtime_schedule(self.id(), consistency).await;
        let mut copy = self.mutable.schedule.lock();
        copy.read_at = Some(Instant::now());
        let moved_at = |schedule: &ShowtimeSchedule| schedule.moved.as_ref().map(|moved| moved.at);
        // A replica that lags must not undo a move.
        if let Some(schedule) = found?.filter(|schedule| moved_at(schedule) >= moved_at(&copy.value)) {
            copy.value = schedule.into();
        }
        Ok(())
    }

    /// Whoever asks next reads the billing again.
    pub(in crate::cache) fn invalidate_schedule(&self) {
        self.mutable.schedule.lock().read_at = None;
    }

    pub(crate) async fn read_terms(&self, consistency: Consistency) -> Result<(), ServiceError> {
        let found = self.cluster.showtime_terms(self.id(), consistency).await?;
        let mut copy = self.mutable.terms.lock();
        copy.read_at = Some(Instant::now());
        let version = |it: &ShowtimeTerms| (it.earlier.len(), it.cancellation.is_some(), it.updated_at);
        if let Some(terms) = found.filter(|found| version(found) >= version(&copy.value)) {
            copy.value = terms.into();
        }
        Ok(())
    }

    /// Reads the particulars unless they are fresh. A change of a showtime that stands still is not followed otherwise.
    pub(crate) async fn refresh_terms_if_stale(&self) -> Result<(), ServiceError> {
        let is_fresh = {
            let copy = self.mutable.terms.lock();
            copy.read_at.is_some() && copy.age() <= REFRESH_AFTER
        };
        if is_fresh { Ok(()) } else { self.read_terms(Consistency::AppliedMin(0)).await }
    }

    /// Reads the particulars again if this status, which reflects `index`, hints that they have changed.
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

    /// Makes sure that the prices of a hold or an order are known. If its places do not add up to its total, either prices
    /// have changed or a part was refunded.
    pub(crate) async fn ensure_prices(self: &Arc<Self>, hold: HoldId, places: &Places, total: Money) {
        // The first read may have begun before the hold was made.
        for _ in 0..2 {
            if self.price_of(hold, places) == total.amount {
                return;
            }
            let showtime = Arc::clone(self);
            let read = || async move { showtime.read_terms(Consistency::Linearizable).await };
            // The total is right in any case, and the command is done: only the price of each seat may be an old one.
            if self.mutable.reading_terms.join((), read).await.is_err() {
                return;
            }
        }
    }

    fn price_of(&self, hold: HoldId, places: &Places) -> i64 {
        let (terms, layout) = (self.terms(), &self.layout);
        let seats = places.seats.iter().filter_map(|&seat| Some((layout.index.category(seat)?, 1)));
        let areas = places.areas.iter().filter_map(|&(area, count)| Some((layout.map.area(area)?.category, count)));
        let prices = terms.prices_of(hold);
        let each = seats.chain(areas).filter_map(|(category, count)| {
            Some(prices.get(usize::from(category.0))?.amount.saturating_mul(count.into()))
        });
        each.fold(0, i64::saturating_add)
    }
}
