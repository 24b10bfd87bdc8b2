//! Deletes the data of a group that leaves this node, and log entries that a snapshot has replaced.

use super::Checkpoints;
use crate::wal::{LogPosition, WalGroup};
use std::io;

/// Deletes the data of a group whose replica has stopped after applying `applied`. `membership` is a committed
/// membership entry without this node.
///
/// The node's acknowledgements may have committed entries that it has not applied, including the change that removed
/// it. If it forgot those, it could later form a quorum of the old voters with a lagging node. So the purge point moves
/// to `membership` at least, and the replica can only start again from a checkpoint that includes that entry.
///
/// The commit point is cleared first. An empty log without a commit point shows that a checkpoint which ends before the
/// purge point was left by an interrupted removal, and is not damaged.
pub(crate) async fn delete_group_data(
    log: &WalGroup,
    checkpoints: &Checkpoints,
    applied: Option<LogPosition>,
    membership: LogPosition,
) -> io::Result<()> {
    let end = applied.filter(|applied| applied.index > membership.index).unwrap_or(membership);
    log.save_committed(None)?;
    // No quorum counted this node for later entries.
    if log.last().is_some_and(|last| last.index > end.index) {
        log.truncate(Some(end)).await?;
    }
    log.purge(end).await?;
    // Other nodes host the group, so readers can retry there.
    checkpoints.unpin(log.id()).await?;
    checkpoints.forget(log.id()).await
}

/// Drops log entries that a snapshot has superseded. A crash between installing a snapshot and purging the log can
/// leave an earlier leader's entries that conflict with the snapshot. Neither these entries nor any later ones were
/// committed.
pub(crate) async fn drop_superseded(log: &WalGroup, applied: Option<LogPosition>) -> io::Result<()> {
    let Some(applied) = applied else { return Ok(()) };
    let Some(found) = log.position(applied.index).filter(|found| *found != applied) else { return Ok(()) };
    tracing::warn!(
        event = "superseded_entries_dropped",
        group = %log.id(),
        index = found.index,
        term = found.term,
        applied_term = applied.term,
        "the log has entries that a snapshot superseded; they are dropped"
    );
    log.truncate(Some(found)).await?;
    log.purge(applied).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::ThreadSpawner;
    use crate::seams::std_disk::StdDisk;
    use crate::wal::{EntryBody, Owner, Wal, WalConfig};
    use std::sync::Arc;
    use vestibule_engine::GroupId;

    const OWNER: Owner = Owner { cluster: 7, node: 1, incarnation: 77 };

    #[tokio::test]
    async fn only_superseded_entries_are_dropped() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let config = WalConfig { segment_len: 1 << 20, ..WalConfig::default() };
        let disk = Arc::new(StdDisk::open(directory.path()).expect("a disk"));
        let (wal, _) = Wal::open(disk, OWNER, config, &ThreadSpawner, None).await.expect("the log opens");
        let log = wal.group(GroupId(1));
        let at = |term, index| LogPosition { term, node: 1, index };
        let entries = (0..6).map(|index| (at(6, index), EntryBody::Blank)).collect();
        log.append(entries, Box::new(|_| {})).await.expect("the log takes entries");

        for harmless in [None, Some(at(6, 3)), Some(at(7, 9))] {
            drop_superseded(&log, harmless).await.expect("the disk is good");
            assert_eq!((log.last(), log.purged(), log.len()), (Some(at(6, 5)), None, 6), "{harmless:?}");
        }
        drop_superseded(&log, Some(at(7, 3))).await.expect("the disk is good");
        assert_eq!((log.last(), log.purged(), log.len()), (Some(at(7, 3)), Some(at(7, 3)), 0));
        wal.close().await;
    }
}
