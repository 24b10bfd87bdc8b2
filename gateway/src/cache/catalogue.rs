//! An in-memory copy of the event catalogue, so that searches put no load on the nodes.
//!
//! ```text
//!   search finds no copy ──▶ load all events, paginated ──▶ search finds a stale copy ──▶ load the changes
//!                                       ▲                                                        │
//!                                       └────────────── changes no longer available ─────────────┘
//! ```
//!
//! Only searches trigger a refresh. A search waits briefly for the refresh, then uses the copy as it is. Without a
//! copy, the search goes to the directory.

use crate::common::error::ServiceError;
use crate::common::running_time::RunningTime;
use crate::common::shared_body::SharedBody;
use crate::common::{running_time, time_zones};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use lru::LruCache;
use parking_lot::{Mutex, RwLock};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroUsize;
use std::ops::{Bound, Range};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::{OnceCell, Semaphore, watch};
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    CatalogueEvent, CataloguePart, EventEntry, EventFilter, EventId, EventMatcher, EventText, GetCatalogue,
    GetCatalogueSince, GetProfiles, Millis, OrganisationId, ProfileOf, RoutedQuery, Sequence, Timestamp, VenueId,
    codec,
};

/// A copy this old is refreshed before a search.
const TTL: Duration = Duration::from_millis(250);
/// How long a search waits for a refresh.
const WAIT_MAX: Duration = Duration::from_millis(250);
/// The backoff after a failed directory query.
const BACKOFF: Duration = Duration::from_secs(1);
/// The size limit of the copy, in bytes. A larger catalogue is searched by the directory.
const SIZE_MAX: usize = 256 << 20;
/// The backoff after the size limit was exceeded.
const OVERSIZE_BACKOFF: Duration = Duration::from_secs(600);
/// A generous estimate of an event's memory use without its texts, in bytes.
const OVERHEAD: usize = 400;
/// Events scanned before a search yields to other requests: under a millisecond of work.
const SCAN_BATCH_LEN: usize = 1_000;
/// Search texts longer than this many bytes get proportionally smaller batches.
const USUAL_TEXT_LEN: usize = 200;

/// The capacity of the search result cache.
const SEARCHES_MAX: NonZeroUsize = NonZeroUsize::new(64).expect("the constant is not zero");
const CACHED_RESULT_LEN_MAX: u32 = 50;

/// The most cities or categories that are offered as a list.
const FACETS_MAX: usize = 100;
const PROFILES_PER_QUERY: usize = 200;

/// An event leaves the default listing this long after its last showtime starts. Searches still find it.
const DELIST_AFTER: Millis = Millis(24 * 60 * 60 * 1_000);

/// A cheap handle on the copy.
#[derive(Clone)]
pub(crate) struct CatalogueCache(Arc<Inner>);

struct Inner {
    cluster: ClusterCalls,
    copy: RwLock<Option<CatalogueSnapshot>>,
    reading: Mutex<RefreshState>,
    /// Notified when a refresh ends.
    ended: watch::Sender<()>,
    /// Long searches take turns, so that they use one processor at most.
    turns: Semaphore,
    /// The last version that was given to a copy.
    versions: AtomicU64,
    /// Identical searches on the same version share one result.
    searches: Mutex<LruCache<SearchKey, Arc<OnceCell<EventsFound>>>>,
}

/// Every input that affects a search result.
#[derive(PartialEq, Eq, Hash)]
struct SearchKey {
    filter: Vec<u8>,
    days: [Option<Date>; 2],
    next_after_secs: Option<u64>,
    version: u64,
}

/// Whether a refresh is running, and when the next may start.
#[derive(Default)]
struct RefreshState {
    is_running: bool,
    not_before: Option<Instant>,
}

/// Held by the refresh task. Dropping it, for any reason, allows the next refresh.
struct RefreshGuard(Arc<Inner>);

impl Drop for RefreshGuard {
    fn drop(&mut self) {
        self.0.reading.lock().is_running = false;
        self.0.ended.send_replace(());
    }
}

