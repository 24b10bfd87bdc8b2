//! What a node measures of its disk and links, and which voters that makes fit to lead.
//!
//! Nodes exchange these reports with their probes, and attach them to their status. They only influence who leads:
//! no safety rule depends on them.

use crate::ids::NodeId;
use prost::Message;
use std::collections::{BTreeMap, BTreeSet};
use tonic::metadata::{MetadataMap, MetadataValue};

/// The gRPC metadata key of a report. The released messages cannot get new fields.
const METADATA_KEY: &str = "vestibule-health-bin";
/// The round trip of a link on which calls fail.
pub const UNREACHABLE_MS: u32 = u32::MAX;
/// A voter is clearly better than another if it commits this many times as fast.
const CLEARLY_BETTER: u32 = 4;
/// A disk counts as hung when one write takes this long.
pub(crate) const HUNG_MS: u32 = 5_000;

/// A node's report on itself.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct NodeHealth {
    /// The shortest of the last log syncs, or the age of the write in progress if that is longer.
    #[prost(uint32, tag = "1")]
    pub sync_ms: u32,
    /// The longest of the last log syncs.
    #[prost(uint32, tag = "2")]
    pub sync_max_ms: u32,
    /// The round trip of this node's calls to each peer, or [`UNREACHABLE_MS`].
    #[prost(btree_map = "uint64, uint32", tag = "3")]
    pub round_trips_ms: BTreeMap<NodeId, u32>,
    /// The configured heartbeat interval.
    #[prost(uint32, tag = "4")]
    pub heartbeat_ms: u32,
    /// The configured election timeout.
    #[prost(uint32, tag = "5")]
    pub election_timeout_ms: u32,
    /// Whether the node is, or recently was, clearly slower than another voter. It then gets no leaderships.
    #[prost(bool, tag = "6")]
    pub is_degraded: bool,
    /// Whether its clock, disk space or certificate keeps the node from serving as a leader.
    #[prost(bool, tag = "7")]
    pub cannot_lead: bool,
    /// Whether the node has yet to compare its clock with a peer's. Only the report in a status says so.
    #[prost(bool, tag = "8")]
    pub is_clock_unchecked: bool,
    /// Whether the node withholds votes, because it may have lost the end of its log. Only the report in a status says so.
    #[prost(bool, tag = "9")]
    pub is_recovering: bool,
    /// How far continuous backup is behind, if it runs. Only the report in a status says so.
    #[prost(uint64, optional, tag = "10")]
    pub archive_lag_ms: Option<u64>,
    /// What the shipper of continuous backup last said. Only the report in a status says so.
    #[prost(message, optional, tag = "11")]
    pub archive: Option<ArchiveHealth>,
    /// How late a third of the node's recent timers were, as when it gets too little processor time.
    #[prost(uint32, tag = "12")]
    pub stall_ms: u32,
    /// How far the wrong clocks of its clients are ahead, by role and host. Only the report in a status says so.
    #[prost(btree_map = "string, sint64", tag = "13")]
    pub client_clocks_ahead_ms: BTreeMap<String, i64>,
}

/// The state of continuous backup, as one node knows it.
#[derive(Clone, Copy, PartialEq, Eq, Message)]
pub struct ArchiveHealth {
    /// Everything older than this can be restored. `None` if nothing can, for lack of a full backup.
    #[prost(uint64, optional, tag = "1")]
    pub lag_ms: Option<u64>,
    /// How long ago the node last heard from the shipper.
    #[prost(uint64, tag = "2")]
    pub silent_ms: u64,
    /// Whether the shipper cannot check what its store has.
    #[prost(bool, tag = "3")]
    pub is_unverified: bool,
}

impl ArchiveHealth {
    /// The greatest lag of a healthy backup.
    pub const LAG_MAX_MS: u64 = 15_000;

    /// Whether a restore would lose only the last seconds.
    pub fn is_healthy(&self) -> bool {
        self.lag_ms.is_some_and(|lag| lag <= Self::LAG_MAX_MS)
    }
}

