//! The real [`CheckpointStore`]: a sled database, protected against sled's own failures.
//!
//! sled flushes only when asked: by [`CheckpointStore::flush`], and here after many writes. Each namespace has a tree.
//! Trees are cleared, never dropped, because sled's recovery takes dropped trees for damage. The files are checked
//! before sled opens them ([`sled_files`]), because opening good files can also take minutes.
//!
//! sled's cache keeps every leaf that was written, and hundreds of others however large they are. So the database is
//! closed and opened again in a quiet moment after much traffic, or when the node is low on memory.

use crate::seams::is_damage;
use crate::seams::sled_files;
use crate::seams::sled_trees::SledTrees;
use crate::seams::{CheckpointStore, ProcessMemory, StoredChanges, StoredRows};
use futures::future::BoxFuture;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::mpsc::RecvTimeoutError;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use vestibule_engine::Level;

/// What sled's cache takes for a row, besides its key and value.
const ROW_OVERHEAD_BYTES: usize = 32;
/// The cache is worth dropping after this many bytes were read or written.
const DROPPED_BYTES_MIN: usize = 8 << 20;
/// Unless memory is low, the cache is dropped only after this many periodic checkpoints in a row with fewer than [`QUIET_BYTES_MAX`] each.
const QUIET_CHECKPOINTS_MIN: u32 = 8;
const QUIET_BYTES_MAX: usize = 1 << 20;
/// Opening waits until the machine has written the data of all programs, so the cache stays while there is more.
const UNWRITTEN_BYTES_MAX: u64 = 256 << 20;
/// How often to log that sled is still opening its database.
const OPEN_LOG_INTERVAL: Duration = Duration::from_secs(10);
/// About this many bytes of rows are removed in one write when a namespace is cleared.
const CLEAR_BATCH_BYTES: usize = 1 << 20;
/// The store flushes automatically after this many written bytes, because unflushed data stays in memory.
const UNFLUSHED_BYTES_MAX: usize = 8 << 20;
/// The maximum number of flushes before a database is closed. They are repeated until nothing is left to write.
const LAST_FLUSHES_MAX: u32 = 8;

/// See [`CheckpointStore::shut_out_below`].
pub(crate) type DowngradeGuard = Box<dyn Fn(Level) -> io::Result<()> + Send + Sync>;

/// A sled database. Its calls block the thread that polls them.
pub struct SledStore {
    directory: PathBuf,
    /// Marks the data directory of the database, if it has one, so that older programs refuse it.
    downgrade_guard: Option<DowngradeGuard>,
    timeout: Duration,
    /// Behind a lock because a sled handle cannot be shared between threads. There is only one user anyway.
    database: Mutex<Database>,
}

/// An open database, or `None` after opening failed.
struct Database {
    db: Option<SledTrees>,
    /// Bytes written since the last flush.
    unflushed: usize,
    /// The first error of any call. Later calls fail at once: they could not succeed, and a flush would wait forever.
    failed: Option<(io::ErrorKind, String)>,
    traffic: Traffic,
}

/// The rows that were read or written since the database was opened. They may all be in sled's cache.
#[derive(Default)]
struct Traffic {
    bytes: usize,
    /// The value of `bytes` after the last periodic checkpoint.
    bytes_before: usize,
    quiet_checkpoints: u32,
}

impl Traffic {
    fn record(&mut self, rows: usize, bytes: usize) {
        self.bytes += rows * ROW_OVERHEAD_BYTES + bytes;
    }

    /// Records a periodic checkpoint. Returns whether there was much traffic, and it has subsided or memory is low.
    fn is_worth_dropping(&mut self, is_memory_low: bool) -> bool {
        let recent = self.bytes - std::mem::replace(&mut self.bytes_before, self.bytes);
        self.quiet_checkpoints = if recent < QUIET_BYTES_MAX { self.quiet_checkpoints.saturating_add(1) } else { 0 };
        self.bytes >= DROPPED_BYTES_MIN && (is_memory_low || self.quiet_checkpoints >= QUIET_CHECKPOINTS_MIN)
    }
}

impl Database {
    fn new(db: Option<SledTrees>) -> Self {
        Self { db, unflushed: 0, failed: None, traffic: Traffic::default() }
    }

