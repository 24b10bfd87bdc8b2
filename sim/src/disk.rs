//! A disk whose power can be cut.
//!
//! Writes go to a page cache. A file sync copies that file's cache to the platter; a directory sync does the same for
//! file names. After a power cut all synced data is intact. Each unsynced write has reached the platter whole, in part
//! or not at all, sector by sector and in any order. A file that was created or grew without a sync may have its old
//! length. Of the unsynced name changes a prefix survives, each change whole, as with a journaling file system.
//!
//! A disk can have a capacity; a write beyond it fails. Operations can be slow or fail: a failed write leaves a part of
//! its data behind, and a failed sync silently loses a part of what it should have made durable, as on real disks.

mod file;
#[cfg(test)]
mod tests;

use crate::kind::Kind;
use crate::power::{Edge, End, Fuse, Pass, Power};
use crate::tally::Tally;
use file::{FRAME_MAGIC, FRAMES_START, FileState, SECTOR_LEN};
use futures::future::BoxFuture;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use std::collections::BTreeMap;
use std::io;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_raft::seams::{Disk, DiskFile};

/// Bytes of the stamp at the start of a segment.
const SEGMENT_STAMP_LEN: usize = 56;
/// The offset of the frame number within a frame. The next constant locates the sync watermark in each manifest slot:
/// all frames below the watermark are synced.
const FRAME_NUMBER_AT: usize = 16;
const MANIFEST_SYNCED_AT: [usize; 2] = [72, 4096 + 72];
/// The offsets of the run history after each manifest slot.
const RUN_HISTORIES: [Range<usize>; 2] = [80..512, 4096 + 80..4096 + 512];
/// The lengths of frame and record headers, the offset of a record's kind in its header, and the kinds that truncate
/// and purge a log.
const FRAME_HEADER_LEN: usize = 32;
const RECORD_HEADER_LEN: usize = 48;
const RECORD_KIND_AT: usize = 12;
const KIND_TRUNCATE: u8 = 6;
const KIND_PURGE: u8 = 7;

/// An operation that can be made to fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Op {
    /// A write to a file.
    Write,
    /// A read from a file.
    Read,
    /// A sync of a file.
    Sync,
    /// A directory sync.
    SyncDirectory,
    /// The creation of a file.
    Create,
    /// Renaming a file.
    Rename,
    /// Removing a file.
    Remove,
}

impl Op {
    /// The fault that a failure of this operation counts as.
    fn kind(self) -> Kind {
        match self {
            Self::Write => Kind::WriteError,
            Self::Read => Kind::ReadError,
            Self::Sync => Kind::SyncError,
            Self::SyncDirectory => Kind::DirectorySyncError,
            Self::Create => Kind::CreateError,
            Self::Rename | Self::Remove => Kind::NameError,
        }
    }
}

/// A simulated disk. Clones share it, and it outlives the node that uses it.
#[derive(Clone)]
pub struct SimDisk {
    inner: Arc<Mutex<Inner>>,
    power: Power,
    tally: Tally,
}

type FileId = u64;

struct Inner {
    random: ChaCha8Rng,
    files: BTreeMap<FileId, FileState>,
    names: BTreeMap<String, FileId>,
    durable_names: BTreeMap<String, FileId>,
    /// The directory contents after each change since the last directory sync.
    unsynced_names: Vec<BTreeMap<String, FileId>>,
    next_file: FileId,
    /// The number of power cuts so far. A power cut invalidates all open handles.
    life: u64,
    operations: u64,
    lost_sectors: u64,
    /// The maximum total size of all named files, in bytes.
    capacity: u64,
    /// Whether a lack of space was counted already.
    was_full: bool,
    /// Operations left until one fails, by kind.
    failures: BTreeMap<Op, u64>,
    sync_delay: Duration,
    /// How long a write or a read takes.
    delay: Duration,
    /// Whether a delayed operation was counted since the delays were set.
    was_slow: bool,
    /// Each delayed operation holds a clone until it ends or is cancelled.
    delayed: Arc<()>,
}

impl SimDisk {
    /// An empty disk with its own power supply. What survives a power cut is drawn from `seed`.
    pub fn new(seed: u64) -> Self {
        Self::of_machine(seed, Power::default(), Tally::default())
    }

