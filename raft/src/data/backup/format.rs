//! The file format of a backup.
//!
//! ```text
//! magic, version
//! head      cluster, time, number of groups
//! group     g0: the last entry that it includes        ┐
//! rows      …                                          │ once for each group, in order
//! end       number of rows, and their digest           ┘
//! trailer   totals, and the SHA-256 of everything before
//! ```
//!
//! Everything after the version is in frames: kind, length, number of the frame, checksum of these; payload, checksum
//! of the payload. Numbers are little endian. A changed byte is reported with its part of the file. A missing or
//! repeated frame breaks the numbering. A file that is too short lacks its trailer.

use crate::wal::LogPosition;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::fmt;
use std::io::{self, Read, Write};
use vestibule_engine::{GroupId, Row, RowDigest, Timestamp, codec};

const MAGIC: [u8; 8] = *b"VESTBKUP";
/// The version of the format.
const VERSION: u32 = 1;
/// Kind, length, number and checksum.
const FRAME_HEAD_LEN: usize = 1 + 4 + 8 + 4;
/// The maximum payload length. Real payloads are far shorter: a page exceeds its target size by at most one row, and
/// the longest rows are parts of seating plans.
const PAYLOAD_LEN_MAX: usize = 64 << 20;

/// The header of a backup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupHead {
    /// The name of the source cluster.
    pub cluster: String,
    /// When the backup was started.
    pub begun_at: Timestamp,
    /// The number of shard groups. The directory is not counted.
    pub groups: u32,
}

/// The end of a group, after its rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupEnd {
    /// Number of rows.
    pub row_count: u64,
    /// The digest of the group's state.
    pub digest: [u8; 32],
}

#[derive(Serialize, Deserialize)]
struct StoredGroup {
    group: u32,
    /// Term, node and index.
    last: Option<(u64, u64, u64)>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Trailer {
    row_count: u64,
    /// Frames before this one.
    frame_count: u64,
    sha256: [u8; 32],
}

/// The header of a group in a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GroupHead {
    /// The group.
    pub group: GroupId,
    /// The last entry that the rows include.
    pub last: Option<LogPosition>,
}

