//! Which nodes this gateway reaches, and whether its clock agrees with theirs.

use super::state::Desk;
use crate::common::error::Fault;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::time::Duration;
use vestibule_cluster::ids::NodeId;
use vestibule_cluster::{Consistency, NodeReach};
use vestibule_engine::{DirectoryQuery, Timestamp};

/// The longest time for the readiness check, so that its response comes within a second.
const READY_PATIENCE: Duration = Duration::from_millis(800);
/// How often the clock is compared with those of the nodes.
const INTERVAL: Duration = Duration::from_secs(1);
/// How far the clock may differ from the median of the nodes', in milliseconds.
const OFF_MS: u64 = 1_000;

impl Desk {
    /// Whether the token keys are loaded, and the directory has a leader with a majority. Gives the nodes that cannot be
    /// reached, or why the gateway is not ready.
    pub(crate) async fn readiness(&self) -> Result<Vec<NodeId>, String> {
        let look = async {
            self.tokens.ring().await?;
            Ok::<_, Fault>(self.cluster.ask_directory(&DirectoryQuery::Groups, Consistency::Linearizable).await?)
        };
        match tokio::time::timeout(READY_PATIENCE, look).await {
            Ok(Ok(_)) => Ok(self.out_of_reach()),
            Ok(Err(fault)) => Err(fault.to_string()),
            Err(_) => Err(self.cluster.isolation().unwrap_or_else(|| {
                let patience = READY_PATIENCE.as_millis();
                format!(
                    "the directory gave no answer in {patience} ms: most of its nodes are gone, or it elects a leader"
                )
            })),
        }
    }

    /// Whether the token keys are loaded, and some node answers. No group is asked: what one of them lacks, it lacks for
    /// every gateway, and a proxy that left out all of them would end the sales of the other groups too.
    pub(crate) async fn own_health(&self) -> Result<Vec<NodeId>, String> {
        let keys = tokio::time::timeout(READY_PATIENCE, self.tokens.ring()).await;
        match (self.cluster.isolation(), keys) {
            (Some(isolation), _) => Err(isolation),
            (None, Ok(Ok(_))) => Ok(self.out_of_reach()),
            (None, _) => Err("it has not read the token keys yet".to_owned()),
        }
    }

    fn out_of_reach(&self) -> Vec<NodeId> {
        self.nodes_unreached().into_iter().filter_map(|(node, is_unreached)| is_unreached.then_some(node)).collect()
    }

    /// Brings the metrics up to date that are not counted as things happen.
    pub(crate) fn measure(&self) {
        self.mirror.measure();
        self.metrics.groups_silent(self.cluster.groups_silent());
        self.metrics.nodes(self.nodes_unreached().into_iter());
        self.metrics.clock_ahead(self.clock_ahead().unwrap_or_default());
    }

    /// All nodes that this gateway has heard of, and whether each cannot be reached.
    fn nodes_unreached(&self) -> BTreeMap<NodeId, bool> {
        unreached(&self.cluster.nodes())
    }

    /// How many milliseconds the clock is ahead of the median of the nodes'; `None` if no node has told the time.
    fn clock_ahead(&self) -> Option<i64> {
        ahead(self.common_clock.uncorrected(), &self.cluster.nodes())
    }
}

fn unreached(nodes: &[NodeReach]) -> BTreeMap<NodeId, bool> {
    let mut unreached = BTreeMap::new();
    for node in nodes.iter().filter(|node| node.node > 0) {
        // A node may have several addresses. One that answers is enough.
        *unreached.entry(node.node).or_insert(true) &= node.unreached.is_some();
    }
    unreached
}

fn ahead(now: Timestamp, nodes: &[NodeReach]) -> Option<i64> {
    let theirs = nodes.iter().filter_map(|node| node.clock);
    let mut ahead: Vec<i64> = theirs.map(|theirs| now.0.cast_signed().saturating_sub(theirs.0.cast_signed())).collect();
    ahead.sort_unstable();
    // Of two in the middle the nearer counts: one wild clock of two must not carry this one along.
    let middle = [ahead.len().saturating_sub(1) / 2, ahead.len() / 2];
    middle.into_iter().filter_map(|at| ahead.get(at).copied()).min_by_key(|ahead| ahead.unsigned_abs())
}

/// Whether two nodes have told the time, or all that there are. A single one of several may have a wild clock, and other
/// gateways would refuse the tokens that are made by it.
fn is_confirmed(nodes: &[NodeReach]) -> bool {
    let told: BTreeSet<NodeId> = nodes.iter().filter(|node| node.clock.is_some()).map(|node| node.node).collect();
    told.len() > 1 || nodes.iter().all(|node| told.contains(&node.node))
}

/// Compares the clock with those of the nodes for as long as the gateway exists. Logs when it is off, and when it is
/// right again.
pub(crate) async fn watch_clock(desk: Weak<Desk>) {
    let mut was_off = false;
    loop {
        tokio::time::sleep(INTERVAL).await;
        let Some(desk) = desk.upgrade() else { return };
        let Some(ahead_ms) = desk.clock_ahead().filter(|_| is_confirmed(&desk.cluster.nodes())) else { continue };
        let is_off = ahead_ms.unsigned_abs() > OFF_MS;
        desk.common_clock.correct(if is_off { ahead_ms } else { 0 });
        if is_off && !was_off {
            tracing::warn!(ahead_ms, "the clock of this gateway is off: repair the time service of this machine");
        } else if was_off && !is_off {
            tracing::warn!(ahead_ms, "the clock of this gateway is right again");
        }
        was_off = is_off;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_of_one_node_counts_only_if_there_is_no_other() {
        let node = |id, has_told: bool| {
            let mut node = NodeReach::new(id, "");
            node.clock = has_told.then_some(Timestamp(7));
            node
        };
        assert!(is_confirmed(&[node(1, true), node(1, false)]), "one node under two addresses");
        assert!(is_confirmed(&[node(1, true), node(2, true), node(0, false)]));
        assert!(!is_confirmed(&[node(1, true), node(0, false)]));
        assert!(!is_confirmed(&[node(1, true), node(1, true), node(2, false)]));
    }
}
