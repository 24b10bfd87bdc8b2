//! Table declarations. The owner of some state lists each of its tables once, with [`table!`], and writing and loading
//! follow from that list. The lists are `TABLES` in the `rows.rs` of the shard, the showtime, the queue, the
//! directory and the group state.
//!
//! A table's id is the first byte of its keys, so rows are loaded in the order of the ids. An id is never reused.

use crate::row::{CorruptRow, Row, RowWriter};

/// One stored table of an `Owner`.
pub(crate) struct TableDef<Owner> {
    pub(crate) id: u8,
    pub(crate) write_all: fn(&Owner, KeyPrefix, &mut RowWriter),
    pub(crate) write_dirty: fn(&mut Owner, KeyPrefix, &mut RowWriter),
    pub(crate) load: fn(&mut Owner, KeyPrefix, &Row) -> Result<(), CorruptRow>,
}

/// A container that fills one table.
pub(crate) trait Stored {
    /// Writes every row.
    fn write_all(&self, prefix: KeyPrefix, rows: &mut RowWriter);
    /// Writes or removes the rows that changed since the last call.
    fn write_dirty(&mut self, prefix: KeyPrefix, rows: &mut RowWriter);
    /// Loads the next row, in key order.
    fn load(&mut self, prefix: KeyPrefix, row: &Row) -> Result<(), CorruptRow>;
}

/// Declares a table.
///
/// - `table!(id, field)` stores a field that implements [`Stored`].
/// - `table!(id, dirty: flag, value: encode, load: decode)` stores a single row, which is written again when the flag
///   is set. `encode` returns `None` if there is no row.
macro_rules! table {
    ($id:expr, $($field:ident).+) => {
        $crate::storage::schema::TableDef {
            id: $id,
            write_all: |owner, prefix, rows| $crate::storage::schema::Stored::write_all(&owner.$($field).+, prefix, rows),
            write_dirty: |owner, prefix, rows| {
                $crate::storage::schema::Stored::write_dirty(&mut owner.$($field).+, prefix, rows)
            },
            load: |owner, prefix, row| $crate::storage::schema::Stored::load(&mut owner.$($field).+, prefix, row),
        }
    };
    ($id:expr, dirty: $($flag:ident).+, value: $value:path, load: $load:path) => {
        $crate::storage::schema::TableDef {
            id: $id,
            write_all: |owner, prefix, rows| rows.set(prefix.key(&[]), $value(owner)),
            write_dirty: |owner, prefix, rows| {
                if std::mem::take(&mut owner.$($flag).+) {
                    rows.set(prefix.key(&[]), $value(owner));
                }
            },
            load: |owner, prefix, row| {
                let [] = prefix.rest_of(row)?;
                owner.$($flag).+ = false;
                $load(owner, row)
            },
        }
    };
}
pub(crate) use table;

/// The tables of an `Owner`. Each method takes the id of the showtime if the owner is part of one.
pub(crate) struct Schema<Owner: 'static>(pub(crate) &'static [TableDef<Owner>]);

impl<Owner> Schema<Owner> {
    pub(crate) fn write_all(&self, owner: &Owner, showtime: Option<u64>, rows: &mut RowWriter) {
        self.0.iter().for_each(|table| (table.write_all)(owner, KeyPrefix { table: table.id, showtime }, rows));
    }

    pub(crate) fn write_dirty(&self, owner: &mut Owner, showtime: Option<u64>, rows: &mut RowWriter) {
        self.0.iter().for_each(|table| (table.write_dirty)(owner, KeyPrefix { table: table.id, showtime }, rows));
    }

    pub(crate) fn contains(&self, id: u8) -> bool {
        self.0.iter().any(|table| table.id == id)
    }

    pub(crate) fn load(&self, owner: &mut Owner, showtime: Option<u64>, row: &Row) -> Result<(), CorruptRow> {
        let id = row.table()?;
        let table = self.0.iter().find(|table| table.id == id).ok_or_else(|| row.corrupt("an unknown table"))?;
        (table.load)(owner, KeyPrefix { table: id, showtime }, row)
    }
}

/// The table ids of one state machine. Build it in a constant, so that a duplicate id does not compile.
pub(crate) struct UniqueIds([bool; 256]);

impl UniqueIds {
    pub(crate) const NONE: Self = Self([false; 256]);

    pub(crate) const fn and<Owner>(mut self, schema: &Schema<Owner>) -> Self {
        let mut tables = schema.0;
        while let [table, rest @ ..] = tables {
            assert!(!self.0[table.id as usize], "two tables have the same id");
            self.0[table.id as usize] = true;
            tables = rest;
        }
        self
    }
}

/// The start of the keys of one container.
#[derive(Debug, Clone, Copy)]
pub(crate) struct KeyPrefix {
    pub(crate) table: u8,
    pub(crate) showtime: Option<u64>,
}

impl KeyPrefix {
    /// Builds a key. Its numbers are big-endian, so that keys sort numerically.
    pub(crate) fn key(self, rest: &[u64]) -> Vec<u8> {
        let mut key = Vec::with_capacity(9 + 8 * rest.len());
        key.push(self.table);
        self.showtime.iter().chain(rest).for_each(|part| key.extend_from_slice(&part.to_be_bytes()));
        key
    }

    /// Parses the rest of a row's key as exactly `N` numbers.
    pub(crate) fn rest_of<const N: usize>(self, row: &Row) -> Result<[u64; N], CorruptRow> {
        row.key_parts_after(self.showtime.as_slice().len())
    }
}

/// The `load` of a table that its [`Loader`](crate::Loader) reads itself, because one record needs rows of two tables.
pub(crate) fn read_by_loader<Owner>(_: &mut Owner, row: &Row) -> Result<(), CorruptRow> {
    Err(row.corrupt("the row is out of place"))
}
