//! Checks the data directory of a stopped node, and reports all damage.
//!
//! Changes nothing in it. The log is read in place. The checkpoints are copied first, because opening a sled database
//! writes to it. Damage is recognised from the content, never from the time that reading takes.

use crate::checkpoint;
use crate::data::{self, SLED_TIMEOUT};
pub use crate::findings::{Finding, Report};
use crate::seams::sled_store::{SledStore, current_path};
use crate::seams::{CheckpointStore, StoredChanges, StoredRows};
use crate::wal;
use futures::future::BoxFuture;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{RecvTimeoutError, Sender};
use std::time::Duration;
use vestibule_engine::GroupId;

/// Why a directory cannot be checked.
#[derive(Debug, thiserror::Error)]
pub enum VerifyError {
    /// A node is running on it, and would change it meanwhile.
    #[error("{0} is in use: stop the node first")]
    InUse(PathBuf),
    /// The path is not a data directory.
    #[error("{0} is not the data directory of a node")]
    NoData(PathBuf),
    /// A file cannot be read.
    #[error("{path}: {source}")]
    Io {
        /// Its path.
        path: PathBuf,
        /// The error.
        #[source]
        source: io::Error,
    },
    /// Reading the checkpoints timed out. They may be intact.
    #[error("the checkpoints were not read completely, but may be intact: {0}")]
    Unread(String),
}

/// Verifies the data directory at `path`, blocking the thread. `scratch` is an empty directory for a copy of the
/// checkpoints. Fails if reading the checkpoints stalls for `timeout`.
pub fn verify(path: &Path, scratch: &Path, timeout: Duration) -> Result<Report, VerifyError> {
    let io = |path: &Path| {
        let path = path.to_path_buf();
        move |source| VerifyError::Io { path, source }
    };
    let wal_path = path.join("wal");
    let checkpoint_path = path.join("checkpoint");
    if !path.join("identity").exists() && !wal_path.exists() && !current_path(&checkpoint_path).exists() {
        return Err(VerifyError::NoData(path.into()));
    }
    let _lock = lock(path)?;
    let checkpoint_path = current_path(&checkpoint_path);
    let mut report = Report::default();
    let owner = match data::read_identity(path) {
        Ok(owner) => Some(owner),
        Err(reason) => {
            report.add(Finding::damage("identity", reason));
            None
        }
    };
    let log = if wal_path.try_exists().map_err(io(&wal_path))? {
        wal::verify(&wal_path, owner, &mut report).map_err(io(&wal_path))?
    } else {
        report.add(Finding::damage("wal", "the log is missing"));
        wal::LogSummary { owner, ..wal::LogSummary::default() }
    };
    if checkpoint_path.try_exists().map_err(io(&checkpoint_path))? {
        copy_files(&checkpoint_path, scratch).map_err(io(&checkpoint_path))?;
        report = verify_checkpoints(scratch, log.owner, timeout, report)?;
    } else if !report.purged.is_empty() {
        report.add(Finding::damage(
            "checkpoint",
            "the checkpoints are missing, and the log is too short to rebuild them",
        ));
    }
    check_log_matches_checkpoints(&log, &mut report);
    Ok(report)
}

/// Checks the log in a directory, and the checkpoints in these `namespaces` of an open store.
pub async fn verify_parts(
    wal_path: &Path,
    store: &dyn CheckpointStore,
    namespaces: &[String],
    owner: wal::Owner,
) -> io::Result<Report> {
    let mut report = Report::default();
    let log = wal::verify(wal_path, Some(owner), &mut report)?;
    checkpoint::verify(store, namespaces, Some(owner), &mut report).await?;
    check_log_matches_checkpoints(&log, &mut report);
    Ok(report)
}

/// Checks that the log and the checkpoints belong together.
fn check_log_matches_checkpoints(log: &wal::LogSummary, report: &mut Report) {
    // sled treats some corruption as a torn write and reverts to an older state. That checkpoint is still valid if the
    // log has all later entries.
    for (group, purged) in report.purged.clone() {
        let next = report.checkpoints.get(&group).copied().unwrap_or(0);
        let is_empty = report.log_ends.get(&group).is_none_or(|end| *end <= purged + 1);
        // The directory group never moves away.
        let may_have_moved = is_empty && group != GroupId::DIRECTORY;
        if may_have_moved && next == 0 {
            // A group that moved to other nodes leaves its vote behind, because votes must never be lost. If the group
            // returns, its checkpoint may be empty until one is fetched.
            let reason = format!("only its vote and its purge point, entry {purged}, are left");
            report.add(Finding { group: Some(group), ..Finding::note("checkpoint", reason) });
        } else if may_have_moved && next <= purged && !log.with_commit_point.contains(&group) {
            let reason = "the replica was being removed; the node deletes or replaces this checkpoint";
            report.add(Finding { group: Some(group), ..Finding::note("checkpoint", reason) });
        } else if next <= purged {
            let reason = format!("the checkpoint ends before entry {next}, but the log begins after entry {purged}");
            report.add(Finding { group: Some(group), ..Finding::damage("checkpoint", reason) });
        }
    }
    // A checkpoint is written only once its entries are on disk, unless it came from another node.
    for (group, end) in report.log_ends.clone() {
        let next = report.checkpoints.get(&group).copied().unwrap_or(0);
        if next > end {
            let finding = match report.has_torn_tail && !report.received.contains(&group) {
                true => {
                    let reason = format!("entries {end} to {} were on disk, and the log has lost them", next - 1);
                    Finding::damage("wal", reason)
                }
                false => {
                    let reason = format!(
                        "the checkpoint ends before entry {next}, and the log before entry {end}: a snapshot was being installed, \
                         or the log is older than the checkpoint"
                    );
                    Finding::note("checkpoint", reason)
                }
            };
            report.add(Finding { group: Some(group), ..finding });
        }
    }
}

