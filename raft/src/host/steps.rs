//! Group changes that the controller or an operator can request from a node.
//!
//! Every step is safe, regardless of its sender or delay. A membership change names the expected membership, and
//! openraft rejects it if there is a newer one. Forming a group names the expected placement, and is rejected if the
//! directory has another. Only a leader can transfer its leadership. [`crate::controller`] covers a stale local
//! directory: a group is formed only on its first placement, or once all nodes have applied the new one.

use crate::group::Group;
use crate::host::desired_placement::{read_desired_placement, read_group_plan};
use crate::host::quorum_recovery::{continue_alone, form_after_vote, is_last_replica};
use crate::host::replicas::Replicas;
use crate::peers::Peers;
use crate::peers::convert;
use crate::types::{LogId, NodeId, TypeConfig};
use openraft::async_runtime::WatchReceiver;
use openraft::impls::BasicNode;
use openraft::raft::Precondition;
use openraft::{ChangeMembers, Instant as _, ReadPolicy};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::GroupId;
use vestibule_proto::v1;
use vestibule_proto::v1::change_group_request::Step;

/// How many entries a member may be behind and still become a voter or the leader.
pub(crate) const LAG_MAX: u64 = 200;
/// How long a transfer waits for the successor to respond and catch up. In a quiescent group, a response takes one
/// heartbeat.
const READY_TIMEOUT: Duration = Duration::from_secs(1);
/// The polling interval while waiting for the successor.
const READY_INTERVAL: Duration = Duration::from_millis(20);
/// How long a transfer may take until this node knows the new leader.
const TRANSFER_TIMEOUT: Duration = Duration::from_secs(3);

/// Forms a group for a placement. Refused if the directory here has another placement.
async fn form_group(
    replicas: &Replicas,
    group: &Arc<Group>,
    placement: u64,
    voters: BTreeMap<NodeId, BasicNode>,
) -> Result<(), String> {
    let directory = replicas.groups.get(GroupId::DIRECTORY).map_err(|status| status.message().to_owned())?;
    let placed =
        read_desired_placement(&directory.state).placements.get(&group.id).map_or(0, |placement| placement.version);
    if placed != placement {
        let id = group.id;
        return Err(format!("cannot form {id} for placement {placement}: this node's metadata has placement {placed}"));
    }
    if !replicas.vote_recovery.may_campaign(group) {
        return Err(format!("this node's log tail was truncated: {} may have been formed in the lost part", group.id));
    }
    let has_only_voted = group.is_formed() && group.log.last().is_none();
    if has_only_voted && voters.contains_key(&group.node) && group.id.0 > read_group_plan(&directory.state).count {
        // Use a separate task, so that the restart completes even if the caller disconnects.
        let formed = tokio::spawn(form_after_vote(replicas.clone(), group.clone(), voters));
        return formed.await.map_err(|error| error.to_string())?;
    }
    group.raft.initialize(voters).await.map_err(|error| error.to_string())
}

/// Executes a step. `Err` holds the reason for rejecting it.
pub(crate) async fn execute(replicas: &Replicas, id: GroupId, step: Step) -> Result<(), String> {
    let find = || replicas.groups.get(id).map_err(|status| status.message().to_owned());
    match step {
        Step::Form(form) => {
            let voters: BTreeMap<NodeId, BasicNode> =
                form.voters.into_iter().map(|(node, address)| (node, BasicNode::new(address))).collect();
            let group = find()?;
            if is_last_replica(replicas, &group) {
                // Use a separate task, so that the restart completes even if the caller disconnects.
                return tokio::spawn(continue_alone(replicas.clone(), group))
                    .await
                    .map_err(|error| error.to_string())?;
            }
            // Set this before checking the placement: if the controller sees that this node has a newer placement, it
            // must also see that the node may have formed the group.
            group.begin_forming();
            let formed = form_group(replicas, &group, form.placement, voters).await;
            if formed.is_err() {
                group.abort_forming();
            }
            formed
        }
        Step::AddLearner(request) => {
            let node = BTreeMap::from([(request.node, BasicNode::new(request.address))]);
            change_membership(&*find()?, ChangeMembers::AddNodes(node), true, parse_expected_membership(request.seen)?)
                .await
        }
        Step::SetVoters(request) => {
            let voters: BTreeSet<NodeId> = request.voters.into_iter().collect();
            let members = match voters.is_empty() {
                true => ChangeMembers::AddVoterIds(voters),
                false => ChangeMembers::ReplaceAllVoters(voters),
            };
            change_membership(&*find()?, members, request.retain, parse_expected_membership(request.seen)?).await
        }
        Step::RemoveLearner(request) => {
            change_membership(
                &*find()?,
                ChangeMembers::RemoveNodes(BTreeSet::from([request.node])),
                true,
                parse_expected_membership(request.seen)?,
            )
            .await
        }
        Step::TransferTo(node) => transfer_if_ready(&replicas.peers, &*find()?, node).await,
        Step::Drop(request) => {
            let replicas = replicas.clone();
            let seen = parse_expected_membership(request.seen)?;
            // Use a separate task, so that the removal completes even if the caller disconnects.
            let removed =
                tokio::spawn(async move { replicas.remove_replica(id, seen, request.directory_applied).await });
            removed.await.unwrap_or_else(|error| Err(error.to_string()))
        }
    }
}

