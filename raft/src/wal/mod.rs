//! The write-ahead log that all groups of a node share. Group commit makes all pending writes durable with one sync.
//!
//! ```text
//! group 3 ─append─┐                      ┌─▶ group 3: on disk
//! group 5 ─vote───┼─▶ queue ─▶ Syncer ───┼─▶ group 5: on disk        callbacks, in the order of the queue
//! group 3 ─append─┘   (one frame, one fdatasync)
//! ```
//!
//! Everything that queued up while the last frame was being synced goes into the next frame. A write is acknowledged
//! only after the sync of its frame has returned. The first disk error is final: every waiting and later call fails,
//! and [`Wal::failed`] tells the node to stop.
//!
//! Segments are zeroed files of one size. Each begins with the current vote, commit point and purge point of every
//! group. So a segment can be dropped, with all before it, once its entries are purged. Entries that a group cannot
//! purge are copied to the end of the log, so that they do not keep old segments. A manifest lists the segments.

mod cold_reader;
mod config;
mod error;
mod group_log;
mod manifest;
mod move_up;
mod peer_positions;
mod record;
mod recover;
mod resident;
mod run_history;
mod segment;
mod space;
mod stamp;
mod sync_times;
mod syncer;
#[cfg(test)]
mod tests;
mod torn_tail;
#[expect(clippy::disallowed_methods, reason = "it reads the files of a node that does not run")]
mod verify;

pub use config::WalConfig;
pub use error::OpenError;
pub(crate) use manifest::MANIFEST_NAME;
pub use move_up::MovedUp;
pub(crate) use peer_positions::{PeerPosition, PeerPositions};
pub use record::{Ballot, EntryBody};
pub use recover::RecoveryReport;
pub(crate) use run_history::RunHistory;
pub use stamp::Owner;
pub(crate) use stamp::{BadStamp, decode as decode_stamp, encode as encode_stamp};
pub use torn_tail::accept;
pub(crate) use verify::{LogSummary, verify};
pub use vestibule_cluster::LogPosition;

use crate::seams::{Disk, Spawner};
use cold_reader::{ColdReader, SegmentRange};
use group_log::{EntryLookup, GroupLog, RecordLocation};
use record::RecordBody;
use segment::Segment;
use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore, oneshot, watch};
use vestibule_engine::GroupId;
use vestibule_sync::distribution::Distribution;
use vestibule_sync::hand_off::HandOff;

/// Called when a write is durable or has failed permanently.
pub type OnFlushed = Box<dyn FnOnce(io::Result<()>) + Send>;

/// A write that waits for the syncer.
struct PendingWrite {
    group: GroupId,
    bodies: Vec<RecordBody>,
    bytes: usize,
    /// Whether the write must go into a single frame. Such a write always fits.
    is_atomic: bool,
    /// `None` for a commit point, which has no waiter and does not trigger a sync.
    on_flushed: Option<OnFlushed>,
    space: Option<OwnedSemaphorePermit>,
}

/// The log of a node. Clones share it.
#[derive(Clone)]
pub struct Wal {
    shared: Arc<Shared>,
}

struct Shared {
    config: WalConfig,
    owner: Owner,
    disk: Arc<dyn Disk>,
    groups: Mutex<BTreeMap<GroupId, Arc<Mutex<GroupLog>>>>,
    segments: Mutex<BTreeMap<u64, Segment>>,
    cold_reader: ColdReader,
    /// The next entry's sequence number, counted across all groups.
    next_entry_sequence: AtomicU64,
    /// Bytes appended since entries in memory were last evicted.
    added_bytes: AtomicUsize,
    queue: HandOff<PendingWrite>,
    queue_space: Arc<Semaphore>,
    stopping: watch::Sender<bool>,
    /// The number of running tasks that write files.
    writers: watch::Sender<usize>,
    failure: OnceLock<String>,
    failed: watch::Sender<bool>,
    stats: Mutex<WalStats>,
    full: watch::Sender<bool>,
    /// Bytes free on the disk at the last check, and its size.
    free_bytes: AtomicU64,
    size_bytes: AtomicU64,
    /// Bytes left in the current segment.
    segment_bytes_left: AtomicU64,
    /// The disk is full and, as far as known, has no room for another segment.
    is_last_segment: AtomicBool,
    /// A segment was started, which may have used up the spare file.
    spare_taken: Notify,
    /// The number of the last frame when the log was opened, and of the last one on disk.
    frames_at_open: u64,
    frames: AtomicU64,
    runs: RunHistory,
    peer_positions: watch::Sender<PeerPositions>,
    has_torn_tail: watch::Sender<bool>,
    instruments: WalInstruments,
}

