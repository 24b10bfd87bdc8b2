//! How many replicas each group has left, and whether it can spare one.

use super::{Admin, HealthIssue, Overview, STATUS_TIMEOUT, voters};
use crate::ids::NodeId;
use crate::node_health::HealthReports;
use futures::future::join_all;
use vestibule_engine::GroupId;

impl Admin {
    /// Like [`Overview::obstacles_to_stopping`], but also tests the disks of the other nodes and considers their links.
    /// Replaces `earlier` with a new overview.
    pub async fn obstacles_to_stopping(&self, nodes: &[NodeId], earlier: &mut Overview) -> Vec<String> {
        let overview = self.quick_overview().await;
        let health = self.health(&overview);
        let timeout = self.cluster.scale_timeout(STATUS_TIMEOUT);
        let mut probes = Vec::new();
        for (address, report) in &overview.reports {
            let Some(node) = report.as_ref().ok().map(|it| it.node).filter(|it| !nodes.contains(it)) else { continue };
            probes.push(async move { (!self.cluster.can_sync(address, timeout).await).then_some(node) });
        }
        let unsynced: Vec<NodeId> = join_all(probes).await.into_iter().flatten().collect();
        let mut obstacles = overview.find_obstacles(nodes, earlier, &unsynced, &health);
        if !obstacles.is_empty() {
            let causes = unsynced.iter().filter(|node| !health.is_disk_hung(**node));
            let causes =
                causes.map(|node| format!("the disk of node {node} completed no write in {} s", timeout.as_secs()));
            obstacles.splice(..0, causes.chain(health.problems()).chain(health.notices()));
        }
        *earlier = overview;
        obstacles
    }
}

impl HealthReports {
    /// Whether a node votes, and stores its vote before the election is over.
    fn can_vote(&self, node: NodeId) -> bool {
        self.nodes
            .get(&node)
            .is_none_or(|it| !it.is_recovering && it.sync_ms < it.election_timeout_ms.saturating_mul(2))
    }

    /// Whether one of these nodes could lead, with links to a quorum of them that are fast enough.
    fn can_form_quorum(&self, nodes: &[NodeId], quorum: usize) -> bool {
        nodes.iter().any(|&leader| {
            let Some(own) = self.nodes.get(&leader) else { return true };
            let is_reached = |to: &&NodeId| self.link_ms(leader, **to) < Some(own.election_timeout_ms / 2);
            !own.cannot_lead && nodes.iter().filter(is_reached).count() >= quorum
        })
    }
}

impl Overview {
    /// The groups whose leader cannot commit, because its own disk hangs or too few voters have one that works.
    pub fn blocked_by_disks(&self, health: &HealthReports) -> Vec<GroupId> {
        let groups = self.led().into_iter().filter_map(|(group, led)| {
            let all = &led?.status.voters;
            let (hung, working): (Vec<NodeId>, Vec<_>) =
                all.iter().filter(|it| self.is_there(**it)).partition(|it| health.is_disk_hung(**it));
            (hung.contains(&led?.leader.node) || !hung.is_empty() && 2 * working.len() <= all.len()).then_some(group)
        });
        groups.collect()
    }

    fn has_replica(&self, node: NodeId, group: GroupId) -> bool {
        self.answers().any(|report| report.node == node && report.groups.iter().any(|it| it.group == group.0))
    }

    /// The groups that have a leader, but fewer reachable voters than they should.
    pub fn under_replicated(&self) -> Vec<GroupId> {
        let groups = self.led().into_iter().filter_map(|(group, led)| {
            let live = led?.status.voters.iter().filter(|node| self.has_replica(**node, group)).count();
            (live < self.placements.get(&group)?.voters.len()).then_some(group)
        });
        groups.collect()
    }

    /// The reasons why stopping these nodes at once could cost a group its quorum. `earlier` is a recent overview, which
    /// shows whether the other replicas keep up.
    pub fn obstacles_to_stopping(&self, nodes: &[NodeId], earlier: &Self) -> Vec<String> {
        self.find_obstacles(nodes, earlier, &[], &HealthReports::default())
    }

    fn find_obstacles(
        &self,
        nodes: &[NodeId],
        earlier: &Self,
        unsynced: &[NodeId],
        health: &HealthReports,
    ) -> Vec<String> {
        if let Some(why) = &self.silence {
            return vec![HealthIssue::SilentDirectory(why.clone()).to_string()];
        }
        let behind = self.behind(earlier);
        let is_fit = |node: NodeId, group: GroupId| {
            let lags = |issue: &HealthIssue| matches!(issue, HealthIssue::Behind { node: it, groups } if *it == node && groups.contains(&group));
            let is_full = self.answers().any(|report| report.node == node && report.disk_full);
            let can_write = !is_full && !unsynced.contains(&node) && health.can_vote(node);
            !nodes.contains(&node) && self.has_replica(node, group) && can_write && !behind.iter().any(lags)
        };
        let obstacles = self.led().into_iter().filter_map(|(group, led)| {
            let wanted = self.placements.get(&group).map(voters).unwrap_or_default();
            let Some(led) = led else {
                let is_needed = nodes.iter().any(|node| wanted.contains(node) || self.has_replica(*node, group));
                return is_needed.then(|| HealthIssue::NoLeader(group).to_string());
            };
            let all = &led.status.voters;
            let fit: Vec<NodeId> = all.iter().copied().filter(|node| is_fit(*node, group)).collect();
            let left = fit.len();
            let quorum = all.len() / 2 + 1;
            match () {
                () if !nodes.iter().any(|node| all.contains(node)) => None,
                () if led.status.is_joint => Some(HealthIssue::Changing(group).to_string()),
                () if left >= quorum && health.can_form_quorum(&fit, quorum) => None,
                () if left >= quorum => {
                    Some(format!("{group} would have no voter that can lead and reaches a quorum in time"))
                }
                () => {
                    Some(format!("{group} would lose its quorum: {left} of {} voters would be up to date", all.len()))
                }
            }
        });
        obstacles.collect()
    }
}
