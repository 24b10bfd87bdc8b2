//! The data directory of a node.
//!
//! ```text
//! identity      the owner: format, cluster, node, incarnation
//! name, …       see [`named`]
//! restore-id    in restored data, a hash of the backup and the options
//! lock          held by the running node
//! wal/          the write-ahead log
//! checkpoint/   the sled database
//! checkpoint.broken.1/, …  damaged ones that were put aside, see [`Aside`]
//! ```
//!
//! The incarnation is random, drawn once when the directory is made. Every file of the log and every checkpoint
//! contains it, so files that were copied in from elsewhere are refused. A node that lost its directory gets another
//! one, which tells the cluster that it has forgotten its votes.
//!
//! The identity is written last, so a directory with an identity once had a log too.

pub mod backup;
pub mod named;
#[expect(clippy::disallowed_methods, reason = "it reads the files of a node that does not run")]
pub mod verify;

use crate::seams::sled_store::{SledOpenError, SledStore};
use crate::seams::std_disk::{PRIVATE_FILE, StdDisk, create_directory_durably, restrict_to_owner};
use crate::seams::{CheckpointStore, Disk, IdSource};
use crate::types::NodeId;
use crate::wal::{self, MANIFEST_NAME, Owner, Wal};
use futures::FutureExt;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{LEVEL_MAX, Level};

/// The format of a data directory whose groups are all at level 1. Each level increments the format, so that older
/// versions reject the whole directory: see `docs/engine/levels.md`.
const FORMAT: u32 = format_of_level(1);
/// The newest format that this program can read.
const FORMAT_MAX: u32 = format_of_level(LEVEL_MAX);
/// How long sled may take to open intact files. sled calls `sync`, which waits for all pending disk writes on the
/// machine.
pub(crate) const SLED_TIMEOUT: Duration = Duration::from_secs(3_600);
/// The maximum number of damaged checkpoint stores that are kept. Each is as large as the node's state was.
const QUARANTINED_MAX: usize = 3;
/// The prefix of quarantine directory names, which end in a number.
const QUARANTINE_PREFIX: &str = "checkpoint.broken";

/// Why a data directory cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum DataDirError {
    /// The file system failed.
    #[error("{path}: {source}")]
    Io {
        /// The path.
        path: PathBuf,
        /// The error.
        #[source]
        source: io::Error,
    },
    /// Another process has locked the directory.
    #[error("{0} is in use by another process")]
    InUse(PathBuf),
    /// The directory belongs to another node, cluster or version.
    #[error("{path} belongs to {found}, not to {expected}")]
    Foreign {
        /// The directory.
        path: PathBuf,
        /// The owner in its identity file.
        found: String,
        /// This node.
        expected: String,
    },
    /// A newer version has written the directory.
    #[error(
        "{path} was written by a newer version of the program: it is vestibule-data {found}, and this version reads up to \
         {FORMAT_MAX}. Start the newer version"
    )]
    Newer {
        /// The directory.
        path: PathBuf,
        /// Its format.
        found: u32,
    },
    /// The identity file is corrupt, or is not an identity file.
    #[error("{0} is not an identity file, or is damaged")]
    BadIdentity(PathBuf),
    /// There is data, but no identity file that names its owner.
    #[error("{0} holds data but no identity file")]
    NoIdentity(PathBuf),
    /// There is an identity but no log. The node's votes are lost, so it must not vote again.
    #[error(
        "{0} has lost its log: wal/manifest is missing. If the log is on a volume of its own, mount that first, and nothing is \
         lost. If it is gone, remove the directory, and let the node join under a new id"
    )]
    LostLog(PathBuf),
    /// The checkpoints cannot be opened.
    #[error(transparent)]
    Checkpoints(#[from] SledOpenError),
    /// Too many corrupt checkpoint stores were quarantined without a successful rebuild in between.
    #[error(
        "{QUARANTINED_MAX} damaged checkpoint stores are already quarantined as {0}.*, and none has been rebuilt \
         since: restore an intact copy as `checkpoint`, or remove the damaged ones"
    )]
    TooManyAside(PathBuf),
}

