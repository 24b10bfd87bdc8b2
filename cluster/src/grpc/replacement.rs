//! Detects that another cluster, such as one restored from a backup, has taken over the addresses of the nodes.

use crate::grpc::{GrpcCluster, lock};
use crate::ids::NodeId;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use vestibule_engine::GroupId;
use vestibule_proto::v1;

/// The cluster, the id and the data directory that a node reports.
#[derive(Debug, Clone)]
pub(super) struct NodeIdentity {
    cluster: String,
    node: NodeId,
    incarnation: String,
    /// The metadata group's history id, or `None` until the node has some of that group's data. It is 0 until
    /// the node applies the entry that assigns it, which follows the founding or restore of a cluster above level 1.
    history: Option<u64>,
}

impl NodeIdentity {
    pub(super) fn of(status: &v1::StatusResponse) -> Self {
        let directory = status.groups.iter().find(|it| it.group == GroupId::DIRECTORY.0 && it.applied_index > 0);
        Self {
            cluster: status.cluster.clone(),
            node: status.node,
            incarnation: status.incarnation.clone(),
            history: directory.map(|it| it.history),
        }
    }

    fn history_id(&self) -> Option<u64> {
        self.history.filter(|&id| id != 0)
    }

    fn is_same_node(&self, other: &Self) -> bool {
        self.cluster == other.cluster && self.node == other.node && self.incarnation == other.incarnation
    }
}

/// The cluster that a client works with.
#[derive(Debug, Default)]
pub(super) struct KnownNodes {
    /// Its nodes, by address. They identify the cluster while one side has no history id.
    nodes: BTreeMap<String, NodeIdentity>,
    history_id: Option<u64>,
}

impl KnownNodes {
    /// Forgets a node that its own cluster has removed. Its absence then does not suggest another cluster.
    pub(super) fn forget_removed(&mut self, cluster: &str, node: NodeId) {
        self.nodes.retain(|_, known| known.cluster != cluster || known.node != node);
    }

    /// Takes note of the reachable nodes. Returns `true` if none of them was known and they cannot belong to the known
    /// cluster. Comparing only names would miss a restore that is repeated under the same name.
    fn update(&mut self, reachable: BTreeMap<String, NodeIdentity>, seeds: &[String]) -> bool {
        let is_known = |node| self.nodes.values().any(|known| known.is_same_node(node));
        let familiar = reachable.values().find(|node| self.has_same_history(node).unwrap_or_else(|| is_known(node)));
        let Some(first) = familiar.or(reachable.values().next()) else { return false };
        let has_other_history = reachable.values().any(|node| self.has_same_history(node) == Some(false));
        let is_replaced = familiar.is_none() && (has_other_history || !self.nodes.is_empty());
        if is_replaced {
            let is_namesake = self.nodes.values().any(|known| known.cluster == first.cluster);
            // A node that joins with a new disk shows its cluster only once it has received data.
            let may_be_joining = reachable.values().all(|node| node.history.is_none());
            // A member that has been down since the client started may be the first to return after an outage.
            let may_be_returning = reachable.keys().all(|address| !self.nodes.contains_key(address))
                && self.nodes.keys().any(|address| seeds.contains(address));
            if is_namesake && !has_other_history && (may_be_joining || may_be_returning) {
                return false;
            }
            *self = Self::default();
        }
        self.history_id = self.history_id.or(first.history_id());
        let name = first.cluster.clone();
        self.nodes.extend(reachable.into_iter().filter(|(_, node)| node.cluster == name));
        is_replaced
    }

    /// `None` unless both the known cluster and the node have a history id.
    fn has_same_history(&self, node: &NodeIdentity) -> Option<bool> {
        Some(self.history_id? == node.history_id()?)
    }
}

impl GrpcCluster {
    /// Completes when another cluster has taken over the addresses of the nodes, counted from this call. The client
    /// then works with the new cluster, and the caller must discard everything that it has cached.
    pub fn replaced(&self) -> impl Future<Output = ()> + Send + use<> {
        let mut replacements = self.replacements.subscribe();
        async move {
            if replacements.changed().await.is_err() {
                std::future::pending().await
            }
        }
    }

