//! The syncer: the only task that writes and syncs log segments.

use super::manifest::{Extent, Manifest};
use super::record::{self, Ballot, FRAME_HEADER_LEN, RecordBody};
use super::segment::{self, SEGMENT_HEADER_LEN, Segment};
use super::space;
use super::{OnFlushed, PendingWrite, RecordLocation, Shared, lock};
use crate::wal::LogPosition;
use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tokio::sync::OwnedSemaphorePermit;
use vestibule_engine::GroupId;

/// The end of the log, where the next frame goes.
pub(crate) struct Head {
    /// The current segment; `None` before the first.
    pub(crate) segment: Option<Segment>,
    /// The offset of the next frame in the current segment.
    pub(crate) offset: u64,
    /// The number of the next frame.
    pub(crate) next_sequence: u64,
    /// Each group's durable metadata.
    pub(crate) written: BTreeMap<GroupId, DurableMetadata>,
    /// The last entry of each group in each segment.
    pub(crate) extents: Extents,
}

impl Head {
    /// Bytes left in the current segment.
    pub(crate) fn bytes_left(&self, segment_len: u64) -> u64 {
        self.segment.as_ref().map_or(0, |_| segment_len.saturating_sub(self.offset))
    }
}

/// For each segment, the last entry of each group in it, according to the log on disk.
#[derive(Debug, Default)]
pub(crate) struct Extents(BTreeMap<u64, BTreeMap<GroupId, u64>>);

impl Extents {
    pub(crate) fn apply_record(&mut self, segment: u64, group: GroupId, body: &RecordBody) {
        match body {
            RecordBody::Entry(position, _) => {
                let last = self.0.entry(segment).or_default().entry(group).or_default();
                *last = position.index.max(*last);
            }
            RecordBody::Truncate(position) => {
                for groups in self.0.values_mut() {
                    match (position, groups.get_mut(&group)) {
                        (Some(position), Some(last)) => *last = position.index.min(*last),
                        (None, _) => drop(groups.remove(&group)),
                        (Some(_), None) => {}
                    }
                }
            }
            RecordBody::Vote(_) | RecordBody::Committed(_) | RecordBody::Purge(_) => {}
        }
    }

    /// The first segment, starting at `from`, with an entry that has not been durably purged.
    fn first_needed(&self, from: u64, written: &BTreeMap<GroupId, DurableMetadata>) -> Option<u64> {
        let purged = |group: &GroupId| {
            written.get(group).and_then(|written: &DurableMetadata| written.purged).map(|purged| purged.index)
        };
        let is_needed = |groups: &BTreeMap<GroupId, u64>| {
            groups.iter().any(|(group, last)| purged(group).is_none_or(|purged| purged < *last))
        };
        self.0.range(from..).find(|(_, groups)| is_needed(groups)).map(|(segment, _)| *segment)
    }
}

/// A group's durable metadata. Every new segment repeats it, so that older segments can be dropped. Unlike the
/// in-memory state, this metadata excludes queued writes.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct DurableMetadata {
    /// The chain value for the group's next record.
    pub(crate) link: u64,
    vote: Option<Ballot>,
    committed: Option<LogPosition>,
    purged: Option<LogPosition>,
}

impl DurableMetadata {
    pub(crate) fn apply_record(&mut self, body: &RecordBody) {
        match body {
            RecordBody::Entry(..) | RecordBody::Truncate(_) => {}
            RecordBody::Vote(ballot) => self.vote = Some(*ballot),
            RecordBody::Committed(position) => self.committed = *position,
            RecordBody::Purge(position) => self.purged = Some(*position),
        }
    }

    fn record_bodies(&self) -> impl Iterator<Item = RecordBody> {
        let purged = self.purged.map(RecordBody::Purge);
        let vote = self.vote.map(RecordBody::Vote);
        purged.into_iter().chain(vote).chain([RecordBody::Committed(self.committed)])
    }
}

pub(crate) struct Syncer {
    shared: Arc<Shared>,
    head: Head,
    manifest: Manifest,
    /// The buffer for frames, kept for its capacity.
    frame: Vec<u8>,
    ended: bool,
}

impl Drop for Syncer {
    /// If the syncer panics, all waiting writes must fail, or the node would wait forever.
    fn drop(&mut self) {
        if !self.ended {
            let died = io::Error::other("the log's syncer panicked");
            self.shared.fail(&died);
            self.fail_queued_writes(&died);
        }
    }
}

/// The callback for an item, and the queue space that it holds.
type Waiter = (Option<OnFlushed>, Option<OwnedSemaphorePermit>);

fn split(items: Vec<PendingWrite>) -> (Vec<(GroupId, RecordBody)>, Vec<Waiter>) {
    let mut records = Vec::new();
    let mut waiting = Vec::new();
    for item in items {
        records.extend(item.bodies.into_iter().map(|body| (item.group, body)));
        waiting.push((item.on_flushed, item.space));
    }
    (records, waiting)
}

