//! Log retention: groups with entries in the oldest segment must purge them, or have them copied to the end of the log.

use crate::checkpoint::Checkpoints;
use crate::group::{Group, Groups};
use crate::host::log_pins::LogPins;
use crate::peers::Peers;
use crate::stop::Stop;
use crate::types::LogId;
use crate::wal::{MovedUp, Wal};
use openraft::async_runtime::WatchReceiver;
use openraft::errors::Fatal;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use vestibule_engine::GroupId;

/// How often the length of the log is checked.
const PURGE_INTERVAL: Duration = Duration::from_secs(2);
/// At this multiple of `segments_max`, readers are disconnected from a checkpoint that pins the oldest segment.
const SEGMENTS_READ_FACTOR: usize = 16;
/// At this multiple of `segments_max`, 512 MiB by default, entries are purged although an archive lacks them.
const SEGMENTS_PINNED_FACTOR: usize = 8;
/// The same happens when less than this share of the disk is free, and less than this many bytes.
const LOW_DISK: (u64, u64) = (4, 512 << 20);

/// Makes groups with little traffic purge when their old entries keep the log long.
pub(crate) async fn run_log_retention(
    segments_max: usize,
    wal: Wal,
    groups: Arc<Groups>,
    checkpoints: Checkpoints,
    peers: Arc<Peers>,
    pins: Arc<LogPins>,
    mut stop: Stop,
) {
    let mut held = Vec::new();
    let mut warned = BTreeSet::new();
    loop {
        tokio::select! {
            () = tokio::time::sleep(PURGE_INTERVAL) => {}
            () = stop.stopped() => return,
        }
        let (segments, holders) = wal.oldest_segment_holders();
        // When the disk is full, purge even below `segments_max`.
        if segments <= segments_max && !wal.is_out_of_room() {
            continue;
        }
        let (free, size) = wal.disk_space();
        let lapse = if wal.is_out_of_room() || free < (size / LOW_DISK.0).min(LOW_DISK.1) {
            Some("the disk is nearly full")
        } else {
            (segments > segments_max.saturating_mul(SEGMENTS_PINNED_FACTOR)).then_some("the log is too long")
        };
        let is_far_too_long = segments > segments_max.saturating_mul(SEGMENTS_READ_FACTOR);
        let held_before = std::mem::replace(&mut held, if is_far_too_long { holders.clone() } else { Vec::new() });
        for id in holders {
            if is_far_too_long && held_before.contains(&id) && wal.is_mostly_purged() {
                relocate_entries(&wal, id, segments, &mut warned).await;
            }
            let Ok(group) = groups.get(id) else { continue };
            if is_far_too_long && matches!(checkpoints.unpin(id).await, Ok(true)) {
                tracing::warn!(
                    event = "snapshot_transfer_aborted",
                    group = %id,
                    segments,
                    "aborted a snapshot transfer or backup, because the log grew too long meanwhile"
                );
            }
            let snapshot = group.raft.metrics().borrow_watched().snapshot.map(|last| last.index);
            let mut upto = snapshot.and_then(|index| pins.limit_purge(&group.log, index));
            if let Some(reason) = lapse.filter(|_| upto < snapshot) {
                pins.record_lapse(reason);
                upto = snapshot;
            }
            // The next round purges up to the snapshot that this round triggers.
            let purged = match upto {
                Some(upto) => group.raft.trigger().purge_log(upto).await,
                None => Ok(()),
            };
            if is_far_too_long {
                // openraft keeps entries that it is still sending, however slow the member is.
                let metrics = group.raft.metrics().borrow_watched().clone();
                let is_behind = |matched: &Option<LogId>| *matched < metrics.snapshot;
                let laggards = metrics.replication.iter().flatten().filter(|(_, matched)| is_behind(matched));
                for (node, _) in laggards {
                    tracing::warn!(
                        event = "member_needs_snapshot",
                        group = %id,
                        node,
                        segments,
                        "a member is too far behind to be sent the log: it gets a snapshot"
                    );
                    peers.abort_append_stream(id, *node);
                }
            }
            // A newer snapshot frees nothing while an archive is behind the last one.
            let triggered = if upto < snapshot { Ok(()) } else { group.raft.trigger().snapshot().await };
            if let Err(fatal) = purged.and(triggered) {
                tracing::warn!(event = "log_purge_failed", group = %id, %fatal, "the group cannot purge its log");
            }
        }
    }
}

