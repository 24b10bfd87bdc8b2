//! Commands that every group accepts: limits, rules level and event sinks.

use crate::{Level, Millis, Needs};
use serde::{Deserialize, Serialize};

/// Changes the limits of the group. Fields that are `None` stay unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetLimits {
    /// The capacity of the idempotency cache, 1,000 to 100,000,000 requests, with a mean of 512 bytes each. Default
    /// 1,000,000, so 512 MB.
    pub requests_max: Option<u64>,
    /// The TTL of the idempotency cache, 1 s to 30 days. Default 24 h.
    pub request_age_max: Option<Millis>,
    /// How long an event is kept at least, up to 365 days, unless `events_max` is reached first. Default 1 h.
    pub event_age_min: Option<Millis>,
    /// The maximum number of events kept, 1,000 to 100,000,000, with a mean of 512 bytes each. Default 4,000,000: at
    /// most 2 GB, and usually some hundreds of megabytes. Older events are dropped, and a sink that has not
    /// acknowledged them lapses, see [`RegisterSink`].
    pub events_max: Option<u64>,
    /// The maximum number of tickets of one queue, 1 to 100,000,000. Default 100,000,000. A queue that has more keeps
    /// them and takes no more.
    pub tickets_max: Option<u64>,
}

/// Keeps events until this sink has acknowledged them, starting with the oldest event that is still stored.
///
/// A sink that falls behind by more than [`SetLimits::events_max`] lapses: the event
/// [`SinkLapsed`](crate::Event::SinkLapsed) reports it, nothing is kept for it any more, and its acknowledgements are
/// refused. It has to register again, read the whole state, and continue with the events after the sequence number of
/// that state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisterSink {
    /// Its name, 1 to 100 bytes.
    pub sink: String,
}

/// Confirms that a sink has received all events up to a sequence number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcknowledgeEvents {
    /// The sink.
    pub sink: String,
    /// The last event that the sink has received.
    pub sequence: u64,
}

/// Removes a sink: no more events are kept for it. Refused while it has dead-lettered deliveries.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoveSink {
    /// The sink.
    pub sink: String,
}

/// Raises the group's rules level, and assigns an id to its event history if it has none. Levels never decrease.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RaiseLevel {
    /// The level, from 1 to [`LEVEL_MAX`](crate::LEVEL_MAX). A group already at or above it keeps its level.
    pub to: Level,
    /// A random, non-zero history id. A cluster restored from a backup begins a new history.
    pub history: u64,
}

impl RaiseLevel {
    /// Every binary in the cluster must support the new level, but the group may still be at level 1.
    pub(super) fn needs(&self) -> Needs {
        Needs { group: 1, program: self.to.max(2) }
    }
}
