//! The controller: reconciles groups and nodes with the desired state in the directory.
//!
//! The controller runs on every node, but acts only on the directory's leader. Each round fetches all nodes' status,
//! compares it with the directory ([`view`]), chooses a few steps ([`decide`], [`leaders`], [`balancing`]) and
//! executes them. No important state is kept between rounds, so the directory's next leader can continue.

mod balancing;
mod decide;
mod healing;
mod leaders;
mod liveness;
mod openings;
mod reasons;
mod unfinished;
mod view;
mod weights;

use crate::group::Group;
use crate::group::Groups;
use crate::group::leadership::LeadershipWatch;
use crate::host::access_service::{ControllerHandle, ControllerStatus, RebalanceCall};
use crate::host::desired_placement::{ask_local, read_desired_placement, read_group_plan};
use crate::peers::Peers;
use crate::seams::Clock;
use crate::types::NodeId;
use decide::{Decision, Step};
use futures::future::join_all;
use liveness::Liveness;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;
use unfinished::UnfinishedShowtimes;
use vestibule_cluster::succession::inherit;
use vestibule_cluster::{Cluster, GrpcCluster, Position, ProposeError};
use vestibule_engine::{
    ActivateShowtime, CreateShowtime, Directory, DirectoryCommand, Envelope, GetExpectedBuyers, GetProvisioning,
    GetScheduledHours, GetVenueSeatMap, GroupId, KeepAccessible, Level, NodeNumber, NodeState, Outcome, RaiseLevel,
    Reply, SetGroups, SetNodeState, SetPlacement, Shard, ShardCommand, ShowtimeId, ShowtimeRecord, Timestamp, codec,
};
use vestibule_proto::v1::{self, BalanceState};
use view::View;
use weights::Weights;

/// How long to wait for the next round if there was nothing to do.
const IDLE_INTERVAL: Duration = Duration::from_millis(500);
/// After this many consecutive idle rounds, the controller polls less often.
const IDLE_ROUNDS: u32 = 10;
/// The extra pause after [`IDLE_ROUNDS`] idle rounds. A change of the directory ends it.
const QUIET_PAUSE: Duration = Duration::from_millis(1_500);
/// The polling interval on a node that does not lead the directory. A leadership change ends the wait.
const FOLLOWER_PAUSE: Duration = Duration::from_secs(1);
/// How long to wait for the next round if there was something to do, or something is in progress.
const BUSY_INTERVAL: Duration = Duration::from_millis(50);
/// After this long without a step, obstacles no longer count as work in progress.
const STALLED_AFTER: Duration = Duration::from_secs(10);
/// A move that waits for the same thing for this long is reported as an obstacle.
const STUCK_AFTER: Duration = Duration::from_secs(600);
/// The maximum number of operators' requests that wait for the next round.
const CALLS_MAX: usize = 16;
/// How long the first placement waits for founding nodes that do not answer.
const FIRST_PLACEMENT_TIMEOUT: Duration = Duration::from_secs(10);
/// How long the directory or a group may take to answer.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The timeout for creating an unfinished showtime in its group. Short, because the call blocks the controller, and a
/// group without a quorum may still have a leader. The controller retries later.
const FINISH_TIMEOUT: Duration = Duration::from_millis(500);

/// The settings of a controller.
pub(crate) struct Settings {
    /// The nodes that form a new cluster together.
    pub(crate) founders: BTreeSet<NodeId>,
    /// The number of shard groups of a new cluster.
    pub(crate) group_count: u32,
    /// How long a showtime may stay unfinished before the controller finishes it.
    pub(crate) showtime_timeout: Duration,
    /// The rebalancing freeze before and after a large opening.
    pub(crate) freeze_window: Duration,
    /// How long the nodes must be stable before the controller balances them.
    pub(crate) rebalance_after: Duration,
    /// The minimum weight of a replica, in bytes.
    pub(crate) weight_min: u64,
    /// How long a node must be silent before its replicas are rebuilt elsewhere.
    pub(crate) replace_dead_after: Option<Duration>,
}