/// A point-in-time copy of the catalogue.
struct CatalogueSnapshot {
    events: BTreeMap<EventId, IndexedEvent>,
    /// Changes with every update, including updates to `planned`, which do not advance `sequence`.
    version: u64,
    /// Events that only their organisation may see.
    planned: BTreeSet<EventId>,
    history: u64,
    sequence: Sequence,
    /// The copy has everything up to this index of the directory's log.
    index: u64,
    /// When it was last brought up to date.
    read_at: Instant,
    size: usize,
    /// How many events with showtimes there are in each city, and of each category.
    facets: [BTreeMap<String, usize>; 2],
}

struct IndexedEvent {
    event: CatalogueEvent,
    text: EventText,
    /// One for each of the event's starts.
    dates: Vec<CalendarDate>,
}

/// When and where a showtime takes place.
#[derive(Clone)]
pub(crate) struct CalendarDate {
    pub(crate) event: EventId,
    pub(crate) venue: VenueId,
    pub(crate) time: Range<Timestamp>,
    /// In the venue's time zone.
    pub(crate) first_day: Date,
    pub(crate) last_day: Date,
    /// The midnight after its start.
    pub(crate) first_day_ends_at: Timestamp,
}

impl CalendarDate {
    pub(crate) fn new(event: EventId, venue: VenueId, time: Range<Timestamp>, zone: &TimeZone) -> Self {
        let first_day = time_zones::day(time.start, zone);
        let midnight = first_day.tomorrow().ok().and_then(|day| time_zones::instant(day.into(), zone));
        Self {
            event,
            venue,
            first_day,
            last_day: running_time::last_day(time.start, time.end, zone),
            first_day_ends_at: midnight.unwrap_or(time.end),
            time,
        }
    }
}

/// Search options that only the cache supports. The directory ignores time zones and sorts only by id.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct DateOptions {
    /// The first and last local date at the venue. They override the filter's `from` and `to`.
    pub(crate) days: [Option<Date>; 2],
    /// The current time, if results are sorted by next showtime.
    pub(crate) next_after: Option<Timestamp>,
}

impl DateOptions {
    /// Parses `days`, ignoring values that are not plain dates.
    pub(crate) fn new(days: [Option<&str>; 2], next_after: Option<Timestamp>) -> Self {
        Self { days: days.map(|text| text.filter(|text| text.len() == "2027-03-13".len())?.parse().ok()), next_after }
    }
}

type SortKey = (Timestamp, EventId);

/// A page of search results.
#[derive(Debug, Clone, Default)]
pub(crate) struct EventsFound {
    pub(crate) events: Arc<[EventEntry]>,
    /// The list as JSON, serialised on first use.
    pub(crate) json: Arc<OnceLock<SharedBody>>,
    /// The event after which the next page begins.
    pub(crate) next: Option<EventId>,
    /// The age of the data; zero if it came from the directory.
    pub(crate) age: Duration,
}

/// The state of an incremental search.
struct Search<'a> {
    filter: &'a EventFilter,
    calendar: DateOptions,
    wanted: EventMatcher,
    /// The last event scanned.
    after: Option<EventId>,
    /// The top matches so far: one page plus one, to detect a next page.
    best: BTreeSet<SortKey>,
    found: EventsFound,
}

impl CatalogueCache {
    pub(crate) fn new(cluster: ClusterCalls) -> Self {
        let ended = watch::Sender::new(());
        let searches = Mutex::new(LruCache::new(SEARCHES_MAX));
        Self(Arc::new(Inner {
            cluster,
            copy: RwLock::default(),
            reading: Mutex::default(),
            ended,
            turns: Semaphore::new(1),
            versions: AtomicU64::new(0),
            searches,
        }))
    }

    /// Searches the copy. `None` if there is none, or if it lacks a change that was made through this gateway.
    pub(crate) async fn find(&self, filter: &EventFilter, calendar: DateOptions) -> Option<EventsFound> {
        self.refresh_if_stale().await;
        if filter.limit > CACHED_RESULT_LEN_MAX {
            return self.search(filter, calendar).await;
        }
        let (version, age) = {
            let copy = self.0.copy.read();
            let copy = copy.as_ref().filter(|copy| copy.index >= self.0.cluster.directory_index())?;
            (copy.version, copy.read_at.elapsed())
        };
        let next_after_secs = calendar.next_after.map(|now| now.0 / 1_000);
        let key = SearchKey { filter: codec::encode(filter), days: calendar.days, next_after_secs, version };
        let shared = Arc::clone(self.0.searches.lock().get_or_insert(key, Arc::default));
        let found = shared.get_or_try_init(|| async { self.search(filter, calendar).await.ok_or(()) }).await.ok()?;
        Some(EventsFound { age, ..found.clone() })
    }

