//! Persists the last known log position of each peer, for [`crate::peers::rollback`].
//!
//! The file has two slots, written alternately so that one is always valid. It is written on change, at most once a
//! second. If it is corrupt or missing, the node starts without these positions.

use super::manifest::SLOT_LEN as PAGE_LEN;
use super::record::RecordBody;
use super::stamp::{self, BadStamp, Owner};
use super::{RunHistory, Shared, Wal, lock, segment, wait_flushed};
use crate::seams::Disk;
use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::sync::watch;
use vestibule_engine::GroupId;

pub(crate) const PEER_POSITIONS_FILE: &str = "seen";
const MAGIC: [u8; 8] = *b"VSTBSEEN";
const SLOT_LEN: u64 = 4 * PAGE_LEN;
/// The number of nodes that fit into a slot. Beyond that the highest node ids are kept, since the lowest have probably
/// been replaced.
const NODES_MAX: usize = 400;
/// The number of words before the first node.
const HEAD_WORDS: usize = 2;
const NODE_WORDS: usize = 5;
/// The shortest time between two writes.
const INTERVAL: Duration = Duration::from_secs(1);

/// A peer's log position at the last contact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct PeerPosition {
    /// The incarnation of its data.
    pub(crate) incarnation: u128,
    /// The peer's run id, which changes at every start.
    pub(crate) run: u64,
    /// The number of its last frame on disk.
    pub(crate) frames: u64,
}

/// The last known log position of each peer, by node id.
pub(crate) type PeerPositions = BTreeMap<u64, PeerPosition>;

fn encode(owner: Owner, generation: u64, positions: &PeerPositions) -> Vec<u8> {
    let kept = || positions.iter().rev().take(NODES_MAX);
    let mut words = vec![generation, kept().count() as u64];
    for (node, PeerPosition { incarnation, run, frames }) in kept() {
        words.extend([*node, *incarnation as u64, (*incarnation >> 64) as u64, *run, *frames]);
    }
    stamp::encode(MAGIC, owner, &words)
}

fn decode(owner: Owner, slot: &[u8]) -> Result<(u64, PeerPositions), BadStamp> {
    let count_at = stamp::stamp_len(1);
    let count = slot.get(count_at..count_at + 8).ok_or(BadStamp::Damaged)?;
    let count = u64::from_le_bytes(count.try_into().expect("a slice of eight bytes"));
    let count = usize::try_from(count).ok().filter(|count| *count <= NODES_MAX).ok_or(BadStamp::Damaged)?;
    let words = stamp::decode_words(MAGIC, owner, slot, HEAD_WORDS + NODE_WORDS * count)?;
    let sighting = |of: &[u64; NODE_WORDS]| {
        let incarnation = u128::from(of[1]) | u128::from(of[2]) << 64;
        (of[0], PeerPosition { incarnation, run: of[3], frames: of[4] })
    };
    Ok((words[0], words[HEAD_WORDS..].as_chunks().0.iter().map(sighting).collect()))
}

/// Returns the newest valid slot with its generation, and the errors of any invalid slots.
pub(super) fn newest_valid_slot(owner: Owner, bytes: &[u8]) -> (Option<(u64, PeerPositions)>, Vec<BadStamp>) {
    let mut good = Vec::new();
    let mut bad = Vec::new();
    for slot in bytes.chunks(SLOT_LEN as usize) {
        match decode(owner, slot) {
            Ok(found) => good.push(found),
            // This slot was never written.
            Err(BadStamp::Blank) => {}
            Err(wrong) => bad.push(wrong),
        }
    }
    (good.into_iter().max_by_key(|(generation, _)| *generation), bad)
}

/// The last state that was written, with its generation.
pub(super) async fn read(disk: &dyn Disk, owner: Owner) -> io::Result<(u64, PeerPositions)> {
    if !disk.list().await?.iter().any(|name| name == PEER_POSITIONS_FILE) {
        return Ok((0, PeerPositions::new()));
    }
    let file = disk.open(PEER_POSITIONS_FILE).await?;
    let len = file.size().await?.min(2 * SLOT_LEN);
    let bytes = file.read_at(0, usize::try_from(len).unwrap_or(usize::MAX)).await?;
    let (found, bad) = newest_valid_slot(owner, &bytes);
    if found.is_none() && !bad.is_empty() {
        tracing::warn!(
            event = "peer_positions_lost",
            file = PEER_POSITIONS_FILE,
            "the peers' last known log positions are lost: their file is damaged"
        );
    }
    Ok(found.unwrap_or_default())
}

