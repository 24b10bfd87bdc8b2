//! What relays and those who look after them ask.

use crate::{
    BoughtView, Lane, Lanes, LanguageCode, OutboxMessage, Secret, Sequence, DeliveryFailure, ShowtimeId, TicketNumber, Timestamp,
};
use serde::{Deserialize, Serialize};

/// What a relay needs to go on where the last one has stopped.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lease {
    /// When it ends, by log time.
    pub until: Timestamp,
    /// The last event that is dealt with.
    pub acknowledged: Sequence,
    /// Set if events were dropped that the sink had not acknowledged.
    pub gap: Option<Gap>,
    /// The first event and the name of each history of the group, the oldest first.
    pub histories: Vec<(Sequence, u64)>,
}

/// Events that a sink has missed. The relay looks at the orders instead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gap {
    /// The first of them.
    pub sequence: Sequence,
    /// None was before this.
    pub from: Timestamp,
    /// None was after this.
    pub to: Timestamp,
}

/// The sinks of a group that relays serve.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SinksView {
    /// The last event of the group.
    pub sequence: Sequence,
    /// By name.
    pub sinks: Vec<SinkView>,
}

/// How far one of them has come.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SinkView {
    /// Its name.
    pub sink: String,
    /// The last event that is dealt with.
    pub acknowledged: Sequence,
    /// When the oldest event happened that is not. Of a sink that has missed events: when the gap begins.
    pub waits_since: Option<Timestamp>,
    /// Until when a relay has it or had it.
    pub leased_until: Timestamp,
    /// How many parcels are parked.
    pub parked: u64,
    /// How many of those are tried again only when somebody asks for that.
    pub given_up: u64,
    /// When the next parked lane is due.
    pub next_at: Option<Timestamp>,
}

/// The most lanes or parcels in an answer.
pub const PARKED_PER_ANSWER_MAX: u32 = 500;

/// Which parked lanes are wanted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneFilter {
    /// Of which sink.
    pub sink: String,
    /// Which of its lanes.
    pub lanes: Lanes,
    /// Only after this one: where the last page ended.
    pub after: Option<Lane>,
    /// The most lanes to answer with; never more than [`PARKED_PER_ANSWER_MAX`].
    pub limit: u32,
}

/// A parked lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LaneView {
    /// Which.
    pub lane: Lane,
    /// How many parcels wait in it.
    pub len: u64,
    /// The first of them.
    pub first: crate::OutboxMessageId,
    /// The name of that one's event.
    pub kind: String,
    /// When that happened.
    pub since: Timestamp,
    /// How often it has failed since it is parked.
    pub failures: u32,
    /// Why, and when it is due.
    pub setback: DeliveryFailure,
}

/// The parcels at the front of a parked lane.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParkedView {
    /// In order. Empty if the lane is not parked.
    pub parcels: Vec<OutboxMessage>,
    /// As in [`LaneView`].
    pub failures: u32,
}

/// The most places that one query for [`Reachable`] looks at.
pub const PLACES_PER_ANSWER_MAX: u64 = 256;

/// Those of some places in line who have left a contact.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reachable {
    /// In order of place.
    pub tickets: Vec<TicketNumber>,
    /// The place with which to ask again, if there may be more.
    pub next: Option<u64>,
}

/// An order with all that a mail about it needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Addressee {
    /// The order.
    pub bought: BoughtView,
    /// The buyer's.
    pub language: LanguageCode,
    /// The generation of the link to its tickets.
    pub link: u8,
}

/// A message of an organiser to ticket holders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HolderMessage {
    /// When it was written.
    pub at: Timestamp,
    /// Its subject.
    pub subject: String,
    /// Its text.
    pub text: String,
}

/// A setting of a house.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// 1 at first, one more at each change.
    pub version: u64,
    /// As it was stored.
    pub value: Secret,
}

/// A page of the showtimes that are on sale or were, with what [`SetStart`](crate::SetStart) says of each.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Starts {
    /// The last event of the directory.
    pub sequence: Sequence,
    /// In order of id.
    pub starts: Vec<crate::SetStart>,
    /// Where the next page begins, if there is one. An empty page can have a next one too.
    pub next: Option<ShowtimeId>,
}
