//! Loads events with their showtimes, and caches them for pages.

use super::brands::load_brand;
use super::catalogue::CalendarDate;
use super::forwards::relocated_from;
use crate::common::error::{ServiceError, no_such_event};
use crate::common::running_time::RunningTime;
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use crate::common::{running_time, time_zones};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    EventEntry, EventFilter, EventId, GetEvent, GetEventShowtimes, GetEvents, GetOrganisation, GetProfiles,
    GetVenueDetails, GroupId, OrganisationId, Profile, ProfileOf, ShowtimeId, ShowtimeRecord, ShowtimeState, Timestamp,
    VenueDetails, VenueId,
};
use vestibule_web::views::Brand;

/// How many events are cached for pages.
const CAPACITY: usize = 1_024;

/// How long an event is cached.
const TTL: Duration = Duration::from_secs(10);

/// The maximum number of venues per event whose time zone is looked up. Times at further venues are shown in UTC.
const ZONES_MAX: usize = 100;

/// An LRU cache of events. Every showtime page needs its event, which rarely changes.
pub(crate) struct EventCache {
    entries: Arc<TtlCache<EventId, Arc<CachedEvent>>>,
    reading: SingleFlight<EventId, Arc<CachedEvent>>,
}

/// An event with its showtimes, sorted by start time.
#[derive(Debug)]
pub(crate) struct CachedEvent {
    pub(crate) event: Box<EventEntry>,
    pub(crate) showtimes: Vec<ShowtimeRecord>,
    /// The name of its organisation.
    pub(crate) seller: String,
    pub(crate) brand: Brand,
    venues: BTreeMap<VenueId, VenueDetails>,
    /// The profiles of the event, its organisation and its venues.
    profiles: BTreeMap<ProfileOf, Profile>,
}

impl CachedEvent {
    /// The showtimes offered to buyers, excluding replaced ones.
    pub(crate) fn on_offer(&self) -> impl Iterator<Item = &ShowtimeRecord> {
        self.showtimes.iter().filter(|showtime| showtime.state != ShowtimeState::Archived)
    }

    /// The running time, if the organiser has given one.
    pub(crate) fn running_time(&self) -> Option<RunningTime> {
        RunningTime::stated(self.profiles.get(&ProfileOf::Event(self.event.event))?)
    }

    /// The end of a performance, if the organiser has given a running time.
    pub(crate) fn stated_end(&self, starts_at: Timestamp, venue: VenueId) -> Option<Timestamp> {
        Some(self.running_time()?.end(starts_at, &time_zones::named(self.zone(venue))))
    }

    pub(crate) fn end_of(&self, starts_at: Timestamp, venue: VenueId) -> Timestamp {
        // Without a running time the zone does not matter, and looking it up takes time.
        self.stated_end(starts_at, venue).unwrap_or_else(|| running_time::end_of(starts_at, None, &TimeZone::UTC))
    }

    pub(crate) fn date_of(&self, record: &ShowtimeRecord) -> CalendarDate {
        let time = record.starts_at..self.end_of(record.starts_at, record.venue);
        CalendarDate::new(record.event, record.venue, time, &time_zones::named(self.zone(record.venue)))
    }

    /// The position of the first of these performances that takes place on this local day or later.
    pub(crate) fn position_of_day(&self, by_start: &[&ShowtimeRecord], day: Date) -> usize {
        by_start.partition_point(|it| self.date_of(it).last_day < day)
    }

    /// Whether a performance is upcoming or running.
    pub(crate) fn is_current(&self, record: &ShowtimeRecord, now: Timestamp) -> bool {
        now < record.starts_at || now < self.end_of(record.starts_at, record.venue)
    }

    /// The current performances apart from one.
    pub(crate) fn other_dates(&self, id: ShowtimeId, now: Timestamp) -> impl Iterator<Item = &ShowtimeRecord> {
        self.on_offer().filter(move |it| it.showtime != id && self.is_current(it, now))
    }

    /// The IANA name of a venue's time zone.
    pub(crate) fn zone(&self, venue: VenueId) -> Option<&str> {
        self.venues.get(&venue)?.time_zone.as_deref()
    }

    pub(crate) fn venues(&self) -> impl Iterator<Item = &VenueDetails> {
        self.venues.values()
    }

    /// Looks up a profile field.
    pub(crate) fn text(&self, of: ProfileOf, name: &str) -> Option<&str> {
        self.profiles.get(&of)?.get(name).map(String::as_str)
    }
}

impl Default for EventCache {
    fn default() -> Self {
        Self { entries: Arc::new(TtlCache::with_ttl(CAPACITY, TTL)), reading: SingleFlight::default() }
    }
}

