//! The reservation period for wheelchair spaces, stored until a showtime's shard has received it.

use super::Directory;
use crate::{Outcome, ShowtimeId, ShowtimeRecord};

/// The showtimes that a command has scheduled.
pub(super) fn scheduled_showtimes(outcome: &Outcome) -> &[ShowtimeRecord] {
    match outcome {
        Outcome::ShowtimeStored { showtime } => std::slice::from_ref(showtime),
        Outcome::DraftPublished { showtimes } => showtimes,
        _ => &[],
    }
}

impl Directory {
    /// Stores the reservation period of newly scheduled showtimes.
    pub(super) fn record_accessible_hours(&mut self, outcome: &Outcome, hours: u32) {
        for record in scheduled_showtimes(outcome) {
            self.accessible_hours.insert(record.showtime, hours);
        }
    }

    /// Removes the reservation period of an active showtime, whose shard now stores it.
    pub(super) fn remove_accessible_hours(&mut self, showtime: ShowtimeId) {
        self.accessible_hours.remove(showtime);
    }
}
