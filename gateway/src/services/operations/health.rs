//! Health and readiness checks, node reachability and clock skew detection.

use super::service::OperationsService;
use crate::common::clock::CLOCK_SKEW_MAX_MS;
use crate::common::error::ServiceError;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_cluster::NodeReach;
use vestibule_cluster::ids::NodeId;
use vestibule_engine::{GetLevel, LEVEL_MAX, LEVEL_SERVED_MIN, Timestamp};

/// Keeps the readiness response under one second.
const READY_TIMEOUT: Duration = Duration::from_millis(800);
/// How often the clock is compared with those of the nodes.
const CLOCK_CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// How often that is tried until it first succeeds.
const FIRST_CHECK_INTERVAL: Duration = Duration::from_millis(20);
/// How long a health check waits for that. The nodes report their time along with the first connections.
const FIRST_CHECK_TIMEOUT: Duration = Duration::from_millis(200);
/// For how many checks a starting gateway waits for a second trusted clock.
const WAITED_CHECKS_MAX: u8 = 3;

impl OperationsService {
    /// Checks that the token keys are loaded, the clock is checked, and the directory has a leader and a quorum. Returns the unreachable
    /// nodes, or the reason why the gateway is not ready.
    pub(crate) async fn readiness(&self) -> Result<Vec<NodeId>, String> {
        self.require_running()?;
        let timeout = self.ctx.cluster.scale_timeout(READY_TIMEOUT);
        let check = async {
            self.ctx.tokens.ring().await?;
            Ok::<_, ServiceError>(self.ctx.cluster.read(GetLevel).await?)
        };
        match tokio::time::timeout(timeout, check).await {
            Ok(Ok(level)) if level < LEVEL_SERVED_MIN => Err(format!(
                "the cluster is at level {level}, and has not been raised yet: its nodes must run this release"
            )),
            Ok(Ok(_)) => self.require_usable_nodes().await,
            Ok(Err(error)) => Err(error.to_string()),
            Err(_) => Err(self.ctx.cluster.isolation().unwrap_or_else(|| {
                let timeout = timeout.as_millis();
                format!(
                    "the metadata group did not respond within {timeout} ms: \
                     quorum lost or leader election in progress"
                )
            })),
        }
    }

    /// Checks that the token keys are loaded, the clock is checked, and at least one node is reachable. No group is queried: a group outage
    /// would fail the check on every gateway, and a load balancer that removed them all would stop the other groups'
    /// sales too.
    pub(crate) async fn gateway_health(&self) -> Result<Vec<NodeId>, String> {
        self.require_running()?;
        let started = self.require_accepting().await;
        self.ctx.cluster.isolation().map_or(started, Err)
    }

    /// Checks only that the gateway has started, is not stopping, and is not newer than a node. Without any node, it still
    /// serves the outage page and the guard's `failOpen`.
    pub(crate) async fn require_accepting(&self) -> Result<Vec<NodeId>, String> {
        self.require_running()?;
        match tokio::time::timeout(READY_TIMEOUT, self.ctx.tokens.ring()).await {
            Ok(Ok(_)) => self.require_usable_nodes().await,
            _ => Err("the token keys are not loaded yet".to_owned()),
        }
    }

    /// Checks that the nodes have confirmed the clock, and that all reachable ones can answer this release's queries.
    /// Returns the unreachable nodes.
    async fn require_usable_nodes(&self) -> Result<Vec<NodeId>, String> {
        let checked = tokio::time::timeout(FIRST_CHECK_TIMEOUT, self.wait_for_clock_check()).await;
        checked.map_err(|_| "the gateway's clock has not been confirmed by the nodes yet".to_owned())?;
        if let Some(node) = self.node_to_upgrade_first() {
            return Err(format!("node {node} runs an older release: upgrade all nodes before the gateways"));
        }
        Ok(self.unreachable_nodes())
    }

    /// An older node that keeps the gateway from entering service. One that appears later, as in a rollback or after the
    /// upgrade, does not count, because it would take all gateways out of service at once.
    fn node_to_upgrade_first(&self) -> Option<NodeId> {
        if self.ctx.level.is_newest() || self.has_seen_upgraded_nodes.load(Ordering::Relaxed) {
            return None;
        }
        let lowest = self.ctx.cluster.nodes().iter().map(|node| node.level_max).min().flatten();
        if lowest.is_some_and(|level| level >= LEVEL_MAX) {
            self.has_seen_upgraded_nodes.store(true, Ordering::Relaxed);
        }
        self.ctx.cluster.outdated_node()
    }