/// The syncer's metrics.
#[derive(Debug, Default)]
pub(crate) struct WalInstruments {
    /// The durations of syncs.
    pub(crate) sync: Distribution,
    /// The numbers of records per sync.
    pub(crate) records: Distribution,
    sync_times: Mutex<sync_times::SyncTimes>,
}

impl WalInstruments {
    pub(crate) fn sync_times(&self) -> sync_times::SyncTimes {
        *lock(&self.sync_times)
    }
}

/// Totals since the log was opened.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct WalStats {
    /// Frames written and synced.
    pub frames: u64,
    /// The number of records written.
    pub records: u64,
    /// The number of bytes written.
    pub bytes: u64,
    /// Time spent in syncs, in nanoseconds.
    pub sync_nanos: u64,
    /// The recent duration of a sync, in nanoseconds: a moving average with weight 1/8 for the newest.
    pub sync_mean_nanos: u64,
    /// Segments started.
    pub segments: u64,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no holder of this lock panics")
}

impl Wal {
    /// Opens the log in `disk`, verifies every byte of it, and starts its tasks. Reports what it found. An empty
    /// directory becomes an empty log.
    /// A node must add its `run` to the run history before it contacts a peer.
    pub async fn open(
        disk: Arc<dyn Disk>,
        owner: Owner,
        config: WalConfig,
        spawner: &dyn Spawner,
        run: Option<u64>,
    ) -> Result<(Self, RecoveryReport), OpenError> {
        let recovered = recover::recover(&disk, owner, &config, run).await?;
        let (generation, seen) = peer_positions::read(&*disk, owner).await.map_err(OpenError::Io)?;
        let is_cut = recovered.manifest.torn_frame.is_some();
        let queue_space = Arc::new(Semaphore::new(config.queue_bytes_max));
        let (cold_reader, reading) = ColdReader::new();
        spawner.spawn_blocking_task("wal-reader", Box::pin(reading)).map_err(OpenError::Io)?;
        let head_left = recovered.head.bytes_left(config.segment_len);
        let shared = Arc::new(Shared {
            cold_reader,
            next_entry_sequence: AtomicU64::new(recovered.next_stamp),
            added_bytes: AtomicUsize::new(0),
            groups: Mutex::new(recovered.groups),
            segments: Mutex::new(recovered.segments),
            config,
            owner,
            disk,
            queue: HandOff::default(),
            queue_space,
            stopping: watch::Sender::new(false),
            writers: watch::Sender::new(0),
            failure: OnceLock::new(),
            failed: watch::Sender::new(false),
            stats: Mutex::default(),
            instruments: WalInstruments::default(),
            full: watch::Sender::new(false),
            free_bytes: AtomicU64::new(0),
            size_bytes: AtomicU64::new(0),
            segment_bytes_left: AtomicU64::new(head_left),
            is_last_segment: AtomicBool::new(false),
            spare_taken: Notify::new(),
            frames_at_open: recovered.frames,
            frames: AtomicU64::new(recovered.frames),
            runs: recovered.manifest.runs.clone(),
            peer_positions: watch::Sender::new(seen),
            has_torn_tail: watch::Sender::new(is_cut),
        });
        let syncer = syncer::Syncer::new(shared.clone(), recovered.head, recovered.manifest);
        let syncing = WriterGuard::begin(&shared).run(syncer.run());
        spawner.spawn_blocking_task("wal-syncer", Box::pin(syncing)).map_err(OpenError::Io)?;
        let keeping = WriterGuard::begin(&shared).run(space::monitor_disk_space(shared.clone()));
        spawner.spawn_blocking_task("wal-room", Box::pin(keeping)).map_err(OpenError::Io)?;
        let positions = shared.peer_positions.subscribe();
        let noting = WriterGuard::begin(&shared).run(peer_positions::run_writer(shared.clone(), positions, generation));
        spawner.spawn_blocking_task("wal-seen", Box::pin(noting)).map_err(OpenError::Io)?;
        if is_cut {
            let marking = WriterGuard::begin(&shared).run(torn_tail::clear_marker_when_recovered(shared.clone()));
            spawner.spawn_blocking_task("wal-cut", Box::pin(marking)).map_err(OpenError::Io)?;
        }
        Ok((Self { shared }, recovered.report))
    }

