//! Metrics about reachable peers, and about groups that lack replicas.

use super::{MetricSources, Scrape};
use crate::host::desired_placement::read_desired_placement;
use crate::host::reporter::UNREACHABLE_AFTER;
use crate::types::NodeId;
use std::collections::BTreeMap;
use std::fmt;
use vestibule_engine::GroupId;

impl MetricSources {
    fn is_up(&self, node: NodeId) -> bool {
        node == self.peers.roster().own_id()
            || self.peers.contacts.unreachable_reason(node, UNREACHABLE_AFTER).is_none()
    }
}

/// Describes a group here that cannot commit because a voter's disk hangs. It still has a leader, as heartbeats need no disk.
pub(super) fn blocked_by_disks(sources: &MetricSources) -> Option<String> {
    let health = sources.peers.health.reports();
    sources.groups.all().iter().find_map(|group| {
        let voters = group.voters();
        let hung = voters.iter().find(|node| health.is_disk_hung(**node))?;
        let working = voters.iter().filter(|&&node| sources.is_up(node) && !health.is_disk_hung(node)).count();
        (2 * working <= voters.len()).then(|| format!("{} cannot commit: the disk of node {hung} hangs", group.id))
    })
}

pub(super) fn encode(sources: &MetricSources, scrape: &mut Scrape<'_>) -> fmt::Result {
    let own = sources.peers.roster().own_id();
    let health = sources.peers.health.reports();
    let count_up =
        |voters: &[NodeId]| voters.iter().filter(|&&node| sources.is_up(node) && !health.is_disk_hung(node)).count();

    // The placement covers the groups without a replica here. For the others, the membership is more exact.
    let desired = sources.groups.get(GroupId::DIRECTORY).map(|it| read_desired_placement(&it.state));
    let placements = desired.unwrap_or_default().placements.into_iter();
    let mut voters: BTreeMap<GroupId, Vec<NodeId>> =
        placements.map(|(group, placement)| (group, placement.voters.iter().map(|node| node.0).collect())).collect();
    let mut under_replicated = 0;
    for group in sources.groups.all() {
        let members: Vec<NodeId> = group.state.applied().1.membership().voter_ids().collect();
        if members.is_empty() {
            continue;
        }
        let wanted = voters.get(&group.id).map_or(0, Vec::len).max(members.len());
        if group.confirmed_leader(sources.leader_timeout) == Some(own) && count_up(&members) < wanted {
            under_replicated += 1;
        }
        voters.insert(group.id, members);
    }
    let without_quorum = voters.values().filter(|voters| 2 * count_up(voters) <= voters.len()).count();

    let help = "Groups of the whole cluster in which this node reaches no majority of replicas whose disks work. \
                Take the minimum over all nodes";
    scrape.gauge("groups_without_quorum", help, super::signed(without_quorum as u64))?;
    let help = "Groups that this node leads with a replica that is unreachable, missing or on a hung disk";
    scrape.gauge("groups_under_replicated", help, under_replicated)?;
    let peers = sources.peers.roster().members().into_iter().filter(|(node, _)| *node != own);
    let peers = peers.map(|(node, _)| ([("peer", node)], i64::from(sources.is_up(node))));
    scrape.gauges("peer_up", "Whether another node has been in contact within 3 s, by `peer`", peers.collect())
}