    async fn search(&self, filter: &EventFilter, calendar: DateOptions) -> Option<EventsFound> {
        let after = filter.after.filter(|_| calendar.next_after.is_none());
        let best = BTreeSet::new();
        let mut search =
            Search { filter, calendar, wanted: EventMatcher::new(filter), after, best, found: EventsFound::default() };
        if self.scan_batch(&mut search)? {
            return Some(search.found);
        }
        loop {
            tokio::task::yield_now().await;
            let _turn = self.0.turns.acquire().await;
            if self.scan_batch(&mut search)? {
                return Some(search.found);
            }
        }
    }

    /// The dates of an organisation's showtimes, in any order. `None` if there is no current copy.
    pub(crate) async fn dates_of(&self, organisation: OrganisationId) -> Option<Vec<CalendarDate>> {
        self.refresh_if_stale().await;
        let copy = self.0.copy.read();
        let events = &copy.as_ref().filter(|copy| copy.index >= self.0.cluster.directory_index())?.events;
        let own = events.values().filter(|it| it.event.entry.organisation == organisation);
        Some(own.flat_map(|it| it.dates.iter().cloned()).collect())
    }

    async fn refresh_if_stale(&self) {
        // A running refresh may predate a write through this gateway. The second refresh then includes the write.
        for _ in 0..2 {
            if self.is_fresh() || !self.refresh().await {
                break;
            }
        }
    }

    /// The cities and categories to filter by. A list that would be too long is returned empty.
    pub(crate) fn facets(&self) -> [Vec<String>; 2] {
        let list = |counts: &BTreeMap<String, usize>| match counts.len() {
            ..=FACETS_MAX => counts.keys().cloned().collect(),
            _ => Vec::new(),
        };
        self.0.copy.read().as_ref().map(|copy| copy.facets.each_ref().map(list)).unwrap_or_default()
    }

    fn is_fresh(&self) -> bool {
        let index = self.0.cluster.directory_index();
        self.0.copy.read().as_ref().is_some_and(|copy| copy.index >= index && copy.read_at.elapsed() < TTL)
    }

    /// Starts a refresh unless one is running, and waits briefly. Returns whether the refresh ended.
    async fn refresh(&self) -> bool {
        let mut ended = self.0.ended.subscribe();
        {
            let mut reading = self.0.reading.lock();
            if reading.not_before.is_some_and(|at| Instant::now() < at) {
                return false;
            }
            if !reading.is_running {
                reading.is_running = true;
                let reader = RefreshGuard(Arc::clone(&self.0));
                tokio::spawn(async move {
                    let pause = reader.0.read().await.err();
                    reader.0.reading.lock().not_before = pause.map(|pause| Instant::now() + pause);
                });
            }
        }
        // On timeout, the search uses the existing copy.
        tokio::time::timeout(WAIT_MAX, ended.changed()).await.is_ok()
    }

    /// Scans the next batch of events. Returns whether the search is complete, or `None` if there is no usable copy.
    fn scan_batch(&self, search: &mut Search<'_>) -> Option<bool> {
        let copy = self.0.copy.read();
        let copy = copy.as_ref().filter(|copy| copy.index >= self.0.cluster.directory_index())?;
        search.found.age = copy.read_at.elapsed();
        let limit = search.filter.limit as usize;
        // If the cursor's event no longer exists, restart from the beginning.
        let last = search.filter.after.and_then(|id| copy.events.get(&id)?.sort_key(search));
        let from = search.after.map_or(Bound::Unbounded, Bound::Excluded);
        let text_len = search.filter.text.as_ref().map_or(0, String::len);
        let events_max = (SCAN_BATCH_LEN * USUAL_TEXT_LEN / text_len.max(USUAL_TEXT_LEN)).max(1);
        for (scanned, (&id, listed)) in copy.events.range((from, Bound::Unbounded)).enumerate() {
            if scanned == events_max {
                return Some(false);
            }
            search.after = Some(id);
            let is_hidden = search.filter.organisation.is_none() && copy.planned.contains(&id);
            search.best.extend(listed.sort_key(search).filter(|rank| !is_hidden && Some(*rank) > last));
            if search.best.len() > limit + 1 {
                search.best.pop_last();
            }
            if search.best.len() > limit && search.calendar.next_after.is_none() {
                break;
            }
        }
        let page = search.best.iter().take(limit).filter_map(|(_, id)| copy.events.get(id));
        search.found.events = page.map(|listed| listed.event.entry.clone()).collect();
        search.found.next = search.found.events.last().map(|event| event.event).filter(|_| search.best.len() > limit);
        Some(true)
    }
}

