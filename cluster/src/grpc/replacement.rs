//! Detects that another cluster, such as one restored from a backup, has taken over the addresses of the nodes.

use crate::grpc::{GrpcCluster, lock};
use crate::ids::NodeId;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

/// The cluster name, the id and the data directory that a node reports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct NodeIdentity {
    pub(super) cluster: String,
    pub(super) node: NodeId,
    pub(super) incarnation: String,
}

/// The nodes of the cluster that a client works with, by address.
#[derive(Debug, Default)]
pub(super) struct KnownNodes(BTreeMap<String, NodeIdentity>);

impl KnownNodes {
    /// Forgets a node that its own cluster has removed. Its absence then does not suggest another cluster.
    pub(super) fn forget_removed(&mut self, cluster: &str, node: NodeId) {
        self.0.retain(|_, known| known.cluster != cluster || known.node != node);
    }

    /// Takes note of the reachable nodes. Returns `true` if none of them was known and they cannot belong to the known
    /// cluster. Comparing only names would miss a restore that is repeated under the same name.
    fn update(&mut self, reachable: BTreeMap<String, NodeIdentity>, seeds: &[String]) -> bool {
        let familiar = reachable.values().find(|node| self.0.values().any(|known| known == *node));
        let Some(name) = familiar.or(reachable.values().next()).map(|node| node.cluster.clone()) else { return false };
        let is_replaced = familiar.is_none() && !self.0.is_empty();
        if is_replaced {
            // A member that has been down since the client started may be the first to return after an outage.
            let is_namesake = self.0.values().any(|known| known.cluster == name);
            let is_at_new_address = reachable.keys().all(|address| !self.0.contains_key(address));
            if is_namesake && is_at_new_address && self.0.keys().any(|address| seeds.contains(address)) {
                return false;
            }
            self.0.clear();
        }
        self.0.extend(reachable.into_iter().filter(|(_, node)| node.cluster == name));
        is_replaced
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
        let (reachable, seeds) = (self.reachable_identities(), self.seeds());
        let mut known = lock(&self.known_nodes);
        let is_replaced = known.update(reachable, &seeds);
        known.0.retain(|address, _| seeds.contains(address));
        if let Some(node) = known.0.values().next() {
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

    /// Each word is a reachable node: its address, its cluster's name and its data directory, one character each.
    fn replacements<const N: usize>(rounds: [&str; N]) -> [bool; N] {
        let mut known = KnownNodes::default();
        let node = |word: &str| {
            (
                word[..1].to_owned(),
                NodeIdentity { cluster: word[1..2].to_owned(), node: 1, incarnation: word[2..].to_owned() },
            )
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
}