impl NodeHealth {
    /// Whether the disk has stopped completing writes.
    pub fn is_disk_hung(&self) -> bool {
        self.sync_ms >= HUNG_MS
    }

    /// Adds the report to a request or response.
    pub fn attach(&self, metadata: &mut MetadataMap) {
        metadata.insert_bin(METADATA_KEY, MetadataValue::from_bytes(&self.encode_to_vec()));
    }

    /// The report in a request or response. Older releases send none.
    pub fn of(metadata: &MetadataMap) -> Option<Self> {
        Self::decode(metadata.get_bin(METADATA_KEY)?.to_bytes().ok()?).ok()
    }
}

/// The latest reports of a cluster's nodes.
#[derive(Debug, Clone, Default)]
pub struct HealthReports {
    /// The reports, by node.
    pub nodes: BTreeMap<NodeId, NodeHealth>,
}

impl HealthReports {
    /// Whether a node has reported that its disk hangs.
    pub fn is_disk_hung(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(NodeHealth::is_disk_hung)
    }

    /// The state of continuous backup, from the node that has last heard from the shipper.
    pub fn archive(&self) -> Option<ArchiveHealth> {
        self.nodes.values().filter_map(|it| it.archive).min_by_key(|it| it.silent_ms)
    }

    /// The round trip of the calls from one node to another, if it is known.
    pub fn round_trip_ms(&self, from: NodeId, to: NodeId) -> Option<u32> {
        self.nodes.get(&from)?.round_trips_ms.get(&to).copied()
    }

    /// The worse direction of a link. A leader needs both: one to replicate, and one for forwarded requests.
    pub(crate) fn link_ms(&self, one: NodeId, other: NodeId) -> Option<u32> {
        self.round_trip_ms(one, other).max(self.round_trip_ms(other, one))
    }