impl IndexedEvent {
    fn new(event: CatalogueEvent, running_time: Option<RunningTime>) -> Self {
        let zones: BTreeMap<_, _> =
            event.venues.iter().map(|venue| (venue.venue, time_zones::named(venue.time_zone.as_deref()))).collect();
        let utc = TimeZone::UTC;
        let date = |&(starts_at, venue): &(Timestamp, VenueId)| {
            let zone = zones.get(&venue).unwrap_or(&utc);
            let ends_at = running_time::end_of(starts_at, running_time, zone);
            CalendarDate::new(event.entry.event, venue, starts_at..ends_at, zone)
        };
        let dates = event.starts.iter().map(date).collect();
        Self { text: EventText::in_venues(&event.entry.details, &event.venues), dates, event }
    }

    fn size(&self) -> usize {
        let details = &self.event.entry.details;
        let performers = details.performers.iter().map(|name| size_of::<String>() + name.len());
        let texts = details.title.len() + details.description.len() + details.city.len() + details.category.len();
        OVERHEAD * (1 + self.event.venues.len())
            + texts
            + performers.sum::<usize>()
            + self.text.size()
            + size_of_val(&*self.event.starts)
            + size_of_val(&*self.dates)
    }

    /// Returns `None` if the event does not match the search.
    fn sort_key(&self, search: &Search<'_>) -> Option<SortKey> {
        let EventFilter { organisation, from, to, .. } = search.filter;
        let entry = &self.event.entry;
        let DateOptions { days: [first, last], next_after } = search.calendar;
        let is_then = |date: &&CalendarDate| {
            first.map_or(from.is_none_or(|from| date.time.start >= from), |first| date.last_day >= first)
                && last.map_or(to.is_none_or(|to| date.time.start < to), |last| date.first_day <= last)
        };
        let dates = || self.dates.iter().filter(is_then);
        let is_any_time = from.is_none() && to.is_none();
        let is_wanted = organisation.is_none_or(|organisation| organisation == entry.organisation)
            && (is_any_time || dates().next().is_some())
            && search.wanted.matches(&self.text);
        let Some(now) = next_after.filter(|_| is_wanted) else {
            return is_wanted.then_some((Timestamp(0), entry.event));
        };
        // Undated events sort after upcoming ones, and past events last.
        let at = match (dates().find(|date| date.time.end > now), self.event.starts.last()) {
            (Some(date), _) => date.time.start,
            (None, None) => Timestamp(u64::MAX - 1),
            (None, Some((at, _))) if *at + DELIST_AFTER < now && is_any_time && search.filter.text.is_none() => {
                return None;
            }
            (None, Some(_)) => Timestamp(u64::MAX),
        };
        Some((at, entry.event))
    }
}

impl Inner {
    /// Updates the copy. `Err` holds the backoff before the next attempt.
    async fn read(&self) -> Result<(), Duration> {
        loop {
            let read_at = Instant::now();
            let index = self.cluster.directory_index();
            let known = self.copy.read().as_ref().map(|copy| (copy.history, copy.sequence));
            let Some((history, sequence)) = known else { return self.read_all().await };
            let query = GetCatalogueSince { history, sequence };
            let Some(part) = self.fetch_page(query, index).await? else { return self.read_all().await };
            let has_more = part.has_more;
            let listed: Vec<IndexedEvent> = self.index_events(part.events, index).await?;
            let mut copy = self.copy.write();
            let Some(known) = copy.as_mut() else { continue };
            let planned: BTreeSet<EventId> = part.planned.into_iter().collect();
            if !listed.is_empty() || !part.deleted.is_empty() || planned != known.planned {
                known.version = self.next_version();
            }
            part.deleted.iter().for_each(|id| known.remove(*id));
            listed.into_iter().for_each(|event| known.put(event));
            known.sequence = part.sequence;
            known.planned = planned;
            if known.size > SIZE_MAX {
                *copy = None;
                return Err(OVERSIZE_BACKOFF);
            }
            if !has_more {
                known.read_at = read_at;
                known.index = index;
                return Ok(());
            }
        }
    }

