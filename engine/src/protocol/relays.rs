//! Outbox commands: relays lease a shard's event log, and park undeliverable messages in its dead-letter queue.
//!
//! ```text
//!   log ──▶ relay ──▶ receiver             LeaseSink, then AcknowledgeLeased repeatedly
//!             │ fails    ▲
//!             ▼          │ retry
//!           parked lane ─┘                 ParkDeliveries; ResolveDeadLetters to retry or drop manually
//! ```

use crate::{EventRecord, Sequence, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};

/// The longest lease, in seconds.
pub(crate) const LEASE_SECS_MAX: u32 = 300;

/// The maximum number of messages that one command dead-letters, reports as delivered or logs.
pub const MESSAGES_PER_COMMAND_MAX: usize = 1_000;

/// The maximum size of a receiver's stored response, in bytes.
pub const RESPONSE_TEXT_LEN_MAX: usize = 300;

/// Leases a sink to one relay. Returns [`Outcome::Leased`](crate::Outcome::Leased), or
/// [`Outcome::Busy`](crate::Outcome::Busy) while another relay holds the lease.
///
/// A new sink starts with the events of the last hour. A lapsed sink restarts at the oldest retained event and has a
/// [`Gap`](crate::Gap). Once a sink has been leased, [`RegisterSink`](crate::RegisterSink) and
/// [`AcknowledgeEvents`](crate::AcknowledgeEvents) are refused for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaseSink {
    /// Its name, 1 to 100 bytes.
    pub sink: String,
    /// A random owner token, new for each attempt.
    pub owner: u128,
    /// The lease duration in log time, up to [`LEASE_SECS_MAX`]. 0 only registers the sink.
    pub seconds: u32,
}

/// Reports a relay's progress and renews its lease. Refused once another relay has leased the sink.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcknowledgeLeased {
    /// The sink.
    pub sink: String,
    /// The lease's owner token.
    pub owner: u128,
    /// The new lease duration from now, up to [`LEASE_SECS_MAX`]. 0 releases the lease.
    pub seconds: u32,
    /// The last event up to which all messages are delivered or dead-lettered.
    pub sequence: Sequence,
    /// Whether the catch-up messages for the sink's [`Gap`](crate::Gap) are also delivered or dead-lettered.
    pub closes_gap: bool,
    /// The results of retrying dead-lettered lanes. Lanes that no longer exist are ignored.
    pub progress: Vec<LaneProgress>,
    /// Attempts to append to the receivers' delivery logs, oldest first.
    pub tries: Vec<DeliveryAttempt>,
}

/// An ordering key: messages in the same lane reach their receiver in order.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Lane {
    /// The receiver within the sink; 0 if it has only one.
    pub receiver: u64,
    /// The showtime.
    pub showtime: Option<ShowtimeId>,
    /// The order or queue ticket, if those can be delivered independently; otherwise 0.
    pub key: u64,
}

/// An outbox message to deliver.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutboxMessage {
    /// The event.
    pub record: EventRecord,
    /// Distinguishes several messages derived from one event; otherwise 0.
    pub part: u64,
}

/// A message's event sequence number and [`part`](OutboxMessage::part). Messages in a lane are delivered in id order.
pub type OutboxMessageId = (Sequence, u64);

impl OutboxMessage {
    /// The message's id, unique within its lane.
    pub fn id(&self) -> OutboxMessageId {
        (self.record.sequence, self.part)
    }
}

/// The failure that stopped a lane's delivery.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryFailure {
    /// When to retry. `None` means only on manual request.
    pub next_at: Option<Timestamp>,
    /// The reason, at most [`RESPONSE_TEXT_LEN_MAX`] bytes.
    pub why: String,
}

/// The result of retrying a dead-lettered lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneProgress {
    /// The lane.
    pub lane: Lane,
    /// The delivered messages. They leave the lane and reset its failure count. An empty lane is removed.
    pub delivered: Vec<OutboxMessageId>,
    /// Set if the next message failed.
    pub delivery_failure: Option<DeliveryFailure>,
}

/// A delivery attempt. A group retains the latest attempts for each receiver.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryAttempt {
    /// The receiver.
    pub receiver: u64,
    /// The message.
    pub outbox_message: OutboxMessage,
    /// The time of the attempt, by the relay's clock.
    pub at: Timestamp,
    /// How long it took, in milliseconds.
    pub took: u32,
    /// Whether the message was delivered.
    pub is_delivered: bool,
    /// The receiver's response, at most [`RESPONSE_TEXT_LEN_MAX`] bytes.
    pub said: String,
}