fn fail_waiters(waiting: Vec<Waiter>, error: &io::Error) {
    for tell in waiting.into_iter().filter_map(|(tell, _space)| tell) {
        tell(Err(io::Error::new(error.kind(), error.to_string())));
    }
}

/// Takes the items for the next frames. Commit points alone cause no write: they wait for another item, or until the
/// log is closed.
fn take_batch(queue: &mut VecDeque<PendingWrite>, is_last: bool, bytes_max: usize) -> Option<Vec<PendingWrite>> {
    if queue.iter().all(|item| item.on_flushed.is_none()) && !is_last {
        return None;
    }
    let mut items = Vec::new();
    let mut bytes = 0;
    while let Some(item) = queue.front() {
        bytes += item.bytes;
        if (bytes > bytes_max || item.is_atomic) && !items.is_empty() {
            break;
        }
        let is_whole = item.is_atomic;
        items.extend(queue.pop_front());
        if is_whole {
            break;
        }
    }
    (!items.is_empty()).then_some(items)
}

/// An entry and its location on disk.
struct WrittenEntry {
    group: GroupId,
    position: LogPosition,
    location: RecordLocation,
}

impl Syncer {
    pub(crate) fn new(shared: Arc<Shared>, head: Head, manifest: Manifest) -> Self {
        Self { shared, head, manifest, frame: Vec::new(), ended: false }
    }

    /// Writes frames until the log is closed or the disk fails.
    pub(crate) async fn run(mut self) {
        let frame_bytes_max = self.shared.config.frame_bytes_max;
        while let Some(items) =
            self.shared.queue.take(|queue, is_last| take_batch(queue, is_last, frame_bytes_max)).await
        {
            let (records, waiting) = split(items);
            lock(&self.shared.instruments.sync_times).set_busy(true);
            if let Err(error) = self.write(records).await {
                self.shared.fail(&error);
                fail_waiters(waiting, &error);
                break;
            }
            for tell in waiting.into_iter().filter_map(|(tell, _space)| tell) {
                tell(Ok(()));
            }
            if let Err(error) = self.drop_segments().await {
                self.shared.fail(&error);
                break;
            }
            lock(&self.shared.instruments.sync_times).set_busy(false);
        }
        if self.shared.failure.get().is_none() {
            // Record the synced position, so that recovery can distinguish a corrupt last frame from a torn write.
            let synced = self.head.next_sequence;
            if let Err(error) = self.manifest.set(Extent { synced, ..self.manifest.extent }).await {
                self.shared.fail(&error);
            }
        }
        self.fail_queued_writes(&self.shared.stopped_error());
        self.shared.stopping.send_replace(true);
        self.ended = true;
    }

    /// Closes the queue and fails everything in it.
    fn fail_queued_writes(&self, error: &io::Error) {
        fail_waiters(split(self.shared.queue.close().into()).1, error);
    }

    /// Writes `records` in one or more frames. Each frame is synced before the next one is written.
    async fn write(&mut self, records: Vec<(GroupId, RecordBody)>) -> io::Result<()> {
        let mut rest = &records[..];
        while !rest.is_empty() {
            let taken = self.write_frame(rest).await?;
            rest = &rest[taken..];
        }
        Ok(())
    }

    /// Writes as many of `records` as fit into one frame, and returns their number.
    async fn write_frame(&mut self, records: &[(GroupId, RecordBody)]) -> io::Result<usize> {
        let budget = self.shared.config.frame_len_max();
        let mut len = FRAME_HEADER_LEN;
        let mut count = 0;
        for (_, body) in records {
            len += record::record_len(record::payload_len(body));
            if count > 0 && len as u64 > budget {
                break;
            }
            count += 1;
        }
        let records = &records[..count];
        let body_len: usize = records.iter().map(|(_, body)| record::record_len(record::payload_len(body))).sum();
        let frame_len = (FRAME_HEADER_LEN + body_len) as u64;
        let fits = self.head.segment.is_some() && self.head.offset + frame_len <= self.shared.config.segment_len;
        if !fits {
            self.begin_segment().await?;
        }
        if self.head.offset == SEGMENT_HEADER_LEN {
            // The segment may also come from an earlier run that stopped before writing a frame to it.
            self.write_group_metadata().await?;
        }
        let placed = self.append_and_sync_frame(records).await?;
        for WrittenEntry { group, position, location } in placed {
            let log = lock(&self.shared.groups).get(&group).cloned();
            if let Some(log) = log {
                lock(&log).set_location(position, location);
            }
        }
        Ok(count)
    }

