//! Names the cause of trouble from the nodes' own measurements: a cut link, a slow node, or timing that is too tight.

use super::{Admin, Overview};
use crate::ids::NodeId;
use crate::node_health::{HUNG_MS, HealthReports, NodeHealth, UNREACHABLE_MS};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::GroupId;

/// The longest heartbeat interval that nodes accept.
const HEARTBEAT_MAX_MS: u32 = 1_000;
/// Shorter stalls are not reported, whatever the timing.
const STALL_MIN_MS: u32 = 50;

impl Admin {
    /// The measurements of the nodes that answered in `overview`.
    pub fn health(&self, overview: &Overview) -> HealthReports {
        let mut reports = self.cluster.health();
        reports.nodes.retain(|node, _| overview.is_there(*node));
        reports
    }
}

impl Overview {
    /// The leader that a quorum of a group's voters follows and reaches, although it has not answered this client.
    pub fn unseen_leader(&self, group: GroupId, health: &HealthReports) -> Option<NodeId> {
        let replicas =
            self.answers().filter_map(|it| Some((it.node, it.groups.iter().find(|it| it.group == group.0)?)));
        let replicas: Vec<_> = replicas.collect();
        let (_, newest) = replicas.iter().max_by_key(|(_, replica)| replica.term)?;
        let followers = replicas.iter().filter(|(node, replica)| {
            let is_reached = health.round_trip_ms(*node, newest.leader).is_some_and(|time| time != UNREACHABLE_MS);
            is_reached && newest.voters.contains(node) && replica.leader == newest.leader && !replica.is_late
        });
        (!self.is_there(newest.leader) && followers.count() >= (newest.voters.len() / 2).max(1))
            .then_some(newest.leader)
    }
}

impl HealthReports {
    /// The links between the nodes that have reported.
    fn links(&self) -> impl Iterator<Item = (NodeId, NodeId, u32)> {
        let links =
            self.nodes.iter().flat_map(|(from, it)| it.round_trips_ms.iter().map(|(to, time)| (*from, *to, *time)));
        links.filter(|(_, to, _)| self.nodes.contains_key(to))
    }

