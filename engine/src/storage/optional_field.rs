//! Optional fields. Each is stored in its own table, with one row per showtime or group that has a value.

use crate::row::{CorruptRow, Row, RowWriter, row_value};
use crate::storage::schema::{KeyPrefix, Stored};
use serde::{Serialize, de::DeserializeOwned};

/// An optional field with dirty tracking. Initially `None`.
#[derive(Debug)]
pub(crate) struct OptionalField<T> {
    value: Option<T>,
    is_dirty: bool,
}

impl<T> Default for OptionalField<T> {
    fn default() -> Self {
        Self { value: None, is_dirty: false }
    }
}

impl<T: Serialize + DeserializeOwned> OptionalField<T> {
    pub(crate) fn get(&self) -> Option<T>
    where
        T: Copy,
    {
        self.value
    }

    pub(crate) fn as_ref(&self) -> Option<&T> {
        self.value.as_ref()
    }

    pub(crate) fn set(&mut self, value: Option<T>) {
        self.value = value;
        self.is_dirty = true;
    }
}

impl<T: Serialize + DeserializeOwned> Stored for OptionalField<T> {
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter) {
        if let Some(value) = &self.value {
            rows.put(key(prefix), row_value(value));
        }
    }

    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter) {
        if std::mem::take(&mut self.is_dirty) {
            match &self.value {
                Some(value) => rows.put(key(prefix), row_value(value)),
                None => rows.remove(key(prefix)),
            }
        }
    }

    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow> {
        if row.key != key(prefix) {
            return Err(row.corrupt("an unexpected key"));
        }
        self.value = Some(row.decode()?);
        Ok(())
    }
}

/// The key is the id of the showtime, or 0 for a field of the whole group.
fn key(prefix: KeyPrefix) -> Vec<u8> {
    prefix.key(if prefix.showtime.is_some() { &[] } else { &[0] })
}