/// Why a file is not a valid backup, and where it is wrong.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The file cannot be read.
    #[error("it cannot be read: {0}")]
    Io(#[from] io::Error),
    /// The file is not a Vestibule backup.
    #[error("it is not a Vestibule backup")]
    NotABackup,
    /// The file has an unknown format, probably from a later version.
    #[error("it has format {0}, which this version does not support")]
    Version(u32),
    /// The file is truncated.
    #[error("it is cut short in {part}, at byte {at}")]
    CutShort {
        /// The part that was being read.
        part: String,
        /// The offset at which that part begins.
        at: u64,
    },
    /// The file is corrupt.
    #[error("{part}, at byte {at}, is damaged: {reason}")]
    Damaged {
        /// The part that was being read.
        part: String,
        /// The offset at which that part begins.
        at: u64,
        /// A description of the problem.
        reason: String,
    },
    /// All checksums match, but the rows do not form a valid state.
    #[error("{group} cannot be restored from it: {reason}")]
    Unsound {
        /// The group.
        group: GroupId,
        /// A description of the problem.
        reason: String,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum FrameKind {
    Head = 1,
    Group = 2,
    Rows = 3,
    End = 4,
    Trailer = 5,
}

impl FrameKind {
    fn from_byte(byte: u8) -> Option<Self> {
        [Self::Head, Self::Group, Self::Rows, Self::End, Self::Trailer].into_iter().find(|kind| *kind as u8 == byte)
    }
}

/// Writes a backup.
pub struct BackupWriter<W> {
    out: W,
    state: Written,
}

/// The writer's position, to which it can rewind if a group's transfer fails midway.
#[derive(Clone)]
pub struct Written {
    /// Bytes written.
    pub len: u64,
    frames: u64,
    rows: u64,
    hash: Sha256,
    group_rows: u64,
    group_digest: RowDigest,
}

impl<W: Write> BackupWriter<W> {
    /// Starts a backup.
    pub fn new(out: W, head: &BackupHead) -> io::Result<Self> {
        let state = Written {
            len: 0,
            frames: 0,
            rows: 0,
            hash: Sha256::new(),
            group_rows: 0,
            group_digest: RowDigest::default(),
        };
        let mut writer = Self { out, state };
        writer.write(&MAGIC)?;
        writer.write(&VERSION.to_le_bytes())?;
        writer.write_frame(FrameKind::Head, &codec::encode(head))?;
        Ok(writer)
    }

    fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.state.hash.update(bytes);
        self.state.len += bytes.len() as u64;
        self.out.write_all(bytes)
    }

    fn write_frame(&mut self, kind: FrameKind, payload: &[u8]) -> io::Result<()> {
        if payload.len() > PAYLOAD_LEN_MAX {
            return Err(io::Error::other(format!("{} bytes are too many for one frame", payload.len())));
        }
        let head = encode_frame_header(kind, payload.len(), self.state.frames);
        self.write(&head)?;
        self.write(payload)?;
        self.write(&crc32c::crc32c(payload).to_le_bytes())?;
        self.state.frames += 1;
        Ok(())
    }

    /// The current state, for [`Self::rewind`].
    pub fn mark(&self) -> Written {
        self.state.clone()
    }

    /// Goes back to the state `mark`. `cut` must shorten the output to that length.
    pub fn rewind(&mut self, mark: Written, cut: impl FnOnce(&mut W, u64) -> io::Result<()>) -> io::Result<()> {
        cut(&mut self.out, mark.len)?;
        self.state = mark;
        Ok(())
    }

    /// Starts the next group.
    pub fn begin_group(&mut self, head: &GroupHead) -> io::Result<()> {
        self.state.group_rows = 0;
        self.state.group_digest = RowDigest::default();
        let last = head.last.map(|last| (last.term, last.node, last.index));
        let stored = StoredGroup { group: head.group.0, last };
        self.write_frame(FrameKind::Group, &codec::encode(&stored))
    }

    /// Writes rows of the group. They must come in key order.
    pub fn rows(&mut self, rows: &[Row]) -> io::Result<()> {
        if rows.is_empty() {
            return Ok(());
        }
        for row in rows {
            self.state.group_digest.add(row);
        }
        self.state.group_rows += rows.len() as u64;
        self.state.rows += rows.len() as u64;
        let mut payload = Vec::with_capacity(rows.iter().map(|row| 8 + row.key.len() + row.value.len()).sum());
        for row in rows {
            for bytes in [&row.key, &row.value] {
                let len = u32::try_from(bytes.len()).map_err(io::Error::other)?;
                payload.extend_from_slice(&len.to_le_bytes());
                payload.extend_from_slice(bytes);
            }
        }
        self.write_frame(FrameKind::Rows, &payload)
    }

    /// Ends the group.
    pub fn end_group(&mut self) -> io::Result<GroupEnd> {
        let digest = std::mem::take(&mut self.state.group_digest).finish();
        let end = GroupEnd { row_count: self.state.group_rows, digest };
        self.write_frame(FrameKind::End, &codec::encode(&end))?;
        Ok(end)
    }

    /// Ends the backup. Returns the output.
    pub fn finish(mut self) -> io::Result<W> {
        let Written { rows, frames, hash, .. } = self.state.clone();
        let trailer = Trailer { row_count: rows, frame_count: frames, sha256: hash.finalize().into() };
        self.write_frame(FrameKind::Trailer, &codec::encode(&trailer))?;
        self.out.flush()?;
        Ok(self.out)
    }
}

fn encode_frame_header(kind: FrameKind, len: usize, number: u64) -> [u8; FRAME_HEAD_LEN] {
    let mut head = [0; FRAME_HEAD_LEN];
    head[0] = kind as u8;
    head[1..5].copy_from_slice(&u32::try_from(len).unwrap_or(u32::MAX).to_le_bytes());
    head[5..13].copy_from_slice(&number.to_le_bytes());
    let crc = crc32c::crc32c(&head[..13]);
    head[13..].copy_from_slice(&crc.to_le_bytes());
    head
}

/// The next part of a backup.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Part {
    /// The start of a group.
    Group(GroupHead),
    /// Rows of the group.
    Rows(Vec<Row>),
    /// The end of the group. Its rows have been checked.
    End(GroupEnd),
}

