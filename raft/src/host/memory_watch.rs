//! Memory pressure: tracks which nodes are low on memory, and rejects commands that add permanent state.
//!
//! A group's nodes hold the same state, so they would run out of memory at about the same time. Before that happens, the
//! cluster stops accepting new permanent state. Running sales continue.
//!
//! ```text
//!  enough ──70 %──▶ scarce ──80 %──▶ short ────────────90 %──▶ spent
//!                   log warning      no new venues, drafts     nobody can
//!                                    and showtimes             join a queue
//! ```
//!
//! Heartbeats carry each node's state. A group considers only its own members, and only while they are reachable. The
//! directory is on every node, so any node can block the catalogue. A shard refuses joins only if its reachable voters
//! with enough memory are no majority.

use crate::group::Group;
use crate::peers::health::PeerHealth;
use crate::seams::{MemoryMeter, MemoryUse};
use crate::types::NodeId;
use openraft::async_runtime::WatchReceiver;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use vestibule_engine::Growth;
use vestibule_proto::v1::MemoryState;

/// The memory usage, in percent, at which each state begins.
const THRESHOLDS: [(MemoryState, u64); 3] =
    [(MemoryState::Spent, 90), (MemoryState::Short, 80), (MemoryState::Scarce, 70)];
/// How many percentage points usage must fall below a threshold to leave its state. This prevents flapping.
const HYSTERESIS: u64 = 5;

/// The memory state of this node and its peers.
pub(crate) struct MemoryWatch {
    node: NodeId,
    meter: Arc<dyn MemoryMeter>,
    /// Tells the checkpointer that this node's memory is scarce or worse.
    is_low: Arc<AtomicBool>,
    own: Mutex<(MemoryUse, MemoryState)>,
    others: Mutex<BTreeMap<NodeId, MemoryState>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no holder of this lock panics")
}

impl MemoryWatch {
    pub(crate) fn new(node: NodeId, meter: Arc<dyn MemoryMeter>, is_low: Arc<AtomicBool>) -> Self {
        let watch = Self { node, meter, is_low, own: Mutex::default(), others: Mutex::default() };
        watch.measure();
        watch
    }

    /// Measures this node's memory again.
    pub(crate) fn measure(&self) -> (MemoryUse, MemoryState) {
        let measured = self.meter.read();
        let mut own = lock(&self.own);
        *own = (measured, classify_usage(measured, own.1));
        self.is_low.store(own.1 >= MemoryState::Scarce, Ordering::Relaxed);
        *own
    }

    /// This node's memory when it was last measured.
    pub(crate) fn own(&self) -> (MemoryUse, MemoryState) {
        *lock(&self.own)
    }

    /// Records the state that a peer reports.
    pub(crate) fn record_peer_state(&self, node: NodeId, state: MemoryState) {
        lock(&self.others).insert(node, state);
    }

    /// The nodes that last reported too little memory for this kind of new state.
    fn low_memory_nodes(&self, growth: Growth) -> Vec<NodeId> {
        let limit = match growth {
            Growth::Catalogue => MemoryState::Short,
            Growth::Line => MemoryState::Spent,
        };
        let others = lock(&self.others);
        let reported = others.iter().map(|(node, state)| (*node, *state));
        reported.chain([(self.node, self.own().1)]).filter(|(_, state)| *state >= limit).map(|(node, _)| node).collect()
    }

    /// Finds a node with too little memory for the state that `command` would add to the group. `growth` is the kind of
    /// state that such commands usually add.
    pub(crate) fn blocking_node(
        &self,
        group: &Group,
        command: &[u8],
        growth: Growth,
        links: &PeerHealth,
    ) -> Option<NodeId> {
        if growth == Growth::Catalogue {
            // Venues are large, and many may arrive in the second between two measurements.
            self.measure();
        }
        let lacking = self.low_memory_nodes(growth);
        if lacking.is_empty() {
            return None;
        }
        let keeps = |node: &&NodeId| {
            let metrics = group.raft.metrics();
            metrics.borrow_watched().membership_config.membership().get_node(node).is_some()
        };
        let node = match growth {
            Growth::Catalogue => *lacking.iter().filter(keeps).find(|node| links.is_reachable(**node))?,
            Growth::Line => node_that_blocks_joins(&group.voters(), &lacking, |node| links.is_reachable(node))?,
        };
        group.state.growth(command).map(|_| node)
    }

