//! `KeepAccessible`: sets how long wheelchair spaces and companion seats are reserved for buyers who need them.

use crate::group_state::Events;
use crate::protocol::validation::check_accessible_hours;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::showtime::Showtime;
use crate::{KeepAccessible, Millis, Outcome, Refusal, ShowtimeId, Timestamp};

const HOUR: Millis = Millis::from_secs(60 * 60);

impl Shard {
    pub(crate) fn keep_accessible(&mut self, args: &KeepAccessible) -> Result<Outcome, Refusal> {
        args.hours.map_or(Ok(()), check_accessible_hours)?;
        self.showtime(args.showtime)?;

        self.showtime_mut(args.showtime).set_accessible_hours(args.hours);
        self.update_accessible_release(args.showtime);
        Ok(Outcome::Done)
    }

    /// Call this after the hours or the start have changed. Without a known start, no seats are reserved.
    pub(crate) fn update_accessible_release(&mut self, id: ShowtimeId) {
        if !self.state.rules().checks_supply {
            return;
        }
        let showtime = &self.showtimes[&id];
        let before = showtime.accessible_until.get();
        let terms = showtime.accessible_hours().zip(self.notifications.start_of(id));
        let release = terms.map(|(hours, start)| Timestamp(start.0.saturating_sub(u64::from(hours) * HOUR.0)));
        let after = release.filter(|at| *at > self.state.now);
        if after != before {
            self.deadlines.replace(before, after, Due::AccessibleRelease(id));
            self.set_accessible_until(id, after);
        }
    }

    /// Puts the reserved seats on general sale. The caller has already removed the deadline.
    pub(crate) fn release_accessible_seats(&mut self, id: ShowtimeId) {
        self.set_accessible_until(id, None);
    }

    fn set_accessible_until(&mut self, id: ShowtimeId, until: Option<Timestamp>) {
        self.showtime_mut(id).accessible_until.set(until);
        self.freed.insert(id);
        self.schedule_step(id);
    }

    /// A sale from before level 7 gets its deadline with the next command that changes it, so that raising the level need not
    /// decompress it.
    pub(crate) fn reserve_accessible_seats(&mut self, events: &Events) {
        let mut last = None;
        for id in events.0.iter().filter_map(|&(showtime, _)| showtime) {
            let lacks_deadline = |it: &Showtime| it.accessible_hours().is_some() && !it.reserves_accessible();
            if last.replace(id) != Some(id) && self.showtimes.get(&id).is_some_and(lacks_deadline) {
                self.update_accessible_release(id);
            }
        }
    }
}