    /// Forgets the old cluster's leaders and log positions if it was replaced.
    pub(super) fn detect_replacement(&self) {
        let reachable = self.reachable_identities();
        let seeds = self.seeds();
        let mut known = lock(&self.known_nodes);
        let is_replaced = known.update(reachable, &seeds);
        known.nodes.retain(|address, _| seeds.contains(address));
        if let Some(node) = known.nodes.values().next() {
            vestibule_trace::set_cluster_name(&node.cluster);
        }
        if is_replaced {
            lock(&self.leaders).clear();
            lock(&self.forwarders).clear();
            lock(&self.read_replicas).clear();
            self.members_as_of.store(0, Ordering::Relaxed);
            self.replacements.send_replace(());
            tracing::info!(event = "cluster_replaced", "another cluster has taken over the addresses of the nodes");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each word is a reachable node: its address, its cluster's name and its data directory, one character each. Its
    /// history id may follow, or `-` if it has no data.
    fn replacements<const N: usize>(rounds: [&str; N]) -> [bool; N] {
        let mut known = KnownNodes::default();
        let node = |word: &str| {
            let history = if word.len() == 3 { Some(0) } else { word[3..].parse().ok() };
            let cluster = word[1..2].to_owned();
            let incarnation = word[2..3].to_owned();
            (word[..1].to_owned(), NodeIdentity { cluster, node: 1, incarnation, history })
        };
        let seeds = ["1", "2"].map(str::to_owned);
        rounds.map(|round| known.update(round.split_whitespace().map(node).collect(), &seeds))
    }

    #[test]
    fn restarts_and_rolling_replacement_keep_the_cluster() {
        assert_eq!(replacements(["1Aa 2Ab", "", "2Ab", "1Ac 2Ab", "1Ac", "1Ac 2Ad"]), [false; 6]);
    }

    #[test]
    fn restore_is_detected_once_even_under_the_same_name() {
        assert_eq!(replacements(["1Aa 2Ab", "1Bc", "1Bc 2Bd", "2Be"]), [false, true, false, true]);
    }

    #[test]
    fn unseen_node_that_returns_first_is_no_replacement() {
        assert_eq!(replacements(["1Aa", "2Ab", "1Aa 2Ab", "2Ab"]), [false; 4]);
    }

    #[test]
    fn restore_that_begins_at_an_unseen_address_is_detected() {
        assert_eq!(replacements(["1Aa", "2Ab", "1Ac 2Ab"]), [false, false, true]);
        assert_eq!(replacements(["1Aa", "2Bb"]), [false, true]);
        // The known node's address is no longer among the seeds.
        assert_eq!(replacements(["3Aa", "2Ab"]), [false, true]);
    }

    #[test]
    fn restore_is_detected_when_the_last_old_node_stops() {
        assert_eq!(replacements(["1Aa 2Ab", "1Bc 2Ab", "1Bc"]), [false, false, true]);
    }

    #[test]
    fn new_disk_in_the_only_reachable_node_is_no_replacement() {
        assert_eq!(replacements(["1Aa7", "1Ab-", "1Ab7", "2Ac7"]), [false; 4]);
        assert_eq!(replacements(["1Aa7 2Ab7", "1Aa7 2Ac-", "2Ac0"]), [false; 3]);
        assert_eq!(replacements(["1Aa7", "1Aa-", "1Ab7"]), [false; 3]);
    }

    #[test]
    fn history_reveals_a_restore_under_the_same_name() {
        assert_eq!(replacements(["1Aa7", "1Ab-", "1Ab0", "1Ab8"]), [false, false, true, false]);
        assert_eq!(replacements(["1Aa7 2Ab7", "1Ac0 2Ab7", "1Ac8 2Ad8"]), [false, false, true]);
        assert_eq!(replacements(["1Aa7 2Ab7", "1Ac8 2Ab-", "1Ac8 2Ad8"]), [false, false, true]);
        assert_eq!(replacements(["1Aa7 2Ab-", "2Ac0", "2Ac8"]), [false, true, false]);
        assert_eq!(replacements(["1Aa7", "2Ac0", "2Ac8"]), [false, false, true]);
    }
}
