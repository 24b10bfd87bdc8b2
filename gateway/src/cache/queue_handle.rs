//! [`Queue`]: the queue of a showtime, a tour's round or a room's run. Only [`Queue::showtime`] leads to seats and prices.

use super::broadcast::{Broadcaster, StatusEvent};
use super::queue::{QueueData, RoomRun, Round, Status};
use super::showtime::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::shared_body::SharedBody;
use futures::future::BoxFuture;
use std::sync::{Arc, Weak};
use std::time::Duration;
use vestibule_cluster::Consistency;
use vestibule_engine::{EventId, GroupId, OrganisationId, RoomId, ShowtimeId, Timestamp};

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

    /// Returns the public status, at most slightly older than its TTL. Concurrent callers share one query. If the group
    /// is unresponsive, returns the last status, which reports its [age](Status::stale_age).
    pub(crate) async fn status(&self) -> Result<Status, ServiceError> {
        let fetch = |consistency| {
            let queue = self.clone();
            async move { queue.fetch_status(consistency).await }
        };
        self.data().status(fetch).await
    }

    /// Fetches the status with a linearizable read.
    pub(crate) fn status_now(&self) -> BoxFuture<'_, Result<Status, ServiceError>> {
        Box::pin(self.fetch_status(Consistency::Linearizable))
    }

    async fn fetch_status(&self, consistency: Consistency) -> Result<Status, ServiceError> {
        if let Some(showtime) = self.showtime() {
            return showtime.fetch_status(consistency).await;
        }
        let read = self.data().read_status(consistency).await?;
        self.data().store_status(read, None).await
    }

    /// The cached status body, if it is fresh. The status of a closed sale is returned only if `may_be_closed` agrees.
    pub(crate) fn cached_status(&self, may_be_closed: impl FnOnce() -> bool) -> Option<SharedBody> {
        self.data().cached_status(may_be_closed)
    }

    /// Whether the group has answered with a status within this time.
    pub(crate) fn had_status_within(&self, span: Duration) -> bool {
        self.data().had_status_within(span)
    }

    /// The opening time, if an up-to-date status is cached and has one.
    pub(crate) fn opens_at(&self) -> Option<Timestamp> {
        self.data().opens_at()
    }

    /// Reads what the directory stores: a showtime's time and venue, a tour's dates, or a room's name and end.
    pub(crate) async fn read_schedule(&self, consistency: Consistency) -> Result<(), ServiceError> {
        match self {
            Self::Showtime(showtime) => showtime.read_schedule(consistency).await,
            Self::Round(round) => round.read_schedule(consistency).await,
            Self::Run(run) => run.read_schedule(consistency).await,
        }
    }

    pub(crate) async fn refresh_schedule_if_stale(&self) {
        let read = |was_read: bool| {
            let queue = self.clone();
            async move {
                queue.read_schedule(Consistency::AppliedMin(0)).await?;
                if was_read && let Some(showtime) = queue.showtime() {
                    showtime.read_seat_map_version().await?;
                }
                Ok(())
            }
        };
        self.data().refresh_schedule_if_stale(read).await;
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

impl Showtime {
    /// The showtime's queue. That of a tour's date shows the current round.
    pub(crate) fn queue(self: &Arc<Self>) -> Queue {
        Queue::Showtime(Arc::clone(self))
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
