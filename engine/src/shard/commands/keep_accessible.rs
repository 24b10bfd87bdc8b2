//! `KeepAccessible`: sets how long wheelchair spaces and companion seats are reserved for buyers who need them.

use crate::shard::Shard;
use crate::{KeepAccessible, Outcome, Refusal};

/// The maximum reservation period: one year.
const HOURS_MAX: u32 = 8_760;

/// Refuses more hours than allowed.
pub(crate) fn check_accessible_hours(hours: u32) -> Result<(), Refusal> {
    if hours <= HOURS_MAX {
        return Ok(());
    }
    let reason = format!("{hours} is not between 0 and {HOURS_MAX}");
    Err(Refusal::out_of_bounds("accessibleOpensHours", reason))
}

impl Shard {
    pub(crate) fn keep_accessible(&mut self, args: &KeepAccessible) -> Result<Outcome, Refusal> {
        args.hours.map_or(Ok(()), check_accessible_hours)?;
        self.showtime(args.showtime)?;

        self.showtime_mut(args.showtime).set_accessible_hours(args.hours);
        Ok(Outcome::Done)
    }
}
