//! Local files for backups, which are private and appear only once they are complete.

use crate::cli::StorageArgs;
use anyhow::{Context, ensure};
use std::fs::{File, OpenOptions, Permissions};
use std::io::{self, BufReader, Read, Seek};
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use vestibule_raft::data::backup::{self, Verified};

/// Runs `write` on a temporary file, which is renamed to `out` only once it is complete, synced and verified.
pub(crate) async fn write_atomically(
    out: &Path,
    write: impl AsyncFnOnce(&Path) -> anyhow::Result<()>,
) -> anyhow::Result<Verified> {
    publish(out, async |draft| {
        write(draft).await?;
        verify(read_from_start(&File::open(draft)?)?, draft)
    })
    .await
}

/// Runs `write` on a temporary file, and renames the file to `out` if that succeeds.
pub(super) async fn publish<T>(out: &Path, write: impl AsyncFnOnce(&Path) -> anyhow::Result<T>) -> anyhow::Result<T> {
    ensure!(!out.exists(), "{} exists already", out.display());
    let draft = with_suffix(out, "draft");
    // A partial file is useless, and may be large.
    let written = write(&draft).await.inspect_err(|_| drop(std::fs::remove_file(&draft)))?;
    std::fs::rename(&draft, out).with_context(|| format!("cannot rename it to {}", out.display()))?;
    sync_parent(out)?;
    Ok(written)
}

/// Makes a file that only its owner can read: a backup contains the keys with which tokens are signed.
pub(crate) fn create_private_file(draft: &Path) -> anyhow::Result<File> {
    let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(draft);
    // A leftover temporary file keeps its old permissions, so set them again.
    let file = file.and_then(|file| file.set_permissions(Permissions::from_mode(0o600)).map(|()| file));
    file.with_context(|| format!("cannot write {}", draft.display()))
}

/// Creates a temporary file without a name, so that it disappears even if the process is killed.
pub(super) fn scratch_file(storage: &StorageArgs) -> anyhow::Result<File> {
    let directory = storage.scratch.clone().unwrap_or_else(std::env::temp_dir);
    tempfile::tempfile_in(&directory)
        .with_context(|| format!("cannot create a temporary file in {}: set --scratch", directory.display()))
}

/// Rewinds a file. The reader shares its position with `file`, so only the newest reader may be used.
pub(super) fn read_from_start(mut file: &File) -> io::Result<BufReader<File>> {
    file.rewind()?;
    Ok(BufReader::with_capacity(1 << 20, file.try_clone()?))
}

pub(super) fn verify(content: impl Read, name: &Path) -> anyhow::Result<Verified> {
    backup::verify(content).with_context(|| format!("{} is damaged, or not a backup", name.display()))
}

pub(crate) fn with_suffix(path: &Path, ending: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".");
    name.push(ending);
    name.into()
}

pub(crate) fn sync_parent(path: &Path) -> anyhow::Result<()> {
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    File::open(parent).and_then(|parent| parent.sync_all()).with_context(|| format!("cannot sync {}", parent.display()))
}
