//! Rows: the key-value format in which a state machine is stored and streamed.
//!
//! The first byte of a key identifies the table. The rest orders its rows so that data that changes together is
//! adjacent. The first byte of a value is the version of its encoding.
//!
//! Small records share pages, which are rewritten whole. Indexes and deadlines are rebuilt at load. `storage::schema`
//! explains how tables are declared, and `engine/tests/fixtures` pins their bytes.

use data_encoding::HEXLOWER;

/// One stored row.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Row {
    /// Table byte, then the key within the table; at most 64 bytes.
    pub key: Vec<u8>,
    /// Version byte, then the encoded value.
    pub value: Vec<u8>,
}

/// The rows changed since the last drain, in key order: `Some` is a new value, `None` a removal.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DirtyRows(pub std::collections::BTreeMap<Vec<u8>, Option<Vec<u8>>>);

impl DirtyRows {
    /// Whether nothing changed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Merges `later` into these changes. For a key in both, `later` wins.
    pub fn merge(&mut self, later: DirtyRows) {
        self.0.extend(later.0);
    }
}

/// A row that does not decode, or contradicts the others. The state cannot be rebuilt from these rows.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("row {key} is corrupt: {reason}")]
pub struct CorruptRow {
    /// The key, in hex.
    pub key: String,
    /// A description of the problem.
    pub reason: String,
}

/// The current encoding version, stored as the first byte of each value.
pub(crate) const ROW_VERSION: u8 = 1;

/// Builds a row value from the version byte and the encoded value.
pub(crate) fn row_value<T: serde::Serialize>(value: &T) -> Vec<u8> {
    row_value_with_capacity(value, 256)
}

/// Like [`row_value`], but preallocates about `len` bytes.
pub(crate) fn row_value_with_capacity<T: serde::Serialize>(value: &T, len: usize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(len);
    bytes.push(ROW_VERSION);
    crate::codec::encode_into(value, &mut bytes);
    bytes
}

impl Row {
    /// Builds a corruption error for this row.
    pub(crate) fn corrupt(&self, reason: impl Into<String>) -> CorruptRow {
        CorruptRow { key: HEXLOWER.encode(&self.key), reason: reason.into() }
    }

    /// The table it belongs to.
    pub(crate) fn table(&self) -> Result<u8, CorruptRow> {
        self.key.first().copied().ok_or_else(|| self.corrupt("the key is empty"))
    }

    /// Parses the key after the table byte as exactly `N` numbers.
    pub(crate) fn key_parts<const N: usize>(&self) -> Result<[u64; N], CorruptRow> {
        self.key_parts_after(0)
    }

    /// Like [`Self::key_parts`], but skips the first numbers.
    pub(crate) fn key_parts_after<const N: usize>(&self, skipped: usize) -> Result<[u64; N], CorruptRow> {
        let (parts, rest) = self.key.get(1 + 8 * skipped..).unwrap_or_default().as_chunks::<8>();
        match <[[u8; 8]; N]>::try_from(parts) {
            Ok(parts) if rest.is_empty() => Ok(parts.map(u64::from_be_bytes)),
            _ => Err(self.corrupt(format!("the key does not hold {} numbers", skipped + N))),
        }
    }

    /// The value without its version byte.
    pub(crate) fn payload(&self) -> Result<&[u8], CorruptRow> {
        match self.value.split_first() {
            Some((&ROW_VERSION, payload)) => Ok(payload),
            Some((version, _)) => Err(self.corrupt(format!("version {version} is unknown"))),
            None => Err(self.corrupt("the value is empty")),
        }
    }

    /// The decoded value.
    pub(crate) fn decode<T: serde::de::DeserializeOwned>(&self) -> Result<T, CorruptRow> {
        crate::codec::decode(self.payload()?).map_err(|error| self.corrupt(error.to_string()))
    }
}

/// Collects the rows that changed, or all rows.
#[derive(Debug, Default)]
pub(crate) struct RowWriter(pub(crate) DirtyRows);

impl RowWriter {
    /// Adds a row with its new value.
    pub(crate) fn put(&mut self, key: Vec<u8>, value: Vec<u8>) {
        self.0.0.insert(key, Some(value));
    }

    /// Adds a row, or marks it as removed.
    pub(crate) fn set(&mut self, key: Vec<u8>, value: Option<Vec<u8>>) {
        self.0.0.insert(key, value);
    }

    /// Marks a row as removed.
    pub(crate) fn remove(&mut self, key: Vec<u8>) {
        self.0.0.insert(key, None);
    }

    /// All rows that were not removed, in key order.
    pub(crate) fn into_rows(self) -> Vec<Row> {
        self.0.0.into_iter().filter_map(|(key, value)| value.map(|value| Row { key, value })).collect()
    }
}

/// The digest of a state, made row by row.
#[derive(Debug, Clone, Default)]
pub struct RowDigest(sha2::Sha256);

impl RowDigest {
    /// Takes the next row in key order.
    pub fn add(&mut self, row: &Row) {
        use sha2::Digest;
        self.0.update((row.key.len() as u64).to_be_bytes());
        self.0.update((row.value.len() as u64).to_be_bytes());
        self.0.update(&row.key);
        self.0.update(&row.value);
    }

    /// The [`digest`](crate::StateMachine::digest) of a machine with these rows.
    pub fn finish(self) -> [u8; 32] {
        sha2::Digest::finalize(self.0).into()
    }
}

/// SHA-256 over rows in key order, each preceded by the lengths of its key and its value.
pub(crate) fn digest_rows(rows: &[Row]) -> [u8; 32] {
    let mut digest = RowDigest::default();
    rows.iter().for_each(|row| digest.add(row));
    digest.finish()
}

/// Splits a 128-bit id into two row key parts.
pub(crate) fn split_u128(id: u128) -> [u64; 2] {
    [(id >> 64) as u64, id as u64]
}

pub(crate) fn join_u128([high, low]: [u64; 2]) -> u128 {
    u128::from(high) << 64 | u128::from(low)
}
