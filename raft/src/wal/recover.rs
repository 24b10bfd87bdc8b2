//! Log recovery: verifies every byte, truncates a torn last write, and refuses to start on any other corruption.
//!
//! There are two cases after the last valid frame of the last segment:
//!
//! - Neither the segment nor the manifest shows a later frame: the node stopped while writing an unacknowledged frame,
//!   which is zeroed. Corruption of a durable last frame looks the same, so a marker is written first
//!   ([`super::torn_tail`]).
//! - A later frame exists: it was written only after all earlier frames were synced, so durable data is corrupt. This
//!   also applies if the manifest records the missing frame as synced, as it does after a clean shutdown.
//!
//! Reads may return page cache data that never reached the disk, if the process was killed before the last sync or that
//! sync failed. After a failed sync the pages count as clean, and no later sync writes them. So recovery rewrites and
//! syncs the last frame and the manifest before the log is used.
//!
//! The manifest lists the segments. Recovery removes leftovers outside that range: one later segment that was being
//! created, and earlier segments that were being dropped. Frames are numbered consecutively across segments, so a
//! swapped segment is detected. Within a group, each record carries a hash of the preceding records.

use super::error::OpenError;
use super::group_log::{GroupLog, RecordLocation};
use super::manifest::{MANIFEST_NAME, Manifest};
use super::record::{self, FRAME_HEADER_LEN, Record, RecordBody};
use super::resident;
use super::segment::{self, BadHeader, SEGMENT_HEADER_LEN, Segment};
use super::stamp::Owner;
use super::syncer::{DurableMetadata, Extents, Head};
use super::torn_tail;
use super::{WalConfig, lock};
use crate::seams::{Disk, DiskFile};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex};
use vestibule_engine::GroupId;

/// The result of log recovery.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RecoveryReport {
    /// Segments read.
    pub segments: usize,
    /// Frames verified.
    pub frames: u64,
    /// Records verified.
    pub records: u64,
    /// Where an unfinished write was truncated: segment and offset.
    pub trimmed: Option<(u64, u64)>,
}

pub(crate) struct Recovered {
    pub(crate) groups: BTreeMap<GroupId, Arc<Mutex<GroupLog>>>,
    pub(crate) next_stamp: u64,
    pub(crate) segments: BTreeMap<u64, Segment>,
    pub(crate) head: Head,
    pub(crate) manifest: Manifest,
    /// The number of the last frame.
    pub(crate) frames: u64,
    pub(crate) report: RecoveryReport,
}

