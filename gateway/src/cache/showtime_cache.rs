//! [`ShowtimeCache`]: cached queues, showtimes and layouts, and the feeds that keep them current.

use super::events::GroupEvents;
use super::feed::Feed;
use super::forwards::HOPS_MAX;
use super::holders::HolderCache;
use super::layout::Layout;
use super::queue::{QueueData, RoomRun, Round};
use super::queue_handle::{Queue, WeakQueue};
use super::read_your_writes::SeatWrite;
use super::rehearsal::read_rehearsal;
use super::showtime::Showtime;
use crate::common::config::GatewayConfig;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::metrics::Metrics;
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use futures::future::BoxFuture;
use lru::LruCache;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{
    GetGroups, GetRoomOfRun, GetShowtime, GetShowtimeRecord, GetTour, GetVenue, GetVenueSeatMap, GroupId, GroupRecord,
    HoldId, Holder, OrganisationId, QueueId, Refusal, ShowtimeId, ShowtimeRecord, ShowtimeState, TicketId, TourId,
    UserId, VenueId, VenueRecord,
};

/// The TTL of negative cache entries, which keep guessed showtime ids from reaching the directory.
const ABSENT_AGE_MAX: Duration = Duration::from_secs(1);
const ABSENT_MAX: usize = 10_000;
/// The maximum number of tickets tracked for read-your-writes.
const TICKET_INDEXES_MAX: usize = 200_000;
/// The minimum interval between group count queries triggered by unknown groups.
const GROUPS_AGE_MIN: Duration = Duration::from_secs(1);

/// The gateway's cache of queues, showtimes and venue layouts.
pub(crate) struct ShowtimeCache {
    cluster: ClusterCalls,
    clock: Arc<dyn Clock>,
    config: Arc<GatewayConfig>,
    metrics: Metrics,
    queues: Mutex<LruCache<QueueId, Queue>>,
    /// Queues that are in use, for instance by open streams, even if they have dropped out of `queues`. Loading a
    /// second copy would take the feed away from the first.
    in_use: Mutex<BTreeMap<QueueId, WeakQueue>>,
    absent: TtlCache<QueueId, ()>,
    layouts: Mutex<LruCache<VenueId, Arc<Layout>>>,
    former_layouts: Mutex<LruCache<(VenueId, u32), Arc<Layout>>>,
    former_loading: SingleFlight<(VenueId, u32), Arc<Layout>>,
    queues_loading: SingleFlight<QueueId, Queue>,
    layouts_loading: SingleFlight<VenueId, Arc<Layout>>,
    feeds: Mutex<BTreeMap<GroupId, Feed>>,
    events: Mutex<BTreeMap<GroupId, Arc<GroupEvents>>>,
    /// The highest group known to exist.
    groups: AtomicU32,
    groups_asked_at: Mutex<Option<Instant>>,
    /// The log index of the last change of a ticket made through this gateway.
    ticket_indexes: Mutex<LruCache<TicketId, u64>>,
    holders: Arc<HolderCache>,
}

fn bounded<K: std::hash::Hash + Eq, V>(max: usize) -> Mutex<LruCache<K, V>> {
    Mutex::new(LruCache::new(NonZeroUsize::new(max).unwrap_or(NonZeroUsize::MIN)))
}

impl ShowtimeCache {
    pub(crate) fn new(
        cluster: ClusterCalls,
        clock: Arc<dyn Clock>,
        config: Arc<GatewayConfig>,
        metrics: Metrics,
    ) -> Self {
        Self {
            cluster,
            clock,
            metrics,
            queues: bounded(config.showtimes_max),
            in_use: Mutex::default(),
            absent: TtlCache::with_ttl(ABSENT_MAX, ABSENT_AGE_MAX),
            layouts: bounded(config.layouts_max),
            former_layouts: bounded(config.layouts_max),
            former_loading: SingleFlight::default(),
            queues_loading: SingleFlight::default(),
            layouts_loading: SingleFlight::default(),
            feeds: Mutex::default(),
            events: Mutex::default(),
            groups: AtomicU32::new(0),
            groups_asked_at: Mutex::new(None),
            ticket_indexes: bounded(TICKET_INDEXES_MAX),
            holders: Arc::default(),
            config,
        }
    }

    /// A performance or a date that is on sale, or was. A tour's round and a room's run are only [queues](Self::queue).
    pub(crate) async fn showtime(self: &Arc<Self>, id: ShowtimeId) -> Result<Arc<Showtime>, ServiceError> {
        match self.queue(id.own_queue()).await? {
            Queue::Showtime(showtime) => Ok(showtime),
            Queue::Round(_) | Queue::Run(_) => Err(no_such_showtime()),
        }
    }

