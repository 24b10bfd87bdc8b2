//! Detects a leader whose entries conflict with locally committed entries.
//!
//! This can happen only after an undetected rollback of a majority's data, which lets committed entries be replaced.
//! openraft assumes that committed entries are the same everywhere, and would continue. So a node that still has the
//! original entries stops and keeps its log, which may be the only copy.
//!
//! Entries are compared by log position. If a rolled-back node leads the same term again, different entries get the
//! same positions and the conflict goes undetected.

use crate::state::Progress;
use crate::types::{LogId, Vote, to_position, to_vote};
use crate::wal::{LogPosition, WalGroup};
use openraft::raft::AppendEntriesRequest;

/// Describes any conflict between a leader's entries (`theirs`) and locally committed entries. Stale leaders are
/// ignored: openraft rejects them, and their entries may differ.
pub(crate) fn find_conflict(
    log: &WalGroup,
    applied: Progress,
    leader: &Vote,
    theirs: impl Iterator<Item = LogId>,
) -> Option<String> {
    // Applied entries are committed too, and after a restart the saved commit point can be behind them.
    let applied = applied.next_index.checked_sub(1).map(|index| LogPosition { term: applied.term, node: 0, index });
    let committed = log.committed().into_iter().chain(applied).max_by_key(|position| position.index)?;
    if log.vote().is_some_and(|known| *leader < to_vote(known)) {
        return None;
    }
    let mut old = theirs.filter(|their| their.index <= committed.index).map(|their| to_position(&their));
    let (ours, their) = old.find_map(|their| match log.position(their.index) {
        Some(ours) => (ours != their).then_some((ours, their)),
        // The entry is purged here. No entry before a committed one has a later term.
        None => (their.term > committed.term).then_some((LogPosition { index: their.index, ..committed }, their)),
    })?;
    Some(format!(
        "entry {} of {} is committed here with term {}, but node {}, which leads it in term {}, has a \
         conflicting entry with term {}. Some node's data was rolled back and lost committed entries. This \
         node stops and keeps its log: to preserve its entries, stop the other nodes and read the \
         operators' guide before removing anything",
        ours.index,
        log.id(),
        ours.term,
        leader.leader_id().node_id,
        leader.leader_id().term,
        their.term,
    ))
}

/// Like [`find_conflict`], for an append request.
pub(crate) fn find_conflict_in_append(
    log: &WalGroup,
    applied: Progress,
    request: &AppendEntriesRequest<crate::types::TypeConfig>,
) -> Option<String> {
    let entries = request.entries.iter().map(|entry| entry.log_id);
    find_conflict(log, applied, &request.vote, request.prev_log_id.into_iter().chain(entries))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::DataDir;
    use crate::seams::{SystemIds, ThreadSpawner};
    use crate::types::to_log_id;
    use crate::wal::{Ballot, EntryBody, Wal, WalConfig};
    use vestibule_engine::GroupId;

    #[tokio::test]
    async fn only_current_leader_with_conflicting_committed_entry_contradicts() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let data = DataDir::open(directory.path(), "north", 1, &SystemIds).expect("a data directory");
        let config = WalConfig { segment_len: 1 << 20, ballast_len: 0, ..WalConfig::default() };
        let disk = data.wal_disk().expect("a disk");
        let (wal, _) = Wal::open(disk, data.owner(), config, &ThreadSpawner, None).await.expect("the log opens");
        let log = wal.group(GroupId(3));
        let at = |term, index| LogPosition { term, node: 1, index };
        let entries = (0..6).map(|index| (at(6, index), EntryBody::Blank)).collect();
        log.append(entries, Box::new(|_| {})).await.expect("the log takes entries");
        log.save_vote(Ballot { term: 6, node: 1, committed: true }).await.expect("the disk is good");
        let found = |term, theirs: &[LogPosition]| {
            find_conflict(
                &log,
                Progress::default(),
                &Vote::new_committed(term, 2),
                theirs.iter().copied().map(to_log_id),
            )
        };
        assert_eq!(found(7, &[at(7, 2)]), None, "nothing is committed");
        let applied = Progress { next_index: 4, term: 6, ..Progress::default() };
        let other = [to_log_id(at(7, 2))].into_iter();
        assert!(
            find_conflict(&log, applied, &Vote::new_committed(7, 2), other).is_some(),
            "applied entries are committed"
        );
        log.save_committed(Some(at(6, 3))).expect("the log is open");
        assert_eq!(found(7, &[at(6, 3), at(7, 4)]), None, "uncommitted entries may be replaced");
        assert_eq!(found(5, &[at(5, 2)]), None, "a former leader causes no conflict");
        log.purge(at(6, 1)).await.expect("the disk is good");
        assert_eq!(found(7, &[at(6, 0), at(6, 1)]), None, "matching purged entries are no conflict");
        assert!(
            found(7, &[at(7, 0)]).is_some_and(|said| said.contains("entry 0 of g3")),
            "a differing purged entry is a conflict"
        );
        let said = found(7, &[at(6, 1), at(7, 2)]).expect("entry 2 conflicts");
        assert!(said.contains("entry 2 of g3") && said.contains("node 2, which leads it in term 7"), "{said}");
        wal.close().await;
    }
}
