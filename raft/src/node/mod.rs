//! Node startup and shutdown: wires together the log, checkpoints, groups and services. Only this module depends on all
//! of them.

pub mod enrolment;
mod formation;
mod incoming;
pub mod inspect;
pub mod metrics;
mod rediscovery;
mod registration;
#[cfg(test)]
pub(crate) mod tests;

use crate::checkpoint::Checkpoints;
pub use crate::config::{Bounds, NodeConfig, NodeOptions, NodeSeams, StartError, Timing, Version};
use crate::controller::{Controller, Settings};
pub use crate::expulsion::Expulsion;
use crate::group::Groups;
use crate::group::Shared;
use crate::host::access_service::{AccessService, ControllerHandle};
use crate::host::clients::Clients;
use crate::host::compaction::run_memory_compaction;
use crate::host::consensus_service::ConsensusService;
use crate::host::forwarding::Forwarding;
use crate::host::health_monitor::HealthMonitor;
use crate::host::heartbeats::Heartbeats;
use crate::host::log_retention::run_log_retention;
use crate::host::log_service::LogService;
use crate::host::memory_watch::MemoryWatch;
use crate::host::operations_service::OperationsService;
use crate::host::replicas::Replicas;
use crate::host::reporter::{self, JoinMode, ReporterContext};
use crate::host::session::Sessions;
use crate::host::step_down::{self, StepDown};
use crate::host::vote_recovery::{self, RecoveryContext, VoteRecovery};
use crate::instruments::{Instruments, TimedStore};
use crate::node::formation::form_directory;
use crate::node::incoming::{Incoming, erase_type};
use crate::node::metrics::{MetricSources, NodeMetrics};
use crate::node::registration::{keep_name, register};
use crate::peers::Peers;
use crate::peers::clock_watch::ClockWatch;
use crate::peers::guard::CertificateGuard;
use crate::peers::health::PeerHealth;
use crate::peers::rollback::RollbackDetector;
use crate::peers::roster::Roster;
use crate::seams::Connector;
use crate::seams::{CALLS_GIVEN_UP_MAX, CONNECTION_WINDOW_LEN, STREAM_WINDOW_LEN};
use crate::state::GroupState;
use crate::stop::{self, supervise};
use crate::types::NodeId;
use crate::wal::{RecoveryReport, Wal, WalStats};
use futures::Stream;
use futures::future::BoxFuture;
use futures::future::FutureExt;
use std::collections::BTreeSet;
use std::io;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::watch;
use tonic::service::interceptor::InterceptedService;
use tonic::transport::server::Connected;
use vestibule_cluster::GrpcCluster;
pub use vestibule_cluster::placement::{GROUPS_MAX, REPLICAS};
use vestibule_cluster::tls::{CertificateMetrics, accept};
use vestibule_cluster::wire::MESSAGE_LEN_MAX;
use vestibule_engine::GroupId;
use vestibule_proto::v1;
use vestibule_proto::v1::access_server::AccessServer;
use vestibule_proto::v1::batch_access_server::BatchAccessServer;
use vestibule_proto::v1::consensus_server::ConsensusServer;
use vestibule_proto::v1::log_service_server::LogServiceServer;
use vestibule_proto::v1::operations_server::OperationsServer;

/// How long open connections may take to end when the node stops.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);

/// How long a stopping node waits until others have taken over its leaderships.
const HAND_OVER_TIMEOUT: Duration = Duration::from_secs(3);

type Server = tokio::task::JoinHandle<Result<(), tonic::transport::Error>>;

/// A running node.
pub struct Node {
    config: NodeConfig,
    pub(crate) replicas: Replicas,
    stop: watch::Sender<bool>,
    failed: watch::Receiver<Option<String>>,
    /// `None` once the node stops.
    server: Mutex<Option<Server>>,
    /// The result of log recovery at startup.
    pub recovery: RecoveryReport,
}

impl Node {
    /// Opens the node's data, starts its groups and serves the connections from `incoming`, which must send without
    /// delay (`TCP_NODELAY`).
    pub async fn start<I, S>(
        options: NodeOptions,
        config: NodeConfig,
        seams: NodeSeams,
        incoming: I,
    ) -> Result<Self, StartError>
    where
        I: Stream<Item = io::Result<S>> + Send + 'static,
        S: AsyncRead + AsyncWrite + Connected + Unpin + Send + 'static,
    {
        Self::start_boxed(options, config, seams, erase_type(incoming)).await
    }