    /// Waits until the clock has been compared with the nodes' clocks once.
    pub(crate) async fn wait_for_clock_check(&self) {
        // Nodes that never report their time leave nothing to compare with.
        let is_possible = || self.ctx.cluster.nodes().iter().map(|node| node.reports_time).min().unwrap_or(false);
        while !self.common_clock.is_measured() && is_possible() && self.correct_clock().is_none() {
            tokio::time::sleep(FIRST_CHECK_INTERVAL).await;
        }
    }

    /// Compensates for clock skew, and returns the skew. `None` if too few nodes have reported their time.
    fn correct_clock(&self) -> Option<i64> {
        if self.common_clock.is_measured() {
            self.correct_clock_with(confirmed_skew_ms)
        } else {
            self.correct_clock_with(initial_skew_ms)
        }
    }

    fn correct_clock_with(&self, measure: fn(Timestamp, &[NodeReach]) -> Option<i64>) -> Option<i64> {
        let ahead_ms = measure(self.common_clock.uncorrected(), &self.ctx.cluster.nodes())?;
        self.common_clock.set_skew(if is_skewed(ahead_ms) { ahead_ms } else { 0 });
        Some(ahead_ms)
    }

    fn require_running(&self) -> Result<(), String> {
        if self.is_stopping.load(Ordering::Relaxed) { Err("the gateway is shutting down".to_owned()) } else { Ok(()) }
    }

    fn unreachable_nodes(&self) -> Vec<NodeId> {
        self.node_unreachability().into_iter().filter_map(|(node, is_unreached)| is_unreached.then_some(node)).collect()
    }

    /// Updates the metrics that are sampled rather than counted, and renders all metrics.
    pub(crate) fn render_metrics(&self) -> String {
        self.ctx.cache.update_metrics();
        self.ctx.metrics.groups_silent(self.ctx.cluster.groups_silent());
        self.ctx.metrics.set_unreachable_nodes(self.node_unreachability().into_iter());
        self.ctx.metrics.clock_ahead(self.clock_skew_ms().unwrap_or_default());
        self.process_metrics.get().map(|render| render()).unwrap_or_default() + &self.ctx.metrics.render()
    }

    /// Maps each known node to whether it is unreachable.
    fn node_unreachability(&self) -> BTreeMap<NodeId, bool> {
        unreachability_by_node(&self.ctx.cluster.nodes())
    }

    /// How far the local clock is ahead of the nodes' median. `None` if no node has reported its time.
    fn clock_skew_ms(&self) -> Option<i64> {
        median_skew_ms(self.common_clock.uncorrected(), &self.ctx.cluster.nodes())
    }
}

fn unreachability_by_node(nodes: &[NodeReach]) -> BTreeMap<NodeId, bool> {
    let mut unreached = BTreeMap::new();
    for node in nodes.iter().filter(|node| node.node > 0) {
        // A node may have several addresses. One that answers is enough.
        *unreached.entry(node.node).or_insert(true) &= node.unreached.is_some();
    }
    unreached
}

fn is_skewed(ahead_ms: i64) -> bool {
    ahead_ms.unsigned_abs() > CLOCK_SKEW_MAX_MS
}

/// The skew, if enough nodes have reported their time to correct the local clock.
fn confirmed_skew_ms(now: Timestamp, nodes: &[NodeReach]) -> Option<i64> {
    median_skew_ms(now, nodes).filter(|_| has_enough_clock_samples(nodes))
}

/// The skew at startup. One trusted clock is enough to confirm the local clock, while a correction needs
/// [`has_enough_clock_samples`].
fn initial_skew_ms(now: Timestamp, nodes: &[NodeReach]) -> Option<i64> {
    let mut nodes = nodes.to_vec();
    // The first node to answer may run on this machine, and share its wrong clock.
    if nodes.iter().any(|node| node.clock.is_none()) {
        nodes.iter_mut().filter(|node| node.is_clock_untrusted).for_each(|node| node.clock = None);
    }
    median_skew_ms(now, &nodes).filter(|&ahead_ms| !is_skewed(ahead_ms) || has_enough_clock_samples(&nodes))
}