    /// Creates an empty log in `disk`. Cleans up after an earlier attempt that a crash interrupted.
    pub async fn create(disk: &dyn Disk, owner: Owner) -> io::Result<()> {
        manifest::Manifest::create(disk, owner).await.map(drop)
    }

    /// The log of one group.
    pub fn group(&self, group: GroupId) -> WalGroup {
        let log = lock(&self.shared.groups).entry(group).or_default().clone();
        WalGroup { shared: self.shared.clone(), group, log }
    }

    /// All groups that have records in the log.
    pub fn groups(&self) -> Vec<GroupId> {
        lock(&self.shared.groups).keys().copied().collect()
    }

    /// The largest entry that the log accepts, in bytes.
    pub(crate) fn entry_len_max(&self) -> usize {
        self.shared.config.entry_len_max()
    }

    /// Totals since the log was opened.
    pub fn stats(&self) -> WalStats {
        *lock(&self.shared.stats)
    }

    /// The disk's name, as shown to operators.
    pub(crate) fn disk_name(&self) -> String {
        self.shared.disk.name()
    }

    pub(crate) fn instruments(&self) -> &WalInstruments {
        &self.shared.instruments
    }

    /// Bytes that wait for the syncer.
    pub(crate) fn queued_bytes(&self) -> u64 {
        self.shared.queued_bytes()
    }

    /// Whether the log is about to run out of disk space: see [`WalGroup::is_out_of_room`].
    pub fn is_out_of_room(&self) -> bool {
        self.shared.is_out_of_room()
    }

    /// Subscribes to the disk-full state. While the disk is full, the node must reject every write that it can.
    pub fn watch_full(&self) -> watch::Receiver<bool> {
        self.shared.full.subscribe()
    }

    /// Bytes free on the disk, and its size; 0 where unknown. At most two seconds old.
    pub(crate) fn disk_space(&self) -> (u64, u64) {
        (self.shared.free_bytes.load(Ordering::Relaxed), self.shared.size_bytes.load(Ordering::Relaxed))
    }

    /// The number of segments, and the groups that hold entries in the oldest one. Purging those groups frees segments.
    pub(crate) fn oldest_segment_holders(&self) -> (usize, Vec<GroupId>) {
        let segments = lock(&self.shared.segments).len();
        let groups = lock(&self.shared.groups).clone();
        let oldest: BTreeMap<GroupId, u64> =
            groups.iter().filter_map(|(group, log)| Some((*group, lock(log).oldest_segment()?))).collect();
        let least = oldest.values().min().copied();
        (segments, oldest.into_iter().filter(|(_, segment)| Some(*segment) == least).map(|(group, _)| group).collect())
    }

    /// Waits until the disk fails, and returns the reason. The node must then stop.
    pub async fn failed(&self) -> String {
        let mut failed = self.shared.failed.subscribe();
        // The sender lives in `shared`, which this handle keeps alive.
        let _ = failed.wait_for(|failed| *failed).await;
        self.shared.failure.get().cloned().unwrap_or_default()
    }

    /// The reason why the disk has failed, if it has. After [`Self::close`], this includes the last writes.
    pub(crate) fn failure(&self) -> Option<&str> {
        self.shared.failure.get().map(String::as_str)
    }

    /// Writes what is queued, then waits until no task of this log writes files any more, so that the log may be opened
    /// again. Later calls fail.
    pub async fn close(&self) {
        self.shared.stopping.send_replace(true);
        self.shared.queue.finish();
        let mut writers = self.shared.writers.subscribe();
        let _ = writers.wait_for(|writers| *writers == 0).await;
    }
}

impl Shared {
    fn fail(&self, error: &io::Error) {
        let _ = self.failure.set(error.to_string());
        self.failed.send_replace(true);
    }

    fn check_open(&self) -> io::Result<()> {
        if let Some(reason) = self.failure.get() {
            return Err(io::Error::other(format!("the log failed before: {reason}")));
        }
        if *self.stopping.borrow() {
            return Err(closed());
        }
        Ok(())
    }

