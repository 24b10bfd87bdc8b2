//! How far relays have come, and what they could not deliver.

use super::{EndpointId, LaneId, OrderId, ShowtimeId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// All sinks, and their dead letters.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Sinks {
    /// By name.
    pub sinks: Vec<Sink>,
    /// Up to 50 of each sink.
    pub lanes: Vec<ParkedLane>,
    /// Groups that gave no answer, and are missing from the figures.
    pub silent_groups: Vec<u32>,
}

/// One kind of receiver, in all groups.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Sink {
    /// Its name, such as `mail`.
    pub sink: String,
    /// When the oldest event happened that is neither delivered nor parked.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub waiting_since: Option<OffsetDateTime>,
    /// How many deliveries are parked.
    pub parked: u64,
    /// How many of those are not tried again by themselves.
    pub given_up: u64,
}

/// Deliveries that wait behind one that has failed.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ParkedLane {
    /// Its id.
    pub lane_id: LaneId,
    /// The name of its sink.
    pub sink: String,
    /// Whose events they are.
    pub showtime_id: Option<ShowtimeId>,
    /// Of a mail about an order.
    pub order_id: Option<OrderId>,
    /// Of a webhook.
    pub endpoint_id: Option<EndpointId>,
    /// The type of the first event.
    #[serde(rename = "type")]
    pub kind: String,
    /// When that happened.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
    /// How many deliveries it has.
    pub parked: u64,
    /// Why the first has failed.
    pub reason: String,
    /// With `None` it is tried only when somebody asks for that.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub next_try_at: Option<OffsetDateTime>,
}

/// What is done with dead letters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum DeadLetterAction {
    /// They are tried now.
    Retry,
    /// They are never sent.
    Drop,
    /// The first of one lane is dropped, and the rest is tried now.
    Skip,
}
