//! The replicas on this node: which groups they belong to, how they start and how they are removed.
//!
//! ```text
//!            the directory places it here, or its data is here
//!   not hosted ────────────────────────────────────────────────▶ hosted
//!       ▲        (first fetches another node's checkpoint, if its   │
//!       │         own one ends before the log begins)               │
//!       └──── the controller asks for removal, and it is safe ◀─────┘
//! ```
//!
//! Every node has a replica of the directory. A removed replica leaves its vote and its purge point behind: if the
//! group comes back, the node must not vote twice in a term, or vote for a log that lacks entries it has acknowledged.

use crate::checkpoint::{Checkpoints, is_group_corruption};
use crate::checkpoint::{delete_group_data, drop_superseded};
use crate::config::StartError;
use crate::group::Shared;
use crate::group::election_backoff::ElectionBackoff;
use crate::group::log_store::LogStore;
use crate::group::network::GroupNetwork;
use crate::group::state_machine::MachineStore;
use crate::group::{Group, Groups};
use crate::host::desired_placement::{read_desired_placement, read_node_names};
use crate::host::log_pins::LogPins;
use crate::host::log_retention::supervise_group;
use crate::host::memory_watch::MemoryWatch;
use crate::host::transitions::Transitions;
use crate::host::vote_recovery::VoteRecovery;
use crate::peers::Peers;
use crate::peers::release_check::check_releases;
use crate::state::GroupState;
use crate::stop::{Stop, supervise};
use crate::types::{LogId, NodeId, to_log_id, to_position};
use crate::wal::{EntryBody, Wal, WalGroup};
use openraft::{Config, Raft};
use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_engine::{GroupId, LEVEL_SERVED_MIN, Level};

/// How long a group without a usable checkpoint waits before it asks the other nodes again.
const FETCH_INTERVAL: Duration = Duration::from_millis(500);
/// How long closing the log may take when the node stops. A disk can hang.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a node waits until its directory has applied as much as the controller's.
const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(5);
/// How many bytes of unapplied entries are read at a time.
const READ_BYTES_MAX: usize = 1 << 20;

/// The replicas on one node.
#[derive(Clone)]
pub(crate) struct Replicas {
    pub(crate) pins: Arc<LogPins>,
    /// The highest level that this program supports: see [`Version`](crate::node::Version).
    pub(crate) program_level: Level,
    /// After this many entries a snapshot is made and the log compacted.
    pub(crate) snapshot_entries: u64,
    pub(crate) raft_config: Arc<Config>,
    pub(crate) wal: Wal,
    pub(crate) checkpoints: Checkpoints,
    pub(crate) peers: Arc<Peers>,
    pub(crate) vote_recovery: Arc<VoteRecovery>,
    pub(crate) groups: Arc<Groups>,
    /// Groups that wait for a checkpoint from another node, or are being removed.
    pub(crate) transitions: Arc<Transitions>,
    /// Resources shared by all groups.
    pub(crate) shared: Shared,
    pub(crate) memory: Arc<MemoryWatch>,
    pub(crate) stop: Stop,
}

impl Replicas {
    /// Starts the directory, and then every group that is placed here or has data here. `seeds` are the addresses
    /// through which this node joins.
    pub(crate) async fn start_all(&self, seeds: &[String]) -> Result<(), StartError> {
        let directory = self.open_state(GroupId::DIRECTORY).await?;
        let desired = read_desired_placement(&directory);
        self.shared.roster.set_names(read_node_names(&directory));
        self.shared.roster.update(&desired.nodes);
        if directory.progress().level < LEVEL_SERVED_MIN {
            self.check_running_releases(seeds).await?;
        }
        self.start_with(directory).await?;
        let here = desired.placements.keys().copied().filter(|group| desired.is_placed_on(*group, self.shared.node));
        let groups: BTreeSet<GroupId> = here.chain(self.wal.groups()).collect();
        let mut removed = Vec::new();
        for group in groups.into_iter().filter(|group| *group != GroupId::DIRECTORY) {
            let state = self.open_state(group).await?;
            // Otherwise these are the remains of a removed replica, or the directory here does not know yet that the
            // group is placed here.
            if !self.has_gap(&state) || desired.is_placed_on(group, self.shared.node) || self.has_entries(group) {
                self.start_with(state).await?;
            } else {
                removed.push(state);
            }
        }
        self.checkpoints.note_all_attached();
        for state in removed {
            self.finish_removal(&state).await;
        }
        Ok(())
    }

