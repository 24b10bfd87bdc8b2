//! What can change about a showtime while it sells, and how the gateway's copy of it stays current.
//!
//! When and where it takes place is the directory's to say, and is read again every few seconds while somebody asks. Prices
//! and a cancellation are its group's: they are read again when the public status hints at a change, or when a hold's total
//! does not add up.

use super::Showtime;
use crate::common::error::Fault;
use crate::common::single_flight::Flights;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{
    Billing, GroupId, HoldId, Money, Particulars, Places, QueueState, ShowtimeRecord, ShowtimeView, Timestamp,
    VenueDetails,
};

/// From this age on, a copy is read again.
const FRESH: Duration = Duration::from_secs(10);
/// From this age on, whoever asks waits for that, but not for longer than [`WAIT_MAX`].
const STALE: Duration = Duration::from_secs(15);
const WAIT_MAX: Duration = Duration::from_millis(300);

/// A copy, and when it was read. It begins as what the showtime was scheduled with.
struct Copied<T> {
    value: Arc<T>,
    read_at: Option<Instant>,
}

impl<T> Copied<T> {
    fn unread(value: T) -> Mutex<Self> {
        Mutex::new(Self { value: Arc::new(value), read_at: None })
    }

    fn age(&self) -> Duration {
        self.read_at.map_or(Duration::MAX, |at| at.elapsed())
    }
}

pub(super) struct Amended {
    billing: Mutex<Copied<Billing>>,
    particulars: Mutex<Copied<Particulars>>,
    reading_billing: Flights<(), ()>,
    reading_particulars: Flights<(), ()>,
}

impl Amended {
    pub(super) fn new(record: &ShowtimeRecord, name: &str, city: &str) -> Self {
        let (venue, organisation, name, city) = (record.venue, record.organisation, name.to_owned(), city.to_owned());
        let venue = VenueDetails { venue, organisation, name, city, country: String::new(), time_zone: None };
        Self {
            billing: Copied::unread(Billing { starts_at: record.starts_at, moved: None, venue }),
            particulars: Copied::unread(as_scheduled(record)),
            reading_billing: Flights::default(),
            reading_particulars: Flights::default(),
        }
    }
}

/// What is true of a showtime of which nothing has changed.
pub(in crate::cache) fn as_scheduled(record: &ShowtimeRecord) -> Particulars {
    let (prices, updated_at) = (record.prices.clone(), Timestamp(0));
    Particulars {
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
    pub(crate) fn billing(&self) -> Arc<Billing> {
        Arc::clone(&self.amended.billing.lock().value)
    }

    pub(crate) fn starts_at(&self) -> Timestamp {
        self.amended.billing.lock().value.starts_at
    }

    /// Its prices and whether it takes place, as of the last [status](Self::status).
    pub(crate) fn particulars(&self) -> Arc<Particulars> {
        Arc::clone(&self.amended.particulars.lock().value)
    }

    /// Reads the billing again if it is old.
    pub(in crate::cache) async fn keep_billing_current(self: &Arc<Self>) {
        let age = self.amended.billing.lock().age();
        if age < FRESH || self.cluster.is_silent(GroupId::DIRECTORY) {
            return;
        }
        let showtime = Arc::clone(self);
        let read = || async move { showtime.read_billing(Consistency::AppliedMin(0)).await };
        let coming = self.amended.reading_billing.begin((), read);
        if age > STALE && tokio::time::timeout(WAIT_MAX, coming.answer()).await.is_err() {
            // What is known is better than nothing. Nobody else waits for this attempt.
            self.amended.billing.lock().read_at = Some(Instant::now());
        }
    }

    pub(crate) async fn read_billing(&self, consistency: Consistency) -> Result<(), Fault> {
        let found = self.cluster.billing(self.id(), consistency).await;
        let mut copy = self.amended.billing.lock();
        copy.read_at = Some(Instant::now());
        let moved_at = |billing: &Billing| billing.moved.as_ref().map(|moved| moved.at);
        // A replica that lags must not undo a move.
        if let Some(billing) = found?.filter(|billing| moved_at(billing) >= moved_at(&copy.value)) {
            copy.value = billing.into();
        }
        Ok(())
    }

    /// Whoever asks next reads the billing again.
    pub(in crate::cache) fn forget_billing(&self) {
        self.amended.billing.lock().read_at = None;
    }

    pub(crate) async fn read_particulars(&self, consistency: Consistency) -> Result<(), Fault> {
        let found = self.cluster.particulars(self.id(), consistency).await?;
        let mut copy = self.amended.particulars.lock();
        copy.read_at = Some(Instant::now());
        let version = |it: &Particulars| (it.earlier.len(), it.cancellation.is_some(), it.updated_at);
        if let Some(particulars) = found.filter(|found| version(found) >= version(&copy.value)) {
            copy.value = particulars.into();
        }
        Ok(())
    }

    /// Reads the particulars unless they are fresh. A change of a showtime that stands still is not followed otherwise.
    pub(crate) async fn know_particulars(&self) -> Result<(), Fault> {
        let is_fresh = {
            let copy = self.amended.particulars.lock();
            copy.read_at.is_some() && copy.age() <= FRESH
        };
        if is_fresh { Ok(()) } else { self.read_particulars(Consistency::AppliedMin(0)).await }
    }

    /// Reads the particulars again if this status, which reflects `index`, hints that they have changed.
    pub(super) async fn follow_status(&self, view: &ShowtimeView, index: u64) -> Result<(), Fault> {
        let may_differ = {
            let copy = self.amended.particulars.lock();
            let known = &copy.value;
            let has_other_prices = !view.availability.iter().map(|counts| &counts.price).eq(&known.prices);
            let may_be_off = view.state == QueueState::Closed && known.cancellation.is_none();
            let has_changed = view.updated_at > known.updated_at && (may_be_off || copy.age() > FRESH);
            copy.read_at.is_none() || has_other_prices || has_changed
        };
        if may_differ { self.read_particulars(Consistency::AppliedMin(index)).await } else { Ok(()) }
    }

    /// Makes sure that the prices of a hold or an order are known. If its places do not add up to its total, either prices
    /// have changed or a part was refunded.
    pub(crate) async fn know_prices(self: &Arc<Self>, hold: HoldId, places: &Places, total: Money) {
        // The first read may have begun before the hold was made.
        for _ in 0..2 {
            if self.price_of(hold, places) == total.amount {
                return;
            }
            let showtime = Arc::clone(self);
            let read = || async move { showtime.read_particulars(Consistency::Linearizable).await };
            // The total is right in any case, and the command is done: only the price of each seat may be an old one.
            if self.amended.reading_particulars.join((), read).await.is_err() {
                return;
            }
        }
    }

    fn price_of(&self, hold: HoldId, places: &Places) -> i64 {
        let (particulars, layout) = (self.particulars(), &self.layout);
        let seats = places.seats.iter().filter_map(|&seat| Some((layout.index.category(seat)?, 1)));
        let areas = places.areas.iter().filter_map(|&(area, count)| Some((layout.map.area(area)?.category, count)));
        let prices = particulars.prices_of(hold);
        let each = seats.chain(areas).filter_map(|(category, count)| {
            Some(prices.get(usize::from(category.0))?.amount.saturating_mul(count.into()))
        });
        each.fold(0, i64::saturating_add)
    }
}