/// Recovers the log, and durably adds `run` to its run history.
pub(crate) async fn recover(
    disk: &Arc<dyn Disk>,
    owner: Owner,
    config: &WalConfig,
    run: Option<u64>,
) -> Result<Recovered, OpenError> {
    let names = disk.list().await.map_err(OpenError::Io)?;
    let found: Vec<u64> = names.iter().filter_map(|name| segment::parse_segment_name(name)).collect();
    let mut manifest = if names.iter().any(|name| name == MANIFEST_NAME) {
        Manifest::open(&**disk, owner).await?
    } else if found.is_empty() {
        Manifest::create(&**disk, owner).await.map_err(OpenError::Io)?
    } else {
        return Err(OpenError::NoManifest);
    };
    let extent = manifest.extent;
    if let Some(missing) = (extent.oldest..=extent.newest).find(|number| !found.contains(number)) {
        return Err(OpenError::MissingSegment(missing));
    }
    let mut reader = Reader {
        config,
        groups: BTreeMap::new(),
        written: BTreeMap::new(),
        extents: Extents::default(),
        next_sequence: None,
        last_frame: None,
        oldest_segment: extent.oldest,
        added_bytes: 0,
        report: RecoveryReport::default(),
    };
    let mut segments = BTreeMap::new();
    let mut head_segment = None;
    let mut head_offset = SEGMENT_HEADER_LEN;
    let mut torn = None;
    let mut before: Option<(u64, usize)> = None;
    for number in extent.oldest..=extent.newest {
        let file = disk.open(&segment::segment_name(number)).await.map_err(OpenError::Io)?;
        let bytes = read_whole(&file).await?;
        check_header(&bytes, number, owner)?;
        let first = record::decode_frame_header(&bytes[SEGMENT_HEADER_LEN as usize..], number);
        if let (Some((before, end)), Some(first), Some(due)) = (before, first, reader.next_sequence)
            && first.sequence > due
        {
            // The end of a segment is unreadable, and only the next segment shows that frames were there.
            let reason = format!("frame {due} is invalid, but the next segment begins with frame {}", first.sequence);
            return Err(OpenError::damaged(before, end, reason));
        }
        let end = reader.read_segment(number, &bytes)?;
        before = Some((number, end));
        let next = reader.next_sequence.unwrap_or(1);
        let segment = Segment { number, file };
        if number == extent.newest {
            if next < extent.synced {
                let reason = format!("frame {next} is invalid, although it had been synced");
                return Err(OpenError::damaged(number, end, reason));
            }
            torn = has_torn_write(&bytes[end..], number, next).then_some((number, end as u64));
            head_offset = end as u64;
            // Segments keep the length that they were made with. If the configured length has changed, start a new one.
            head_segment = (bytes.len() as u64 == config.segment_len).then(|| segment.clone());
        }
        segments.insert(number, segment);
    }
    for (group, log) in &reader.groups {
        if let Some(index) = lock(log).first_missing_index() {
            return Err(OpenError::Hole { group: *group, index });
        }
    }
    let surplus: Vec<u64> =
        found.into_iter().filter(|number| !(extent.oldest..=extent.newest).contains(number)).collect();
    for number in surplus.iter().copied().filter(|number| *number > extent.newest) {
        if number > extent.newest + 1 {
            return Err(OpenError::damaged(number, 0, "the manifest does not list this segment".to_owned()));
        }
        let file = disk.open(&segment::segment_name(number)).await.map_err(OpenError::Io)?;
        if let Some((at, sequence)) = find_later_frame(&read_whole(&file).await?, SEGMENT_HEADER_LEN as usize, number) {
            let reason = format!("frame {sequence} is there, in a segment that the manifest does not list");
            return Err(OpenError::damaged(number, at, reason));
        }
    }
    // Disk writes start only here, so a rejected log is left unchanged.
    if let Some((number, end)) = torn {
        let frame = reader.next_sequence.unwrap_or(1);
        torn_tail::write_marker(&*manifest.file, owner, frame).await.map_err(OpenError::Io)?;
        manifest.torn_frame = Some(frame);
        zero_tail(&segments[&number], end).await.map_err(OpenError::Io)?;
        reader.report.trimmed = torn;
    }
    if let Some(LastFrame { segment, offset, bytes }) = reader.last_frame.take() {
        let file = &segments[&segment].file;
        file.write_at(offset, &bytes).await.map_err(OpenError::Io)?;
        file.sync_data().await.map_err(OpenError::Io)?;
    }
    // A truncated frame also used up a frame number.
    let frames = (reader.next_sequence.unwrap_or(1) - 1).max(manifest.torn_frame.unwrap_or(0));
    if let Some(run) = run {
        manifest.runs.push(run, frames);
    }
    manifest.set(extent).await.map_err(OpenError::Io)?;
    for number in &surplus {
        disk.remove(&segment::segment_name(*number)).await.map_err(OpenError::Io)?;
    }
    if !surplus.is_empty() {
        disk.sync_directory().await.map_err(OpenError::Io)?;
    }
    reader.report.segments = segments.len();
    let head = Head {
        segment: head_segment,
        offset: head_offset,
        next_sequence: reader.next_sequence.unwrap_or(1),
        written: reader.written,
        extents: reader.extents,
    };
    let next_stamp = reader.report.records + 1;
    Ok(Recovered { groups: reader.groups, next_stamp, segments, head, manifest, frames, report: reader.report })
}

