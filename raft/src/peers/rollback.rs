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
//! An old copy also writes frames, and may restart before it reaches a peer or has saved the refusal. It can then start
//! with as many frames as its peers know of. So a node also stores its last runs ([`RunHistory`]) and sends them in
//! each call. Both sides check the run and the frame that the peer knows against that history.
//!
//! Within one run calls can overtake each other, so a lower number means nothing there. A late call from an earlier run
//! is refused, which does no harm.

use crate::peers::roster::Roster;
use crate::stop::Stop;
use crate::types::NodeId;
use crate::wal::{PeerPosition, RunHistory, Wal};
use std::sync::Arc;
use std::time::Duration;
use tonic::Request;
use tonic::metadata::{AsciiMetadataValue, MetadataMap};
use vestibule_proto::v1;

/// Metadata of every call between nodes: the caller's run id, and its last frame number both at startup and now.
const FROM_AGE_KEY: &str = "vestibule-from-age";
/// Metadata of every call between nodes: the caller's run history.
const FROM_RUNS_KEY: &str = "vestibule-from-runs";
/// Metadata of calls between nodes: the incarnation, run and last frame that the caller knows of the callee.
const TO_AGE_KEY: &str = "vestibule-to-age";
/// Part of the error that a node with older data gets from others.
const ROLLBACK_MESSAGE: &str = "is older than it was";
/// How often a node without other writes writes a frame.
/// The frame also finds a hung disk in an idle cluster, which must take at most 15 seconds.
const IDLE_FRAME_INTERVAL: Duration = Duration::from_secs(4);

/// A node's reported log progress, measured in frames. Peers compare it with earlier reports to detect rollbacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Age {
    /// A number that changes with every start of the node.
    run: u64,
    /// The last frame on disk when it started.
    frames_at_startup: u64,
    /// The last frame on disk now.
    frames: u64,
}

impl From<v1::Age> for Age {
    fn from(v1::Age { run, opened, frames }: v1::Age) -> Self {
        Self { run, frames_at_startup: opened, frames }
    }
}

impl From<Age> for v1::Age {
    fn from(Age { run, frames_at_startup: opened, frames }: Age) -> Self {
        Self { run, opened, frames }
    }
}

/// The age of this node's data, and of other nodes' data as far as known.
pub(crate) struct RollbackDetector {
    roster: Arc<Roster>,
    wal: Wal,
    run: u64,
    /// The last frame on disk at startup. 0 if a rollback was detected earlier, since writing more frames does not undo
    /// it.
    frames_at_startup: u64,
    /// The run history as a metadata value.
    runs: AsciiMetadataValue,
}

/// The numbers in a metadata value.
fn parse_numbers<const COUNT: usize>(metadata: &MetadataMap, key: &str) -> Option<[u128; COUNT]> {
    let numbers = metadata.get(key)?.to_str().ok()?.split('-').map(|number| number.parse().ok());
    numbers.collect::<Option<Vec<u128>>>()?.try_into().ok()
}

fn parse_runs(value: &AsciiMetadataValue) -> Option<RunHistory> {
    let words = value.to_str().ok()?.split('-').map(|word| word.parse().ok());
    Some(RunHistory::from_words(&words.collect::<Option<Vec<u64>>>()?))
}

fn to_u64(number: u128) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}

impl RollbackDetector {
    /// Creates the detector for a node that has opened its log for `run`.
    pub(crate) fn new(roster: Arc<Roster>, wal: Wal, run: u64) -> Self {
        let is_older = wal.peer_positions().borrow().contains_key(&roster.own_id());
        let opened = if is_older { 0 } else { wal.frames_at_open() };
        let words: Vec<String> = wal.runs().words().map(|word| word.to_string()).collect();
        let runs = words.join("-").parse().expect("digits are valid gRPC metadata");
        Self { roster, wal, run, frames_at_startup: opened, runs }
    }

    /// The age of this node's data.
    pub(crate) fn own(&self) -> Age {
        Age { run: self.run, frames_at_startup: self.frames_at_startup, frames: self.wal.frames() }
    }

