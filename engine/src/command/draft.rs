//! Drafts: showtimes that an organisation plans and has not put on sale.

use crate::{
    EventDetails, EventId, Money, OrganisationId, Sale, ScheduleShowtime, ShowtimeId, Timestamp, UserId, VenueId,
};
use serde::{Deserialize, Serialize};

/// Stores the plan of a showtime that is not on sale yet, in place of the last one. Answers
/// [`Outcome::DraftStored`](crate::Outcome::DraftStored).
///
/// A retry may carry another version, because the first attempt has changed it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutDraft {
    /// The user who sends the command.
    pub by: UserId,
    /// Whose draft.
    pub organisation: OrganisationId,
    /// Which draft. `None` makes a new one, under the id that its showtime will have.
    pub draft: Option<ShowtimeId>,
    /// The version that the caller read, 0 for a new draft; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The event that gets another showtime. `None` if the event itself is part of the plan.
    pub event: Option<EventId>,
    /// The plan, 1 to 65,536 bytes, in the gateway's format. The engine does not read it.
    pub plan: String,
}

/// One date of a planned event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedDate {
    /// When the curtain rises.
    pub starts_at: Timestamp,
    /// The settings of its sale.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret).
    pub draw_secret: [u8; 32],
}

/// Schedules all showtimes of a draft at once, and makes its event if the draft plans one. The draft is removed, and
/// the first showtime takes its id. From then on the showtimes are like those of
/// [`ScheduleShowtime`]. Answers [`Outcome::DraftPublished`](crate::Outcome::DraftPublished).
///
/// Only the draft's id must be the same in a retry: secrets are drawn anew, and the plan of the first attempt counts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublishDraft {
    /// The user who sends the command.
    pub by: UserId,
    /// Which draft.
    pub draft: ShowtimeId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The public details of the event, if the draft names none.
    pub event: Option<EventDetails>,
    /// In which venue, of the same organisation.
    pub venue: VenueId,
    /// The version of the venue's seat map that the prices are for; `None` skips the check.
    pub seat_map_version: Option<u32>,
    /// One price per category of the venue's seat map.
    pub prices: Vec<Money>,
    /// 1 to 100.
    pub dates: Vec<PlannedDate>,
}

/// Schedules showtimes that keep their wheelchair spaces and companion seats for buyers who need them until
/// so many hours before the start: see [`KeepAccessible`](crate::KeepAccessible). The directory remembers
/// the hours until the showtime is active, so another gateway can finish the job if the first one fails.
/// Answers as the planned command does.
///
/// A retry is compared by its planned command alone.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleAccessible {
    /// At most 8,760.
    pub hours: u32,
    /// What is scheduled.
    pub planned: Planned,
}

/// What can be scheduled.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Planned {
    /// One showtime.
    Showtime(ScheduleShowtime),
    /// The showtimes of a draft.
    Draft(PublishDraft),
}

/// Schedules showtimes, and names the others that begin less than an hour before or after them in their venue. If one is
/// not named, it is refused with [`Refusal::VenueTaken`](crate::Refusal::VenueTaken). Answers as the planned command
/// does, which alone is refused only for the same event at the same moment.
///
/// A retry is compared by its planned command and the showtimes that it names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleOverlapping {
    /// Showtimes that take place as well.
    pub beside: Vec<ShowtimeId>,
    /// Showtimes that are replaced: they are archived, and the new one at their time is their successor. Only an active
    /// one that was scheduled with the venue's current layout can be replaced. Their groups know nothing of it: whoever
    /// sets up the successor ends their sales first.
    pub replaced: Vec<ShowtimeId>,
    /// Whether all others at that time have to be named. If not, only the same event at the same moment.
    pub names_all: bool,
    /// The showtime of which they are copies, if it has the same layout. Whoever sets them up keeps back what it keeps back.
    pub original: Option<ShowtimeId>,
    /// See [`ScheduleAccessible::hours`].
    pub hours: Option<u32>,
    /// Whether each is to have a group for itself. It gets the one with the fewest shows to come, which is then
    /// [kept](crate::KeepGroup) for it. A draft that is in another group gets another id for that.
    pub is_hot: bool,
    /// What is scheduled.
    pub planned: Planned,
}

/// Deletes a draft.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DropDraft {
    /// The user who sends the command.
    pub by: UserId,
    /// Which one.
    pub draft: ShowtimeId,
}
