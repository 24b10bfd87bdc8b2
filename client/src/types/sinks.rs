//! Outbox progress and the dead-letter queue.

use super::{EndpointId, LaneId, OrderId, ShowtimeId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// All sinks, and their dead letters.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Sinks {
    /// The sinks, sorted by name.
    pub sinks: Vec<Sink>,
    /// The dead-lettered lanes, up to 50 per sink.
    pub lanes: Vec<ParkedLane>,
    /// The Raft groups that did not respond. The counts exclude them.
    pub silent_groups: Vec<u32>,
}

/// A sink: the outbox for one kind of receiver. Counts are summed over all Raft groups.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Sink {
    /// Its name, such as `mail`.
    pub sink: String,
    /// The time of the oldest event that is neither delivered nor dead-lettered.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub waiting_since: Option<OffsetDateTime>,
    /// The number of dead-lettered deliveries.
    pub parked: u64,
    /// The number of dead-lettered deliveries that are no longer retried automatically.
    pub given_up: u64,
}

/// A lane: ordered deliveries that are waiting behind a failed one.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ParkedLane {
    /// Its id.
    pub lane_id: LaneId,
    /// The name of its sink.
    pub sink: String,
    /// The showtime that the events belong to.
    pub showtime_id: Option<ShowtimeId>,
    /// Set for an email about an order.
    pub order_id: Option<OrderId>,
    /// Set for a webhook.
    pub endpoint_id: Option<EndpointId>,
    /// The type of the first event.
    #[serde(rename = "type")]
    pub kind: String,
    /// The time of the first event.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
    /// The number of deliveries in the lane.
    pub parked: u64,
    /// Why the first delivery failed.
    pub reason: String,
    /// The next automatic retry. `None` if the lane is only retried manually.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub next_try_at: Option<OffsetDateTime>,
}

/// An action to apply to dead letters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum DeadLetterAction {
    /// Retries the deliveries now.
    Retry,
    /// Discards the deliveries.
    Drop,
    /// Drops the first delivery of one lane and retries the rest now.
    Skip,
}
