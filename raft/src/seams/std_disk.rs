//! The real [`Disk`]: a directory of the file system.

use crate::seams::{Disk, DiskFile};
use futures::future::BoxFuture;
use std::fs::{DirBuilder, File, OpenOptions, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, FileExt, OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The block size for writing zeroes. Linux may cache a file in units as large as its writes, and each later write and
/// sync must then process a whole unit.
const ZERO_CHUNK_LEN: usize = 16 << 10;

/// A directory of the file system. Its calls block the thread that polls them.
#[derive(Debug, Clone)]
pub struct StdDisk {
    directory: PathBuf,
}

impl StdDisk {
    /// Opens the directory. Creates it and its parents durably if they do not exist.
    pub fn open(directory: impl Into<PathBuf>) -> io::Result<Self> {
        let directory = directory.into();
        create_directory_durably(&directory)?;
        Ok(Self { directory })
    }

    fn path(&self, name: &str) -> PathBuf {
        self.directory.join(name)
    }
}

/// The permissions of directories and files: only their owner has access, because they contain keys that sign tokens.
const PRIVATE_DIRECTORY: u32 = 0o700;
pub(crate) const PRIVATE_FILE: u32 = 0o600;
/// How deep the directories of a node are nested.
const DEPTH_MAX: u32 = 4;

/// Removes all permissions of other users on a directory and everything in it. Returns whether they had any.
pub(crate) fn restrict_to_owner(directory: &Path) -> io::Result<bool> {
    restrict_to_owner_recursive(directory, DEPTH_MAX)
}

fn restrict_to_owner_recursive(path: &Path, depth: u32) -> io::Result<bool> {
    let found = std::fs::metadata(path)?;
    let mut was_open = found.permissions().mode() & 0o077 != 0;
    let mut closed = Ok(());
    if was_open {
        let mode = if found.is_dir() { PRIVATE_DIRECTORY } else { PRIVATE_FILE };
        // If this belongs to another user, its content can still be protected.
        closed = std::fs::set_permissions(path, Permissions::from_mode(mode));
    }
    if found.is_dir() && depth > 0 {
        let entries = match std::fs::read_dir(path) {
            // A protected directory of another user, such as `lost+found`.
            Err(error) if error.kind() == io::ErrorKind::PermissionDenied && !was_open => return Ok(false),
            entries => entries?,
        };
        for entry in entries {
            match restrict_to_owner_recursive(&entry?.path(), depth - 1) {
                Ok(open) => was_open |= open,
                Err(error) => closed = closed.and(Err(error)),
            }
        }
    }
    closed.map(|()| was_open)
}

/// Creates a directory and every missing parent, and syncs each directory that got a new entry.
pub(crate) fn create_directory_durably(directory: &Path) -> io::Result<()> {
    if directory.is_dir() {
        return Ok(());
    }
    let parent = match directory.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent.to_path_buf(),
        _ => PathBuf::from("."),
    };
    create_directory_durably(&parent)?;
    match DirBuilder::new().mode(PRIVATE_DIRECTORY).create(directory) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
        other => other?,
    }
    File::open(parent)?.sync_all()
}

/// Writes zeroes instead of only reserving space. After a write into reserved space, a sync must also update the file's
/// extents, which costs a journal commit each time.
fn fill_with_zeroes(file: &File, len: u64) -> io::Result<()> {
    let zeroes = vec![0; ZERO_CHUNK_LEN];
    let mut offset = 0;
    while offset < len {
        let piece = usize::try_from(len - offset).unwrap_or(usize::MAX).min(ZERO_CHUNK_LEN);
        file.write_all_at(&zeroes[..piece], offset)?;
        offset += piece as u64;
    }
    file.sync_all()
}

impl Disk for StdDisk {
    fn name(&self) -> String {
        self.directory.display().to_string()
    }

    fn list(&self) -> BoxFuture<'_, io::Result<Vec<String>>> {
        Box::pin(async move {
            let mut names = Vec::new();
            for entry in std::fs::read_dir(&self.directory)? {
                if let Ok(name) = entry?.file_name().into_string() {
                    names.push(name);
                }
            }
            names.sort();
            Ok(names)
        })
    }

    fn create<'a>(&'a self, name: &'a str, len: u64) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>> {
        Box::pin(async move {
            let file =
                OpenOptions::new().read(true).write(true).create_new(true).mode(PRIVATE_FILE).open(self.path(name))?;
            if let Err(error) = fill_with_zeroes(&file, len) {
                if error.kind() == io::ErrorKind::StorageFull {
                    std::fs::remove_file(self.path(name))?;
                }
                return Err(error);
            }
            Ok(Arc::new(StdFile(file)) as Arc<dyn DiskFile>)
        })
    }

    fn open<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<Arc<dyn DiskFile>>> {
        Box::pin(async move {
            let file = OpenOptions::new().read(true).write(true).open(self.path(name))?;
            Ok(Arc::new(StdFile(file)) as Arc<dyn DiskFile>)
        })
    }

    fn rename<'a>(&'a self, from: &'a str, to: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { std::fs::rename(self.path(from), self.path(to)) })
    }

    fn remove<'a>(&'a self, name: &'a str) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { std::fs::remove_file(self.path(name)) })
    }

    fn sync_directory(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { File::open(&self.directory)?.sync_all() })
    }

    fn free_bytes(&self) -> BoxFuture<'_, io::Result<u64>> {
        Box::pin(async move {
            let found = rustix::fs::statvfs(&self.directory)?;
            Ok(found.f_bavail.saturating_mul(found.f_frsize))
        })
    }

    fn size_bytes(&self) -> BoxFuture<'_, io::Result<u64>> {
        Box::pin(async move {
            let found = rustix::fs::statvfs(&self.directory)?;
            // The space that is reserved for the administrator is not available to the node.
            let kept = found.f_bfree.saturating_sub(found.f_bavail);
            Ok(found.f_blocks.saturating_sub(kept).saturating_mul(found.f_frsize))
        })
    }
}

struct StdFile(File);

impl DiskFile for StdFile {
    fn size(&self) -> BoxFuture<'_, io::Result<u64>> {
        Box::pin(async move { Ok(self.0.metadata()?.len()) })
    }

    fn write_at<'a>(&'a self, offset: u64, bytes: &'a [u8]) -> BoxFuture<'a, io::Result<()>> {
        Box::pin(async move { self.0.write_all_at(bytes, offset) })
    }

    fn read_at(&self, offset: u64, len: usize) -> BoxFuture<'_, io::Result<Vec<u8>>> {
        Box::pin(async move {
            let mut bytes = vec![0; len];
            self.0.read_exact_at(&mut bytes, offset)?;
            Ok(bytes)
        })
    }

    fn sync_data(&self) -> BoxFuture<'_, io::Result<()>> {
        Box::pin(async move { self.0.sync_data() })
    }
}
