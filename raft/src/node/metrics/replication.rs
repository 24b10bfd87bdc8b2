//! Metrics about reachable peers, and about groups that lack replicas.

use super::{MetricSources, Scrape};
use crate::host::desired_placement::read_desired_placement;
use crate::host::reporter::UNREACHABLE_AFTER;
use crate::types::NodeId;
use std::collections::BTreeMap;
use std::fmt;
use vestibule_engine::GroupId;

pub(super) fn encode(sources: &MetricSources, scrape: &mut Scrape<'_>) -> fmt::Result {
    let own = sources.peers.roster().own_id();
    let is_up = |node| node == own || sources.peers.contacts.unreachable_reason(node, UNREACHABLE_AFTER).is_none();
    let count_up = |voters: &[NodeId]| voters.iter().filter(|&&node| is_up(node)).count();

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

    let help = "Groups of the whole cluster in which this node reaches no majority of the replicas. \
                Take the minimum over all nodes";
    scrape.gauge("groups_without_quorum", help, super::signed(without_quorum as u64))?;
    let help = "Groups that this node leads with a replica that is unreachable or missing";
    scrape.gauge("groups_under_replicated", help, under_replicated)?;
    let peers = sources.peers.roster().members().into_iter().filter(|(node, _)| *node != own);
    let peers = peers.map(|(node, _)| ([("peer", node)], i64::from(is_up(node))));
    scrape.gauges("peer_up", "Whether another node has been in contact within 3 s, by `peer`", peers.collect())
}
