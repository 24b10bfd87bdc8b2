//! The results folder of a sweep.
//!
//! ```text
//!   records.json              all results; replaced atomically, so a crash leaves the old or the new version
//!   index.html                the results as an HTML report
//!   failures/COMMIT-SEED/     the seed's output, its shrunk scenario, and an HTML report for each
//! ```
//!
//! The folder keeps three seeds that fail in the same way at one commit, and the last 200 in total. Other failures are
//! only counted.

use crate::story::page;
use rustix::time::{ClockId, clock_gettime};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

const RECORDS: &str = "records.json";
/// The maximum number of seeds kept per failure signature and commit. Further seeds are only counted.
const SAME_SIGNATURE_MAX: usize = 3;
/// The maximum number of failures kept. The oldest are removed first.
const FAILURES_MAX: usize = 200;
/// The maximum length of a failure message in the records, in characters. The failure's folder has the full text.
const MESSAGE_LEN_MAX: usize = 600;

/// The files of a failure, in the order in which they are made.
pub(super) const OUTPUT: &str = "output.txt";
pub(super) const PAGE: &str = "run.html";
pub(super) const SMALLEST: &str = "smallest.txt";
pub(super) const SMALLEST_PAGE: &str = "smallest.html";

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Records {
    written: String,
    /// The first seed that has not been started.
    next: u64,
    /// Seeds that were started but have no result.
    open: BTreeSet<u64>,
    pub(super) streak: Streak,
    commits: Vec<Commit>,
    pub(super) failures: Vec<Failure>,
}

