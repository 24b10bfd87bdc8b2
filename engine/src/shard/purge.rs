//! Temporary showtimes, which are the runs of rooms and rehearsals: their deadlines and `PurgeShowtime`.
//!
//! Once it has no orders or holds, a purge removes the showtime with all its rows except the pages of queue tickets.
//! Those can be many, so later steps delete them. Counters never go back, and the showtime's events age out.

use super::Shard;
use super::deadlines::Due;
use super::queue::TicketPages;
use super::showtime::Showtime;
use crate::row::{CorruptRow, Row, RowWriter};
use crate::shard::showtime::Temporary;
use crate::storage::stored_map::StoredMap;
use crate::{Millis, Outcome, PurgeShowtime, Refusal, ShowtimeId, Timestamp};
use std::collections::BTreeMap;

/// The time between two steps.
const STEP_PAUSE: Millis = Millis(20);

/// The unfinished purges.
#[derive(Debug, Default)]
pub(super) struct Purges {
    pub(super) step_at: StoredMap<[u64; 1], Timestamp>,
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

    /// Writes the remaining tickets, which stay in the table of their queue.
    pub(super) fn write_all(&self, rows: &mut RowWriter) {
        self.tickets.iter().for_each(|(id, pages)| pages.write_all(id.0, rows));
    }

    /// Call this before writing the showtimes, since a purged showtime may have been created again.
    pub(super) fn write_dirty(&mut self, rows: &mut RowWriter) {
        rows.0.merge(std::mem::take(&mut self.changed).0);
    }

    /// Loads a page of tickets whose showtime is missing. [`Shard::audit_purges`] requires a purge for it.
    pub(super) fn load_tickets(&mut self, id: ShowtimeId, row: &Row) -> Result<(), CorruptRow> {
        self.tickets.entry(id).or_default().load(row)
    }
}

impl Shard {
    /// A permanent showtime that is not a tour's round.
    pub(super) fn seated_showtime(&self, id: ShowtimeId) -> Result<&Showtime, Refusal> {
        if id.is_round() { Err(Refusal::NoSuchShowtime) } else { self.permanent_showtime(id) }
    }

    /// A permanent showtime, as opposed to a room's run or a rehearsal.
    pub(super) fn permanent_showtime(&self, id: ShowtimeId) -> Result<&Showtime, Refusal> {
        self.showtimes.get(&id).filter(|showtime| showtime.temporary.as_ref().is_none()).ok_or(Refusal::NoSuchShowtime)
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
            && (self.purge_first_date(id) || self.delete_orders_and_holds(id))
        {
            return self.schedule_purge(id, None, Temporary { purge_at: self.state.now + STEP_PAUSE, ..settings });
        }
        if let Some(mut showtime) = self.showtimes.remove(id) {
            self.discard_showtime(&mut showtime);
        }
        let Purges { step_at, tickets, changed } = &mut self.purges;
        let pages = tickets.entry(id).or_default();
        if pages.remove_last(self.state.bounds.purged_pages_per_step, id.0, changed) {
            step_at.insert([id.0], self.state.now + STEP_PAUSE);
            self.deadlines.insert(self.state.now + STEP_PAUSE, Due::Purge(id));
        } else {
            step_at.remove([id.0]);
            tickets.remove(&id);
        }
    }

    /// Runs one step of the purge of a date, if this is the round of a rehearsed tour that still has one.
    fn purge_first_date(&mut self, round: ShowtimeId) -> bool {
        let date = self.tour_of_round(round).and_then(|_| self.sales_of_queue(round).next());
        date.map(|date| date.id).is_some_and(|showtime| self.purge_showtime(&PurgeShowtime { showtime }).is_ok())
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
        if let Some(tour) = self.tour_of_round(id) {
            self.purge_review(tour);
            self.purge_exclusions(tour);
            self.place_history.purge(id);
            self.tours.all.remove(tour);
        }
        self.schedule_calling_round(id);
        // The stored pages of tickets must be current, since they outlive the other rows.
        showtime.write_dirty(&mut self.purges.changed);
        self.purges.tickets.insert(id, showtime.queue.take_tickets());
        let mut others = RowWriter::default();
        showtime.write_all(&mut others);
        others.into_rows().into_iter().for_each(|row| self.purges.changed.remove(row.key));
    }
}
