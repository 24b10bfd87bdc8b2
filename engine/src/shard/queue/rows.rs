//! Serialises a queue to storage rows and loads it from them.

use super::gaps::Gaps;
use super::presence::Reports;
use super::ticket::{Flag, Ticket};
use super::{PAGE_LEN, Queue};
use crate::TicketNumber;
use crate::draw::Shuffle;
use crate::group_state::TICKETS_MAX;
use crate::row::{CorruptRow, ROW_VERSION, Row, RowWriter, row_key, row_value};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The tables in which a queue is stored.
#[derive(Debug, Clone, Copy)]
pub(crate) struct QueueTables {
    pub(crate) tickets: u8,
    pub(crate) segments: u8,
    pub(crate) roots: u8,
    pub(crate) calls: u8,
    pub(crate) attendance: u8,
    pub(crate) heard: u8,
    pub(crate) returned: u8,
}

/// Small fields stored in their own row, because the head's stored format cannot be extended.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
struct Attendance {
    reports: Reports,
    returned: u64,
    sells_openly: bool,
}

fn page_row(page: &[Ticket]) -> Vec<u8> {
    let mut value = Vec::with_capacity(1 + 24 * page.len());
    value.push(ROW_VERSION);
    for ticket in page {
        value.extend_from_slice(&ticket.user);
        value.extend_from_slice(&ticket.packed.to_le_bytes());
    }
    value
}

fn write_pages(pages: &[Vec<Ticket>], table: u8, showtime: u64, rows: &mut RowWriter) {
    for (number, page) in pages.iter().enumerate() {
        rows.put(row_key(table, &[showtime, number as u64]), page_row(page));
    }
}

fn load_page(pages: &mut Vec<Vec<Ticket>>, page: u64, row: &Row) -> Result<(), CorruptRow> {
    let (tickets, rest) = row.payload()?.as_chunks::<24>();
    let before = pages.last().map_or(PAGE_LEN, Vec::len);
    if page != pages.len() as u64 || before != PAGE_LEN || tickets.len() > PAGE_LEN || !rest.is_empty() {
        return Err(row.corrupt("a page of tickets is missing, misplaced or misshapen"));
    }
    let mut loaded = Vec::with_capacity(tickets.len());
    for ticket in tickets {
        let mut user = [0; 16];
        user.copy_from_slice(&ticket[..16]);
        let packed = u64::from_le_bytes(*ticket.last_chunk().expect("8 is less than 24"));
        loaded.push(Ticket { user, packed });
    }
    pages.push(loaded);
    Ok(())
}

/// The pages of tickets that a purge has yet to delete.
#[derive(Debug, Default)]
pub(crate) struct TicketPages(Vec<Vec<Ticket>>);

impl TicketPages {
    pub(crate) fn write_all(&self, table: u8, showtime: u64, rows: &mut RowWriter) {
        write_pages(&self.0, table, showtime, rows);
    }

    pub(crate) fn load(&mut self, page: u64, row: &Row) -> Result<(), CorruptRow> {
        load_page(&mut self.0, page, row)
    }

    /// Deletes the last `count` pages and their rows. Returns whether any pages remain.
    pub(crate) fn remove_last(&mut self, count: usize, table: u8, showtime: u64, rows: &mut RowWriter) -> bool {
        let left = self.0.len().saturating_sub(count);
        (left..self.0.len()).for_each(|page| rows.remove(row_key(table, &[showtime, page as u64])));
        self.0.truncate(left);
        left > 0
    }
}

impl Queue {
    /// Takes the tickets out of a queue that is being purged. Afterwards the queue is fit only for listing its rows.
    pub(crate) fn take_tickets(&mut self) -> TicketPages {
        TicketPages(std::mem::take(&mut self.pages))
    }

    /// Writes the pages of tickets and segments; the head is written by the showtime.
    pub(crate) fn write_all(&self, tables: QueueTables, showtime: u64, rows: &mut RowWriter) {
        write_pages(&self.pages, tables.tickets, showtime, rows);
        self.segments.write_all(tables.segments, &[showtime], rows);
        self.roots.write_all(tables.roots, &[showtime], rows);
        self.write_calls(tables, showtime, rows);
        self.write_attendance(tables, showtime, rows);
        self.presence.last_seen.write_all(tables.heard, &[showtime], rows);
        self.returned.tickets.write_all(tables.returned, &[showtime], rows);
    }