    /// An `async fn` is compiled in the crate that awaits it. Boxing the future compiles it once, in this crate.
    fn start_boxed(
        options: NodeOptions,
        config: NodeConfig,
        seams: NodeSeams,
        incoming: Incoming,
    ) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(Self::open(options, config, seams, incoming))
    }

    async fn open(
        options: NodeOptions,
        config: NodeConfig,
        seams: NodeSeams,
        incoming: Incoming,
    ) -> Result<Self, StartError> {
        let program_level = options.version.level;
        options.check()?;
        config.check_for(options.name.as_deref())?;
        let raft_config = config.raft_config()?;
        let owner = seams.owner;
        let run = seams.clock.now().0;
        let (wal, recovery) = Wal::open(seams.disk, owner, config.wal.clone(), &*seams.spawner, Some(run)).await?;
        let instruments = Arc::new(Instruments::default());
        let store = Arc::new(TimedStore { store: seams.store, instruments: instruments.clone() });
        let (checkpoints, task) = Checkpoints::new(store, owner, config.checkpoint_interval);
        checkpoints.limit_sending(config.snapshot_bytes_per_second);
        checkpoints.limit_dirt(config.checkpoint_bytes);
        checkpoints.limit_pages(config.checkpoint_page_bytes);
        seams.spawner.spawn_blocking_task("checkpointer", Box::pin(task))?;
        let roster =
            Arc::new(Roster::new(config.id, owner.incarnation, &config.peers).with_restore_id(options.restore_id));
        // This gives callers the node's own address before the directory has it.
        roster.record_address(config.id, &config.address);
        let founders = options.init_plan.iter().flat_map(|plan| &plan.founders).filter(|it| !it.name.is_empty());
        roster.set_names(
            founders.map(|it| (it.node, it.name.clone())).chain(options.name.clone().map(|it| (config.id, it))),
        );
        let health = PeerHealth::new(config.id, config.timing, wal.clone());
        let ages = Arc::new(RollbackDetector::new(roster.clone(), wal.clone(), run));
        let connector = seams.connector.clone();
        let peers = Peers::new(&config.cluster, &config.address, roster.clone(), ages, connector, health)
            .map_err(|error| StartError::Config(error.to_string()))?;
        let peers = Arc::new(peers.with_instruments(instruments.clone()).with_program_level(program_level));
        let (stop, follower) = stop::channel();
        let (fail, failed) = watch::channel(None);
        let shared = Shared {
            busy_groups: Default::default(),
            node: config.id,
            proposals: config.proposals,
            timing: config.timing,
            roster,
            clock: seams.clock,
            clock_watch: Arc::new(ClockWatch::new()),
            instruments,
            fail,
        };
        let memory = Arc::new(MemoryWatch::new(config.id, options.meter.clone(), checkpoints.low_memory_flag()));
        let replicas = Replicas {
            program_level,
            snapshot_entries: config.snapshot_entries,
            raft_config,
            vote_recovery: Arc::new(VoteRecovery::new(wal.clone())),
            wal,
            checkpoints,
            peers,
            groups: Arc::new(Groups::default()),
            transitions: Arc::default(),
            pins: Arc::default(),
            memory,
            shared,
            stop: follower,
        };
        let begun = async {
            // For rollback detection, the log must be ahead of every copy of it before this node contacts a peer.
            replicas.wal.write_empty_frame().await?;
            replicas.start_all(&config.join).await
        };
        if let Err(error) = begun.await {
            // The caller may now repair the files, so nothing may write to them any more.
            let closed = replicas.close().await;
            if let Err(error) = &closed.checkpoints {
                tracing::warn!(event = "final_checkpoint_failed", %error, "the checkpoints were not written");
            }
            return Err(match (error, closed.check_can_reopen()) {
                // After `StartError::Checkpoint`, the caller would replace the checkpoints and open the log again.
                (StartError::Checkpoint(damage), Err(cause)) => {
                    let message = format!("the damaged checkpoints ({damage}) cannot be rebuilt now: {cause}");
                    io::Error::new(cause.kind(), message).into()
                }
                (error, _) => error,
            });
        }
        let server = spawn_tasks(&config, &replicas, &options, seams.connector, incoming);
        Ok(Self { config, replicas, stop, failed, server: Mutex::new(Some(server)), recovery })
    }

    /// The node's settings.
    pub fn config(&self) -> &NodeConfig {
        &self.config
    }

    /// Totals of the log since it was opened.
    pub fn wal_stats(&self) -> WalStats {
        self.replicas.wal.stats()
    }

    /// The metrics of the node.
    pub fn metrics(&self) -> NodeMetrics {
        let Replicas { wal, checkpoints, peers, groups, shared, memory, .. } = self.replicas.clone();
        let Shared { timing, clock, clock_watch, instruments, .. } = shared;
        let silence_max = timing.leader_timeout();
        let certificates = CertificateMetrics::new(clock.clone());
        certificates.add("own", peers.connector().clone());
        let parts = MetricSources {
            wal,
            checkpoints,
            peers,
            groups,
            clock,
            clock_watch,
            instruments,
            memory,
            pins: self.replicas.pins.clone(),
            program_level: self.replicas.program_level,
            leader_timeout: silence_max,
        };
        NodeMetrics::new(parts, certificates)
    }

    /// The applied state of a group with a replica here.
    pub fn state(&self, group: GroupId) -> Option<Arc<GroupState>> {
        self.replicas.groups.get(group).ok().map(|group| group.state.clone())
    }

    /// The node that leads a group, as far as this one knows.
    pub fn leader(&self, group: GroupId) -> Option<NodeId> {
        Some(self.replicas.groups.get(group).ok()?.leader()?.0)
    }

    /// Waits for a fatal error and returns it. The caller must then stop the node and exit the process.
    pub async fn failed(&self) -> String {
        let mut failed = self.failed.clone();
        let a_group = async move {
            let reason = failed.wait_for(Option::is_some).await.ok().and_then(|reason| reason.clone());
            reason.unwrap_or_else(|| "the node is gone".to_owned())
        };
        tokio::select! {
            // Report the first failure, not those that follow from it.
            biased;
            reason = self.replicas.wal.failed() => reason,
            reason = self.replicas.checkpoints.failed() => reason,
            reason = self.replicas.shared.roster.expelled() => reason,
            reason = a_group => reason,
        }
    }

    /// After [`Self::failed`], the reason why a restart would not help, if that is known.
    pub fn expulsion(&self) -> Option<Expulsion> {
        self.replicas.shared.roster.expulsion()
    }

    /// Transfers the node's leaderships, stops answering, writes all changes and closes the files.
    pub async fn shutdown(&self) -> io::Result<()> {
        // If the transfers time out, the other nodes elect new leaders shortly afterwards.
        match tokio::time::timeout(
            HAND_OVER_TIMEOUT.max(3 * self.config.timing.election_max),
            step_down::transfer_all_leaderships(&self.replicas.groups, &self.replicas.peers),
        )
        .await
        {
            Ok(left) => left.iter().for_each(|(group, reason)| {
                tracing::info!(
                    event = "shutdown_transfer_failed",
                    %group,
                    reason,
                    "the leadership was not handed over"
                );
            }),
            Err(_) => {
                tracing::warn!(
                    event = "shutdown_transfer_timed_out",
                    node = self.config.id,
                    "timed out transferring this node's leaderships"
                );
            }
        }
        self.kill().await
    }

    /// Stops the node without transferring its leaderships, so its peers must detect the failure and hold elections.
    /// Unlike a crash, this flushes and closes the files, so that the same process can open them again.
    pub async fn kill(&self) -> io::Result<()> {
        self.stop.send_replace(true);
        let closed = self.replicas.close().await;
        let server = self.server.lock().expect("no holder of this lock panics").take();
        if let Some(mut server) = server
            && tokio::time::timeout(CLOSE_TIMEOUT, &mut server).await.is_err()
        {
            server.abort();
        }
        closed.log.and(closed.checkpoints)
    }
}

