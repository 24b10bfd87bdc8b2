//! Reads the leaders and log positions of a test cluster from `ctl status`.

use super::{Cluster, eventually};
use serde_json::Value;

impl Cluster {
    /// The reports of all nodes that answer.
    pub(crate) fn status(&self) -> Vec<Value> {
        let output = self.ctl(&["status", "--json"]).output().expect("the binary runs");
        let overview: Value = serde_json::from_slice(&output.stdout).expect("JSON");
        overview["reports"].as_array().expect("the overview has a list of reports").clone()
    }

    /// The highest index that any node has applied in the group.
    pub(crate) fn applied(&self, group: u64) -> u64 {
        self.status().iter().filter_map(|node| applied_in(node, group)).max().unwrap_or(0)
    }

    /// The highest applied index of each group, once every group has a leader.
    pub(crate) fn applied_indexes(&self) -> Vec<u64> {
        eventually("all groups are led", || {
            let status = self.status();
            let led = |group| status.iter().any(|node| group_on(node, group).is_some_and(|g| g["leader"] != 0));
            let targets = (0..=self.groups).map(|group| {
                let applied = status.iter().filter_map(|node| applied_in(node, group)).max();
                applied.filter(|_| led(group))
            });
            targets.collect()
        })
    }

    /// Whether a node has applied the target index and has a leader in every group.
    pub(crate) fn has_reached(&self, id: usize, targets: &[u64]) -> bool {
        let status = self.status();
        let Some(node) = status.iter().find(|node| node["node"] == id) else { return false };
        let has_come = |(group, target): (u64, &u64)| {
            applied_in(node, group).is_some_and(|applied| applied >= *target)
                && group_on(node, group).is_some_and(|group| group["leader"] != 0)
        };
        (0..).zip(targets).all(has_come)
    }

    /// Waits until a node has reached the cluster's current applied index and has a leader in every group.
    pub(crate) fn wait_until_caught_up(&self, id: usize) {
        let targets = self.applied_indexes();
        eventually("the node has caught up", || self.has_reached(id, &targets).then_some(()));
    }

    /// The node that leads the given group, as soon as there is one.
    pub(crate) fn leader(&self, group: u64) -> usize {
        eventually("the group has a leader", || {
            self.status().iter().find_map(|node| {
                let groups = node["groups"].as_array()?;
                let found = groups.iter().find(|entry| entry["group"] == group)?;
                let leads = found["leader"] == node["node"] && found["leader"] != 0;
                leads.then(|| usize::try_from(node["node"].as_u64()?).ok()).flatten()
            })
        })
    }
}

/// A group's entry in a node's report.
fn group_on(node: &Value, group: u64) -> Option<&Value> {
    node["groups"].as_array()?.iter().find(|entry| entry["group"] == group)
}

fn applied_in(node: &Value, group: u64) -> Option<u64> {
    group_on(node, group)?["appliedIndex"].as_u64()
}
