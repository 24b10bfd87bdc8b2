//! A paged table of numbered values. The page is the unit of dirty tracking, storage and compression.

use super::compression::{compress, decompress};
use super::memory::{SAMPLES, block_bytes, extrapolate, tree_bytes};
use crate::incremental::cost;
use crate::row::{CorruptRow, Row, RowWriter, row_value_with_capacity};
use crate::storage::schema::{KeyPrefix, Stored};
use serde::{Serialize, de::DeserializeOwned};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// Values per page.
pub(crate) const PAGE_LEN: u64 = 64;

#[cfg(test)]
thread_local! {
    /// How many values were read.
    pub(crate) static READS: std::cell::Cell<usize> = const { std::cell::Cell::new(0) };
}

fn count_read() {
    #[cfg(test)]
    READS.set(READS.get() + 1);
}

/// A paged map from numbers to values. Numbers only grow and are never reused, so new values go into the last page.
/// Values are removed in any order, and one may outlive many later ones.
#[derive(Debug)]
pub(crate) struct Table<T> {
    /// The pages with values.
    pages: BTreeMap<u64, Page<T>>,
    len: u64,
    dirty: Dirty,
    /// All pages before this one have been compressed.
    compressed_before: u64,
    /// Pages that have been modified since they were compressed.
    reopened: BTreeSet<u64>,
    /// Whether a read may have left a decompressed copy of a page.
    has_copies: AtomicBool,
    compressed: CompressedTotals,
}

/// Sums over the compressed pages.
#[derive(Debug, Default)]
struct CompressedTotals {
    pages: usize,
    values: u64,
    bytes: usize,
}

/// Pages that changed since they were last written.
#[derive(Debug, Default)]
struct Dirty {
    pages: BTreeSet<u64>,
    /// The page last marked dirty. Consecutive changes usually touch the same page, so this saves a set look-up.
    last: Option<u64>,
}

impl Dirty {
    fn touch(&mut self, page: u64) {
        if self.last != Some(page) {
            self.pages.insert(page);
            self.last = Some(page);
        }
    }

    fn take(&mut self) -> BTreeSet<u64> {
        std::mem::take(self).pages
    }
}

#[derive(Debug)]
struct Page<T> {
    /// Empty while the page is compressed.
    slots: Vec<Option<T>>,
    live: u64,
    compressed: Option<Box<CompressedPage<T>>>,
}

/// The row of a page, compressed.
#[derive(Debug)]
struct CompressedPage<T> {
    row: Box<[u8]>,
    /// The decompressed slots, cached on first read.
    decompressed: OnceLock<Vec<Option<T>>>,
}

impl<T: DeserializeOwned> CompressedPage<T> {
    fn heap_bytes(&self) -> usize {
        size_of::<Self>() + block_bytes(self.row.len())
    }

    fn slots(&self) -> Vec<Option<T>> {
        let row = Row { key: Vec::new(), value: decompress(&self.row) };
        let live: Vec<(u8, T)> = row.decode().expect("this process compressed the data");
        let mut slots: Vec<Option<T>> = (0..PAGE_LEN).map(|_| None).collect();
        live.into_iter().for_each(|(slot, value)| slots[usize::from(slot)] = Some(value));
        slots
    }
}

impl<T: DeserializeOwned> Page<T> {
    /// Decompresses the page for modification.
    #[cold]
    fn open(&mut self, totals: &mut CompressedTotals) {
        if let Some(mut compressed) = self.compressed.take() {
            totals.pages -= 1;
            totals.values -= self.live;
            totals.bytes -= compressed.heap_bytes();
            self.slots = compressed.decompressed.take().unwrap_or_else(|| compressed.slots());
        }
    }
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Self {
            pages: Default::default(),
            len: 0,
            dirty: Default::default(),
            compressed_before: 0,
            reopened: Default::default(),
            has_copies: Default::default(),
            compressed: Default::default(),
        }
    }
}

impl<T: DeserializeOwned> Table<T> {
    fn slots<'a>(&'a self, page: &'a Page<T>) -> &'a [Option<T>] {
        page.compressed.as_ref().map_or(&page.slots, |compressed| self.decompressed(compressed))
    }