/// Moves messages to the dead-letter queue so that the sink can advance. Returns
/// [`Outcome::Parked`](crate::Outcome::Parked). Refused once another relay has leased the sink.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkDeliveries {
    /// The sink.
    pub sink: String,
    /// The lease's owner token.
    pub owner: u128,
    /// Each entry is stored completely, or not at all if there is no capacity. A receiver may use at most half of the
    /// bytes and lanes that other receivers leave free.
    pub lanes: Vec<ParkDelivery>,
}

/// Messages to dead-letter in one lane. Duplicates are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkDelivery {
    /// The lane.
    pub lane: Lane,
    /// The messages, at least one.
    pub outbox_messages: Vec<OutboxMessage>,
    /// The failure. A lane that is already dead-lettered keeps its existing failure.
    pub delivery_failure: DeliveryFailure,
}

/// Selects dead-lettered lanes of a sink.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Lanes {
    /// All lanes.
    All,
    /// The lanes of one receiver.
    Of(u64),
    /// A single lane.
    One(Lane),
}

/// A manual action on dead-lettered lanes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeadLetterAction {
    /// Retries the lanes now and resets their failure counts.
    Retry,
    /// Deletes the lanes with all their messages.
    Drop,
    /// Deletes this message and retries the rest of its lane now.
    Skip(OutboxMessageId),
}

/// Retries or drops dead letters. One command changes a bounded number of lanes or messages, and returns
/// [`Outcome::DeadLettersResolved`](crate::Outcome::DeadLettersResolved).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResolveDeadLetters {
    /// The sink.
    pub sink: String,
    /// The lanes.
    pub lanes: Lanes,
    /// The action.
    pub remedy: DeadLetterAction,
}

/// Redelivers a message from a receiver's delivery log, by adding it to its showtime's dead-letter lane and making that
/// lane due.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Redeliver {
    /// The sink.
    pub sink: String,
    /// The receiver.
    pub receiver: u64,
    /// The message.
    pub outbox_message: OutboxMessageId,
}

/// A sink lease, with the position from which the relay resumes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lease {
    /// The expiry, in log time.
    pub until: Timestamp,
    /// The last acknowledged event.
    pub acknowledged: Sequence,
    /// Set if events were dropped that the sink had not acknowledged.
    pub gap: Option<Gap>,
    /// The first event and id of each of the group's histories, oldest first.
    pub histories: Vec<(Sequence, u64)>,
}

/// A range of events that a sink missed. The relay catches up by scanning orders instead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gap {
    /// The first missed event.
    pub sequence: Sequence,
    /// A lower bound on the times of the missed events.
    pub from: Timestamp,
    /// An upper bound on the times of the missed events.
    pub to: Timestamp,
}

/// The sinks of a group that relays serve.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SinksView {
    /// The last event of the group.
    pub sequence: Sequence,
    /// The sinks, sorted by name.
    pub sinks: Vec<SinkView>,
}

/// The delivery progress of a sink.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SinkView {
    /// Its name.
    pub sink: String,
    /// The last acknowledged event.
    pub acknowledged: Sequence,
    /// The time of the oldest unacknowledged event, or the start of the gap if the sink missed events.
    pub waits_since: Option<Timestamp>,
    /// The expiry of the current or last lease.
    pub leased_until: Timestamp,
    /// How many messages are dead-lettered.
    pub parked: u64,
    /// The number of dead-lettered messages that are retried only on manual request.
    pub given_up: u64,
    /// When the next dead-lettered lane is due.
    pub next_at: Option<Timestamp>,
}

/// The maximum number of lanes or messages in an answer.
pub const PARKED_PER_ANSWER_MAX: u32 = 500;

/// A filter for dead-lettered lanes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneFilter {
    /// The sink.
    pub sink: String,
    /// The lanes to include.
    pub lanes: Lanes,
    /// The pagination cursor: only results after this one.
    pub after: Option<Lane>,
    /// The maximum number of lanes to return; never more than [`PARKED_PER_ANSWER_MAX`].
    pub limit: u32,
}

/// A dead-lettered lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneView {
    /// The lane.
    pub lane: Lane,
    /// The number of messages in the lane.
    pub len: u64,
    /// The first message.
    pub first: crate::OutboxMessageId,
    /// The event type of the first message.
    pub kind: String,
    /// The event time of the first message.
    pub since: Timestamp,
    /// The number of failures since the lane was dead-lettered.
    pub failures: u32,
    /// The last failure and the next retry time.
    pub delivery_failure: DeliveryFailure,
}

/// The messages at the front of a dead-lettered lane.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkedView {
    /// The messages in delivery order. Empty if the lane is not dead-lettered.
    pub outbox_messages: Vec<OutboxMessage>,
    /// As in [`LaneView`].
    pub failures: u32,
}