/// An open data directory. It stays locked until this is dropped.
pub struct DataDir {
    path: PathBuf,
    owner: Owner,
    lock: File,
}

impl Drop for DataDir {
    fn drop(&mut self) {
        // Closing the file is not enough: a child process that was just forked shares the lock until it executes.
        let _ = self.lock.unlock();
    }
}

impl DataDir {
    /// Opens the directory of a node. Creates it if there is none.
    pub fn open(path: &Path, cluster: &str, node: NodeId, ids: &dyn IdSource) -> Result<Self, DataDirError> {
        let io = |path: PathBuf| move |source| DataDirError::Io { path, source };
        create_directory_durably(path).map_err(io(path.into()))?;
        let lock = lock(path)?;
        restrict_permissions(path);
        let identity_path = path.join("identity");
        let wal_path = path.join("wal");
        let incarnation = match std::fs::read_to_string(&identity_path) {
            Ok(text) => {
                let incarnation = check_identity(path, &text, cluster, node)?;
                let manifest_path = wal_path.join(MANIFEST_NAME);
                // If the file cannot be checked, report that error instead: an operator who reads that the log is lost
                // may delete it.
                if !manifest_path.try_exists().map_err(io(manifest_path))? {
                    return Err(DataDirError::LostLog(path.into()));
                }
                incarnation
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                require_no_data(path)?;
                let incarnation = ids.draw();
                // A manifest without an identity comes from a first start that did not finish.
                match std::fs::remove_dir_all(&wal_path) {
                    Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(io(wal_path)(error)),
                    _ => {}
                }
                let disk = StdDisk::open(&wal_path).map_err(io(wal_path.clone()))?;
                let created = Wal::create(&disk, owner(cluster, node, incarnation)).now_or_never();
                created.expect("a StdDisk blocks and never waits").map_err(io(wal_path))?;
                write_identity(path, &render_identity(FORMAT, cluster, node, incarnation))
                    .map_err(io(identity_path))?;
                incarnation
            }
            Err(error) if error.kind() == io::ErrorKind::InvalidData => {
                return Err(DataDirError::BadIdentity(identity_path));
            }
            Err(error) => return Err(io(identity_path)(error)),
        };
        Ok(Self { path: path.into(), owner: owner(cluster, node, incarnation), lock })
    }

    /// A random id, generated when the directory was created. A node that loses its directory gets a different id.
    pub fn incarnation(&self) -> u128 {
        self.owner.incarnation
    }

    /// The owner recorded in every log file.
    pub fn owner(&self) -> Owner {
        self.owner
    }

    /// The files of the log.
    pub fn wal_disk(&self) -> io::Result<Arc<dyn Disk>> {
        Ok(Arc::new(StdDisk::open(self.path.join("wal"))?))
    }

    /// The store for checkpoints.
    pub fn checkpoint_store(&self) -> Result<Arc<dyn CheckpointStore>, SledOpenError> {
        let store = SledStore::open(&self.checkpoint_path(), SLED_TIMEOUT)?;
        let path = self.path.clone();
        let store = store.with_downgrade_guard(Box::new(move |level| block_downgrade_below(&path, level)));
        // sled syncs its files, but not the entry of the directory that it made for them.
        File::open(&self.path)?.sync_all()?;
        Ok(Arc::new(store))
    }

    /// Quarantines a corrupt checkpoint store and opens an empty one. The log is unchanged. The corrupt store is kept
    /// because it may hold the only copy of purged data.
    pub fn replace_checkpoint_store(&self) -> Result<Arc<dyn CheckpointStore>, DataDirError> {
        let io = |source| DataDirError::Io { path: self.checkpoint_path(), source };
        let aside = self.aside();
        let there = aside.list().map_err(io)?;
        if there.len() >= QUARANTINED_MAX {
            return Err(DataDirError::TooManyAside(self.path.join(QUARANTINE_PREFIX)));
        }
        let number = there.keys().last().map_or(1, |last| last + 1);
        std::fs::rename(self.checkpoint_path(), aside.path(number)).map_err(io)?;
        File::open(&self.path).and_then(|directory| directory.sync_all()).map_err(io)?;
        Ok(self.checkpoint_store()?)
    }

