//! Model of the runs of rooms, and of their purge.

use super::{Model, ModelShowtime, bounds};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_rooms(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            ShardCommand::PutRoomRun(args) => {
                if args.idle_timeout.is_some_and(|timeout| timeout.0 < 60_000 || timeout.0 > 3_600_000) {
                    return Err(bounds("idleSeconds", "must be 60 to 3600"));
                }
                args.sale.validate_for_room()?;
                if args.purge_at <= self.now {
                    return Err(bounds("closesAt", "the run has ended"));
                }
                if !self.shows.contains_key(&args.showtime) {
                    self.create(&args.as_showtime())?;
                } else if self.runs.get(&args.showtime).is_none_or(|run| run.organisation != args.organisation) {
                    return Err(Refusal::AlreadyExists);
                }
                self.runs.insert(args.showtime, (**args).clone());
            }
            ShardCommand::PurgeShowtime(args) => {
                self.show(args.showtime)?;
                self.runs.get(&args.showtime).ok_or(Refusal::InUse)?;
                self.purge_batch(args.showtime);
            }
            _ => return Ok(None),
        }
        Ok(Some(Outcome::Done))
    }

    /// A showtime that is not a room's run.
    pub(super) fn seated_show(&self, id: ShowtimeId) -> Result<&ModelShowtime, Refusal> {
        if self.runs.contains_key(&id) { Err(Refusal::NoSuchShowtime) } else { self.show(id) }
    }

    pub(super) fn purge_batch(&mut self, id: ShowtimeId) {
        let unfinished = self.purges.remove(&id).map(|(_, left)| left);
        let tickets = unfinished.or(self.shows.remove(&id).map(|show| show.tickets.len())).unwrap();
        self.runs.remove(&id);
        self.transfers.remove(&id);
        self.people.purges.retain(|(showtime, _)| *showtime != id);
        let left = tickets.saturating_sub(self.bounds.purged_pages_per_step * 1_024);
        if left > 0 {
            self.purges.insert(id, (self.now + Millis(20), left));
        }
    }
}
