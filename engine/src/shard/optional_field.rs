//! Optional showtime fields. Each is stored in its own table, with one row per showtime that has a value.

use crate::row::{CorruptRow, Row, RowWriter, row_key, row_value};
use serde::{Serialize, de::DeserializeOwned};

/// An optional showtime field with dirty tracking. Initially `None`.
#[derive(Debug)]
pub(super) struct OptionalField<T> {
    value: Option<T>,
    is_dirty: bool,
}

impl<T> Default for OptionalField<T> {
    fn default() -> Self {
        Self { value: None, is_dirty: false }
    }
}

impl<T: Serialize + DeserializeOwned> OptionalField<T> {
    pub(super) fn get(&self) -> Option<T>
    where
        T: Copy,
    {
        self.value
    }

    pub(super) fn as_ref(&self) -> Option<&T> {
        self.value.as_ref()
    }

    pub(super) fn set(&mut self, value: Option<T>) {
        self.value = value;
        self.is_dirty = true;
    }

    pub(super) fn write_all(&self, table: u8, showtime: u64, rows: &mut RowWriter) {
        if let Some(value) = &self.value {
            rows.put(row_key(table, &[showtime]), row_value(value));
        }
    }

    pub(super) fn write_dirty(&mut self, table: u8, showtime: u64, rows: &mut RowWriter) {
        if std::mem::take(&mut self.is_dirty) {
            match &self.value {
                Some(value) => rows.put(row_key(table, &[showtime]), row_value(value)),
                None => rows.remove(row_key(table, &[showtime])),
            }
        }
    }

    pub(super) fn load(&mut self, row: &Row) -> Result<(), CorruptRow> {
        self.value = Some(row.decode()?);
        Ok(())
    }
}
