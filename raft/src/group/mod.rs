//! A group's replica on one node: its Raft instance, applied state, proposer and idle state (quiescence).

mod commit_notices;
pub(crate) mod contradiction;
pub(crate) mod election_backoff;
mod freshness;
pub(crate) mod leadership;
pub mod log_store;
pub mod network;
mod proposal;
mod proposer;
pub(crate) mod quiescence;
pub mod state_machine;

use crate::config::{Bounds, Timing};
pub(crate) use proposal::{Proposal, ProposalError, ProposalResult, SessionResults};

use crate::group::election_backoff::ElectionBackoff;
use crate::group::quiescence::{Quiescence, RaftView};
use crate::group::state_machine::MachineStore;
use crate::instruments::Instruments;
use crate::peers::clock_watch::ClockWatch;
use crate::peers::roster::Roster;
use crate::seams::Clock;
use crate::state::GroupState;
use crate::stop::{self, Stop};
use crate::types::{NodeId, TypeConfig};
use crate::wal::WalGroup;
use bytes::Bytes;
use freshness::{CatchUpTracker, LeaderContact};
use openraft::async_runtime::WatchReceiver;
use openraft::raft::AppendEntriesRequest;
use openraft::{Instant as _, Raft, RaftMetrics, ReadPolicy, ServerState};
use proposer::{BusyGroups, ProposerContext, run_proposer, run_ticker};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, RwLock};
use std::time::Duration;
use tokio::sync::{oneshot, watch};
use tokio::time::Instant;
use tonic::Status;
use vestibule_engine::GroupId;
use vestibule_proto::v1;
use vestibule_sync::proposal_queue::{Asker, ProposalQueue};

/// Resources shared by all groups of a node.
#[derive(Clone)]
pub(crate) struct Shared {
    pub(crate) node: NodeId,
    /// The bounds of each group's proposal queue.
    pub(crate) proposals: Bounds,
    pub(crate) timing: Timing,
    pub(crate) roster: Arc<Roster>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) instruments: Arc<Instruments>,
    pub(crate) busy_groups: BusyGroups,
    /// Ends the node, with the reason.
    pub(crate) fail: tokio::sync::watch::Sender<Option<String>>,
}

/// A group with a replica on this node.
pub(crate) struct Group {
    pub(crate) id: GroupId,
    pub(crate) node: NodeId,
    pub(crate) raft: Raft<TypeConfig, MachineStore>,
    pub(crate) state: Arc<GroupState>,
    roster: Arc<Roster>,
    pub(crate) log: WalGroup,
    proposals: Arc<ProposalQueue<Proposal>>,
    pub(crate) quiescence: Quiescence,
    pub(crate) timing: Timing,
    pub(crate) election_backoff: Arc<ElectionBackoff>,
    /// The last term in which this node resigned, or 0. openraft may be waiting for a hung disk, and never report that.
    resigned_term: AtomicU64,
    /// Whether this node has asked Raft to stop.
    is_shut_down: AtomicBool,
    timers: Mutex<TimerConditions>,
    leader_contact: LeaderContact,
    caught_up: Mutex<CatchUpTracker>,
    /// How many attempts of this node to form the group have started and were not refused.
    formation_attempts: AtomicUsize,
    removed: (watch::Sender<bool>, Stop),
}

/// The conditions that decide whether openraft's heartbeat timer and election timer run.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct TimerConditions {
    is_quiescent: bool,
    may_campaign: bool,
    /// Whether elections are left to clearly better voters.
    defers: bool,
}

/// The groups with a replica on this node.
#[derive(Default)]
pub(crate) struct Groups {
    groups: RwLock<BTreeMap<GroupId, Arc<Group>>>,
}

impl Groups {
    pub(crate) fn insert(&self, group: Arc<Group>) {
        self.groups.write().expect("no holder of this lock panics").insert(group.id, group);
    }

    pub(crate) fn remove(&self, id: GroupId) {
        self.groups.write().expect("no holder of this lock panics").remove(&id);
    }

    pub(crate) fn get(&self, id: GroupId) -> Result<Arc<Group>, Status> {
        let found = self.groups.read().expect("no holder of this lock panics").get(&id).cloned();
        found.ok_or_else(|| Status::unavailable(format!("this node does not host {id}")))
    }

    pub(crate) fn all(&self) -> Vec<Arc<Group>> {
        self.groups.read().expect("no holder of this lock panics").values().cloned().collect()
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        drop(self.proposals.close());
    }
}