/// The controller of one node.
pub(crate) struct Controller {
    settings: Settings,
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    clock: Arc<dyn Clock>,
    cluster: Arc<GrpcCluster>,
    notes: watch::Sender<ControllerStatus>,
    /// Since when this node has led the directory.
    leading_since: Option<Instant>,
    unfinished: UnfinishedShowtimes,
    /// How many rounds in a row had nothing to do.
    idle_rounds: u32,
    liveness: Liveness,
    weights: Weights,
    /// The sales whose freezes an operator has lifted, and when those would have ended.
    lifted: BTreeMap<ShowtimeId, Timestamp>,
    /// Since when the controller has had each of its reasons for waiting.
    waiting_since: BTreeMap<String, Instant>,
    /// When the controller last took a step or saw its obstacles change.
    progressed_at: Instant,
}

/// The maximum number of new obstacles that are logged at a time. There may be one for each group.
const OBSTACLES_LOGGED_MAX: usize = 8;
/// The number of recent moves shown to operators. All moves are also logged.
const MOVE_HISTORY_LEN: usize = 20;

impl Controller {
    /// Returns the task of a controller that calls groups through `cluster`, and the handle for operators.
    pub(crate) fn start(
        settings: Settings,
        groups: Arc<Groups>,
        peers: Arc<Peers>,
        clock: Arc<dyn Clock>,
        cluster: Arc<GrpcCluster>,
    ) -> (impl Future<Output = ()> + Send + 'static, ControllerHandle) {
        let (notes, status) = watch::channel(ControllerStatus::default());
        let (calls, incoming) = mpsc::channel(CALLS_MAX);
        let controller = Self {
            settings,
            groups,
            peers,
            clock,
            cluster,
            notes,
            leading_since: None,
            unfinished: UnfinishedShowtimes::default(),
            idle_rounds: 0,
            liveness: Liveness::default(),
            weights: Weights::default(),
            lifted: BTreeMap::new(),
            waiting_since: BTreeMap::new(),
            progressed_at: Instant::now(),
        };
        (controller.run(incoming), ControllerHandle { status, calls })
    }

    /// Runs the reconciliation loop, which acts only while this node leads the directory. An operator's call starts a
    /// round at once.
    async fn run(mut self, mut incoming: mpsc::Receiver<RebalanceCall>) {
        let mut calls = Vec::new();
        loop {
            let pause = self.run_round(std::mem::take(&mut calls)).await;
            tokio::select! {
                biased;
                1.. = incoming.recv_many(&mut calls, CALLS_MAX) => {}
                () = self.wait_for_next_round(pause) => {}
            }
        }
    }

    /// Waits for the next round. If there was nothing to do for a while, waits longer, or until the directory changes.
    async fn wait_for_next_round(&mut self, pause: Duration) {
        let directory = self.groups.get(GroupId::DIRECTORY).ok();
        let Some(directory) = directory else { return tokio::time::sleep(pause).await };
        if self.leading_since.is_none() {
            let mut leadership = LeadershipWatch::new(&directory);
            drop(directory);
            let _ = tokio::time::timeout(FOLLOWER_PAUSE, leadership.changed_from(false)).await;
            return tokio::time::sleep(pause).await;
        }
        let mut progress = directory.state.watch();
        drop(directory);
        tokio::time::sleep(pause).await;
        let is_idle = pause == IDLE_INTERVAL && self.unfinished.is_empty();
        self.idle_rounds = if is_idle { self.idle_rounds.saturating_add(1) } else { 0 };
        if self.idle_rounds >= IDLE_ROUNDS {
            let _ = tokio::time::timeout(QUIET_PAUSE, progress.changed()).await;
        }
    }

