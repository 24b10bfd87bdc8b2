//! The controller's view of the cluster: the directory's placements and the nodes' reports.

use super::openings::{Freeze, Opening, Openings};
use crate::host::desired_placement::DesiredPlacement;
use crate::host::step_down::{can_lead, is_memory_spent};
use crate::host::steps::LAG_MAX;
use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_cluster::node_health::HealthReports;
use vestibule_cluster::placement::{GroupFacts, NodeFacts, Planner, Zones};
use vestibule_engine::{GroupId, GroupPlan, LEVEL_SERVED_MIN, Level, NodeState, ShowtimeId, Timestamp};
use vestibule_proto::v1;

/// A node as the controller sees it.
#[derive(Debug, Clone)]
pub(crate) struct ObservedNode {
    pub(crate) state: NodeState,
    pub(crate) version: u64,
    pub(crate) address: String,
    /// Whether the node responded in this round.
    pub(crate) is_reachable: bool,
    /// Whether a group's leader has recently heard from the node.
    pub(crate) is_heard: bool,
    /// Whether the node has been silent for so long that its replicas are rebuilt elsewhere.
    pub(crate) is_dead: bool,
    /// Whether it was dead until recently, so that balancing gives it no replicas yet.
    pub(crate) is_on_probation: bool,
    /// Whether it has warned of its memory. It then gives data away, and takes none unless an operator removes a node.
    pub(crate) is_low_on_memory: bool,
    /// Its memory in use and its limit in bytes, or 0 if they are unknown.
    pub(crate) memory_used: u64,
    pub(crate) memory_limit: u64,
    /// Whether the node's directory replica is as recent as the controller's.
    pub(crate) is_current: bool,
    /// Whether the node may lead: its clock is in sync, its certificate is valid, its disk is not full, and it is
    /// not degraded.
    pub(crate) is_healthy: bool,
    /// Whether its disk is full, so that it must not get more replicas.
    pub(crate) is_disk_full: bool,
    pub(crate) is_memory_spent: bool,
    /// The newest level that its program and all its clients support.
    pub(crate) level_max: Level,
    /// Whether the node responded, with a program that is too old for this one.
    pub(crate) is_outdated: bool,
}

/// A group's membership, as its leader reports it.
#[derive(Debug, Clone)]
pub(crate) struct LeaderView {
    pub(crate) leader: NodeId,
    pub(crate) term: u64,
    pub(crate) voters: BTreeSet<NodeId>,
    pub(crate) learners: BTreeSet<NodeId>,
    pub(crate) is_joint: bool,
    /// Whether the membership is committed. Until then it may still be undone.
    pub(crate) is_committed: bool,
    /// The position of the membership's entry.
    pub(crate) membership: v1::LogId,
    pub(crate) last_log_index: u64,
    pub(crate) level: Level,
    /// Whether the group's event history has an id.
    pub(crate) has_history: bool,
    /// Each other member's last replicated index, or its last applied index if the member is reachable.
    pub(crate) matched: BTreeMap<NodeId, u64>,
    /// The current CPU cost of its commands, in microseconds per second.
    pub(crate) cost: u64,
    /// Its recent and coming openings.
    pub(crate) openings: Vec<v1::Opening>,
}

/// A leader has heard from a follower if it answered within this many milliseconds.
const HEARD_WITHIN_MS: u64 = 3_000;

impl LeaderView {
    /// Whether a member is close behind the leader.
    pub(crate) fn has_caught_up(&self, node: NodeId) -> bool {
        node == self.leader
            || self.matched.get(&node).is_some_and(|matched| matched + LAG_MAX >= self.last_log_index && *matched > 0)
    }
}

/// A group as the controller sees it.
#[derive(Debug, Clone, Default)]
pub(crate) struct ObservedGroup {
    pub(crate) desired_voters: BTreeSet<NodeId>,
    pub(crate) version: u64,
    /// The leader's report. `None` while the group has no reachable leader.
    pub(crate) leader_view: Option<LeaderView>,
    /// The nodes with a replica, and whether the group is formed there.
    pub(crate) hosts: BTreeMap<NodeId, bool>,
    /// For a planned group, the voters according to each replica that has, or is writing, the first entry.
    pub(crate) memberships: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// Whether the group is reserved for a high-demand sale.
    pub(crate) is_reserved: bool,
    /// The memory of its largest replica, in bytes.
    pub(crate) memory: u64,
    /// The [weight](super::weights) of each replica.
    pub(crate) weight: u64,
    /// The groups whose large sales open at about the same time as one of its own.
    pub(crate) rivals: BTreeSet<GroupId>,
}