    /// Starts the next segment.
    async fn begin_segment(&mut self) -> io::Result<()> {
        let number = self.manifest.extent.newest + 1;
        let len = self.shared.config.segment_len;
        let make = || segment::create_segment(&*self.shared.disk, number, self.shared.owner, len);
        let segment = match make().await {
            Err(error) if error.kind() == io::ErrorKind::StorageFull => {
                space::release_ballast(&self.shared).await?;
                make().await?
            }
            made => made?,
        };
        // Add the segment to the manifest before writing a frame, so that recovery detects a missing segment.
        let synced = self.head.next_sequence;
        self.manifest.set(Extent { newest: number, synced, ..self.manifest.extent }).await?;
        lock(&self.shared.segments).insert(number, segment.clone());
        self.head.segment = Some(segment);
        self.head.offset = SEGMENT_HEADER_LEN;
        self.shared.set_segment_bytes_left(self.head.bytes_left(self.shared.config.segment_len));
        // On a full disk, assume that this is the last segment until the next disk check.
        self.shared.is_last_segment.store(*self.shared.full.borrow(), Ordering::Relaxed);
        lock(&self.shared.stats).segments += 1;
        self.shared.spare_taken.notify_one();
        Ok(())
    }

    /// Writes the first frame of a segment: the vote, commit point and purge point of every group.
    async fn write_group_metadata(&mut self) -> io::Result<()> {
        let written = &self.head.written;
        let restated: Vec<(GroupId, RecordBody)> =
            written.iter().flat_map(|(group, written)| written.record_bodies().map(|body| (*group, body))).collect();
        if !restated.is_empty() {
            self.append_and_sync_frame(&restated).await?;
        }
        Ok(())
    }

    /// Writes and syncs one frame at the head of the log.
    #[tracing::instrument(level = "debug", skip_all, fields(frame = self.head.next_sequence, records = records.len()))]
    async fn append_and_sync_frame(&mut self, records: &[(GroupId, RecordBody)]) -> io::Result<Vec<WrittenEntry>> {
        let segment = self.head.segment.clone().expect("a segment is begun before the first frame");
        self.frame.clear();
        self.frame.resize(FRAME_HEADER_LEN, 0);
        let mut placed = Vec::new();
        for (group, body) in records {
            let start = self.frame.len();
            let written = self.head.written.entry(*group).or_default();
            written.link = record::encode_record(*group, written.link, body, &mut self.frame);
            written.apply_record(body);
            self.head.extents.apply_record(segment.number, *group, body);
            if let RecordBody::Entry(position, _) = body {
                let offset = u32::try_from(self.head.offset + start as u64).map_err(io::Error::other)?;
                let len = u32::try_from(self.frame.len() - start).map_err(io::Error::other)?;
                let location = RecordLocation { segment: segment.number, offset, len };
                placed.push(WrittenEntry { group: *group, position: *position, location });
            }
        }
        let body_len = self.frame.len() - FRAME_HEADER_LEN;
        let record_count = u32::try_from(records.len()).map_err(io::Error::other)?;
        let header = record::encode_frame_header(segment.number, self.head.next_sequence, record_count, body_len);
        self.frame[..FRAME_HEADER_LEN].copy_from_slice(&header);
        segment.file.write_at(self.head.offset, &self.frame).await?;
        let before_sync = tokio::time::Instant::now();
        segment.file.sync_data().await?;
        lock(&self.shared.instruments.sync_times).record_sync();
        let sync_nanos = u64::try_from(before_sync.elapsed().as_nanos()).unwrap_or(u64::MAX);
        self.shared.instruments.sync.observe_duration(before_sync.elapsed());
        self.shared.instruments.records.observe(records.len() as u64);
        self.head.offset += self.frame.len() as u64;
        self.shared.set_segment_bytes_left(self.head.bytes_left(self.shared.config.segment_len));
        self.shared.frames.store(self.head.next_sequence, Ordering::SeqCst);
        self.head.next_sequence += 1;
        let mut stats = lock(&self.shared.stats);
        stats.frames += 1;
        stats.records += records.len() as u64;
        stats.bytes += self.frame.len() as u64;
        stats.sync_nanos = stats.sync_nanos.saturating_add(sync_nanos);
        stats.sync_mean_nanos = stats.sync_mean_nanos - stats.sync_mean_nanos / 8 + sync_nanos / 8;
        Ok(placed)
    }

    /// Drops old segments in order, as long as all their entries are durably purged. Keeps the current segment.
    async fn drop_segments(&mut self) -> io::Result<()> {
        let Some(current) = self.head.segment.as_ref().map(|segment| segment.number) else { return Ok(()) };
        let Some(first) = lock(&self.shared.segments).keys().next().copied() else { return Ok(()) };
        // Until the current segment has its first frame, only older segments hold the votes and purge points.
        if first == current || self.head.offset == SEGMENT_HEADER_LEN {
            return Ok(());
        }
        let needed = self.head.extents.first_needed(first, &self.head.written).unwrap_or(current).min(current);
        let dropped: Vec<u64> = lock(&self.shared.segments).range(..needed).map(|(number, _)| *number).collect();
        if dropped.is_empty() {
            return Ok(());
        }
        // Update the manifest first, so that it never lists a segment that is missing.
        let synced = self.head.next_sequence;
        self.manifest.set(Extent { oldest: needed, synced, ..self.manifest.extent }).await?;
        for number in dropped {
            lock(&self.shared.segments).remove(&number);
            self.head.extents.0.remove(&number);
            segment::drop_segment(&*self.shared.disk, number, self.shared.has_ample_space()).await?;
        }
        self.shared.disk.sync_directory().await
    }
}
