//! A test disk with adjustable sync latency and free space, and simulated power loss.

use futures::FutureExt;
use futures::future::BoxFuture;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use vestibule_raft::seams::{Disk, DiskFile};

/// How much longer each sync takes, in milliseconds.
pub(crate) type Delay = Arc<AtomicU64>;

/// The cap on the free space that the disk reports, in bytes.
pub(crate) type FreeSpace = Arc<AtomicU64>;

/// Once this is set, nothing more is written, and no sync is confirmed.
pub(crate) type IsDead = Arc<AtomicBool>;

pub(crate) struct SlowDisk {
    pub(crate) disk: Arc<dyn Disk>,
    pub(crate) room: FreeSpace,
    pub(crate) delay: Delay,
    pub(crate) is_dead: IsDead,
}

struct SlowFile {
    file: Arc<dyn DiskFile>,
    delay: Delay,
    is_dead: IsDead,
}

impl SlowFile {
    fn unless_dead<'a>(
        &'a self,
        work: impl FnOnce() -> BoxFuture<'a, io::Result<()>>,
    ) -> BoxFuture<'a, io::Result<()>> {
        if self.is_dead.load(Ordering::SeqCst) { async { Err(io::Error::other("no power")) }.boxed() } else { work() }
    }
}

/// Blocks the thread, as a slow disk does. The thread is dedicated to the log.
fn delayed<'a, T>(delay: &'a Delay, work: BoxFuture<'a, T>) -> BoxFuture<'a, T>
where
    T: Send + 'a,
{
    async {
        std::thread::sleep(Duration::from_millis(delay.load(Ordering::SeqCst)));
        work.await
    }
    .boxed()
}

impl SlowDisk {
    fn wrap(&self, file: Arc<dyn DiskFile>) -> Arc<dyn DiskFile> {
        Arc::new(SlowFile { file, delay: self.delay.clone(), is_dead: self.is_dead.clone() })
    }
}

impl Disk for SlowDisk {
    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        self.disk.list()
    }

    fn create<'a>(&'a self, name: &'a str, len: u64) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>> {
        async move {
            if self.room.load(Ordering::SeqCst) < len {
                return Err(io::ErrorKind::StorageFull.into());
            }
            Ok(self.wrap(self.disk.create(name, len).await?))
        }
        .boxed()
    }

    fn open<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>> {
        async move { Ok(self.wrap(self.disk.open(name).await?)) }.boxed()
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.disk.rename(from, to)
    }

    fn remove<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.disk.remove(name)
    }

    fn sync_directory(&self) -> BoxFuture<'_, io::Result<()>> {
        delayed(&self.delay, self.disk.sync_directory())
    }

    fn free_bytes(&self) -> BoxFuture<'_, io::Result<u64>> {
        async { Ok(self.disk.free_bytes().await?.min(self.room.load(Ordering::SeqCst))) }.boxed()
    }
}

impl DiskFile for SlowFile {
    fn size(&self) -> BoxFuture<'_, io::Result<u64>> {
        self.file.size()
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: &'a [u8]) -> BoxFuture<'a, io::Result<()>> {
        self.unless_dead(|| self.file.write_at(offset, bytes))
    }

    fn read_at(&self, offset: u64, len: usize) -> BoxFuture<'_, io::Result<Vec<u8>>> {
        self.file.read_at(offset, len)
    }

    fn sync_data(&self) -> BoxFuture<'_, io::Result<()>> {
        self.unless_dead(|| delayed(&self.delay, self.file.sync_data()))
    }
}
