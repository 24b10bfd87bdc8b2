//! Query types for relays: sink leases, the dead-letter queue and notification data.

use crate::{
    BoughtView, DeliveryFailure, Lane, Lanes, LanguageCode, OutboxMessage, Secret, Sequence, ShowtimeId, TicketNumber,
    Timestamp,
};
use serde::{Deserialize, Serialize};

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
    #[doc(alias = "delivery_failure")]
    pub setback: DeliveryFailure,
}

/// The messages at the front of a dead-lettered lane.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkedView {
    /// The messages in delivery order. Empty if the lane is not dead-lettered.
    #[doc(alias = "outbox_messages")]
    pub parcels: Vec<OutboxMessage>,
    /// As in [`LaneView`].
    pub failures: u32,
}

/// The maximum number of queue positions that one [`Reachable`] query scans.
pub const PLACES_PER_ANSWER_MAX: u64 = 256;

/// The tickets in a range of queue positions that have contact details.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reachable {
    /// The tickets, sorted by queue position.
    pub tickets: Vec<TicketNumber>,
    /// The queue position to continue from, if there may be more.
    pub next: Option<u64>,
}

/// An order with the data needed to email its buyer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Addressee {
    /// The order.
    pub bought: BoughtView,
    /// The buyer's language.
    pub language: LanguageCode,
    /// The generation of the link to its tickets.
    pub link: u8,
}

/// An organiser's announcement to ticket holders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HolderMessage {
    /// When it was written.
    pub at: Timestamp,
    /// Its subject.
    pub subject: String,
    /// Its text.
    pub text: String,
}

/// A setting of an organisation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// Starts at 1, incremented on every change.
    pub version: u64,
    /// The stored value.
    pub value: Secret,
}

/// A page of start times of active and archived showtimes, as [`SetStart`](crate::SetStart) commands.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Starts {
    /// The last event of the directory.
    pub sequence: Sequence,
    /// The start times, sorted by showtime id.
    pub starts: Vec<crate::SetStart>,
    /// The cursor for the next page, if any. It may be set even if this page is empty.
    pub next: Option<ShowtimeId>,
}
