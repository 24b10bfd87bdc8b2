//! Detects that a node's data is older than it was, because an old copy was restored or the machine was rolled back.
//! Such a node has forgotten votes and entries that it acknowledged since, just like one that lost its data. The others
//! must not count on it.
//!
//! Frames of the log are numbered without gaps. A node writes one at every start, and every few seconds while it has
//! nothing else to write. So its last frame number shows how old its data is, even if a running machine was copied. In
//! each call between nodes, the caller sends its own last frame number and the highest one that it knows of the callee.
//! Numbers are sent only for frames on disk. So if a node starts with fewer frames than another node knows of, its data
//! went back.
//!
//! ```text
//! node 3                                   node 2, which saves what it receives
//!   starts with 100 frames, run A ──────▶  3: run A, frame 101, 102, …, 150
//!   (this old copy is restored)
//!   starts with 100 frames, run B ──────▶  a new run with 100 < 150: refused for good
//!                                 ◀──────  calls say "150 is known": node 3 stops itself
//! ```
//!
//! Within one run calls can overtake each other, so a lower number means nothing there. A late call from an earlier run
//! is refused, which does no harm.

use crate::peers::roster::Roster;
use crate::stop::Stop;
use crate::types::NodeId;
use crate::wal::{Sighting, Wal};
use std::sync::Arc;
use std::time::Duration;
use tonic::Request;
use tonic::metadata::MetadataMap;
use vestibule_engine::Timestamp;
use vestibule_proto::v1;

/// Metadata of every call between nodes: the caller's run, its last frame when that run started, and its last frame
/// now.
const FROM_AGE_KEY: &str = "vestibule-from-age";
/// Metadata of calls between nodes: the incarnation, run and last frame that the caller knows of the callee.
const TO_AGE_KEY: &str = "vestibule-to-age";
/// Part of the error that a node with older data gets from others.
const OLDER: &str = "is older than it was";
/// How often a node without other writes writes a frame.
const COUNT_INTERVAL: Duration = Duration::from_secs(10);

/// The age of a node's data, as the node reports it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Age {
    /// A number that changes with every start of the node.
    run: u64,
    /// The last frame on disk when it started.
    opened: u64,
    /// The last frame on disk now.
    frames: u64,
}

impl From<v1::Age> for Age {
    fn from(v1::Age { run, opened, frames }: v1::Age) -> Self {
        Self { run, opened, frames }
    }
}

impl From<Age> for v1::Age {
    fn from(Age { run, opened, frames }: Age) -> Self {
        Self { run, opened, frames }
    }
}

/// The age of this node's data, and of other nodes' data as far as known.
pub(crate) struct Ages {
    roster: Arc<Roster>,
    wal: Wal,
    run: u64,
    /// The last frame on disk at startup. 0 if a rollback was detected earlier, since writing more frames does not undo
    /// it.
    opened: u64,
}

/// The numbers in a metadata value.
fn numbers<const COUNT: usize>(metadata: &MetadataMap, key: &str) -> Option<[u128; COUNT]> {
    let numbers = metadata.get(key)?.to_str().ok()?.split('-').map(|number| number.parse().ok());
    numbers.collect::<Option<Vec<u128>>>()?.try_into().ok()
}

fn number(number: u128) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}

impl Ages {
    /// For a node that started at `now`.
    pub(crate) fn new(roster: Arc<Roster>, wal: Wal, now: Timestamp) -> Self {
        let is_older = wal.seen().borrow().contains_key(&roster.own());
        let opened = if is_older { 0 } else { wal.frames_at_open() };
        Self { roster, wal, run: now.0, opened }
    }

    /// The age of this node's data.
    pub(crate) fn own(&self) -> Age {
        Age { run: self.run, opened: self.opened, frames: self.wal.frames() }
    }