    #[cold]
    fn decompressed<'a>(&self, compressed: &'a CompressedPage<T>) -> &'a [Option<T>] {
        compressed.decompressed.get_or_init(|| {
            self.has_copies.store(true, Ordering::Relaxed);
            compressed.slots()
        })
    }

    /// Decompresses a page if necessary and marks it for recompression.
    fn reopen(&mut self, page: u64) {
        if page < self.compressed_before {
            self.pages.get_mut(&page).into_iter().for_each(|page| page.open(&mut self.compressed));
            self.reopened.insert(page);
        }
    }

    /// The query cost of reading the value at `number`.
    pub(crate) fn read_cost(&self, number: u64) -> usize {
        if number / PAGE_LEN < self.compressed_before { cost::READ_COMPRESSED } else { cost::READ }
    }

    pub(crate) fn len(&self) -> u64 {
        self.len
    }

    /// Estimates the heap without what the uncompressed values own, and without the copies that reads have cached.
    pub(crate) fn slot_bytes(&self) -> usize {
        let plain_pages = self.pages.len() - self.compressed.pages;
        plain_pages * PAGE_LEN as usize * size_of::<Option<T>>()
            + tree_bytes::<(u64, Page<T>)>(self.pages.len())
            + self.compressed.bytes
    }

    /// Estimates the heap. `owned` gives the bytes that one value owns.
    pub(crate) fn memory_bytes(&self, owned: impl Fn(&T) -> usize) -> usize {
        let first = self.pages.range(self.compressed_before..).next().map_or(0, |(&number, _)| number);
        let end = self.pages.last_key_value().map_or(0, |(&number, _)| number + 1);
        let numbers = (first..end).step_by(((end - first) as usize).div_ceil(SAMPLES).max(1));
        let pages = numbers.filter_map(|number| self.pages.range(number..).next());
        let samples = pages.filter_map(|(_, page)| page.slots.iter().flatten().next());
        self.slot_bytes() + extrapolate((self.len - self.compressed.values) as usize, samples.map(owned))
    }

    pub(crate) fn get(&self, number: u64) -> Option<&T> {
        count_read();
        self.slots(self.pages.get(&(number / PAGE_LEN))?).get((number % PAGE_LEN) as usize)?.as_ref()
    }

    /// Returns a value for modification and marks its page dirty.
    pub(crate) fn get_mut(&mut self, number: u64) -> Option<&mut T> {
        let page = number / PAGE_LEN;
        self.reopen(page);
        let value = self.pages.get_mut(&page)?.slots.get_mut((number % PAGE_LEN) as usize)?.as_mut()?;
        self.dirty.touch(page);
        Some(value)
    }

    /// Inserts a value. Panics if `number` is in use.
    pub(crate) fn insert(&mut self, number: u64, value: T) {
        let page = number / PAGE_LEN;
        self.reopen(page);
        let empty = || Page { slots: Vec::with_capacity(PAGE_LEN as usize), live: 0, compressed: None };
        let page_mut = self.pages.entry(page).or_insert_with(empty);
        let slot = (number % PAGE_LEN) as usize;
        if page_mut.slots.len() <= slot {
            page_mut.slots.resize_with(slot + 1, || None);
        }
        let before = page_mut.slots[slot].replace(value);
        assert!(before.is_none(), "number {number} was in use");
        page_mut.live += 1;
        self.len += 1;
        self.dirty.touch(page);
    }

    pub(crate) fn remove(&mut self, number: u64) -> Option<T> {
        let page = number / PAGE_LEN;
        self.reopen(page);
        let page_mut = self.pages.get_mut(&page)?;
        let value = page_mut.slots.get_mut((number % PAGE_LEN) as usize)?.take()?;
        page_mut.live -= 1;
        let is_empty = page_mut.live == 0;
        self.len -= 1;
        self.dirty.touch(page);
        if is_empty {
            self.pages.remove(&page);
        }
        Some(value)
    }

    /// All values in order of number.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, &T)> {
        self.iter_from(0)
    }

    /// The values below this number, the highest first.
    pub(crate) fn iter_before(&self, before: u64) -> impl Iterator<Item = (u64, &T)> {
        let values = self.pages.range(..=before / PAGE_LEN).rev().flat_map(|(number, page)| {
            let slots = self.slots(page).iter().enumerate().rev();
            slots.filter_map(move |(slot, value)| Some((number * PAGE_LEN + slot as u64, value.as_ref()?)))
        });
        values.filter(move |&(number, _)| number < before).inspect(|_| count_read())
    }

    /// The values from this number on.
    pub(crate) fn iter_from(&self, from: u64) -> impl Iterator<Item = (u64, &T)> {
        let values = self.pages.range(from / PAGE_LEN..).flat_map(|(number, page)| {
            let first = number * PAGE_LEN;
            self.slots(page).iter().zip(first..).filter_map(|(value, number)| Some((number, value.as_ref()?)))
        });
        values.filter(move |&(number, _)| number >= from).inspect(|_| count_read())
    }
}

