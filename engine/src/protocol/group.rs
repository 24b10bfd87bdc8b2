//! Commands that every group accepts: limits, rules level and event sinks.

use crate::{Level, Millis, Needs};
use serde::{Deserialize, Serialize};

/// Changes the limits of the group. Fields that are `None` stay unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetLimits {
    /// The capacity of the idempotency cache, 1,000 to 100,000,000 requests. The size limit is 512 bytes times this
    /// number. Default 1,000,000 (512 MB).
    pub requests_max: Option<u64>,
    /// The TTL of the idempotency cache, 1 s to 30 days. Default 24 h.
    pub request_age_max: Option<Millis>,
    /// The minimum event retention period, up to 365 days. `events_max` takes precedence. Default 1 h.
    pub event_age_min: Option<Millis>,
    /// The maximum number of retained events, 1,000 to 100,000,000. The size limit is 512 bytes times this number. The
    /// default of 4,000,000 uses at most 2 GB, and usually a few hundred megabytes. Older events are dropped even if a
    /// sink has not acknowledged them: see [`RegisterSink`].
    pub events_max: Option<u64>,
    /// The maximum number of tickets per queue, 1 to 100,000,000. Default 100,000,000. A queue already over the limit
    /// keeps its tickets but issues no more.
    pub tickets_max: Option<u64>,
}

/// Registers a sink (an event consumer). Events are retained until the sink acknowledges them, starting with the oldest
/// stored event.
///
/// A sink *lapses* if it falls more than [`SetLimits::events_max`] events behind. The group then emits
/// [`SinkLapsed`](crate::Event::SinkLapsed), stops retaining events for the sink and refuses its acknowledgements. The
/// consumer must register again, read the whole state, and resume after that state's sequence number.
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
