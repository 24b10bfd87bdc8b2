//! Hash indexes with fixed seeds. They are never iterated, so no result depends on a seed.

use crate::bounds::Bounds;
use foldhash::quality::FixedState;
use hashbrown::HashTable;
#[cfg(test)]
use std::hash::BuildHasher;

/// A hash index that resizes incrementally. A large index is split by hash into many small tables that grow
/// independently. Rehashing a single table of four million entries at once would cause a latency spike.
#[derive(Debug)]
pub(crate) struct Index<T> {
    /// A single table, or `tables_max` tables once the index is split.
    tables: Vec<HashTable<T>>,
    len: usize,
    /// See [`Bounds::index_split_at`].
    split_at: usize,
    /// See [`Bounds::index_tables`].
    tables_max: usize,
}

impl<T> Index<T> {
    pub(crate) fn new(bounds: &Bounds) -> Self {
        let split_at = bounds.index_split_at;
        let tables_max = bounds.index_tables;
        Self { tables: vec![HashTable::new()], len: 0, split_at, tables_max }
    }

    /// Clears the index and reserves `capacity` entries. Returns the old tables.
    pub(crate) fn clear(&mut self, capacity: usize) -> Vec<HashTable<T>> {
        let count = if capacity < self.split_at { 1 } else { self.tables_max };
        let tables = (0..count).map(|_| HashTable::with_capacity(capacity.div_ceil(count))).collect();
        self.len = 0;
        std::mem::replace(&mut self.tables, tables)
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Selects the table for a hash, using bits that the tables do not use internally.
    pub(crate) fn table(&self, hash: u64) -> usize {
        (hash >> 44) as usize & (self.tables.len() - 1)
    }

    pub(crate) fn find(&self, hash: u64, same: impl FnMut(&T) -> bool) -> Option<&T> {
        self.tables[self.table(hash)].find(hash, same)
    }

    /// Inserts an entry that must not exist yet. `hash_of` is used for rehashing.
    pub(crate) fn insert(&mut self, hash: u64, entry: T, hash_of: impl Fn(&T) -> u64) {
        if self.tables.len() < self.tables_max && self.len >= self.split_at {
            let len = self.len;
            for entry in self.clear(2 * self.split_at).into_iter().flatten() {
                let hash = hash_of(&entry);
                let table = self.table(hash);
                self.tables[table].insert_unique(hash, entry, &hash_of);
            }
            self.len = len;
        }
        let table = self.table(hash);
        self.tables[table].insert_unique(hash, entry, &hash_of);
        self.len += 1;
    }

    /// Releases memory if the index has become sparse.
    pub(crate) fn shrink(&mut self, hash_of: impl Fn(&T) -> u64) {
        let is_sparse = self.tables.len() > 1 || self.tables[0].capacity() > 64.max(8 * self.len);
        if is_sparse && self.len < self.split_at / 4 {
            for entry in self.clear(self.len).into_iter().flatten() {
                self.insert(hash_of(&entry), entry, &hash_of);
            }
        }
    }

    /// Takes all entries of one table of a split index, with the table's number. Returns `None` if there are none.
    pub(crate) fn take_table(&mut self) -> Option<(usize, HashTable<T>)> {
        if self.tables.len() == 1 || self.len == 0 {
            return None;
        }
        let number = self.tables.iter().position(|table| !table.is_empty())?;
        let table = std::mem::take(&mut self.tables[number]);
        self.len -= table.len();
        Some((number, table))
    }

    pub(crate) fn memory_bytes(&self) -> usize {
        size_of_val(&*self.tables) + self.tables.iter().map(HashTable::allocation_size).sum::<usize>()
    }

    /// Removes and returns an entry, if present.
    pub(crate) fn remove(&mut self, hash: u64, same: impl FnMut(&T) -> bool) -> Option<T> {
        let table = self.table(hash);
        let (entry, _) = self.tables[table].find_entry(hash, same).ok()?.remove();
        self.len -= 1;
        Some(entry)
    }
}

/// Creates a hasher with a fixed seed.
pub(crate) fn hasher(seed: u64) -> FixedState {
    #[cfg(test)]
    let seed = seed ^ OTHER.get();
    FixedState::with_seed(seed)
}

#[cfg(test)]
thread_local! {
    static OTHER: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// Runs `work` with different hash seeds. A state machine must only be used with the seeds it was created with.
#[cfg(test)]
pub(crate) fn with_other_seeds<T>(other: u64, work: impl FnOnce() -> T) -> T {
    let before = OTHER.replace(other);
    let result = work();
    OTHER.set(before);
    result
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// Covers split and unsplit indexes, with inserts and removals.
    #[test]
    fn index_matches_a_reference_set() {
        let hash_of = |number: &u64| hasher(7).hash_one(*number);
        let Bounds { index_split_at: split_at, index_tables: tables, .. } = Bounds::SMALL;
        for capacity in [0, split_at - 1, split_at, 1_000] {
            let mut index = Index::new(&Bounds::SMALL);
            let mut wanted = BTreeSet::new();
            index.clear(capacity);
            for step in 0..2_000_u64 {
                let number = step * step % 293;
                let hash = hash_of(&number);
                assert_eq!(index.find(hash, |&other| other == number).is_some(), wanted.contains(&number));
                if step % 3 < 2 {
                    if wanted.insert(number) {
                        index.insert(hash, number, hash_of);
                    }
                } else {
                    assert_eq!(index.remove(hash, |&other| other == number).is_some(), wanted.remove(&number));
                }
                assert_eq!(index.len(), wanted.len());
            }
            assert!(wanted.len() > split_at && index.tables.len() == tables);
            assert!(index.tables.iter().all(|table| !table.is_empty()), "all hashes go to a few tables");
        }
    }
}