    /// Whether this node is about to run out of memory. It then gives up its leaderships.
    pub(crate) fn is_spent(&self) -> bool {
        self.own().1 == MemoryState::Spent
    }
}

/// A reachable voter that lacks memory, if the group would have no majority without such voters.
fn node_that_blocks_joins(
    voters: &BTreeSet<NodeId>,
    lacking: &[NodeId],
    is_reachable: impl Fn(NodeId) -> bool,
) -> Option<NodeId> {
    let reachable = voters.iter().copied().filter(|node| is_reachable(*node));
    let (short, healthy): (Vec<NodeId>, Vec<NodeId>) = reachable.partition(|node| lacking.contains(node));
    if healthy.len() > voters.len() / 2 {
        return None;
    }
    short.first().copied()
}

/// The state for the measured usage.
fn classify_usage(measured: MemoryUse, before: MemoryState) -> MemoryState {
    let MemoryUse { used_bytes, limit_bytes } = measured;
    let reaches = |(state, percent): &&(MemoryState, u64)| {
        let percent = if before >= *state { percent - HYSTERESIS } else { *percent };
        limit_bytes > 0 && u128::from(used_bytes) * 100 >= u128::from(limit_bytes) * u128::from(percent)
    };
    THRESHOLDS.iter().find(reaches).map_or(MemoryState::Enough, |(state, _)| *state)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::AtomicU64;

    #[derive(Default)]
    struct FakeMeter(AtomicU64);

    impl MemoryMeter for FakeMeter {
        fn read(&self) -> MemoryUse {
            MemoryUse { used_bytes: self.0.load(Ordering::Relaxed), limit_bytes: 100 }
        }
    }

    #[test]
    fn memory_states_have_hysteresis() {
        use MemoryState::{Enough, Scarce, Short, Spent};
        let meter = Arc::new(FakeMeter::default());
        let watch = MemoryWatch::new(1, meter.clone(), Arc::default());
        for (percent, state) in [
            (69, Enough),
            (70, Scarce),
            (66, Scarce),
            (64, Enough),
            (69, Enough),
            (95, Spent),
            (86, Spent),
            (84, Short),
            (89, Short),
            (76, Short),
            (74, Scarce),
            (0, Enough),
            (250, Spent),
        ] {
            meter.0.store(percent, Ordering::Relaxed);
            assert_eq!(watch.measure().1, state, "{percent} %");
            assert_eq!(watch.is_low.load(Ordering::Relaxed), state != Enough, "{percent} %");
        }
        assert_eq!(
            classify_usage(MemoryUse { used_bytes: 1 << 40, limit_bytes: 0 }, Enough),
            Enough,
            "no limit is known"
        );
    }

    #[test]
    fn joins_are_refused_only_without_a_healthy_majority() {
        let blocking =
            |lacking: &[NodeId], dead: NodeId| node_that_blocks_joins(&[1, 2, 3].into(), lacking, |node| node != dead);
        assert_eq!(blocking(&[3], 0), None, "one node is short");
        assert_eq!(blocking(&[3], 3), None, "it has died");
        assert_eq!(blocking(&[3], 2), Some(3), "the quorum needs it");
        assert_eq!(blocking(&[2, 3], 0), Some(2));
        assert_eq!(blocking(&[4, 5, 6], 2), None, "the full nodes host other shards");
    }

    #[test]
    fn one_low_memory_node_blocks_growth() {
        let watch = MemoryWatch::new(1, Arc::new(FakeMeter::default()), Arc::default());
        watch.record_peer_state(2, MemoryState::Scarce);
        assert!(watch.low_memory_nodes(Growth::Catalogue).is_empty());
        watch.record_peer_state(3, MemoryState::Short);
        assert_eq!(watch.low_memory_nodes(Growth::Catalogue), [3]);
        assert!(watch.low_memory_nodes(Growth::Line).is_empty(), "waiting lines are restricted last");
        watch.record_peer_state(3, MemoryState::Spent);
        assert_eq!(watch.low_memory_nodes(Growth::Line), [3]);
    }
}