    /// An empty disk on a machine's power supply.
    pub(crate) fn of_machine(seed: u64, power: Power, tally: Tally) -> Self {
        let inner = Inner {
            random: ChaCha8Rng::seed_from_u64(seed),
            files: BTreeMap::new(),
            names: BTreeMap::new(),
            durable_names: BTreeMap::new(),
            unsynced_names: Vec::new(),
            next_file: 0,
            life: 0,
            operations: 0,
            lost_sectors: 0,
            capacity: u64::MAX,
            was_full: false,
            failures: BTreeMap::new(),
            sync_delay: Duration::ZERO,
            delay: Duration::ZERO,
            was_slow: false,
            delayed: Arc::default(),
        };
        Self { inner: Arc::new(Mutex::new(inner)), power, tally }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Cuts the power after `operations` more mutating operations. All later operations fail.
    pub fn cut_power_after(&self, operations: u64) {
        self.power.arm(Fuse { edge: None, passes: operations, takes_effect: false, end: End::Power });
    }

    /// Restores the power after [`Self::settle`] and cancels all planned failures.
    pub fn restore_power(&self) {
        self.settle();
        self.power.disarm();
        self.power.restore();
        self.lock().failures.clear();
    }

    /// Cancels all planned failures, delays and the capacity limit.
    pub(crate) fn clear_faults(&self) {
        let mut inner = self.lock();
        inner.failures.clear();
        inner.sync_delay = Duration::ZERO;
        inner.delay = Duration::ZERO;
        inner.capacity = u64::MAX;
    }

    /// Applies the data loss of a power cut: only data that reached the platter remains. Open handles become invalid.
    pub fn settle(&self) {
        let mut guard = self.lock();
        let inner = &mut *guard;
        inner.life += 1;
        for state in inner.files.values_mut() {
            inner.lost_sectors += state.settle_some(state.now(), &mut inner.random);
            state.cached.clone_from(&state.durable);
        }
        let survivors = inner.random.next_u32() as usize % (inner.unsynced_names.len() + 1);
        let mut changes = std::mem::take(&mut inner.unsynced_names);
        changes.truncate(survivors);
        inner.names = changes.pop().unwrap_or_else(|| inner.durable_names.clone());
        inner.durable_names = inner.names.clone();
    }

    /// Removes all files.
    pub fn wipe(&self) {
        let mut inner = self.lock();
        inner.life += 1;
        inner.files.clear();
        inner.names.clear();
        inner.durable_names.clear();
        inner.unsynced_names.clear();
    }

    /// Replaces all files with an older copy.
    pub(crate) fn put_back(&self, files: BTreeMap<String, Vec<u8>>) {
        self.wipe();
        let mut inner = self.lock();
        for (name, bytes) in files {
            let file = inner.next_file;
            inner.next_file += 1;
            inner.files.insert(file, FileState { cached: bytes.clone(), durable: bytes, ..FileState::default() });
            inner.names.insert(name.clone(), file);
            inner.durable_names.insert(name, file);
        }
    }

    /// Removes a file durably, behind the node's back.
    pub(crate) fn lose_file(&self, name: &str) {
        let mut inner = self.lock();
        inner.names.remove(name);
        inner.durable_names.remove(name);
        for names in &mut inner.unsynced_names {
            names.remove(name);
        }
    }

    /// Limits the total size of all files, including existing ones, to this many bytes.
    pub fn set_capacity(&self, capacity: u64) {
        let mut inner = self.lock();
        inner.capacity = capacity;
        inner.was_full = false;
    }

    /// Lets `syncs` more file syncs succeed, then fails one.
    pub fn fail_sync_after(&self, syncs: u64) {
        self.fail_after(Op::Sync, syncs);
    }

    /// Lets `count` more operations of this kind succeed, then fails one.
    pub(crate) fn fail_after(&self, op: Op, count: u64) {
        self.lock().failures.insert(op, count);
    }

    /// Sets how long a sync takes.
    pub fn set_sync_delay(&self, delay: Duration) {
        let mut inner = self.lock();
        inner.sync_delay = delay;
        inner.was_slow = false;
    }

    /// Sets how long a write or a read takes.
    pub(crate) fn set_delay(&self, delay: Duration) {
        let mut inner = self.lock();
        inner.delay = delay;
        inner.was_slow = false;
    }

    /// Whether a delayed operation is in progress. It takes its full time even if the delay is removed meanwhile.
    pub(crate) fn is_delayed(&self) -> bool {
        Arc::strong_count(&self.lock().delayed) > 1
    }

    /// The files that would survive a worst-case power cut: only synced names and synced contents.
    pub(crate) fn durable_files(&self) -> BTreeMap<String, Vec<u8>> {
        let inner = self.lock();
        inner.durable_names.iter().map(|(name, file)| (name.clone(), inner.files[file].durable.clone())).collect()
    }

    /// The total size of all files, in bytes.
    pub fn used_bytes(&self) -> u64 {
        self.lock().used_bytes()
    }

    /// The number of mutating operations so far.
    pub fn operations(&self) -> u64 {
        self.lock().operations
    }

    /// Sectors that power cuts have lost so far.
    pub fn lost_sectors(&self) -> u64 {
        self.lock().lost_sectors
    }

    /// Flips one bit of a file, on the platter and in the cache.
    pub fn flip(&self, name: &str, offset: usize, mask: u8) -> io::Result<()> {
        let mut inner = self.lock();
        let file = inner.file_id(name)?;
        let state = inner.files.get_mut(&file).ok_or_else(not_found)?;
        state.cached[offset] ^= mask;
        state.durable[offset] ^= mask;
        Ok(())
    }

    /// Corrupts the durable log by flipping one bit in a frame that is followed by another. One time in eight, the bit
    /// is in that segment's stamp instead. Returns the location, or `None` if there is no such frame.
    pub(crate) fn rot(&self) -> Option<(String, usize)> {
        let (name, offset, mask) = {
            let mut guard = self.lock();
            let inner = &mut *guard;
            let whole = |file: &FileId| inner.files.get(file).is_some_and(|state| state.frames.len() > 1);
            let mut segments: Vec<(&String, &FileId)> =
                inner.names.iter().filter(|(name, file)| name.ends_with(".wal") && whole(file)).collect();
            if segments.len() > 1 {
                // The oldest segment may be about to be dropped, and is then never read again.
                segments.remove(0);
            }
            let (name, file) = *segments.get(inner.random.next_u32() as usize % segments.len().max(1))?;
            let frames = &inner.files[file].frames;
            let below = frames.len() - 1;
            let nth = inner.random.next_u32() as usize % below;
            let (start, len) = match inner.random.next_u32().is_multiple_of(8) {
                true => (0, SEGMENT_STAMP_LEN),
                false => frames.iter().nth(nth).map(|(start, len)| (*start, *len))?,
            };
            let offset = start + inner.random.next_u32() as usize % len;
            (name.clone(), offset, 1 << (inner.random.next_u32() % 8))
        };
        self.flip(&name, offset, mask).ok()?;
        Some((name, offset))
    }

    /// Flips one bit in the last frame of the log, unless the manifest records that frame as synced. Returns the
    /// location.
    pub(crate) fn rot_tail(&self) -> Option<(String, usize)> {
        let (name, offset, mask) = {
            let mut guard = self.lock();
            let inner = &mut *guard;
            let word = |bytes: &[u8], at: usize| Some(u64::from_le_bytes(bytes.get(at..at + 8)?.try_into().ok()?));
            let manifest = &inner.files[inner.names.get("manifest")?].durable;
            let synced = MANIFEST_SYNCED_AT.iter().filter_map(|at| word(manifest, *at)).max()?;
            let (name, file) = inner.names.iter().rfind(|(name, _)| name.ends_with(".wal"))?;
            let state = &inner.files[file];
            let (start, len) = state.frames.last_key_value().map(|(start, len)| (*start, *len))?;
            if word(&state.durable, start + FRAME_NUMBER_AT)? < synced {
                return None;
            }
            (name.clone(), start + inner.random.next_u32() as usize % len, 1 << (inner.random.next_u32() % 8))
        };
        self.flip(&name, offset, mask).ok()?;
        Some((name, offset))
    }

    /// Flips one bit in a used byte of the manifest. Returns the offset. The run histories are left out: they have most
    /// of the used bytes, but recovery does not depend on them.
    pub(crate) fn rot_manifest(&self) -> Option<usize> {
        const NAME: &str = "manifest";
        let (offset, mask) = {
            let mut guard = self.lock();
            let inner = &mut *guard;
            let file = inner.names.get(NAME)?;
            let durable = &inner.files[file].durable;
            let is_history = |at: &usize| RUN_HISTORIES.iter().any(|history| history.contains(at));
            let said: Vec<usize> = (0..durable.len()).filter(|at| durable[*at] != 0 && !is_history(at)).collect();
            let offset = *said.get(inner.random.next_u32() as usize % said.len().max(1))?;
            (offset, 1 << (inner.random.next_u32() % 8))
        };
        self.flip(NAME, offset, mask).ok()?;
        Some(offset)
    }

    /// Waits as long as the operation takes. Calls from outside a tokio runtime do not wait.
    async fn wait(&self, op: Op) {
        let (delay, kind) = {
            let inner = self.lock();
            match op {
                Op::Sync if inner.sync_delay >= STALL => (inner.sync_delay, Kind::StalledSync),
                Op::Sync => (inner.sync_delay, Kind::SlowSync),
                Op::Write | Op::Read => (inner.delay, Kind::SlowDisk),
                Op::SyncDirectory | Op::Create | Op::Rename | Op::Remove => (Duration::ZERO, Kind::SlowDisk),
            }
        };
        if !delay.is_zero() && tokio::runtime::Handle::try_current().is_ok() {
            let _delayed = self.lock().delayed.clone();
            tokio::time::sleep(delay).await;
            if !std::mem::replace(&mut self.lock().was_slow, true) {
                self.tally.happened(kind);
            }
        }
    }

    /// Runs a mutating operation, unless the power is off or a failure is scheduled. `spoil` applies the partial effect
    /// of a failed operation.
    async fn step<T>(
        &self,
        op: Option<Op>,
        edge: impl FnOnce(&Inner) -> Edge,
        spoil: impl FnOnce(&mut Inner),
        act: impl FnOnce(&mut Inner) -> io::Result<T>,
    ) -> io::Result<T> {
        if let Some(op) = op {
            self.wait(op).await;
        }
        let edge = edge(&self.lock());
        let pass = self.power.pass(edge);
        if pass == Pass::Off {
            return Err(self.power.power_off_error().await);
        }
        let done = {
            let mut inner = self.lock();
            inner.operations += 1;
            match op.filter(|op| inner.is_failing(*op)) {
                Some(op) => {
                    self.tally.happened(op.kind());
                    self.power.record_failure();
                    spoil(&mut inner);
                    Err(io::Error::other(format!("the device failed: {op:?}")))
                }
                None => act(&mut inner),
            }
        };
        if let Err(error) = &done
            && error.kind() == io::ErrorKind::StorageFull
        {
            self.record_disk_full();
        }
        match pass {
            Pass::Last => Err(self.power.power_off_error().await),
            _ => done,
        }
    }

    /// Counts a full disk, once for each capacity limit.
    fn record_disk_full(&self) {
        if !std::mem::replace(&mut self.lock().was_full, true) {
            self.tally.happened(Kind::DiskFull);
        }
    }
}

/// A sync at least this slow counts as stalled. This is longer than any election.
pub(crate) const STALL: Duration = Duration::from_secs(2);

/// Determines a write's crash point from its file name, offset and bytes.
fn write_crash_point(name: &str, offset: u64, bytes: &[u8]) -> Edge {
    if name.starts_with("manifest") {
        return Edge::ManifestWrite;
    }
    if name == "seen" {
        return Edge::SeenWrite;
    }
    if (offset as usize) < FRAMES_START {
        return Edge::SegmentHeader;
    }
    let kinds = record_kinds(bytes);
    match () {
        () if kinds.contains(&KIND_TRUNCATE) => Edge::TruncateWrite,
        () if kinds.contains(&KIND_PURGE) => Edge::PurgeWrite,
        () => Edge::FrameWrite,
    }
}

/// The kinds of the records in a frame.
fn record_kinds(frame: &[u8]) -> Vec<u8> {
    let mut kinds = Vec::new();
    let mut rest = frame.strip_prefix(&FRAME_MAGIC).and_then(|_| frame.get(FRAME_HEADER_LEN..)).unwrap_or_default();
    while let Some(record) = rest.get(..RECORD_HEADER_LEN) {
        kinds.push(record[RECORD_KIND_AT]);
        let payload = u32::from_le_bytes(record[..4].try_into().expect("the slice is 4 bytes long")) as usize;
        rest = rest.get(RECORD_HEADER_LEN + payload.next_multiple_of(8)..).unwrap_or_default();
    }
    kinds
}

fn sync_crash_point(name: &str) -> Edge {
    match name {
        _ if name.starts_with("manifest") => Edge::ManifestSync,
        _ if name.ends_with(".wal") => Edge::FrameSync,
        _ => Edge::FileSync,
    }
}

fn rename_crash_point(from: &str) -> Edge {
    if from.ends_with(".draft") { Edge::FileName } else { Edge::Recycle }
}

fn not_found() -> io::Error {
    io::Error::from(io::ErrorKind::NotFound)
}

impl Inner {
    fn file_id(&self, name: &str) -> io::Result<FileId> {
        self.names.get(name).copied().ok_or_else(not_found)
    }

