//! Log matching and leader completeness. Entries with the same index and leader (term and node) are identical in every
//! log, as are their predecessors. A new leader has every applied entry.

use super::{Checker, Observation};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::{EntryBody, LogPosition};

/// An entry, with its predecessor's position if that was observed.
struct Known {
    node: NodeId,
    body: EntryBody,
    before: Option<LogPosition>,
}

/// Checks that the nodes' logs satisfy Raft's log matching and leader completeness properties.
#[derive(Default)]
pub struct Logs {
    known: BTreeMap<(GroupId, LogPosition), Known>,
    last: BTreeMap<(NodeId, GroupId), (u64, LogPosition)>,
    /// The last entry of each group that any node has applied.
    applied: BTreeMap<GroupId, LogPosition>,
    leaders: BTreeSet<(GroupId, u64, NodeId)>,
}

impl Logs {
    fn compare(&mut self, node: NodeId, group: GroupId, entries: Vec<(LogPosition, EntryBody)>) -> Result<(), String> {
        let mut before: Option<LogPosition> = None;
        for (position, body) in entries {
            let known =
                self.known.entry((group, position)).or_insert_with(|| Known { node, body: body.clone(), before });
            if known.body != body {
                return Err(format!(
                    "{group}: nodes {} and {node} have different entries at {}.{}",
                    known.node, position.term, position.index
                ));
            }
            match (known.before, before) {
                (Some(one), Some(other)) if one != other => {
                    return Err(format!(
                        "{group}: the logs differ before entry {}.{}: node {} has {one:?}, node {node} has {other:?}",
                        position.term, position.index, known.node
                    ));
                }
                (None, Some(_)) => known.before = before,
                _ => {}
            }
            before = Some(position);
        }
        Ok(())
    }
}

impl Checker for Logs {
    fn name(&self) -> &'static str {
        "logs"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for (&node, now) in &observation.nodes {
            for (&group, &last) in &now.last {
                let seen = self.last.insert((node, group), (now.life, last));
                let Some(replica) = observation.replicas.get(&(node, group)).filter(|_| seen != Some((now.life, last)))
                else {
                    continue;
                };
                // Committed entries do not change, and are compared when they are applied. Only the rest, which is
                // short, is compared here.
                let committed = now.groups.get(&group).and_then(|view| view.committed).map_or(0, |at| at.index);
                self.compare(node, group, replica.log(committed, last.index + 1)?)?;
            }
            for (&group, view) in now.groups.iter().filter(|(_, view)| view.is_leader) {
                if !self.leaders.insert((group, view.term, node)) {
                    continue;
                }
                let led_before = |applied: &&LogPosition| (applied.term, applied.node) < (view.term, node);
                let Some(&applied) = self.applied.get(&group).filter(led_before) else { continue };
                let Some(replica) = observation.replicas.get(&(node, group)) else { continue };
                let here = replica.log(applied.index, applied.index + 1)?;
                let is_purged = now.last.get(&group).is_none_or(|last| last.index >= applied.index)
                    && view.applied.is_some_and(|at| at.index >= applied.index);
                match here.first() {
                    Some((position, _)) if *position == applied => {}
                    None if is_purged => {}
                    _ => {
                        return Err(format!(
                            "node {node} leads {group} in term {} without {applied:?}, which was applied",
                            view.term
                        ));
                    }
                }
            }
        }
        for entry in &observation.applied {
            let applied = self.applied.entry(entry.group).or_insert(entry.position);
            if entry.position.index > applied.index {
                *applied = entry.position;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::StubReplica;
    use super::super::{AppliedEntry, NodeObservation};
    use super::*;
    use std::rc::Rc;
    use vestibule_raft::node::inspect::GroupView;

    const GROUP: GroupId = GroupId(1);

    fn position(term: u64, index: u64) -> LogPosition {
        LogPosition { term, node: 1, index }
    }

    fn entry(term: u64, index: u64, body: &'static [u8]) -> (LogPosition, EntryBody) {
        (position(term, index), EntryBody::Batch(bytes::Bytes::from_static(body)))
    }

    fn with_log(node: NodeId, leads: Option<u64>, log: Vec<(LogPosition, EntryBody)>) -> Observation {
        let last = log.last().map(|(position, _)| (GROUP, *position)).into_iter().collect();
        let term = leads.unwrap_or(0);
        let view = GroupView {
            term,
            is_leader: leads.is_some(),
            committed: None,
            applied: None,
            voters: [1, 2, 3].into(),
            quorums: Vec::new(),
            promised: None,
            matched: std::collections::BTreeMap::new(),
        };
        let now = NodeObservation { life: 1, groups: [(GROUP, view)].into(), last, ..NodeObservation::default() };
        let puppet: Rc<dyn super::super::replica::Replica> = Rc::new(StubReplica { log, ..StubReplica::default() });
        Observation {
            nodes: [(node, now)].into(),
            replicas: [((node, GROUP), puppet)].into(),
            ..Observation::default()
        }
    }

    #[test]
    fn logs_that_do_not_match_are_noticed() {
        let log = || vec![entry(1, 0, b"a"), entry(1, 1, b"b"), entry(2, 2, b"c")];
        let mut checker = Logs::default();
        checker.observe(&with_log(1, None, log())).expect("the first log is valid");
        checker.observe(&with_log(2, None, log())).expect("an identical log is valid");
        checker.observe(&with_log(3, None, vec![entry(1, 0, b"a"), entry(2, 1, b"x")])).expect("terms may diverge");
        checker.observe(&with_log(3, None, vec![entry(1, 0, b"?")])).expect_err("entries of one term must match");
        let other_before = vec![entry(1, 0, b"a"), entry(2, 1, b"x"), entry(2, 2, b"c")];
        checker.observe(&with_log(3, None, other_before)).expect_err("preceding entries must match");
    }

    #[test]
    fn a_leader_without_an_applied_entry_is_noticed() {
        let (position, body) = entry(1, 1, b"b");
        let applied = vec![AppliedEntry { node: 1, group: GROUP, position, body }];
        let mut checker = Logs::default();
        checker.observe(&Observation { applied, ..Observation::default() }).expect("an entry is applied");
        let whole = vec![entry(1, 0, b"a"), entry(1, 1, b"b"), entry(2, 2, b"")];
        checker.observe(&with_log(2, Some(2), whole)).expect("the leader has the applied entry");
        let replaced = vec![entry(1, 0, b"a"), entry(2, 1, b"x"), entry(3, 2, b"")];
        checker.observe(&with_log(3, Some(3), replaced)).expect_err("a leader must not replace an applied entry");
        checker.observe(&with_log(3, Some(4), vec![entry(1, 0, b"a")])).expect_err("a leader must have the entry");
    }
}
