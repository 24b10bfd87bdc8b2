//! `PutRoomRun`: creates or updates the temporary showtime behind a room.

use super::Shard;
use super::sales::create_showtime::ShowtimeKind;
use crate::group_state::Events;
use crate::protocol::rooms::check_idle_timeout;
use crate::shard::showtime::Temporary;
use crate::{Outcome, PutRoomRun, Refusal};

impl Shard {
    pub(super) fn put_room_run(&mut self, args: &PutRoomRun, events: &mut Events) -> Result<Outcome, Refusal> {
        let PutRoomRun { showtime: id, idle_timeout, purge_at, .. } = *args;
        check_idle_timeout(idle_timeout)?;
        args.sale.validate_for_room()?;
        if purge_at <= self.state.now {
            return Err(Refusal::out_of_bounds("closesAt", "the run has ended"));
        }
        if self.tour_of(id).is_some() {
            return Err(Refusal::AlreadyExists);
        }
        let before = match self.showtimes.get(&id).map(|known| (known.temporary.get(), known.organisation())) {
            Some((Some(run), organisation)) if organisation == args.organisation => Some(run.purge_at),
            Some(_) => return Err(Refusal::AlreadyExists),
            None => self.create_of_kind(ShowtimeKind::Temporary, &args.as_showtime(), events).map(|_| None)?,
        };

        self.schedule_purge(id, before, Temporary { idle_timeout, purge_at });
        Ok(Outcome::Done)
    }
}