/// The number of seeds passed since the last failure, and the commit at which the streak began.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Streak {
    pub(super) commit: String,
    pub(super) passed: u64,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Commit {
    commit: String,
    began: String,
    first: u64,
    last: u64,
    passed: u64,
    failed: u64,
    simulated_ms: u64,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Failure {
    pub(super) seed: u64,
    pub(super) commit: String,
    when: String,
    what: String,
    #[serde(rename = "way")]
    signature: String,
    pub(super) folder: String,
    /// Existing report files. `todo` lists those still to be generated.
    pub(super) files: Vec<String>,
    pub(super) todo: Vec<String>,
}

/// An open results folder, locked by this process.
pub(super) struct Folder {
    pub(super) path: PathBuf,
    pub(super) records: Records,
    commit: String,
    /// Unfinished seeds of an earlier sweep, to be rerun.
    left: Vec<u64>,
    lock: File,
}

impl Drop for Folder {
    /// Closing the file is not enough while a child process that is being started still shares it.
    fn drop(&mut self) {
        let _ = self.lock.unlock();
    }
}

impl Folder {
    /// Opens a folder for seeds of this commit. A new one begins with the seed `first`.
    pub(super) fn open(path: &Path, first: u64, commit: &str) -> io::Result<Self> {
        fs::create_dir_all(path)?;
        if !path.join(RECORDS).exists() && path.join("index.html").exists() {
            return Err(io::Error::other("the folder has an index.html that was not written by a sweep"));
        }
        let lock = File::create(path.join("lock"))?;
        lock.try_lock().map_err(|_| io::Error::other("another sweep is writing to this folder"))?;
        let mut records: Records = match fs::read(path.join(RECORDS)) {
            Ok(bytes) => {
                serde_json::from_slice(&bytes).map_err(|error| io::Error::other(format!("{RECORDS}: {error}")))?
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => Records { next: first, ..Records::default() },
            Err(error) => return Err(error),
        };
        // A seed produces a different run at a different commit.
        records.failures.iter_mut().filter(|failure| failure.commit != commit).for_each(|failure| failure.todo.clear());
        if records.streak.passed == 0 {
            commit.clone_into(&mut records.streak.commit);
        }
        let left = records.open.iter().rev().copied().collect();
        Ok(Self { path: path.to_owned(), records, commit: commit.to_owned(), left, lock })
    }

    /// Returns the next seed to run, and marks it as started.
    pub(super) fn take_seed(&mut self) -> u64 {
        self.left.pop().unwrap_or_else(|| {
            let seed = self.records.next;
            self.records.next = seed.wrapping_add(1);
            self.records.open.insert(seed);
            seed
        })
    }

    pub(super) fn record_pass(&mut self, seed: u64, simulated_ms: u64) {
        self.records.streak.passed += 1;
        let commit = self.close(seed);
        commit.passed += 1;
        commit.simulated_ms += simulated_ms;
    }

    /// Records a failed seed. Without a failure signature, it cannot be shrunk.
    pub(super) fn record_failure(
        &mut self,
        seed: u64,
        what: &str,
        signature: Option<&str>,
        output: &str,
    ) -> io::Result<()> {
        self.close(seed).failed += 1;
        self.records.streak = Streak { commit: self.commit.clone(), passed: 0 };
        let todo = signature.iter().flat_map(|_| [PAGE, SMALLEST, SMALLEST_PAGE]).map(str::to_owned).collect();
        let signature = signature.unwrap_or_default().to_owned();
        let commit = self.commit.clone();
        let failures = &mut self.records.failures;
        if failures.iter().filter(|failure| failure.commit == commit && failure.signature == signature).count()
            >= SAME_SIGNATURE_MAX
        {
            return Ok(());
        }
        let folder = format!("failures/{commit}-{seed}");
        fs::create_dir_all(self.path.join(&folder))?;
        fs::write(self.path.join(&folder).join(OUTPUT), output)?;
        let what = what.chars().take(MESSAGE_LEN_MAX).collect();
        let files = vec![OUTPUT.to_owned()];
        failures.push(Failure { seed, commit, when: time_of_day(), what, signature, folder, files, todo });
        if failures.len() > FAILURES_MAX {
            let Failure { commit, seed, .. } = failures.remove(0);
            // The directory may already have been deleted.
            let _ = fs::remove_dir_all(self.path.join(format!("failures/{commit}-{seed}")));
        }
        Ok(())
    }

    /// Marks a seed as finished. Returns this commit's counters.
    fn close(&mut self, seed: u64) -> &mut Commit {
        self.records.open.remove(&seed);
        let commits = &mut self.records.commits;
        if commits.last().is_none_or(|last| last.commit != self.commit) {
            commits.push(Commit {
                commit: self.commit.clone(),
                began: time_of_day(),
                first: seed,
                ..Commit::default()
            });
        }
        let commit = commits.last_mut().expect("the list has at least one commit");
        commit.first = commit.first.min(seed);
        commit.last = commit.last.max(seed);
        commit
    }

    /// Writes the records and the HTML report.
    pub(super) fn save(&mut self) -> io::Result<()> {
        self.records.written = time_of_day();
        self.replace(RECORDS, &serde_json::to_vec_pretty(&self.records)?)?;
        self.replace("index.html", page::render_folder(&self.records).map_err(io::Error::other)?.as_bytes())
    }

    fn replace(&self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let new = self.path.join(format!("{name}.new"));
        let mut file = File::create(&new)?;
        file.write_all(bytes)?;
        file.sync_data()?;
        fs::rename(new, self.path.join(name))
    }
}

/// The wall-clock time. `std::time` is frozen in this program.
fn time_of_day() -> String {
    let now = jiff::Timestamp::from_second(clock_gettime(ClockId::Realtime).tv_sec).unwrap_or_default();
    now.strftime("%Y-%m-%d %H:%M UTC").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sweep_resumes_after_kill_and_counts_across_commits() {
        let path = tempfile::tempdir().expect("a temporary directory can be created");
        let open = |commit| Folder::open(path.path(), 5, commit);
        let mut folder = open("aaa").expect("a new folder opens");
        assert!(open("aaa").is_err_and(|error| error.to_string().contains("another sweep")));
        let seeds = [(); 3].map(|()| folder.take_seed());
        folder.record_pass(6, 1_000);
        folder.save().expect("the folder can be saved");
        drop(folder);
        let mut folder = open("bbb").expect("the folder is unlocked");
        assert_eq!((seeds, [(); 3].map(|()| folder.take_seed())), ([5, 6, 7], [5, 7, 8]));
        folder.record_pass(5, 1_000);
        folder.save().expect("the folder can be saved");
        let page = || fs::read_to_string(path.path().join("index.html")).expect("the index page exists");
        assert!(page().contains("2 seeds have passed in a row since commit aaa"));
        (7..12).for_each(|seed| folder.record_failure(seed, "<b>wrong", Some("so"), "").expect("the failure is saved"));
        folder.save().expect("the folder can be saved");
        assert_eq!(folder.records.failures.len(), SAME_SIGNATURE_MAX);
        assert!(page().contains("0 seeds have passed in a row since commit bbb") && page().contains("5 failed"));
        assert!(!page().contains("<b>"));
    }

    #[test]
    fn records_that_cannot_be_read_are_left_alone() {
        let path = tempfile::tempdir().expect("a temporary directory can be created");
        fs::write(path.path().join(RECORDS), "{").expect("the file is writable");
        assert!(Folder::open(path.path(), 1, "aaa").is_err_and(|error| error.to_string().contains(RECORDS)));
    }
}
