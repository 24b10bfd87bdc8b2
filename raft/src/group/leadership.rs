//! Watches whether this node leads a group.

use super::Group;
use crate::types::{NodeId, TypeConfig};
use openraft::alias::WatchReceiverOf;
use openraft::async_runtime::WatchReceiver;
use openraft::metrics::RaftServerMetrics;
use openraft::raft::VoteProgress;

/// A watch that does not keep its group alive.
pub(crate) struct LeadershipWatch {
    node: NodeId,
    metrics: WatchReceiverOf<TypeConfig, RaftServerMetrics<TypeConfig>>,
    votes: VoteProgress<TypeConfig>,
}

impl LeadershipWatch {
    pub(crate) fn new(group: &Group) -> Self {
        Self { node: group.node, metrics: group.raft.server_metrics(), votes: group.raft.watch_vote_progress() }
    }

    pub(crate) fn is_leader(&mut self) -> bool {
        WatchReceiver::borrow_and_update(&mut self.metrics).current_leader == Some(self.node)
    }

    /// Waits until [`Self::is_leader`] no longer returns `was_leader`. Returns `None` if the group has stopped.
    pub(crate) async fn changed_from(&mut self, was_leader: bool) -> Option<()> {
        while self.is_leader() == was_leader {
            // A follower's metrics change with every append. It cannot lead before it has voted for itself.
            if was_leader || self.votes.get().is_some_and(|vote| vote.leader_id.node_id == self.node) {
                WatchReceiver::changed(&mut self.metrics).await.ok()?;
            } else {
                self.votes.changed().await.ok()?;
            }
        }
        Some(())
    }
}