async fn read_whole(file: &Arc<dyn DiskFile>) -> Result<Bytes, OpenError> {
    let len = file.size().await.map_err(OpenError::Io)?;
    Ok(file.read_at(0, usize::try_from(len).unwrap_or(usize::MAX)).await.map_err(OpenError::Io)?.into())
}

/// Checks the header of a segment that the manifest lists.
fn check_header(bytes: &Bytes, number: u64, owner: Owner) -> Result<(), OpenError> {
    if (bytes.len() as u64) < SEGMENT_HEADER_LEN {
        return Err(OpenError::damaged(number, 0, format!("the file has only {} bytes", bytes.len())));
    }
    segment::check_header(bytes, number, owner).map_err(|bad| match bad {
        BadHeader::Stamp(bad) => {
            OpenError::from_bad_header(bad, &segment::segment_name(number), owner, "the header is corrupt")
        }
        BadHeader::Number(found) => OpenError::damaged(number, 0, format!("it is segment {found:016x}")),
    })
}

struct Reader<'a> {
    config: &'a WalConfig,
    groups: BTreeMap<GroupId, Arc<Mutex<GroupLog>>>,
    written: BTreeMap<GroupId, DurableMetadata>,
    extents: Extents,
    next_sequence: Option<u64>,
    last_frame: Option<LastFrame>,
    oldest_segment: u64,
    /// Bytes of entries read since entries in memory were last evicted.
    added_bytes: usize,
    report: RecoveryReport,
}

/// The last good frame.
struct LastFrame {
    segment: u64,
    offset: u64,
    bytes: Bytes,
}

impl Reader<'_> {
    /// Reads all frames of a segment. Returns the offset after the last one.
    fn read_segment(&mut self, number: u64, bytes: &Bytes) -> Result<usize, OpenError> {
        let damaged = |offset: usize, reason: String| OpenError::damaged(number, offset, reason);
        let mut offset = SEGMENT_HEADER_LEN as usize;
        loop {
            match self.read_frame(number, bytes, offset) {
                Ok(len) => offset += len,
                Err(Unreadable::Damaged(reason)) => return Err(damaged(offset, reason)),
                Err(Unreadable::Unfinished(reason)) => {
                    // A later frame in this segment proves that this frame was durable. The first frame number of a
                    // later segment can prove that too.
                    if let Some((at, sequence)) = find_later_frame(bytes, offset + 8, number) {
                        let reason = format!("{reason}, yet frame {sequence} follows it at byte {at}");
                        return Err(damaged(offset, reason));
                    }
                    return Ok(offset);
                }
            }
        }
    }

    /// Reads one frame and applies its records. Returns its length, or why there is no good frame.
    fn read_frame(&mut self, number: u64, bytes: &Bytes, offset: usize) -> Result<usize, Unreadable> {
        let unfinished = |reason: &str| Unreadable::Unfinished(reason.to_owned());
        let header = record::decode_frame_header(&bytes[offset.min(bytes.len())..], number)
            .ok_or_else(|| unfinished("there is no frame"))?;
        if let Some(due) = self.next_sequence
            && header.sequence != due
        {
            return Err(Unreadable::Damaged(format!("found frame {}, expected frame {due}", header.sequence)));
        }
        let body_start = offset + FRAME_HEADER_LEN;
        let body_end = body_start.saturating_add(header.body_len);
        if body_end > bytes.len() {
            return Err(Unreadable::Damaged("a frame is longer than its segment".to_owned()));
        }
        // Decode the whole frame before applying any of it.
        let mut records = Vec::with_capacity(header.record_count.min(1 << 16) as usize);
        let mut at = body_start;
        for _ in 0..header.record_count {
            let (record, len, link) = record::decode_record(&bytes.slice(at..body_end))
                .map_err(|malformed| Unreadable::Unfinished(malformed.0))?;
            let place = RecordLocation { segment: number, offset: to_u32(at)?, len: to_u32(len)? };
            records.push((record, link, place));
            at += len;
        }
        if at != body_end {
            return Err(unfinished("a frame's length is wrong"));
        }
        let mut links: BTreeMap<GroupId, u64> = BTreeMap::new();
        for (record, link, _) in &records {
            let due = links.get(&record.group).copied().or_else(|| self.written.get(&record.group).map(|w| w.link));
            // The first record of a group has no predecessor, or one in a segment that was dropped.
            let unlinked = due.is_none() && (record.link == 0 || self.oldest_segment > 1);
            if due != Some(record.link) && !unlinked {
                // This can be an unfinished write: in a reused file, a sector that was not written may still hold a
                // whole old record.
                return Err(Unreadable::Unfinished(format!("a record of {} breaks the hash chain", record.group)));
            }
            links.insert(record.group, *link);
        }
        self.report.frames += 1;
        self.next_sequence = Some(header.sequence + 1);
        self.last_frame = Some(LastFrame { segment: number, offset: offset as u64, bytes: bytes.slice(offset..at) });
        for (record, link, place) in records {
            self.replay(record, link, place)?;
        }
        Ok(at - offset)
    }

    fn replay(&mut self, record: Record, link: u64, place: RecordLocation) -> Result<(), Unreadable> {
        self.report.records += 1;
        let written = self.written.entry(record.group).or_default();
        written.link = link;
        written.apply_record(&record.body);
        self.extents.apply_record(place.segment, record.group, &record.body);
        let log = self.groups.entry(record.group).or_default().clone();
        let mut log = lock(&log);
        match record.body {
            RecordBody::Entry(position, body) => {
                self.added_bytes += body.bytes().len();
                // Copy the entry: a slice would keep the whole segment in memory.
                log.append_recovered(self.report.records, position, body.copied(), place).map_err(|due| {
                    let index = position.index;
                    let group = record.group;
                    Unreadable::Damaged(format!("found entry {index}, expected entry {due} of {group}"))
                })?;
                drop(log);
                let (budget, part) = resident::budget(self.config);
                if self.added_bytes >= part {
                    self.added_bytes = 0;
                    resident::evict(&self.groups.values().cloned().collect::<Vec<_>>(), budget);
                }
            }
            RecordBody::Vote(ballot) => {
                log.vote = Some(ballot);
                log.durable_vote = Some(ballot);
            }
            RecordBody::Committed(position) => log.committed = position,
            RecordBody::Truncate(position) => log.truncate(position),
            RecordBody::Purge(position) => log.purge(position),
        }
        Ok(())
    }
}