    /// The queue of a performance, a date, a round or a room's run.
    pub(crate) async fn queue(self: &Arc<Self>, id: QueueId) -> Result<Queue, ServiceError> {
        let load = || {
            let cache = Arc::clone(self);
            async move { cache.load_queue(id).await }
        };
        let queue = match self.lookup_queue(id)? {
            Some(queue) => queue,
            None => self.queues_loading.join(id, load).await?,
        };
        queue.refresh_schedule_if_stale().await;
        if queue.is_outdated() && !self.cluster.is_silent(GroupId::DIRECTORY) {
            return self.queues_loading.join(id, load).await;
        }
        Ok(queue)
    }

    /// The ids that a showtime had before its relocations, newest first. Empty if there is no such showtime.
    pub(crate) async fn former_ids(self: &Arc<Self>, mut id: ShowtimeId) -> Result<Vec<ShowtimeId>, ServiceError> {
        let mut ids = Vec::new();
        while ids.len() < HOPS_MAX {
            let former = match self.showtime(id).await {
                Err(error) if error.is_not_found() => None,
                showtime => showtime?.info.relocated_from,
            };
            let Some(former) = former else { break };
            ids.push(former);
            id = former;
        }
        Ok(ids)
    }

    /// Returns a queue only if it is cached. Its schedule may be stale.
    pub(crate) fn cached_queue(&self, id: QueueId) -> Option<Queue> {
        self.queues.lock().get(&id).filter(|it| !it.is_outdated()).cloned()
    }

    /// Looks up a queue in memory. Fails on a negative cache hit.
    fn lookup_queue(&self, id: QueueId) -> Result<Option<Queue>, ServiceError> {
        if let Some(queue) = self.cached_queue(id) {
            return Ok(Some(queue));
        }
        if self.absent.get_fresh(&id).is_some() {
            return Err(no_such_showtime());
        }
        let held = self.in_use.lock().get(&id).and_then(WeakQueue::upgrade).filter(|it| !it.is_outdated());
        if let Some(queue) = &held {
            self.queues.lock().put(id, queue.clone());
        }
        Ok(held)
    }

    async fn load_queue(self: &Arc<Self>, id: QueueId) -> Result<Queue, ServiceError> {
        if let Some(queue) = self.lookup_queue(id)? {
            return Ok(queue);
        }
        let found = match id.tour() {
            Some(tour) if id.showtime().is_round() => self.read_round(tour, id.showtime()).await?,
            _ => self.read_showtime_or_run(id.showtime()).await?,
        };
        let Some(queue) = found else {
            self.absent.put(id, ());
            return Err(no_such_showtime());
        };
        // The queue's group exists, which saves the first command a directory query.
        self.groups.fetch_max(id.group().0, Ordering::Relaxed);
        let mut held = self.in_use.lock();
        held.retain(|_, queue| queue.upgrade().is_some());
        // Another request may have loaded it meanwhile, if this one began before the queue appeared.
        let queue = held.get(&id).and_then(WeakQueue::upgrade).filter(|it| !it.is_outdated()).unwrap_or(queue);
        held.insert(id, queue.downgrade());
        drop(held);
        self.queues.lock().put(id, queue.clone());
        Ok(queue)
    }

    async fn read_round(&self, tour: TourId, id: ShowtimeId) -> Result<Option<Queue>, ServiceError> {
        let listing = self.cluster.read(GetTour(tour)).await?;
        if listing.is_none() {
            if !id.is_rehearsal() {
                return Ok(None);
            }
            self.check_group(id.group(), no_such_showtime).await?;
        }
        let Some(view) = self.cluster.find(GetShowtime(id), 0).await? else { return Ok(None) };
        Ok(Some(Queue::Round(Round::new(self.new_queue_data(id, view.organisation), listing.map(Arc::from)))))
    }

