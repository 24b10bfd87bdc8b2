//! The metadata of checkpoints, and the checksums of their rows.

use crate::types::{LogId, StoredMembership, decode_membership, encode_membership, to_log_id, to_position};
use crate::wal::{BadStamp, LogPosition, Owner, decode_stamp, encode_stamp};
use serde::{Deserialize, Serialize};
use std::io;
use vestibule_cluster::row_digest::RowDigest;
pub(super) use vestibule_cluster::row_digest::{row_key, seal};
use vestibule_engine::{GroupId, Row, codec};

/// The key of the meta row. All other keys start with 1.
pub(super) const META_KEY: [u8; 1] = [0];
const META_VERSION: u8 = 3;
/// The key of the owner in the catalog. All other keys there are names of groups.
pub(super) const IDENTITY_KEY: &[u8] = b"identity";
const IDENTITY_MAGIC: [u8; 8] = *b"VSTBCKPT";

/// The catalog's row with the owner of the checkpoints.
pub(super) fn identity(owner: Owner) -> Vec<u8> {
    encode_stamp(IDENTITY_MAGIC, owner, &[])
}

pub(super) fn check_identity(identity: &[u8], owner: Owner) -> io::Result<()> {
    decode_stamp::<0>(IDENTITY_MAGIC, owner, identity).map(drop).map_err(|bad| match bad {
        BadStamp::Foreign(found) => foreign_owner_error(found, owner),
        BadStamp::OtherFormat(_) | BadStamp::Blank | BadStamp::Damaged => {
            let reason = format!("the checkpoints have no valid owner record: {bad:?}");
            io::Error::new(io::ErrorKind::InvalidData, reason)
        }
    })
}

/// The metadata of a checkpoint.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CheckpointMeta {
    /// The last entry that the checkpoint includes.
    pub last: Option<LogId>,
    /// The membership after that entry.
    pub membership: StoredMembership,
    /// Whether the checkpoint is an unchanged snapshot from another node. If so, the local log may never have contained
    /// its entries.
    pub is_received: bool,
    /// The number of rows.
    pub row_count: u64,
    /// The sum of the hashes of all rows.
    pub(super) digest: u128,
}

/// The stored form of [`CheckpointMeta`].
#[derive(Serialize, Deserialize)]
struct StoredMeta {
    /// Cluster, node and incarnation, so that another node's rows are refused.
    owner: (u64, u64, u128),
    last: Option<(u64, u64, u64)>,
    membership_at: Option<(u64, u64, u64)>,
    membership: Vec<u8>,
    is_received: bool,
    row_count: u64,
    digest: u128,
}

fn encode_log_id(id: &LogId) -> (u64, u64, u64) {
    let position = to_position(id);
    (position.term, position.node, position.index)
}

fn decode_log_id((term, node, index): (u64, u64, u64)) -> LogId {
    to_log_id(LogPosition { term, node, index })
}

impl CheckpointMeta {
    pub(super) fn encode(&self, owner: Owner) -> Vec<u8> {
        let stored = StoredMeta {
            owner: (owner.cluster, owner.node, owner.incarnation),
            last: self.last.as_ref().map(encode_log_id),
            membership_at: self.membership.log_id().as_ref().map(encode_log_id),
            membership: encode_membership(self.membership.membership()).to_vec(),
            is_received: self.is_received,
            row_count: self.row_count,
            digest: self.digest,
        };
        let mut value = vec![META_VERSION];
        value.extend(codec::encode(&stored));
        seal(&META_KEY, &value)
    }

