//! Jobs: the stored intent of a change that needs several commands. All commands need level 5.
//! `docs/engine/jobs.md` has the rules.

use crate::{
    MoveShowtime, MoveShowtimeFrom, OrganisationId, PublishDraft, PutSetting, RecordTransfer, ScheduleAccessible,
    ScheduleOverlapping, ScheduleShowtime, ShowtimeId, Timestamp,
};
use serde::{Deserialize, Serialize};

/// An unfinished job.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    /// The owner.
    pub organisation: OrganisationId,
    /// Later jobs have higher numbers. They derive from log time, so this also holds across a restore.
    pub number: u64,
    /// When it was stored.
    pub begun_at: Timestamp,
    /// The showtimes that its first command created or moved, and those of [`JobOption::Showtime`].
    pub showtimes: Vec<ShowtimeId>,
    /// What remains to be done. Only gateways read it.
    pub payload: String,
    /// See [`JobOption::Exclusive`].
    pub is_exclusive: bool,
}

/// Applies a first command and, unless that is refused, stores a job. Returns the first command's outcome or, without
/// one, [`Outcome::Stored`](crate::Outcome::Stored) with the job's number.
///
/// A retry is recognised by the first command alone, because it may compute another payload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginJob {
    /// The owner.
    pub organisation: OrganisationId,
    /// The change in the directory.
    pub first: Option<FirstCommand>,
    /// At most 32 KiB, without personal data.
    pub payload: String,
    /// At most 1,000 options.
    pub options: Vec<JobOption>,
}

impl BeginJob {
    /// The value of the first [`JobOption::ExpectedBuyers`].
    pub(crate) fn expected_buyers(&self) -> Option<u64> {
        self.options.iter().find_map(|option| match *option {
            JobOption::ExpectedBuyers(buyers) => Some(buyers),
            _ => None,
        })
    }
}

/// A command that can begin a job. A separate list keeps commands from nesting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FirstCommand {
    /// See [`ScheduleShowtime`].
    ScheduleShowtime(ScheduleShowtime),
    /// See [`PublishDraft`].
    PublishDraft(PublishDraft),
    /// See [`ScheduleAccessible`].
    ScheduleAccessible(ScheduleAccessible),
    /// See [`ScheduleOverlapping`].
    ScheduleOverlapping(ScheduleOverlapping),
    /// See [`MoveShowtime`].
    MoveShowtime(MoveShowtime),
    /// See [`MoveShowtimeFrom`].
    MoveShowtimeFrom(MoveShowtimeFrom),
    /// See [`PutSetting`].
    PutSetting(PutSetting),
    /// See [`UpdateEvent`](crate::UpdateEvent).
    UpdateEvent(crate::UpdateEvent),
    /// See [`AmendVenue`](crate::AmendVenue).
    AmendVenue(crate::AmendVenue),
    /// See [`ChangeProfile`](crate::ChangeProfile).
    ChangeProfile(crate::ChangeProfile),
    /// See [`UpdateVenue`](crate::UpdateVenue). The job's active showtimes at that venue get its new seat map version.
    UpdateVenue(crate::UpdateVenue),
    /// See [`CreateTour`](crate::CreateTour). The job's showtime is the tour's first round.
    CreateTour(crate::CreateTour),
    /// See [`ScheduleInTour`](crate::ScheduleInTour).
    ScheduleInTour(Box<crate::ScheduleInTour>),
    /// See [`AmendProfile`](crate::AmendProfile).
    AmendProfile(crate::AmendProfile),
}

impl FirstCommand {
    pub(crate) const fn is_for_tour(&self) -> bool {
        matches!(self, Self::CreateTour(_) | Self::ScheduleInTour(_))
    }

    /// The move, if this command reschedules a showtime.
    pub(crate) const fn as_move(&self) -> Option<&MoveShowtime> {
        match self {
            Self::MoveShowtime(to) | Self::MoveShowtimeFrom(MoveShowtimeFrom { to, .. }) => Some(to),
            _ => None,
        }
    }
}

/// An option of [`BeginJob`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum JobOption {
    /// The job changes this showtime. If the first command is a move, a replaced showtime moves along.
    Showtime(ShowtimeId),
    /// The job is refused with `InUse` while the organisation has another exclusive one.
    Exclusive,
    /// Sets when one of the organisation's API keys expires, unless it has expired or was revoked.
    KeyExpiry(u64, Timestamp),
    /// Like `Showtime`, and corrects its start from the first time to the second without recording a move. The first command must
    /// change its venue, because only that event makes gateways read the catalogue again.
    CorrectedStart(ShowtimeId, Timestamp, Timestamp),
    /// Like `Showtime`, and gives it its venue's plan, if that still has this version. Needs level 6.
    CurrentPlan(ShowtimeId, u32),
    /// The organiser's estimate for each showtime that the first command creates or moves, or for its tour: see
    /// [`GetExpectedBuyers`](crate::GetExpectedBuyers). Needs level 7.
    ExpectedBuyers(u64),
}

/// Deletes a job. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FinishJob {
    /// The owner.
    pub organisation: OrganisationId,
    /// The job's number.
    pub job: u64,
}

/// [`RecordTransfer`] within an exclusive job, whose number is a fencing token. It is refused with `VersionMismatch`
/// after [`FenceBookings`] for this job or a later one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookStatementLine {
    /// The job's owner.
    pub organisation: OrganisationId,
    /// The job's number.
    pub job: u64,
    /// The transfer, by which alone a retry is recognised.
    pub transfer: RecordTransfer,
}

/// Makes a shard refuse the late bookings of an interrupted job. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FenceBookings {
    /// The job's owner.
    pub organisation: OrganisationId,
    /// The job's number.
    pub job: u64,
}