impl EventCache {
    /// An event with its showtimes as pages show them: up to ten seconds old, and older while the directory does not
    /// answer.
    pub(crate) async fn event(&self, cluster: &ClusterCalls, id: EventId) -> Result<Arc<CachedEvent>, ServiceError> {
        if let Some(entry) = self.entries.get_fresh(&id) {
            return Ok(entry);
        }
        let known = self.entries.get_stale(&id);
        if let Some(entry) = &known
            && cluster.is_silent(GroupId::DIRECTORY)
        {
            return Ok(Arc::clone(entry));
        }
        let cluster = cluster.clone();
        let entries = Arc::clone(&self.entries);
        let read = || async move {
            let entry = Arc::new(load_entry(&cluster, id, Consistency::AppliedMin(0)).await?);
            entries.put(id, Arc::clone(&entry));
            Ok(entry)
        };
        match (self.reading.join(id, read).await, known) {
            (Ok(entry), _) => Ok(entry),
            // Serve the stale entry, and retry after another TTL.
            (Err(error), Some(entry)) if error.is_server_error() => {
                self.entries.put(id, Arc::clone(&entry));
                Ok(entry)
            }
            (Err(error), _) => {
                self.entries.evict(&id);
                Err(error)
            }
        }
    }

    /// Reloads an event with a linearizable read and caches it.
    pub(crate) async fn refresh(&self, cluster: &ClusterCalls, id: EventId) -> Result<Arc<CachedEvent>, ServiceError> {
        let entry = Arc::new(load_entry(cluster, id, Consistency::Linearizable).await?);
        self.entries.put(id, Arc::clone(&entry));
        Ok(entry)
    }

    /// Drops an event, because it has changed.
    pub(crate) fn evict(&self, id: EventId) {
        self.reading.invalidate(&id);
        self.entries.evict(&id);
    }

    /// Drops all events, because a seller or a venue has changed.
    pub(crate) fn evict_all(&self) {
        self.entries.clear_with(|id| self.reading.invalidate(id));
    }
}

async fn load_entry(
    cluster: &ClusterCalls,
    id: EventId,
    consistency: Consistency,
) -> Result<CachedEvent, ServiceError> {
    let (event, showtimes) = read_event_at(cluster, id, consistency, |_| false).await?;
    let venues: BTreeSet<VenueId> = showtimes.iter().map(|showtime| showtime.venue).collect();
    let mut found = BTreeMap::new();
    for &venue in venues.iter().take(ZONES_MAX) {
        if let Some(details) = cluster.ask(GetVenueDetails(venue), consistency).await? {
            found.insert(venue, *details);
        }
    }
    let seller = cluster.ask(GetOrganisation(event.organisation), Consistency::AppliedMin(0)).await?;
    let seller = seller.map(|record| record.name).unwrap_or_default();
    let wanted = [ProfileOf::Event(id), ProfileOf::Organisation(event.organisation)];
    let wanted = wanted.into_iter().chain(found.keys().copied().map(ProfileOf::Venue)).collect();
    let profiles = cluster.ask(GetProfiles(wanted), consistency).await?;
    let profile = profiles.get(&ProfileOf::Organisation(event.organisation));
    let brand = load_brand(cluster, event.organisation, &seller, profile, consistency).await;
    Ok(CachedEvent { event, showtimes, seller, brand, venues: found, profiles })
}

/// Reads an event and its showtimes, sorted by start time, omitting former ids and showtimes that are still being
/// provisioned. An event with only drafts is found only if `is_own` accepts its organisation.
pub(crate) async fn read_event(
    cluster: &ClusterCalls,
    id: EventId,
    is_own: impl FnOnce(OrganisationId) -> bool,
) -> Result<(Box<EventEntry>, Vec<ShowtimeRecord>), ServiceError> {
    read_event_at(cluster, id, Consistency::AppliedMin(0), is_own).await
}

async fn read_event_at(
    cluster: &ClusterCalls,
    id: EventId,
    consistency: Consistency,
    is_own: impl FnOnce(OrganisationId) -> bool,
) -> Result<(Box<EventEntry>, Vec<ShowtimeRecord>), ServiceError> {
    let found = match consistency {
        Consistency::Linearizable => cluster.ask(GetEvent(id), consistency).await?.map(|it| (it, consistency)),
        Consistency::AppliedMin(_) => {
            let found = cluster.find_map(GetEvent(id), 0, |event| event).await?;
            found.map(|(event, position)| (event, Consistency::AppliedMin(position.index)))
        }
    };
    let (event, consistency) = found.ok_or_else(no_such_event)?;
    let mut showtimes = cluster.ask(GetEventShowtimes(id), consistency).await?;

    if showtimes.is_empty() && !is_own(event.organisation) && !is_listed(cluster, id, consistency).await? {
        return Err(no_such_event());
    }
    showtimes.retain(|showtime| showtime.state != ShowtimeState::Provisioning);
    let former_ids: BTreeSet<_> = showtimes.iter().filter_map(relocated_from).collect();
    showtimes.retain(|showtime| !former_ids.contains(&showtime.showtime));
    Ok((event, showtimes))
}

/// Whether an event is in the public list.
async fn is_listed(cluster: &ClusterCalls, id: EventId, consistency: Consistency) -> Result<bool, ServiceError> {
    let just_this = EventFilter { after: Some(EventId(id.0.saturating_sub(1))), limit: 1, ..EventFilter::default() };
    let (events, _) = cluster.ask(GetEvents(just_this), consistency).await?;
    Ok(events.iter().any(|event| event.event == id))
}
