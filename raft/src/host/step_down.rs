//! A node that cannot serve transfers its leaderships to nodes that can. The reasons are a full disk, a clock that is
//! too far off, a certificate that has expired or soon will, or memory that is about to run out.
//!
//! With a bad certificate it keeps leading the groups that no other node can take over: open connections continue to
//! work, and all certificates of a cluster may expire on the same day.

use crate::group::Groups;
use crate::host::memory_watch::MemoryWatch;
use crate::host::steps;
use crate::peers::Peers;
use crate::peers::clock_watch::ClockWatch;
use crate::seams::Clock;
use crate::types::NodeId;
use crate::wal::Wal;
use futures::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::tls::{runs_out, seconds_left};
use vestibule_engine::GroupId;
use vestibule_proto::v1;

/// How long to wait before another attempt to transfer the remaining leaderships.
const TRANSFER_RETRY_INTERVAL: Duration = Duration::from_millis(500);

/// How often the expiry of the certificate, and the memory, are checked.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// Whether a node with this status can serve the groups that it leads.
pub(crate) fn can_lead(report: &v1::StatusResponse) -> bool {
    !report.disk_full && !report.clock_is_wild && !report.certificate_seconds_left.is_some_and(runs_out)
}

/// Whether a node with this status is about to run out of memory. It can serve until then, so it leads if no other node can.
pub(crate) fn is_memory_spent(report: &v1::StatusResponse) -> bool {
    report.memory() == v1::MemoryState::Spent
}

/// The dependencies of the step-down task and the health monitor.
pub(crate) struct StepDown {
    pub(crate) wal: Wal,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) groups: Arc<Groups>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) memory: Arc<MemoryWatch>,
}

impl StepDown {
    /// Whether new connections to this node fail, or soon will.
    fn is_certificate_expiring(&self) -> bool {
        let terms = self.peers.connector().terms();
        terms.is_some_and(|terms| runs_out(seconds_left(terms.own, self.clock.now())))
    }

    pub(super) fn cannot_lead(&self) -> bool {
        *self.wal.watch_full().borrow() || self.clock_watch.skew_status().is_skewed || self.is_certificate_expiring()
    }

    async fn wait_for_expiry_or_low_memory(&self) {
        while !self.is_certificate_expiring() && !self.memory.is_spent() {
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }

    /// While this node cannot serve, transfers the leadership of every group to a voter that can, if there is one.
    pub(crate) async fn run(self: Arc<Self>) {
        let mut full = self.wal.watch_full();
        let mut verdict = self.clock_watch.subscribe();
        loop {
            // An error means that the log or the clock monitor was dropped, so the node has stopped.
            let gone = tokio::select! {
                full = full.wait_for(|full| *full) => full.is_err(),
                wild = verdict.wait_for(|verdict| verdict.is_skewed) => wild.is_err(),
                () = self.wait_for_expiry_or_low_memory() => false,
            };
            if gone {
                return;
            }
            if *full.borrow() {
                tracing::error!(
                    event = "disk_full",
                    "the disk is full: rejecting new commands and transferring leaderships"
                );
            }
            if self.is_certificate_expiring() {
                tracing::error!(
                    event = "own_certificate_expired",
                    "this node's certificate has expired, or is about to: leaderships are handed over"
                );
            }
            let mut stuck = BTreeSet::new();
            while self.cannot_lead() || self.memory.is_spent() {
                let left = transfer_leaderships(&self.groups, &self.peers, !self.cannot_lead()).await;
                // Log each group once.
                for (group, reason) in left.iter().filter(|(group, _)| !stuck.contains(group)) {
                    tracing::warn!(
                        event = "leader_transfer_failed",
                        %group,
                        reason,
                        "the leadership cannot be handed over"
                    );
                }
                stuck = left.into_iter().map(|(group, _)| group).collect();
                tokio::time::sleep(TRANSFER_RETRY_INTERVAL).await;
            }
            tracing::info!(event = "leadership_allowed", "this node may lead again");
        }
    }
}

/// Transfers each leadership to the healthy, caught-up voter with the longest log. Returns the groups whose transfer
/// failed, with the reason.
pub(crate) async fn transfer_all_leaderships(groups: &Groups, peers: &Arc<Peers>) -> Vec<(GroupId, String)> {
    transfer_leaderships(groups, peers, false).await
}

/// A node that leaves only for lack of memory `needs_memory` in its successors, or such nodes would pass leaderships around.
async fn transfer_leaderships(groups: &Groups, peers: &Arc<Peers>, needs_memory: bool) -> Vec<(GroupId, String)> {
    let led: Vec<_> = groups.all().into_iter().filter(|group| group.is_leader()).collect();
    // Read the groups' progress before querying peers, because the groups keep advancing while a query times out.
    let successors: Vec<_> =
        led.iter().map(|group| (group, group.state.progress().next_index, steps::successors(group))).collect();
    let candidates: BTreeSet<NodeId> = successors.iter().flat_map(|(_, _, successors)| successors).copied().collect();
    let asked = candidates.into_iter().map(|node| async move {
        let status = peers.status(node).await?;
        let applied = status.groups.iter().map(|status| (GroupId(status.group), status.applied_index)).collect();
        let lacks_memory = needs_memory && is_memory_spent(&status);
        (can_lead(&status) && !lacks_memory).then_some((node, applied))
    });
    let fit: BTreeMap<NodeId, BTreeMap<GroupId, u64>> = join_all(asked).await.into_iter().flatten().collect();
    let reports = peers.health.reports();
    let is_degraded = |node: &NodeId| reports.nodes.get(node).is_some_and(|report| report.is_degraded);
    let offers = successors.into_iter().map(|(group, next_index, successors)| {
        let can_serve = |successor: &NodeId| {
            let applied = fit.get(successor).and_then(|applied| applied.get(&group.id));
            applied.is_some_and(|applied| steps::is_caught_up(next_index, *applied))
        };
        let successor = successors.into_iter().filter(can_serve).min_by_key(is_degraded);
        async move {
            let Some(successor) = successor else {
                return Some((group.id, "no other voter can lead it".to_owned()));
            };
            tracing::info!(
                event = "leader_transfer_started",
                group = %group.id,
                to = successor,
                "handing the leadership over"
            );
            Some((group.id, steps::transfer(group, successor).await.err()?))
        }
    });
    join_all(offers).await.into_iter().flatten().collect()
}