    /// The quarantined checkpoint stores.
    pub fn aside(&self) -> Aside {
        Aside { directory: self.path.clone() }
    }

    fn checkpoint_path(&self) -> PathBuf {
        self.path.join("checkpoint")
    }
}

/// Corrupt checkpoint stores in quarantine. They are kept until their content has been restored from elsewhere.
#[derive(Debug, Clone)]
pub struct Aside {
    directory: PathBuf,
}

impl Aside {
    fn path(&self, number: u32) -> PathBuf {
        self.directory.join(format!("{QUARANTINE_PREFIX}.{number}"))
    }

    /// The paths of the quarantined stores, keyed by number.
    pub fn list(&self) -> io::Result<BTreeMap<u32, PathBuf>> {
        let mut found = BTreeMap::new();
        for entry in std::fs::read_dir(&self.directory)? {
            let entry = entry?;
            let name = entry.file_name();
            let number =
                name.to_str().and_then(|name| name.strip_prefix(QUARANTINE_PREFIX)?.strip_prefix('.')?.parse().ok());
            if let Some(number) = number {
                found.insert(number, entry.path());
            }
        }
        Ok(found)
    }

    /// Deletes all quarantined stores.
    pub fn remove(&self) -> io::Result<()> {
        self.list()?.values().try_for_each(std::fs::remove_dir_all)
    }
}

/// Removes other users' access. The log and the checkpoints contain the keys that sign tokens. Older programs left both
/// readable for all users, and the directory may have been made by hand.
fn restrict_permissions(path: &Path) {
    match restrict_to_owner(path) {
        // An empty directory had nothing to protect yet.
        Ok(was_open) if !was_open || !path.join("identity").exists() => {}
        Ok(_) => tracing::warn!(
            event = "data_permissions_restricted",
            directory = %path.display(),
            "other users of this machine could read the data directory, which contains the cluster's signing keys; \
             its permissions are now restricted"
        ),
        Err(error) => tracing::warn!(
            event = "data_permissions_open",
            directory = %path.display(),
            %error,
            "other users of this machine may be able to read the cluster's signing keys: this directory or a file in \
             it belongs to another user, so its permissions cannot be restricted"
        ),
    }
}

fn lock(path: &Path) -> Result<File, DataDirError> {
    let lock_path = path.join("lock");
    let io = |source| DataDirError::Io { path: lock_path.clone(), source };
    let lock = OpenOptions::new().create(true).truncate(false).write(true).mode(PRIVATE_FILE).open(&lock_path);
    let lock = lock.map_err(io)?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(std::fs::TryLockError::WouldBlock) => Err(DataDirError::InUse(path.into())),
        Err(std::fs::TryLockError::Error(source)) => Err(io(source)),
    }
}

/// The text of an identity file: format, owner and a checksum.
fn render_identity(format: u32, cluster: &str, node: NodeId, incarnation: u128) -> String {
    let text = format!("vestibule-data {format}\ncluster {cluster}\nnode {node}\nincarnation {incarnation:032x}\n");
    let crc = crc32c::crc32c(text.as_bytes());
    format!("{text}checksum {crc:08x}\n")
}

/// Checks an identity file, and returns its incarnation.
fn check_identity(path: &Path, text: &str, cluster: &str, node: NodeId) -> Result<u128, DataDirError> {
    let foreign = || {
        let own = render_identity(parse_format(text).unwrap_or(FORMAT).clamp(FORMAT, FORMAT_MAX), cluster, node, 0);
        let (found, expected): (Vec<_>, Vec<_>) =
            text.lines().zip(own.lines()).take(3).filter(|(found, own)| found != own).unzip();
        let found = found.join(", ");
        let expected = expected.join(", ");
        DataDirError::Foreign { path: path.into(), found, expected }
    };
    match parse_format(text) {
        Some(found) if found > FORMAT_MAX && parse_identity(text).is_some() => {
            return Err(DataDirError::Newer { path: path.into(), found });
        }
        Some(found) if !(FORMAT..=FORMAT_MAX).contains(&found) => return Err(foreign()),
        _ => {}
    }
    let (found_cluster, found_node, incarnation) =
        parse_identity(text).ok_or_else(|| DataDirError::BadIdentity(path.join("identity")))?;
    if (found_cluster, found_node) == (cluster, node) { Ok(incarnation) } else { Err(foreign()) }
}

