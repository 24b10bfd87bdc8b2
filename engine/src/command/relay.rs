//! The commands with which relays share the event log of a shard, and keep there what they could not deliver.
//!
//! ```text
//!   log ──▶ relay ──▶ receiver             LeaseSink, then AcknowledgeLeased again and again
//!             │ fails    ▲
//!             ▼          │ later
//!           parked lane ─┘                 ParkDeliveries; people MendLanes
//! ```

use crate::{EventRecord, Sequence, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};

/// The longest lease, in seconds.
pub const LEASE_SECS_MAX: u32 = 300;
/// The most parcels that one command parks, reports as delivered, or logs.
pub const MESSAGES_PER_COMMAND_MAX: usize = 1_000;
/// The most bytes of what a receiver has said.
pub const RESPONSE_TEXT_LEN_MAX: usize = 300;

/// Takes a sink for one relay. Answers [`Outcome::Leased`](crate::Outcome::Leased), or
/// [`Outcome::Busy`](crate::Outcome::Busy) while another has it.
///
/// A new sink begins with the events of the last hour. One that has lapsed begins again with the oldest event that is still
/// stored, and has a [`Gap`](crate::Gap). From its first lease on, [`RegisterSink`](crate::RegisterSink) and
/// [`AcknowledgeEvents`](crate::AcknowledgeEvents) are refused for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaseSink {
    /// Its name, 1 to 100 bytes.
    pub sink: String,
    /// Random bits, new for each attempt.
    pub owner: u128,
    /// For how long, by log time: up to [`LEASE_SECS_MAX`]. 0 only registers the sink.
    pub seconds: u32,
}

/// Reports what a relay has done, and renews its lease. Refused once another has taken the sink.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcknowledgeLeased {
    /// Which sink.
    pub sink: String,
    /// As in the lease.
    pub owner: u128,
    /// For how long from now the lease goes on: up to [`LEASE_SECS_MAX`]. 0 gives it back.
    pub seconds: u32,
    /// Up to this event everything is delivered or parked.
    pub sequence: Sequence,
    /// Whether the same is true of what stands for the events of the gap.
    pub closes_gap: bool,
    /// What became of parked lanes. Those that are gone count for nothing.
    pub progress: Vec<LaneProgress>,
    /// For the logs of their receivers, the oldest first.
    pub tries: Vec<DeliveryAttempt>,
}

/// What has to reach one receiver in order.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Lane {
    /// Which receiver of the sink; 0 if it has only one.
    pub receiver: u64,
    /// Of which showtime.
    pub showtime: Option<ShowtimeId>,
    /// Which order or ticket of the showtime, where those need not wait for each other; otherwise 0.
    pub key: u64,
}

/// One thing to deliver.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutboxMessage {
    /// The event.
    pub record: EventRecord,
    /// Tells apart several deliveries that come of one event; otherwise 0.
    pub part: u64,
}

/// The sequence and the part of a parcel. A lane is delivered in this order.
pub type OutboxMessageId = (Sequence, u64);

impl OutboxMessage {
    /// What tells it from others of its lane.
    pub fn id(&self) -> OutboxMessageId {
        (self.record.sequence, self.part)
    }
}

/// That a lane could not be delivered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryFailure {
    /// When it is tried again. `None`: only when somebody asks for that.
    pub next_at: Option<Timestamp>,
    /// Why, at most [`SAID_LEN_MAX`] bytes.
    pub why: String,
}

/// What became of a parked lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneProgress {
    /// Which.
    pub lane: Lane,
    /// These parcels leave it, and its failures are forgotten. A lane without parcels is gone.
    pub delivered: Vec<OutboxMessageId>,
    /// Set if the next one failed.
    pub setback: Option<DeliveryFailure>,
}

/// One attempt to deliver. A group keeps the last ones of each receiver.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryAttempt {
    /// To whom.
    pub receiver: u64,
    /// What.
    pub parcel: OutboxMessage,
    /// When, by the clock of the relay.
    pub at: Timestamp,
    /// How long it took, in milliseconds.
    pub took: u32,
    /// Whether it has arrived.
    pub is_delivered: bool,
    /// What came back, at most [`SAID_LEN_MAX`] bytes.
    pub said: String,
}

/// Keeps parcels for later, so that the sink can go on. Answers [`Outcome::Parked`](crate::Outcome::Parked). Refused once
/// another has taken the sink.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkDeliveries {
    /// Which sink.
    pub sink: String,
    /// As in the lease.
    pub owner: u128,
    /// Each is parked whole, or for lack of room not at all. No receiver gets more than half of the bytes, or of the lanes,
    /// that the others have left.
    pub lanes: Vec<ParkDelivery>,
}

/// Parcels for one lane. Those that it has already are not added again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkDelivery {
    /// Which lane.
    pub lane: Lane,
    /// At least one.
    pub parcels: Vec<OutboxMessage>,
    /// Why. A lane that is parked already keeps what it has.
    pub setback: DeliveryFailure,
}

/// Which parked lanes of a sink are meant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Lanes {
    /// All of them.
    All,
    /// Those of one receiver.
    Of(u64),
    /// This one.
    One(Lane),
}

/// What people do about parked lanes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeadLetterAction {
    /// They are due now, and their failures are forgotten.
    Retry,
    /// They are gone, with all their parcels.
    Drop,
    /// This parcel is gone, and what waits behind it is due now.
    Skip(OutboxMessageId),
}

/// Retries or drops dead letters. One command changes a bounded number of lanes or parcels, and answers
/// [`Outcome::Mended`](crate::Outcome::Mended).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MendLanes {
    /// Of which sink.
    pub sink: String,
    /// Which.
    pub lanes: Lanes,
    /// What to do.
    pub remedy: DeadLetterAction,
}

/// Delivers a parcel again that is in the log of a receiver: it is parked in the lane of its showtime, which is due now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Redeliver {
    /// Of which sink.
    pub sink: String,
    /// To whom.
    pub receiver: u64,
    /// Which.
    pub parcel: OutboxMessageId,
}