    /// Adds to a call the age of this node's data, and what is known about the callee's.
    pub(crate) fn add_metadata<T>(&self, to: NodeId, request: &mut Request<T>) {
        let Age { run, opened, frames } = self.own();
        let mut say = |key: &'static str, text: String| {
            request.metadata_mut().insert(key, text.parse().expect("numbers make metadata"));
        };
        say(FROM_AGE_KEY, format!("{run}-{opened}-{frames}"));
        if let Some(Sighting { incarnation, run, frames }) = self.wal.seen().borrow().get(&to) {
            say(TO_AGE_KEY, format!("{incarnation}-{run}-{frames}"));
        }
    }

    /// Checks the ages that a caller reports for both nodes. `Err` identifies the rolled-back node, and is returned to
    /// the caller. Older versions report nothing.
    pub(crate) fn check_metadata(
        &self,
        from: NodeId,
        incarnation: u128,
        metadata: &MetadataMap,
    ) -> Result<(), RolledBack> {
        if from == self.roster.own() {
            return Ok(());
        }
        if let Some([incarnation, run, frames]) = numbers(metadata, TO_AGE_KEY) {
            self.check_own(incarnation, number(run), number(frames)).map_err(RolledBack::Here)?;
        }
        match numbers(metadata, FROM_AGE_KEY) {
            Some([run, opened, frames]) => {
                let age = Age { run: number(run), opened: number(opened), frames: number(frames) };
                self.note(from, incarnation, age).map_err(RolledBack::There)
            }
            None => Ok(()),
        }
    }

    /// The last recorded age of a node that has just called.
    pub(crate) fn known_of(&self, node: NodeId) -> Option<v1::Age> {
        let seen = self.wal.seen().borrow();
        seen.get(&node).map(|&Sighting { run, frames, .. }| v1::Age { run, opened: 0, frames })
    }

    /// Checks the age that a callee has recorded for this node. If this node was rolled back, it leaves the cluster.
    pub(crate) fn check_known(&self, known: v1::Age) {
        let _ = self.check_own(self.roster.incarnation(), known.run, known.frames);
    }

    /// Fails if another node knows of a later frame of this incarnation than this node has.
    fn check_own(&self, incarnation: u128, run: u64, frames: u64) -> Result<(), String> {
        // This can happen within one run too: a virtual machine can be rolled back together with its memory.
        let last = if run == self.run { self.wal.frames() } else { self.opened };
        let is_known = incarnation != self.roster.incarnation() || frames <= last;
        if is_known {
            return Ok(());
        }
        let reason = went_back(self.roster.own(), last, frames);
        self.note_older();
        self.roster.shut(reason.clone());
        Err(reason)
    }

    /// Persists that this node was rolled back, as a record about itself. Otherwise repeated restarts would eventually
    /// raise its frame count enough to hide the rollback.
    fn note_older(&self) {
        let own = Sighting { incarnation: self.roster.incarnation(), run: self.run, frames: self.wal.frames() };
        self.wal.seen().send_if_modified(|seen| seen.insert(self.roster.own(), own).is_none());
    }

    /// Records the age of a node's data. Fails if the data was rolled back.
    pub(crate) fn note(&self, node: NodeId, incarnation: u128, age: Age) -> Result<(), String> {
        let mut noted = Ok(());
        self.wal.seen().send_if_modified(|seen| {
            let now = Sighting { incarnation, run: age.run, frames: age.frames };
            let known = seen.get(&node).copied().filter(|known| known.incarnation == incarnation);
            let is_news = match known {
                Some(known) if known.run == age.run => age.frames > known.frames,
                Some(known) if age.opened < known.frames => {
                    noted = Err(went_back(node, age.opened, known.frames));
                    false
                }
                _ => true,
            };
            if is_news {
                seen.insert(node, now);
            }
            is_news
        });
        noted
    }

    /// Writes a frame now and then while nothing else is written.
    pub(crate) async fn count(self: Arc<Self>, mut stop: Stop) {
        let mut last = self.wal.frames();
        loop {
            tokio::select! {
                biased;
                reason = self.roster.shut_out() => {
                    if reason.contains(OLDER) {
                        self.note_older();
                    }
                    return;
                }
                () = stop.stopped() => return,
                () = tokio::time::sleep(COUNT_INTERVAL) => {}
            }
            // The space left on a full disk is for votes.
            if self.wal.frames() == last && !self.wal.is_out_of_room() && self.wal.write_empty_frame().await.is_err() {
                // The log reports its own errors.
                return;
            }
            last = self.wal.frames();
        }
    }
}

/// Which node was rolled back, with the evidence.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum RolledBack {
    /// The callee's data.
    Here(String),
    /// The caller's data.
    There(String),
}

