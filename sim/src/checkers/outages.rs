//! Buyers' deadlines are suspended while a group has no leader. Checkers that replay the log use this module to
//! validate expiry times.

use vestibule_engine::{Event, EventRecord, GroupId, Millis, ShowtimeId, Timestamp};

/// A leader processes a deadline within this time. A later expiry implies that a new leader processed it after an
/// outage.
const LATE_MAX: Millis = Millis(5_000);

/// A shift of deadlines recorded in the log.
#[derive(Debug, Clone, Copy)]
pub(super) struct DeadlineShift {
    group: GroupId,
    /// If set, only this showtime's deadlines shift.
    only: Option<ShowtimeId>,
    by: Millis,
    earliest: Timestamp,
}

impl DeadlineShift {
    /// The shift that an event of this group records, if any.
    pub(super) fn of(group: GroupId, record: &EventRecord) -> Option<Self> {
        match record.event {
            Event::DeadlinesMoved { by, earliest } => Some(Self { group, only: record.showtime, by, earliest }),
            _ => None,
        }
    }

    /// Whether the shift applies to this showtime.
    pub(super) fn concerns(&self, showtime: ShowtimeId) -> bool {
        self.only.map_or(showtime.group() == self.group, |only| only == showtime)
    }

    /// Whether the shift compensates for the time that a queue was closed.
    pub(super) fn is_reopening(&self) -> bool {
        self.only.is_some() && self.by.0 > 0
    }

    /// Applies the shift to a deadline.
    pub(super) fn deadline(&self, at: Timestamp) -> Timestamp {
        (at + self.by).max(self.earliest)
    }
}

/// Fails if an expiry came before its deadline, or so late that the deadline must have passed during an outage.
pub(super) fn check_end(until: Timestamp, at: Timestamp) -> Result<(), String> {
    if at < until {
        return Err(format!("the expiry at {at:?} came before the deadline {until:?}"));
    }
    if at.0 - until.0 >= LATE_MAX.0 {
        return Err(format!(
            "the deadline {until:?} was not extended for a leader outage, causing an expiry at {at:?}"
        ));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_expiry_during_outage() {
        let check = |at| check_end(Timestamp(10_000), Timestamp(at));
        check(10_000).expect("expiry at the deadline is allowed");
        check(14_999).expect("expiry just after an election is allowed");
        check(9_999).expect_err("expiry before the deadline must fail");
        check(15_000).expect_err("an outage must not cause an expiry");
    }
}