/// Everything that the controller bases its decisions on.
#[derive(Debug, Clone, Default)]
pub(crate) struct View {
    pub(crate) nodes: BTreeMap<NodeId, ObservedNode>,
    pub(crate) groups: BTreeMap<GroupId, ObservedGroup>,
    /// The number of shard groups that get showtimes. Groups with higher ids are only planned.
    pub(crate) group_count: u32,
    pub(crate) zones: Zones,
    pub(crate) openings: Openings,
    pub(crate) freezes: Vec<Freeze>,
    /// The last entry of the directory that this node has applied.
    pub(crate) directory_applied: u64,
    /// Whether the nodes have been stable for a while, or an operator has asked for balancing.
    pub(crate) may_balance: bool,
    /// Whether most disks are so slow that a leadership transfer interrupts sales.
    pub(crate) has_slow_disks: bool,
}

impl View {
    /// Combines the directory's nodes and placements with the nodes' reports.
    pub(crate) fn new(
        desired: DesiredPlacement,
        reports: &BTreeMap<NodeId, v1::StatusResponse>,
        plan: &GroupPlan,
        directory_applied: u64,
        now: Timestamp,
    ) -> Self {
        let led = reports.values().flat_map(|report| report.groups.iter().filter(|it| it.leader == report.node));
        let followers = led.flat_map(|status| &status.followers);
        let heard: BTreeSet<NodeId> = followers.filter(|it| it.silent_ms < HEARD_WITHIN_MS).map(|it| it.node).collect();
        let seen_node = |record: vestibule_engine::NodeRecord| {
            let report = reports.get(&record.node.0);
            let seen = ObservedNode {
                state: record.state,
                version: record.version,
                address: record.address,
                is_reachable: report.is_some(),
                is_heard: heard.contains(&record.node.0),
                is_dead: false,
                is_on_probation: false,
                memory_used: report.map_or(0, |report| report.memory_used_bytes),
                memory_limit: report.map_or(0, |report| report.memory_limit_bytes),
                is_low_on_memory: report.is_some_and(|report| report.memory() > v1::MemoryState::Enough),
                is_current: report.is_some_and(|report| directory_applied_index(report) >= Some(directory_applied)),
                is_memory_spent: report.is_some_and(is_memory_spent),
                is_disk_full: report.is_some_and(|report| report.disk_full),
                level_max: report.map_or(1, level_max),
                is_outdated: report.is_some_and(|report| report.level_max < LEVEL_SERVED_MIN),
                is_healthy: report.is_some_and(can_lead),
            };
            (record.node.0, seen)
        };
        let nodes = desired.nodes.into_iter().map(seen_node).collect();
        let seen_group = |id| {
            let is_kept = plan.kept.get(&id).is_some_and(|kept| kept.until > now);
            (id, ObservedGroup { is_reserved: is_kept, ..ObservedGroup::default() })
        };
        let mut groups: BTreeMap<GroupId, ObservedGroup> = (0..=plan.planned).map(GroupId).map(seen_group).collect();
        for (id, placement) in desired.placements {
            let group = groups.entry(id).or_default();
            group.desired_voters = placement.voters.iter().map(|voter| voter.0).collect();
            group.version = placement.version;
        }
        for (node, report) in reports {
            for status in &report.groups {
                let group = groups.entry(GroupId(status.group)).or_default();
                group.hosts.insert(*node, status.is_formed);
                group.memory = group.memory.max(status.memory_bytes);
                let is_planned = status.group > plan.count;
                if is_planned && status.is_formed && (status.term == 0 || !status.voters.is_empty()) {
                    group.memberships.insert(*node, status.voters.iter().copied().collect());
                }
                // A leader without a quorum keeps reporting itself. Its planned group must not get showtimes.
                let is_there = |voter: &&NodeId| reports.contains_key(voter) || heard.contains(voter);
                let is_lost = is_planned && 2 * status.voters.iter().filter(is_there).count() <= status.voters.len();
                if status.leader == *node
                    && !is_lost
                    && group.leader_view.as_ref().is_none_or(|led| led.term < status.term)
                {
                    group.leader_view = parse_leader_view(*node, status);
                }
            }
        }
        for (node, report) in reports {
            for status in &report.groups {
                let led = groups.get_mut(&GroupId(status.group)).and_then(|group| group.leader_view.as_mut());
                // A restarted node has its whole log at once, but needs time to replay it.
                if let Some(matched) = led.and_then(|led| led.matched.get_mut(node)) {
                    *matched = status.applied_index.min(*matched);
                }
            }
        }
        let zones = Zones::of(reports.values());
        Self { nodes, groups, group_count: plan.count, zones, directory_applied, ..Self::default() }
    }

    /// The sales whose openings the leaders report.
    pub(crate) fn scheduled_sales(&self) -> Vec<ShowtimeId> {
        self.reported_openings().map(|opening| ShowtimeId(opening.showtime)).collect()
    }

