//! A cached queue: its public status, the clients of its live stream, and the listing of its tour.
//!
//! A queue has no venue, seats or prices. They belong to a [`Showtime`], which only [`Queue::showtime`] leads to.

mod room_run;
mod round;
mod schedule;
mod status;
mod tour;
mod waiting;

pub(crate) use room_run::RoomRun;
pub(crate) use round::Round;
pub(crate) use status::Status;

use super::broadcast::{Broadcaster, QUEUE_COHORTS, StatusEvent};
use super::events::GroupEvents;
use super::showtime::Showtime;
use crate::common::config::GatewayConfig;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::{Arc, Weak};
use tokio::time::Instant;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{EventId, GroupId, OrganisationId, RoomId, ShowtimeId, Timestamp, TourListing};

/// A cheap handle on a cached queue, by what the queue belongs to.
#[derive(Clone)]
pub(crate) enum Queue {
    /// A performance, or a tour's date. The status of a date shows the queue of the current round.
    Showtime(Arc<Showtime>),
    Round(Arc<Round>),
    Run(Arc<RoomRun>),
}

impl Queue {
    fn data(&self) -> &QueueData {
        match self {
            Self::Showtime(showtime) => &showtime.queue,
            Self::Round(round) => &round.queue,
            Self::Run(run) => &run.queue,
        }
    }

    /// The id in URLs and commands. Tickets name the [queue of the status](Status::queue), which differs for a tour's date.
    pub(crate) fn id(&self) -> ShowtimeId {
        self.data().id
    }

    pub(crate) fn group(&self) -> GroupId {
        self.id().group()
    }

    pub(crate) fn organisation(&self) -> OrganisationId {
        self.data().organisation
    }

    /// The performance or date. `None` for a round and a room's run, which have no seats.
    pub(crate) fn showtime(&self) -> Option<&Arc<Showtime>> {
        match self {
            Self::Showtime(showtime) => Some(showtime),
            Self::Round(_) | Self::Run(_) => None,
        }
    }

    /// Like [`Self::showtime`], for a request that needs one.
    pub(crate) fn require_showtime(&self) -> Result<&Arc<Showtime>, ServiceError> {
        self.showtime().ok_or_else(no_such_showtime)
    }

    /// Refuses a room's run, which sells nothing and has neither a gate nor access codes.
    pub(crate) fn require_sale(self) -> Result<Self, ServiceError> {
        match self {
            Self::Showtime(_) | Self::Round(_) => Ok(self),
            Self::Run(_) => Err(no_such_showtime()),
        }
    }

    /// The room whose run this is.
    pub(crate) fn room(&self) -> Option<RoomId> {
        match self {
            Self::Run(run) => Some(run.room),
            Self::Showtime(_) | Self::Round(_) => None,
        }
    }

    /// The event whose seats the queue sells. `None` for a room's run and a rehearsal.
    pub(crate) fn event(&self) -> Option<EventId> {
        match self {
            Self::Showtime(showtime) => showtime.event(),
            Self::Round(round) => round.event(),
            Self::Run(_) => None,
        }
    }

    /// When a place in the queue loses its use: the start of the showtime or of the tour's last date, or the end of the
    /// run. Queue tickets and links stay valid until then.
    pub(crate) fn ends_at(&self) -> Timestamp {
        match self {
            Self::Showtime(showtime) => showtime.starts_at(),
            Self::Round(round) => round.ends_at(),
            Self::Run(run) => run.ends_at(),
        }
    }

    /// Whether the showtime was cancelled, as of the last [status](Self::status).
    pub(crate) fn is_cancelled(&self) -> bool {
        self.showtime().is_some_and(|showtime| showtime.terms().cancellation.is_some())
    }

    /// The clients of the live stream, by cohort.
    pub(crate) fn broadcasters(&self) -> &[Broadcaster<StatusEvent>] {
        &self.data().broadcasters
    }

    /// A command through this gateway changed the queue or its showtime: the next status must reflect it.
    pub(crate) fn record_change(&self, index: u64) {
        self.data().record_change(index);
    }

    /// Whether the showtime's plan was corrected, so that the cache must load it anew.
    pub(super) fn is_outdated(&self) -> bool {
        self.showtime().is_some_and(|showtime| showtime.is_outdated())
    }

    pub(super) fn downgrade(&self) -> WeakQueue {
        match self {
            Self::Showtime(showtime) => WeakQueue::Showtime(Arc::downgrade(showtime)),
            Self::Round(round) => WeakQueue::Round(Arc::downgrade(round)),
            Self::Run(run) => WeakQueue::Run(Arc::downgrade(run)),
        }
    }
}

/// A handle that does not keep its queue in memory.
pub(super) enum WeakQueue {
    Showtime(Weak<Showtime>),
    Round(Weak<Round>),
    Run(Weak<RoomRun>),
}

impl WeakQueue {
    pub(super) fn upgrade(&self) -> Option<Queue> {
        match self {
            Self::Showtime(showtime) => showtime.upgrade().map(Queue::Showtime),
            Self::Round(round) => round.upgrade().map(Queue::Round),
            Self::Run(run) => run.upgrade().map(Queue::Run),
        }
    }
}

/// What the cache keeps of every queue.
pub(super) struct QueueData {
    id: ShowtimeId,
    organisation: OrganisationId,
    pub(super) cluster: ClusterCalls,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) config: Arc<GatewayConfig>,
    pub(super) events: Arc<GroupEvents>,
    /// Each buffers only the newest status.
    broadcasters: [Broadcaster<StatusEvent>; QUEUE_COHORTS],
    /// Only the rounds and dates of a tour have one.
    listing: Mutex<Option<Arc<TourListing>>>,
    status: Mutex<Option<Status>>,
    /// Status fetches, keyed by the log index that they must reflect.
    fetching: SingleFlight<u64, Status>,
    /// The next status must reflect this log index.
    index_min: Mutex<u64>,
    schedule_read_at: Mutex<Option<Instant>>,
    reading_schedule: SingleFlight<(), ()>,
}

impl QueueData {
    pub(super) fn new(
        id: ShowtimeId,
        organisation: OrganisationId,
        cluster: ClusterCalls,
        clock: Arc<dyn Clock>,
        config: Arc<GatewayConfig>,
        events: Arc<GroupEvents>,
    ) -> Self {
        Self {
            id,
            organisation,
            cluster,
            clock,
            config,
            events,
            broadcasters: std::array::from_fn(|_| Broadcaster::new(1)),
            listing: Mutex::default(),
            status: Mutex::default(),
            fetching: SingleFlight::default(),
            index_min: Mutex::default(),
            schedule_read_at: Mutex::default(),
            reading_schedule: SingleFlight::default(),
        }
    }

    pub(super) fn record_change(&self, index: u64) {
        let mut index_min = self.index_min.lock();
        *index_min = index.max(*index_min);
    }
}
