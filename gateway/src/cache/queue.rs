//! What the cache keeps of a queue: its public status, the clients of its live stream, and the listing of its tour.
//!
//! A queue has no venue, seats or prices. A showtime, a round and a room's run each have one.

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
use crate::common::config::GatewayConfig;
use crate::common::single_flight::SingleFlight;
use parking_lot::Mutex;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_cluster::ClusterCalls;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{OrganisationId, ShowtimeId, TourListing};

pub(super) struct QueueData {
    pub(super) id: ShowtimeId,
    pub(super) organisation: OrganisationId,
    pub(super) cluster: ClusterCalls,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) config: Arc<GatewayConfig>,
    pub(super) events: Arc<GroupEvents>,
    /// Each buffers only the newest status.
    pub(super) broadcasters: [Broadcaster<StatusEvent>; QUEUE_COHORTS],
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