    /// The other voters that would serve clearly better than `leader`, and without its help. Empty if `leader` commits in
    /// less than `tolerated_ms`. Whatever is uncertain counts in the leader's favour.
    pub fn better_leaders(&self, leader: NodeId, voters: &BTreeSet<NodeId>, tolerated_ms: u32) -> Vec<NodeId> {
        let Some(&NodeHealth { election_timeout_ms, .. }) = self.nodes.get(&leader) else { return Vec::new() };
        // A commit waits for the slowest of the followers that complete a quorum.
        let commit_ms = |node: NodeId, sync_ms: &dyn Fn(&NodeHealth) -> u32| {
            let unknown = if node == leader { 0 } else { UNREACHABLE_MS };
            let sync_ms = |node| self.nodes.get(&node).map_or(unknown, sync_ms);
            let followers = voters.iter().filter(|to| ![leader, node].contains(to));
            let times = followers.map(|&to| self.link_ms(node, to).unwrap_or(unknown).saturating_add(sync_ms(to)));
            let mut times: Vec<u32> = times.chain([0]).collect();
            times.sort_unstable();
            times.get(voters.len() / 2).map_or(UNREACHABLE_MS, |time| sync_ms(node).max(*time))
        };
        // A stalled node delays every request that it serves.
        let stall_ms = |node| self.nodes.get(&node).map_or(0, |it| it.stall_ms);
        let leader_ms = commit_ms(leader, &|it| it.sync_ms).saturating_add(stall_ms(leader));
        let leader_link_ms = commit_ms(leader, &|_| 0);
        let is_better = |&voter: &NodeId| {
            let voter_ms = commit_ms(voter, &|it| it.sync_ms.max(it.sync_max_ms)).saturating_add(stall_ms(voter));
            // A read needs two round trips within an election timeout. So slow links stop a leader, and slow disks do not.
            let has_better_links = leader_link_ms >= election_timeout_ms / 2
                && commit_ms(voter, &|_| 0) < leader_link_ms.min(election_timeout_ms) / 2
                && commit_ms(voter, &|it| it.sync_ms) < election_timeout_ms.saturating_mul(CLEARLY_BETTER);
            has_better_links || voter_ms.saturating_mul(CLEARLY_BETTER) < leader_ms
        };
        let is_fit = |voter: &NodeId| *voter != leader && self.nodes.get(voter).is_some_and(|it| !it.cannot_lead);
        if leader_ms < tolerated_ms {
            Vec::new()
        } else {
            voters.iter().copied().filter(is_fit).filter(is_better).collect()
        }
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// Three nodes with the default timing and these syncs. Links that are not listed take a millisecond.
    pub(crate) fn reports(syncs_ms: [u32; 3], links: &[(NodeId, NodeId, u32)]) -> HealthReports {
        let report = |(node, sync_ms): (NodeId, u32)| {
            let link = |to| (to, links.iter().find(|it| (it.0, it.1) == (node, to)).map_or(1, |it| it.2));
            let round_trips_ms = (1..=3).filter(|to| *to != node).map(link).collect();
            (
                node,
                NodeHealth {
                    sync_ms,
                    sync_max_ms: sync_ms,
                    round_trips_ms,
                    heartbeat_ms: 100,
                    election_timeout_ms: 350,
                    ..Default::default()
                },
            )
        };
        HealthReports { nodes: (1..).zip(syncs_ms).map(report).collect() }
    }

    fn better(reports: &HealthReports) -> Vec<NodeId> {
        reports.better_leaders(1, &[1, 2, 3].into(), 100)
    }

    #[test]
    fn slow_or_unreachable_leader_has_better_voters() {
        assert_eq!(better(&reports([300, 2, 2], &[])), [2, 3]);
        assert_eq!(better(&reports([2; 3], &[(1, 2, 110), (1, 3, 110)])), [2, 3]);
        assert_eq!(better(&reports([2; 3], &[(2, 1, UNREACHABLE_MS), (3, 1, UNREACHABLE_MS)])), [2, 3]);
    }

    #[test]
    fn link_that_is_too_slow_to_serve_outweighs_slow_followers() {
        assert_eq!(better(&reports([150, 150, 400], &[(1, 2, 400), (1, 3, 400)])), [2, 3]);
        assert_eq!(better(&reports([2; 3], &[(1, 2, 300), (1, 3, 300), (2, 3, 90)])), [2, 3]);
        assert!(better(&reports([2, 2, 60_000], &[(1, 2, 200), (1, 3, 200)])).is_empty(), "a disk hangs");
        assert!(better(&reports([2; 3], &[(1, 2, 220), (1, 3, 220), (2, 3, 170)])).is_empty(), "all links are slow");
    }

    #[test]
    fn leader_stays_unless_another_voter_is_clearly_better() {
        for (why, reports) in [
            ("it is fast enough", reports([90, 2, 2], &[])),
            ("all disks are slow", reports([900, 300, 300], &[])),
            ("the others' quorum is slow too", reports([300, 2, 300], &[])),
            ("one link is enough", reports([2; 3], &[(1, 2, UNREACHABLE_MS), (2, 1, UNREACHABLE_MS)])),
            ("the others need it", reports([300, 2, 2], &[(2, 3, UNREACHABLE_MS)])),
        ] {
            assert!(better(&reports).is_empty(), "{why}");
        }
    }

    #[test]
    fn stalled_leader_has_better_voters_unless_all_stall() {
        let mut reports = reports([2; 3], &[]);
        reports.nodes.entry(1).or_default().stall_ms = 130;
        assert_eq!(better(&reports), [2, 3]);
        reports.nodes.values_mut().for_each(|it| it.stall_ms = 130);
        assert!(better(&reports).is_empty());
    }

    #[test]
    fn unfit_or_unknown_voter_is_not_better() {
        let mut reports = reports([300, 2, 2], &[]);
        reports.nodes.entry(2).or_default().cannot_lead = true;
        assert_eq!(better(&reports), [3]);
        reports.nodes.remove(&2);
        assert!(better(&reports).is_empty());
    }
}