/// Copies the entries of a group that cannot purge to the end of the log, so that older segments can be dropped.
async fn relocate_entries(wal: &Wal, group: GroupId, segments: usize, warned: &mut BTreeSet<GroupId>) {
    match wal.group(group).move_up().await {
        Ok(MovedUp::TooLong) if warned.insert(group) => {
            tracing::warn!(
                event = "log_growing",
                %group,
                segments,
                "the group cannot purge, and has too many entries to relocate: the node's log is growing"
            );
        }
        Ok(MovedUp::TooLong | MovedUp::NotNow) => {}
        Ok(MovedUp::Done) => {
            warned.remove(&group);
            tracing::info!(
                event = "log_entries_relocated",
                %group,
                segments,
                "the group cannot purge: its entries were relocated to the end of the log"
            );
        }
        Err(error) => {
            tracing::warn!(
                event = "log_relocation_failed",
                %group,
                %error,
                "cannot relocate the group's entries to the end of the log"
            )
        }
    }
}

/// A group's background task: purges the log after snapshots, and reports a Raft failure to the node. A deliberate
/// shutdown is not a failure.
pub(crate) async fn supervise_group(
    group: Arc<Group>,
    pins: Arc<LogPins>,
    entries: u64,
    mut stop: Stop,
    fail: watch::Sender<Option<String>>,
) {
    // The metrics change with every entry, so wait for snapshots instead. That channel closes when Raft ends.
    let metrics = group.raft.metrics();
    let mut snapshots = group.raft.watch_snapshot_progress();
    let mut asked = None;
    let mut is_gone = false;
    let reason = loop {
        let purged = {
            let metrics = metrics.borrow_watched();
            match &metrics.running_state {
                Err(Fatal::Stopped) if group.is_shut_down() => return,
                Err(Fatal::Stopped) => break "its state machine panicked".to_owned(),
                Err(fatal) => break fatal.to_string(),
                // Raft ended without reporting an error, so it must have panicked.
                Ok(()) if is_gone => break "it panicked".to_owned(),
                Ok(()) => {}
            }
            metrics.purged.map(|last| last.index)
        };
        let snapshot = snapshots.get().map(|last| last.index);
        let due = purge_target(snapshot, purged, entries)
            .and_then(|due| pins.limit_purge(&group.log, due))
            .filter(|due| asked < Some(*due));
        // If Raft has stopped, its metrics report the error or their channel is closed.
        if let Some(upto) = due
            && group.raft.trigger().purge_log(upto).await.is_ok()
        {
            asked = Some(upto);
        }
        is_gone = tokio::select! {
            changed = snapshots.changed() => changed.is_err(),
            () = stop.stopped() => return,
        };
    };
    fail.send_replace(Some(format!("{} stopped: {reason}", group.id)));
}

/// The index up to which a log can be purged, given a snapshot at index `snapshot` and a snapshot interval of
/// `entries`. Keeps a fifth of an interval for slightly lagging members, and skips purges of less than a twentieth.
fn purge_target(snapshot: Option<u64>, purged: Option<u64>, entries: u64) -> Option<u64> {
    let upto = snapshot?.checked_sub(entries / 5)?;
    let left = purged.map_or(0, |purged| purged + 1);
    (upto + 1 >= left + (entries / 20).max(1)).then_some(upto)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_is_purged_behind_a_snapshot_once_it_is_worth_it() {
        assert_eq!(purge_target(None, None, 5_000), None);
        assert_eq!(purge_target(Some(1_248), None, 5_000), None);
        assert_eq!(purge_target(Some(1_249), None, 5_000), Some(249));
        assert_eq!(purge_target(Some(999), None, 5_000), None);
        assert_eq!(purge_target(Some(1_249), Some(0), 5_000), None);
        assert_eq!(purge_target(Some(5_000), Some(3_750), 5_000), Some(4_000));
        assert_eq!(purge_target(Some(5_000), Some(3_751), 5_000), None);
        assert_eq!(purge_target(Some(5_000), Some(4_500), 5_000), None);
        assert_eq!(purge_target(Some(20), Some(15), 20), Some(16));
    }
}