/// Why there is no good frame at an offset.
enum Unreadable {
    /// There is no frame, or only part of one.
    Unfinished(String),
    /// The frame is complete but wrong.
    Damaged(String),
}

fn to_u32(value: usize) -> Result<u32, Unreadable> {
    u32::try_from(value).map_err(|_| Unreadable::Damaged("a segment is longer than 4 GiB".to_owned()))
}

/// The first frame of this segment at or after `from`: its offset and number. The data of a command may look like a
/// frame's header, so a valid record must follow.
pub(super) fn find_later_frame(bytes: &Bytes, from: usize, number: u64) -> Option<(usize, u64)> {
    let mut at = from.next_multiple_of(8);
    while at + FRAME_HEADER_LEN <= bytes.len() {
        if let Some(header) = record::decode_frame_header(&bytes[at..], number)
            && record::decode_record(&bytes.slice(at + FRAME_HEADER_LEN..)).is_ok()
        {
            return Some((at, header.sequence));
        }
        at += 8;
    }
    None
}

/// Whether the bytes after the last frame are a torn write of frame `due`. A recycled file may hold stale frames there,
/// which are harmless and need no zeroing.
fn has_torn_write(bytes: &[u8], number: u64, due: u64) -> bool {
    record::decode_frame_header(bytes, number).is_some() || record::is_broken_frame_header(bytes, number, due)
}

async fn zero_tail(segment: &Segment, from: u64) -> io::Result<()> {
    let len = segment.file.size().await?;
    let zeroes = vec![0; usize::try_from(len - from).unwrap_or(usize::MAX)];
    segment.file.write_at(from, &zeroes).await?;
    segment.file.sync_data().await
}
