//! How many replicas each group has left, and whether it can spare one.

use super::{HealthIssue, Overview, voters};
use crate::ids::NodeId;
use vestibule_engine::GroupId;

impl Overview {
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
        if let Some(why) = &self.silence {
            return vec![HealthIssue::SilentDirectory(why.clone()).to_string()];
        }
        let behind = self.behind(earlier);
        let is_fit = |node: NodeId, group: GroupId| {
            let lags = |issue: &HealthIssue| matches!(issue, HealthIssue::Behind { node: it, groups } if *it == node && groups.contains(&group));
            let is_full = self.answers().any(|report| report.node == node && report.disk_full);
            !nodes.contains(&node) && self.has_replica(node, group) && !is_full && !behind.iter().any(lags)
        };
        let obstacles = self.led().into_iter().filter_map(|(group, led)| {
            let wanted = self.placements.get(&group).map(voters).unwrap_or_default();
            let Some(led) = led else {
                let is_needed = nodes.iter().any(|node| wanted.contains(node) || self.has_replica(*node, group));
                return is_needed.then(|| HealthIssue::NoLeader(group).to_string());
            };
            let all = &led.status.voters;
            let left = all.iter().filter(|node| is_fit(**node, group)).count();
            match () {
                () if !nodes.iter().any(|node| all.contains(node)) => None,
                () if led.status.is_joint => Some(HealthIssue::Changing(group).to_string()),
                () if 2 * left > all.len() => None,
                () => {
                    Some(format!("{group} would lose its quorum: {left} of {} voters would be up to date", all.len()))
                }
            }
        });
        obstacles.collect()
    }
}