    async fn index_events(&self, events: Vec<CatalogueEvent>, index: u64) -> Result<Vec<IndexedEvent>, Duration> {
        let mut profiles = BTreeMap::new();
        let of = |it: &CatalogueEvent| ProfileOf::Event(it.entry.event);
        let wanted: Vec<_> = events.iter().filter(|it| !it.starts.is_empty()).map(of).collect();
        for wanted in wanted.chunks(PROFILES_PER_QUERY) {
            // A replica that is older than the page would leave a stale running time in the copy.
            let found = match self.cluster.read(GetProfiles(wanted.to_vec())).await {
                Err(_) => self.cluster.ask(GetProfiles(wanted.to_vec()), Consistency::AppliedMin(index)).await,
                found => found,
            };
            profiles.extend(found.map_err(|_| BACKOFF)?);
        }
        let indexed = events.into_iter().map(|event| {
            let running_time = profiles.get(&of(&event)).and_then(RunningTime::stated);
            IndexedEvent::new(event, running_time)
        });
        Ok(indexed.collect())
    }

    fn next_version(&self) -> u64 {
        self.versions.fetch_add(1, Ordering::Relaxed) + 1
    }

    /// Makes a new copy.
    async fn read_all(&self) -> Result<(), Duration> {
        let read_at = Instant::now();
        let index = self.cluster.directory_index();
        let mut copy = CatalogueSnapshot {
            events: BTreeMap::new(),
            version: self.next_version(),
            planned: BTreeSet::new(),
            history: 0,
            sequence: Sequence::MAX,
            index,
            read_at,
            size: 0,
            facets: Default::default(),
        };
        loop {
            let after = copy.events.keys().next_back().copied();
            let part = self.fetch_page(GetCatalogue { after }, index).await?.ok_or(BACKOFF)?;
            // Parts may come from several replicas. Changes since the oldest of them are read again.
            copy.sequence = copy.sequence.min(part.sequence);
            copy.history = part.history;
            copy.planned = part.planned.into_iter().collect();
            self.index_events(part.events, index).await?.into_iter().for_each(|event| copy.put(event));
            if copy.size > SIZE_MAX {
                tracing::info!(
                    event = "catalogue_uncached",
                    "catalogue too large to cache; the metadata group serves searches"
                );
                *self.copy.write() = None;
                return Err(OVERSIZE_BACKOFF);
            }
            if !part.has_more {
                *self.copy.write() = Some(copy);
                return Ok(());
            }
        }
    }

    /// Queries any replica that has applied `index`. `Ok(None)` means that the changes are no longer available.
    async fn fetch_page(
        &self,
        query: impl RoutedQuery<Answer = Option<Box<CataloguePart>>>,
        index: u64,
    ) -> Result<Option<Box<CataloguePart>>, Duration> {
        self.cluster.ask(query, Consistency::AppliedMin(index)).await.map_err(|error| {
            tracing::debug!(code = %ServiceError::from(error).code(), "the catalogue cannot be read");
            BACKOFF
        })
    }
}

impl CatalogueSnapshot {
    fn put(&mut self, event: IndexedEvent) {
        let id = event.event.entry.event;
        self.remove(id);
        self.size += event.size();
        self.update_facets(&event, |count| count + 1);
        self.events.insert(id, event);
    }

    fn remove(&mut self, id: EventId) {
        if let Some(event) = self.events.remove(&id) {
            self.size -= event.size();
            self.update_facets(&event, |count| count.saturating_sub(1));
        }
    }

    fn update_facets(&mut self, IndexedEvent { event, .. }: &IndexedEvent, change: fn(usize) -> usize) {
        let details = &event.entry.details;
        let names = [details.city.trim().to_owned(), details.category.trim().to_lowercase()];
        for (counts, name) in self.facets.iter_mut().zip(names) {
            let count = change(counts.get(&name).copied().unwrap_or(0));
            match count {
                _ if name.is_empty() || event.starts.is_empty() => None,
                0 => counts.remove(&name),
                _ => counts.insert(name, count),
            };
        }
    }
}
