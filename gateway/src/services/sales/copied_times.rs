//! What a copy remembers of its original's times, and how far they move.

use super::timetable::Timetable;
use crate::common::time_zones;
use crate::services::context::jobs::SaleShift;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use vestibule_engine::{Sale, Timestamp};

impl SaleShift {
    /// By as many days as lie between two starts.
    pub(super) fn by_days(from: Timestamp, to: Timestamp, zone: &TimeZone) -> Self {
        let days = time_zones::local(from, zone).zip(time_zones::local(to, zone));
        let same_time = days.and_then(|(from, to)| time_zones::instant(to.date().to_datetime(from.time()), zone));
        Self { from, to: same_time.unwrap_or(to) }
    }

    pub(super) fn apply(self, at: Timestamp, zone: &TimeZone) -> Timestamp {
        if self.from == self.to {
            return at;
        }
        time_zones::shift(at, (self.from, zone), (self.to, zone)).unwrap_or(at)
    }
}

/// The times of an original that decide how far its copy's times move.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Anchors {
    pub(super) starts_at: Timestamp,
    pub(super) opens_at: Option<Timestamp>,
    pub(super) last_phase_at: Option<Timestamp>,
}

impl Anchors {
    pub(super) fn of(original: &Timetable) -> Self {
        let last_phase_at = original.phases.last().map(|it| it.starts_at);
        Self { starts_at: original.starts_at, opens_at: original.opens_at, last_phase_at }
    }
}

/// What a draft remembers of the sale that it was copied from. It is stored as JSON, so no field may be renamed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CopiedTimes {
    pub(super) anchors: Anchors,
    /// The original's sale if it had not opened, until the copy has a date.
    pub(super) unopened: Option<Sale>,
    pub(super) type_ends: Vec<TypeEnd>,
}

/// The end of a ticket type. It moves only while the draft has the value that it was last given.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TypeEnd {
    pub(super) original: Timestamp,
    pub(super) given: Timestamp,
}