    fn call<T>(&mut self, work: impl FnOnce(&mut SledTrees) -> io::Result<T>) -> io::Result<T> {
        if let Some((kind, reason)) = &self.failed {
            return Err(io::Error::new(*kind, format!("the database has failed before: {reason}")));
        }
        let db = self.db.as_mut().ok_or_else(|| io::Error::other("the database is not open"))?;
        work(db).inspect_err(|error| self.failed = Some((error.kind(), error.to_string())))
    }

    /// Returns the number of leaves that were written.
    fn flush(&mut self) -> io::Result<u64> {
        let leaves = self.call(SledTrees::flush)?;
        self.unflushed = 0;
        Ok(leaves)
    }

    /// Flushes until nothing is left to write. Each flush may relocate leaves that the previous one left fragmented.
    fn flush_all(&mut self) -> io::Result<()> {
        for _ in 0..LAST_FLUSHES_MAX {
            if self.flush()? == 0 {
                break;
            }
        }
        Ok(())
    }

    fn record_written(&mut self, bytes: usize) -> io::Result<()> {
        self.unflushed += bytes;
        if self.unflushed < UNFLUSHED_BYTES_MAX { Ok(()) } else { self.flush().map(drop) }
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        // sled's destructor flushes, and aborts the process if that fails. So flush here first. A failed database is
        // leaked instead of dropped.
        if self.flush_all().is_err() {
            std::mem::forget(self.db.take());
        }
    }
}

/// Why a sled database cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum SledOpenError {
    /// sled returned an error.
    #[error("sled cannot open its database: {0}")]
    Io(#[from] io::Error),
    /// sled panicked.
    #[error("sled panicked while opening its database")]
    Panicked,
    /// sled exceeded this timeout, although the files are intact.
    #[error(
        "sled did not open its database within {0:?}, although the files are intact: check this machine's \
         disks"
    )]
    Hung(Duration),
}

impl SledOpenError {
    /// Whether the files may be damaged. If not, they may be the only good copy.
    pub fn is_damage(&self) -> bool {
        match self {
            Self::Io(error) => is_damage(error),
            Self::Panicked => true,
            Self::Hung(_) => false,
        }
    }
}

impl SledStore {
    /// Opens or creates the database in `directory`, blocking the thread. Corruption is reported immediately. Opening
    /// intact files may take up to `timeout`; a timeout leaves the files unchanged.
    pub fn open(directory: &Path, timeout: Duration) -> Result<Self, SledOpenError> {
        finish_replacement(directory)?;
        let database = Mutex::new(open(directory, timeout)?);
        Ok(Self { directory: directory.into(), downgrade_guard: None, timeout, database })
    }

    /// Attaches the store to a node's data directory. `downgrade_guard` marks the directory so that older versions
    /// reject it.
    pub(crate) fn with_downgrade_guard(self, downgrade_guard: DowngradeGuard) -> Self {
        Self { downgrade_guard: Some(downgrade_guard), ..self }
    }

