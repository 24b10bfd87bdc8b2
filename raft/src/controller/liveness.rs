//! Decides which nodes count as dead, and when the nodes are stable enough for balancing. The timers are in memory, so
//! a new leader starts them again, which only delays a move.

use super::view::View;
use crate::types::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;

/// A new controller waits only for this part of the delay.
const TAKEOVER_DIVISOR: u32 = 5;

#[derive(Debug, Default)]
pub(super) struct Liveness {
    /// Since when neither the controller nor any leader has heard from each node.
    silent_since: BTreeMap<NodeId, Instant>,
    /// When each node last counted as dead or was silent afterwards, until it may have replicas again.
    replaced: BTreeMap<NodeId, Instant>,
    /// The active nodes that are not silent, and when they will have been the same for long enough.
    present: BTreeSet<NodeId>,
    balancing_due: Option<Instant>,
    /// Whether an operator has asked for balancing, and it has not finished yet.
    is_requested: bool,
}

impl Liveness {
    /// Updates the timers, and marks the nodes in `view` that have been silent for `timeout`.
    pub(super) fn mark_dead(&mut self, view: &mut View, now: Instant, timeout: Duration) {
        let members = view.members();
        // A node must be stable for as long again, or a flapping one would keep replicas moving.
        self.replaced.retain(|node, seen| members.contains(node) && now.duration_since(*seen) < timeout);
        for (id, node) in view.nodes.iter_mut().filter(|(id, _)| members.contains(id)) {
            if node.is_reachable || node.is_heard {
                self.silent_since.remove(id);
                node.is_on_probation = self.replaced.contains_key(id);
                continue;
            }
            node.is_dead = now.duration_since(*self.silent_since.entry(*id).or_insert(now)) >= timeout;
            if node.is_dead || self.replaced.contains_key(id) {
                self.replaced.insert(*id, now);
            }
        }
    }

    /// Lets `view` be balanced if no node has come or gone for `delay`, so that nodes which join together are planned
    /// for together.
    pub(super) fn mark_stable(&mut self, view: &mut View, now: Instant, delay: Duration) {
        let mut present = view.active();
        present.retain(|node| view.is_reachable(*node) || view.nodes[node].is_heard);
        let due = match self.balancing_due {
            Some(due) if present == self.present => due,
            Some(_) => now + delay,
            // Overload makes the directory change its leader, and balancing must then carry on.
            None => now + delay / TAKEOVER_DIVISOR,
        };
        self.present = present;
        self.balancing_due = Some(due);
        view.may_balance = now >= due || self.is_requested;
    }

    /// Makes balancing start at once, and include the nodes that have only just returned.
    pub(super) fn request_balancing(&mut self) {
        self.is_requested = true;
        self.replaced.clear();
    }

    /// Ends an operator's request.
    pub(super) fn record_settled(&mut self) {
        self.is_requested = false;
    }
}