/// Starts the background tasks. Returns the gRPC server's task.
fn spawn_tasks(
    config: &NodeConfig,
    replicas: &Replicas,
    options: &NodeOptions,
    connector: Arc<dyn Connector>,
    incoming: Incoming,
) -> Server {
    let Replicas {
        wal, checkpoints, peers, vote_recovery: unsettled, groups, transitions, shared, memory, stop, ..
    } = replicas.clone();
    let Shared { node, timing, clock, clock_watch, instruments, fail, .. } = shared;
    let founders: BTreeSet<NodeId> = config.peers.keys().copied().collect();
    // Include the node itself: a node that was added without knowing others may come to lead the directory.
    let mut seeds = vec![config.address.clone()];
    for address in config.peers.values().chain(&config.join) {
        if !seeds.contains(address) {
            seeds.push(address.clone());
        }
    }
    let cluster = GrpcCluster::new(seeds, connector);
    let heartbeats = Arc::new(Heartbeats {
        node,
        interval: timing.heartbeat,
        groups: groups.clone(),
        peers: peers.clone(),
        clock: clock.clone(),
        clock_watch: clock_watch.clone(),
        vote_recovery: unsettled.clone(),
        memory: memory.clone(),
        sent_responses: Mutex::default(),
    });
    let settings = Settings {
        founders: founders.clone(),
        group_count: config.groups,
        showtime_timeout: config.showtime_timeout,
        freeze_window: options.freeze_window,
        rebalance_after: options.rebalance_after,
        weight_min: options.weight_min,
        replace_dead_after: options.replace_dead_after,
    };
    let (controller, handle) =
        Controller::start(settings, groups.clone(), peers.clone(), clock.clone(), cluster.clone());
    let server = serve(config, replicas, options, heartbeats.clone(), handle, incoming);

    let run = |name: &str, task: BoxFuture<'static, ()>| supervise(fail.clone(), name, task);
    let hosted = groups.clone();
    let shares_groups = move || hosted.all().iter().any(|group| group.voters().len() > 1);
    run("clock monitor", clock_watch.clone().run(peers.clone(), clock.clone(), shares_groups, stop.clone()).boxed());
    let recovery_context = RecoveryContext {
        node,
        founders,
        vote_recovery: unsettled.clone(),
        groups: groups.clone(),
        transitions,
        peers: peers.clone(),
    };
    run("vote recovery", stop.clone().run_until_stopped(vote_recovery::run_recovery(recovery_context)).boxed());
    run("idle frame writer", peers.rollback_detector().clone().write_idle_frames(stop.clone()).boxed());
    run("metadata watcher", replicas.clone().watch_directory().boxed());
    let formation = form_directory(config.clone(), groups.clone(), unsettled);
    run("metadata group bootstrap", stop.clone().run_until_stopped(formation).boxed());
    if let Some(name) = options.name.clone() {
        let task = keep_name(name, config.address.clone(), groups.clone(), peers.clone(), cluster.clone());
        run("name registration", stop.clone().run_until_stopped(task).boxed());
    }
    let rediscovery = rediscovery::find_moved_peers(config.clone(), groups.clone(), peers.clone(), cluster.clone());
    run("rediscovery", stop.clone().run_until_stopped(rediscovery).boxed());
    run("registration", stop.clone().run_until_stopped(register(config.clone(), peers.clone(), cluster)).boxed());
    run(
        "tidying",
        stop.clone()
            .run_until_stopped(run_memory_compaction(groups.clone(), clock.clone(), options.pack_after))
            .boxed(),
    );
    let step_down = Arc::new(StepDown {
        wal: wal.clone(),
        clock,
        clock_watch,
        groups: groups.clone(),
        peers: peers.clone(),
        memory: replicas.memory.clone(),
    });
    run("health monitor", stop.clone().run_until_stopped(HealthMonitor::new(step_down.clone()).run()).boxed());
    run("step-down", stop.clone().run_until_stopped(step_down.run()).boxed());
    run("controller", stop.clone().run_until_stopped(controller).boxed());
    let retention = run_log_retention(
        config.segments_max,
        wal.clone(),
        groups.clone(),
        checkpoints,
        peers.clone(),
        replicas.pins.clone(),
        stop.clone(),
    );
    run("log retention", retention.boxed());
    run("heartbeats", stop.clone().run_until_stopped(async move { heartbeats.run().await }).boxed());
    let join_mode = match (config.peers.is_empty(), config.join.is_empty()) {
        (false, _) => JoinMode::Founds,
        (true, false) => JoinMode::Joins(config.join.join(", ")),
        (true, true) => JoinMode::Waits,
    };
    let silence_max = timing.leader_timeout();
    let reporter_context =
        ReporterContext { node, join_mode, leader_timeout: silence_max, groups, peers, instruments, memory, wal };
    run("reporter", stop.run_until_stopped(reporter::run(reporter_context)).boxed());
    server
}