impl Group {
    /// Starts a group's proposer and the task that proposes ticks (empty commands that advance log time).
    pub(crate) fn start(
        id: GroupId,
        raft: Raft<TypeConfig, MachineStore>,
        state: Arc<GroupState>,
        log: WalGroup,
        election_backoff: Arc<ElectionBackoff>,
        shared: &Shared,
    ) -> Arc<Self> {
        let proposals = Arc::new(ProposalQueue::new(shared.proposals));
        let queue = proposals.clone();
        let node = shared.node;
        let roster = shared.roster.clone();
        let quiescence = Quiescence::new(shared.timing);
        let received = LeaderContact::new();
        let removed = stop::channel();
        let forming = AtomicUsize::new(0);
        let group = Arc::new(Self {
            id,
            node,
            raft,
            state,
            roster,
            log,
            proposals,
            quiescence,
            timing: shared.timing,
            election_backoff,
            resigned_term: AtomicU64::new(0),
            is_shut_down: AtomicBool::new(false),
            timers: Mutex::default(),
            leader_contact: received,
            caught_up: Mutex::default(),
            formation_attempts: forming,
            removed,
        });
        let weak = Arc::downgrade(&group);
        let stamps = ProposerContext {
            clock: shared.clock.clone(),
            clock_watch: shared.clock_watch.clone(),
            instruments: shared.instruments.clone(),
            busy_groups: shared.busy_groups.clone(),
        };
        let proposer = run_proposer(weak.clone(), queue, stamps);
        let ticker = run_ticker(weak, shared.clock.clone());
        stop::supervise(shared.fail.clone(), format!("proposer of {id}"), Box::pin(proposer));
        stop::supervise(shared.fail.clone(), format!("ticker of {id}"), Box::pin(ticker));
        group
    }

    /// Queues a command from this node itself. The command is skipped if the receiver is dropped first.
    pub(crate) fn propose(&self, command: Bytes) -> Result<oneshot::Receiver<ProposalResult>, ProposalError> {
        if self.log.is_disk_full() {
            return Err(ProposalError::DiskFull);
        }
        let (proposal, result) = Proposal::of_node(command);
        self.propose_all(Asker::NODE, vec![proposal]);
        Ok(result)
    }

    /// Queues commands. If the queue is full, commands from the caller with the longest backlog are rejected, possibly
    /// ones that were already queued.
    pub(crate) fn propose_all(&self, asker: Asker, proposals: Vec<Proposal>) {
        let (rejected, why) = match self.log.is_disk_full() {
            true => (proposals, ProposalError::DiskFull),
            false => (self.proposals.push_all(asker, proposals), ProposalError::Overloaded),
        };
        rejected.into_iter().for_each(|proposal| proposal.finish(Err(why.clone())));
    }

    /// Records that this node is about to form the group. The log reflects the formation only after the first entry is
    /// on disk.
    pub(crate) fn begin_forming(&self) {
        self.formation_attempts.fetch_add(1, Ordering::SeqCst);
    }

    /// Records that forming the group was refused.
    pub(crate) fn abort_forming(&self) {
        self.formation_attempts.fetch_sub(1, Ordering::SeqCst);
    }

    /// Whether this node is forming the group, or has formed it since the replica started.
    pub(crate) fn is_forming(&self) -> bool {
        self.formation_attempts.load(Ordering::SeqCst) > 0
    }

    /// Whether the group was formed, according to its log here.
    pub(crate) fn is_formed(&self) -> bool {
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        metrics.last_log_index.is_some() || metrics.current_term > 0
    }

    /// Records contact with the group's leader. `committed` is the commit index, which the leader reports once an entry
    /// of its own term is committed.
    pub(crate) fn record_leader_contact(&self, committed: Option<u64>) {
        self.leader_contact.record();
        if let Some(committed) = committed {
            self.caught_up().record_committed(Instant::now(), committed + 1, self.state.progress().next_index);
        }
    }

