//! Decides which nodes count as dead. The timers are in memory, so a new leader starts them again, which only delays a
//! replacement.

use super::view::View;
use crate::types::NodeId;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

#[derive(Debug, Default)]
pub(super) struct Liveness {
    /// Since when neither the controller nor any leader has heard from each node.
    silent_since: BTreeMap<NodeId, Instant>,
    /// When each node last counted as dead or was silent afterwards, until it has its share of replicas again.
    replaced: BTreeMap<NodeId, Instant>,
}

impl Liveness {
    /// Updates the timers, and marks the nodes in `view` that have been silent for `timeout`.
    pub(super) fn update(&mut self, view: &mut View, now: Instant, timeout: Duration) {
        let members = view.members();
        self.replaced.retain(|node, _| members.contains(node));
        for (id, node) in view.nodes.iter_mut().filter(|(id, _)| members.contains(id)) {
            if node.is_reachable || node.is_heard {
                self.silent_since.remove(id);
                continue;
            }
            node.is_dead = now.duration_since(*self.silent_since.entry(*id).or_insert(now)) >= timeout;
            if node.is_dead || self.replaced.contains_key(id) {
                self.replaced.insert(*id, now);
            }
        }
        // A node must be stable for as long again, or a flapping one would keep replicas moving.
        let has_returned = self.replaced.values().any(|seen| now.duration_since(*seen) >= timeout);
        view.is_rebalance_due = has_returned && view.freeze.is_none();
    }

    /// Records that the nodes that are back have their share of replicas.
    pub(super) fn record_rebalanced(&mut self, now: Instant, timeout: Duration) {
        self.replaced.retain(|_, seen| now.duration_since(*seen) < timeout);
    }
}
