//! The seat states of a showtime, stored in pages, with counts by category.
//!
//! ```text
//!   available ──hold──▶ held ──sell──▶ sold
//!       ▲                 │              │
//!       └─────release─────┴───take back──┘
//! ```
//!
//! A block overlays an available seat. A seat held through the block's channel is blocked again when released.

pub(crate) mod best_runs;
mod free_room;
pub(crate) mod layout;

use crate::row::{CorruptRow, ROW_VERSION, Row, RowWriter};
use crate::storage::schema::{KeyPrefix, Stored};
use crate::{SeatId, SeatMap, SeatState};
use best_runs::{BestRuns, RunKind};
use free_room::FreeSeatCache;
use layout::{Layout, RESERVED};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Seats per page.
pub(crate) const PAGE_LEN: usize = 256;

/// A block's number within its showtime; 0 means no block.
pub(crate) type BlockId = u16;

/// The maximum number of blocks per showtime. A seat stores its block id in 14 bits.
pub(crate) const BLOCKS_MAX: usize = (1 << 14) - 1;

/// A seat's state (available, held or sold) in the low two bits, and its block id in the remaining bits.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Seat(u16);

impl Seat {
    const AVAILABLE: u16 = 0;
    const HELD: u16 = 1;
    const SOLD: u16 = 2;

    fn raw(self) -> u16 {
        self.0 & 3
    }

    fn block(self) -> BlockId {
        self.0 >> 2
    }

    fn with_raw(self, raw: u16) -> Self {
        Self(self.0 & !3 | raw)
    }

    fn state(self) -> SeatState {
        match (self.raw(), self.block()) {
            (Self::AVAILABLE, 0) => SeatState::Available,
            (Self::AVAILABLE, _) => SeatState::Blocked,
            (Self::HELD, _) => SeatState::Held,
            _ => SeatState::Sold,
        }
    }
}

/// How many seats and places are in each state. Indexed by [`SeatState`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Counts([u32; 4]);

impl Counts {
    pub(crate) fn of(&self, state: SeatState) -> u32 {
        self.0[state as usize]
    }

    pub(crate) fn add(&mut self, state: SeatState, count: u32) {
        self.0[state as usize] += count;
    }

    /// Adjusts the available count after an area's capacity changes.
    pub(crate) fn resize(&mut self, before: u32, after: u32) {
        let available = &mut self.0[SeatState::Available as usize];
        *available = *available + after - before;
    }

    pub(crate) fn move_count(&mut self, from: SeatState, to: SeatState, count: u32) {
        self.0[from as usize] -= count;
        self.0[to as usize] += count;
    }
}

/// The seats of a showtime.
#[derive(Debug)]
pub(crate) struct Seats {
    seats: Vec<Seat>,
    layout: Arc<Layout>,
    /// One bit per seat: whether it is available. See [`Layout::bit`].
    free: Vec<u64>,
    /// Seats and places by category and state.
    pub(crate) counts: Vec<Counts>,
    /// The wheelchair spaces and companion seats among them.
    pub(crate) accessible: Vec<Counts>,
    dirty: PageSet,
    /// The best runs of each quantity that was requested.
    best_runs: Vec<BestRuns>,
    /// Lazily built free-seat caches: first for all categories together, then one per category.
    free_seat_caches: Vec<Option<Box<FreeSeatCache>>>,
}

impl Seats {
    /// Creates the initial state, with all seats and standing places available.
    pub(crate) fn new(map: &SeatMap, layout: Arc<Layout>) -> Self {
        let mut counts = vec![Counts::default(); map.categories.len()];
        for &category in &layout.categories {
            counts[usize::from(category)].add(SeatState::Available, 1);
        }
        for area in &map.areas {
            counts[usize::from(area.category.0)].add(SeatState::Available, area.capacity);
        }
        let seats = vec![Seat::default(); layout.len()];
        let dirty = PageSet::full(seats.len().div_ceil(PAGE_LEN));
        let rooms = std::iter::repeat_with(|| None).take(1 + counts.len()).collect();
        let mut seats = Self {
            seats,
            layout,
            free: Vec::new(),
            counts,
            accessible: Vec::new(),
            dirty,
            best_runs: Vec::new(),
            free_seat_caches: rooms,
        };
        seats.rebuild_free_bitmap();
        seats.accessible = seats.count_accessible();
        seats
    }

