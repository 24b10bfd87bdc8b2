//! Monotonicity: a running node's terms, commit points and applied indexes never decrease. Its votes never regress,
//! even across a restart.

use super::{Checker, Observation};
use std::collections::BTreeMap;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

/// Checks that a running node's terms, commit points and applied indexes never decrease, and votes never regress.
#[derive(Default)]
pub struct Monotony {
    seen: BTreeMap<(NodeId, GroupId), Seen>,
    /// The highest vote that was acknowledged as being on disk: term, node, whether a quorum has granted it.
    promised: BTreeMap<(NodeId, GroupId), (u64, NodeId, bool)>,
    /// How many times each node has detected the loss of its last log frame. Votes may regress after such a loss.
    forgot: BTreeMap<NodeId, u64>,
}

#[derive(Clone, Copy)]
struct Seen {
    life: u64,
    term: u64,
    committed: Option<u64>,
    applied: Option<u64>,
}

impl Checker for Monotony {
    fn name(&self) -> &'static str {
        "monotony"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for (&node, now) in &observation.nodes {
            if self.forgot.insert(node, now.forgot).is_some_and(|forgot| forgot != now.forgot) {
                self.promised.retain(|(of, _), _| *of != node);
            }
            for (&group, view) in &now.groups {
                let now = Seen {
                    life: now.life,
                    term: view.term,
                    committed: view.committed.map(|position| position.index),
                    applied: view.applied.map(|position| position.index),
                };
                let promised = view.promised.map(|ballot| (ballot.term, ballot.node, ballot.committed));
                let known = self.promised.get(&(node, group)).copied();
                if promised < known {
                    return Err(format!("the vote of node {node} regressed from {known:?} in {group} to {promised:?}"));
                }
                self.promised.extend(promised.map(|promised| ((node, group), promised)));
                let before = self.seen.insert((node, group), now);
                let Some(before) = before.filter(|before| before.life == now.life) else { continue };
                let back = |what: &str| Err(format!("the {what} of {group} on node {node} decreased"));
                if now.term < before.term {
                    return back("term");
                }
                if now.committed < before.committed {
                    return back("commit point");
                }
                if now.applied < before.applied {
                    return back("applied index");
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
    use vestibule_raft::node::inspect::GroupView;
    use vestibule_raft::wal::{Ballot, LogPosition};

    fn observation(life: u64, term: u64, index: u64) -> Observation {
        seen(life, term, index, index, None)
    }

    fn seen(life: u64, term: u64, committed: u64, applied: u64, promised: Option<Ballot>) -> Observation {
        let position = |index| Some(LogPosition { term, node: 1, index });
        let committed = position(committed);
        let applied = position(applied);
        let voters = [1].into();
        let quorums = Vec::new();
        let matched = BTreeMap::new();
        let view = GroupView { term, is_leader: false, committed, applied, voters, quorums, promised, matched };
        let now = NodeObservation { life, groups: [(GroupId(1), view)].into(), ..NodeObservation::default() };
        Observation { nodes: [(1, now)].into(), ..Observation::default() }
    }

    #[test]
    fn a_step_back_is_noticed_unless_the_node_was_restarted() {
        let mut checker = Monotony::default();
        for step in [observation(1, 1, 1), observation(1, 2, 5), observation(2, 2, 3)] {
            checker.observe(&step).expect("advancing or restarting is allowed");
        }
        checker.observe(&observation(2, 1, 3)).expect_err("the term must not decrease");
        checker.observe(&observation(2, 2, 4)).expect("advancing is allowed");
        checker.observe(&seen(2, 2, 4, 3, None)).expect_err("the applied index must not decrease");
        let mut checker = Monotony::default();
        checker.observe(&seen(1, 1, 5, 5, None)).expect("the first observation is valid");
        checker.observe(&seen(1, 1, 4, 5, None)).expect_err("the commit point must not decrease");
    }

    #[test]
    fn vote_may_regress_after_detected_frame_loss() {
        let vote = |term, forgot| {
            let mut observation = seen(1, term, 0, 0, Some(Ballot { term, node: 1, committed: false }));
            observation.nodes.get_mut(&1).expect("node 1 exists").forgot = forgot;
            observation
        };
        let mut checker = Monotony::default();
        checker.observe(&vote(3, 0)).expect("the first vote is valid");
        let later = |mut observation: Observation| {
            observation.nodes.get_mut(&1).expect("node 1 exists").life = 2;
            observation
        };
        checker.observe(&later(vote(2, 1))).expect("the vote survives a restart");
        checker.observe(&later(vote(1, 1))).expect_err("a vote must not regress after a restart");
    }

    #[test]
    fn detects_lost_vote() {
        let vote = |life, term, node, committed| seen(life, term, 0, 0, Some(Ballot { term, node, committed }));
        let mut checker = Monotony::default();
        for step in [vote(1, 1, 1, false), vote(1, 1, 1, true), vote(2, 1, 2, false), vote(3, 2, 1, false)] {
            checker.observe(&step).expect("votes may advance");
        }
        checker.observe(&vote(4, 1, 2, false)).expect_err("a vote must not go back from term 2");
        checker.observe(&vote(4, 2, 1, false)).expect("an unchanged vote is valid");
        checker.observe(&seen(4, 2, 0, 0, None)).expect_err("a forgotten vote must fail");
    }
}