/// The format named in an identity file.
fn parse_format(text: &str) -> Option<u32> {
    text.lines().next()?.strip_prefix("vestibule-data ")?.parse().ok()
}

/// The data format for a node whose highest group level is `level`.
const fn format_of_level(level: Level) -> u32 {
    level + 1
}

/// Marks a data directory so that versions without support for `level` reject it (downgrade protection).
pub(crate) fn block_downgrade_below(path: &Path, level: Level) -> io::Result<()> {
    let text = std::fs::read_to_string(path.join("identity"))?;
    let format = format_of_level(level);
    if parse_format(&text).is_some_and(|marked| marked >= format) {
        return Ok(());
    }
    let (cluster, node, incarnation) =
        parse_identity(&text).ok_or_else(|| io::Error::other(DataDirError::BadIdentity(path.join("identity"))))?;
    write_identity(path, &render_identity(format, cluster, node, incarnation))
}

/// Force-accepts a stopped node's data: removes the torn-tail marker and the record of the peers' log positions. Both
/// guard against lost votes and entries, so the caller takes that risk.
pub fn accept(path: &Path) -> Result<(), DataDirError> {
    if !path.join("identity").exists() {
        return Err(DataDirError::BadIdentity(path.join("identity")));
    }
    let _lock = lock(path)?;
    let wal_path = path.join("wal");
    if !wal_path.join(MANIFEST_NAME).exists() {
        return Err(DataDirError::LostLog(path.into()));
    }
    let io = |source| DataDirError::Io { path: wal_path.clone(), source };
    let disk = StdDisk::open(&wal_path).map_err(io)?;
    wal::accept(&disk).now_or_never().expect("a StdDisk blocks and never waits").map_err(io)
}

/// The cluster, node and incarnation in an identity file, if its checksum is right.
fn parse_identity(text: &str) -> Option<(&str, NodeId, u128)> {
    let mut lines = text.lines().skip(1);
    let cluster = lines.next()?.strip_prefix("cluster ")?;
    let node = lines.next()?.strip_prefix("node ")?.parse().ok()?;
    let incarnation = u128::from_str_radix(lines.next()?.strip_prefix("incarnation ")?, 16).ok()?;
    // This compares the checksum too.
    (text == render_identity(parse_format(text)?, cluster, node, incarnation)).then_some((cluster, node, incarnation))
}

/// The owner of a directory according to its identity file. `Err` says what is wrong with that file.
pub(crate) fn read_identity(path: &Path) -> Result<Owner, String> {
    let text = std::fs::read_to_string(path.join("identity")).map_err(|error| error.to_string())?;
    let (cluster, node, incarnation) =
        parse_identity(&text).ok_or("the file is damaged, or has an unsupported format")?;
    Ok(owner(cluster, node, incarnation))
}

fn write_identity(directory: &Path, text: &str) -> io::Result<()> {
    write_atomically(directory, "identity", text.as_bytes())
}

fn write_atomically(directory: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let draft = directory.join(format!("{name}.draft"));
    let mut file = OpenOptions::new().write(true).create(true).truncate(true).mode(PRIVATE_FILE).open(&draft)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    std::fs::rename(&draft, directory.join(name))?;
    File::open(directory)?.sync_all()
}

