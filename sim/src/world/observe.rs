//! Inspects the nodes' state between simulation steps.

use super::World;
use crate::checkers::replica::Running;
use crate::checkers::{AppliedEntry, NodeObservation, Observation, StateDigest};
use crate::host::Standing;
use crate::player::is_examined;
use data_encoding::HEXLOWER;
use futures::FutureExt;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::{GroupId, LEVEL_MAX};
use vestibule_raft::node::Node;
use vestibule_raft::types::NodeId;
use vestibule_raft::wal::LogPosition;

/// How often replicas are compared while the run waits for them to be equal.
const COMPARE_EVERY: Duration = Duration::from_millis(23);

impl World {
    pub(super) fn observe_nodes(&mut self) -> Observation {
        let mut observation = Observation { at: self.plant.elapsed(), ..Observation::default() };
        for (&id, machine) in &self.plant.machines {
            // Skip a node that lost its data. It is a new node and must not be compared with the previous one of the
            // same id.
            let Some(node) = machine.node_or_stopping().filter(|_| machine.standing.get() != Standing::Lost) else {
                continue;
            };
            if machine.is_settling(&node) {
                continue;
            }
            let life = machine.lives();
            let (seen_life, seen) = self.log_cursors.entry(id).or_default();
            if *seen_life != life {
                *seen_life = life;
                *seen = BTreeMap::new();
            }
            let mut now = NodeObservation { life, forgot: machine.forgot.get(), ..NodeObservation::default() };
            for group in node.hosted() {
                let Some(view) = node.view(group) else { continue };
                let applied = view.applied.map_or(0, |applied| applied.index + 1);
                let from = seen.insert(group, applied).unwrap_or(0);
                if let Some(last) = view.applied.filter(|_| applied > from) {
                    self.log_read_error = read_applied_entries(&node, id, group, from, last, &mut observation)
                        .or(self.log_read_error.take());
                }
                now.groups.insert(group, view);
                observation.replicas.extend(Running::of(&node, group).map(|replica| ((id, group), replica)));
            }
            now.last.extend(seen.keys().filter_map(|group| Some((*group, node.log(*group).last()?))));
            observation.nodes.insert(id, now);
        }
        observation.happenings = self.shop.history.since(self.happenings);
        self.happenings += observation.happenings.len();
        observation.sent = self.shop.take_sent();
        observation.arrivals = self.relays.take_arrivals();
        observation.visits = self.shop.web.visits.since(self.visits);
        self.visits += observation.visits.len();
        observation
    }

    /// Whether the cluster has converged. If it has, records the groups' states. Convergence requires that:
    ///
    /// - all nodes are running and every group has a leader;
    /// - every voter hosts its group, and every node hosts the directory;
    /// - all replicas of a group are at the newest level and at the same entry, which is the last in their logs.
    pub(super) fn has_converged(&mut self) -> bool {
        // This reads every state in full, so it is not done at every step.
        let now = self.plant.elapsed();
        if now < self.next_comparison {
            return false;
        }
        self.next_comparison = now + COMPARE_EVERY;
        if self.plant.unsettled().is_some() {
            return false;
        }
        let mut states: BTreeMap<GroupId, (u64, String)> = BTreeMap::new();
        let mut led: BTreeSet<GroupId> = BTreeSet::new();
        let mut hosts: BTreeSet<(GroupId, NodeId)> = BTreeSet::new();
        let mut voters: BTreeSet<(GroupId, NodeId)> = BTreeSet::new();
        for id in self.plant.members() {
            let Some(node) = self.plant.machines[&id].node() else { return false };
            // Every node has a replica of the directory.
            voters.insert((GroupId::DIRECTORY, id));
            for group in node.hosted() {
                let Some(state) = node.state(group) else { return false };
                let (Some(applied), digest) = state.digest() else { return false };
                let Some(view) = node.view(group) else { return false };
                // An uncommitted entry may still be committed or truncated.
                let last = node.log(group).last();
                if [view.committed, last].into_iter().any(|at| at.is_none_or(|at| at.index != applied.index)) {
                    return false;
                }
                led.extend(view.is_leader.then_some(group));
                hosts.insert((group, id));
                voters.extend(view.voters.into_iter().map(|voter| (group, voter)));
                if state.progress().level != LEVEL_MAX {
                    return false;
                }
                let here = (applied.index, HEXLOWER.encode(&digest));
                if *states.entry(group).or_insert_with(|| here.clone()) != here {
                    return false;
                }
            }
        }
        let count = self.groups as usize + 1;
        if states.len() != count || led.len() != count || !voters.is_subset(&hosts) {
            return false;
        }
        for (group, (index, digest)) in &states {
            self.trace.note("world", format!("{group} is at entry {index} everywhere, state {digest}"));
        }
        self.summary.states = states;
        true
    }
}

/// Reads the entries that a node has newly applied. Any that are already purged arrived in a snapshot and were seen on
/// other nodes. Returns the error if the log cannot be read.
fn read_applied_entries(
    node: &Node,
    id: NodeId,
    group: GroupId,
    from: u64,
    last: LogPosition,
    observation: &mut Observation,
) -> Option<String> {
    // After a snapshot is installed and before the log is purged, the log still has entries that the snapshot replaced.
    let to = if node.log(group).position(last.index) == Some(last) { last.index + 1 } else { from };
    let read = node.log(group).read_here(from, to, usize::MAX).now_or_never();
    let entries = match read.expect("reading from a simulated disk never waits") {
        Ok(entries) => entries,
        Err(error) => return Some(format!("node {id} cannot read its log of {group}: {error}")),
    };
    observation.applied.extend(entries.into_iter().map(|(position, body)| AppliedEntry {
        node: id,
        group,
        position,
        body,
    }));
    if let Some(state) = node.state(group).filter(|_| is_examined(last.index)) {
        observation.digests.push(StateDigest { node: id, group, applied: last, digest: state.digest().1 });
    }
    None
}