    pub(super) fn decode(group: GroupId, sealed: &[u8], owner: Owner) -> io::Result<Self> {
        let bytes = verify_checksum(group, &META_KEY, sealed)?;
        let (version, bytes) = bytes.split_first().ok_or_else(|| damaged(group, "the meta row is empty"))?;
        if *version != META_VERSION {
            return Err(damaged(group, &format!("the meta row has the unknown version {version}")));
        }
        let stored: StoredMeta = codec::decode(bytes).map_err(|error| damaged(group, &error.to_string()))?;
        let (cluster, node, incarnation) = stored.owner;
        let found = Owner { cluster, node, incarnation };
        if found != owner {
            return Err(foreign_owner_error(found, owner));
        }
        let membership = decode_membership(&stored.membership)?;
        Ok(Self {
            last: stored.last.map(decode_log_id),
            membership: StoredMembership::new(stored.membership_at.map(decode_log_id), membership),
            is_received: stored.is_received,
            row_count: stored.row_count,
            digest: stored.digest,
        })
    }

    /// This metadata with the row count and digest reset.
    pub(super) fn without_rows(&self) -> Self {
        Self { row_count: 0, digest: 0, ..self.clone() }
    }

    /// How the rows that were found differ from the expected ones.
    pub(super) fn describe_row_mismatch(&self, expected: &Self) -> String {
        match (self.row_count, expected.row_count) {
            (found, written) if found != written => format!("found {found} rows where {written} were written"),
            (found, _) => format!("digest mismatch in its {found} rows"),
        }
    }

    /// The number of rows and their digest.
    pub(crate) fn rows(&self) -> RowDigest {
        RowDigest { count: self.row_count, sum: self.digest }
    }

    fn set_rows(&mut self, rows: RowDigest) {
        self.row_count = rows.count;
        self.digest = rows.sum;
    }

    pub(super) fn add(&mut self, key: &[u8], sealed: &[u8]) {
        let mut rows = self.rows();
        rows.add(key, sealed);
        self.set_rows(rows);
    }

    pub(super) fn subtract(&mut self, key: &[u8], sealed: &[u8]) {
        let mut rows = self.rows();
        rows.subtract(key, sealed);
        self.set_rows(rows);
    }
}

/// The checkpoints belong to another node. They are not damaged, so they must not be deleted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the checkpoints belong to {found}; this is {expected}")]
pub struct ForeignCheckpoints {
    /// The owner of the checkpoints.
    pub found: Owner,
    /// The owner of this node's data.
    pub expected: Owner,
}

pub(super) fn foreign_owner_error(found: Owner, expected: Owner) -> io::Error {
    io::Error::new(io::ErrorKind::PermissionDenied, ForeignCheckpoints { found, expected })
}

/// One group's checkpoint is corrupt. Other groups' checkpoints are verified separately and may be intact.
#[derive(Debug, thiserror::Error)]
#[error("the checkpoint of {group} is damaged: {reason}")]
struct GroupDamaged {
    group: GroupId,
    reason: String,
}

pub(super) fn damaged(group: GroupId, reason: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, GroupDamaged { group, reason: reason.to_owned() })
}

/// Whether only one group's checkpoint is damaged, and not the whole store.
pub(crate) fn is_group_corruption(error: &io::Error) -> bool {
    error.get_ref().is_some_and(|inner| inner.is::<GroupDamaged>())
}

pub(super) fn verify_checksum<'a>(group: GroupId, key: &[u8], sealed: &'a [u8]) -> io::Result<&'a [u8]> {
    let (crc, value) = sealed.split_first_chunk::<4>().ok_or_else(|| damaged(group, "a row is cut short"))?;
    let is_right = u32::from_le_bytes(*crc) == crc32c::crc32c_append(crc32c::crc32c(key), value);
    if !is_right {
        return Err(damaged(group, "a row's checksum is wrong"));
    }
    Ok(value)
}

/// Checks a stored row and returns it. Reuses the memory, because a checkpoint has millions of rows.
pub(super) fn decode_row(group: GroupId, mut key: Vec<u8>, mut sealed: Vec<u8>) -> io::Result<Row> {
    let value_len = verify_checksum(group, &key, &sealed)?.len();
    sealed.drain(..sealed.len() - value_len);
    key.drain(..1);
    Ok(Row { key, value: sealed })
}