/// The part expected next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ExpectedPart {
    /// This group, or the trailer if there are no more groups.
    Group(u32),
    /// Rows of this group, or its end.
    Rows(u32),
    Nothing,
}

impl fmt::Display for ExpectedPart {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Group(group) => write!(out, "the beginning of {}", GroupId(*group)),
            Self::Rows(group) => write!(out, "the rows of {}", GroupId(*group)),
            Self::Nothing => out.write_str("what follows the trailer"),
        }
    }
}

/// Reads a backup part by part, and checks everything.
pub struct BackupReader<R> {
    input: R,
    head: BackupHead,
    expected: ExpectedPart,
    state: Written,
}

impl<R: Read> BackupReader<R> {
    /// Reads the start of the file.
    pub fn open(input: R) -> Result<Self, BackupError> {
        let state = Written {
            len: 0,
            frames: 0,
            rows: 0,
            hash: Sha256::new(),
            group_rows: 0,
            group_digest: RowDigest::default(),
        };
        let head = BackupHead { cluster: String::new(), begun_at: Timestamp(0), groups: 0 };
        let mut reader = Self { input, head, expected: ExpectedPart::Group(0), state };
        let mut magic = [0; 8];
        reader.read(&mut magic, "the first bytes", 0)?;
        if magic != MAGIC {
            return Err(BackupError::NotABackup);
        }
        let mut version = [0; 4];
        reader.read(&mut version, "the first bytes", 0)?;
        if u32::from_le_bytes(version) != VERSION {
            return Err(BackupError::Version(u32::from_le_bytes(version)));
        }
        let frame = reader.read_frame("the head")?;
        if frame.kind != FrameKind::Head {
            return Err(frame.damaged("it is missing"));
        }
        reader.head = frame.decode()?;
        Ok(reader)
    }

    /// The backup's header.
    pub fn head(&self) -> &BackupHead {
        &self.head
    }

    /// The next part. `None` after the end, when the whole backup has been checked.
    pub fn next_part(&mut self) -> Result<Option<Part>, BackupError> {
        let due = self.expected;
        match due {
            ExpectedPart::Nothing => return Ok(None),
            ExpectedPart::Group(group) if group > self.head.groups => return self.read_trailer(),
            ExpectedPart::Group(_) | ExpectedPart::Rows(_) => {}
        }
        let frame = self.read_frame(&due.to_string())?;
        match (due, frame.kind) {
            (ExpectedPart::Group(group), FrameKind::Group) => {
                let stored: StoredGroup = frame.decode()?;
                if stored.group != group {
                    return Err(frame.damaged(format!("found {} instead", GroupId(stored.group))));
                }
                self.state.group_rows = 0;
                self.state.group_digest = RowDigest::default();
                self.expected = ExpectedPart::Rows(group);
                let last = stored.last.map(|(term, node, index)| LogPosition { term, node, index });
                Ok(Some(Part::Group(GroupHead { group: GroupId(group), last })))
            }
            (ExpectedPart::Rows(_), FrameKind::Rows) => {
                let rows =
                    decode_rows(&frame.payload).ok_or_else(|| frame.damaged("the lengths of its rows are wrong"))?;
                rows.iter().for_each(|row| self.state.group_digest.add(row));
                self.state.group_rows += rows.len() as u64;
                self.state.rows += rows.len() as u64;
                Ok(Some(Part::Rows(rows)))
            }
            (ExpectedPart::Rows(group), FrameKind::End) => {
                let end: GroupEnd = frame.decode()?;
                let digest = std::mem::take(&mut self.state.group_digest).finish();
                let found = GroupEnd { row_count: self.state.group_rows, digest };
                if found != end {
                    let found = found.row_count;
                    let written = end.row_count;
                    return Err(
                        frame.damaged(format!("its {found} rows do not match the {written} rows that were written"))
                    );
                }
                self.expected = ExpectedPart::Group(group + 1);
                Ok(Some(Part::End(end)))
            }
            (_, kind) => Err(frame.damaged(format!("found {kind:?} instead"))),
        }
    }