    /// Fails, before this node votes or registers, if it meets a running cluster that is too old.
    async fn check_running_releases(&self, seeds: &[String]) -> Result<(), StartError> {
        let mut addresses = seeds.to_vec();
        // The founders of a new cluster do not wait for each other.
        if self.wal.group(GroupId::DIRECTORY).last().is_some() {
            let others = self.shared.roster.members().into_iter().filter(|(node, _)| *node != self.shared.node);
            addresses.extend(others.map(|(_, known)| known.address));
        }
        // Not an error in the settings, so that a supervisor tries again, and succeeds once the old nodes have stopped.
        check_releases(&self.peers, &addresses).await.map_err(|reason| io::Error::other(reason).into())
    }

    /// Deletes the checkpoint that an interrupted removal has left, if there is one. The group must not be running, and
    /// its log must be empty.
    async fn finish_removal(&self, state: &GroupState) {
        if state.progress().next_index > 0 && self.wal.group(state.group()).committed().is_none() {
            // The checkpointer reports its own failures, and rebuilds the store without this group.
            let _ = self.checkpoints.forget(state.group()).await;
        }
    }

    /// Starts a group's replica unless it is already running. Returns `true` if a start or removal is in progress, in
    /// which case the caller must retry later.
    pub(crate) async fn start_replica(&self, group: GroupId) -> Result<bool, StartError> {
        if self.transitions.contains(group) {
            return Ok(true);
        }
        if self.groups.get(group).is_err() {
            self.start_with(self.open_state(group).await?).await?;
        }
        Ok(false)
    }

    /// Loads a group's state from its checkpoint. A corrupt checkpoint is replaced with an empty one, without affecting
    /// other groups, and the state is then restored from the log or a peer. Until then the corrupt data is kept if it
    /// is the only local copy.
    async fn open_state(&self, group: GroupId) -> Result<Arc<GroupState>, StartError> {
        let opened = match GroupState::open(group, &self.checkpoints).await {
            Err(error) if is_group_corruption(&error) => {
                let is_only_copy = self.wal.group(group).purged().is_some();
                self.checkpoints.quarantine(group, is_only_copy).await.map_err(StartError::from_checkpoint_error)?;
                tracing::error!(
                    event = "checkpoint_rebuilding",
                    node = self.shared.node,
                    %group,
                    %error,
                    is_only_copy,
                    "rebuilding a damaged checkpoint"
                );
                self.shared.instruments.checkpoints_remade.fetch_add(1, Ordering::Relaxed);
                GroupState::open(group, &self.checkpoints).await
            }
            opened => opened,
        };
        let state = opened.map_err(StartError::from_checkpoint_error)?;
        state.limit_level(self.program_level);
        Ok(Arc::new(state))
    }

    async fn start_with(&self, state: Arc<GroupState>) -> Result<(), StartError> {
        let id = state.group();
        self.checkpoints.attach(state.clone(), self.wal.group(id)).await.map_err(StartError::from_checkpoint_error)?;
        if !self.has_gap(&state) {
            return self.start_group(state).await;
        }
        self.transitions.begin(id);
        self.shared.instruments.groups_waiting.fetch_add(1, Ordering::Relaxed);
        supervise(
            self.shared.fail.clone(),
            format!("recovery of {id}"),
            Box::pin(self.clone().recover_from_peer(state)),
        );
        Ok(())
    }

    fn has_gap(&self, state: &GroupState) -> bool {
        let purged = self.wal.group(state.group()).purged();
        purged.is_some_and(|purged| state.progress().next_index <= purged.index)
    }

