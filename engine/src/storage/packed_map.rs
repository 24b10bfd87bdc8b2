//! A compact ordered map for the records that a sale has for each code or buyer. It is stored with one row for each
//! value.
//!
//! Its keys are random, so compression would gain nothing. Sorted pages of ids and encoded values take a quarter of
//! the memory of a B-tree, during the sale and ever after.

use super::memory::{tree_bytes, vec_bytes};
use super::schema::{KeyPrefix, Stored};
use crate::codec;
use crate::row::{CorruptRow, ROW_VERSION, Row, RowWriter};
use serde::{Serialize, de::DeserializeOwned};
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;
use std::ops::Range;

/// The sale, and the two halves of an id.
pub(crate) type Key = [u64; 3];

/// A full page is split before it takes another entry.
const PAGE_LEN_MAX: usize = if cfg!(test) { 4 } else { 128 };
/// The number of entries for which a page reserves room at a time.
const GROWTH: usize = PAGE_LEN_MAX.div_ceil(8);

/// A map whose keys also form the row keys. Reading a value decodes it.
#[derive(Debug)]
pub(crate) struct PackedMap<T> {
    /// No page is empty. A page has the entries of one sale, from its key up to that of the next page.
    pages: BTreeMap<Key, Page>,
    len: usize,
    /// The sum of [`Page::heap_bytes`].
    heap_bytes: usize,
    dirty: BTreeSet<Key>,
    kind: PhantomData<T>,
}

#[derive(Debug, Default)]
struct Page {
    /// Ascending.
    ids: Vec<[u64; 2]>,
    /// Where each value ends in `values`.
    ends: Vec<u32>,
    values: Vec<u8>,
}

impl Page {
    fn heap_bytes(&self) -> usize {
        vec_bytes(&self.ids) + vec_bytes(&self.ends) + vec_bytes(&self.values)
    }

    fn start(&self, slot: usize) -> usize {
        slot.checked_sub(1).map_or(0, |before| self.ends[before] as usize)
    }

    fn span(&self, slot: usize) -> Range<usize> {
        self.start(slot)..self.ends[slot] as usize
    }

    fn insert(&mut self, slot: usize, id: [u64; 2], value: &[u8]) {
        if self.ids.len() == self.ids.capacity() {
            self.ids.reserve_exact(GROWTH);
            self.ends.reserve_exact(GROWTH);
        }
        if self.values.len() + value.len() > self.values.capacity() {
            self.values.reserve_exact(value.len() + self.values.len() / 8);
        }
        let start = self.start(slot);
        self.ids.insert(slot, id);
        self.ends.insert(slot, start as u32);
        self.ends[slot..].iter_mut().for_each(|end| *end += value.len() as u32);
        self.values.extend_from_slice(value);
        self.values[start..].rotate_right(value.len());
    }

    fn remove(&mut self, slot: usize) {
        let span = self.span(slot);
        self.ids.remove(slot);
        self.ends.remove(slot);
        self.ends[slot..].iter_mut().for_each(|end| *end -= span.len() as u32);
        self.values.drain(span);
    }

    /// Copies some entries into a page without spare room.
    fn part(&self, slots: Range<usize>) -> Self {
        let start = self.start(slots.start);
        Self {
            ids: self.ids[slots.clone()].to_vec(),
            values: self.values[start..self.start(slots.end)].to_vec(),
            ends: self.ends[slots].iter().map(|end| end - start as u32).collect(),
        }
    }
}

impl<T> Default for PackedMap<T> {
    fn default() -> Self {
        Self { pages: BTreeMap::new(), len: 0, heap_bytes: 0, dirty: BTreeSet::new(), kind: PhantomData }
    }
}

impl<T> PackedMap<T> {
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn memory_bytes(&self) -> usize {
        self.heap_bytes + tree_bytes::<(Key, Page)>(self.pages.len())
    }

    /// The page in which a key belongs, if there is one, with the page's own key.
    fn page_of(&self, key: Key) -> Option<(&Key, &Page)> {
        self.pages.range(..=key).next_back().filter(|(first, _)| first[0] == key[0])
    }

    fn encoded(&self, key: Key) -> Option<&[u8]> {
        let (_, page) = self.page_of(key)?;
        let slot = page.ids.binary_search(&[key[1], key[2]]).ok()?;
        Some(&page.values[page.span(slot)])
    }

    pub(crate) fn contains_key(&self, key: &Key) -> bool {
        self.encoded(*key).is_some()
    }

    fn encoded_from(&self, from: Key) -> impl Iterator<Item = (Key, &[u8])> {
        let first = self.page_of(from).map_or(from, |(first, _)| *first);
        let entries = self.pages.range(first..).flat_map(|(&[sale, ..], page)| {
            let ids = page.ids.iter().enumerate();
            ids.map(move |(slot, &[high, low])| ([sale, high, low], &page.values[page.span(slot)]))
        });
        entries.skip_while(move |(key, _)| *key < from)
    }