    fn read_trailer(&mut self) -> Result<Option<Part>, BackupError> {
        let Written { rows, frames, hash, .. } = self.state.clone();
        let frame = self.read_frame("the trailer")?;
        if frame.kind != FrameKind::Trailer {
            return Err(frame.damaged("it is missing"));
        }
        let found = Trailer { row_count: rows, frame_count: frames, sha256: hash.finalize().into() };
        if frame.decode::<Trailer>()? != found {
            return Err(frame.damaged("the data before it has changed"));
        }
        let at = self.state.len;
        self.expected = ExpectedPart::Nothing;
        let mut byte = [0];
        loop {
            match self.input.read(&mut byte) {
                Ok(0) => return Ok(None),
                Ok(_) => {
                    let reason = "there is data after the end".to_owned();
                    return Err(BackupError::Damaged { part: ExpectedPart::Nothing.to_string(), at, reason });
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error.into()),
            }
        }
    }

    fn read(&mut self, bytes: &mut [u8], part: &str, at: u64) -> Result<(), BackupError> {
        match self.input.read_exact(bytes) {
            Ok(()) => {}
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {
                return Err(BackupError::CutShort { part: part.to_owned(), at });
            }
            Err(error) => return Err(error.into()),
        }
        self.state.hash.update(&*bytes);
        self.state.len += bytes.len() as u64;
        Ok(())
    }

    fn read_frame(&mut self, part: &str) -> Result<Frame, BackupError> {
        let at = self.state.len;
        let damaged = |reason: &str| BackupError::Damaged { part: part.to_owned(), at, reason: reason.to_owned() };
        let mut head = [0; FRAME_HEAD_LEN];
        self.read(&mut head, part, at)?;
        let kind = FrameKind::from_byte(head[0]).ok_or_else(|| damaged("header checksum mismatch"))?;
        let len = u32::from_le_bytes([head[1], head[2], head[3], head[4]]) as usize;
        let expected = encode_frame_header(kind, len, self.state.frames);
        if head[13..] != crc32c::crc32c(&head[..13]).to_le_bytes() || len > PAYLOAD_LEN_MAX {
            return Err(damaged("header checksum mismatch"));
        }
        if head != expected {
            return Err(damaged("frames before it are missing or repeated"));
        }
        let mut payload = vec![0; len];
        self.read(&mut payload, part, at)?;
        let mut crc = [0; 4];
        self.read(&mut crc, part, at)?;
        if u32::from_le_bytes(crc) != crc32c::crc32c(&payload) {
            return Err(damaged("its checksum is wrong"));
        }
        self.state.frames += 1;
        Ok(Frame { kind, payload, part: part.to_owned(), at })
    }
}

struct Frame {
    kind: FrameKind,
    payload: Vec<u8>,
    part: String,
    at: u64,
}

impl Frame {
    fn damaged(&self, reason: impl Into<String>) -> BackupError {
        BackupError::Damaged { part: self.part.clone(), at: self.at, reason: reason.into() }
    }

    fn decode<T: serde::de::DeserializeOwned>(&self) -> Result<T, BackupError> {
        codec::decode(&self.payload).map_err(|error| self.damaged(error.to_string()))
    }
}

fn decode_rows(mut bytes: &[u8]) -> Option<Vec<Row>> {
    fn take<'a>(bytes: &mut &'a [u8]) -> Option<&'a [u8]> {
        let (len, rest) = bytes.split_first_chunk::<4>()?;
        let (taken, rest) = rest.split_at_checked(u32::from_le_bytes(*len) as usize)?;
        *bytes = rest;
        Some(taken)
    }
    let mut rows = Vec::new();
    while !bytes.is_empty() {
        let key = take(&mut bytes)?.to_vec();
        let value = take(&mut bytes)?.to_vec();
        rows.push(Row { key, value });
    }
    Some(rows)
}