    /// Whether the log has entries of a group. If such a group's checkpoint is lost, it is restarted from a peer's
    /// checkpoint even if it is not placed here. Only then can it be removed properly; until then its entries pin log
    /// segments.
    fn has_entries(&self, group: GroupId) -> bool {
        let log = self.wal.group(group);
        log.last() > log.purged()
    }

    pub(super) async fn start_group(&self, state: Arc<GroupState>) -> Result<(), StartError> {
        let id = state.group();
        let applied = state.applied().0.as_ref().map(to_position);
        drop_superseded(&self.wal.group(id), applied).await?;
        let backoff = Arc::new(ElectionBackoff::default());
        let log = LogStore::new(self.wal.group(id))
            .with_backoff(backoff.clone())
            .with_instruments(self.shared.instruments.clone());
        let store = MachineStore::new(state.clone(), self.checkpoints.clone())
            .with_instruments(self.shared.instruments.clone());
        let raft = Raft::new(
            self.shared.node,
            self.raft_config.clone(),
            GroupNetwork::new(self.peers.clone(), id).with_backoff(backoff.clone()),
            log,
            store,
        )
        .await
        .map_err(|error| StartError::Raft(error.to_string()))?;
        let group = Group::start(id, raft, state, self.wal.group(id), backoff, &self.shared);
        group.set_may_campaign(!self.vote_recovery.is_recovering());
        self.groups.insert(group.clone());
        let monitor = supervise_group(
            group,
            self.pins.clone(),
            self.snapshot_entries,
            self.stop.clone(),
            self.shared.fail.clone(),
        );
        supervise(self.shared.fail.clone(), format!("monitor of {id}"), Box::pin(monitor));
        Ok(())
    }

    /// Fetches peers' checkpoints until one is recent enough to connect to the local log, then starts the group from
    /// it. The local vote and log are kept, so nothing acknowledged is lost.
    async fn recover_from_peer(self, state: Arc<GroupState>) {
        let id = state.group();
        tracing::warn!(
            event = "checkpoint_behind_log",
            node = self.shared.node,
            group = %id,
            "the checkpoint is behind the log; asking the peers for theirs"
        );
        let mut stop = self.stop.clone();
        tokio::select! {
            () = self.fetch_from_any(&state) => {}
            // The node may stop while a transfer takes long.
            () = stop.stopped() => return,
        }
        self.shared.instruments.groups_waiting.fetch_sub(1, Ordering::Relaxed);
        let started = if self.has_gap(&state) {
            self.finish_removal(&state).await;
            Ok(())
        } else {
            self.start_group(state).await
        };
        self.transitions.end(id);
        if let Err(error) = started {
            self.shared.fail.send_replace(Some(format!("{id} cannot start on a peer's checkpoint: {error}")));
        }
    }

    /// Tries each peer in turn until the gap between checkpoint and log is closed. Gives up once the group has neither
    /// a placement nor log entries on this node.
    async fn fetch_from_any(&self, state: &GroupState) {
        let id = state.group();
        loop {
            for (peer, known) in self.shared.roster.members() {
                if peer == self.shared.node || !self.has_gap(state) {
                    continue;
                }
                if let Err(error) = self.fetch_checkpoint(id, peer, &known.address).await {
                    tracing::info!(
                        event = "peer_checkpoint_unavailable",
                        group = %id,
                        peer,
                        error,
                        "no checkpoint from this peer"
                    );
                }
            }
            // The placement may have changed since the node started.
            let is_wanted = || {
                let directory = self.groups.get(GroupId::DIRECTORY);
                directory.map_or(true, |directory| {
                    read_desired_placement(&directory.state).is_placed_on(id, self.shared.node)
                })
            };
            if !self.has_gap(state) || !self.has_entries(id) && !is_wanted() {
                return;
            }
            tokio::time::sleep(FETCH_INTERVAL).await;
        }
    }