    /// Replaces the layout with another for the same seats.
    pub(crate) fn set_layout(&mut self, layout: Arc<Layout>) {
        self.layout = layout;
        self.best_runs.clear();
        self.free_seat_caches.iter_mut().for_each(|room| *room = None);
        self.rebuild_free_bitmap();
        self.accessible = self.count_accessible();
    }

    fn count_accessible(&self) -> Vec<Counts> {
        let mut counts = vec![Counts::default(); self.counts.len()];
        for seat in (0..self.len() as u32).map(SeatId).filter(|&seat| self.flags(seat) & RESERVED != 0) {
            counts[self.category(seat)].add(self.state(seat), 1);
        }
        counts
    }

    pub(crate) fn check_accessible(&self) -> Result<(), String> {
        if self.accessible == self.count_accessible() {
            Ok(())
        } else {
            Err("the accessible seats are counted wrong".into())
        }
    }

    fn rebuild_free_bitmap(&mut self) {
        self.free = vec![0; self.layout.words];
        for position in 0..self.seats.len() as u32 {
            let (word, bit) = self.layout.bit(position);
            self.free[word] |= u64::from(self.state(self.layout.seat(position)) == SeatState::Available) << bit;
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.seats.len()
    }

    pub(crate) fn contains(&self, seat: SeatId) -> bool {
        (seat.0 as usize) < self.seats.len()
    }

    /// The category of a seat.
    pub(crate) fn category(&self, seat: SeatId) -> usize {
        usize::from(self.layout.categories[self.layout.position(seat) as usize])
    }

    /// The flags of a seat.
    pub(crate) fn flags(&self, seat: SeatId) -> u8 {
        self.layout.flags[self.layout.position(seat) as usize]
    }

    pub(crate) fn is_removed(&self, seat: SeatId) -> bool {
        self.flags(seat) & crate::SEAT_REMOVED != 0
    }

    /// Changes to a layout that has at least the same seats, in any categories. Further seats are available.
    pub(crate) fn extend_to(&mut self, layout: Arc<Layout>) {
        for seat in (0..self.len() as u32).map(SeatId) {
            let category = self.category(seat);
            let state = self.state(seat);
            self.counts[category].0[state as usize] -= 1;
        }
        self.seats.resize(layout.len(), Seat::default());
        self.set_layout(layout);
        for seat in (0..self.len() as u32).map(SeatId) {
            let category = self.category(seat);
            let state = self.state(seat);
            self.counts[category].add(state, 1);
        }
        self.dirty = PageSet::full(self.len().div_ceil(PAGE_LEN));
    }

    /// A seat's publicly visible state.
    pub(crate) fn state(&self, seat: SeatId) -> SeatState {
        self.seats[seat.0 as usize].state()
    }

    /// A seat's block id, or 0 if it is not blocked.
    pub(crate) fn block(&self, seat: SeatId) -> BlockId {
        self.seats[seat.0 as usize].block()
    }

    /// Whether a seat is neither held nor sold. It may be blocked.
    pub(crate) fn is_untaken(&self, seat: SeatId) -> bool {
        self.seats[seat.0 as usize].raw() == Seat::AVAILABLE
    }

    fn change(&mut self, seat: SeatId, from: u16, change: impl FnOnce(Seat) -> Seat) {
        let index = seat.0 as usize;
        let before = self.seats[index];
        assert_eq!(before.raw(), from, "seat {} is {}", seat.0, before.state());
        self.set(index, change(before));
        self.dirty.insert(index / PAGE_LEN);
    }

    /// Sets a seat's state and updates the counters and caches.
    fn set(&mut self, index: usize, after: Seat) {
        let before = std::mem::replace(&mut self.seats[index], after);
        let position = self.layout.position(SeatId(index as u32));
        let category = usize::from(self.layout.categories[position as usize]);
        self.counts[category].move_count(before.state(), after.state(), 1);
        if self.layout.flags[position as usize] & RESERVED != 0 {
            self.accessible[category].move_count(before.state(), after.state(), 1);
        }
        let stretch = self.layout.stretch(position);
        let (word, bit) = stretch.bit(position);
        self.best_runs.iter_mut().for_each(|runs| runs.invalidate(stretch.rank as usize));
        for room in [0, 1 + category] {
            if let Some(room) = &mut self.free_seat_caches[room] {
                room.invalidate(stretch.rank as usize);
            }
        }
        let is_free = after.state() == SeatState::Available;
        self.free[word] = self.free[word] & !(1 << bit) | u64::from(is_free) << bit;
    }

    pub(crate) fn layout(&self) -> &Layout {
        &self.layout
    }

    /// A word of the bit map of available seats.
    pub(crate) fn free_word(&self, word: usize) -> u64 {
        self.free[word]
    }

    /// The best runs of a kind, if they were requested before.
    pub(super) fn best_runs(&self, kind: RunKind) -> Option<&BestRuns> {
        self.best_runs.iter().find(|runs| runs.kind == kind)
    }

    /// Every best-run cache.
    pub(super) fn all_best_runs(&self) -> &[BestRuns] {
        &self.best_runs
    }

    /// Takes the best-run cache of a kind, for the caller to refresh and put back.
    pub(super) fn take_best_runs(&mut self, kind: RunKind) -> BestRuns {
        match self.best_runs.iter().position(|runs| runs.kind == kind) {
            Some(index) => self.best_runs.swap_remove(index),
            None => BestRuns::new(kind, self.layout.by_distance.len()),
        }
    }

    pub(super) fn put_best_runs(&mut self, runs: BestRuns) {
        self.best_runs.push(runs);
    }

    /// The cached free-seat count and longest run of a category (`None` for all), if up to date.
    pub(super) fn free_room(&self, category: Option<u16>) -> Option<(u32, u32)> {
        self.free_seat_caches[free_seat_cache_index(category)].as_ref()?.get()
    }

    /// Takes a category's free-seat cache (`None` for all), for the caller to refresh and put back.
    pub(super) fn take_free_seat_cache(&mut self, category: Option<u16>) -> Box<FreeSeatCache> {
        let room = self.free_seat_caches[free_seat_cache_index(category)].take();
        room.unwrap_or_else(|| Box::new(FreeSeatCache::new(self.layout.by_distance.len())))
    }

    pub(super) fn put_free_seat_cache(&mut self, category: Option<u16>, room: Box<FreeSeatCache>) {
        self.free_seat_caches[free_seat_cache_index(category)] = Some(room);
    }

    /// Checks the bit map of available seats.
    pub(crate) fn check_free(&self) -> Result<(), String> {
        for seat in (0..self.seats.len() as u32).map(SeatId) {
            let (word, bit) = self.layout.bit(self.layout.position(seat));
            if (self.free[word] >> bit & 1 == 1) != (self.state(seat) == SeatState::Available) {
                return Err(format!("the bit of seat {} is wrong", seat.0));
            }
        }
        Ok(())
    }

    /// Holds a seat. Panics if the seat is taken, because the caller must have checked it.
    pub(crate) fn hold(&mut self, seat: SeatId) {
        self.change(seat, Seat::AVAILABLE, |seat| seat.with_raw(Seat::HELD));
    }

    /// Releases a held seat.
    pub(crate) fn release(&mut self, seat: SeatId) {
        self.change(seat, Seat::HELD, |seat| seat.with_raw(Seat::AVAILABLE));
    }

    /// Sells a held seat and removes its block, if any.
    pub(crate) fn sell(&mut self, seat: SeatId) {
        self.change(seat, Seat::HELD, |_| Seat(Seat::SOLD));
    }

    /// Takes a sold seat back.
    pub(crate) fn take_back(&mut self, seat: SeatId) {
        self.change(seat, Seat::SOLD, |_| Seat(Seat::AVAILABLE));
    }

    /// Blocks an untaken seat.
    pub(crate) fn set_block(&mut self, seat: SeatId, block: BlockId) {
        self.change(seat, Seat::AVAILABLE, |_| Seat(block << 2));
    }

    /// Lifts the block of a seat, which may be held through its channel.
    pub(crate) fn lift_block(&mut self, seat: SeatId) {
        let raw = self.seats[seat.0 as usize].raw();
        self.change(seat, raw, |_| Seat(raw));
    }

    /// One byte per seat, see [`SeatsView`](crate::SeatsView).
    pub(crate) fn states(&self) -> Vec<u8> {
        self.seats.iter().map(|seat| seat.state() as u8).collect()
    }

    /// The blocks in use, and how many seats each covers.
    pub(crate) fn blocks_in_use(&self) -> BTreeMap<BlockId, u32> {
        let mut blocks = BTreeMap::new();
        for block in self.seats.iter().map(|seat| seat.block()).filter(|&block| block != 0) {
            *blocks.entry(block).or_insert(0) += 1;
        }
        blocks
    }

    fn page_row(&self, page: u64) -> Vec<u8> {
        let from = page as usize * PAGE_LEN;
        let seats = &self.seats[from..self.seats.len().min(from + PAGE_LEN)];
        let mut value = Vec::with_capacity(1 + 2 * seats.len());
        value.push(ROW_VERSION);
        seats.iter().for_each(|seat| value.extend_from_slice(&seat.0.to_le_bytes()));
        value
    }

    /// Whether every page was loaded.
    pub(crate) fn is_complete(&self) -> bool {
        self.dirty.is_empty()
    }
}

/// The index of a category's cache in `free_seat_caches`. `None` selects the cache for all categories.
fn free_seat_cache_index(category: Option<u16>) -> usize {
    category.map_or(0, |category| 1 + usize::from(category))
}

/// A bitset of page numbers. It must be fast, because nearly every command changes a seat and marks its page dirty.
#[derive(Debug)]
struct PageSet(Vec<u64>);

impl PageSet {
    /// The first `count` pages.
    fn full(count: usize) -> Self {
        let mut set = Self(vec![0; count.div_ceil(64)]);
        (0..count).for_each(|page| set.insert(page));
        set
    }