    /// Runs one round. Returns how long to wait before the next. A call that the round cannot answer is dropped, which
    /// tells its operator to ask again.
    async fn run_round(&mut self, calls: Vec<RebalanceCall>) -> Duration {
        let directory = self.groups.get(GroupId::DIRECTORY).ok().filter(|directory| directory.is_leader());
        let Some(directory) = directory else {
            self.leading_since = None;
            self.unfinished.clear();
            self.liveness = Liveness::default();
            self.weights = Weights::default();
            self.waiting_since.clear();
            self.notes.send_modify(|notes| {
                notes.obstacles.clear();
                notes.balance = None;
            });
            return BUSY_INTERVAL;
        };
        let leading_since = *self.leading_since.get_or_insert_with(Instant::now);
        let Some(mut view) = self.observe(&directory).await else { return IDLE_INTERVAL };
        let now = Instant::now();
        self.add_history(&mut view, now, &calls);
        if view.group_count == 0 {
            let command =
                DirectoryCommand::SetGroups(SetGroups { expected_version: Some(0), count: self.settings.group_count });
            self.propose_to_directory("set groups", command).await;
            return BUSY_INTERVAL / 5;
        }
        let everyone_is_here = self.settings.founders.iter().all(|peer| view.nodes.contains_key(peer));
        let everyone_answers = self.settings.founders.iter().all(|peer| view.is_reachable(*peer));
        let may_place = everyone_answers || leading_since.elapsed() > FIRST_PLACEMENT_TIMEOUT;
        let Decision { mut steps, obstacles, under_way } = decide::decide(&view, may_place);
        let state = if steps.iter().any(|step| matches!(step, Step::Place { .. })) {
            BalanceState::Moving
        } else {
            let balancing = balancing::plan(&view);
            steps.extend(balancing.steps);
            balancing.state
        };
        if state == BalanceState::Settled {
            self.liveness.record_settled();
        }
        self.publish_balance(&view, state, calls);
        let is_waiting = !obstacles.is_empty() || !under_way.is_empty();
        self.publish_obstacles(now, obstacles, under_way);
        if !steps.is_empty() {
            self.progressed_at = now;
        }
        // Poll less often during a freeze, when the nodes are busy, and while a wait lasts.
        let is_stalled = now.duration_since(self.progressed_at) > STALLED_AFTER;
        let is_idle = steps.is_empty() && (!is_waiting || state == BalanceState::Frozen || is_stalled);
        join_all(steps.into_iter().map(|step| self.execute_step(&view, step))).await;
        let tried = self.finish_next_showtime(&directory, &view).await;
        if is_idle && everyone_is_here && !tried { IDLE_INTERVAL } else { BUSY_INTERVAL }
    }

    /// Adds what the controller remembers of earlier rounds to `view`, after taking note of the operators' requests.
    fn add_history(&mut self, view: &mut View, now: Instant, calls: &[RebalanceCall]) {
        if calls.iter().any(|call| call.request.start) {
            self.liveness.request_balancing();
        }
        if let Some(timeout) = self.settings.replace_dead_after {
            self.liveness.mark_dead(view, now, timeout);
        }
        self.liveness.mark_stable(view, now, self.settings.rebalance_after);
        self.weights.update(view, now, self.settings.weight_min);

        let window = self.settings.freeze_window;
        let time = view.openings.now();
        self.lifted.retain(|_, until| *until > time);
        if calls.iter().any(|call| call.request.lift_freezes) {
            self.lifted.extend(view.openings.within(window).map(|it| (it.showtime, it.freeze_end(window))));
        }
        view.freeze(window, &self.lifted);
    }

    /// Puts the balance into this node's status, and answers the operators who have asked for it.
    fn publish_balance(&self, view: &View, state: BalanceState, calls: Vec<RebalanceCall>) {
        let balance = balancing::report(view, state);
        for RebalanceCall { request, response } in calls {
            let plan = if request.with_plan { balancing::forecast(view) } else { Vec::new() };
            let left_out = balancing::left_out(view).collect();
            // The operator may have stopped waiting.
            let _ = response.send(v1::RebalanceResponse { balance: Some(balance.clone()), plan, left_out });
        }
        self.notes.send_modify(|notes| notes.balance = Some(balance));
    }