    fn lock(&self) -> MutexGuard<'_, Database> {
        self.database.lock().expect("sled does not panic once it is open")
    }

    /// The names of all namespaces. Damaged files can make sled panic here.
    pub fn namespaces(&self) -> Vec<String> {
        self.lock().db.as_ref().map(SledTrees::namespaces).unwrap_or_default()
    }

    fn write_blocking(&self, namespace: &str, changes: StoredChanges) -> io::Result<()> {
        let rows = changes.len();
        let bytes = changes.iter().map(|(key, value)| key.len() + value.as_ref().map_or(0, Vec::len)).sum();
        let mut database = self.lock();
        database.call(|db| db.write(namespace, changes))?;
        database.traffic.record(rows, bytes);
        database.record_written(bytes)
    }

    fn scan_blocking(&self, namespace: &str, after: Option<&[u8]>, bytes_max: usize) -> io::Result<StoredRows> {
        let mut database = self.lock();
        let rows = database.call(|db| db.scan(namespace, after, bytes_max))?;
        database.traffic.record(rows.len(), rows.iter().map(|(key, value)| key.len() + value.len()).sum());
        Ok(rows)
    }

    /// Closes and opens the database, as a restart does. A crash in between loses nothing, because of the flush.
    fn reopen(&self) -> io::Result<()> {
        let mut database = self.lock();
        database.flush_all()?;
        *database = Database::new(None);
        *database = open(&self.directory, self.timeout).map_err(to_io)?;
        Ok(())
    }

    fn clear_blocking(&self, namespace: &str) -> io::Result<()> {
        // sled keeps the emptied leaves, so each batch starts after the last one.
        let mut after = None;
        loop {
            let rows = self.scan_blocking(namespace, after.as_deref(), CLEAR_BATCH_BYTES)?;
            let Some((last, _)) = rows.last() else { return Ok(()) };
            after = Some(last.clone());
            self.write_blocking(namespace, rows.into_iter().map(|(key, _)| (key, None)).collect())?;
            self.lock().flush()?;
        }
    }

    fn begin_replacement(&self) -> io::Result<()> {
        let mut database = self.lock();
        finish_replacement(&self.directory)?;
        *database = open(&with_suffix(&self.directory, NEW_SUFFIX), self.timeout).map_err(to_io)?;
        Ok(())
    }

    fn abort_replacement(&self) -> io::Result<()> {
        *self.lock() = Database::new(None);
        finish_replacement(&self.directory)
    }

    fn commit_replacement(&self) -> io::Result<()> {
        let mut database = self.lock();
        // sled creates files by path, so it must be closed before the directories are renamed.
        *database = Database::new(None);
        let new = with_suffix(&self.directory, NEW_SUFFIX);
        let old = with_suffix(&self.directory, OLD_SUFFIX);
        remove(&old)?;
        std::fs::rename(&self.directory, &old)?;
        std::fs::rename(&new, &self.directory)?;
        sync_parent(&self.directory)?;
        remove(&old)?;
        *database = open(&self.directory, self.timeout).map_err(to_io)?;
        Ok(())
    }
}

/// The suffixes of a new database that is not complete yet, and of the old one while it is being replaced.
const NEW_SUFFIX: &str = ".new";
const OLD_SUFFIX: &str = ".old";

fn with_suffix(directory: &Path, suffix: &str) -> PathBuf {
    let mut name = directory.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

/// Finishes a replacement that a crash interrupted between its two renames, and removes any other leftovers.
fn finish_replacement(directory: &Path) -> io::Result<()> {
    let found = current_path(directory);
    if found != directory {
        std::fs::rename(&found, directory)?;
        sync_parent(directory)?;
    }
    remove(&with_suffix(directory, NEW_SUFFIX))?;
    remove(&with_suffix(directory, OLD_SUFFIX))
}

/// The directory that holds the database now. It has another name after a crash between the two renames of a
/// replacement.
pub(crate) fn current_path(directory: &Path) -> PathBuf {
    let new = with_suffix(directory, NEW_SUFFIX);
    let old = with_suffix(directory, OLD_SUFFIX);
    match (directory.exists(), old.exists(), new.exists()) {
        (false, true, true) => new,
        (false, true, false) => old,
        _ => directory.into(),
    }
}

/// Removes a directory with its files, if it exists. Truncates the files first: a failed database keeps them open, and
/// they would go on taking space.
fn remove(directory: &Path) -> io::Result<()> {
    let entries = match std::fs::read_dir(directory) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
        entries => entries?,
    };
    for entry in entries {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            remove(&entry.path())?;
        } else {
            File::options().write(true).open(entry.path())?.set_len(0)?;
        }
    }
    std::fs::remove_dir_all(directory)
}

/// Syncs all files below `path`. After a crash of the process, sled must not recover from writes that a power failure can
/// still undo. It runs the program `sync` for that, which a container may lack.
fn sync_tree(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        std::fs::read_dir(path)?.try_for_each(|entry| sync_tree(&entry?.path()))?;
    }
    match File::open(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        file => file?.sync_all(),
    }
}

fn sync_parent(directory: &Path) -> io::Result<()> {
    directory.parent().map_or(Ok(()), |parent| File::open(parent)?.sync_all())
}

fn to_io(error: SledOpenError) -> io::Error {
    match error {
        SledOpenError::Io(error) => error,
        error @ SledOpenError::Hung(_) => io::Error::new(io::ErrorKind::TimedOut, error.to_string()),
        other => io::Error::other(other.to_string()),
    }
}

