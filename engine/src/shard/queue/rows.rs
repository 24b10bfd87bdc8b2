//! Serialises a queue to storage rows and loads it from them.

use super::gaps::Gaps;
use super::presence::Reports;
use super::ticket::Flag;
use super::ticket_pages::{self, TicketPages};
use super::{PAGE_LEN, Queue};
use crate::TicketNumber;
use crate::draw::Shuffle;
use crate::group_state::TICKETS_MAX;
use crate::row::{CorruptRow, Row, row_value};
use crate::storage::schema::{KeyPrefix, Schema, TableDef, table};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The tables of a queue. The showtime stores the queue's head.
pub(crate) const TABLES: Schema<Queue> = Schema(&[
    TICKETS,
    table!(0x21, segments),
    table!(0x22, roots),
    table!(0x23, dirty: calls_dirty, value: Queue::calls_row, load: Queue::load_calls),
    table!(0x24, dirty: attendance_dirty, value: Queue::attendance_row, load: Queue::load_attendance),
    table!(0x25, presence.last_seen),
    table!(0x26, returned.tickets),
    table!(0xeb, returned.preferred),
]);

/// Pages of queue tickets, which outlive their showtime during a purge.
pub(crate) const TICKETS: TableDef<Queue> = TableDef {
    id: ticket_pages::TABLE,
    write_all: |queue, prefix, rows| queue.pages.write_all(showtime_of(prefix), rows),
    write_dirty: |queue, prefix, rows| {
        for page in std::mem::take(&mut queue.dirty) {
            queue.pages.write_page(page as usize, showtime_of(prefix), rows);
        }
    },
    load: |queue, _, row| queue.pages.load(row),
};

fn showtime_of(prefix: KeyPrefix) -> u64 {
    prefix.showtime.expect("a queue belongs to a showtime")
}

/// Small fields stored in their own row, because the head's stored format cannot be extended.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
struct Attendance {
    reports: Reports,
    returned: u64,
    sells_openly: bool,
}

impl Queue {
    /// Takes the tickets out of a queue that is being purged. Afterwards the queue is fit only for listing its rows.
    pub(crate) fn take_tickets(&mut self) -> TicketPages {
        std::mem::take(&mut self.pages)
    }

    /// Omits the row if all fields have their defaults, as they do below level 3.
    fn attendance_row(&self) -> Option<Vec<u8>> {
        let reports = self.presence.reports.clone();
        let attendance = Attendance { reports, returned: self.returned.count, sells_openly: self.has_public_sale };
        (attendance != Attendance::default()).then(|| row_value(&attendance))
    }

    fn calls_row(&self) -> Option<Vec<u8>> {
        self.calls.as_ref().map(row_value)
    }

    fn load_calls(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.calls = Some(row.decode()?);
        Ok(())
    }

    fn load_attendance(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let Attendance { reports, returned, sells_openly } = row.decode()?;
        self.presence.reports = reports;
        self.returned.count = returned;
        self.has_public_sale = sells_openly;
        Ok(())
    }

    /// Rebuilds the derived state once the head, tickets and segments are loaded.
    pub(crate) fn finish_load(&mut self) -> Result<(), String> {
        let count = self.pages.len() as u64;
        if count != self.head.joined || count > TICKETS_MAX {
            return Err(format!("{count} tickets of {}", self.head.joined));
        }
        if self.head.cursor > self.head.joined {
            return Err("the cursor is past the last ticket".into());
        }
        if self.head.entrants > self.head.joined {
            return Err("there are more entrants than tickets".into());
        }
        self.index.clear(count as usize);
        let mut earlier = Vec::new();
        for number in 1..=count {
            let user = self.owner(TicketNumber(number)).ok_or("a ticket is missing")?;
            earlier.extend(self.put_index(number as u32, user));
        }
        let cursor = self.head.cursor;
        let mut gaps = Gaps::default();
        let mut unplaced = BTreeSet::new();
        for (number, ticket) in self.tickets().filter(|(_, ticket)| ticket.flag() == Flag::Left) {
            match ticket.detail() {
                0 => drop(unplaced.insert(number.0)),
                place if place > cursor => gaps.insert(place),
                _ => {}
            };
        }
        self.gaps = gaps;
        self.unplaced = unplaced;
        self.shuffle = self.head.draw.as_ref().map(|drawn| Shuffle::new(drawn.seed, self.head.entrants));
        if !self.head.frontier.is_consistent() || self.roots.len() != self.head.frontier.count() / PAGE_LEN as u64 {
            return Err("the tree over the entrants is not sound".into());
        }
        for page in 0..self.roots.len() {
            let root = *self.roots.get(page).ok_or("a root over a page of entrants is missing")?;
            self.update_upper_roots(page, root);
        }
        self.check_structure()?;
        self.check_calls()?;
        self.load_returned()?;
        self.load_presence()?;
        self.check_preferred()?;
        let replaced = self.returned.preferred.keys().filter_map(|&user| self.latest_ticket_of(user));
        let counts = |number| self.owner(number).and_then(|user| self.ticket_of(user)) == Some(number);
        if let Some(live) = earlier.into_iter().chain(replaced).find(|&it| !self.standing(it).is_over() && !counts(it))
        {
            return Err(format!("the owner of ticket {live} has two"));
        }
        self.head_dirty = false;
        self.dirty.clear();
        Ok(())
    }
}