    /// The error returned once the log has failed or is closed.
    fn stopped_error(&self) -> io::Error {
        self.check_open().err().unwrap_or_else(closed)
    }
}

/// A guard that counts a file-writing task as running until it is dropped.
struct WriterGuard(Arc<Shared>);

impl WriterGuard {
    fn begin(shared: &Arc<Shared>) -> Self {
        shared.writers.send_modify(|writers| *writers += 1);
        Self(shared.clone())
    }

    async fn run(self, task: impl Future<Output = ()>) {
        task.await;
    }
}

impl Drop for WriterGuard {
    fn drop(&mut self) {
        self.0.writers.send_modify(|writers| *writers -= 1);
    }
}

fn closed() -> io::Error {
    io::Error::other("the log is closed")
}

/// The log of one group of a node.
#[derive(Clone)]
pub struct WalGroup {
    shared: Arc<Shared>,
    group: GroupId,
    log: Arc<Mutex<GroupLog>>,
}

impl WalGroup {
    /// The group.
    pub fn id(&self) -> GroupId {
        self.group
    }

    /// The last entry, or the purge point when there is none.
    pub fn last(&self) -> Option<LogPosition> {
        lock(&self.log).last()
    }

    /// Drops the entries that are on disk from memory. They are read from there if a follower still needs them.
    pub(crate) fn evict_all(&self) {
        lock(&self.log).evict(usize::MAX, u64::MAX);
    }

    /// The purge point.
    pub fn purged(&self) -> Option<LogPosition> {
        lock(&self.log).purged
    }

    /// The position of the entry at an index, if the log has it.
    pub fn position(&self, index: u64) -> Option<LogPosition> {
        lock(&self.log).position(index)
    }

    /// The number of entries in the log.
    pub fn len(&self) -> usize {
        lock(&self.log).len()
    }

    /// The size on disk of the entries from this index on.
    pub(crate) fn stored_bytes_from(&self, index: u64) -> u64 {
        lock(&self.log).stored_bytes_from(index)
    }

    /// Whether the entry is in memory and not on disk yet.
    pub fn is_pending(&self, index: u64) -> bool {
        lock(&self.log).is_pending(index)
    }

    /// Whether the disk is full. While it is, the node must reject every write that it can.
    pub fn is_disk_full(&self) -> bool {
        *self.shared.full.borrow()
    }

    /// Whether the log has nearly filled the last segment that fits on the disk. The remainder is reserved for votes,
    /// so the group must reject replicated entries until entries are purged or disk space is freed.
    pub fn is_out_of_room(&self) -> bool {
        self.shared.is_out_of_room()
    }

    /// Whether the disk has space for a checkpoint of about this size. Checking first keeps the checkpoint store from
    /// hitting a full disk.
    pub(crate) async fn has_room_for_checkpoint(&self, bytes: u64) -> io::Result<bool> {
        self.shared.has_room_for_checkpoint(bytes).await
    }

    /// Whether the log has no entries.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The vote last saved.
    pub fn vote(&self) -> Option<Ballot> {
        lock(&self.log).vote
    }

    /// The commit point last saved.
    pub fn committed(&self) -> Option<LogPosition> {
        lock(&self.log).committed
    }

    /// Saves the vote; returns once it is on disk.
    pub async fn save_vote(&self, ballot: Ballot) -> io::Result<()> {
        let flushed = {
            let mut log = lock(&self.log);
            log.vote = Some(ballot);
            self.enqueue_and_wait(vec![RecordBody::Vote(ballot)])?
        };
        wait_flushed(flushed).await?;
        lock(&self.log).durable_vote = Some(ballot);
        Ok(())
    }

    /// The last vote that is on disk. It may have been sent to others, so it must never be forgotten.
    pub fn promised(&self) -> Option<Ballot> {
        lock(&self.log).durable_vote
    }

    /// Saves the commit point with the next frame, after everything that was queued before. So it never names an entry
    /// that is not on disk. Losing a commit point costs a replay, never an entry.
    pub fn save_committed(&self, committed: Option<LogPosition>) -> io::Result<()> {
        self.shared.check_open()?;
        let mut log = lock(&self.log);
        log.committed = committed;
        let bodies = vec![RecordBody::Committed(committed)];
        let amended = self.shared.queue.amend(|queue| {
            // If the last queued item of this group is an older commit point, replace it.
            match queue.iter_mut().rev().find(|item| item.group == self.group) {
                Some(item) if item.on_flushed.is_none() => item.bodies = bodies,
                _ => {
                    let bytes = record::record_len(1);
                    let is_whole = false;
                    queue.push_back(PendingWrite {
                        group: self.group,
                        bodies,
                        bytes,
                        is_atomic: is_whole,
                        on_flushed: None,
                        space: None,
                    });
                }
            }
        });
        amended.ok_or_else(|| self.shared.stopped_error())
    }

