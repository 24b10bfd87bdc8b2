//! Election safety after a torn log tail. The truncated frame may have held a vote or acknowledged entries. Until the
//! node has recovered them, a group is *unsettled*: the node neither votes nor stands for election in it.
//!
//! ```text
//!   unsettled ── applies everything that a leader had committed when it first called ─────▶ caught up
//!      │                                                                                        ▲
//!      └── all other voters have reported their votes and the ends of their logs ──▶ asked ─────┘
//! ```
//!
//! The second path is for groups that are leaderless because a power failure tore the logs of a majority at once. A
//! candidate that got this node's vote had first persisted its own vote, and a leader has every entry that this node
//! acknowledged. So querying *all* other voters reveals both. This node then adopts the highest reported vote, so that
//! it cannot vote differently in that term. It votes only for logs that reach as far as the longest one reported, and
//! stands only if its own does.
//!
//! The torn-tail marker ([`crate::wal`]) is removed once the node has caught up in all groups. If a voter is
//! permanently gone and there is no leader, an operator must intervene (`vestibule ctl accept-data`).

use crate::group::Group;
use crate::group::Groups;
use crate::host::desired_placement::read_desired_placement;
use crate::host::transitions::Transitions;
use crate::peers::Peers;
use crate::types::{LogId, NodeId, TypeConfig, Vote, to_log_id, to_vote};
use crate::wal::Wal;
use futures::future::join_all;
use openraft::async_runtime::WatchReceiver;
use openraft::raft::{AppendEntriesRequest, VoteRequest, VoteResponse};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::placement::first_voters;
use vestibule_engine::GroupId;

/// How often recovery progress is checked.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// How long this node's Raft may take to save a vote.
const VOTE_TIMEOUT: Duration = Duration::from_secs(5);
/// After this time the nodes that have not answered are logged.
const UNREACHABLE_LOG_DELAY: Duration = Duration::from_secs(10);

/// The groups in which this node may have lost a vote or entries.
pub(crate) struct VoteRecovery {
    wal: Wal,
    recoveries: Mutex<BTreeMap<GroupId, GroupRecovery>>,
}

/// The recovery progress of one group.
#[derive(Debug, Default)]
struct GroupRecovery {
    is_caught_up: bool,
    /// The entry to catch up to. The first leader to contact this node since startup had either committed it or assumed
    /// that this node had it.
    target_log_id: Option<LogId>,
    /// The answers of the other voters.
    answers: BTreeMap<NodeId, VoteResponse<TypeConfig>>,
    /// The end of the longest log among all other voters, once all have answered.
    longest_log_end: Option<Option<LogId>>,
}

impl VoteRecovery {
    /// Creates the recovery state for a node's log.
    pub(crate) fn new(wal: Wal) -> Self {
        Self { wal, recoveries: Mutex::default() }
    }

    fn recoveries(&self) -> MutexGuard<'_, BTreeMap<GroupId, GroupRecovery>> {
        self.recoveries.lock().expect("no holder of this lock panics")
    }

    /// Whether any group is still recovering.
    pub(crate) fn is_recovering(&self) -> bool {
        self.wal.has_torn_tail()
    }

    /// Whether this node may vote for a candidate whose log ends at `last`. Pass the node's own last entry to check
    /// whether it may stand.
    pub(crate) fn may_vote(&self, group: GroupId, last: Option<LogId>) -> bool {
        let reaches =
            |case: &GroupRecovery| case.is_caught_up || case.longest_log_end.is_some_and(|farthest| last >= farthest);
        !self.is_recovering() || self.recoveries().get(&group).is_some_and(reaches)
    }

    /// Whether this node may stand for election in a group.
    pub(crate) fn may_campaign(&self, group: &Group) -> bool {
        self.may_vote(group.id, group.log.last().map(to_log_id))
    }

    /// Records the entry that a leader has committed in its own term.
    pub(crate) fn record_append(&self, group: &Group, request: &AppendEntriesRequest<TypeConfig>) {
        if !self.is_recovering() || group.log.vote().is_some_and(|known| request.vote < to_vote(known)) {
            return;
        }
        if let Some(agreed) = request.leader_commit.filter(|agreed| agreed.leader_id == *request.vote.leader_id()) {
            let received = request.prev_log_id.max(Some(agreed));
            let mut cases = self.recoveries();
            let case = cases.entry(group.id).or_default();
            case.target_log_id = case.target_log_id.or(received);
        }
    }

    /// Records that this node has the same log as the group's leader, all of it committed.
    pub(crate) fn mark_caught_up(&self, group: GroupId) {
        if self.is_recovering() {
            self.recoveries().entry(group).or_default().is_caught_up = true;
        }
    }
}

