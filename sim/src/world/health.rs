//! Tracks group leaders and how long the cluster has been healthy.

use crate::checkers::Observation;
use crate::checkers::timely::Health;
use crate::names::host_name;
use crate::plant::Plant;
use crate::trace::{Annotation, Trace};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

/// The health polling interval. Any relevant fault lasts longer or changes a leader.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// When each node last had a stalled connection to another node.
type StalledAt = BTreeMap<(NodeId, NodeId), Duration>;

#[derive(Default)]
pub(super) struct HealthTracker {
    /// Every node that claims a group's leadership, with its term and the time it became leader.
    leaders: BTreeMap<(GroupId, u64, NodeId), Duration>,
    /// When each healthy node became healthy.
    healthy_since: BTreeMap<NodeId, Duration>,
    /// When each healthy node began to host each group. A node with a corrupt checkpoint has no replica until it
    /// fetches a new checkpoint. A replica that needs a snapshot counts only once it has installed one, because seeds
    /// throttle snapshots so much that a transfer takes seconds.
    hosts_since: BTreeMap<(GroupId, NodeId), Duration>,
    stalled_at: StalledAt,
    /// When the operator became idle.
    idle_since: Option<Duration>,
    next: Duration,
    pub(super) health: Health,
}

impl HealthTracker {
    pub(super) fn observe(&mut self, observation: &Observation, plant: &Plant, groups: usize, trace: &Trace) {
        self.record_elections(observation, trace);
        if observation.at < self.next {
            return;
        }
        self.next = observation.at + POLL_INTERVAL;
        let troubled = plant.affected_hosts();
        let is_well = |node: &NodeId| plant.machines[node].node().is_some() && !troubled.contains(&host_name(*node));
        let well = plant.machines.keys().filter(|node| is_well(node));
        self.healthy_since =
            well.map(|node| (*node, self.healthy_since.get(node).copied().unwrap_or(observation.at))).collect();
        let hosts =
            observation.nodes.iter().flat_map(|(node, seen)| seen.groups.keys().map(move |group| (*group, *node)));
        let hosts = hosts.filter(|&(group, node)| !needs_snapshot(observation, plant, group, node));
        self.hosts_since =
            hosts.map(|host| (host, self.hosts_since.get(&host).copied().unwrap_or(observation.at))).collect();
        self.stalled_at.extend(plant.stalled_connections().into_iter().map(|nodes| (nodes, observation.at)));
        self.idle_since = (!plant.operator.is_busy()).then(|| self.idle_since.unwrap_or(observation.at));
        let is_transferring = |&&(group, term, node): &&(GroupId, u64, NodeId)| {
            plant.machines[&node].node_or_stopping().is_some_and(|node| node.transfer_term(group) == Some(term))
        };
        self.health.transferring = self.leaders.keys().filter(is_transferring).map(|(group, ..)| *group).collect();
        // If a group has several leaders, the last one has the highest term.
        let leaders: BTreeMap<_, _> =
            self.leaders.iter().map(|(&(group, _, node), since)| (group, (node, *since))).collect();
        let led = |stalled_at: &StalledAt| -> BTreeMap<GroupId, Duration> {
            let led = leaders.iter().filter_map(|(&group, &(node, since))| {
                let mut since = since.max(self.idle_since?).max(*self.healthy_since.get(&node)?);
                for voters in &observation.nodes[&node].groups[&group].quorums {
                    since = since.max(self.majority_since(group, node, voters, stalled_at)?);
                }
                Some((group, since))
            });
            led.collect()
        };
        // The checkers that use `calm_since` already allow time for dead connections to close.
        let led_since = led(&self.stalled_at);
        let ignoring_stalls = led(&StalledAt::new());
        self.health.led_since = led_since;
        let is_calm = troubled.is_empty()
            && self.health.led_since.len() == groups
            && plant.members().iter().all(is_well)
            && (1..=plant.gateways.len()).all(|gateway| plant.web.life(gateway).is_some());
        let since = ignoring_stalls.into_values().fold(self.health.calm_since.unwrap_or(observation.at), Duration::max);
        self.health.calm_since = is_calm.then_some(since);
    }

    /// The time since which one quorum of `voters` has been continuously healthy, hosting the group and reachable
    /// from the leader.
    fn majority_since(
        &self,
        group: GroupId,
        leader: NodeId,
        voters: &BTreeSet<NodeId>,
        stalled_at: &StalledAt,
    ) -> Option<Duration> {
        let since = |voter: &NodeId| {
            let reachable = stalled_at.get(&(leader, *voter)).copied().unwrap_or_default();
            Some(reachable.max(*self.healthy_since.get(voter)?).max(*self.hosts_since.get(&(group, *voter))?))
        };
        let mut times: Vec<Duration> = voters.iter().filter_map(since).collect();
        times.sort_unstable();
        times.get(voters.len() / 2).copied()
    }

    fn record_elections(&mut self, observation: &Observation, trace: &Trace) {
        let views = observation.nodes.iter().flat_map(|(node, seen)| seen.groups.iter().map(move |view| (*node, view)));
        let leaders =
            views.filter(|(_, (_, view))| view.is_leader).map(|(node, (group, view))| (*group, view.term, node));
        let leaders: BTreeSet<_> = leaders.collect();
        for &(group, _, node) in self.leaders.keys().filter(|leader| !leaders.contains(leader)) {
            trace.mark(
                host_name(node),
                format!("LEADER of {group} no more"),
                Annotation::Leadership { group, leads: false },
            );
        }
        for &(group, term, node) in leaders.iter().filter(|leader| !self.leaders.contains_key(leader)) {
            trace.mark(
                host_name(node),
                format!("LEADER of {group} in term {term}"),
                Annotation::Leadership { group, leads: true },
            );
        }
        self.leaders.retain(|leader, _| leaders.contains(leader));
        for leader in leaders {
            self.leaders.entry(leader).or_insert(observation.at);
        }
    }
}

/// Whether the group's leader has already purged entries that the node's replica lacks.
fn needs_snapshot(observation: &Observation, plant: &Plant, group: GroupId, node: NodeId) -> bool {
    let last = observation.nodes[&node].last.get(&group).map(|last| last.index);
    let leaders =
        observation.nodes.iter().filter(|(_, seen)| seen.groups.get(&group).is_some_and(|view| view.is_leader));
    leaders
        .filter_map(|(leader, _)| plant.machines[leader].node()?.log(group).purged())
        .any(|purged| last < Some(purged.index))
}