    async fn fetch_checkpoint(&self, id: GroupId, peer: NodeId, address: &str) -> Result<(), String> {
        let purged = self.wal.group(id).purged().map(|purged| purged.index);
        let fetched = self.peers.fetch_snapshot(id, peer, address, purged, &self.checkpoints).await;
        let received = fetched.map_err(|status| status.message().to_owned())?;
        let last = received.meta.last_log_id;
        let membership = received.meta.last_membership;
        let installed = self.checkpoints.install(received.receiving, last, membership).await;
        installed.map_err(|error| error.to_string())
    }

    /// Removes the replica of a group. `seen` is a committed membership without this node. Refused if the log has a
    /// newer one, or if the directory places the group here. The directory must have applied at least
    /// `directory_applied`.
    pub(crate) async fn remove_replica(&self, id: GroupId, seen: LogId, directory_applied: u64) -> Result<(), String> {
        if id == GroupId::DIRECTORY {
            return Err("every node must host the metadata group".to_owned());
        }
        let directory = self.groups.get(GroupId::DIRECTORY).map_err(|status| status.message().to_owned())?;
        let mut progress = directory.state.watch();
        let reached = progress.wait_for(|now| now.next_index > directory_applied);
        if !matches!(tokio::time::timeout(DIRECTORY_TIMEOUT, reached).await, Ok(Ok(_))) {
            return Err("this node's replica of the metadata group is lagging".to_owned());
        }
        let group = self.groups.get(id).map_err(|status| status.message().to_owned())?;
        check_no_newer_membership(&group.state, &group.log, seen).await?;

        self.transitions.begin_if(id, || {
            group.check_is_running()?;
            match read_desired_placement(&directory.state).is_placed_on(id, self.shared.node) {
                true => Err("the group is still placed on this node".to_owned()),
                false => Ok(()),
            }
        })?;
        tracing::info!(
            event = "replica_removed",
            node = self.shared.node,
            group = %id,
            "the group was moved to other nodes; its replica here is removed"
        );
        let deleted = self.delete_replica_data(&group, seen).await;
        self.transitions.end(id);
        deleted
    }

    async fn delete_replica_data(&self, group: &Group, seen: LogId) -> Result<(), String> {
        self.groups.remove(group.id);
        group.announce_removal();
        group.shutdown().await.map_err(|error| error.to_string())?;
        // The replica accepted entries until it stopped.
        if let Err(reason) = check_no_newer_membership(&group.state, &group.log, seen).await {
            self.start_group(group.state.clone()).await.map_err(|error| error.to_string())?;
            return Err(reason);
        }
        let applied = group.state.applied().0.as_ref().map(to_position);
        let deleted = delete_group_data(&group.log, &self.checkpoints, applied, to_position(&seen)).await;
        deleted.map_err(|error| error.to_string())
    }

    /// Follows the directory: updates the list of nodes, and starts the groups that are placed here.
    pub(crate) async fn watch_directory(mut self) {
        let mut last_sequence = None;
        let mut again = false;
        let mut moved = self.transitions.subscribe();
        loop {
            let Ok(directory) = self.groups.get(GroupId::DIRECTORY) else {
                // The directory's replica waits for a checkpoint from another node.
                tokio::select! {
                    () = tokio::time::sleep(Duration::from_millis(50)) => continue,
                    () = self.stop.stopped() => return,
                }
            };
            let mut progress = directory.state.watch();
            let sequence = progress.borrow_and_update().last_sequence;
            if last_sequence.replace(sequence) != Some(sequence) || std::mem::take(&mut again) {
                let desired = read_desired_placement(&directory.state);
                self.shared.roster.set_names(read_node_names(&directory.state));
                self.shared.roster.update(&desired.nodes);
                for group in desired.placements.keys().filter(|group| desired.is_placed_on(**group, self.shared.node)) {
                    match self.start_replica(*group).await {
                        Ok(is_in_transition) => again |= is_in_transition,
                        // Checkpoints cannot be used until the disk has room or is faster.
                        Err(error) if error.is_transient() => {
                            tracing::warn!(
                                event = "replica_start_delayed",
                                %group,
                                %error,
                                "the replica cannot be started yet"
                            );
                            again = true;
                        }
                        Err(error) => {
                            self.shared
                                .fail
                                .send_replace(Some(format!("the replica of {group} cannot be started: {error}")));
                            return;
                        }
                    }
                }
            }
            tokio::select! {
                () = tokio::time::sleep(FETCH_INTERVAL), if again => {}
                // The sender lives in `self`.
                _ = moved.changed() => again = true,
                changed = progress.changed() => if changed.is_err() { return },
                () = self.stop.stopped() => return,
            }
        }
    }