/// Locks the directory, so that no node can start meanwhile. Without a lock file there is no running node.
pub(super) fn lock(path: &Path) -> Result<Option<File>, VerifyError> {
    let lock_path = path.join("lock");
    let lock = match File::open(&lock_path) {
        Ok(lock) => lock,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(source) => return Err(VerifyError::Io { path: lock_path, source }),
    };
    match lock.try_lock() {
        Ok(()) => Ok(Some(lock)),
        Err(std::fs::TryLockError::WouldBlock) => Err(VerifyError::InUse(path.into())),
        Err(std::fs::TryLockError::Error(source)) => Err(VerifyError::Io { path: lock_path, source }),
    }
}

pub(super) fn copy_files(from: &Path, to: &Path) -> io::Result<()> {
    for entry in std::fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            std::fs::create_dir(&target)?;
            copy_files(&entry.path(), &target)?;
        } else {
            std::fs::copy(entry.path(), &target)?;
        }
    }
    Ok(())
}

/// A message from the reader thread to the waiting thread.
enum ReaderMessage {
    /// The reader has made progress.
    Progress,
    Done(Report),
}

/// A store that reports every read.
struct ProgressReportingStore {
    store: SledStore,
    sender: Sender<ReaderMessage>,
}

impl ProgressReportingStore {
    fn report_progress<T>(&self, read: io::Result<T>) -> io::Result<T> {
        // The receiver is gone if it has timed out.
        let _ = self.sender.send(ReaderMessage::Progress);
        read
    }
}

impl CheckpointStore for ProgressReportingStore {
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        self.store.write(namespace, changes)
    }

    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        Box::pin(async move { self.report_progress(self.store.get(namespace, key).await) })
    }

    fn scan<'a>(
        &'a self,
        namespace: &'a str,
        after: Option<&'a [u8]>,
        bytes_max: usize,
    ) -> BoxFuture<'a, io::Result<StoredRows>> {
        Box::pin(async move {
            let rows = self.store.scan(namespace, after, bytes_max).await?;
            // Otherwise the scan could loop forever and still look like progress.
            if rows.last().is_some_and(|(last, _)| after.is_some_and(|after| last.as_slice() <= after)) {
                return Err(io::Error::new(io::ErrorKind::InvalidData, "its rows are not in order"));
            }
            self.report_progress(Ok(rows))
        })
    }

    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.flush()
    }

    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.store.clear(namespace)
    }

    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.begin_anew()
    }

    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.abandon_anew()
    }

    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.commit_anew()
    }
}

fn verify_checkpoints(
    copy: &Path,
    owner: Option<wal::Owner>,
    timeout: Duration,
    mut report: Report,
) -> Result<Report, VerifyError> {
    let store = match SledStore::open(copy, SLED_TIMEOUT) {
        Ok(store) => store,
        Err(error) if error.is_damage() => {
            report.add(Finding::damage("checkpoint", error.to_string()));
            return Ok(report);
        }
        Err(error) => return Err(VerifyError::Unread(error.to_string())),
    };
    read_with_watchdog(timeout, report, move |report, sender| {
        let store = ProgressReportingStore { store, sender };
        let names = store.store.namespaces();
        futures::FutureExt::now_or_never(checkpoint::verify(&store, &names, owner, report))
            .expect("a SledStore blocks and never waits")
            .map_err(|error| error.to_string())
    })
}

