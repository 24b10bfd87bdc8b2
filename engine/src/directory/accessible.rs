//! The hours for which showtimes reserve their wheelchair spaces, kept until their groups have them.

use super::Directory;
use super::rows::Dirty;
use crate::{Outcome, ShowtimeId, ShowtimeRecord};

/// The showtimes that a command has scheduled.
pub(super) fn scheduled(outcome: &Outcome) -> &[ShowtimeRecord] {
    match outcome {
        Outcome::ShowtimeStored { showtime } => std::slice::from_ref(showtime),
        Outcome::DraftPublished { showtimes } => showtimes,
        _ => &[],
    }
}

impl Directory {
    /// Remembers the hours of showtimes that were scheduled now.
    pub(super) fn record_accessible_hours(&mut self, outcome: &Outcome, hours: u32) {
        for record in scheduled(outcome) {
            self.accessible_hours.insert(record.showtime, hours);
            self.dirty.insert(Dirty::AccessibleHours(record.showtime));
        }
    }

    /// Drops the hours of a showtime that is active: its group has them now.
    pub(super) fn remove_accessible_hours(&mut self, showtime: ShowtimeId) {
        if self.accessible_hours.remove(&showtime).is_some() {
            self.dirty.insert(Dirty::AccessibleHours(showtime));
        }
    }
}
