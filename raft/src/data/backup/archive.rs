//! The objects of a log archive, and an index that sorts their entries by timeline and group.
//!
//! An object is a magic number with the format's version, and one zstd frame with a checksum, which holds an `ArchiveObject`.

use super::timeline::{Segment, Timeline};
use bytes::Bytes;
use prost::Message;
use std::collections::BTreeMap;
use std::io::{self, Read, Seek, SeekFrom, Write};
use vestibule_engine::{GroupId, Timestamp};
use vestibule_proto::v1::{ArchiveObject, LogChunk};

const MAGIC: [u8; 8] = *b"VESTLOG1";
/// The maximum size of an object before compression, in bytes. A poll has about 8 MiB from each node at most.
const OBJECT_LEN_MAX: u64 = 2 << 30;

pub(super) fn encode_object(object: &ArchiveObject) -> io::Result<Vec<u8>> {
    let mut encoder = zstd::Encoder::new(MAGIC.to_vec(), 1)?;
    encoder.include_checksum(true)?;
    encoder.write_all(&object.encode_to_vec())?;
    encoder.finish()
}

/// Archived entries, ready for a [replay](Self::replay). They wait in a scratch file, so that only one group is in memory.
pub struct Archive<F> {
    pub(super) history: u64,
    scratch: F,
    /// By id, which is the time at which each began. All objects of version 0.5.0 have the id 0.
    pub(super) timelines: BTreeMap<Timestamp, Timeline>,
}

impl<F: Read + Write + Seek> Archive<F> {
    /// An empty archive of the cluster with this history id.
    pub fn new(history: u64, scratch: F) -> Self {
        Self { history, scratch, timelines: BTreeMap::new() }
    }

    /// Adds an object, and returns the earliest watermark of its groups. Objects may overlap. A damaged one fails with
    /// [`io::ErrorKind::InvalidData`], and adds nothing.
    pub fn add(&mut self, object: impl Read) -> io::Result<Timestamp> {
        let object = self.decode(object).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))?;
        let polled_at = Timestamp(object.polled_at);
        let timeline = self.timelines.entry(Timestamp(object.timeline)).or_default();
        timeline.objects.insert(polled_at, object.previous.map(Timestamp));
        for chunk in &object.chunks {
            let segments = timeline.groups.entry(GroupId(chunk.group)).or_default();
            let watermark = Timestamp(chunk.watermark);
            if chunk.entries.is_empty()
                && let Some(last) = segments.last_mut()
                && last.is_empty()
                && last.next_index == chunk.next_index
                && last.polled_at <= polled_at
            {
                last.watermark = last.watermark.max(watermark);
                last.polled_at = polled_at;
                continue;
            }
            let offset = self.scratch.seek(SeekFrom::End(0))?;
            let bytes = chunk.encode_to_vec();
            self.scratch.write_all(&bytes)?;
            let first_index = chunk.next_index.saturating_sub(chunk.entries.len() as u64);
            segments.push(Segment {
                first_index,
                next_index: chunk.next_index,
                polled_at,
                watermark,
                offset,
                len: bytes.len(),
            });
        }
        Ok(Timestamp(object.chunks.iter().map(|it| it.watermark).min().unwrap_or(0)))
    }

    fn decode(&self, mut object: impl Read) -> io::Result<ArchiveObject> {
        let mut magic = [0; MAGIC.len()];
        let mut bytes = Vec::new();
        object.read_exact(&mut magic)?;
        if magic != MAGIC {
            return Err(io::Error::other("it is not an archive object in a format that this version knows"));
        }
        zstd::Decoder::new(object)?.take(OBJECT_LEN_MAX).read_to_end(&mut bytes)?;
        let object = ArchiveObject::decode(Bytes::from(bytes))?;
        if object.history == self.history { Ok(object) } else { Err(io::Error::other("it belongs to another cluster")) }
    }

    /// The newest watermark of any group.
    pub(super) fn watermark(&self) -> Timestamp {
        let segments = self.timelines.values().flat_map(|it| it.groups.values()).flatten();
        segments.map(|it| it.watermark).max().unwrap_or_default()
    }

    pub(super) fn read(&mut self, segment: &Segment) -> io::Result<LogChunk> {
        let mut bytes = vec![0; segment.len];
        self.scratch.seek(SeekFrom::Start(segment.offset))?;
        self.scratch.read_exact(&mut bytes)?;
        Ok(LogChunk::decode(Bytes::from(bytes))?)
    }
}