    /// Appends entries. They can be read as soon as this returns; `on_flushed` is called once they are on disk.
    pub async fn append(&self, entries: Vec<(LogPosition, EntryBody)>, on_flushed: OnFlushed) -> io::Result<()> {
        let bytes: usize = entries.iter().map(|(_, body)| record::record_len(body.bytes().len())).sum();
        let entry_len_max = self.shared.config.entry_len_max();
        if let Some((position, body)) = entries.iter().find(|(_, body)| body.bytes().len() > entry_len_max) {
            let index = position.index;
            let len = body.bytes().len();
            return Err(io::Error::other(format!("entry {index} has {len} bytes, more than {entry_len_max}")));
        }
        let want = u32::try_from(bytes.min(self.shared.config.queue_bytes_max)).unwrap_or(u32::MAX);
        let space = self.shared.queue_space.clone().acquire_many_owned(want).await.map_err(io::Error::other)?;
        {
            let mut log = lock(&self.log);
            self.shared.check_open()?;
            let mut bodies = Vec::with_capacity(entries.len());
            for (position, body) in entries {
                let stamp = self.shared.next_entry_sequence.fetch_add(1, Ordering::Relaxed);
                log.append(stamp, position, body.clone(), None).map_err(|due| {
                    io::Error::other(format!(
                        "entry {} of {} leaves a gap: the next entry is {due}",
                        position.index, self.group
                    ))
                })?;
                bodies.push(RecordBody::Entry(position, body));
            }
            let group = self.group;
            let is_whole = false;
            let on_flushed = Some(on_flushed);
            let space = Some(space);
            self.enqueue(PendingWrite { group, bodies, bytes, is_atomic: is_whole, on_flushed, space })?;
        }
        self.shared.record_appended_bytes(bytes);
        Ok(())
    }

    /// Deletes every entry after `last`. Returns once that is on disk.
    pub async fn truncate(&self, last: Option<LogPosition>) -> io::Result<()> {
        let flushed = {
            let mut log = lock(&self.log);
            log.truncate(last);
            self.enqueue_and_wait(vec![RecordBody::Truncate(last)])?
        };
        wait_flushed(flushed).await
    }

    /// Deletes every entry up to `upto`. Returns once that is on disk.
    pub async fn purge(&self, upto: LogPosition) -> io::Result<()> {
        let flushed = {
            let mut log = lock(&self.log);
            log.purge(upto);
            self.enqueue_and_wait(vec![RecordBody::Purge(upto)])?
        };
        wait_flushed(flushed).await
    }

    /// The entries from `start` up to, but not including, `end`, in order. Returns at most `bytes_max` of bodies, but
    /// at least one entry if there is any.
    pub async fn read(&self, start: u64, end: u64, bytes_max: usize) -> io::Result<Vec<(LogPosition, EntryBody)>> {
        self.read_with(Some(&self.shared.cold_reader), start, end, bytes_max).await
    }

    /// Like [`Self::read`], but may block the calling thread. For tools that inspect a node from outside.
    pub async fn read_here(&self, start: u64, end: u64, bytes_max: usize) -> io::Result<Vec<(LogPosition, EntryBody)>> {
        self.read_with(None, start, end, bytes_max).await
    }