    /// Cut links with their direction, hung disks and unchecked clocks.
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (&node, health) in &self.nodes {
            let cut = self.links().filter(|&(from, _, time)| from == node && time == UNREACHABLE_MS);
            let cut: Vec<String> = cut.map(|(_, to, _)| format!("node {to}")).collect();
            if !cut.is_empty() {
                problems.push(format!("node {node} cannot reach {}", cut.join(" or ")));
            }
            if health.is_disk_hung() {
                problems.push(format!("the disk of node {node} hangs: a write has taken {} s", health.sync_ms / 1_000));
            }
            if health.is_clock_unchecked {
                problems.push(format!(
                    "node {node} accepts no commands until it has compared its clock with another node's"
                ));
            }
        }
        problems
    }

    /// Slow disks, links and nodes, the timing that they need, and the wrong clocks of clients.
    pub fn notices(&self) -> Vec<String> {
        let mut notices = Vec::new();
        for (&node, health @ &NodeHealth { sync_ms, heartbeat_ms, .. }) in &self.nodes {
            let slow_ms = if health.is_degraded { heartbeat_ms / 2 } else { heartbeat_ms };
            if (slow_ms..HUNG_MS).contains(&sync_ms) {
                notices.push(format!("the disk of node {node} is slow: a sync takes {sync_ms} ms"));
            }
            if health.stall_ms >= slow_ms.max(STALL_MIN_MS) {
                notices.push(format!(
                    "node {node} gets too little processor time: its timers are {} ms late",
                    health.stall_ms
                ));
            } else if let Some(time) = self.fastest_link_ms(node).filter(|time| *time >= slow_ms) {
                notices.push(format!("the network of node {node} is slow: its fastest round trip takes {time} ms"));
            }
            if health.is_degraded {
                notices.push(format!("node {node} gets no leaderships, because other nodes serve clearly faster"));
            }
        }
        let clocks: BTreeMap<_, _> = self.nodes.values().flat_map(|it| &it.client_clocks_ahead_ms).collect();
        for (process, ahead_ms) in clocks {
            let direction = if *ahead_ms > 0 { "ahead" } else { "behind" };
            let seconds = (ahead_ms.unsigned_abs() + 500) / 1_000;
            notices.push(format!(
                "the clock of the {process} is {seconds} s {direction}: check its time synchronisation (NTP)"
            ));
        }
        let timings: BTreeSet<_> = self.nodes.values().map(|it| (it.heartbeat_ms, it.election_timeout_ms)).collect();
        if timings.len() > 1 {
            notices.push("the nodes differ in `--heartbeat-interval-ms` or `--election-timeout-ms`".to_owned());
        }
        notices.extend(self.timing_advice());
        notices
    }

    fn fastest_link_ms(&self, node: NodeId) -> Option<u32> {
        self.links().filter(|&(from, _, time)| from == node && time != UNREACHABLE_MS).map(|(.., time)| time).min()
    }

    /// The settings to use, if the timing is too tight for most nodes. One slow node is no reason to change it.
    fn timing_advice(&self) -> Option<String> {
        let median = |mut times: Vec<u32>| {
            times.sort_unstable();
            times.get(times.len().saturating_sub(1) / 2).copied().unwrap_or(0)
        };
        // One stalled write says nothing about the usual speed.
        let sync_ms = median(
            self.nodes.values().map(|it| it.sync_ms.min(it.sync_max_ms)).filter(|time| *time < HUNG_MS).collect(),
        );
        let round_trip_ms = median(self.nodes.keys().filter_map(|node| self.fastest_link_ms(*node)).collect());
        // A heartbeat must return within its interval, and a sync must take well under an election timeout.
        let needed_ms = (round_trip_ms.saturating_mul(5) / 4).max(sync_ms * 11 / 20).min(HEARTBEAT_MAX_MS);
        let heartbeat_ms = needed_ms.next_multiple_of(100);
        (self.nodes.len() > 1 && self.nodes.values().any(|it| it.heartbeat_ms < needed_ms)).then(|| {
            format!(
                "the timing is too tight for syncs of {sync_ms} ms and round trips of {round_trip_ms} ms: start the nodes with \
                 `--heartbeat-interval-ms {heartbeat_ms} --election-timeout-ms {}`",
                heartbeat_ms * 7 / 2
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node_health::tests::reports;
    use vestibule_proto::v1::{GroupStatus, StatusResponse};

    #[test]
    fn cut_link_and_hung_disk_are_named() {
        assert!(reports([2; 3], &[]).problems().is_empty());
        let found = reports([2, 2, 7_000], &[(2, 1, UNREACHABLE_MS)]).problems();
        assert_eq!(found, ["node 2 cannot reach node 1", "the disk of node 3 hangs: a write has taken 7 s"]);
    }

    #[test]
    fn one_slow_node_is_named_without_advice_on_timing() {
        assert_eq!(reports([2, 900, 2], &[]).notices(), ["the disk of node 2 is slow: a sync takes 900 ms"]);
        let found = reports([2; 3], &[(1, 2, 150), (2, 1, 150), (1, 3, 160), (3, 1, 160)]).notices();
        assert_eq!(found, ["the network of node 1 is slow: its fastest round trip takes 150 ms"]);
    }

    #[test]
    fn slow_cluster_is_told_what_to_set() {
        let far: Vec<_> = (1..=3).flat_map(|from| (1..=3).map(move |to| (from, to, 204))).collect();
        for (mut reports, heartbeat_ms, election_ms) in
            [(reports([1_004; 3], &[]), 600, 2_100), (reports([2; 3], &far), 300, 1_050)]
        {
            let advice = reports.timing_advice().expect("the timing is too tight");
            assert!(advice.ends_with(&format!("-ms {heartbeat_ms} --election-timeout-ms {election_ms}`")), "{advice}");
            reports.nodes.values_mut().for_each(|it| it.heartbeat_ms = heartbeat_ms);
            assert_eq!(reports.timing_advice(), None);
        }
    }

    #[test]
    fn leader_that_only_this_client_cannot_reach_still_counts() {
        let groups = vec![GroupStatus { leader: 1, voters: vec![1, 2, 3], ..GroupStatus::default() }];
        let report = |node| (String::new(), Ok(StatusResponse { node, groups: groups.clone(), ..Default::default() }));
        let overview =
            Overview { nodes: [].into(), placements: [].into(), reports: vec![report(2), report(3)], silence: None };
        assert_eq!(overview.unseen_leader(GroupId(0), &reports([2; 3], &[])), Some(1));
        let dead = reports([2; 3], &[(2, 1, UNREACHABLE_MS), (3, 1, UNREACHABLE_MS)]);
        assert_eq!(overview.unseen_leader(GroupId(0), &dead), None);
    }
}
