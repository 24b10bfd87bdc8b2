//! An ordered map that is stored with one row for each value.

use super::memory::{SAMPLES, extrapolate, tree_bytes};
use super::schema::{KeyPrefix, Stored};
use crate::row::{CorruptRow, Row, RowWriter, join_u128, row_value, split_u128};
use crate::{EventId, GroupId, NodeNumber, OrganisationId, ShowtimeId, TourId, UserId, VenueId};
use serde::{Serialize, de::DeserializeOwned};
use std::collections::btree_map::Range;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

/// A map whose keys also form the row keys. Suited to few or sparse values; dense values take less space in a
/// [`Table`](super::table::Table).
#[derive(Debug, Clone)]
pub(crate) struct StoredMap<K, T> {
    values: BTreeMap<K, T>,
    dirty: BTreeSet<K>,
}

impl<K, T> Default for StoredMap<K, T> {
    fn default() -> Self {
        Self { values: BTreeMap::new(), dirty: BTreeSet::new() }
    }
}

impl<K, T> Deref for StoredMap<K, T> {
    type Target = BTreeMap<K, T>;

    fn deref(&self) -> &Self::Target {
        &self.values
    }
}

impl<K: RowKey, T> StoredMap<K, T> {
    pub(crate) fn insert(&mut self, key: K, value: T) {
        self.values.insert(key, value);
        self.dirty.insert(key);
    }

    pub(crate) fn remove(&mut self, key: K) -> Option<T> {
        self.values.remove(&key).inspect(|_| _ = self.dirty.insert(key))
    }

    /// Inserts a value, or removes it for `None`.
    pub(crate) fn set(&mut self, key: K, value: Option<T>) {
        match value {
            Some(value) => self.insert(key, value),
            None => drop(self.remove(key)),
        }
    }

    /// Returns a value for modification and marks it dirty.
    pub(crate) fn get_mut(&mut self, key: K) -> Option<&mut T> {
        self.values.get_mut(&key).inspect(|_| _ = self.dirty.insert(key))
    }

    /// Like [`get_mut`](Self::get_mut), but inserts a missing value.
    pub(crate) fn get_or_default(&mut self, key: K) -> &mut T
    where
        T: Default,
    {
        self.dirty.insert(key);
        self.values.entry(key).or_default()
    }

    #[cfg(test)]
    pub(crate) fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.dirty.extend(self.values.keys());
        self.values.values_mut()
    }

    pub(crate) fn retain(&mut self, keeps: impl Fn(&T) -> bool) {
        self.dirty.extend(self.values.iter().filter(|(_, value)| !keeps(value)).map(|(&key, _)| key));
        self.values.retain(|_, value| keeps(value));
    }

    /// Estimates the heap. `owned` gives the bytes that one value owns.
    pub(crate) fn memory_bytes(&self, owned: impl Fn(&T) -> usize) -> usize {
        let oldest = self.values.values().take(SAMPLES / 2);
        let newest = self.values.values().rev().take(SAMPLES / 2);
        tree_bytes::<(K, T)>(self.len()) + extrapolate(self.len(), oldest.chain(newest).map(owned))
    }

    pub(crate) fn clear(&mut self) {
        self.dirty.extend(std::mem::take(&mut self.values).into_keys());
    }
}

impl<const N: usize, T> StoredMap<[u64; N], T> {
    /// The entries whose keys start with `prefix`, in order.
    pub(crate) fn with_prefix(&self, prefix: &[u64]) -> Range<'_, [u64; N], T> {
        let padded = |rest| std::array::from_fn::<u64, N, _>(|at| prefix.get(at).copied().unwrap_or(rest));
        self.values.range(padded(0)..=padded(u64::MAX))
    }
}

impl<K: RowKey, T: Serialize + DeserializeOwned> Stored for StoredMap<K, T> {
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter) {
        self.values.iter().for_each(|(key, value)| rows.put(key.encode(prefix), row_value(value)));
    }

    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter) {
        while let Some(key) = self.dirty.pop_first() {
            rows.set(key.encode(prefix), self.values.get(&key).map(row_value));
        }
    }

    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow> {
        self.values.insert(K::decode(prefix, row)?, row.decode()?);
        Ok(())
    }
}

/// The key of a [`StoredMap`].
pub(crate) trait RowKey: Copy + Ord {
    fn encode(self, prefix: KeyPrefix) -> Vec<u8>;
    fn decode(prefix: KeyPrefix, row: &Row) -> Result<Self, CorruptRow>;
}

impl<const N: usize> RowKey for [u64; N] {
    fn encode(self, prefix: KeyPrefix) -> Vec<u8> {
        prefix.key(&self)
    }

    fn decode(prefix: KeyPrefix, row: &Row) -> Result<Self, CorruptRow> {
        prefix.rest_of(row)
    }
}

/// Implements [`RowKey`] with conversions to and from an array of numbers. The second one may fail.
macro_rules! row_keys {
    ($($key:ty: $to_parts:expr, $from_parts:expr;)*) => {$(
        impl RowKey for $key {
            fn encode(self, prefix: KeyPrefix) -> Vec<u8> {
                prefix.key(&$to_parts(self))
            }

            fn decode(prefix: KeyPrefix, row: &Row) -> Result<Self, CorruptRow> {
                prefix.rest_of(row).map($from_parts)?.ok_or_else(|| row.corrupt("the key is out of range"))
            }
        }
    )*};
}

row_keys! {
    u8: |number| [u64::from(number)], |[number]| Self::try_from(number).ok();
    u128: split_u128, |parts| Some(join_u128(parts));
    UserId: |Self(id)| split_u128(id), |parts| Some(Self(join_u128(parts)));
    GroupId: |Self(id)| [u64::from(id)], |[id]| id.try_into().ok().map(Self);
    EventId: |Self(id)| [id], |[id]| Some(Self(id));
    NodeNumber: |Self(id)| [id], |[id]| Some(Self(id));
    OrganisationId: |Self(id)| [id], |[id]| Some(Self(id));
    ShowtimeId: |Self(id)| [id], |[id]| Some(Self(id));
    TourId: |Self(id)| [id], |[id]| Some(Self(id));
    VenueId: |Self(id)| [id], |[id]| Some(Self(id));
}