/// Runs `read` on a separate thread, because sled may panic on a damaged database. Gives up when it reports nothing for
/// `timeout`.
fn read_with_watchdog<F>(timeout: Duration, report: Report, read: F) -> Result<Report, VerifyError>
where
    F: FnOnce(&mut Report, Sender<ReaderMessage>) -> Result<(), String> + Send + 'static,
{
    let (sender, reported) = std::sync::mpsc::channel();
    let so_far = report.clone();
    let work = move || {
        let mut report = report;
        if let Err(reason) = read(&mut report, sender.clone()) {
            report.add(Finding::damage("checkpoint", reason));
        }
        let _ = sender.send(ReaderMessage::Done(report));
    };
    let failed = |reason: String| {
        let mut report = so_far.clone();
        report.add(Finding::damage("checkpoint", reason));
        report
    };
    let spawned = std::thread::Builder::new().name("verify-checkpoints".to_owned()).spawn(work);
    spawned.map_err(|error| VerifyError::Unread(error.to_string()))?;
    loop {
        match reported.recv_timeout(timeout) {
            Ok(ReaderMessage::Progress) => {}
            Ok(ReaderMessage::Done(report)) => return Ok(report),
            Err(RecvTimeoutError::Disconnected) => return Ok(failed("sled panicked while it was read".to_owned())),
            Err(RecvTimeoutError::Timeout) => {
                return Err(VerifyError::Unread(format!("reading them made no progress for {timeout:?}")));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_consistent(checkpoint: Option<u64>, purged: u64, log_end: u64) -> bool {
        let log = wal::LogSummary { owner: None, with_commit_point: [GroupId(1)].into() };
        is_consistent_with(&log, checkpoint, purged, log_end)
    }

    fn is_consistent_with(log: &wal::LogSummary, checkpoint: Option<u64>, purged: u64, log_end: u64) -> bool {
        let group = GroupId(1);
        let mut report = Report { purged: [(group, purged)].into(), ..Report::default() };
        report.checkpoints.extend(checkpoint.map(|next| (group, next)));
        report.log_ends.insert(group, log_end);
        check_log_matches_checkpoints(log, &mut report);
        report.is_clean()
    }

    #[test]
    fn removed_replica_leftovers_are_not_corruption() {
        assert!(is_consistent(None, 455, 456), "a group that lives elsewhere now");
        assert!(!is_consistent(None, 455, 457), "an entry after a gap is inconsistent");
        assert!(!is_consistent(Some(100), 455, 456), "a checkpoint behind the purged log is inconsistent");
        assert!(is_consistent(Some(0), 455, 456), "a returning group may wait for a peer's checkpoint");
        assert!(!is_consistent(Some(0), 455, 457), "an entry after a gap is inconsistent");
        assert!(is_consistent(Some(456), 455, 456));
        let cleared = wal::LogSummary::default();
        assert!(is_consistent_with(&cleared, Some(100), 455, 456), "a removal was interrupted");
        assert!(!is_consistent_with(&cleared, Some(100), 455, 457), "an entry after a gap is inconsistent");
    }

    #[test]
    fn a_missing_directory_is_damage() {
        let mut report = Report { purged: [(GroupId::DIRECTORY, 455)].into(), ..Report::default() };
        report.log_ends.insert(GroupId::DIRECTORY, 456);
        check_log_matches_checkpoints(&wal::LogSummary::default(), &mut report);
        assert!(!report.is_clean(), "the data loss is reported");
    }

    #[test]
    fn verification_times_out_only_without_progress() {
        const TIMEOUT: Duration = Duration::from_secs(1);
        let slow = read_with_watchdog(TIMEOUT, Report::default(), |report, sender| {
            for _ in 0..15 {
                std::thread::sleep(TIMEOUT / 10);
                sender.send(ReaderMessage::Progress).map_err(|error| error.to_string())?;
            }
            report.rows = 15;
            Ok(())
        })
        .expect("a read that makes progress succeeds");
        assert!(slow.is_clean() && slow.rows == 15, "{slow:?}");
        let hung = read_with_watchdog(TIMEOUT / 10, Report::default(), |_, _tell| {
            std::thread::sleep(TIMEOUT);
            Ok(())
        });
        assert!(matches!(&hung, Err(VerifyError::Unread(reason)) if reason.contains("made no progress")), "{hung:?}");
        let broken = read_with_watchdog(TIMEOUT * 600, Report::default(), |_, _tell| panic!("planted"))
            .expect("a panic yields a report");
        assert!(broken.findings.iter().any(|found| found.reason.contains("panicked")), "{broken:?}");
    }

    /// Regression test for simulator seed 752: the power failed after a received snapshot was installed and before the
    /// log was purged.
    #[test]
    fn a_checkpoint_ahead_of_a_torn_log_is_damage_unless_it_was_received() {
        let group = GroupId(1);
        let mut report = Report { has_torn_tail: true, ..Report::default() };
        report.checkpoints.insert(group, 33);
        report.log_ends.insert(group, 3);
        let is_clean = |mut report: Report| {
            check_log_matches_checkpoints(&wal::LogSummary::default(), &mut report);
            report.is_clean()
        };
        assert!(!is_clean(report.clone()), "the log has lost what was in it");
        assert!(is_clean(Report { has_torn_tail: false, ..report.clone() }));
        assert!(is_clean(Report { received: [group].into(), ..report }));
    }
}
