//! Temporary showtimes, which are the runs of rooms and rehearsals: `PutRoomRun` and `PurgeShowtime`.
//!
//! Once it has no orders or holds, a purge removes the showtime with all its rows except the pages of queue tickets.
//! Those can be many, so later steps delete them. Counters never go back, and the showtime's events age out.

use super::Shard;
use super::deadlines::Due;
use super::queue::TicketPages;
use super::showtime::Showtime;
use super::showtime::rows::TABLE_TICKETS;
use crate::command::check_idle_timeout;
use crate::group_state::Events;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::stored_map::StoredMap;
use crate::{Millis, Outcome, PurgeShowtime, PutRoomRun, Refusal, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// When the next step of each unfinished purge is due.
pub(super) const TABLE_PURGES: u8 = 0x73;

/// The time between two steps.
const STEP_PAUSE: Millis = Millis(20);

/// The settings that make a showtime temporary.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Temporary {
    pub(super) idle_timeout: Option<Millis>,
    pub(super) purge_at: Timestamp,
}

/// The unfinished purges.
#[derive(Debug, Default)]
pub(super) struct Purges {
    step_at: StoredMap<1, Timestamp>,
    tickets: BTreeMap<ShowtimeId, TicketPages>,
    /// The rows that purges have changed since the last drain.
    changed: RowWriter,
}

impl Purges {
    pub(super) fn contains(&self, id: ShowtimeId) -> bool {
        self.tickets.contains_key(&id)
    }

    pub(super) fn deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.step_at.iter().map(|(&[id], &at)| (at, Due::Purge(ShowtimeId(id))))
    }

    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.step_at.write_all(TABLE_PURGES, rows);
        self.tickets.iter().for_each(|(id, pages)| pages.write_all(TABLE_TICKETS, id.0, rows));
    }

    /// Call this before writing the showtimes, since a purged showtime may have been created again.
    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        self.step_at.write_dirty(TABLE_PURGES, rows);
        rows.0.merge(std::mem::take(&mut self.changed).0);
    }

    pub(super) fn load(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.step_at.load(row)
    }

    /// Loads a page of tickets whose showtime is missing. [`Shard::audit_purges`] requires a purge for it.
    pub(super) fn load_tickets(&mut self, id: ShowtimeId, page: u64, row: &Row) -> Result<(), CorruptRow> {
        self.tickets.entry(id).or_default().load(page, row)
    }
}

impl Shard {
    /// A permanent showtime, as opposed to a room's run or a rehearsal.
    pub(super) fn seated_showtime(&self, id: ShowtimeId) -> Result<&Showtime, Refusal> {
        self.showtimes.get(&id).filter(|showtime| showtime.temporary.as_ref().is_none()).ok_or(Refusal::NoSuchShowtime)
    }

    pub(super) fn put_room_run(&mut self, args: &PutRoomRun, events: &mut Events) -> Result<Outcome, Refusal> {
        let PutRoomRun { showtime: id, idle_timeout, purge_at, .. } = *args;
        check_idle_timeout(idle_timeout)?;
        args.sale.validate_for_room()?;
        if purge_at <= self.state.now {
            return Err(Refusal::out_of_bounds("closesAt", "the run has ended"));
        }
        let before = match self.showtimes.get(&id).map(|known| (known.temporary.get(), known.organisation())) {
            Some((Some(run), organisation)) if organisation == args.organisation => Some(run.purge_at),
            Some(_) => return Err(Refusal::AlreadyExists),
            None => self.create_showtime(&args.as_showtime(), events).map(|_| None)?,
        };

        self.schedule_purge(id, before, Temporary { idle_timeout, purge_at });
        Ok(Outcome::Done)
    }

    /// Stores a temporary showtime's settings. `before` is its pending purge deadline, if it has one.
    pub(super) fn schedule_purge(&mut self, id: ShowtimeId, before: Option<Timestamp>, settings: Temporary) {
        self.showtime_mut(id).temporary.set(Some(settings));
        self.deadlines.replace(before, Some(settings.purge_at), Due::Purge(id));
    }

    pub(super) fn purge_showtime(&mut self, args: &PurgeShowtime) -> Result<Outcome, Refusal> {
        let run = self.showtime(args.showtime)?.temporary.get().ok_or(Refusal::InUse)?;

        self.deadlines.remove(run.purge_at, Due::Purge(args.showtime));
        self.purge_next_batch(args.showtime);
        Ok(Outcome::Done)
    }

    /// Runs one step of a purge. The caller has already removed the deadline.
    pub(super) fn purge_next_batch(&mut self, id: ShowtimeId) {
        if let Some(settings) = self.showtimes.get(&id).and_then(|showtime| showtime.temporary.get())
            && self.delete_orders_and_holds(id)
        {
            return self.schedule_purge(id, None, Temporary { purge_at: self.state.now + STEP_PAUSE, ..settings });
        }
        if let Some(mut showtime) = self.showtimes.remove(id) {
            self.discard_showtime(&mut showtime);
        }
        let Purges { step_at, tickets, changed } = &mut self.purges;
        let pages = tickets.entry(id).or_default();
        if pages.remove_last(self.state.bounds.purged_pages_per_step, TABLE_TICKETS, id.0, changed) {
            step_at.insert([id.0], self.state.now + STEP_PAUSE);
            self.deadlines.insert(self.state.now + STEP_PAUSE, Due::Purge(id));
        } else {
            step_at.remove([id.0]);
            tickets.remove(&id);
        }
    }

    /// Verifies that exactly the unfinished purges have tickets without a showtime.
    pub(super) fn audit_purges(&self) -> Result<(), String> {
        let Purges { step_at, tickets, .. } = &self.purges;
        let are_purged = tickets.keys().all(|id| !self.showtimes.contains_key(id));
        match are_purged && tickets.keys().map(|id| [id.0]).eq(step_at.keys().copied()) {
            true => Ok(()),
            false => Err("the tickets whose showtime is missing do not match the purges".into()),
        }
    }

    fn discard_showtime(&mut self, showtime: &mut Showtime) {
        let id = showtime.id;
        for (at, due) in showtime.deadlines().into_iter().filter(|(_, due)| *due != Due::Purge(id)) {
            self.deadlines.remove(at, due);
        }
        self.freed.remove(&id);
        self.identity.remove_showtime(id);
        // The stored pages of tickets must be current, since they outlive the other rows.
        showtime.write_dirty(&mut self.purges.changed);
        self.purges.tickets.insert(id, showtime.queue.take_tickets());
        let mut others = RowWriter::default();
        showtime.write_all(&mut others);
        others.into_rows().into_iter().for_each(|row| self.purges.changed.remove(row.key));
    }
}