fn parse_expected_membership(membership: Option<v1::LogId>) -> Result<LogId, String> {
    let membership = membership.ok_or("the step has no expected membership")?;
    convert::log_id_from_proto(membership).map_err(|status| status.message().to_owned())
}

/// Confirms this node's leadership with the other voters. A leader may not write after its lease has expired, as
/// happens in a quiescent group.
async fn confirm_leadership(group: &Group) -> Result<(), String> {
    let confirmed = group.raft.ensure_linearizable(ReadPolicy::ReadIndex).await;
    confirmed.map(drop).map_err(|error| error.to_string())
}

async fn change_membership(
    group: &Group,
    members: ChangeMembers<NodeId, BasicNode>,
    retain: bool,
    seen: LogId,
) -> Result<(), String> {
    confirm_leadership(group).await?;
    // A leader that was removed continues until its removal is committed, and openraft accepts no further change from
    // it.
    let metrics = group.raft.metrics().borrow_watched().clone();
    let known = &metrics.membership_config;
    if *known.log_id() != Some(seen) || known.membership().get_node(&group.node).is_none() {
        return Err(format!(
            "the members of {} have changed, or node {} is not one of them any more",
            group.id, group.node
        ));
    }
    let still = Precondition::<TypeConfig>::LastMembershipLogId { last_membership_log_id: Some(seen) };
    let changed = group.raft.change_membership_if(members, retain, [still]).await;
    changed.map(drop).map_err(|error| error.to_string())
}

/// Transfers a group's leadership to another voter, and returns once that voter leads. The voter must have responded
/// recently and lag by at most [`LAG_MAX`] entries, because openraft suspends writes and heartbeats until a new leader
/// is elected.
pub(crate) async fn transfer(group: &Group, to: NodeId) -> Result<(), String> {
    let mut metrics = group.raft.metrics();
    let now = metrics.borrow_watched().clone();
    if now.current_leader == Some(to) {
        return Ok(());
    }
    if now.current_leader != Some(group.node) {
        return Err(format!("this node does not lead {}: {:?} does", group.id, now.current_leader));
    }
    if !now.membership_config.membership().voter_ids().any(|voter| voter == to) {
        return Err(format!("node {to} is not a voter of {}", group.id));
    }
    let deadline = Instant::now() + READY_TIMEOUT.max(group.timing.election_max);
    while let Some(lack) = transfer_obstacle(group, to) {
        if Instant::now() >= deadline {
            return Err(lack);
        }
        tokio::time::sleep(READY_INTERVAL).await;
    }
    let term = metrics.borrow_watched().current_term;
    group.quiescence.record_transfer(term);
    group.election_backoff.record_transfer();
    group.raft.trigger().transfer_leader(to).await.map_err(|error| error.to_string())?;
    let done = async {
        loop {
            if metrics.changed().await.is_err() {
                return Err("the group has stopped".to_owned());
            }
            match metrics.borrow_watched().current_leader {
                Some(leader) if leader == to => return Ok(()),
                Some(leader) if leader != group.node => return Err(format!("node {leader} leads instead")),
                _ => {}
            }
        }
    };
    let timeout = TRANSFER_TIMEOUT.max(4 * group.timing.election_max);
    tokio::time::timeout(timeout, done)
        .await
        .unwrap_or_else(|_| Err(format!("node {to} did not take over in {timeout:?}")))
}

/// Whether a member with this `applied_index` was close behind the leader. A member that has just started may have the
/// whole log and still be applying it, so it could not serve yet.
pub(crate) fn is_caught_up(next_index: u64, applied_index: u64) -> bool {
    applied_index + LAG_MAX >= next_index
}

/// Like [`transfer`], but first asks the node whether it has applied enough.
pub(crate) async fn transfer_if_ready(peers: &Arc<Peers>, group: &Group, to: NodeId) -> Result<(), String> {
    // If the node was not heard from, `transfer` reports that below.
    if group.is_leader() && responsive_voters(group).contains_key(&to) {
        let next_index = group.state.progress().next_index;
        let status = peers.status(to).await.ok_or_else(|| format!("node {to} gives no answer"))?;
        let applied = status.groups.iter().find(|status| status.group == group.id.0).map(|status| status.applied_index);
        if !applied.is_some_and(|applied| is_caught_up(next_index, applied)) {
            return Err(format!("node {to} is still catching up in {}: it cannot take over yet", group.id));
        }
    }
    transfer(group, to).await
}

