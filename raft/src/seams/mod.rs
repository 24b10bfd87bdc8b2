//! Seams: the traits through which a node accesses disks, time, randomness and threads.
//!
//! Each has a real implementation here; the simulator brings its own. No other code of this crate reads a clock, draws
//! randomness, touches a file or starts a thread. The seams that gateways and tools need too are in
//! `vestibule-cluster`.

#[expect(clippy::disallowed_methods, reason = "reads /proc and the cgroup files")]
mod process_memory;
#[expect(clippy::disallowed_methods, reason = "the files of the real store")]
mod sled_files;
#[expect(clippy::disallowed_methods, reason = "the real store")]
pub mod sled_store;
mod sled_trees;
#[expect(clippy::disallowed_methods, reason = "the real disk")]
pub mod std_disk;

pub use process_memory::ProcessMemory;
pub use vestibule_cluster::seams::*;

use futures::future::BoxFuture;
use std::io;
use std::sync::Arc;
use vestibule_engine::Level;

/// Runs tasks that may block on a device.
pub trait Spawner: Send + Sync + 'static {
    /// Starts `task` on a thread that may block. `name` identifies the task, for example in a debugger.
    fn spawn_blocking_task(&self, name: &str, task: BoxFuture<'static, ()>) -> io::Result<()>;
}

/// Runs each task on its own thread.
#[derive(Debug, Clone, Copy, Default)]
pub struct ThreadSpawner;

impl Spawner for ThreadSpawner {
    #[expect(clippy::disallowed_methods, reason = "the real threads")]
    fn spawn_blocking_task(&self, name: &str, task: BoxFuture<'static, ()>) -> io::Result<()> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
        std::thread::Builder::new().name(name.to_owned()).spawn(move || runtime.block_on(task))?;
        Ok(())
    }
}

/// Measures a node's memory usage and limit.
pub trait MemoryMeter: Send + Sync + 'static {
    /// The current usage and limit. Called every second, so it must be fast.
    fn read(&self) -> MemoryUse;
}

/// The memory of a node, in bytes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct MemoryUse {
    /// Memory in use.
    pub used_bytes: u64,
    /// The limit; 0 if there is none or it is unknown.
    pub limit_bytes: u64,
}

/// A meter that measures nothing, so memory never counts as low.
#[derive(Debug, Clone, Copy, Default)]
pub struct Unmeasured;

impl MemoryMeter for Unmeasured {
    fn read(&self) -> MemoryUse {
        MemoryUse::default()
    }
}

/// A directory of files for a log.
///
/// A write is durable once a later [`DiskFile::sync_data`] has returned. A created, renamed or removed name is durable
/// once [`Disk::sync_directory`] has. A call that fails may have taken effect in part.
pub trait Disk: Send + Sync + 'static {
    /// The names of the files in the directory, sorted.
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>>;
    /// Creates a new file of `len` zero bytes, all of them allocated. Fails if the name exists. If the disk has no room
    /// for the file, nothing of it remains.
    fn create<'a>(&'a self, name: &'a str, len: u64) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>>;
    /// Opens an existing file for reading and writing.
    fn open<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>>;
    /// Renames a file, replacing any other with that name. Open handles stay valid.
    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>>;
    /// Removes a file.
    fn remove<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<()>>;
    /// Makes created, renamed and removed names durable.
    fn sync_directory(&self) -> BoxFuture<'_, io::Result<()>>;
    /// Bytes free for new files.
    fn free_bytes(&self) -> BoxFuture<'_, io::Result<u64>>;
    /// The name shown to operators, such as the directory's path.
    fn name(&self) -> String {
        "the log's disk".to_owned()
    }
    /// The size of the disk in bytes; 0 where unknown.
    fn size_bytes(&self) -> BoxFuture<'_, io::Result<u64>> {
        Box::pin(async { Ok(0) })
    }
}

/// An open file of a [`Disk`].
pub trait DiskFile: Send + Sync + 'static {
    /// The length in bytes.
    fn size(&self) -> BoxFuture<'_, io::Result<u64>>;
    /// Writes all of `bytes` at `offset`.
    fn write_at<'a>(&'a self, offset: u64, bytes: &'a [u8]) -> BoxFuture<'a, io::Result<()>>;
    /// Reads exactly `len` bytes at `offset`.
    fn read_at(&self, offset: u64, len: usize) -> BoxFuture<'_, io::Result<Vec<u8>>>;
    /// Makes everything written so far durable.
    fn sync_data(&self) -> BoxFuture<'_, io::Result<()>>;
}

/// Rows as a store holds them: keys and values, in key order.
pub type StoredRows = Vec<(Vec<u8>, Vec<u8>)>;

/// Changes to one namespace: for each key the new value, or its removal.
pub type StoredChanges = Vec<(Vec<u8>, Option<Vec<u8>>)>;

/// An ordered store of rows in namespaces. It has one user, which makes one call at a time.
///
/// Nothing is certain to be durable before [`CheckpointStore::flush`] has returned. After a crash, the store holds a
/// prefix of the writes, each of them complete. A call that fails may have taken effect in part.
pub trait CheckpointStore: Send + Sync + 'static {
    /// Writes all changes atomically, even across a crash.
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>>;
    /// The value of a key.
    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>>;
    /// The rows after the key `after`, in key order: about `bytes_max` bytes, but at least one row if there is any.
    fn scan<'a>(
        &'a self,
        namespace: &'a str,
        after: Option<&'a [u8]>,
        bytes_max: usize,
    ) -> BoxFuture<'a, io::Result<StoredRows>>;
    /// Makes everything written so far durable.
    fn flush(&self) -> BoxFuture<'_, io::Result<()>>;
    /// Removes all rows of a namespace. This may take several writes, so a crash can leave some.
    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>>;
    /// Switches to a new, empty store, because the current one may have failed. A crash before
    /// [`CheckpointStore::commit_anew`] returns restores the old store's durable state.
    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>>;
    /// Deletes the new store, so that it takes no space. Until another one is started there is no store.
    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>>;
    /// Replaces the old store with the flushed content of the new one.
    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>>;
    /// Whether [`CheckpointStore::drop_cache`] would free much memory, and disturb little unless the node needs that
    /// memory. Called after each periodic checkpoint.
    fn should_drop_cache(&self, _is_memory_low: bool) -> bool {
        false
    }
    /// Flushes, and frees the rows that the store keeps in memory. No row changes.
    fn drop_cache(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(std::future::ready(Ok(())))
    }
    /// Downgrade protection, called before writing rows of a group at `level`, which older versions could mistake for
    /// corruption. Afterwards, versions that support only lower levels reject the whole data directory instead of
    /// trying to repair it.
    fn shut_out_below(&self, _level: Level) -> io::Result<()> {
        Ok(())
    }
}

/// Whether an error indicates file corruption. Other errors are system failures, after which the file may be intact.
pub(crate) fn is_damage(error: &io::Error) -> bool {
    // sled reports a truncated file as `UnexpectedEof`, and an invalid header as `Unsupported`.
    matches!(error.kind(), io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof | io::ErrorKind::Unsupported)
}
