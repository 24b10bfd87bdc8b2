//! A node's log contains every entry that the node acknowledged to its leader, even after a power cut. This holds until
//! the leader changes, since only a later leader may truncate the log.

use super::{Checker, Observation};

/// Checks that a node's log keeps every entry that the node acknowledged to its leader.
pub struct Acknowledged;

impl Checker for Acknowledged {
    fn name(&self) -> &'static str {
        "acknowledged"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for (&leader, now) in &observation.nodes {
            for (&group, view) in now.groups.iter().filter(|(_, view)| view.is_leader) {
                for (&node, matched) in view.matched.iter().filter(|(node, _)| **node != leader) {
                    let Some(there) = observation.nodes.get(&node) else { continue };
                    let Some(follower) = there.groups.get(&group) else { continue };
                    let follows = follower.term == view.term
                        && follower
                            .promised
                            .is_some_and(|promised| (promised.term, promised.node) == (view.term, leader));
                    let last = there.last.get(&group).map(|last| last.index);
                    if follows && last < Some(matched.index) {
                        let index = matched.index;
                        return Err(format!(
                            "node {node} acknowledged entry {index} of {group} to node {leader}, but its log ends at \
                             {last:?}"
                        ));
                    }
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::NodeObservation;
    use super::*;
    use std::collections::BTreeMap;
    use vestibule_engine::GroupId;
    use vestibule_raft::node::inspect::GroupView;
    use vestibule_raft::wal::{Ballot, LogPosition};

    const GROUP: GroupId = GroupId(1);

    fn node(term: u64, is_leader: bool, last: u64) -> NodeObservation {
        let position = |index| LogPosition { term: 1, node: 1, index };
        let view = GroupView {
            term,
            is_leader,
            committed: None,
            applied: None,
            voters: [1, 2].into(),
            quorums: Vec::new(),
            promised: Some(Ballot { term, node: 1, committed: true }),
            matched: if is_leader { [(1, position(last)), (2, position(7))].into() } else { BTreeMap::new() },
        };
        NodeObservation {
            life: 1,
            groups: [(GROUP, view)].into(),
            last: [(GROUP, position(last))].into(),
            ..NodeObservation::default()
        }
    }

    fn check(leader: NodeObservation, follower: NodeObservation) -> Result<(), String> {
        Acknowledged.observe(&Observation { nodes: [(1, leader), (2, follower)].into(), ..Observation::default() })
    }

    #[test]
    fn detects_lost_acknowledged_entries() {
        check(node(3, true, 9), node(3, false, 7)).expect("the follower has the acknowledged entry");
        check(node(3, true, 9), node(3, false, 8)).expect("a follower may have extra entries");
        check(node(3, true, 9), node(3, false, 6)).expect_err("losing acknowledged entry 7 must fail");
        check(node(3, true, 9), node(4, false, 6)).expect("a later leader may truncate the log");
        let mut empty = node(3, false, 6);
        empty.last.clear();
        check(node(3, true, 9), empty).expect_err("an emptied log must fail");
        let mut elsewhere = node(3, false, 6);
        elsewhere.groups.clear();
        check(node(3, true, 9), elsewhere).expect("a node may stop hosting the group");
    }
}
