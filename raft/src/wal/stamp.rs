//! The stamp at the start of every file of the log: the kind of file, its format, and its owner.
//!
//! ```text
//! magic 8 bytes | format u32 | crc u32 | cluster u64 | node u64 | incarnation u128 | words u64…
//! ```
//!
//! Integers are little endian. The crc covers everything but itself.

use std::fmt;

/// The version of all formats in a node's data directory.
pub(crate) const FORMAT: u32 = 2;
const MAGIC_LEN: usize = 8;
/// The length of a file header (stamp), excluding its trailing `u64` fields.
const BASE_LEN: usize = 48;

/// The node that a log belongs to. Every file records its owner, so that files from another node, another cluster, or
/// an earlier data directory of this node are rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Owner {
    /// A hash of the cluster's name.
    pub cluster: u64,
    /// The node id.
    pub node: u64,
    /// A random id, generated when the data directory is created. A node that loses its data gets a different id.
    pub incarnation: u128,
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { cluster, node, incarnation } = self;
        write!(f, "node {node} of cluster {cluster:016x}, incarnation {incarnation:032x}")
    }
}

/// Why a file's header (stamp) is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BadStamp {
    /// The header is all zeroes, so it was never written.
    Blank,
    /// The magic number or the checksum is wrong.
    Damaged,
    /// The file has this unsupported format version.
    OtherFormat(u32),
    /// The file belongs to this other owner.
    Foreign(Owner),
}

pub(crate) const fn stamp_len(word_count: usize) -> usize {
    BASE_LEN + 8 * word_count
}

pub(crate) fn encode(magic: [u8; MAGIC_LEN], owner: Owner, words: &[u64]) -> Vec<u8> {
    encode_as(magic, FORMAT, owner, words)
}

fn encode_as(magic: [u8; MAGIC_LEN], format: u32, owner: Owner, words: &[u64]) -> Vec<u8> {
    let mut stamp = Vec::with_capacity(stamp_len(words.len()));
    stamp.extend_from_slice(&magic);
    stamp.extend_from_slice(&format.to_le_bytes());
    stamp.extend_from_slice(&[0; 4]);
    stamp.extend_from_slice(&owner.cluster.to_le_bytes());
    stamp.extend_from_slice(&owner.node.to_le_bytes());
    stamp.extend_from_slice(&owner.incarnation.to_le_bytes());
    for word in words {
        stamp.extend_from_slice(&word.to_le_bytes());
    }
    let crc = crc(&stamp);
    stamp[12..16].copy_from_slice(&crc.to_le_bytes());
    stamp
}

fn crc(stamp: &[u8]) -> u32 {
    crc32c::crc32c_append(crc32c::crc32c(&stamp[..12]), &stamp[16..])
}

/// Validates the header at the start of `bytes` and returns its trailing `u64` fields.
pub(crate) fn decode<const WORDS: usize>(
    magic: [u8; MAGIC_LEN],
    owner: Owner,
    bytes: &[u8],
) -> Result<[u64; WORDS], BadStamp> {
    let words = decode_words(magic, owner, bytes, WORDS)?;
    Ok(std::array::from_fn(|at| words[at]))
}

/// Like [`decode`], for a word count that is known only at run time.
pub(crate) fn decode_words(
    magic: [u8; MAGIC_LEN],
    owner: Owner,
    bytes: &[u8],
    count: usize,
) -> Result<Vec<u64>, BadStamp> {
    let Some(stamp) = bytes.get(..stamp_len(count)) else { return Err(BadStamp::Damaged) };
    let word = |at: usize| u64::from_le_bytes(stamp[at..at + 8].try_into().expect("a slice of eight bytes"));
    let half = |at: usize| u32::from_le_bytes(stamp[at..at + 4].try_into().expect("a slice of four bytes"));
    if stamp.iter().all(|&byte| byte == 0) {
        return Err(BadStamp::Blank);
    }
    if stamp[..MAGIC_LEN] != magic || half(12) != crc(stamp) {
        return Err(BadStamp::Damaged);
    }
    if half(8) != FORMAT {
        return Err(BadStamp::OtherFormat(half(8)));
    }
    let incarnation = u128::from(word(32)) | u128::from(word(40)) << 64;
    let found = Owner { cluster: word(16), node: word(24), incarnation };
    if found != owner {
        return Err(BadStamp::Foreign(found));
    }
    Ok((0..count).map(|at| word(BASE_LEN + 8 * at)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWNER: Owner = Owner { cluster: 7, node: 1, incarnation: 1 << 100 | 5 };
    const MAGIC: [u8; 8] = *b"VSTBTEST";

    #[test]
    fn stamp_identifies_owner_and_detects_bit_flips() {
        let stamp = encode(MAGIC, OWNER, &[3, 4]);
        assert_eq!(decode(MAGIC, OWNER, &stamp), Ok([3, 4]));
        for bit in 0..stamp.len() * 8 {
            let mut bad = stamp.clone();
            bad[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(decode::<2>(MAGIC, OWNER, &bad), Err(BadStamp::Damaged), "bit {bit}");
        }
        for found in [Owner { cluster: 8, ..OWNER }, Owner { node: 2, ..OWNER }, Owner { incarnation: 5, ..OWNER }] {
            assert_eq!(decode::<2>(MAGIC, OWNER, &encode(MAGIC, found, &[3, 4])), Err(BadStamp::Foreign(found)));
        }
        let older = encode_as(MAGIC, 1, OWNER, &[3, 4]);
        assert_eq!(decode::<2>(MAGIC, OWNER, &older), Err(BadStamp::OtherFormat(1)));
        assert_eq!(decode::<2>(MAGIC, OWNER, &vec![0; stamp.len()]), Err(BadStamp::Blank));
        assert_eq!(decode::<2>(*b"VSTBELSE", OWNER, &stamp), Err(BadStamp::Damaged));
    }

    #[test]
    fn stamp_encoding_is_stable() {
        let hex = data_encoding::HEXLOWER.encode(&encode(MAGIC, OWNER, &[3]));
        let parts = [
            "5653544254455354", // magic
            "02000000",         // format
            "ea509b47",         // crc
            "0700000000000000", // cluster
            "0100000000000000", // node
            "05000000000000000000000010000000",
            "0300000000000000",
        ];
        assert_eq!(hex, parts.concat());
    }
}