/// Builds a response that denies a vote request.
pub(crate) fn deny_vote(group: &Group) -> VoteResponse<TypeConfig> {
    let vote = group.vote();
    VoteResponse { vote, vote_granted: false, last_log_id: group.log.last().map(to_log_id) }
}

/// The dependencies of the recovery task.
pub(crate) struct RecoveryContext {
    pub(crate) node: NodeId,
    /// The cluster's founding nodes, according to this node's configuration.
    pub(crate) founders: BTreeSet<NodeId>,
    pub(crate) vote_recovery: Arc<VoteRecovery>,
    pub(crate) groups: Arc<Groups>,
    pub(crate) transitions: Arc<Transitions>,
    pub(crate) peers: Arc<Peers>,
}

/// Runs until all groups have recovered.
pub(crate) async fn run_recovery(context: RecoveryContext) {
    if !context.vote_recovery.is_recovering() {
        return;
    }
    tracing::warn!(
        event = "voting_suspended",
        node = context.node,
        "the log tail was truncated: this node stays out of each group's elections until it has caught up \
         with a leader, or all other voters have responded"
    );
    poll_until_recovered(&context).await;
    tracing::info!(
        event = "voting_resumed",
        node = context.node,
        "this node has caught up in all its groups, and takes part in elections"
    );
}