    fn caught_up(&self) -> MutexGuard<'_, CatchUpTracker> {
        self.caught_up.lock().expect("no holder of this lock panics")
    }

    /// The leader, if confirmed within `span`. A follower needs recent contact with the leader, and a leader with a
    /// quorum. Raft itself keeps reporting an unreachable leader.
    pub(crate) fn confirmed_leader(&self, span: Duration) -> Option<NodeId> {
        let (leader, is_alone, acked) = {
            let metrics = self.raft.metrics();
            let metrics = metrics.borrow_watched();
            let is_alone = metrics.membership_config.membership().voter_ids().count() == 1;
            (self.leader_in(&metrics)?, is_alone, metrics.last_quorum_acked)
        };
        let is_there = if leader == self.node {
            is_alone
                || acked.is_some_and(|acked| acked.elapsed() < span)
                || self.quiescence.oldest_agreement_age(Instant::now()).is_some_and(|committed| committed < span)
        } else {
            self.leader_contact.is_within(span)
        };
        is_there.then_some(leader)
    }

    /// Whether there is a confirmed leader.
    pub(crate) fn has_leader(&self, span: Duration) -> bool {
        self.confirmed_leader(span).is_some()
    }

    /// Whether this replica had applied all known committed entries at some time within `span`. Stays true for a while
    /// during an election. False while the replica catches up, even with regular leader contact.
    fn is_current(&self, span: Duration) -> bool {
        let progress = self.state.progress();
        let was_caught_up = {
            let mut caught_up = self.caught_up();
            caught_up.record_applied(progress.next_index);
            caught_up.is_within(Instant::now(), span)
        };
        // A leader has everything once it has applied an entry of its own term.
        let is_current_leader =
            || self.is_leader() && self.raft.metrics().borrow_watched().current_term == progress.term;
        was_caught_up || is_current_leader() && self.has_leader(span)
    }

    /// Explains why this replica may lack entries committed more than `span` ago. `None` if the replica is current.
    pub(crate) fn staleness(&self, span: Duration) -> Option<String> {
        if self.is_current(span) {
            return None;
        }
        let committed = self.caught_up().awaited.map_or(0, |(len, _)| len);
        Some(match committed.saturating_sub(self.state.progress().next_index) {
            0 => format!("no leader of {} has reported within {span:?} what is committed", self.id),
            lag => format!("{} is catching up here: at least {lag} entries are not applied yet", self.id),
        })
    }

    /// Notifies watchers that this replica is removed. Watchers must not hold the group itself, which would keep it
    /// alive.
    pub(crate) fn announce_removal(&self) {
        self.removed.0.send_replace(true);
    }

    /// Stops Raft on purpose. openraft reports this and the death of its state machine's task in the same way.
    pub(crate) async fn shutdown(&self) -> Result<(), openraft::alias::JoinErrorOf<TypeConfig>> {
        self.is_shut_down.store(true, Ordering::SeqCst);
        self.raft.shutdown().await
    }

    pub(crate) fn is_shut_down(&self) -> bool {
        self.is_shut_down.load(Ordering::SeqCst)
    }

    /// Fails once this handle is stale. Another may then be using the same log.
    pub(crate) fn check_is_running(&self) -> Result<(), String> {
        if self.is_shut_down() { Err(format!("the replica of {} was stopped meanwhile", self.id)) } else { Ok(()) }
    }

    /// A signal that fires when the replica is removed.
    pub(crate) fn removed(&self) -> Stop {
        self.removed.1.clone()
    }

    /// The number of commands that wait for the proposer.
    pub(crate) fn queue_len(&self) -> usize {
        self.proposals.len()
    }

    /// The leader that this node knows, and its address.
    pub(crate) fn leader(&self) -> Option<(NodeId, String)> {
        let metrics = self.raft.metrics().borrow_watched().clone();
        let leader = self.leader_in(&metrics)?;
        let as_formed = || metrics.membership_config.membership().get_node(&leader).map(|node| node.addr.clone());
        let address = self.roster.address(leader).or_else(as_formed);
        Some((leader, address.unwrap_or_default()))
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.leader_in(&self.raft.metrics().borrow_watched()) == Some(self.node)
    }

    /// The leader in openraft's metrics, unless that is this node and it has resigned.
    pub(crate) fn leader_in(&self, metrics: &RaftMetrics<TypeConfig>) -> Option<NodeId> {
        let has_resigned = self.resigned_term.load(Ordering::Relaxed) == metrics.current_term;
        metrics.current_leader.filter(|leader| *leader != self.node || !has_resigned)
    }

    /// Stops leading at once, and asks `successor` to take over. If that request is lost, the voters hold an election,
    /// because the heartbeats have ended.
    pub(crate) fn resign(&self, successor: NodeId) {
        let term = self.raft_state().term;
        let raft = self.raft.clone();
        self.resigned_term.store(term, Ordering::Relaxed);
        self.quiescence.record_transfer(term);
        // An error means that the group has stopped.
        tokio::spawn(async move { raft.trigger().transfer_leader(successor).await });
    }

    pub(crate) fn voters(&self) -> BTreeSet<NodeId> {
        self.raft.metrics().borrow_watched().membership_config.membership().voter_ids().collect()
    }

    fn raft_state(&self) -> RaftView {
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let is_voter = || {
            let configs = metrics.membership_config.membership().get_joint_config();
            configs.iter().any(|voters| voters.contains(&self.node))
        };
        RaftView {
            vote: metrics.vote,
            term: metrics.current_term,
            leads: metrics.state == ServerState::Leader && is_voter(),
            last_index: metrics.last_log_index,
            applied: metrics.last_applied,
        }
    }

    /// This node's position in the order in which voters stand for election. The order differs between groups, so that
    /// one node does not win every election.
    fn election_rank(&self) -> u32 {
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let voters = metrics.membership_config.membership().voter_ids();
        let others: Vec<NodeId> = voters.filter(|voter| Some(*voter) != metrics.current_leader).collect();
        let place = others.iter().position(|voter| *voter == self.node).unwrap_or(others.len());
        u32::try_from((place + self.id.0 as usize) % others.len().max(1)).unwrap_or(u32::MAX)
    }

    /// If this node leads the group and the group is idle, calls `send` with each other member and its heartbeat. Records
    /// that their acknowledgements are pending.
    pub(crate) fn heartbeat(&self, now: Instant, mut send: impl FnMut(NodeId, v1::Beat)) {
        let view = self.raft_state();
        let Some(last_index) = self.quiescence.heartbeat(now, &view) else { return };
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let membership = metrics.membership_config.membership();
        let others = || membership.nodes().map(|(node, _)| *node).filter(|node| *node != self.node);
        self.quiescence.record_heartbeat_sent(now, others);
        others().for_each(|other| send(other, v1::Beat { group: self.id.0, term: view.term, last_index }));
    }

    /// Handles the heartbeat of node `from`, which leads the group in `term` with a log that ends at `last_index`.
    /// Returns whether this node agrees.
    pub(crate) fn receive_heartbeat(&self, now: Instant, from: NodeId, term: u64, last_index: u64) -> bool {
        let agrees = self.quiescence.receive(now, from, term, last_index, &self.raft_state());
        if agrees {
            self.record_leader_contact(Some(last_index));
        }
        agrees
    }

    /// Whether the group is quiescent on this node.
    pub(crate) fn is_quiescent(&self, now: Instant) -> bool {
        self.quiescence.may_stop_timer(now, &self.raft_state(), || self.election_rank())
    }

    /// Stops the group's own timers while the group is quiescent, and starts them again after that.
    pub(crate) fn update_timer(&self, now: Instant) {
        let is_quiescent = self.is_quiescent(now);
        self.change_timers(|timers| timers.is_quiescent = is_quiescent);
    }

    /// Allows or forbids this replica to start elections. A new replica starts none.
    pub(crate) fn set_may_campaign(&self, may_campaign: bool) {
        self.change_timers(|timers| timers.may_campaign = may_campaign);
    }

    /// Leaves elections to the other voters, or takes part again.
    pub(crate) fn set_defers(&self, defers: bool) {
        self.change_timers(|timers| timers.defers = defers);
    }

    fn change_timers(&self, change: impl FnOnce(&mut TimerConditions)) {
        let mut timers = self.timers.lock().expect("no holder of this lock panics");
        let before = *timers;
        change(&mut timers);
        // Skip redundant calls, because each one wakes an openraft task.
        if *timers != before {
            self.raft.runtime_config().tick(!timers.is_quiescent);
            self.raft.runtime_config().elect(timers.may_campaign && !timers.defers && !timers.is_quiescent);
        }
    }

    /// The vote that this replica has stored.
    pub(crate) fn vote(&self) -> crate::types::Vote {
        self.raft.metrics().borrow_watched().vote
    }

    /// Renews openraft's leader lease, which got no heartbeats while the group was quiescent. Call this before openraft
    /// handles another node's vote request.
    pub(crate) async fn renew_lease(&self) {
        let view = self.raft_state();
        if self.quiescence.has_recent_heartbeat(Instant::now(), &view) {
            let heartbeat = AppendEntriesRequest {
                vote: view.vote,
                prev_log_id: view.applied,
                entries: Vec::new(),
                leader_commit: None,
            };
            // If this fails, the vote may be granted, which is safe.
            let _ = tokio::time::timeout(self.timing.heartbeat, self.raft.append_entries(heartbeat)).await;
        } else if self.quiescence.oldest_agreement_age(Instant::now()).is_some() {
            let _ =
                tokio::time::timeout(self.timing.heartbeat, self.raft.ensure_linearizable(ReadPolicy::ReadIndex)).await;
        }
    }
}