    fn used_bytes(&self) -> u64 {
        self.names.values().map(|file| self.files[file].cached.len() as u64).sum()
    }

    fn free_bytes(&self) -> u64 {
        self.capacity.saturating_sub(self.used_bytes())
    }

    fn record_name_change(&mut self) {
        self.unsynced_names.push(self.names.clone());
    }

    /// Counts down to a planned failure. Returns whether this operation fails.
    fn is_failing(&mut self, op: Op) -> bool {
        match self.failures.get_mut(&op) {
            Some(0) => self.failures.remove(&op).is_some(),
            Some(left) => {
                *left -= 1;
                false
            }
            None => false,
        }
    }

    fn name_of(&self, file: FileId) -> &str {
        self.names.iter().find(|(_, of)| **of == file).map_or("", |(name, _)| name)
    }
}

struct SimFile {
    disk: SimDisk,
    file: FileId,
    life: u64,
}

impl SimFile {
    fn require_valid_handle(&self, inner: &Inner) -> io::Result<()> {
        if inner.life == self.life { Ok(()) } else { Err(io::Error::other("the handle is from before a power cut")) }
    }

    fn with<T>(&self, act: impl FnOnce(&mut Inner, FileId) -> io::Result<T>) -> io::Result<T> {
        let mut inner = self.disk.lock();
        self.require_valid_handle(&inner)?;
        act(&mut inner, self.file)
    }
}

impl Disk for SimDisk {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        Box::pin(async move {
            self.power.check().await;
            Ok(self.lock().names.keys().cloned().collect())
        })
    }

