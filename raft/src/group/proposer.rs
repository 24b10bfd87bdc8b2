//! A group's proposer: batches all commands that arrive during earlier writes into the next log entry.

use crate::group::leadership::LeadershipWatch;
use crate::group::proposal::{Proposal, ProposalError, ProposalResult};
use crate::group::{Group, MachineStore};
use crate::instruments::Instruments;
use crate::peers::clock_watch::ClockWatch;
use crate::peers::roster::Roster;
use crate::seams::Clock;
use crate::state::machine;
use crate::types::{Batch, TypeConfig};
use bytes::Bytes;
use futures::{FutureExt, StreamExt};
use openraft::errors::{ClientWriteError, ForwardReason, RaftError};
use openraft::{Raft, ReadPolicy};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::time::Instant;
use vestibule_sync::proposal_queue::ProposalQueue;

/// How long an entry may take to be applied. A leader that has lost its majority must not block its proposer forever.
const WRITE_TIMEOUT: Duration = Duration::from_secs(30);
/// How long to wait for a tick (an empty command that advances log time) to be applied before proposing the next.
const TICK_TIMEOUT: Duration = Duration::from_secs(5);
/// How many entries of a group may be in progress at once. More would make entries smaller, not faster.
const IN_FLIGHT_MAX: usize = 2;
/// An entry with at least this many commands marks its group as busy.
const BUSY_BATCH_MIN: usize = 16;
/// How long a busy group waits for its entry before proposing the next. A slower entry is not CPU-bound.
const BUSY_WAIT_MAX: Duration = Duration::from_millis(50);
/// The longest pause by which a busy group yields to other busy groups.
const BUSY_PAUSE_MAX: Duration = Duration::from_millis(10);
/// The shortest time between two ticks.
const TICK_INTERVAL_MIN: Duration = Duration::from_millis(5);
/// How long to wait after a refused tick. The reason, such as a wrong clock, a full disk or a full queue, usually lasts
/// longer.
const TICK_REFUSED_PAUSE: Duration = Duration::from_millis(250);

/// The proposer's dependencies. They exclude the group, which a reference cycle would keep alive.
pub(super) struct ProposerContext {
    pub(super) clock: Arc<dyn Clock>,
    pub(super) clock_watch: Arc<ClockWatch>,
    pub(super) instruments: Arc<Instruments>,
    pub(super) busy_groups: BusyGroups,
}

/// Counts and paces a node's busy groups. An entry costs as much as about fifty commands, so fewer, larger entries are
/// faster under load: one in flight per busy group, and on average one for the whole node.
#[derive(Clone, Default)]
pub(crate) struct BusyGroups(Arc<AtomicU32>);