    fn reported_openings(&self) -> impl Iterator<Item = &v1::Opening> {
        self.groups.values().filter_map(|group| group.leader_view.as_ref()).flat_map(|led| &led.openings)
    }

    /// Adds the buyers that the directory expects for each of [`Self::scheduled_sales`].
    pub(crate) fn with_demand(mut self, now: Timestamp, expected: &BTreeMap<ShowtimeId, u64>) -> Self {
        let opening = |it: &v1::Opening| {
            let showtime = ShowtimeId(it.showtime);
            let buyers = expected.get(&showtime).map_or(it.joined, |expected| it.joined.max(*expected));
            Opening { at: Timestamp(it.at), showtime, buyers }
        };
        self.openings = Openings::new(now, self.reported_openings().map(opening).collect());
        for (id, rivals) in self.openings.rivals() {
            self.groups.entry(id).and_modify(|group| group.rivals = rivals);
        }
        self
    }

    /// Adds the nodes' own measurements.
    pub(crate) fn with_health(mut self, health: &HealthReports) -> Self {
        for (id, node) in &mut self.nodes {
            node.is_healthy &= !health.nodes.get(id).is_some_and(|report| report.is_degraded);
        }
        self.has_slow_disks =
            2 * health.nodes.values().filter(|it| it.sync_ms > it.heartbeat_ms).count() > health.nodes.len();
        self
    }

    /// A model of the cluster for planning placements.
    pub(crate) fn planner(&self) -> Planner {
        let facts = |id: NodeId, node: &ObservedNode| NodeFacts {
            is_frozen: self.is_frozen(id),
            is_reachable: node.is_reachable,
            is_disk_full: node.is_disk_full,
            is_low_on_memory: node.is_low_on_memory,
            memory_used: node.memory_used,
            memory_limit: node.memory_limit,
        };
        let mut nodes: BTreeMap<NodeId, NodeFacts> =
            self.active().into_iter().map(|id| (id, facts(id, &self.nodes[&id]))).collect();
        let mut groups = BTreeMap::new();
        for (id, group) in &self.groups {
            let arriving = group.leader_view.iter().flat_map(|led| group.desired_voters.difference(&led.voters));
            for node in arriving {
                nodes.entry(*node).and_modify(|node| node.memory_used += group.memory);
            }
            let voters = group.desired_voters.clone();
            let rivals = group.rivals.clone();
            groups.insert(*id, GroupFacts { voters, weight: group.weight, memory: group.memory, rivals });
        }
        Planner::new(self.zones.clone(), nodes, groups)
    }

    /// The groups that are not on their desired nodes yet, except those that wait for a silent node.
    pub(crate) fn moving_groups(&self) -> impl Iterator<Item = &ObservedGroup> {
        self.groups.values().filter(|group| {
            group.leader_view.as_ref().is_some_and(|led| led.voters != group.desired_voters)
                && group.desired_voters.iter().all(|node| self.is_reachable(*node))
        })
    }

    /// The reachable nodes that still have a replica of a group, although they are no longer its members.
    pub(crate) fn orphans<'a>(&'a self, group: &'a ObservedGroup) -> impl Iterator<Item = NodeId> + 'a {
        group.leader_view.iter().flat_map(move |led| {
            let is_member = move |node: &NodeId| {
                led.voters.contains(node) || led.learners.contains(node) || group.desired_voters.contains(node)
            };
            group.hosts.keys().copied().filter(move |node| self.is_reachable(*node) && !is_member(node))
        })
    }

    /// Freezes the nodes of each large opening within `window`, unless an operator has `lifted` that sale's freeze.
    pub(crate) fn freeze(&mut self, window: Duration, lifted: &BTreeMap<ShowtimeId, Timestamp>) {
        let mut freezes = BTreeMap::new();
        for opening in self.openings.within(window).filter(|opening| !lifted.contains_key(&opening.showtime)) {
            let group = opening.showtime.group();
            if let Some(led) = self.leader_view(group) {
                freezes.insert(group, Freeze { group, nodes: led.voters.clone(), until: opening.freeze_end(window) });
            }
        }
        self.freezes = freezes.into_values().collect();
    }

    pub(crate) fn leader_view(&self, group: GroupId) -> Option<&LeaderView> {
        self.groups.get(&group)?.leader_view.as_ref()
    }

    /// Whether a freeze protects this node.
    pub(crate) fn is_frozen(&self, node: NodeId) -> bool {
        self.freezes.iter().any(|freeze| freeze.nodes.contains(&node))
    }