    /// All keys, in order.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Key> {
        self.encoded_from([0; 3]).map(|(key, _)| key)
    }

    /// The keys of one sale, in order.
    pub(crate) fn keys_of(&self, sale: u64) -> impl Iterator<Item = Key> {
        self.encoded_from([sale, 0, 0]).map(|(key, _)| key).take_while(move |key| key[0] == sale)
    }

    fn put(&mut self, key: Key, value: &[u8]) {
        let id = [key[1], key[2]];
        let first = self.page_of(key).map_or([key[0], 0, 0], |(first, _)| *first);
        let page = self.pages.entry(first).or_default();
        self.heap_bytes -= page.heap_bytes();
        let slot = match page.ids.binary_search(&id) {
            Ok(slot) => {
                page.remove(slot);
                self.len -= 1;
                slot
            }
            Err(slot) => slot,
        };
        self.len += 1;
        if page.ids.len() < PAGE_LEN_MAX {
            page.insert(slot, id, value);
            self.heap_bytes += page.heap_bytes();
            return;
        }
        // Loading inserts in ascending order, and leaves full pages behind.
        let middle = if slot == PAGE_LEN_MAX { slot } else { PAGE_LEN_MAX / 2 };
        let mut upper = page.part(middle..PAGE_LEN_MAX);
        *page = page.part(0..middle);
        if slot < middle {
            page.insert(slot, id, value);
        } else {
            upper.insert(slot - middle, id, value);
        }
        self.heap_bytes += page.heap_bytes() + upper.heap_bytes();
        let [high, low] = upper.ids[0];
        self.pages.insert([key[0], high, low], upper);
    }

    pub(crate) fn remove(&mut self, key: Key) {
        let Some((&first, page)) = self.page_of(key) else { return };
        let Ok(slot) = page.ids.binary_search(&[key[1], key[2]]) else { return };
        let page = self.pages.get_mut(&first).expect("the page was just found");
        self.heap_bytes -= page.heap_bytes();
        page.remove(slot);
        if page.ids.len() < page.ids.capacity() / 2 {
            *page = page.part(0..page.ids.len());
        }
        if page.ids.is_empty() {
            self.pages.remove(&first);
        } else {
            self.heap_bytes += page.heap_bytes();
        }
        self.len -= 1;
        self.dirty.insert(key);
    }
}

fn decode<T: DeserializeOwned>(value: &[u8]) -> T {
    codec::decode(value).expect("this module encoded the value")
}

fn row_of(value: &[u8]) -> Vec<u8> {
    [&[ROW_VERSION], value].concat()
}

impl<T: Serialize + DeserializeOwned> PackedMap<T> {
    pub(crate) fn get(&self, key: &Key) -> Option<T> {
        self.encoded(*key).map(decode)
    }

    /// The entries of all sales from this key on, in order.
    pub(crate) fn iter_from(&self, from: Key) -> impl Iterator<Item = (Key, T)> {
        self.encoded_from(from).map(|(key, value)| (key, decode(value)))
    }

    pub(crate) fn insert(&mut self, key: Key, value: &T) {
        self.put(key, &codec::encode(value));
        self.dirty.insert(key);
    }

    /// Inserts a value, or removes it for `None`.
    pub(crate) fn set(&mut self, key: Key, value: Option<&T>) {
        match value {
            Some(value) => self.insert(key, value),
            None => self.remove(key),
        }
    }
}

impl<T: Serialize + DeserializeOwned> Stored for PackedMap<T> {
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter) {
        self.encoded_from([0; 3]).for_each(|(key, value)| rows.put(prefix.key(&key), row_of(value)));
    }

    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter) {
        while let Some(key) = self.dirty.pop_first() {
            rows.set(prefix.key(&key), self.encoded(key).map(row_of));
        }
    }

    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow> {
        self.put(prefix.rest_of(row)?, &codec::encode(&row.decode::<T>()?));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::storage::stored_map::StoredMap;

    const PREFIX: KeyPrefix = KeyPrefix { table: 1, showtime: None };

    fn written(write: impl FnOnce(&mut RowWriter)) -> RowWriter {
        let mut rows = RowWriter::default();
        write(&mut rows);
        rows
    }

    #[test]
    fn packed_map_matches_a_stored_map() {
        let mut packed = PackedMap::<String>::default();
        let mut plain = StoredMap::<Key, String>::default();
        for step in 0..4_000_u64 {
            let random =
                step.wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(23).wrapping_mul(0x2545_f491_4f6c_dd1d) >> 32;
            let key = [random % 3, random / 3 % 4, random / 12 % 10];
            // The map fills and empties in turn.
            let is_removal = random / 120 % 10 < if step / 500 % 2 == 0 { 2 } else { 9 };
            let value = (!is_removal).then(|| "x".repeat(step as usize % 7));
            assert_eq!(packed.get(&key).as_ref(), plain.get(&key));
            packed.set(key, value.as_ref());
            plain.set(key, value);
            assert!(packed.iter_from(key).eq(plain.range(key..).map(|(key, value)| (*key, value.clone()))));
            assert!(packed.keys_of(key[0]).eq(plain.with_prefix(&[key[0]]).map(|(key, _)| *key)));
            assert_eq!(packed.len(), plain.len());
            assert_eq!(packed.heap_bytes, packed.pages.values().map(Page::heap_bytes).sum::<usize>());
            let changed = written(|rows| packed.write_dirty(PREFIX, rows));
            assert_eq!(changed.0, written(|rows| plain.write_dirty(PREFIX, rows)).0);
        }
        let rows = written(|rows| plain.write_all(PREFIX, rows)).into_rows();
        let mut loaded = PackedMap::<String>::default();
        rows.iter().for_each(|row| loaded.load(PREFIX, row).unwrap());
        for map in [packed, loaded] {
            assert_eq!(written(|rows| map.write_all(PREFIX, rows)).into_rows(), rows);
        }
    }
}