fn went_back(node: NodeId, last: u64, known: u64) -> String {
    format!(
        "the data of node {node} {OLDER}: its log ends at frame {last}, but previously reached frame \
         {known}; an old copy was restored, or the machine was rolled back. Restore its newest data, or \
         remove the directory and let the node join under a new id (if all nodes were restored together, \
         stop them and run `vestibule ctl accept-data` on each data directory)"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::DataDir;
    use crate::seams::{SystemIds, ThreadSpawner};
    use crate::wal::WalConfig;
    use std::collections::BTreeMap;
    use std::path::Path;

    async fn open(path: &Path, now: u64) -> (Ages, DataDir) {
        let data = DataDir::open(path, "north", 1, &SystemIds).expect("a data directory");
        let config = WalConfig { segment_len: 1 << 20, ballast_len: 0, ..WalConfig::default() };
        let disk = data.wal_disk().expect("a disk");
        let (wal, _) = Wal::open(disk, data.owner(), config, &ThreadSpawner).await.expect("the log opens");
        wal.write_empty_frame().await.expect("the disk is good");
        let roster = Arc::new(Roster::new(1, data.incarnation(), &BTreeMap::new()));
        (Ages::new(roster, wal, Timestamp(now)), data)
    }

    const fn age(run: u64, opened: u64, frames: u64) -> Age {
        Age { run, opened, frames }
    }

    #[tokio::test]
    async fn rolled_back_peer_is_rejected_across_restarts() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (ages, data) = open(directory.path(), 1).await;
        assert_eq!(ages.note(3, 30, age(7, 100, 150)), Ok(()));
        assert_eq!(ages.note(3, 30, age(7, 100, 120)), Ok(()), "calls of one run overtake each other");
        assert_eq!(ages.note(3, 30, age(8, 150, 151)), Ok(()), "it has started again");
        let refused = ages.note(3, 30, age(7, 100, 150)).expect_err("it is a late call of a node that is gone");
        assert!(refused.contains("node 3") && refused.contains("frame 151"), "{refused}");
        assert_eq!(ages.note(3, 30, age(8, 150, 152)), Ok(()), "which changes nothing");
        ages.wal.close().await;
        drop((ages, data));

        let (ages, _data) = open(directory.path(), 2).await;
        assert_eq!(ages.note(3, 30, age(8, 150, 151)), Ok(()), "it runs on");
        assert!(ages.note(3, 30, age(9, 151, 160)).is_err(), "it was rolled back, and has written since");
        assert_eq!(ages.note(3, 31, age(10, 0, 1)), Ok(()), "it is another node by now, with data of its own");
        ages.wal.close().await;
    }

    #[tokio::test(start_paused = true)]
    async fn idle_node_keeps_writing_frames() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (ages, _data) = open(directory.path(), 1).await;
        let (ages, begun, (_running, stop)) = (Arc::new(ages), 1, crate::stop::switch());
        assert_eq!(ages.wal.frames(), begun);
        tokio::spawn(ages.clone().count(stop));
        for _ in 0..10_000 {
            tokio::time::sleep(COUNT_INTERVAL).await;
            if ages.wal.frames() >= begun + 2 {
                return ages.wal.close().await;
            }
            // The disk needs real time, unlike the paused clock.
            std::thread::sleep(Duration::from_millis(1));
        }
        panic!("its last frame is still {}", ages.wal.frames());
    }

    #[tokio::test]
    async fn node_stops_on_detecting_its_own_rollback() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (ages, data) = open(directory.path(), 5).await;
        let own = ages.own();
        assert_eq!(own, age(5, 0, 1), "it has begun, and that counts");
        let incarnation = data.incarnation();
        assert_eq!(ages.check_own(incarnation, 4, own.opened), Ok(()));
        assert_eq!(ages.check_own(incarnation, 5, own.frames), Ok(()), "it said so itself");
        assert_eq!(ages.check_own(incarnation ^ 1, 4, 99), Ok(()), "that was another life of its data");
        assert!(ages.check_own(incarnation, 5, own.frames + 1).is_err(), "its memory was rolled back as well");
        assert!(ages.check_own(incarnation, 4, own.frames).is_err());
        assert!(ages.roster.shut_out().await.contains("older than it was"));
        ages.wal.close().await;
        drop((ages, data));

        let (ages, _data) = open(directory.path(), 6).await;
        assert_eq!(ages.own().opened, 0, "it does not outgrow that by starting again");
        ages.wal.close().await;
    }
}
