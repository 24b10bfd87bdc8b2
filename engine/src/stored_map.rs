//! An ordered map that is stored with one row for each value.

use crate::row::{CorruptRow, Row, RowWriter, row_key, row_value};
use serde::{Serialize, de::DeserializeOwned};
use std::collections::btree_map::Range;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

/// A map keyed by `N` integers, which also form the row key. Suited to few or sparse values; dense values take less
/// space in a [`Table`](crate::table::Table).
#[derive(Debug, Clone)]
pub(crate) struct StoredMap<const N: usize, T> {
    values: BTreeMap<[u64; N], T>,
    dirty: BTreeSet<[u64; N]>,
}

impl<const N: usize, T> Default for StoredMap<N, T> {
    fn default() -> Self {
        Self { values: BTreeMap::new(), dirty: BTreeSet::new() }
    }
}

impl<const N: usize, T> Deref for StoredMap<N, T> {
    type Target = BTreeMap<[u64; N], T>;

    fn deref(&self) -> &Self::Target {
        &self.values
    }
}

impl<const N: usize, T: Serialize + DeserializeOwned> StoredMap<N, T> {
    pub(crate) fn insert(&mut self, key: [u64; N], value: T) {
        self.values.insert(key, value);
        self.dirty.insert(key);
    }

    pub(crate) fn remove(&mut self, key: [u64; N]) -> Option<T> {
        self.values.remove(&key).inspect(|_| _ = self.dirty.insert(key))
    }

    /// Returns a value for modification and marks it dirty.
    pub(crate) fn get_mut(&mut self, key: [u64; N]) -> Option<&mut T> {
        self.values.get_mut(&key).inspect(|_| _ = self.dirty.insert(key))
    }

    /// The entries whose keys start with `prefix`, in order.
    pub(crate) fn with_prefix(&self, prefix: &[u64]) -> Range<'_, [u64; N], T> {
        let padded = |rest| std::array::from_fn::<u64, N, _>(|at| prefix.get(at).copied().unwrap_or(rest));
        self.values.range(padded(0)..=padded(u64::MAX))
    }

    pub(crate) fn write_all(&self, table: u8, rows: &mut RowWriter) {
        self.values.iter().for_each(|(key, value)| rows.put(row_key(table, key), row_value(value)));
    }

    pub(crate) fn write_dirty(&mut self, table: u8, rows: &mut RowWriter) {
        for key in std::mem::take(&mut self.dirty) {
            match self.values.get(&key) {
                Some(value) => rows.put(row_key(table, &key), row_value(value)),
                None => rows.remove(row_key(table, &key)),
            }
        }
    }

    pub(crate) fn load(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.values.insert(row.key_parts()?, row.decode()?);
        Ok(())
    }
}