    async fn read_with(
        &self,
        reader: Option<&ColdReader>,
        start: u64,
        end: u64,
        bytes_max: usize,
    ) -> io::Result<Vec<(LogPosition, EntryBody)>> {
        let found = lock(&self.log).find(start, end, bytes_max);
        let ranges: Vec<io::Result<SegmentRange>> = found
            .iter()
            .filter_map(|entry| match entry {
                EntryLookup::InMemory(..) => None,
                EntryLookup::OnDisk(position, location) => Some(self.segment_range(*position, *location)),
            })
            .collect();
        let mut read = match ranges.is_empty() {
            true => Vec::new(),
            false => self.read_ranges(reader, ranges).await?,
        }
        .into_iter();
        let mut entries = Vec::with_capacity(found.len());
        for entry in found {
            match entry {
                EntryLookup::InMemory(position, body) => entries.push((position, body)),
                EntryLookup::OnDisk(position, location) => {
                    let bytes = read.next().unwrap_or_else(|| Err(closed()));
                    match bytes.and_then(|bytes| self.decode_entry(position, location, bytes)) {
                        Ok(body) => entries.push((position, body)),
                        // The entry was purged, and its segment dropped, between the look-up and the read.
                        Err(_) if self.purged().is_some_and(|purged| purged.index >= position.index) => entries.clear(),
                        Err(error) => match self.read_relocated(reader, position, location).await? {
                            Some(body) => entries.push((position, body)),
                            None => return Err(error),
                        },
                    }
                }
            }
        }
        Ok(entries)
    }

    fn segment_range(&self, position: LogPosition, location: RecordLocation) -> io::Result<SegmentRange> {
        let gone = || io::Error::other(format!("segment {} of entry {} is gone", location.segment, position.index));
        let segment = lock(&self.shared.segments).get(&location.segment).cloned().ok_or_else(gone)?;
        Ok(SegmentRange { segment, offset: u64::from(location.offset), len: location.len as usize })
    }

    /// Reads the ranges. A range whose segment was dropped yields an error.
    async fn read_ranges(
        &self,
        reader: Option<&ColdReader>,
        ranges: Vec<io::Result<SegmentRange>>,
    ) -> io::Result<Vec<io::Result<Vec<u8>>>> {
        let mut there = Vec::with_capacity(ranges.len());
        let mut results = Vec::with_capacity(ranges.len());
        for range in ranges {
            results.push(range.map(|range| there.push(range)));
        }
        let read = match reader {
            Some(reader) => reader.read(there).await?,
            None => cold_reader::read_all(there, || true).await,
        };
        let mut read = read.into_iter();
        Ok(results.into_iter().map(|there| there.and_then(|()| read.next().unwrap_or_else(|| Err(closed())))).collect())
    }

    fn decode_entry(&self, position: LogPosition, location: RecordLocation, bytes: Vec<u8>) -> io::Result<EntryBody> {
        match record::decode_record(&bytes.into()) {
            Ok((record, _, _)) => match record.body {
                RecordBody::Entry(found, body) if found == position && record.group == self.group => Ok(body),
                _ => Err(corrupt(position, location, "found a different record")),
            },
            Err(malformed) => Err(corrupt(position, location, &malformed.0)),
        }
    }

    fn enqueue(&self, item: PendingWrite) -> io::Result<()> {
        self.shared.queue.push(item).map_err(|_| self.shared.stopped_error())
    }

    /// The caller must hold the group's lock, so that the order on disk is the order of the calls.
    fn enqueue_and_wait(&self, bodies: Vec<RecordBody>) -> io::Result<oneshot::Receiver<io::Result<()>>> {
        self.shared.check_open()?;
        let bytes = bodies.iter().map(|body| record::record_len(record::payload_len(body))).sum();
        let (on_flushed, flushed) = flush_callback();
        let group = self.group;
        let is_whole = false;
        self.enqueue(PendingWrite {
            group,
            bodies,
            bytes,
            is_atomic: is_whole,
            on_flushed: Some(on_flushed),
            space: None,
        })?;
        Ok(flushed)
    }
}

/// A callback for a write, and the receiver that waits for it.
fn flush_callback() -> (OnFlushed, oneshot::Receiver<io::Result<()>>) {
    let (tell, flushed) = oneshot::channel();
    let on_flushed: OnFlushed = Box::new(move |result| {
        let _ = tell.send(result);
    });
    (on_flushed, flushed)
}

async fn wait_flushed(flushed: oneshot::Receiver<io::Result<()>>) -> io::Result<()> {
    flushed.await.unwrap_or_else(|_| Err(io::Error::other("the log stopped before the write was on disk")))
}

fn corrupt(position: LogPosition, location: RecordLocation, reason: &str) -> io::Error {
    let message = format!(
        "entry {} in segment {:016x} at byte {} is damaged: {reason}",
        position.index, location.segment, location.offset
    );
    io::Error::new(io::ErrorKind::InvalidData, message)
}