/// The reason, if any, why a voter cannot take over the leadership.
fn transfer_obstacle(group: &Group, to: NodeId) -> Option<String> {
    let len = |last: Option<u64>| last.map_or(0, |last| last + 1);
    let last = group.raft.metrics().borrow_watched().last_log_index;
    let Some(matched) = responsive_voters(group).remove(&to) else {
        return Some(format!("node {to} has not responded recently: it cannot take over {}", group.id));
    };
    let behind = len(last).saturating_sub(len(matched.map(|matched| matched.index)));
    (behind > LAG_MAX).then(|| format!("node {to} lacks {behind} entries of {}: it cannot take over yet", group.id))
}

/// The other voters that recently responded to this leader, with the last entry replicated to each.
fn responsive_voters(group: &Group) -> BTreeMap<NodeId, Option<LogId>> {
    let metrics = group.raft.metrics().borrow_watched().clone();
    let received = metrics.heartbeat.unwrap_or_default();
    let is_fresh = |age: Duration| age < READY_TIMEOUT.max(group.timing.election_max);
    let all_are_alive = group.quiescence.oldest_agreement_age(Instant::now()).is_some_and(is_fresh);
    let is_alive = |node: &NodeId| {
        all_are_alive || received.get(node).copied().flatten().is_some_and(|received| is_fresh(received.elapsed()))
    };
    let voters: BTreeSet<NodeId> = metrics.membership_config.membership().voter_ids().collect();
    let followers = metrics.replication.unwrap_or_default().into_iter();
    followers.filter(|(node, _)| *node != group.node && voters.contains(node) && is_alive(node)).collect()
}

/// The voters that can take over a group that this node leads. The one with the longest log comes first.
pub(crate) fn successors(group: &Group) -> Vec<NodeId> {
    let mut successors: Vec<(NodeId, Option<LogId>)> = responsive_voters(group).into_iter().collect();
    successors.sort_by_key(|(node, matched)| (std::cmp::Reverse(matched.map(|matched| matched.index)), *node));
    successors.into_iter().map(|(node, _)| node).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::tests::start_single_node;
    use crate::types::to_log_id;
    use crate::wal::{Ballot, LogPosition};

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn replica_that_only_voted_forms_a_planned_group_and_keeps_its_term() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node(directory.path()).await;
        let replicas = &node.replicas;
        let id = GroupId(7);
        let timeout = Some(Duration::from_secs(60));
        let vote = Ballot { term: 9, node: 2, committed: false };
        replicas.wal.group(id).save_vote(vote).await.expect("the disk is good");
        replicas.start_replica(id).await.expect("an empty replica starts");
        let raft = || replicas.groups.get(id).expect("the replica was started").raft.clone();
        raft().wait(timeout).metrics(|it| it.current_term == 9, "").await.expect("the vote is read");

        let stale = replicas.groups.get(id).expect("the replica was started");
        let voters = [(1, node.config().address.clone())].into();
        execute(replicas, id, Step::Form(v1::Form { voters, placement: 0 })).await.expect("the group is formed");
        assert!(raft().wait(timeout).current_leader(1, "").await.expect("the replica leads").current_term > 9);

        // A repeated step may still hold the replica from before the restart.
        let repeated = form_after_vote(replicas.clone(), stale, BTreeMap::new()).await;
        assert_eq!(repeated, Err(format!("the replica of {id} was stopped meanwhile")));
        node.shutdown().await.expect("the node stops cleanly");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn stale_step_is_rejected() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node(directory.path()).await;
        let directory = node.replicas.groups.get(GroupId::DIRECTORY).expect("every node hosts the directory");
        let is_led = async {
            while !directory.is_leader() || directory.state.progress().next_index < 2 {
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), is_led).await.expect("the directory is formed");

        // The directory has not placed this group.
        let id = GroupId(7);
        node.replicas.start_replica(id).await.expect("an empty replica starts");
        let form = |placement| {
            let voters = [(1, node.config().address.clone())].into();
            execute(&node.replicas, id, Step::Form(v1::Form { voters, placement }))
        };
        let refused = form(3).await.expect_err("a step for another placement is refused");
        assert!(refused.contains("placement 3"), "{refused}");
        let group = node.replicas.groups.get(id).expect("the replica was started");
        assert!(matches!(group.raft.is_initialized().await, Ok(false)));
        form(0).await.expect("a matching step succeeds");

        let add = |seen: LogId| {
            let node_id = 2;
            let seen = Some(convert::log_id_to_proto(&seen));
            execute(
                &node.replicas,
                GroupId::DIRECTORY,
                Step::AddLearner(v1::AddLearner { node: node_id, address: "127.0.0.1:1".to_owned(), seen }),
            )
        };
        let learners = || {
            let metrics = directory.raft.metrics().borrow_watched().clone();
            metrics.membership_config.membership().non_write_voter_ids().collect::<Vec<_>>()
        };
        add(to_log_id(LogPosition { term: 1, node: 1, index: 99 }))
            .await
            .expect_err("a step for another membership is refused");
        assert!(learners().is_empty());
        let seen = *directory.raft.metrics().borrow_watched().membership_config.log_id();
        add(seen.expect("the group is formed")).await.expect("a matching step succeeds");
        assert_eq!(learners(), [2]);
        node.shutdown().await.expect("the node stops cleanly");
    }
}