    /// Logs new reasons for waiting, and puts the obstacles into this node's status. A move that has been under way for
    /// too long is an obstacle too.
    fn publish_obstacles(&mut self, now: Instant, mut obstacles: Vec<String>, under_way: Vec<String>) {
        let known = std::mem::take(&mut self.waiting_since);
        let reasons = obstacles.iter().chain(&under_way);
        self.waiting_since =
            reasons.map(|reason| (reason.clone(), known.get(reason).copied().unwrap_or(now))).collect();
        if !self.waiting_since.keys().eq(known.keys()) {
            self.progressed_at = now;
        }
        let new: Vec<&String> = self.waiting_since.keys().filter(|reason| !known.contains_key(*reason)).collect();
        for obstacle in new.iter().take(OBSTACLES_LOGGED_MAX) {
            tracing::info!(event = "controller_waiting", obstacle, "the controller is waiting");
        }
        if new.len() > OBSTACLES_LOGGED_MAX {
            tracing::info!(
                event = "controller_reasons_omitted",
                count = new.len() - OBSTACLES_LOGGED_MAX,
                "the controller is waiting for further reasons, not logged"
            );
        }
        let is_stuck = |reason: &String| now.duration_since(self.waiting_since[reason]) > STUCK_AFTER;
        obstacles.extend(under_way.into_iter().filter(is_stuck));
        self.notes.send_modify(|notes| notes.obstacles = obstacles);
    }

    /// `None` if the directory cannot be read.
    async fn observe(&self, directory: &Group) -> Option<View> {
        let desired = read_desired_placement(&directory.state);
        let directory_applied = directory.state.progress().next_index.saturating_sub(1);
        let plan = read_group_plan(&directory.state);
        let present = desired.nodes.iter().filter(|node| node.state != NodeState::Removed);
        let asked = present.map(|node| async {
            let id = node.node.0;
            Some((id, self.peers.status(id).await?))
        });
        let reports: BTreeMap<NodeId, v1::StatusResponse> = join_all(asked).await.into_iter().flatten().collect();
        let now = self.clock.now();
        let view = View::new(desired, &reports, &plan, directory_applied, now);
        let expected = ask_local(&directory.state, GetExpectedBuyers(view.scheduled_sales()))?;
        Some(view.with_demand(now, &expected).with_health(&self.peers.health.reports()))
    }

    /// [`FINISH_TIMEOUT`], with the time that slow disks and links need.
    fn finish_timeout(&self) -> Duration {
        (FINISH_TIMEOUT.max(self.peers.deadline) + 3 * self.peers.health.sync_time()).min(TIMEOUT)
    }