async fn write(shared: &Shared, generation: u64, positions: &PeerPositions) -> io::Result<()> {
    segment::ensure_file(&*shared.disk, PEER_POSITIONS_FILE, 2 * SLOT_LEN).await?;
    let file = shared.disk.open(PEER_POSITIONS_FILE).await?;
    file.write_at(generation % 2 * SLOT_LEN, &encode(shared.owner, generation, positions)).await?;
    file.sync_data().await
}

/// Persists changes until the log is closed, then writes the final state.
/// The caller subscribes to `positions`, so that a change made before this task first runs is not missed.
pub(super) async fn run_writer(
    shared: Arc<Shared>,
    mut positions: watch::Receiver<PeerPositions>,
    mut generation: u64,
) {
    let mut stopping = shared.stopping.subscribe();
    loop {
        let is_last = tokio::select! {
            changed = positions.changed() => changed.is_err(),
            () = stopped(&mut stopping) => true,
        };
        if is_last && !positions.has_changed().unwrap_or(false) || shared.failure.get().is_some() {
            return;
        }
        let said = positions.borrow_and_update().clone();
        generation += 1;
        match write(&shared, generation, &said).await {
            Ok(()) => {}
            // The disk has no room for the file. The next change tries again.
            Err(error) if error.kind() == io::ErrorKind::StorageFull => {}
            Err(error) => return shared.fail(&error),
        }
        if is_last {
            return;
        }
        tokio::select! {
            () = tokio::time::sleep(INTERVAL) => {}
            () = stopped(&mut stopping) => {}
        }
    }
}

async fn stopped(stopping: &mut watch::Receiver<bool>) {
    // An error means that the log was dropped, which is a stop too.
    let _ = stopping.wait_for(|stopping| *stopping).await;
}

impl Wal {
    /// The number of the last frame when the log was opened.
    pub(crate) fn frames_at_open(&self) -> u64 {
        self.shared.frames_at_open
    }

    /// The number of the last frame on disk.
    pub(crate) fn frames(&self) -> u64 {
        self.shared.frames.load(Ordering::SeqCst)
    }

    /// The node's last runs, including the current one.
    pub(crate) fn runs(&self) -> &RunHistory {
        &self.shared.runs
    }

    /// The peers' last known log positions. Changes are persisted.
    pub(crate) fn peer_positions(&self) -> &watch::Sender<PeerPositions> {
        &self.shared.peer_positions
    }

    /// Writes a frame without new content, so that the log is ahead of any copy of it. Returns once it is on disk.
    pub(crate) async fn write_empty_frame(&self) -> io::Result<()> {
        let directory = self.group(GroupId::DIRECTORY);
        let flushed = {
            let log = lock(&directory.log);
            directory.enqueue_and_wait(vec![RecordBody::Committed(log.committed)])?
        };
        wait_flushed(flushed).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWNER: Owner = Owner { cluster: 1, node: 2, incarnation: 3 };

    #[test]
    fn newest_valid_slot_wins() {
        let sighting = |frames| PeerPosition { incarnation: 1 << 90 | 7, run: 5, frames };
        let older = PeerPositions::from([(1, sighting(10))]);
        let newer = PeerPositions::from([(1, sighting(11)), (3, sighting(4))]);
        let mut bytes = vec![0; 2 * SLOT_LEN as usize];
        assert_eq!(newest_valid_slot(OWNER, &bytes), (None, Vec::new()), "nothing was written yet");
        let first = encode(OWNER, 2, &older);
        bytes[..first.len()].copy_from_slice(&first);
        assert_eq!(newest_valid_slot(OWNER, &bytes).0, Some((2, older.clone())));
        let second = encode(OWNER, 3, &newer);
        let at = SLOT_LEN as usize;
        bytes[at..at + second.len()].copy_from_slice(&second);
        assert_eq!(newest_valid_slot(OWNER, &bytes).0, Some((3, newer)));
        bytes[at + 60] ^= 1;
        assert_eq!(newest_valid_slot(OWNER, &bytes), (Some((2, older)), vec![BadStamp::Damaged]));
        assert_eq!(newest_valid_slot(Owner { node: 9, ..OWNER }, &bytes).0, None, "another node's slot is ignored");
    }

    #[test]
    fn maximum_node_count_fits_a_slot() {
        let all: PeerPositions =
            (0..1_000).map(|node| (node, PeerPosition { incarnation: 1, run: 2, frames: 3 })).collect();
        let slot = encode(OWNER, 1, &all);
        assert!(slot.len() <= SLOT_LEN as usize, "{} bytes", slot.len());
        let (_, kept) = decode(OWNER, &slot).expect("the slot decodes");
        assert!(kept.len() == NODES_MAX && kept.contains_key(&999));
    }
}
