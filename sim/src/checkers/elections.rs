//! Elections: a leader has every entry that was applied under earlier leaders.
//!
//! Leaders are ordered by term and then by node number: in one term a node with a higher number may be elected after
//! one with a lower number. So a term may have two leaders, one after the other. But once an entry of the later one was
//! applied, no entry of the earlier one is accepted after it.

use super::{Checker, Observation};
use std::collections::BTreeMap;
use vestibule_engine::GroupId;
use vestibule_raft::wal::LogPosition;

/// Checks that a leader has every entry that was applied under earlier leaders.
#[derive(Default)]
pub struct Elections {
    /// The last entry that any node has applied.
    applied: BTreeMap<GroupId, LogPosition>,
}

impl Checker for Elections {
    fn name(&self) -> &'static str {
        "elections"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for (&node, now) in &observation.nodes {
            for (&group, view) in now.groups.iter().filter(|(_, view)| view.is_leader) {
                let Some(applied) = self.applied.get(&group) else { continue };
                let led_before = (applied.term, applied.node) < (view.term, node);
                let last = now.last.get(&group);
                if led_before && last.is_none_or(|last| last.index < applied.index) {
                    return Err(format!(
                        "node {node} leads {group} in term {} with the log up to {last:?}, but {applied:?} was applied",
                        view.term
                    ));
                }
            }
        }
        for entry in &observation.applied {
            let applied = self.applied.entry(entry.group).or_insert(entry.position);
            if entry.position.index > applied.index {
                if (entry.position.term, entry.position.node) < (applied.term, applied.node) {
                    return Err(format!(
                        "{}: entry {:?} was accepted after entry {applied:?} from a newer leader",
                        entry.group, entry.position
                    ));
                }
                *applied = entry.position;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::{AppliedEntry, NodeObservation};
    use super::*;
    use vestibule_raft::node::inspect::GroupView;
    use vestibule_raft::types::NodeId;
    use vestibule_raft::wal::EntryBody;

    const GROUP: GroupId = GroupId(1);

    fn leading(node: NodeId, term: u64, last: u64) -> Observation {
        let view = GroupView {
            term,
            is_leader: true,
            committed: None,
            applied: None,
            voters: [1, 2, 3].into(),
            quorums: Vec::new(),
            promised: None,
            matched: std::collections::BTreeMap::new(),
        };
        let last = [(GROUP, LogPosition { term: 1, node: 1, index: last })].into();
        let now = NodeObservation { life: 1, groups: [(GROUP, view)].into(), last, ..NodeObservation::default() };
        Observation { nodes: [(node, now)].into(), ..Observation::default() }
    }

    #[test]
    fn two_leaders_that_get_entries_accepted_at_a_time_are_noticed() {
        let accepted = |term, node, index| {
            let position = LogPosition { term, node, index };
            let applied = vec![AppliedEntry { node: 1, group: GROUP, position, body: EntryBody::Blank }];
            Observation { applied, ..Observation::default() }
        };
        let mut checker = Elections::default();
        for observation in
            [accepted(3, 1, 10), accepted(3, 2, 11), accepted(3, 1, 10), accepted(3, 2, 12), accepted(4, 1, 13)]
        {
            checker.observe(&observation).expect("a term may have successive leaders");
        }
        checker.observe(&accepted(3, 2, 14)).expect_err("a superseded leader must not commit entries");
    }

    #[test]
    fn a_leader_that_lacks_what_was_applied_is_noticed() {
        let mut checker = Elections::default();
        let position = LogPosition { term: 3, node: 1, index: 10 };
        let applied = vec![AppliedEntry { node: 1, group: GROUP, position, body: EntryBody::Blank }];
        checker.observe(&Observation { applied, ..Observation::default() }).expect("an entry is applied");
        checker.observe(&leading(1, 4, 10)).expect("the leader has the applied entry");
        checker.observe(&leading(2, 5, 9)).expect_err("a leader must have every applied entry");
        checker.observe(&leading(2, 3, 9)).expect_err("a later leader of the same term needs the entry too");
    }
}