    fn create<'a>(&'a self, name: &'a str, len: u64) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>> {
        Box::pin(async move {
            let create = |inner: &mut Inner| {
                if inner.names.contains_key(name) {
                    return Err(io::Error::from(io::ErrorKind::AlreadyExists));
                }
                if len > inner.free_bytes() {
                    return Err(io::Error::from(io::ErrorKind::StorageFull));
                }
                let file = inner.next_file;
                inner.next_file += 1;
                let zeroes = vec![0; usize::try_from(len).map_err(io::Error::other)?];
                inner.files.insert(file, FileState { cached: zeroes, ..FileState::default() });
                inner.names.insert(name.to_owned(), file);
                inner.record_name_change();
                Ok((file, inner.life))
            };
            let (file, life) = self.step(Some(Op::Create), |_| Edge::FileCreate, |_| {}, create).await?;
            Ok(Arc::new(SimFile { disk: self.clone(), file, life }) as Arc<dyn DiskFile>)
        })
    }

    fn open<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>> {
        Box::pin(async move {
            self.power.check().await;
            let inner = self.lock();
            let file = inner.file_id(name)?;
            Ok(Arc::new(SimFile { disk: self.clone(), file, life: inner.life }) as Arc<dyn DiskFile>)
        })
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            let rename = |inner: &mut Inner| {
                let file = inner.names.remove(from).ok_or_else(not_found)?;
                inner.names.insert(to.to_owned(), file);
                inner.record_name_change();
                Ok(())
            };
            self.step(Some(Op::Rename), |_| rename_crash_point(from), |_| {}, rename).await
        })
    }

    fn remove<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            let remove = |inner: &mut Inner| {
                inner.names.remove(name).ok_or_else(not_found)?;
                inner.record_name_change();
                Ok(())
            };
            self.step(Some(Op::Remove), |_| Edge::FileRemove, |_| {}, remove).await
        })
    }

    fn sync_directory(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move {
            let sync = |inner: &mut Inner| {
                inner.durable_names = inner.names.clone();
                inner.unsynced_names.clear();
                Ok(())
            };
            self.step(Some(Op::SyncDirectory), |_| Edge::DirectorySync, |_| {}, sync).await
        })
    }

    fn free_bytes(&self) -> BoxFuture<'_, io::Result<u64>> {
        Box::pin(async move {
            self.power.check().await;
            let (free, is_short) = {
                let inner = self.lock();
                let free = inner.free_bytes();
                // A node treats the disk as full when the free space is smaller than its ballast file.
                let ballast = inner.names.get("ballast").map(|file| inner.files[file].cached.len() as u64);
                (free, ballast.is_some_and(|ballast| free < ballast))
            };
            if is_short {
                self.record_disk_full();
            }
            Ok(free)
        })
    }
}