impl BusyGroups {
    /// Waits for a busy group's entry, then pauses equally long for each other busy group unless `is_urgent`. No group
    /// waits for another group's entry, which may never complete.
    async fn pace_entry(&self, entry: impl Future<Output = ()>, is_urgent: impl FnOnce() -> bool) {
        let begun = Instant::now();
        self.0.fetch_add(1, Ordering::Relaxed);
        let has_ended = tokio::time::timeout(BUSY_WAIT_MAX, entry).await.is_ok();
        let others = self.0.load(Ordering::Relaxed).saturating_sub(1);
        if has_ended && others > 0 && !is_urgent() {
            tokio::time::sleep(begun.elapsed().saturating_mul(others).min(BUSY_PAUSE_MAX)).await;
        }
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Proposes entries in a loop, each with the commands queued since the previous entry. Running in a single task ensures
/// that entries reach Raft in queue order.
pub(super) async fn run_proposer(
    group: std::sync::Weak<Group>,
    queue: Arc<ProposalQueue<Proposal>>,
    stamps: ProposerContext,
) {
    let group = &group;
    let queue = &queue;
    let stamps = &stamps;
    let entries = futures::stream::unfold(None, move |crowd: Option<oneshot::Receiver<()>>| async move {
        if let Some(ended) = crowd {
            stamps.busy_groups.pace_entry(ended.map(drop), || queue.has_full_batch()).await;
        }
        let proposals = queue.next_batch().await?;
        let (raft, roster) = group.upgrade().map(|group| (group.raft.clone(), group.roster.clone()))?;
        let is_crowd = proposals.len() >= BUSY_BATCH_MIN && !queue.has_full_batch();
        let (end, ended) = oneshot::channel();
        let entry = async move {
            propose_entry(&raft, &roster, proposals, stamps).await;
            drop(end);
        };
        Some((entry, is_crowd.then_some(ended)))
    });
    entries.for_each_concurrent(IN_FLIGHT_MAX, std::convert::identity).await;
}

async fn propose_entry(
    raft: &Raft<TypeConfig, MachineStore>,
    roster: &Roster,
    proposals: Vec<Proposal>,
    stamps: &ProposerContext,
) {
    let now = match stamps.clock_watch.log_timestamp(&*stamps.clock) {
        Ok(now) => now,
        Err(why) => return reject_proposals(proposals, &ProposalError::UntrustedClock(why)),
    };
    let commands: Vec<Bytes> = proposals.iter().map(|proposal| proposal.command.clone()).collect();
    stamps.instruments.batch_commands.observe(commands.len() as u64);
    match tokio::time::timeout(WRITE_TIMEOUT, write(raft, Batch::new(now, &commands))).await {
        Ok(written) => send_replies(proposals, written, roster),
        Err(_) => reject_proposals(proposals, &ProposalError::Unknown("the entry was not applied in time".to_owned())),
    }
}

type WriteResult =
    Result<openraft::raft::ClientWriteResponse<TypeConfig>, RaftError<TypeConfig, ClientWriteError<TypeConfig>>>;

/// Writes an entry. If the leader's lease has expired, as in a quiescent group, confirms its leadership first.
async fn write(raft: &Raft<TypeConfig, MachineStore>, batch: Batch) -> WriteResult {
    let written = raft.client_write(batch.clone()).await;
    match &written {
        Err(RaftError::APIError(ClientWriteError::ForwardToLeader(forward)))
            if forward.reason == ForwardReason::LeaseExpired =>
        {
            match raft.ensure_linearizable(ReadPolicy::ReadIndex).await {
                Ok(_) => raft.client_write(batch).await,
                Err(_) => written,
            }
        }
        _ => written,
    }
}

fn send_replies(proposals: Vec<Proposal>, written: WriteResult, roster: &Roster) {
    match written {
        Ok(response) => {
            for (proposal, reply) in proposals.into_iter().zip(response.data.0) {
                proposal.finish(Ok((reply, response.log_id)));
            }
        }
        Err(error) => {
            let why = match error {
                RaftError::APIError(ClientWriteError::ForwardToLeader(forward)) => {
                    let leader = forward.leader_id;
                    let address = leader.and_then(|leader| roster.address(leader));
                    let address = address.or_else(|| forward.leader_node.map(|node| node.addr));
                    ProposalError::NotLeader(leader.zip(address))
                }
                other => ProposalError::Unknown(other.to_string()),
            };
            reject_proposals(proposals, &why);
        }
    }
}

fn reject_proposals(proposals: Vec<Proposal>, why: &ProposalError) {
    for proposal in proposals {
        proposal.finish(Err(why.clone()));
    }
}

/// Proposes a tick whenever something expires in a group that this node leads.
pub(super) async fn run_ticker(group: std::sync::Weak<Group>, clock: Arc<dyn Clock>) {
    let Some(strong) = group.upgrade() else { return };
    let mut earlier_deadline = strong.state.watch_earlier_deadline();
    let mut leadership = LeadershipWatch::new(&strong);
    drop(strong);
    loop {
        let Some(strong) = group.upgrade() else { return };
        earlier_deadline.mark_unchanged();
        let due = strong.state.await_next_due();
        let is_leader = leadership.is_leader();
        let wait = due.filter(|_| is_leader).map(|due| Duration::from_millis((due - clock.now()).0));
        let arrived = async {
            match wait {
                Some(wait) => tokio::time::sleep(wait).await,
                None => std::future::pending().await,
            }
        };
        let id = strong.id;
        drop(strong);
        tokio::select! {
            changed = tokio::sync::watch::Receiver::changed(&mut earlier_deadline), if is_leader => {
                if changed.is_err() {
                    return;
                }
            }
            changed = leadership.changed_from(is_leader) => if changed.is_none() { return },
            () = arrived => {
                let Some(strong) = group.upgrade() else { return };
                // Nothing wakes this task when the awaited deadline is met or withdrawn.
                if strong.state.progress().next_due != due {
                    continue;
                }
                let proposed = strong.propose(machine::tick(id));
                drop(strong);
                wait_after_tick(proposed).await;
            }
        }
    }
}

/// Waits until another tick may be proposed. A failed tick is harmless, because the next round detects deadlines that
/// are still due.
async fn wait_after_tick(proposed: Result<oneshot::Receiver<ProposalResult>, ProposalError>) {
    let pause = match proposed {
        Ok(answered) => match tokio::time::timeout(TICK_TIMEOUT, answered).await {
            Ok(Ok(Ok(_))) | Err(_) => TICK_INTERVAL_MIN,
            Ok(Ok(Err(_)) | Err(_)) => TICK_REFUSED_PAUSE,
        },
        Err(_) => TICK_REFUSED_PAUSE,
    };
    tokio::time::sleep(pause).await;
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::tests::start_single_node_with;
    use crate::peers::clock_watch::ClockError;
    use crate::types::to_log_id;
    use crate::wal::LogPosition;
    use vestibule_engine::{GroupId, Outcome, Reply};

    async fn wait_after(proposed: Result<ProposalResult, ProposalError>) -> Duration {
        let begun = Instant::now();
        wait_after_tick(proposed.map(|answer| {
            let (sender, answered) = oneshot::channel();
            sender.send(answer).expect("the receiver is alive");
            answered
        }))
        .await;
        begun.elapsed()
    }

    #[tokio::test(start_paused = true)]
    async fn busy_group_yields_to_others_without_blocking_on_them() {
        let busy_groups = BusyGroups::default();
        let millis = async |entry: u64, is_urgent: bool| {
            let begun = Instant::now();
            busy_groups.pace_entry(tokio::time::sleep(Duration::from_millis(entry)), || is_urgent).await;
            begun.elapsed().as_millis()
        };
        assert_eq!(millis(3, false).await, 3);
        let beside = async { [millis(3, false).await, millis(20, false).await, millis(3, true).await] };
        let (without_majority, beside) = tokio::join!(millis(30_000, false), beside);
        assert_eq!((without_majority, beside), (50, [6, 30, 3]));
        assert_eq!(millis(3, false).await, 3);
    }

    #[tokio::test(start_paused = true)]
    async fn a_tick_that_is_refused_is_not_proposed_again_at_once() {
        let applied = Reply { result: Ok(Outcome::Done), replayed: false };
        let at = to_log_id(LogPosition { term: 1, node: 1, index: 1 });
        assert!(
            wait_after(Ok(Ok((applied, at)))).await < TICK_INTERVAL_MIN * 2,
            "the next due proposal is not delayed"
        );
        let refusals = [
            ProposalError::UntrustedClock(ClockError::Skewed),
            ProposalError::DiskFull,
            ProposalError::Overloaded,
            ProposalError::NotLeader(None),
        ];
        for why in refusals {
            assert!(wait_after(Ok(Err(why.clone()))).await >= TICK_REFUSED_PAUSE, "{why:?}");
            assert!(wait_after(Err(why.clone())).await >= TICK_REFUSED_PAUSE, "{why:?}");
        }
    }
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_leader_whose_disk_is_full_proposes_no_ticks() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        // No disk has this much space, so it counts as full.
        let (node, _data) = start_single_node_with(directory.path(), |config| config.wal.ballast_len = 1 << 60).await;
        let mut full = node.replicas.wal.watch_full();
        let is_full = full.wait_for(|is_full| *is_full);
        tokio::time::timeout(Duration::from_secs(60), is_full)
            .await
            .expect("the full disk is detected")
            .expect("the log is open");
        let group = node.replicas.groups.get(GroupId::DIRECTORY).expect("every node hosts the directory");
        assert_eq!(group.propose(machine::tick(group.id)).err(), Some(ProposalError::DiskFull));
        drop(group);
        assert!(node.shutdown().await.is_ok());
    }
}
