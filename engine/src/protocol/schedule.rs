//! The directory's record of a showtime: scheduling, rescheduling and archiving.

use crate::{
    EventId, Money, OrganisationId, Sale, ShowtimeId, ShowtimeState, Timestamp, UserId, VenueDetails, VenueId,
};
use serde::{Deserialize, Serialize};

/// Schedules a showtime. The directory assigns an id and picks the group with the fewest unarchived showtimes, skipping
/// groups that have 10,000 showtimes in total. Groups set aside for high-demand sales are a last resort. The showtime
/// is then created in the chosen group and activated in the directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleShowtime {
    /// The user who sends the command.
    pub by: UserId,
    /// The event.
    pub event: EventId,
    /// The venue, which must belong to the event's organisation.
    pub venue: VenueId,
    /// The version of the venue's seat map that the prices are for; `None` skips the check. A retry may name another
    /// version.
    pub seat_map_version: Option<u32>,
    /// The start time.
    pub starts_at: Timestamp,
    /// One price per category of the venue's seat map, see [`CreateShowtime::prices`](crate::CreateShowtime::prices).
    pub prices: Vec<Money>,
    /// The settings of the sale.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret). A retry may carry another secret; the
    /// first one stays.
    pub draw_secret: [u8; 32],
}

/// Marks a showtime as active once its group serves it. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActivateShowtime {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
}

/// Archives a past showtime, so that it no longer counts towards its group's load. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchiveShowtime {
    /// The showtime. It must be active.
    pub showtime: ShowtimeId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
}

/// Reschedules a showtime. Holds, orders and queue positions are unchanged. Returns
/// [`Outcome::ShowtimeStored`](crate::Outcome::ShowtimeStored).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveShowtime {
    /// The user who sends the command.
    pub by: UserId,
    /// The showtime. It must be active.
    pub showtime: ShowtimeId,
    /// The new start time.
    pub starts_at: Timestamp,
    /// The reason shown to buyers: at most 200 characters.
    pub reason: String,
    /// Whether the showtime may overlap another at the same venue.
    pub may_overlap: bool,
}

/// Like [`MoveShowtime`], but only from the expected start time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveShowtimeFrom {
    /// The start time that the sender read, in whole Unix seconds; `None` skips the check.
    pub expected_start_secs: Option<u64>,
    /// The move.
    pub to: MoveShowtime,
}

/// A showtime in the directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeRecord {
    /// The showtime id, which encodes the group.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The event.
    pub event: EventId,
    /// The venue.
    pub venue: VenueId,
    /// The version of the venue's seat map it was scheduled with.
    pub seat_map_version: u32,
    /// The start time.
    pub starts_at: Timestamp,
    /// One price per category of the seat map.
    pub prices: Vec<Money>,
    /// The initial sale settings. The showtime's group has the current settings.
    pub sale: Sale,
    /// The draw secret. Until the queue opens, it must be disclosed only to the showtime's group.
    pub draw_secret: [u8; 32],
    /// Its state.
    pub state: ShowtimeState,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

/// When and where a showtime takes place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeSchedule {
    /// The start time.
    pub starts_at: Timestamp,
    /// Set if the showtime was rescheduled.
    pub moved: Option<Move>,
    /// Its venue.
    pub venue: VenueDetails,
}

/// The rescheduling of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Move {
    /// The original start time or, if the showtime was moved back to that, the interim start time.
    pub from: Timestamp,
    /// When the last change was made.
    pub at: Timestamp,
    /// The last reason that the organiser gave. It may be empty.
    pub reason: String,
    /// The start before the last change.
    pub before: Timestamp,
}