/// Fails if a directory without an identity contains more than an interrupted first start leaves behind, or if that
/// cannot be checked.
fn require_no_data(path: &Path) -> Result<(), DataDirError> {
    let wal_path = path.join("wal");
    let checkpoint_path = path.join("checkpoint");
    let has_segments = has_segments(&wal_path).map_err(|source| DataDirError::Io { path: wal_path, source })?;
    let has_checkpoint = checkpoint_path.try_exists();
    if has_segments || has_checkpoint.map_err(|source| DataDirError::Io { path: checkpoint_path, source })? {
        return Err(DataDirError::NoIdentity(path.into()));
    }
    Ok(())
}

fn has_segments(wal_path: &Path) -> io::Result<bool> {
    let entries = match std::fs::read_dir(wal_path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(false),
        entries => entries?,
    };
    for entry in entries {
        if entry?.file_name().to_str().is_some_and(|name| name.ends_with(".wal")) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The owner recorded in every log file of a node.
fn owner(cluster: &str, node: NodeId, incarnation: u128) -> Owner {
    let digest = Sha256::digest(cluster.as_bytes());
    let cluster = u64::from_le_bytes(digest[..8].try_into().expect("a SHA-256 digest has 32 bytes"));
    Owner { cluster, node, incarnation }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::SystemIds;
    use std::time::Duration;
    use tokio::time::Instant;

    /// Opens a directory that no other test uses, with retries. Another test's sled may have just forked `sync`, and
    /// the child holds the inherited lock until it executes.
    fn open(path: &Path, cluster: &str, node: NodeId) -> Result<DataDir, DataDirError> {
        let deadline = Instant::now() + Duration::from_secs(10);
        loop {
            match DataDir::open(path, cluster, node, &SystemIds) {
                Err(DataDirError::InUse(_)) if Instant::now() < deadline => std::thread::yield_now(),
                opened => return opened,
            }
        }
    }

    #[test]
    fn a_directory_belongs_to_one_node_and_one_process() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let path = dir.path().join("a/b/node1");
        let first = open(&path, "north", 1).expect("a new directory opens");
        assert!(matches!(DataDir::open(&path, "north", 1, &SystemIds), Err(DataDirError::InUse(_))));
        let incarnation = first.incarnation();
        drop(first);
        assert_eq!(open(&path, "north", 1).expect("the same node reopens the directory").incarnation(), incarnation);
        for (cluster, node) in [("north", 2), ("south", 1), ("north", 11)] {
            assert!(matches!(open(&path, cluster, node), Err(DataDirError::Foreign { .. })), "{cluster} {node}");
        }
        let other = open(&dir.path().join("b"), "north", 1).expect("a new directory opens");
        assert_ne!(other.incarnation(), incarnation);
    }

    #[test]
    fn quarantined_stores_are_limited() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let data = open(dir.path(), "north", 1).expect("a new directory opens");
        for round in 0..QUARANTINED_MAX {
            drop(data.checkpoint_store().expect("sled opens"));
            std::fs::write(data.checkpoint_path().join("mark"), round.to_string()).expect("files can be written");
            drop(data.replace_checkpoint_store().expect("the store can be replaced"));
        }
        let marks = || {
            let there = data.aside().list().expect("the directory can be listed");
            there.values().map(|path| std::fs::read_to_string(path.join("mark")).expect("a mark")).collect::<Vec<_>>()
        };
        assert_eq!(marks(), ["0", "1", "2"]);
        let refused = data.replace_checkpoint_store().err().map(|error| error.to_string()).unwrap_or_default();
        assert!(refused.contains("checkpoint.broken.*"), "{refused}");
        assert!(data.checkpoint_path().exists() && marks().len() == QUARANTINED_MAX, "nothing was touched");
        data.aside().remove().expect("the quarantined stores can be removed");
        assert!(marks().is_empty());
        drop(data.replace_checkpoint_store().expect("the store can be replaced"));
    }

    #[test]
    fn every_flipped_bit_of_the_identity_is_noticed() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        drop(open(dir.path(), "north", 1).expect("a new directory opens"));
        let path = dir.path().join("identity");
        let good = std::fs::read(&path).expect("the identity can be read");
        for bit in 0..good.len() * 8 {
            let mut bad = good.clone();
            bad[bit / 8] ^= 1 << (bit % 8);
            std::fs::write(&path, bad).expect("files can be written");
            let refused = open(dir.path(), "north", 1);
            assert!(
                matches!(refused, Err(DataDirError::BadIdentity(_) | DataDirError::Foreign { .. })),
                "bit {bit} went unnoticed: {:?}",
                refused.err()
            );
        }
        std::fs::write(&path, "vestibule-data 1\ncluster north\nnode 1\n").expect("files can be written");
        let refused = open(dir.path(), "north", 1).err().map(|error| error.to_string()).unwrap_or_default();
        assert!(refused.contains("vestibule-data 1"), "{refused}");
    }

    #[test]
    fn raising_the_level_updates_format_and_keeps_identity() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let incarnation = open(dir.path(), "north", 1).expect("a new directory opens").incarnation();
        let first_line = || {
            let text = std::fs::read_to_string(dir.path().join("identity")).expect("the identity can be read");
            text.lines().next().map(str::to_owned)
        };
        assert_eq!(first_line().as_deref(), Some("vestibule-data 2"));
        // Groups are raised one after the other, and a group at a lower level changes nothing.
        for (level, marked) in [(2, "vestibule-data 3"), (3, "vestibule-data 4"), (2, "vestibule-data 4")] {
            block_downgrade_below(dir.path(), level).expect("the level can be recorded");
            assert_eq!(first_line().as_deref(), Some(marked));
            assert_eq!(
                open(dir.path(), "north", 1).expect("the same node reopens the directory").incarnation(),
                incarnation
            );
        }
        let refused = open(dir.path(), "south", 1).err().map(|error| error.to_string()).unwrap_or_default();
        assert!(refused.ends_with("belongs to cluster north, not to cluster south"), "{refused}");
        block_downgrade_below(dir.path(), LEVEL_MAX + 1).expect("the level can be recorded");
        let refused = open(dir.path(), "north", 1).err();
        assert!(matches!(refused, Some(DataDirError::Newer { .. })), "{refused:?}");
    }

    #[test]
    fn a_directory_that_lost_its_identity_or_its_log_is_refused() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let path = dir.path().join("node1");
        let identity = dir.path().join("node1/identity");
        drop(open(&path, "north", 1).expect("a new directory opens"));
        // Simulate a crash during the first start.
        std::fs::remove_file(&identity).expect("files can be removed");
        drop(open(&path, "north", 1).expect("the empty directory opens"));
        std::fs::write(path.join("wal/0000000000000001.wal"), "a segment").expect("files can be written");
        std::fs::remove_file(&identity).expect("files can be removed");
        assert!(matches!(open(&path, "north", 1), Err(DataDirError::NoIdentity(_))));
        std::fs::remove_dir_all(&path).expect("directories can be removed");
        drop(open(&path, "north", 1).expect("a new directory opens"));
        std::fs::remove_dir_all(path.join("wal")).expect("directories can be removed");
        let refused = open(&path, "north", 1).err();
        assert!(matches!(refused, Some(DataDirError::LostLog(_))), "{refused:?}");
        let refused = refused.map(|error| error.to_string()).unwrap_or_default();
        assert!(refused.contains("wal/manifest is missing") && refused.contains("mount"), "{refused}");
    }

    #[test]
    fn inaccessible_log_is_not_reported_as_lost() {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let path = dir.path().join("node1");
        drop(open(&path, "north", 1).expect("a new directory opens"));
        std::fs::remove_dir_all(path.join("wal")).expect("directories can be removed");
        // A symlink loop fails even for root.
        std::os::unix::fs::symlink(path.join("wal"), path.join("wal")).expect("links can be made");
        let refused = open(&path, "north", 1).err();
        assert!(
            matches!(&refused, Some(DataDirError::Io { path, .. }) if path.ends_with("wal/manifest")),
            "{refused:?}"
        );
        std::fs::remove_file(path.join("identity")).expect("files can be removed");
        let refused = open(&path, "north", 1).err();
        assert!(matches!(&refused, Some(DataDirError::Io { path, .. }) if path.ends_with("wal")), "{refused:?}");
    }
}