    async fn read_showtime_or_run(self: &Arc<Self>, id: ShowtimeId) -> Result<Option<Queue>, ServiceError> {
        // A lagging replica must not bring the plan from before a correction back.
        let outdated = self.queues.lock().peek(&id.own_queue()).is_some();
        let on_sale =
            |found: Option<Box<ShowtimeRecord>>| found.filter(|record| record.state != ShowtimeState::Provisioning);
        let found = match outdated {
            true => self.cluster.read(GetShowtimeRecord(id)).await?,
            false => self.cluster.find_map(GetShowtimeRecord(id), 0, on_sale).await?.map(|it| it.0),
        };
        let (record, layout) = if let Some(record) = found {
            let layout = self.layout_version(record.venue, record.seat_map_version).await?;
            (*record, layout)
        } else if let Some(room) = self.cluster.read(GetRoomOfRun(id)).await? {
            return Ok(Some(Queue::Run(RoomRun::new(self.new_queue_data(id, room.organisation), &room))));
        } else if id.is_rehearsal() {
            self.check_group(id.group(), no_such_showtime).await?;
            let Some((record, venue)) = read_rehearsal(&self.cluster, id).await? else { return Ok(None) };
            (record, Arc::new(Layout::new(&venue)?))
        } else {
            return Ok(None);
        };
        Ok(Some(Queue::Showtime(Showtime::new(&record, layout, self.new_queue_data(id, record.organisation)))))
    }

    fn new_queue_data(&self, id: ShowtimeId, organisation: OrganisationId) -> QueueData {
        let config = Arc::clone(&self.config);
        QueueData::new(id, organisation, self.cluster.clone(), Arc::clone(&self.clock), config, self.events(id.group()))
    }

    /// Clears the negative cache entry of a newly created showtime, round or run.
    pub(crate) fn record_created(&self, id: ShowtimeId) {
        self.queues_loading.invalidate(&id.own_queue());
        self.absent.evict(&id.own_queue());
    }

    /// The shared event log state of a group.
    fn events(&self, group: GroupId) -> Arc<GroupEvents> {
        let mut events = self.events.lock();
        let new = || Arc::new(GroupEvents::new(group, self.cluster.clone(), Arc::clone(&self.holders)));
        Arc::clone(events.entry(group).or_insert_with(new))
    }

    /// The layout of a venue.
    pub(crate) async fn layout(self: &Arc<Self>, venue: VenueId) -> Result<Arc<Layout>, ServiceError> {
        if let Some(layout) = self.layouts.lock().get(&venue) {
            return Ok(Arc::clone(layout));
        }
        let cache = Arc::clone(self);
        self.layouts_loading.join(venue, || async move { cache.load_layout(venue).await }).await
    }

    async fn load_layout(&self, venue: VenueId) -> Result<Arc<Layout>, ServiceError> {
        if let Some(layout) = self.layouts.lock().get(&venue) {
            return Ok(Arc::clone(layout));
        }
        let record = self.cluster.find(GetVenue(venue), 0).await?.ok_or(Refusal::NoSuchVenue)?;
        let layout = Arc::new(Layout::new(&record)?);
        self.layouts.lock().put(venue, Arc::clone(&layout));
        Ok(layout)
    }