    /// Stops the groups and closes the files.
    pub(crate) async fn close(&self) -> Closed {
        let stops = self.groups.all().into_iter().map(|group| async move {
            // The group's task may wait for a disk that hangs.
            match tokio::time::timeout(CLOSE_TIMEOUT, group.shutdown()).await {
                Ok(Ok(())) => {}
                Ok(Err(error)) => tracing::warn!(
                    event = "group_stop_failed",
                    group = %group.id,
                    %error,
                    "the group did not stop cleanly"
                ),
                Err(_) => tracing::warn!(
                    event = "group_stop_timed_out",
                    group = %group.id,
                    timeout = ?CLOSE_TIMEOUT,
                    "the group has not stopped in time"
                ),
            }
        });
        futures::future::join_all(stops).await;
        Closed { checkpoints: self.checkpoints.close().await, log: self.close_log().await }
    }

    async fn close_log(&self) -> io::Result<()> {
        let late = |_| io::Error::new(io::ErrorKind::TimedOut, format!("the log has not closed in {CLOSE_TIMEOUT:?}"));
        let closed = tokio::time::timeout(CLOSE_TIMEOUT, self.wal.close()).await.map_err(late);
        self.wal.failure().map_or(closed, |reason| Err(io::Error::other(format!("the log has failed: {reason}"))))
    }
}

/// The results of closing a node's files.
#[must_use]
pub(crate) struct Closed {
    pub(crate) checkpoints: io::Result<()>,
    pub(crate) log: io::Result<()>,
}

impl Closed {
    /// Fails if the log's disk has failed, or if the log or the checkpointer may still write to its files.
    pub(crate) fn check_can_reopen(self) -> io::Result<()> {
        self.log?;
        // After any other error, the checkpointer has ended.
        self.checkpoints.or_else(|error| if error.kind() == io::ErrorKind::TimedOut { Err(error) } else { Ok(()) })
    }
}