    /// Adds this node's log progress, and the callee's last known progress, to a call's metadata.
    pub(crate) fn add_metadata<T>(&self, to: NodeId, request: &mut Request<T>) {
        let Age { run, frames_at_startup: opened, frames } = self.own();
        let mut insert = |key: &'static str, text: String| {
            request.metadata_mut().insert(key, text.parse().expect("digits are valid gRPC metadata"));
        };
        insert(FROM_AGE_KEY, format!("{run}-{opened}-{frames}"));
        if let Some(PeerPosition { incarnation, run, frames }) = self.wal.peer_positions().borrow().get(&to) {
            insert(TO_AGE_KEY, format!("{incarnation}-{run}-{frames}"));
        }
        request.metadata_mut().insert(FROM_RUNS_KEY, self.runs.clone());
    }

    /// Checks the ages that a caller reports for both nodes. `Err` identifies the rolled-back node, and is returned to
    /// the caller. Older versions report nothing.
    pub(crate) fn check_metadata(
        &self,
        from: NodeId,
        incarnation: u128,
        metadata: &MetadataMap,
    ) -> Result<(), RolledBack> {
        if from == self.roster.own_id() {
            return Ok(());
        }
        if let Some([incarnation, run, frames]) = parse_numbers(metadata, TO_AGE_KEY) {
            self.check_own(incarnation, to_u64(run), to_u64(frames)).map_err(RolledBack::Callee)?;
        }
        match parse_numbers(metadata, FROM_AGE_KEY) {
            Some([run, opened, frames]) => {
                let age = Age { run: to_u64(run), frames_at_startup: to_u64(opened), frames: to_u64(frames) };
                self.record_peer_age(from, incarnation, age, metadata.get(FROM_RUNS_KEY)).map_err(RolledBack::Caller)
            }
            None => Ok(()),
        }
    }

    /// The last recorded age of a node that has just called.
    pub(crate) fn recorded_age(&self, node: NodeId) -> Option<v1::Age> {
        let seen = self.wal.peer_positions().borrow();
        seen.get(&node).map(|&PeerPosition { run, frames, .. }| v1::Age { run, opened: 0, frames })
    }

    /// Checks the age that a callee has recorded for this node. If this node was rolled back, it leaves the cluster.
    pub(crate) fn check_known(&self, known: v1::Age) {
        let _ = self.check_own(self.roster.incarnation(), known.run, known.frames);
    }

    /// Whether this node's data lacks a frame that one of its runs has reported.
    pub(crate) fn lacks_frame(&self, run: u64, frame: u64) -> bool {
        frame > self.last_frame_for(run) || self.wal.runs().lacks(run, frame)
    }

    /// The last frame that `run` can have written. Frames can be missing within this run too: a virtual machine can be
    /// rolled back together with its memory.
    fn last_frame_for(&self, run: u64) -> u64 {
        if run == self.run { self.wal.frames() } else { self.frames_at_startup }
    }

    /// Fails if another node knows of a frame of this incarnation that this node lacks.
    fn check_own(&self, incarnation: u128, run: u64, frames: u64) -> Result<(), String> {
        let last = self.last_frame_for(run);
        let reason = if incarnation != self.roster.incarnation() {
            return Ok(());
        } else if frames > last {
            short_log_error(self.roster.own_id(), last, frames)
        } else if self.wal.runs().lacks(run, frames) {
            missing_frame_error(self.roster.own_id(), frames)
        } else {
            return Ok(());
        };
        self.record_own_rollback();
        self.roster.expel_self(crate::expulsion::Expulsion::WrongData, reason.clone());
        Err(reason)
    }

    /// Persists that this node was rolled back, as a record about itself. The run history is bounded, so enough
    /// restarts would otherwise hide the rollback.
    fn record_own_rollback(&self) {
        let own = PeerPosition { incarnation: self.roster.incarnation(), run: self.run, frames: self.wal.frames() };
        self.wal.peer_positions().send_if_modified(|seen| seen.insert(self.roster.own_id(), own).is_none());
    }

    /// Records the age of a node's data. Fails if the data was rolled back. Older versions send no `runs`, and neither
    /// does a response: its sender has already checked its history against the call.
    pub(crate) fn record_peer_age(
        &self,
        node: NodeId,
        incarnation: u128,
        age: Age,
        runs: Option<&AsciiMetadataValue>,
    ) -> Result<(), String> {
        let mut noted = Ok(());
        self.wal.peer_positions().send_if_modified(|seen| {
            let now = PeerPosition { incarnation, run: age.run, frames: age.frames };
            let known = seen.get(&node).copied().filter(|known| known.incarnation == incarnation);
            let is_news = match known {
                Some(known) if known.run == age.run => age.frames > known.frames,
                Some(known) if age.frames_at_startup < known.frames => {
                    noted = Err(short_log_error(node, age.frames_at_startup, known.frames));
                    false
                }
                Some(known) if runs.and_then(parse_runs).is_some_and(|runs| runs.lacks(known.run, known.frames)) => {
                    noted = Err(missing_frame_error(node, known.frames));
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

    /// Periodically writes an empty frame while the log is idle.
    pub(crate) async fn write_idle_frames(self: Arc<Self>, mut stop: Stop) {
        let mut last = self.wal.frames();
        loop {
            tokio::select! {
                biased;
                reason = self.roster.expelled() => {
                    if reason.contains(ROLLBACK_MESSAGE) {
                        self.record_own_rollback();
                    }
                    return;
                }
                () = stop.stopped() => return,
                () = tokio::time::sleep(IDLE_FRAME_INTERVAL) => {}
            }
            // The space left on a full disk is reserved for votes.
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
    Callee(String),
    /// The caller's data.
    Caller(String),
}

fn short_log_error(node: NodeId, last: u64, known: u64) -> String {
    rollback_error(node, &format!("its log ends at frame {last}, but previously reached frame {known}"))
}

fn missing_frame_error(node: NodeId, known: u64) -> String {
    rollback_error(node, &format!("an earlier run wrote frame {known}, but its log has no such frame from that run"))
}

fn rollback_error(node: NodeId, evidence: &str) -> String {
    format!(
        "the data of node {node} {ROLLBACK_MESSAGE}: {evidence}; an old copy was restored, or the machine was rolled \
         back. Restore its newest data, or remove the directory and let the node join under a new id (if all nodes \
         were restored together, stop them and run `vestibule ctl accept-data` on each data directory)"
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

    async fn open(path: &Path, run: u64) -> (RollbackDetector, DataDir) {
        let data = DataDir::open(path, "north", 1, &SystemIds).expect("a data directory");
        let config = WalConfig { segment_len: 1 << 20, ballast_len: 0, ..WalConfig::default() };
        let disk = data.wal_disk().expect("a disk");
        let (wal, _) = Wal::open(disk, data.owner(), config, &ThreadSpawner, Some(run)).await.expect("the log opens");
        wal.write_empty_frame().await.expect("the disk is good");
        let roster = Arc::new(Roster::new(1, data.incarnation(), &BTreeMap::new()));
        (RollbackDetector::new(roster, wal, run), data)
    }

    const fn age(run: u64, opened: u64, frames: u64) -> Age {
        Age { run, frames_at_startup: opened, frames }
    }

    #[tokio::test]
    async fn rolled_back_peer_is_rejected_across_restarts() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (detector, data) = open(directory.path(), 1).await;
        assert_eq!(detector.record_peer_age(3, 30, age(7, 100, 150), None), Ok(()));
        assert_eq!(
            detector.record_peer_age(3, 30, age(7, 100, 120), None),
            Ok(()),
            "calls of one run may arrive out of order"
        );
        assert_eq!(detector.record_peer_age(3, 30, age(8, 150, 151), None), Ok(()), "a restarted peer is accepted");
        let refused = detector
            .record_peer_age(3, 30, age(7, 100, 150), None)
            .expect_err("a late call from an earlier run is refused");
        assert!(refused.contains("node 3") && refused.contains("frame 151"), "{refused}");
        assert_eq!(detector.record_peer_age(3, 30, age(8, 150, 152), None), Ok(()), "the late call changes nothing");
        detector.wal.close().await;
        drop((detector, data));

        let (detector, _data) = open(directory.path(), 2).await;
        assert_eq!(
            detector.record_peer_age(3, 30, age(8, 150, 151), None),
            Ok(()),
            "the current run is still accepted"
        );
        assert!(
            detector.record_peer_age(3, 30, age(9, 151, 160), None).is_err(),
            "a rollback is detected despite later writes"
        );
        assert_eq!(detector.record_peer_age(3, 31, age(10, 0, 1), None), Ok(()), "a new incarnation is accepted");
        detector.wal.close().await;
    }

    /// Runs a node once for each id, and leaves the last run open. Every run writes one frame.
    async fn restart(path: &Path, earlier: &[u64], run: u64) -> (RollbackDetector, DataDir) {
        for run in earlier {
            open(path, *run).await.0.wal.close().await;
        }
        open(path, run).await
    }

    #[tokio::test]
    async fn restarts_do_not_hide_a_rollback_from_the_node() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (detector, data) = restart(directory.path(), &[11, 13, 14], 15).await;
        assert_eq!(detector.check_own(data.incarnation(), 13, 2), Ok(()), "run 13 wrote frame 2");
        for (run, frame) in [(11, 2), (12, 2)] {
            let reason = detector.check_own(data.incarnation(), run, frame).expect_err("that frame is lost");
            assert!(reason.contains("older than it was: an earlier run wrote frame 2"), "{reason}");
        }
        detector.wal.close().await;
    }

    #[tokio::test]
    async fn restarts_do_not_hide_a_rollback_from_a_callee() {
        let directories = [(); 2].map(|()| tempfile::tempdir().expect("a temporary directory"));
        let (caller, _data) = restart(directories[0].path(), &[11, 13, 14], 15).await;
        let (callee, _data) = open(directories[1].path(), 1).await;
        let mut request = Request::new(());
        caller.add_metadata(2, &mut request);
        // The callee knows frame 2, from another run in each case.
        for (node, run, is_accepted) in [(3, 11, false), (4, 12, false), (5, 13, true)] {
            assert_eq!(callee.record_peer_age(node, 30, age(run, 1, 2), None), Ok(()));
            let checked = callee.check_metadata(node, 30, request.metadata());
            assert_eq!(checked.is_ok(), is_accepted, "run {run}: {checked:?}");
        }
        request.metadata_mut().remove(FROM_RUNS_KEY);
        assert_eq!(callee.check_metadata(3, 30, request.metadata()), Ok(()), "an older version sends no history");
        caller.wal.close().await;
        callee.wal.close().await;
    }

    #[tokio::test(start_paused = true)]
    async fn idle_node_keeps_writing_frames() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (detector, _data) = open(directory.path(), 1).await;
        let detector = Arc::new(detector);
        let begun = 1;
        let (_running, stop) = crate::stop::channel();
        assert_eq!(detector.wal.frames(), begun);
        tokio::spawn(detector.clone().write_idle_frames(stop));
        for _ in 0..10_000 {
            tokio::time::sleep(IDLE_FRAME_INTERVAL).await;
            if detector.wal.frames() >= begun + 2 {
                return detector.wal.close().await;
            }
            // The disk needs real time, unlike the paused clock.
            std::thread::sleep(Duration::from_millis(1));
        }
        panic!("its last frame is still {}", detector.wal.frames());
    }

    #[tokio::test]
    async fn node_stops_on_detecting_its_own_rollback() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (detector, data) = open(directory.path(), 5).await;
        let own = detector.own();
        assert_eq!(own, age(5, 0, 1), "starting counts as one frame");
        let incarnation = data.incarnation();
        assert_eq!(detector.check_own(incarnation, 4, own.frames_at_startup), Ok(()));
        assert_eq!(detector.check_own(incarnation, 5, own.frames), Ok(()), "the node's own reported age is accepted");
        assert_eq!(detector.check_own(incarnation ^ 1, 4, 99), Ok(()), "another incarnation's age is ignored");
        assert!(
            detector.check_own(incarnation, 5, own.frames + 1).is_err(),
            "a rollback that includes memory is detected"
        );
        assert!(detector.check_own(incarnation, 4, own.frames).is_err());
        assert!(detector.roster.expelled().await.contains("older than it was"));
        detector.wal.close().await;
        drop((detector, data));

        let (detector, _data) = open(directory.path(), 6).await;
        assert_eq!(detector.own().frames_at_startup, 0, "a restart does not hide the rollback");
        detector.wal.close().await;
    }
}
