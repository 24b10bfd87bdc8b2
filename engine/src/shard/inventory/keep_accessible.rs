//! `KeepAccessible`: sets how long wheelchair spaces and companion seats are reserved for buyers who need them.

use crate::protocol::validation::check_accessible_hours;
use crate::shard::Shard;
use crate::{KeepAccessible, Outcome, Refusal};

impl Shard {
    pub(crate) fn keep_accessible(&mut self, args: &KeepAccessible) -> Result<Outcome, Refusal> {
        args.hours.map_or(Ok(()), check_accessible_hours)?;
        self.showtime(args.showtime)?;

        self.showtime_mut(args.showtime).set_accessible_hours(args.hours);
        Ok(Outcome::Done)
    }
}