fn median_skew_ms(now: Timestamp, nodes: &[NodeReach]) -> Option<i64> {
    // A node that is known under several addresses counts once.
    let clocks: BTreeMap<NodeId, Timestamp> = nodes.iter().filter_map(|node| Some((node.node, node.clock?))).collect();
    let mut ahead: Vec<i64> =
        clocks.values().map(|it| now.0.cast_signed().saturating_sub(it.0.cast_signed())).collect();
    ahead.sort_unstable();
    // Of two middle values, use the smaller skew, so that one faulty clock out of two cannot shift the local clock.
    let middle = [ahead.len().saturating_sub(1) / 2, ahead.len() / 2];
    middle.into_iter().filter_map(|at| ahead.get(at).copied()).min_by_key(|ahead| ahead.unsigned_abs())
}

/// Whether at least two nodes, or all nodes, have reported their time. A single node's clock may be wrong, and other
/// gateways would reject tokens issued with that time.
fn has_enough_clock_samples(nodes: &[NodeReach]) -> bool {
    let sampled: BTreeSet<NodeId> = nodes.iter().filter(|node| node.clock.is_some()).map(|node| node.node).collect();
    sampled.len() > 1 || nodes.iter().all(|node| sampled.contains(&node.node))
}

/// Measures and compensates for clock skew until the gateway is dropped. Logs when skew appears and when it clears.
pub(crate) async fn monitor_clock_skew(service: Weak<OperationsService>) {
    let mut was_off = false;
    let mut waited_checks = 0_u8;
    loop {
        tokio::time::sleep(CLOCK_CHECK_INTERVAL).await;
        let Some(service) = service.upgrade() else { return };
        let nodes = service.ctx.cluster.nodes();
        let has_trusted_clock = nodes.iter().any(|node| node.clock.is_some() && !node.is_clock_untrusted);
        let can_decide = has_trusted_clock && has_enough_clock_samples(&nodes);
        waited_checks = if can_decide { waited_checks.saturating_add(1) } else { 0 };
        // The other nodes may stay down, so a starting gateway eventually decides as the running ones do.
        let skew = if waited_checks > WAITED_CHECKS_MAX {
            service.correct_clock_with(confirmed_skew_ms)
        } else {
            service.correct_clock()
        };
        let Some(ahead_ms) = skew else { continue };
        let is_off = is_skewed(ahead_ms);
        if is_off && !was_off {
            tracing::warn!(
                event = "gateway_clock_skewed",
                ahead_ms,
                "gateway clock skew detected: check time synchronisation (NTP) on this machine"
            );
        } else if was_off && !is_off {
            tracing::info!(event = "gateway_clock_synced", ahead_ms, "gateway clock is back in sync");
        }
        was_off = is_off;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Regression test for simulator seed 904247: the node with the correct time did not yet trust its own clock.
    #[test]
    fn one_trusted_clock_confirms_but_does_not_correct() {
        let early = Timestamp(1_000);
        let now = Timestamp(61_000);
        let mut nodes = [1, 2, 3].map(|id| NodeReach::new(id, ""));
        nodes[0].clock = Some(early);
        nodes[1].clock = Some(now);
        nodes[1].is_clock_untrusted = true;
        assert_eq!(initial_skew_ms(now, &nodes), None);
        assert_eq!(initial_skew_ms(early, &nodes), Some(0));
        assert_eq!(confirmed_skew_ms(now, &nodes), Some(0), "without a third node, the local clock decides");
        for (third, skew) in [(now, 0), (early, 60_000)] {
            nodes[2].clock = Some(third);
            assert_eq!(initial_skew_ms(now, &nodes), Some(skew));
        }
    }

    #[test]
    fn node_with_two_addresses_counts_once_in_the_median() {
        let early = Timestamp(1_000);
        let now = Timestamp(61_000);
        let nodes = [(1, early), (1, early), (2, now)].map(|(id, clock)| {
            let mut node = NodeReach::new(id, "");
            node.clock = Some(clock);
            node
        });
        assert_eq!(confirmed_skew_ms(now, &nodes), Some(0));
    }

    #[test]
    fn one_clock_sample_suffices_only_for_a_single_node() {
        let node = |id, has_sample: bool| {
            let mut node = NodeReach::new(id, "");
            node.clock = has_sample.then_some(Timestamp(7));
            node
        };
        assert!(has_enough_clock_samples(&[node(1, true), node(1, false)]), "one node under two addresses");
        assert!(has_enough_clock_samples(&[node(1, true), node(2, true), node(0, false)]));
        assert!(!has_enough_clock_samples(&[node(1, true), node(0, false)]));
        assert!(!has_enough_clock_samples(&[node(1, true), node(1, true), node(2, false)]));
    }
}