    /// Omits the row if all fields have their defaults, as they do below level 3.
    fn write_attendance(&self, tables: QueueTables, showtime: u64, rows: &mut RowWriter) {
        let reports = self.presence.reports.clone();
        let attendance = Attendance { reports, returned: self.returned.count, sells_openly: self.has_public_sale };
        if attendance != Attendance::default() {
            rows.put(row_key(tables.attendance, &[showtime]), row_value(&attendance));
        }
    }

    fn write_calls(&self, tables: QueueTables, showtime: u64, rows: &mut RowWriter) {
        if let Some(calls) = &self.calls {
            rows.put(row_key(tables.calls, &[showtime]), row_value(calls));
        }
    }

    pub(crate) fn write_dirty(&mut self, tables: QueueTables, showtime: u64, rows: &mut RowWriter) {
        for page in std::mem::take(&mut self.dirty) {
            rows.put(row_key(tables.tickets, &[showtime, page]), page_row(&self.pages[page as usize]));
        }
        self.segments.write_dirty(tables.segments, &[showtime], rows);
        self.roots.write_dirty(tables.roots, &[showtime], rows);
        if std::mem::take(&mut self.calls_dirty) {
            self.write_calls(tables, showtime, rows);
        }
        if std::mem::take(&mut self.attendance_dirty) {
            self.write_attendance(tables, showtime, rows);
        }
        self.presence.last_seen.write_dirty(tables.heard, &[showtime], rows);
        self.returned.tickets.write_dirty(tables.returned, &[showtime], rows);
    }

    pub(crate) fn load_tickets(&mut self, page: u64, row: &Row) -> Result<(), CorruptRow> {
        load_page(&mut self.pages, page, row)
    }

    pub(crate) fn load_segments(&mut self, page: u64, row: &Row) -> Result<(), CorruptRow> {
        self.segments.load_page(page, row)
    }

    pub(crate) fn load_roots(&mut self, page: u64, row: &Row) -> Result<(), CorruptRow> {
        self.roots.load_page(page, row)
    }

    pub(crate) fn load_calls(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.calls = Some(row.decode()?);
        Ok(())
    }

    pub(crate) fn load_attendance(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let Attendance { reports, returned, sells_openly } = row.decode()?;
        (self.presence.reports, self.returned.count, self.has_public_sale) = (reports, returned, sells_openly);
        Ok(())
    }

    pub(crate) fn load_last_seen(&mut self, page: u64, row: &Row) -> Result<(), CorruptRow> {
        self.presence.last_seen.load_page(page, row)
    }

    pub(crate) fn load_returned_tickets(&mut self, page: u64, row: &Row) -> Result<(), CorruptRow> {
        self.returned.tickets.load_page(page, row)
    }

    /// Rebuilds the derived state once the head, tickets and segments are loaded.
    pub(crate) fn finish_load(&mut self) -> Result<(), String> {
        let count = self.tickets().count() as u64;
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
        let (mut gaps, mut unplaced) = (Gaps::default(), BTreeSet::new());
        for (number, ticket) in self.tickets().filter(|(_, ticket)| ticket.flag() == Flag::Left) {
            match ticket.detail() {
                0 => drop(unplaced.insert(number.0)),
                place if place > cursor => gaps.insert(place),
                _ => {}
            };
        }
        (self.gaps, self.unplaced) = (gaps, unplaced);
        self.shuffle = self.head.draw.as_ref().map(|drawn| Shuffle::new(drawn.seed, self.head.entrants));
        if !self.head.frontier.is_consistent() || self.roots.len() != self.head.frontier.count() / PAGE_LEN as u64 {
            return Err("the tree over the entrants is not sound".into());
        }
        for page in 0..self.roots.len() {
            let root = *self.roots.get(page).ok_or("a root over a page of entrants is missing")?;
            self.update_upper_roots(page, root);
        }
        self.check_segments()?;
        self.check_calls()?;
        self.load_returned()?;
        self.load_presence()?;
        if let Some(live) = earlier.into_iter().find(|number| !self.standing(*number).is_over()) {
            return Err(format!("the owner of ticket {live} has two"));
        }
        self.head_dirty = false;
        self.dirty.clear();
        Ok(())
    }
}
