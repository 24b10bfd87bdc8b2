//! The tickets of a queue, in pages. The pages of an idle queue are packed, and a change unpacks one.

use super::PAGE_LEN;
use super::ticket::Ticket;
use crate::row::{CorruptRow, ROW_VERSION, Row, RowWriter};
use crate::storage::memory::vec_bytes;
use crate::storage::schema::KeyPrefix;

/// The number of pages packed per step, which takes about a quarter of a millisecond.
const PACKED_PER_STEP: usize = 16;

/// Tickets by index, which is one less than their number.
#[derive(Debug, Default)]
pub(crate) struct TicketPages {
    /// All but the last are full.
    pages: Vec<Page>,
    /// All pages before this one are packed.
    packed_before: usize,
}

#[derive(Debug)]
enum Page {
    Plain(Vec<Ticket>),
    Packed(PackedPage),
}

/// Takes 17 bytes for most tickets. Their owners are random, so compression would gain no more.
#[derive(Debug)]
struct PackedPage {
    users: Box<[[u8; 16]]>,
    flags: Box<[u8]>,
    /// The tickets that have a detail, ascending.
    detailed: Box<[u16]>,
    /// The detail of each of those.
    details: Box<[u64]>,
}

impl PackedPage {
    fn of(tickets: &[Ticket]) -> Self {
        let detailed: Vec<u16> =
            (0..tickets.len() as u16).filter(|&slot| tickets[usize::from(slot)].detail() > 0).collect();
        Self {
            users: tickets.iter().map(|ticket| ticket.user).collect(),
            flags: tickets.iter().map(|ticket| ticket.flag() as u8).collect(),
            details: detailed.iter().map(|&slot| tickets[usize::from(slot)].detail()).collect(),
            detailed: detailed.as_slice().into(),
        }
    }

    #[cold]
    fn get(&self, slot: usize) -> Option<Ticket> {
        let user = *self.users.get(slot)?;
        let detail = self.detailed.binary_search(&(slot as u16)).map_or(0, |found| self.details[found]);
        Some(Ticket::from_parts(user, self.flags[slot], detail))
    }
}

impl Page {
    fn get(&self, slot: usize) -> Option<Ticket> {
        match self {
            Self::Plain(tickets) => tickets.get(slot).copied(),
            Self::Packed(page) => page.get(slot),
        }
    }

    fn len(&self) -> usize {
        match self {
            Self::Plain(tickets) => tickets.len(),
            Self::Packed(page) => page.users.len(),
        }
    }

    fn iter(&self) -> impl Iterator<Item = Ticket> {
        (0..self.len()).filter_map(|slot| self.get(slot))
    }

    fn heap_bytes(&self) -> usize {
        match self {
            Self::Plain(tickets) => vec_bytes(tickets),
            Self::Packed(PackedPage { users, flags, detailed, details }) => {
                size_of_val(&**users) + flags.len() + size_of_val(&**detailed) + size_of_val(&**details)
            }
        }
    }
}

impl TicketPages {
    pub(super) fn get(&self, index: usize) -> Option<Ticket> {
        self.pages.get(index / PAGE_LEN)?.get(index % PAGE_LEN)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = Ticket> {
        self.pages.iter().flat_map(Page::iter)
    }

    pub(super) fn len(&self) -> usize {
        self.pages.last().map_or(0, |last| (self.pages.len() - 1) * PAGE_LEN + last.len())
    }

    fn page_mut(&mut self, number: usize) -> &mut Vec<Ticket> {
        let page = &mut self.pages[number];
        if matches!(page, Page::Packed(_)) {
            let mut tickets = Vec::with_capacity(page.len().next_power_of_two());
            tickets.extend(page.iter());
            *page = Page::Plain(tickets);
            self.packed_before = self.packed_before.min(number);
        }
        let Page::Plain(tickets) = page else { unreachable!("the page was just unpacked") };
        tickets
    }

    /// Returns a ticket, which must exist, for modification.
    pub(super) fn get_mut(&mut self, index: usize) -> &mut Ticket {
        &mut self.page_mut(index / PAGE_LEN)[index % PAGE_LEN]
    }

    /// Appends a ticket. `index` is the number of tickets before it.
    pub(super) fn push(&mut self, index: usize, ticket: Ticket) {
        if index.is_multiple_of(PAGE_LEN) {
            self.pages.push(Page::Plain(Vec::new()));
        }
        self.page_mut(index / PAGE_LEN).push(ticket);
    }

    /// Packs some pages. Returns `false` if none was left.
    pub(super) fn pack(&mut self) -> bool {
        let mut packed = 0;
        while packed < PACKED_PER_STEP
            && let Some(page) = self.pages.get_mut(self.packed_before)
        {
            if let Page::Plain(tickets) = page {
                *page = Page::Packed(PackedPage::of(tickets));
                packed += 1;
            }
            self.packed_before += 1;
        }
        packed > 0
    }

    pub(super) fn memory_bytes(&self) -> usize {
        vec_bytes(&self.pages) + self.pages.iter().map(Page::heap_bytes).sum::<usize>()
    }

    pub(super) fn write_page(&self, number: usize, showtime: u64, rows: &mut RowWriter) {
        let page = &self.pages[number];
        let mut value = Vec::with_capacity(1 + 24 * page.len());
        value.push(ROW_VERSION);
        let mut append = |ticket: &Ticket| {
            value.extend_from_slice(&ticket.user);
            value.extend_from_slice(&ticket.packed.to_le_bytes());
        };
        match page {
            Page::Plain(tickets) => tickets.iter().for_each(append),
            Page::Packed(_) => page.iter().for_each(|ticket| append(&ticket)),
        }
        rows.put(key_of(showtime, number), value);
    }

    pub(crate) fn write_all(&self, showtime: u64, rows: &mut RowWriter) {
        (0..self.pages.len()).for_each(|number| self.write_page(number, showtime, rows));
    }

    /// Loads the next page.
    pub(crate) fn load(&mut self, row: &Row) -> Result<(), CorruptRow> {
        let [_, page] = row.key_parts()?;
        let (tickets, rest) = row.payload()?.as_chunks::<24>();
        let before = self.pages.last().map_or(PAGE_LEN, Page::len);
        if page != self.pages.len() as u64 || before != PAGE_LEN || tickets.len() > PAGE_LEN || !rest.is_empty() {
            return Err(row.corrupt("a page of tickets is missing, misplaced or misshapen"));
        }
        let ticket = |bytes: &[u8; 24]| Ticket {
            user: *bytes.first_chunk().expect("16 is less than 24"),
            packed: u64::from_le_bytes(*bytes.last_chunk().expect("8 is less than 24")),
        };
        self.pages.push(Page::Plain(tickets.iter().map(ticket).collect()));
        Ok(())
    }

    /// Deletes the last `count` pages and their rows, for a purge. Returns whether any pages remain.
    pub(crate) fn remove_last(&mut self, count: usize, showtime: u64, rows: &mut RowWriter) -> bool {
        let left = self.pages.len().saturating_sub(count);
        (left..self.pages.len()).for_each(|page| rows.remove(key_of(showtime, page)));
        self.pages.truncate(left);
        left > 0
    }
}

/// The id of the table of tickets.
pub(super) const TABLE: u8 = 0x20;

fn key_of(showtime: u64, page: usize) -> Vec<u8> {
    KeyPrefix { table: TABLE, showtime: Some(showtime) }.key(&[page as u64])
}