/// Opens the database on a separate thread, because sled calls `sync`, which blocks while other programs write heavily.
fn open(directory: &Path, timeout: Duration) -> Result<Database, SledOpenError> {
    sled_files::check(directory)?;
    sled_files::ensure_log_after_snapshot(directory)?;
    let path: PathBuf = directory.into();
    let (sender, reported) = std::sync::mpsc::sync_channel(1);
    std::thread::Builder::new().name("sled-open".to_owned()).spawn(move || {
        let opened = std::panic::catch_unwind(|| {
            sync_tree(&path)?;
            SledTrees::open(&path)
        });
        // The receiver is gone if it has timed out.
        let _ = sender.send(opened);
    })?;
    let mut waited = Duration::ZERO;
    while waited < timeout {
        let step = OPEN_LOG_INTERVAL.min(timeout - waited);
        match reported.recv_timeout(step) {
            Ok(Ok(Ok(db))) => return Ok(Database::new(Some(db))),
            Ok(Ok(Err(error))) => return Err(SledOpenError::Io(error)),
            Ok(Err(_)) | Err(RecvTimeoutError::Disconnected) => return Err(SledOpenError::Panicked),
            Err(RecvTimeoutError::Timeout) => waited += step,
        }
        tracing::warn!(
            event = "checkpoint_open_slow",
            directory = %directory.display(),
            waited_seconds = waited.as_secs(),
            "the checkpoints are intact, but sled is waiting for a system-wide `sync`, which is slow while other \
             processes write heavily"
        );
    }
    Err(SledOpenError::Hung(timeout))
}

impl CheckpointStore for SledStore {
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.write_blocking(namespace, changes) })
    }

    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        Box::pin(async move { self.lock().call(|db| db.get(namespace, key)) })
    }

    fn scan<'a>(
        &'a self,
        namespace: &'a str,
        after: Option<&'a [u8]>,
        bytes_max: usize,
    ) -> BoxFuture<'a, io::Result<StoredRows>> {
        Box::pin(async move { self.scan_blocking(namespace, after, bytes_max) })
    }

    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { self.lock().flush().map(drop) })
    }

    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.clear_blocking(namespace) })
    }

    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { self.begin_replacement() })
    }

    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { self.abort_replacement() })
    }

    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { self.commit_replacement() })
    }

    fn should_drop_cache(&self, is_memory_low: bool) -> bool {
        self.lock().traffic.is_worth_dropping(is_memory_low)
            && ProcessMemory::new(None).unwritten_bytes() <= UNWRITTEN_BYTES_MAX
    }

    fn drop_cache(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { self.reopen() })
    }

    fn shut_out_below(&self, level: Level) -> io::Result<()> {
        self.downgrade_guard.as_ref().map_or(Ok(()), |downgrade_guard| downgrade_guard(level))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn cache_is_dropped_after_much_traffic_and_no_row_is_lost() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let store = SledStore::open(directory.path(), Duration::from_secs(3_600)).expect("sled opens");
        let checkpoints_until_due = || (1..=20).find(|_| store.lock().traffic.is_worth_dropping(false));
        let write = async |key: u8, len| {
            store.write("g1.0", vec![(vec![key], Some(vec![key; len]))]).await.expect("the disk is good");
        };
        write(1, 100).await;
        assert_eq!(checkpoints_until_due(), None);
        write(2, DROPPED_BYTES_MIN).await;
        // This row has not been flushed.
        write(3, 100).await;
        assert_eq!(checkpoints_until_due(), Some(1 + QUIET_CHECKPOINTS_MIN));

        store.drop_cache().await.expect("sled opens again");
        assert_eq!(checkpoints_until_due(), None);
        let rows = store.scan("g1.0", None, usize::MAX).await.expect("the disk is good");
        let lens: Vec<_> = rows.iter().map(|(_, value)| value.len()).collect();
        assert_eq!(lens, [100, DROPPED_BYTES_MIN, 100]);
        assert!(checkpoints_until_due().is_some(), "reading fills the cache too");
    }

    #[test]
    fn node_that_is_low_on_memory_does_not_wait_for_a_quiet_moment() {
        let mut traffic = Traffic::default();
        assert!(!traffic.is_worth_dropping(true), "the cache is empty");
        let answers = [false, true].map(|is_memory_low| {
            traffic.record(1, DROPPED_BYTES_MIN);
            traffic.is_worth_dropping(is_memory_low)
        });
        assert_eq!(answers, [false, true]);
    }
}
