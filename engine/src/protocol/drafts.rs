//! Drafts: showtimes that an organisation plans and has not put on sale.

use crate::{
    EventDetails, EventId, Money, OrganisationId, Sale, ScheduleShowtime, ShowtimeId, Timestamp, UserId, VenueId,
};
use serde::{Deserialize, Serialize};

/// Creates or replaces the draft of a showtime that is not on sale yet. Returns
/// [`Outcome::DraftStored`](crate::Outcome::DraftStored).
///
/// A retry may carry a different version, because the first attempt incremented it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutDraft {
    /// The user who sends the command.
    pub by: UserId,
    /// The draft's owner.
    pub organisation: OrganisationId,
    /// The draft to replace. `None` creates a draft, whose id later becomes the showtime id.
    pub draft: Option<ShowtimeId>,
    /// The version that the caller read, 0 for a new draft; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The existing event to which the showtime is added. `None` if the draft also plans a new event.
    pub event: Option<EventId>,
    /// The plan, 1 to 65,536 bytes, in the gateway's format. The engine does not read it.
    pub plan: String,
}

/// Like [`PutDraft`], and says how much the draft adds to its group's coming demand. Needs level 7.
///
/// The idempotency check compares only `draft`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutDraftWithDemand {
    /// The draft.
    pub draft: PutDraft,
    /// The organiser's estimate: see [`GetExpectedBuyers`](crate::GetExpectedBuyers).
    pub expected_buyers: Option<u64>,
    /// The chosen venue. One that does not exist has no places.
    pub venue: Option<VenueId>,
}

/// One date of a planned event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedDate {
    /// The start time.
    pub starts_at: Timestamp,
    /// The settings of its sale.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret).
    pub draw_secret: [u8; 32],
}

/// Atomically schedules all showtimes of a draft, and creates the event if it is new. The draft is removed, and the
/// first showtime takes the draft's id. The showtimes are then provisioned as after [`ScheduleShowtime`]. Returns
/// [`Outcome::DraftPublished`](crate::Outcome::DraftPublished).
///
/// The idempotency check compares only the draft id, because a retry generates new secrets. The first attempt's values
/// are kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublishDraft {
    /// The user who sends the command.
    pub by: UserId,
    /// The draft.
    pub draft: ShowtimeId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The public details of the new event, if the draft does not refer to an existing one.
    pub event: Option<EventDetails>,
    /// The venue, which must belong to the draft's organisation.
    pub venue: VenueId,
    /// The version of the venue's seat map that the prices are for; `None` skips the check.
    pub seat_map_version: Option<u32>,
    /// One price per category of the venue's seat map.
    pub prices: Vec<Money>,
    /// The dates to schedule, 1 to 100.
    pub dates: Vec<PlannedDate>,
}

/// Schedules showtimes that reserve wheelchair spaces and companion seats until `hours` before the start: see
/// [`KeepAccessible`](crate::KeepAccessible). The directory stores `hours` until the showtime is active, so another
/// gateway can finish provisioning if the first one fails. Returns the outcome of `planned`.
///
/// The idempotency check compares only `planned`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleAccessible {
    /// How many hours before the start the reservation ends, at most 8,760.
    pub hours: u32,
    /// The scheduling command.
    pub planned: Planned,
}

/// A command that schedules showtimes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Planned {
    /// One showtime.
    Showtime(ScheduleShowtime),
    /// The showtimes of a draft.
    Draft(PublishDraft),
}

/// Schedules showtimes with an overlap check. Other showtimes that start less than an hour earlier or later at the
/// venue must be listed, or the command is refused with [`Refusal::VenueTaken`](crate::Refusal::VenueTaken). Returns
/// the outcome of `planned`. Sent on its own, `planned` conflicts only with the same event at the same time.
///
/// The idempotency check compares `planned` and the listed showtimes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleOverlapping {
    /// Overlapping showtimes that still take place.
    pub beside: Vec<ShowtimeId>,
    /// Showtimes to replace: each is archived, and the new showtime at that time becomes its successor. Only active
    /// showtimes with the venue's current layout can be replaced. Their groups are not notified, so the gateway that
    /// provisions the successor must end their sales first.
    pub replaced: Vec<ShowtimeId>,
    /// Whether all overlapping showtimes must be listed, or only those of the same event at the same time.
    pub names_all: bool,
    /// The showtime to copy, if it has the same layout. The gateway that provisions the copies blocks the same seats.
    pub original: Option<ShowtimeId>,
    /// See [`ScheduleAccessible::hours`].
    pub hours: Option<u32>,
    /// Whether each showtime needs a dedicated group. The group with the fewest upcoming showtimes is then
    /// [reserved](crate::KeepGroup) for it. A draft in a different group gets a new id. From level 7, a replacement stays in
    /// its predecessor's group unless it is [relocated](mark_as_relocated), and is dedicated only if the predecessor was.
    pub is_hot: bool,
    /// The scheduling command.
    pub planned: Planned,
}

/// In the draw secret of a relocated showtime, this marker follows 16 random bytes and precedes the former id.
const RELOCATION_MARKER: [u8; 8] = *b"formerly";

/// Stores the former id in the draw secret of a showtime that moves to another group before it has buyers. The directory
/// thus records it atomically with the replacement. The secret keeps 128 random bits.
pub fn mark_as_relocated(mut secret: [u8; 32], former: ShowtimeId) -> [u8; 32] {
    secret[16..24].copy_from_slice(&RELOCATION_MARKER);
    secret[24..].copy_from_slice(&former.0.to_be_bytes());
    secret
}

/// The id that the showtime with this draw secret had before its last relocation.
pub fn relocated_from(secret: &[u8; 32]) -> Option<ShowtimeId> {
    let former = secret[16..].strip_prefix(&RELOCATION_MARKER[..])?;
    Some(ShowtimeId(u64::from_be_bytes(former.try_into().ok()?)))
}

/// Deletes a draft.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropDraft {
    /// The user who sends the command.
    pub by: UserId,
    /// The draft.
    pub draft: ShowtimeId,
}

/// A planned showtime that is not on sale yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DraftRecord {
    /// The id that its showtime will have.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The existing event to which the showtime is added. `None` if the draft also plans a new event.
    pub event: Option<EventId>,
    /// The plan, in the gateway's format.
    pub plan: String,
    /// When it was last stored.
    pub changed_at: Timestamp,
    /// Starts at 1, incremented on every save.
    pub version: u64,
}