/// Fails if a replica has a membership that is newer than `seen`. Even if the newest one excludes this node, an earlier
/// one may have counted it.
async fn check_no_newer_membership(state: &GroupState, log: &WalGroup, seen: LogId) -> Result<(), String> {
    let check = |found: LogId| match found > seen && found.index > seen.index {
        true => Err(format!("this node has a newer membership of {}, at entry {}", log.id(), found.index)),
        false => Ok(()),
    };
    let (applied, membership) = state.applied();
    membership.log_id().map_or(Ok(()), check)?;
    let mut next = applied.map_or(0, |applied| applied.index + 1).max(seen.index);
    loop {
        let entries = log.read(next, u64::MAX, READ_BYTES_MAX).await.map_err(|error| error.to_string())?;
        let Some((last, _)) = entries.last() else { return Ok(()) };
        next = last.index + 1;
        let mut memberships = entries.iter().filter(|(_, body)| matches!(body, EntryBody::Membership(_)));
        memberships.try_for_each(|(position, _)| check(to_log_id(*position)))?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::steps;
    use crate::node::tests::start_single_node;
    use crate::peers::convert;
    use crate::wal::LogPosition;
    use vestibule_proto::v1;
    use vestibule_proto::v1::change_group_request::Step;

    /// Regression test for simulator seed 596: the node never started the group again.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_removal_is_finished_after_its_caller_has_gone() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node(directory.path()).await;
        let group = GroupId(7);
        // The directory does not place this group on the node.
        node.replicas.start_replica(group).await.expect("an empty replica starts");
        let state = Arc::downgrade(&node.replicas.groups.get(group).expect("the replica runs").state);
        let eventually = async |is_so: &dyn Fn() -> bool| {
            let come_true = async {
                while !is_so() {
                    tokio::time::sleep(Duration::from_millis(5)).await;
                }
            };
            tokio::time::timeout(Duration::from_secs(60), come_true).await.is_ok()
        };
        let directory = node.state(GroupId::DIRECTORY).expect("every node hosts the directory");
        assert!(eventually(&|| directory.progress().next_index > 0).await, "the directory is formed");
        let seen = convert::log_id_to_proto(&to_log_id(LogPosition { term: 1, node: 1, index: 0 }));
        let drop_it = Step::Drop(v1::Drop { seen: Some(seen), directory_applied: 0 });
        let mut asked = Box::pin(steps::execute(&node.replicas, group, drop_it));
        while !node.replicas.transitions.contains(group) {
            assert!(futures::poll!(&mut asked).is_pending(), "the request is still pending");
            tokio::task::yield_now().await;
        }
        drop(asked);
        assert!(eventually(&|| !node.replicas.transitions.contains(group)).await, "the removal was not finished");
        assert!(node.state(group).is_none());
        assert!(eventually(&|| state.strong_count() == 0).await, "the removed replica's state stays in memory");
        assert!(
            !node.replicas.start_replica(group).await.expect("an empty state opens"),
            "the removal no longer delays a new start"
        );
        node.shutdown().await.expect("the node stops cleanly");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn only_a_newer_membership_prevents_a_removal() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node(directory.path()).await;
        let log = node.replicas.wal.group(GroupId(7));
        let at = |term, index| LogPosition { term, node: 1, index };
        let body = |index| if index == 3 { EntryBody::Membership(bytes::Bytes::new()) } else { EntryBody::Blank };
        let entries = (0..6).map(|index| (at(2, index), body(index))).collect();
        log.append(entries, Box::new(|_| {})).await.expect("the log takes entries");
        let state = node.replicas.open_state(GroupId(7)).await.expect("an empty state opens");
        let check = async |term, index| check_no_newer_membership(&state, &log, to_log_id(at(term, index))).await;
        assert_eq!(check(2, 1).await, Err("this node has a newer membership of g7, at entry 3".to_owned()));
        check(2, 3).await.expect("this is the membership that the controller has seen");
        check(3, 1).await.expect("a later leader has replaced entry 3");
        check(1, 4).await.expect("entry 3 conflicts with the committed entry 4");
        node.shutdown().await.expect("the node stops cleanly");
    }

    /// Regression test for simulator seed 50: the group had moved away and its checkpoint here was damaged, so its
    /// entries stayed in the log.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_lost_checkpoint_is_fetched_for_a_moved_group_while_the_log_has_entries() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let (node, _data) = start_single_node(directory.path()).await;
        let host = &node.replicas;
        let group = GroupId(7);
        let log = host.wal.group(group);
        let at = |index| LogPosition { term: 6, node: 1, index };
        let entries = (0..6).map(|index| (at(index), EntryBody::Blank)).collect();
        log.append(entries, Box::new(|_| {})).await.expect("the log takes entries");
        log.purge(at(3)).await.expect("the disk is good");

        let state = host.open_state(group).await.expect("an empty state opens");
        assert!(host.has_gap(&state) && host.has_entries(group));
        let mut fetching = Box::pin(host.fetch_from_any(&state));
        assert!(futures::poll!(&mut fetching).is_pending(), "the fetch waits while the log has entries of the group");
        log.purge(at(5)).await.expect("the disk is good");
        assert!(!host.has_entries(group));
        tokio::time::timeout(Duration::from_secs(60), fetching).await.expect("the fetch finishes");
        node.shutdown().await.expect("the node stops cleanly");
    }
}
