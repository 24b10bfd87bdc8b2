//! The node's last runs and the frame at which each began, for [`crate::peers::rollback`].
//!
//! The history follows each slot of the manifest in the same sector, so it costs no write of its own. It repeats the
//! slot's generation, because older versions rewrite only the slot and do not record their runs. A history with a
//! missing run would make intact data look rolled back. So the history starts again if the generations differ, or
//! if a slot is damaged.

use super::stamp::{self, BadStamp, Owner};

const MAGIC: [u8; 8] = *b"VSTBRUNS";
/// The number of runs that are kept. With more, a slot and its history would not fit into a sector.
const RUNS_MAX: usize = 20;
/// The number of words before the first run: the generation and the number of runs.
const HEAD_WORDS: usize = 2;
const WORDS: usize = HEAD_WORDS + 2 * RUNS_MAX;
/// The length of a stored history, in bytes.
pub(super) const RUN_HISTORY_LEN: usize = stamp::stamp_len(WORDS);

/// The time between one start of a node and the next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Run {
    id: u64,
    /// The last frame on disk when the run began.
    frames_at_startup: u64,
}

/// Consecutive runs of a node, oldest first.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RunHistory(Vec<Run>);

impl RunHistory {
    /// Adds a run, and forgets the oldest one if the history is full.
    pub(super) fn push(&mut self, id: u64, frames_at_startup: u64) {
        if self.0.len() >= RUNS_MAX {
            self.0.remove(0);
        }
        self.0.push(Run { id, frames_at_startup });
    }

    /// Whether the history proves that the log lacks a frame that `run` wrote. A run ends where the next one begins. A
    /// run that is not listed must have ended before the oldest listed one began.
    pub(crate) fn lacks(&self, run: u64, frame: u64) -> bool {
        let next = self.0.iter().rposition(|listed| listed.id == run).map_or(0, |at| at + 1);
        self.0.get(next).is_some_and(|next| frame > next.frames_at_startup)
    }

    /// Each run's id, followed by its last frame at startup.
    pub(crate) fn words(&self) -> impl Iterator<Item = u64> {
        self.0.iter().flat_map(|run| [run.id, run.frames_at_startup])
    }

    /// The inverse of [`Self::words`].
    pub(crate) fn from_words(words: &[u64]) -> Self {
        Self(words.as_chunks().0.iter().map(|&[id, frames_at_startup]| Run { id, frames_at_startup }).collect())
    }

    pub(super) fn encode(&self, owner: Owner, generation: u64) -> Vec<u8> {
        let mut words: Vec<u64> = [generation, self.0.len() as u64].into_iter().chain(self.words()).collect();
        words.resize(WORDS, 0);
        stamp::encode(MAGIC, owner, &words)
    }

    /// Reads a history. It is empty unless it was written with the slot of this generation.
    pub(super) fn decode(bytes: &[u8], owner: Owner, generation: u64) -> Result<Self, BadStamp> {
        let words = match stamp::decode::<WORDS>(MAGIC, owner, bytes) {
            Ok(words) if words[0] == generation => words,
            Ok(_) | Err(BadStamp::Blank) => return Ok(Self::default()),
            Err(bad) => return Err(bad),
        };
        let count = usize::try_from(words[1]).ok().filter(|count| *count <= RUNS_MAX).ok_or(BadStamp::Damaged)?;
        Ok(Self::from_words(&words[HEAD_WORDS..][..2 * count]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::ThreadSpawner;
    use crate::seams::std_disk::StdDisk;
    use crate::wal::Wal;
    use crate::wal::manifest::{MANIFEST_NAME, SLOT_LEN};
    use crate::wal::tests::{OWNER, small_config};
    use std::path::Path;
    use std::sync::Arc;

    /// The length of a manifest slot without its history.
    const SLOT_STAMP_LEN: usize = stamp::stamp_len(4);

    /// Opens the log, writes one frame and closes it. Returns its history.
    async fn run_once(directory: &Path, run: Option<u64>) -> Vec<u64> {
        let disk = Arc::new(StdDisk::open(directory).unwrap());
        let (wal, _) = Wal::open(disk, OWNER, small_config(), &ThreadSpawner, run).await.unwrap();
        wal.write_empty_frame().await.unwrap();
        wal.close().await;
        wal.runs().words().collect()
    }

    #[tokio::test]
    async fn history_survives_restarts_and_tools() {
        let directory = tempfile::tempdir().unwrap();
        assert_eq!(run_once(directory.path(), Some(11)).await, [11, 0]);
        assert_eq!(run_once(directory.path(), None).await, [11, 0]);
        assert_eq!(run_once(directory.path(), Some(12)).await, [11, 0, 12, 2]);
    }

    #[tokio::test]
    async fn history_starts_again_after_an_older_version_ran() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join(MANIFEST_NAME);
        run_once(directory.path(), Some(11)).await;
        let mut manifest = std::fs::read(&path).unwrap();
        run_once(directory.path(), Some(12)).await;
        // An older version would have written only the slots.
        let newer = std::fs::read(&path).unwrap();
        for at in [0, SLOT_LEN as usize] {
            manifest[at..][..SLOT_STAMP_LEN].copy_from_slice(&newer[at..][..SLOT_STAMP_LEN]);
        }
        std::fs::write(&path, manifest).unwrap();
        assert_eq!(run_once(directory.path(), Some(13)).await, [13, 2]);
    }

    #[tokio::test]
    async fn history_starts_again_after_damage() {
        let second = SLOT_LEN as usize;
        for offsets in [vec![50], vec![second + 50], vec![SLOT_STAMP_LEN + 60, second + SLOT_STAMP_LEN + 60]] {
            let directory = tempfile::tempdir().unwrap();
            let path = directory.path().join(MANIFEST_NAME);
            run_once(directory.path(), Some(11)).await;
            let mut manifest = std::fs::read(&path).unwrap();
            offsets.iter().for_each(|at| manifest[*at] ^= 1);
            std::fs::write(&path, manifest).unwrap();
            assert_eq!(run_once(directory.path(), Some(12)).await, [12, 1], "damage at {offsets:?}");
        }
    }

    #[test]
    fn run_ends_where_the_next_begins() {
        let history = RunHistory::from_words(&[11, 100, 12, 150, 13, 160]);
        assert!(!history.lacks(11, 150) && history.lacks(11, 151));
        assert!(!history.lacks(12, 160) && history.lacks(12, 161));
        assert!(!history.lacks(13, 999), "the last run has not ended");
        assert!(!history.lacks(99, 100) && history.lacks(99, 101), "an unlisted run is older than all listed ones");
        assert!(!RunHistory::default().lacks(99, 101));
    }

    #[test]
    fn full_history_forgets_its_oldest_run() {
        let mut history = RunHistory::default();
        (0..=RUNS_MAX as u64).for_each(|run| history.push(run, 10 * run));
        assert_eq!(history.0.len(), RUNS_MAX);
        assert!(!history.lacks(0, 10) && history.lacks(0, 11));
        assert_eq!(RunHistory::decode(&history.encode(OWNER, 7), OWNER, 7), Ok(history));
    }
}