    /// Whether a freeze delays a group's move, because it protects the leader or a node that joins or leaves. A move
    /// that keeps the group safe is exempt.
    pub(crate) fn is_move_frozen(&self, group: &ObservedGroup) -> bool {
        let Some(led) = &group.leader_view else { return false };
        let is_lost = |node: &NodeId| self.is_unhealthy(*node) || group.hosts.get(node) != Some(&true);
        let is_needed = led.is_joint || led.voters.len() < group.desired_voters.len() || led.voters.iter().any(is_lost);
        let mut involved = led.voters.symmetric_difference(&group.desired_voters).chain([&led.leader]);
        !is_needed && involved.any(|node| self.is_frozen(*node))
    }

    /// Whether a group is planned but not yet activated for showtimes.
    pub(crate) fn is_planned(&self, group: GroupId) -> bool {
        group.0 > self.group_count
    }

    /// Whether a node is unreachable or unfit to serve.
    pub(crate) fn is_unhealthy(&self, node: NodeId) -> bool {
        !self.nodes.get(&node).is_some_and(|node| node.is_reachable && node.is_healthy)
    }

    /// Nodes that may keep their replicas.
    pub(crate) fn active(&self) -> BTreeSet<NodeId> {
        let active = self.nodes.iter().filter(|(_, node)| node.state == NodeState::Active);
        active.map(|(id, _)| *id).collect()
    }

    /// Nodes that may receive new replicas: active, reachable and with free disk space. Deferring a placement is better
    /// than leaving a group stuck on a node that never responds.
    pub(crate) fn placement_candidates(&self) -> BTreeSet<NodeId> {
        self.active().into_iter().filter(|node| self.is_reachable(*node) && !self.is_disk_full(*node)).collect()
    }

    /// The newest level that all nodes and clients support. `None` while a node does not answer.
    pub(crate) fn level_max(&self) -> Option<Level> {
        let present = self.members();
        let levels = present.iter().map(|node| self.nodes[node].level_max);
        levels.min().filter(|_| present.iter().all(|node| self.is_reachable(*node)))
    }

    pub(crate) fn is_disk_full(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|node| node.is_disk_full)
    }

    /// Nodes that belong to the cluster.
    pub(crate) fn members(&self) -> BTreeSet<NodeId> {
        let present = self.nodes.iter().filter(|(_, node)| node.state != NodeState::Removed);
        present.map(|(id, _)| *id).collect()
    }

    pub(crate) fn is_dead(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|node| node.is_dead)
    }

    pub(crate) fn is_reachable(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|node| node.is_reachable)
    }

    /// Whether a node may get leaderships.
    pub(crate) fn may_lead(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|node| {
            node.is_reachable && node.is_healthy && !node.is_memory_spent && node.state == NodeState::Active
        })
    }
}

/// The newest level that a node and its clients support.
fn level_max(report: &v1::StatusResponse) -> Level {
    let clients = Some(report.clients_level).filter(|level| *level > 0);
    clients.map_or(report.level_max, |clients| clients.min(report.level_max)).max(1)
}

/// The last entry of the directory that a node has applied, if it has a replica.
fn directory_applied_index(report: &v1::StatusResponse) -> Option<u64> {
    let status = report.groups.iter().find(|status| status.group == GroupId::DIRECTORY.0);
    status.map(|status| status.applied_index)
}

fn parse_leader_view(leader: NodeId, status: &v1::GroupStatus) -> Option<LeaderView> {
    let matched = status.followers.iter().map(|follower| (follower.node, follower.matched_index)).collect();
    Some(LeaderView {
        leader,
        term: status.term,
        voters: status.voters.iter().copied().collect(),
        learners: status.learners.iter().copied().collect(),
        is_joint: status.is_joint,
        is_committed: status.membership.is_some_and(|membership| status.applied_index >= membership.index),
        membership: status.membership?,
        last_log_index: status.last_log_index,
        level: status.level.max(1),
        has_history: status.history != 0,
        matched,
        cost: status.cost_micros,
        openings: status.openings.clone(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_that_has_not_applied_its_log_has_not_caught_up() {
        let report = |node, applied_index| {
            let follower = |node| v1::Follower { node, matched_index: 5_000, silent_ms: 0 };
            let status = v1::GroupStatus {
                group: 1,
                leader: 1,
                term: 1,
                last_log_index: 5_000,
                applied_index,
                voters: vec![1, 2, 3],
                membership: Some(v1::LogId::default()),
                followers: if node == 1 { [1, 2, 3].map(follower).into() } else { Vec::new() },
                ..v1::GroupStatus::default()
            };
            (node, v1::StatusResponse { node, groups: vec![status], ..v1::StatusResponse::default() })
        };
        let reports = [report(1, 5_000), report(2, 4_990), report(3, 1_200)].into();
        let view = View::new(DesiredPlacement::default(), &reports, &GroupPlan::default(), 0, Default::default());
        let led = view.groups[&GroupId(1)].leader_view.as_ref().expect("the group has a leader");
        assert_eq!([1, 2, 3].map(|node| led.has_caught_up(node)), [true, true, false]);
    }
}