impl<T: Serialize + DeserializeOwned> Table<T> {
    /// Drops the copies cached by reads, and compresses one page whose numbers are all less than `below`. Returns
    /// whether there was such a page.
    pub(crate) fn compress_below(&mut self, below: u64) -> bool {
        if std::mem::take(self.has_copies.get_mut()) {
            let compressed = self.pages.values_mut().filter_map(|page| page.compressed.as_mut());
            compressed.for_each(|compressed| drop(compressed.decompressed.take()));
        }
        let next = || self.pages.range(self.compressed_before..).next().map(|(&number, _)| number);
        let Some(number) = self.reopened.pop_first().or_else(|| next().filter(|number| *number < below / PAGE_LEN))
        else {
            return false;
        };
        self.compressed_before = self.compressed_before.max(number + 1);
        if let Some(page) = self.pages.get_mut(&number) {
            let compressed = CompressedPage { row: compress(&Self::page_row(page)), decompressed: OnceLock::new() };
            self.compressed.pages += 1;
            self.compressed.values += page.live;
            self.compressed.bytes += compressed.heap_bytes();
            page.compressed = Some(Box::new(compressed));
            page.slots = Vec::new();
        }
        true
    }

    /// The number of pages held uncompressed in memory.
    #[cfg(test)]
    pub(crate) fn pages_uncompressed(&self) -> usize {
        self.pages
            .values()
            .filter(|page| page.compressed.as_ref().is_none_or(|it| it.decompressed.get().is_some()))
            .count()
    }

    fn page_row(page: &Page<T>) -> Vec<u8> {
        if let Some(compressed) = &page.compressed {
            return decompress(&compressed.row);
        }
        let live: Vec<(u8, &T)> =
            page.slots.iter().enumerate().filter_map(|(slot, value)| Some((slot as u8, value.as_ref()?))).collect();
        row_value_with_capacity(&live, 4_096)
    }
}

impl<T: Serialize + DeserializeOwned> Stored for Table<T> {
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter) {
        for (&number, page) in &self.pages {
            rows.put(prefix.key(&[number]), Self::page_row(page));
        }
    }

    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter) {
        for page in self.dirty.take() {
            let key = prefix.key(&[page]);
            match self.pages.get(&page) {
                Some(page) => rows.put(key, Self::page_row(page)),
                None => rows.remove(key),
            }
        }
    }

    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow> {
        let [page] = prefix.rest_of(row)?;
        let live: Vec<(u8, T)> = row.decode()?;
        if live.is_empty() || page >= u64::MAX / PAGE_LEN || self.pages.contains_key(&page) {
            return Err(row.corrupt("an empty, repeated or impossible page"));
        }
        let mut last = None;
        for (slot, value) in live {
            if last >= Some(slot) || u64::from(slot) >= PAGE_LEN {
                return Err(row.corrupt("the slots are out of order"));
            }
            last = Some(slot);
            self.insert(page * PAGE_LEN + u64::from(slot), value);
        }
        self.dirty = Dirty::default();
        Ok(())
    }
}