async fn poll_until_recovered(context: &RecoveryContext) {
    let mut complain_at = Instant::now() + UNREACHABLE_LOG_DELAY;
    loop {
        let groups = context.groups.all();
        let silent = join_all(groups.iter().map(|group| poll_group(context, group))).await;
        let silent: BTreeSet<NodeId> = silent.into_iter().flatten().collect();
        if silent.is_empty() && is_complete(context) {
            break;
        }
        if Instant::now() >= complain_at && !silent.is_empty() {
            complain_at = Instant::now() + 30 * UNREACHABLE_LOG_DELAY;
            tracing::error!(
                event = "vote_recovery_blocked",
                node = context.node,
                silent = silent.iter().map(NodeId::to_string).collect::<Vec<_>>().join(","),
                "this node's log tail was truncated, and these nodes are unreachable: leaderless groups may have \
                 to wait for them. Start them; if one is permanently lost, stop this node and run \
                 `vestibule ctl accept-data` on its directory"
            );
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    context.vote_recovery.wal.mark_recovered();
    // Enable elections twice, because a group may have started during the first pass.
    for _ in 0..2 {
        context.groups.all().iter().for_each(|group| group.set_may_campaign(true));
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Whether all groups that are placed here have started and caught up.
fn is_complete(context: &RecoveryContext) -> bool {
    let Ok(directory) = context.groups.get(GroupId::DIRECTORY) else { return false };
    let desired = read_desired_placement(&directory.state);
    let wanted = desired.placements.keys().copied().filter(|group| desired.is_placed_on(*group, context.node));
    let here = context.groups.all().into_iter().map(|group| group.id);
    let cases = context.vote_recovery.recoveries();
    let is_caught_up = |group: GroupId| cases.get(&group).is_some_and(|case| case.is_caught_up);
    !context.transitions.is_busy() && wanted.chain(here).all(is_caught_up)
}

/// Checks whether a group has recovered, and queries the voters that have not responded yet. Returns the voters whose
/// response is still missing.
async fn poll_group(context: &RecoveryContext, group: &Group) -> BTreeSet<NodeId> {
    let applied = group.state.applied().0;
    let vote = group.vote();
    let leads = group.is_leader() && applied.is_some_and(|applied| applied.leader_id == *vote.leader_id());
    let (is_caught_up, farthest) = {
        let mut cases = context.vote_recovery.recoveries();
        let case = cases.entry(group.id).or_default();
        case.is_caught_up |= leads || case.target_log_id.is_some() && applied >= case.target_log_id;
        (case.is_caught_up, case.longest_log_end)
    };
    group.set_may_campaign(context.vote_recovery.may_campaign(group));
    if is_caught_up || farthest.is_some() {
        return BTreeSet::new();
    }
    let Some(others) = other_voters(context, group) else { return BTreeSet::new() };
    let known: BTreeSet<NodeId> =
        context.vote_recovery.recoveries().entry(group.id).or_default().answers.keys().copied().collect();
    let question = VoteRequest { vote, last_log_id: group.log.last().map(to_log_id), leadership_transfer_from: None };
    let request =
        async |node: NodeId| Some((node, context.peers.query_vote_and_log_end(group.id, node, &question).await?));
    let asked = others.difference(&known).map(|node| request(*node));
    let answers = join_all(asked).await.into_iter().flatten();
    let answers = {
        let mut cases = context.vote_recovery.recoveries();
        let case = cases.entry(group.id).or_default();
        case.answers.extend(answers);
        case.answers.clone()
    };
    let silent: BTreeSet<NodeId> = others.into_iter().filter(|node| !answers.contains_key(node)).collect();
    if silent.is_empty() && adopt_highest_vote(group, answers.values()).await {
        let farthest = answers.values().filter_map(|answer| answer.last_log_id).max();
        context.vote_recovery.recoveries().entry(group.id).or_default().longest_log_end = Some(farthest);
    }
    silent
}

/// The other voters of a group; `None` while they are not known.
fn other_voters(context: &RecoveryContext, group: &Group) -> Option<BTreeSet<NodeId>> {
    let metrics = group.raft.metrics().borrow_watched().clone();
    let mut voters: BTreeSet<NodeId> = metrics.membership_config.membership().voter_ids().collect();
    if voters.is_empty() {
        // The group was still being formed, so its log does not list the voters yet.
        voters = match group.id {
            GroupId::DIRECTORY => first_voters(group.id, &context.founders),
            id => {
                let directory = context.groups.get(GroupId::DIRECTORY).ok()?;
                let desired = read_desired_placement(&directory.state);
                desired.placements.get(&id)?.voters.iter().map(|voter| voter.0).collect()
            }
        };
    }
    let are_known = !voters.is_empty();
    voters.remove(&group.node);
    are_known.then_some(voters)
}

/// Makes the local Raft instance grant the highest of these votes. Returns whether the vote was persisted.
async fn adopt_highest_vote(group: &Group, answers: impl Iterator<Item = &VoteResponse<TypeConfig>>) -> bool {
    let highest = answers.map(|answer| answer.vote).reduce(|one, other| if other > one { other } else { one });
    let Some(highest) = highest else { return true };
    // An uncommitted vote is enough: its candidate is still accepted as leader.
    let vote = Vote::new(highest.leader_id().term, highest.leader_id().node_id);
    let last_log_id = group.log.last().map(to_log_id);
    // As a leadership transfer, the request overrides the lease of the current leader.
    let granted = group.raft.vote(VoteRequest { vote, last_log_id, leadership_transfer_from: Some(group.vote()) });
    matches!(tokio::time::timeout(VOTE_TIMEOUT, granted).await, Ok(Ok(answer)) if answer.vote >= vote)
}
