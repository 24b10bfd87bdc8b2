//! Errors from opening the log.

use super::segment;
use super::stamp::{BadStamp, FORMAT, Owner};
use std::io;
use vestibule_engine::GroupId;

/// Why a log cannot be opened. Nothing was changed on disk.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The disk failed.
    #[error("the log cannot be read: {0}")]
    Io(#[source] io::Error),
    /// A file belongs to another node, another cluster, or an earlier data directory of this node.
    #[error("{file} belongs to {found}; this is {expected}")]
    Foreign {
        /// The file.
        file: String,
        /// Its owner.
        found: Owner,
        /// The owner of this data directory.
        expected: Owner,
    },
    /// A file was written by another version.
    #[error("{file} has format {found}; this version reads format {FORMAT}")]
    OtherFormat {
        /// The file.
        file: String,
        /// Its format.
        found: u32,
    },
    /// There are segments but no manifest that lists them.
    #[error("the log has segments but no manifest")]
    NoManifest,
    /// A segment is missing.
    #[error("segment {0:016x} is missing")]
    MissingSegment(u64),
    /// Data that was durable has changed.
    #[error("the log is damaged in {file} at byte {offset}: {reason}")]
    Damaged {
        /// The file.
        file: String,
        /// The offset in it.
        offset: u64,
        /// A description of the corruption.
        reason: String,
    },
    /// A group's log has a gap, or ends before its commit point.
    #[error("the log of {group} lacks entry {index}")]
    Hole {
        /// The group.
        group: GroupId,
        /// The first missing index.
        index: u64,
    },
}

impl OpenError {
    pub(crate) fn from_bad_header(bad: BadStamp, file: &str, expected: Owner, damage: &str) -> Self {
        let file = file.to_owned();
        match bad {
            BadStamp::Foreign(found) => Self::Foreign { file, found, expected },
            BadStamp::OtherFormat(found) => Self::OtherFormat { file, found },
            BadStamp::Blank | BadStamp::Damaged => Self::Damaged { file, offset: 0, reason: damage.to_owned() },
        }
    }

    pub(super) fn damaged(segment: u64, offset: usize, reason: String) -> Self {
        Self::Damaged { file: segment::segment_name(segment), offset: offset as u64, reason }
    }
}