impl DiskFile for SimFile {
    fn size(&self) -> BoxFuture<'_, io::Result<u64>> {
        Box::pin(async move { self.with(|inner, file| Ok(inner.files[&file].cached.len() as u64)) })
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: &'a [u8]) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move {
            let write = |inner: &mut Inner| {
                self.require_valid_handle(inner)?;
                let free = inner.free_bytes();
                let state = inner.files.get_mut(&self.file).ok_or_else(not_found)?;
                let offset = usize::try_from(offset).map_err(io::Error::other)?;
                if (offset + bytes.len()).saturating_sub(state.cached.len()) as u64 > free {
                    return Err(io::Error::from(io::ErrorKind::StorageFull));
                }
                state.write(offset, bytes);
                Ok(())
            };
            // A failed write leaves some of its first sectors in the cache.
            let spoil = |inner: &mut Inner| {
                let part = inner.random.next_u32() as usize % (bytes.len() / SECTOR_LEN + 1) * SECTOR_LEN;
                if let Some(state) = inner.files.get_mut(&self.file) {
                    state.write(usize::try_from(offset).unwrap_or(0), &bytes[..part]);
                }
            };
            let edge = |inner: &Inner| write_crash_point(inner.name_of(self.file), offset, bytes);
            self.disk.step(Some(Op::Write), edge, spoil, write).await
        })
    }

    fn read_at(&self, offset: u64, len: usize) -> BoxFuture<'_, io::Result<Vec<u8>>> {
        Box::pin(async move {
            self.disk.wait(Op::Read).await;
            if turmoil::sim_elapsed().is_some() {
                self.disk.power.check().await;
                if self.disk.lock().is_failing(Op::Read) {
                    self.disk.tally.happened(Kind::ReadError);
                    self.disk.power.record_failure();
                    return Err(io::Error::other("the device failed: Read"));
                }
            }
            self.with(|inner, file| {
                let offset = usize::try_from(offset).map_err(io::Error::other)?;
                let bytes = inner.files[&file].cached.get(offset..offset + len);
                bytes.map(<[u8]>::to_vec).ok_or_else(|| io::Error::from(io::ErrorKind::UnexpectedEof))
            })
        })
    }

    fn sync_data(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move {
            // A write that arrives during a slow sync is covered only by the next one.
            let extent = self.disk.lock().files.get(&self.file).map(FileState::now).unwrap_or_default();
            let sync = |inner: &mut Inner| {
                self.require_valid_handle(inner)?;
                inner.files.get_mut(&self.file).ok_or_else(not_found)?.settle(extent);
                Ok(())
            };
            // After a failed sync the pages count as clean, whether they were written or not.
            let spoil = |inner: &mut Inner| {
                if let Some(state) = inner.files.get_mut(&self.file) {
                    inner.lost_sectors += state.settle_some(extent, &mut inner.random);
                }
            };
            self.disk.step(Some(Op::Sync), |inner| sync_crash_point(inner.name_of(self.file)), spoil, sync).await
        })
    }
}