    async fn execute_step(&self, view: &View, step: Step) {
        use v1::change_group_request::Step as Wire;
        let address = |node: NodeId| view.nodes.get(&node).map(|node| node.address.clone()).unwrap_or_default();
        let moved = reasons::explain(view, &step);
        tracing::info!(
            event = "controller_step_started",
            %step,
            why = moved.as_ref().map(|(_, why)| why.as_str()),
            "the controller takes a step"
        );
        let (group, on, wire) = match step {
            Step::Place { group, voters, expected } => {
                let voters = voters.into_iter().map(NodeNumber).collect();
                let request = SetPlacement { group, voters, expected_version: Some(expected) };
                return self.propose_to_directory("place a group", DirectoryCommand::SetPlacement(request)).await;
            }
            Step::Retire { node, expected } | Step::Remove { node, expected } => {
                let state = if matches!(step, Step::Retire { .. }) { NodeState::Leaving } else { NodeState::Removed };
                let request = SetNodeState { node: NodeNumber(node), state, expected_version: Some(expected) };
                return self.propose_to_directory("remove a node", DirectoryCommand::SetNodeState(request)).await;
            }
            Step::Raise { group, to } => return self.raise_level(group, to).await,
            Step::ActivateGroups { from, to } => {
                let request = SetGroups { expected_version: Some(from.into()), count: to };
                return self
                    .propose_to_directory("activate planned groups", DirectoryCommand::SetGroups(request))
                    .await;
            }
            Step::Form { group, on, voters, placement } => {
                let voters = voters.into_iter().map(|node| (node, address(node))).collect();
                (group, on, Wire::Form(v1::Form { voters, placement }))
            }
            Step::AddLearner { group, leader, node, seen } => {
                (group, leader, Wire::AddLearner(v1::AddLearner { node, address: address(node), seen: Some(seen) }))
            }
            Step::SetVoters { group, leader, voters, seen } => {
                let retain = group == GroupId::DIRECTORY;
                let voters = voters.into_iter().collect();
                (group, leader, Wire::SetVoters(v1::SetVoters { voters, retain, seen: Some(seen) }))
            }
            Step::RemoveLearner { group, leader, node, seen } => {
                (group, leader, Wire::RemoveLearner(v1::RemoveLearner { node, seen: Some(seen) }))
            }
            Step::Transfer { group, leader, to } => (group, leader, Wire::TransferTo(to)),
            Step::Drop { group, on, seen } => {
                (group, on, Wire::Drop(v1::Drop { seen: Some(seen), directory_applied: view.directory_applied }))
            }
        };
        if let Err(error) = self.peers.change_group(on, group, wire).await {
            // If the step is still needed, the next round tries it again.
            tracing::info!(event = "controller_step_failed", %group, node = on, error, "a controller step failed");
        } else if let Some((what, why)) = moved {
            self.notes.send_modify(|ControllerStatus { moves, .. }| {
                moves.push(v1::Move { at: self.clock.now().0, group: group.0, what, why });
                moves.drain(..moves.len().saturating_sub(MOVE_HISTORY_LEN));
            });
        }
    }

    async fn raise_level(&self, group: GroupId, to: Level) {
        let command = RaiseLevel { to, history: self.new_history_id(group) };
        if group == GroupId::DIRECTORY {
            return self.propose_to_directory("raise its level", DirectoryCommand::RaiseLevel(command)).await;
        }
        let envelope = Envelope { request: None, command: ShardCommand::RaiseLevel(command) };
        let result = (&*self.cluster as &dyn Cluster).propose::<Shard>(group, &envelope, self.finish_timeout()).await;
        log_failure("raise the level of a group", result);
    }

    /// Derives a unique event history id from this node's data incarnation, the time and the group.
    fn new_history_id(&self, group: GroupId) -> u64 {
        let seed = (self.peers.roster().incarnation(), self.clock.now(), group);
        let hash: [u8; 32] = Sha256::digest(codec::encode(&seed)).into();
        u64::from_be_bytes(*hash.first_chunk().expect("8 is less than 32")).max(1)
    }

    async fn propose_to_directory(&self, what: &str, command: DirectoryCommand) {
        let envelope = Envelope { request: None, command };
        let result =
            (&*self.cluster as &dyn Cluster).propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await;
        log_failure(what, result);
    }

    /// Completes one partly created showtime: creates it in its group, then activates it in the directory. Handles only
    /// one per round, because a group may respond slowly. Returns whether a showtime was due.
    async fn finish_next_showtime(&mut self, directory: &Group, view: &View) -> bool {
        let Some(records) = ask_local(&directory.state, GetProvisioning) else {
            return false;
        };
        let now = Instant::now();
        self.unfinished.update(now, &records.iter().map(|record| record.showtime).collect());
        let is_led = |id: GroupId| view.groups.get(&id).is_some_and(|group| group.leader_view.is_some());
        let due = self.unfinished.next_due(now, self.settings.showtime_timeout, |showtime| is_led(showtime.group()));
        let Some(record) = records.into_iter().find(|record| Some(record.showtime) == due) else { return false };
        let showtime = record.showtime;
        self.finish_showtime(directory, record).await;
        self.unfinished.record_attempt(Instant::now(), showtime);
        true
    }

