//! A node that removes a replica does not forget the membership changes that it has acknowledged: its log still ends at
//! or after them. Otherwise it could return under the old voters, and elect a node that lacks committed entries.

use super::{Checker, NodeObservation, Observation};
use std::collections::BTreeMap;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::{EntryBody, LogPosition};

/// Checks that the log of a removed replica ends at or after every applied membership entry that it had from its last
/// leader. A removal is observed until the node restarts.
#[derive(Default)]
pub(super) struct Removals {
    /// The membership entries that any node has applied.
    memberships: BTreeMap<GroupId, Vec<LogPosition>>,
    /// The last entry of each replica while it was running, and the life of its node at that time.
    last: BTreeMap<(NodeId, GroupId), (u64, LogPosition)>,
}

impl Checker for Removals {
    fn name(&self) -> &'static str {
        "removals"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for entry in observation.applied.iter().filter(|entry| matches!(entry.body, EntryBody::Membership(_))) {
            let known = self.memberships.entry(entry.group).or_default();
            if !known.contains(&entry.position) {
                known.push(entry.position);
            }
        }
        for (&node, now) in &observation.nodes {
            let running = now.last.iter().filter(|(group, _)| now.groups.contains_key(group));
            self.last.extend(running.map(|(group, last)| ((node, *group), (now.life, *last))));
        }
        for (&(node, group), (life, last)) in &self.last {
            let is_removed = |now: &&NodeObservation| now.life == *life && !now.groups.contains_key(&group);
            let Some(now) = observation.nodes.get(&node).filter(is_removed) else { continue };
            let end = now.last.get(&group).map(|end| end.index);
            // A log has all earlier entries of the leader that wrote its last entry.
            let had = |at: &&LogPosition| (at.term, at.node) == (last.term, last.node) && at.index <= last.index;
            let mut memberships = self.memberships.get(&group).into_iter().flatten().filter(had);
            if let Some(LogPosition { index, .. }) = memberships.find(|at| end < Some(at.index)) {
                return Err(format!(
                    "node {node} had the membership entry {index} of {group}, but after removing the replica its log \
                     ends at {end:?}"
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::AppliedEntry;
    use super::*;
    use vestibule_raft::node::inspect::GroupView;

    const GROUP: GroupId = GroupId(1);

    /// Entry 10 of term 2 changes the members. The node's log ends at `last`, and at `end` after the removal.
    fn check(last: (u64, u64), end: Option<u64>) -> Result<(), String> {
        let at = |term, index| LogPosition { term, node: 1, index };
        let body = EntryBody::Membership(bytes::Bytes::new());
        let applied = vec![AppliedEntry { node: 1, group: GROUP, position: at(2, 10), body }];
        let view = GroupView {
            term: 2,
            is_leader: false,
            committed: None,
            applied: None,
            voters: [1, 2, 3].into(),
            quorums: Vec::new(),
            promised: None,
            matched: BTreeMap::new(),
        };
        let groups = [(GROUP, view)].into();
        let last = [(GROUP, at(last.0, last.1))].into();
        let running = NodeObservation { groups, last, ..NodeObservation::default() };
        let removed = NodeObservation {
            last: end.map(|end| (GROUP, at(2, end))).into_iter().collect(),
            ..NodeObservation::default()
        };
        let mut checker = Removals::default();
        checker.observe(&Observation { nodes: [(3, running)].into(), applied, ..Observation::default() })?;
        checker.observe(&Observation { nodes: [(3, removed)].into(), ..Observation::default() })
    }

    #[test]
    fn detects_a_forgotten_membership_entry() {
        check((2, 12), Some(10)).expect("later entries may be dropped");
        check((2, 9), Some(8)).expect("the node never had the entry");
        check((1, 12), Some(8)).expect("the node had an earlier leader's entries instead");
        check((2, 10), Some(9)).expect_err("the entry must not be forgotten");
        check((2, 10), None).expect_err("the log must not be emptied");
    }
}
