//! A real sled database on a small disk that fills up: it fails in bounded time, is replaced by a new one, and frees
//! its space.

use futures::FutureExt;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;
use vestibule_raft::seams::CheckpointStore;
use vestibule_raft::seams::sled_store::SledStore;

const TIMEOUT: Duration = Duration::from_secs(30);

/// A small file system in memory, unmounted when dropped.
struct Tmpfs(tempfile::TempDir);

impl Tmpfs {
    /// `None` where mounting is not allowed.
    fn mount(mib: u32) -> Option<Self> {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let size = format!("size={mib}m");
        let mounted = Command::new("mount").args(["-t", "tmpfs", "-o", &size, "tmpfs"]).arg(directory.path()).output();
        mounted.is_ok_and(|output| output.status.success()).then_some(Self(directory))
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    fn filler(&self) -> PathBuf {
        self.path().join("filler")
    }

    /// Fills the disk until only `free` bytes remain.
    fn fill(&self, free: u64) {
        let found = rustix::fs::statvfs(self.path()).expect("there is a file system");
        let len = (found.f_bavail * found.f_frsize).saturating_sub(free);
        let file = std::fs::File::create(self.filler()).expect("a filler");
        rustix::fs::fallocate(file, rustix::fs::FallocateFlags::empty(), 0, len).expect("the filler can be allocated");
    }

    fn free(&self) -> u64 {
        let found = rustix::fs::statvfs(self.path()).expect("there is a file system");
        found.f_bavail * found.f_frsize
    }
}

impl Drop for Tmpfs {
    fn drop(&mut self) {
        let _ = Command::new("umount").arg("-l").arg(self.path()).status();
    }
}

fn run_blocking<T>(work: impl Future<Output = io::Result<T>>) -> io::Result<T> {
    work.now_or_never().expect("a SledStore blocks and never waits")
}

/// Writes 4 MB of incompressible rows in `pages` calls, with keys starting at `from`, then flushes.
fn write_pages(store: &SledStore, from: u64, pages: u64) -> io::Result<()> {
    let rows_a_page = 4_096 / pages;
    for page in 0..pages {
        let rows = (0..rows_a_page).map(|row| {
            let number = from + page * rows_a_page + row;
            let mut noise = number.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
            let value = std::iter::repeat_with(|| {
                noise ^= noise << 13;
                noise ^= noise >> 7;
                noise ^= noise << 17;
                noise.to_le_bytes()
            });
            (number.to_be_bytes().to_vec(), Some(value.take(128).flatten().collect()))
        });
        run_blocking(store.write("rows", rows.collect()))?;
    }
    run_blocking(store.flush())
}

fn write(store: &SledStore, from: u64) -> io::Result<()> {
    write_pages(store, from, 16)
}

fn count(store: &SledStore) -> usize {
    run_blocking(store.scan("rows", None, usize::MAX)).expect("the rows can be read").len()
}

#[test]
#[ignore = "needs root: just integration"]
fn database_is_replaced_after_full_disk() {
    let Some(disk) = Tmpfs::mount(64) else {
        vestibule_servers::skip_test("no tmpfs can be mounted; run as root");
        return;
    };
    let (tell, reported) = std::sync::mpsc::channel();
    // Run on another thread, because sled may hang.
    std::thread::spawn(move || {
        let directory = disk.path().join("checkpoint");
        let store = SledStore::open(&directory, TIMEOUT).expect("the store opens");
        write(&store, 0).expect("there is room");
        disk.fill(1 << 20);
        let error = write(&store, 1 << 32).expect_err("the disk is full");
        assert_eq!(error.kind(), io::ErrorKind::StorageFull, "{error}");
        assert!(
            run_blocking(store.get("rows", &[0])).is_err() || write(&store, 1 << 33).is_err(),
            "the store is unusable after the error"
        );

        // Simulate stopping the node in this state.
        drop(store);
        std::fs::remove_file(disk.filler()).expect("the filler can be removed");
        // The failed database keeps its lock until this process ends.
        let store = SledStore::open(&disk.path().join("other"), TIMEOUT).expect("another store opens");
        write(&store, 0).expect("there is room");
        disk.fill(1 << 20);
        // Only one write, so that the flush is the first to notice the full disk.
        let error = write_pages(&store, 1 << 32, 1).expect_err("the disk is full");
        assert_eq!(error.kind(), io::ErrorKind::StorageFull, "{error}");
        std::fs::remove_file(disk.filler()).expect("the filler can be removed");
        let before = disk.free();
        // The disk fills up again during the replacement, and then has room.
        run_blocking(store.begin_anew()).expect("there is room");
        disk.fill(1 << 20);
        write(&store, 1 << 34).expect_err("the disk is full");
        std::fs::remove_file(disk.filler()).expect("the filler can be removed");
        run_blocking(store.begin_anew()).expect("there is room");
        write(&store, 1 << 35).expect("there is room");
        run_blocking(store.commit_anew()).expect("the new store replaces the old one");
        assert_eq!(count(&store), 4_096);
        assert!(disk.free() + (6 << 20) > before, "{} bytes were free, and {} are", before, disk.free());
        write(&store, 1 << 36).expect("the store accepts writes again");
        drop(store);
        let store = SledStore::open(&disk.path().join("other"), TIMEOUT).expect("the store opens again");
        assert_eq!(count(&store), 8_192);
        assert!(!disk.path().join("other.new").exists() && !disk.path().join("other.old").exists());
        tell.send(()).expect("the test waits");
    });
    reported.recv_timeout(4 * TIMEOUT).expect("the scenario finishes in time without a panic");
}

#[test]
fn a_replacement_that_was_cut_short_is_finished_or_undone() {
    let root = tempfile::tempdir().expect("a temporary directory");
    let [here, new, old] = ["store", "store.new", "store.old"].map(|name| root.path().join(name));
    let make = |path: &Path, from: u64| {
        write(&SledStore::open(path, TIMEOUT).expect("the store opens"), from).expect("the write succeeds")
    };
    let first_key = |path: &Path| {
        let store = SledStore::open(path, TIMEOUT).expect("the store opens");
        run_blocking(store.scan("rows", None, 1)).expect("the rows can be read").remove(0).0
    };
    // A crash before the first rename.
    make(&here, 1);
    make(&root.path().join("a"), 2);
    std::fs::rename(root.path().join("a"), &new).expect("directories can be renamed");
    assert_eq!(first_key(&here), 1u64.to_be_bytes());
    assert!(!new.exists());
    // A crash between the two renames.
    make(&root.path().join("b"), 2);
    std::fs::rename(root.path().join("b"), &new).expect("directories can be renamed");
    std::fs::rename(&here, &old).expect("directories can be renamed");
    assert_eq!(first_key(&here), 2u64.to_be_bytes());
    assert!(!new.exists() && !old.exists());
}