    async fn finish_showtime(&self, directory: &Group, record: ShowtimeRecord) {
        let showtime = record.showtime;
        let group = record.showtime.group();
        let query = GetVenueSeatMap { venue: record.venue, version: record.seat_map_version };
        let Some(seat_map) = ask_local(&directory.state, query).flatten() else {
            tracing::error!(
                event = "unfinished_showtime_without_map",
                %showtime,
                "an unfinished showtime has no seat map"
            );
            return;
        };
        // End the sales that this showtime replaces, so that no seat is sold twice.
        let inheritance = match inherit(&*self.cluster, showtime, self.finish_timeout()).await {
            Ok(inheritance) => inheritance,
            Err(error) => {
                return tracing::info!(
                    event = "unfinished_showtime_delayed",
                    %showtime,
                    %error,
                    "an unfinished showtime cannot be completed yet"
                );
            }
        };
        let create = CreateShowtime {
            showtime,
            organisation: record.organisation,
            seat_map: inheritance.layout(&seat_map),
            prices: record.prices,
            sale: record.sale,
            draw_secret: record.draw_secret,
        };
        let envelope = Envelope { request: None, command: ShardCommand::CreateShowtime(create) };
        let propose = async |envelope| {
            (&*self.cluster as &dyn Cluster).propose::<Shard>(group, &envelope, self.finish_timeout()).await
        };
        let mut made = propose(envelope).await;
        if let Ok((reply, _)) = &mut made
            && inheritance.is_created(&reply.result)
        {
            reply.result = Ok(Outcome::Done);
            for command in inheritance.blocks(showtime, &seat_map) {
                made = propose(Envelope { request: None, command }).await;
                if !matches!(&made, Ok((Reply { result: Ok(_), .. }, _))) {
                    break;
                }
            }
        }
        // Set the accessible hours before the showtime is activated and anybody can buy.
        if matches!(&made, Ok((Reply { result: Ok(_), .. }, _)))
            && let Some(hours) = ask_local(&directory.state, GetScheduledHours(showtime)).flatten()
        {
            let command = ShardCommand::KeepAccessible(KeepAccessible { showtime, hours: Some(hours) });
            made = propose(Envelope { request: None, command }).await;
        }
        match made {
            Ok((Reply { result: Ok(_), .. }, _)) => {
                tracing::warn!(
                    event = "unfinished_showtime_completing",
                    %showtime,
                    "completing a showtime whose creation was interrupted"
                );
                let activate = ActivateShowtime { showtime, expected_version: None };
                self.propose_to_directory("activate a showtime", DirectoryCommand::ActivateShowtime(activate)).await;
            }
            Ok((Reply { result: Err(refusal), .. }, _)) => {
                tracing::error!(
                    event = "unfinished_showtime_refused",
                    %showtime,
                    %refusal,
                    "an unfinished showtime was refused by its group"
                );
            }
            Err(error) => {
                tracing::info!(
                    event = "unfinished_showtime_delayed",
                    %showtime,
                    %error,
                    "an unfinished showtime cannot be completed yet"
                )
            }
        }
    }
}

/// Logs a failed command. The next round retries the command if it is still needed.
fn log_failure(what: &str, result: Result<(Reply, Position), ProposeError>) {
    match result {
        Ok((Reply { result: Err(refusal), .. }, _)) => {
            tracing::info!(event = "controller_command_refused", what, %refusal, "the group refused the command")
        }
        Ok(_) => {}
        Err(error) => tracing::info!(event = "controller_command_unanswered", what, %error, "the group gave no answer"),
    }
}
