//! An order-independent digest of a group's rows, used to verify snapshot and backup transfers.
//!
//! Rows are hashed in their stored form, so a node can update the digest with every write and has it ready when a
//! transfer is requested.

use sha2::{Digest, Sha256};
use tonic::Status;
use vestibule_engine::Row;

/// The first byte of every row's key in the store.
const ROW_PREFIX: u8 = 1;

/// The number of rows, and the sum of their hashes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RowDigest {
    /// The number of rows.
    pub count: u64,
    /// The sum of the hashes, modulo 2^128.
    pub sum: u128,
}

impl RowDigest {
    /// Adds a row.
    pub fn add_row(&mut self, row: &Row) {
        let key = row_key(&row.key);
        self.add(&key, &seal(&key, &row.value));
    }

    /// Adds a row in its stored form.
    pub fn add(&mut self, key: &[u8], sealed: &[u8]) {
        self.count += 1;
        self.sum = self.sum.wrapping_add(hash(key, sealed));
    }

    /// Removes a row in its stored form.
    pub fn subtract(&mut self, key: &[u8], sealed: &[u8]) {
        self.count = self.count.wrapping_sub(1);
        self.sum = self.sum.wrapping_sub(hash(key, sealed));
    }

    /// The sum as it is sent over the network.
    pub fn bytes(&self) -> [u8; 16] {
        self.sum.to_le_bytes()
    }

    /// Checks the received rows against the sender's `count` and `digest`.
    pub fn check(&self, count: u64, digest: Option<&[u8]>) -> Result<(), Status> {
        if self.count != count {
            return Err(Status::data_loss(format!("{} of {count} rows arrived", self.count)));
        }
        if digest != Some(self.bytes().as_slice()) {
            return Err(Status::data_loss(format!("digest mismatch in the {count} received rows")));
        }
        Ok(())
    }
}

fn hash(key: &[u8], sealed: &[u8]) -> u128 {
    let mut hash = Sha256::new();
    hash.update(u64::try_from(key.len()).unwrap_or(u64::MAX).to_le_bytes());
    hash.update(key);
    hash.update(sealed);
    let digest = hash.finalize();
    u128::from_le_bytes(digest[..16].try_into().expect("a SHA-256 digest has 32 bytes"))
}

/// The key under which a row is stored.
pub fn row_key(key: &[u8]) -> Vec<u8> {
    let mut full = Vec::with_capacity(1 + key.len());
    full.push(ROW_PREFIX);
    full.extend_from_slice(key);
    full
}

/// The stored value of a row: a checksum of key and value, then the value.
pub fn seal(key: &[u8], value: &[u8]) -> Vec<u8> {
    let crc = crc32c::crc32c_append(crc32c::crc32c(key), value);
    let mut sealed = Vec::with_capacity(4 + value.len());
    sealed.extend_from_slice(&crc.to_le_bytes());
    sealed.extend_from_slice(value);
    sealed
}

#[cfg(test)]
mod tests {
    use super::*;
    use tonic::Code;

    #[test]
    fn mismatched_rows_are_rejected() {
        let meta = |value: u8| {
            let mut meta = RowDigest::default();
            meta.add_row(&Row { key: vec![1], value: vec![value] });
            meta
        };
        let digest = meta(2).bytes();
        assert!(meta(2).check(1, Some(&digest)).is_ok());
        for (received, row_count, digest) in
            [(meta(3), 1, Some(digest.as_slice())), (meta(2), 2, Some(&digest)), (meta(2), 1, None)]
        {
            let refused = received.check(row_count, digest).expect_err("a digest mismatch is refused");
            assert_eq!(refused.code(), Code::DataLoss, "{refused}");
        }
    }
}
