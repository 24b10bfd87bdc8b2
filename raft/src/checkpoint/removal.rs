//! Deletes the data of a group that leaves this node, and log entries that a snapshot has replaced.

use super::Checkpoints;
use crate::types::to_position;
use crate::wal::{LogPosition, WalGroup};
use std::io;

/// Deletes the data of a group whose replica has stopped after applying `applied`. If this is interrupted at any point,
/// the remaining checkpoint still reaches the start of the log. Returns `false`, and changes nothing, if the last
/// checkpoint cannot be written now.
pub(crate) async fn delete_group_data(
    log: &WalGroup,
    checkpoints: &Checkpoints,
    applied: Option<LogPosition>,
) -> io::Result<bool> {
    // Other nodes host the group, so readers can retry there.
    checkpoints.unpin(log.id()).await?;
    let saved = match checkpoints.save(log.id()).await {
        Ok(meta) => meta.last.as_ref().map(to_position),
        Err(error) if error.kind() == io::ErrorKind::StorageFull => None,
        Err(error) => return Err(error),
    };
    if saved < applied {
        return Ok(false);
    }
    // Entries that were never committed must not remain after the purge point.
    log.truncate(applied).await?;
    if let Some(applied) = applied {
        log.purge(applied).await?;
    }
    checkpoints.forget(log.id()).await?;
    Ok(true)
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
        let (wal, _) = Wal::open(disk, OWNER, config, &ThreadSpawner).await.expect("the log opens");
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