    /// One version of a venue's layout. Past showtimes keep theirs when the plan is corrected.
    pub(crate) fn layout_version(
        self: &Arc<Self>,
        venue: VenueId,
        version: u32,
    ) -> BoxFuture<'_, Result<Arc<Layout>, ServiceError>> {
        Box::pin(async move {
            let current = Some(self.layout(venue).await?).filter(|it| it.seat_map_version == version);
            if let Some(known) = current.or_else(|| self.former_layouts.lock().get(&(venue, version)).cloned()) {
                return Ok(known);
            }
            let cache = Arc::clone(self);
            self.former_loading.join((venue, version), || async move { cache.load_version(venue, version).await }).await
        })
    }

    async fn load_version(&self, venue: VenueId, version: u32) -> Result<Arc<Layout>, ServiceError> {
        let map = self.cluster.read(GetVenueSeatMap { venue, version }).await?.ok_or(Refusal::NoSuchVenue)?;
        let current = self.cluster.read(GetVenue(venue)).await?.ok_or(Refusal::NoSuchVenue)?;
        let is_current = current.seat_map_version == version;
        let layout = Arc::new(Layout::new(&VenueRecord { map, seat_map_version: version, ..*current })?);
        if is_current {
            self.layouts.lock().put(venue, Arc::clone(&layout));
        } else {
            self.former_layouts.lock().put((venue, version), Arc::clone(&layout));
        }
        Ok(layout)
    }

    /// A venue's layout with the corrections that were made through other gateways. An unavailable directory is ignored.
    pub(crate) async fn latest_layout(
        self: &Arc<Self>,
        venue: VenueId,
        age_max: Duration,
    ) -> Result<Arc<Layout>, ServiceError> {
        let mut layout = self.layout(venue).await?;
        if layout.checked_at.lock().elapsed() >= age_max && !self.cluster.is_silent(GroupId::DIRECTORY) {
            *layout.checked_at.lock() = Instant::now();
            while let Ok(newer) = self.layout_version(venue, layout.seat_map_version + 1).await {
                layout = newer;
            }
        }
        Ok(layout)
    }

    /// Drops the layout of a venue, because it has changed.
    pub(crate) fn evict_layout(&self, venue: VenueId) {
        self.layouts_loading.invalidate(&venue);
        self.layouts.lock().pop(&venue);
    }

    /// Invalidates cached data after a venue's name or city changed.
    pub(crate) fn evict_venue(&self, venue: VenueId) {
        self.evict_layout(venue);
        let held: Vec<_> = self.in_use.lock().values().filter_map(WeakQueue::upgrade).collect();
        for showtime in held.iter().filter_map(Queue::showtime).filter(|showtime| showtime.info.venue == venue) {
            showtime.queue.invalidate_schedule();
        }
    }

    /// Returns a showtime with its seats loaded and subscribed to the group's feed.
    pub(crate) async fn seats(self: &Arc<Self>, id: ShowtimeId) -> Result<Arc<Showtime>, ServiceError> {
        let showtime = self.showtime(id).await?;
        if showtime.start_following() {
            let group = showtime.group();
            let start = || Feed::start(group, self.cluster.clone(), self.metrics.clone(), self.events(group));
            let mut feeds = self.feeds.lock();
            let feed = feeds.entry(group).or_insert_with(start);
            if !feed.follow(Arc::clone(&showtime)) {
                let feed = start();
                feed.follow(Arc::clone(&showtime));
                feeds.insert(group, feed);
            }
        }
        showtime.seats_ready(self.config.read_timeout).await?;
        Ok(showtime)
    }

    /// Call this when this gateway has made a hold.
    pub(crate) fn record_hold(&self, hold: HoldId, user: UserId, showtime: &Showtime) {
        self.holders.put(hold, Holder { showtime: showtime.id(), user });
        showtime.record_write(SeatWrite::Held(hold));
    }

    /// The current or former owner of a hold, if cached.
    pub(crate) fn holder(&self, hold: HoldId) -> Option<Holder> {
        self.holders.get(hold)
    }

    /// Call this when this gateway has released a hold.
    pub(crate) fn record_release(&self, hold: HoldId) {
        let queue = self.holder(hold).and_then(|holder| self.queues.lock().get(&holder.showtime.own_queue()).cloned());
        if let Some(Queue::Showtime(showtime)) = queue {
            showtime.record_write(SeatWrite::Released(hold));
        }
    }

    /// How many shard groups there are.
    pub(crate) async fn group_count(&self) -> Result<u32, ServiceError> {
        Ok(self.cluster.find_map(GetGroups, 0, last_group).await?.map_or(0, |(last, _)| last))
    }

    /// Refuses a group that does not exist, since no node could answer for it.
    pub(crate) async fn check_group(&self, group: GroupId, absent: fn() -> ServiceError) -> Result<(), ServiceError> {
        if group == GroupId::DIRECTORY {
            return Err(absent());
        }
        let is_unknown = || group.0 > self.groups.load(Ordering::Relaxed);
        if is_unknown() && self.groups_asked_at.lock().is_none_or(|at| at.elapsed() > GROUPS_AGE_MIN) {
            let enough = |groups| last_group(groups).filter(|last| *last >= group.0);
            let found = self.cluster.find_map(GetGroups, 0, enough).await?;
            self.groups.fetch_max(found.map_or(0, |(last, _)| last), Ordering::Relaxed);
            *self.groups_asked_at.lock() = Some(Instant::now());
        }
        if is_unknown() { Err(absent()) } else { Ok(()) }
    }

    /// Call this when a ticket was changed through this gateway.
    pub(crate) fn record_ticket_change(&self, ticket: TicketId, index: u64) {
        let mut positions = self.ticket_indexes.lock();
        let index = positions.get(&ticket).map_or(index, |&known| known.max(index));
        positions.put(ticket, index);
    }

    /// The log index of the last change of a ticket made through this gateway, 0 if there was none.
    pub(crate) fn ticket_log_index(&self, ticket: TicketId) -> u64 {
        self.ticket_indexes.lock().get(&ticket).copied().unwrap_or(0)
    }

    /// Updates the metrics of this cache.
    pub(crate) fn update_metrics(&self) {
        let age = self.feeds.lock().values().map(Feed::age).max().unwrap_or_default();
        self.metrics.set_cache_stats(age, self.queues.lock().len());
    }
}

fn last_group(groups: Vec<GroupRecord>) -> Option<u32> {
    groups.iter().map(|record| record.group.0).max()
}