fn serve(
    config: &NodeConfig,
    replicas: &Replicas,
    options: &NodeOptions,
    heartbeats: Arc<Heartbeats>,
    controller: ControllerHandle,
    incoming: Incoming,
) -> Server {
    let tls = config.tls.clone();
    let guard = CertificateGuard::new(tls.as_ref());
    let consensus = ConsensusServer::new(ConsensusService {
        cluster: config.cluster.clone(),
        replicas: replicas.clone(),
        heartbeats,
    })
    .max_decoding_message_size(MESSAGE_LEN_MAX)
    .max_encoding_message_size(MESSAGE_LEN_MAX);
    let has_served = replicas.groups.get(GroupId::DIRECTORY).is_ok_and(|group| group.state.progress().next_index > 0);
    // A new cluster starts at level 1, and must rise to the level of its founders.
    let holds_level = options.hold_cluster_version && (has_served || config.peers.is_empty());
    let clients = Arc::new(Clients::new(options.version.client_memory, has_served));
    let description = v1::NodeDescription {
        node: config.id,
        plan: options.init_plan.clone(),
        holds_cluster_version: holds_level,
        ..enrolment::describe(config, options.name.as_deref().unwrap_or_default(), replicas.shared.roster.incarnation())
    };
    let operations = OperationsService { description, guard, clients: Some(clients.clone()), plans: None };
    let sessions = Sessions {
        node: config.id,
        program_level: replicas.program_level,
        command_len_max: replicas.wal.entry_len_max() - 64,
        groups: replicas.groups.clone(),
        peers: replicas.peers.clone(),
        forwarding: Forwarding::new(replicas.peers.clone(), replicas.shared.instruments.clone()),
        instruments: replicas.shared.instruments.clone(),
        clock: replicas.shared.clock.clone(),
        clock_watch: replicas.shared.clock_watch.clone(),
        memory: replicas.memory.clone(),
        count: AtomicU64::new(0),
    };
    let access = Arc::new(AccessService {
        holds_level,
        cluster: config.cluster.clone(),
        program_level: replicas.program_level,
        groups: replicas.groups.clone(),
        checkpoints: replicas.checkpoints.clone(),
        wal: replicas.wal.clone(),
        peers: replicas.peers.clone(),
        clock: replicas.shared.clock.clone(),
        clock_watch: replicas.shared.clock_watch.clone(),
        instruments: replicas.shared.instruments.clone(),
        memory: replicas.memory.clone(),
        stop: replicas.stop.clone(),
        guard,
        sessions: Arc::new(sessions),
        controller,
        pins: replicas.pins.clone(),
        zone: options.zone.clone().unwrap_or_default(),
        clients,
    });
    let batch_access = BatchAccessServer::from_arc(access.clone())
        .max_decoding_message_size(MESSAGE_LEN_MAX)
        .max_encoding_message_size(MESSAGE_LEN_MAX);
    let access = AccessServer::from_arc(access)
        .max_decoding_message_size(MESSAGE_LEN_MAX)
        .max_encoding_message_size(MESSAGE_LEN_MAX);
    let log = LogServiceServer::new(LogService { cluster: config.cluster.clone(), guard, replicas: replicas.clone() });
    let server = tonic::transport::Server::builder()
        .initial_connection_window_size(CONNECTION_WINDOW_LEN)
        .initial_stream_window_size(STREAM_WINDOW_LEN)
        .http2_keepalive_interval(Some(Duration::from_secs(2)))
        .http2_keepalive_timeout(Some(Duration::from_secs(2)))
        // Callers are cluster members. They cancel calls when this node is slow, which is not a rapid-reset attack.
        .http2_max_pending_accept_reset_streams(Some(CALLS_GIVEN_UP_MAX))
        .http2_max_local_error_reset_streams(None)
        .add_service(InterceptedService::new(consensus, guard.peer_interceptor(replicas.shared.roster.clone())))
        .add_service(InterceptedService::new(OperationsServer::new(operations), guard.client_interceptor()))
        .add_service(InterceptedService::new(log, guard.client_interceptor()))
        .add_service(InterceptedService::new(batch_access, guard.client_interceptor()))
        .add_service(InterceptedService::new(access, guard.client_interceptor()));
    let mut until = replicas.stop.clone();
    let until = async move { until.stopped().await };
    match tls {
        Some(tls) => tokio::spawn(server.serve_with_incoming_shutdown(accept(tls, incoming), until)),
        None => tokio::spawn(server.serve_with_incoming_shutdown(incoming, until)),
    }
}