    fn insert(&mut self, page: usize) {
        self.0[page / 64] |= 1 << (page % 64);
    }

    fn remove(&mut self, page: usize) {
        self.0[page / 64] &= !(1 << (page % 64));
    }

    fn is_empty(&self) -> bool {
        self.0.iter().all(|&word| word == 0)
    }

    /// Empties the set and returns its pages in order.
    fn take(&mut self) -> Vec<u64> {
        let mut pages = Vec::new();
        for (word, first) in self.0.iter_mut().zip((0..).step_by(64)) {
            let mut bits = std::mem::take(word);
            while bits != 0 {
                pages.push(first + u64::from(bits.trailing_zeros()));
                bits &= bits - 1;
            }
        }
        pages
    }
}

impl Stored for Seats {
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter) {
        for page in 0..self.seats.len().div_ceil(PAGE_LEN) as u64 {
            rows.put(prefix.key(&[page]), self.page_row(page));
        }
    }

    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter) {
        for page in self.dirty.take() {
            rows.put(prefix.key(&[page]), self.page_row(page));
        }
    }

    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow> {
        let [page] = prefix.rest_of(row)?;
        let len = self.seats.len();
        let from = usize::try_from(page).ok().and_then(|page| page.checked_mul(PAGE_LEN)).filter(|&from| from < len);
        let from = from.ok_or_else(|| row.corrupt("the showtime has no such page"))?;
        let (words, rest) = row.payload()?.as_chunks::<2>();
        if words.len() != (len - from).min(PAGE_LEN) || !rest.is_empty() {
            return Err(row.corrupt("the page has the wrong number of seats"));
        }
        for (index, word) in words.iter().enumerate() {
            let seat = Seat(u16::from_le_bytes(*word));
            if seat.raw() == 3 {
                return Err(row.corrupt("a seat in no known state"));
            }
            self.set(from + index, seat);
        }
        self.dirty.remove(page as usize);
        Ok(())
    }
}
