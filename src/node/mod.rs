//! `vestibule node`: one node of a cluster.

mod enrolment;

use crate::cli::NodeArgs;
use crate::process::allocator::CollectingSpawner;
use crate::process::exit_code::{self, invalid_config};
use crate::process::metrics;
use crate::process::shutdown::shutdown_signal;
use crate::security::Security;
use anyhow::Context;
use enrolment::{identify, incoming};
use std::net::SocketAddr;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tonic::transport::server::TcpIncoming;
use vestibule_raft::data::{Aside, DataDir};
use vestibule_raft::node::metrics::NodeMetrics;
use vestibule_raft::node::{Expulsion, Node, NodeConfig, NodeOptions, NodeSeams, StartError};
use vestibule_raft::seams::{CheckpointStore, Clock, ProcessMemory, SystemClock, SystemIds};
use vestibule_raft::types::NodeId;

/// How often a node with quarantined checkpoints checks whether their data has been recovered.
const RECOVERY_CHECK_INTERVAL: Duration = Duration::from_millis(200);
/// The number of checks between log reminders about quarantined checkpoints.
const CHECKS_PER_REMINDER: u32 = 150;

/// A node and the lock on its data directory.
pub(crate) struct RunningNode {
    pub(crate) node: Node,
    _data: DataDir,
}

fn check(config: &NodeConfig, options: &NodeOptions, security: &Security) -> anyhow::Result<()> {
    options.check()?;
    config.check_for(options.name.as_deref())?;
    security.check_connect(config.peers.values().chain(&config.join).chain([&config.address])).map_err(invalid_config)
}

/// Starts a node on `listener` over the data in `directory`.
pub(crate) async fn start(
    config: NodeConfig,
    mut options: NodeOptions,
    clock: Arc<dyn Clock>,
    directory: &Path,
    listener: TcpListener,
    security: &Security,
) -> anyhow::Result<RunningNode> {
    let config = NodeConfig { tls: security.tls().cloned(), ..config };
    let id = config.id;
    // Checked before the directory is marked as this node's.
    check(&config, &options, security)?;
    let data = DataDir::open(directory, &config.cluster, id, &SystemIds)?;
    options.restore_id = crate::ctl::restore::read_id(directory)?;
    let store = match data.checkpoint_store() {
        Ok(store) => store,
        Err(error) if error.is_damage() => quarantine_checkpoints(&data, id, &error)?,
        Err(error) => {
            return Err(error).context("cannot open the checkpoints; they may be intact, so nothing was changed");
        }
    };
    let mut seams = NodeSeams {
        clock,
        connector: security.connector(),
        spawner: Arc::new(CollectingSpawner),
        disk: data.wal_disk()?,
        store,
        owner: data.owner(),
    };
    // Keep the original socket, since a second start attempt may need it.
    let listener = listener.into_std()?;
    let begin = |seams: NodeSeams, incoming: TcpIncoming| Node::start(options.clone(), config.clone(), seams, incoming);
    let node = match begin(seams.clone(), incoming(&listener)?).await {
        Err(StartError::Checkpoint(error)) => {
            drop(seams.store);
            seams.store = quarantine_checkpoints(&data, id, &error)?;
            begin(seams, incoming(&listener)?).await?
        }
        other => other?,
    };
    tokio::spawn(watch_recovery(id, data.aside(), node.metrics()));
    if let Some((segment, offset)) = node.recovery.trimmed {
        tracing::warn!(
            event = "log_tail_truncated",
            node = id,
            segment = format!("{segment:016x}"),
            offset,
            "truncated a possibly incomplete write"
        );
    }
    Ok(RunningNode { node, _data: data })
}

/// Quarantines damaged checkpoints. Their data is recovered from the log, and from peers where the log was compacted.
fn quarantine_checkpoints(
    data: &DataDir,
    node: NodeId,
    error: &(dyn std::error::Error + 'static),
) -> anyhow::Result<Arc<dyn CheckpointStore>> {
    let store = data.replace_checkpoint_store()?;
    let aside = data.aside().list()?.into_values().next_back().unwrap_or_default();
    tracing::error!(
        event = "checkpoints_quarantined",
        node,
        error,
        aside = %aside.display(),
        "damaged checkpoints were quarantined; rebuilding them from the log and from peers"
    );
    Ok(store)
}

/// Deletes quarantined checkpoints once all their data is recovered. Until then it logs their location, since they may
/// be the only copy.
async fn watch_recovery(node: NodeId, aside: Aside, metrics: NodeMetrics) {
    for check in 1_u32.. {
        let quarantined = match aside.list() {
            Ok(quarantined) if quarantined.is_empty() => return,
            Ok(quarantined) => quarantined,
            Err(error) => {
                return tracing::warn!(
                    event = "quarantine_list_failed",
                    node,
                    %error,
                    "cannot list quarantined checkpoints"
                );
            }
        };
        tokio::time::sleep(RECOVERY_CHECK_INTERVAL).await;
        match metrics.missing() {
            None => {
                // Removing the files may block for a moment.
                match tokio::task::spawn_blocking(move || aside.remove())
                    .await
                    .unwrap_or_else(|error| Err(error.into()))
                {
                    Ok(()) => tracing::info!(
                        event = "recovery_completed",
                        node,
                        "recovery complete; quarantined checkpoints removed"
                    ),
                    Err(error) => {
                        tracing::warn!(
                            event = "quarantine_removal_failed",
                            node,
                            %error,
                            "cannot remove quarantined checkpoints"
                        )
                    }
                }
                return;
            }
            Some(missing) if check.is_multiple_of(CHECKS_PER_REMINDER) => {
                let copies: Vec<_> = quarantined.into_values().map(|path| path.display().to_string()).collect();
                tracing::error!(
                    event = "recovery_incomplete",
                    node,
                    missing,
                    copies = copies.join(", "),
                    "recovery from the log and from peers is incomplete; if no peer has the data, \
                     these quarantined checkpoints are the only copy"
                );
            }
            Some(_) => {}
        }
    }
}

/// Opens the socket on which a node listens.
pub(crate) async fn listen(address: SocketAddr) -> anyhow::Result<TcpListener> {
    TcpListener::bind(address).await.with_context(|| format!("cannot listen on {address}"))
}

fn config(args: &NodeArgs) -> NodeConfig {
    let address = args.advertise.clone();
    // A named node learns its id later.
    let id = args.id.unwrap_or(1);
    let join = [&args.join.0[..], &args.seeds].concat();
    let mut config = match &args.peers {
        Some(peers) => NodeConfig::new(id, &args.cluster, peers.0.clone(), args.groups),
        None => NodeConfig::joining(id, &args.cluster, args.listen.to_string(), join),
    };
    config.groups = args.groups;
    config.timing.heartbeat = Duration::from_millis(args.heartbeat_interval_ms);
    config.timing.election_min = Duration::from_millis(args.election_timeout_ms * 4 / 7);
    config.timing.election_max = Duration::from_millis(args.election_timeout_ms);
    config.address = address.unwrap_or(config.address);
    args.sizes.apply(&mut config);
    config
}

/// The options of a node that measures its memory with `memory`.
pub(crate) fn options(memory: ProcessMemory, freeze_window: Duration) -> NodeOptions {
    NodeOptions { meter: Arc::new(memory), freeze_window, ..NodeOptions::default() }
}

/// The memory of this process, and the lower of the limits that the operator and the system set.
fn memory(args: &NodeArgs) -> ProcessMemory {
    let memory = ProcessMemory::new(args.memory_mib.map(|mib| mib << 20));
    if let (Some(given), Some(available)) = (args.memory_mib, memory.available_bytes().map(|bytes| bytes >> 20))
        && given > available
    {
        tracing::warn!(
            event = "memory_limit_lowered",
            node = args.id,
            given_mib = given,
            available_mib = available,
            "--memory-mib exceeds the memory of this container or machine: using the lower limit"
        );
    }
    memory
}

/// Reports the first panic of any task, including openraft's own, so that the node never stays half alive. The threads
/// of the log and the checkpoints are not tasks: they handle their panics themselves.
fn watch_panics() -> tokio::sync::mpsc::Receiver<String> {
    let (report, panics) = tokio::sync::mpsc::channel(1);
    let print = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        print(panic);
        if tokio::task::try_id().is_some() {
            let _ = report.try_send(format!("a task {panic}"));
        }
    }));
    panics
}

/// Reads the certificates and checks the settings, without opening the data or a port.
pub(crate) fn prepare(args: &NodeArgs) -> anyhow::Result<(Security, NodeConfig, NodeOptions)> {
    let security = Security::new(&args.security)?;
    security.check_listen(args.listen).map_err(invalid_config)?;
    metrics::check_address(args.metrics, args.insecure_metrics || args.security.insecure_plaintext)?;
    let election_ms = args.election_timeout_ms;
    let least_ms = 3 * args.heartbeat_interval_ms;
    if election_ms < least_ms {
        let reason = format!(
            "invalid --election-timeout-ms {election_ms}: expected at least {least_ms}, three heartbeat intervals"
        );
        return Err(StartError::Config(reason).into());
    }
    let mut options = options(memory(args), Duration::from_secs(60 * args.rebalance_freeze_minutes));
    options.zone = args.zone.clone().filter(|zone| !zone.is_empty());
    options.pack_after = Duration::from_secs(args.compress_after_hours * 60 * 60);
    options.name.clone_from(&args.name);
    options.replace_dead_after = Some(Duration::from_secs(args.replace_dead_after.into())).filter(|it| !it.is_zero());
    options.hold_cluster_version = args.hold_cluster_version;
    let config = NodeConfig { tls: security.tls().cloned(), ..config(args) };
    check(&config, &options, &security)?;
    Ok((security, config, options))
}

pub(crate) async fn run(args: NodeArgs) -> anyhow::Result<ExitCode> {
    if args.print_paths {
        let tls = &args.security;
        [&Some(args.data), &tls.tls_key, &tls.tls_cert, &tls.tls_ca]
            .into_iter()
            .flatten()
            .for_each(|it| println!("{}", it.display()));
        return Ok(ExitCode::SUCCESS);
    }
    let (security, mut config, mut options) = prepare(&args)?;
    crate::process::open_files::raise_for_node();
    let listener = listen(args.listen).await?;
    let listens = listener.local_addr()?;
    let metrics_handle = metrics::MetricsHandle::default();
    if let Some(address) = args.metrics {
        // Start early, so that readiness probes work during startup.
        tokio::spawn(metrics::serve(listen(address).await?, metrics_handle.clone()));
    }
    security.watch_certificates();
    let listener = listener.into_std()?;
    // As the first process of a container, a waiting node would ignore SIGTERM without a handler.
    let mut early_stop = None;
    if let Some(name) = &args.name {
        let grace = options.replace_dead_after.or(NodeOptions::default().replace_dead_after).unwrap_or_default();
        let asked_to_stop = early_stop.insert(Box::pin(shutdown_signal()?));
        tokio::select! {
            plan = identify(name, grace, &mut config, &args.data, &listener, &security) => options.init_plan = plan?,
            () = asked_to_stop => return Ok(ExitCode::SUCCESS),
        }
    }
    if args.peers.is_some() && !args.data.join("identity").exists() {
        tracing::warn!(
            event = "founding_without_init",
            node = config.id,
            data = %args.data.display(),
            "the data directory has no identity file, so --peers may found a new cluster"
        );
    }
    let id = config.id;
    let listener = TcpListener::from_std(listener)?;
    let mut panics = watch_panics();
    let running = start(config, options, Arc::new(SystemClock), &args.data, listener, &security).await?;
    let asked_to_stop = early_stop.map_or_else(|| shutdown_signal().map(Box::pin), Ok)?;
    if args.metrics.is_some() {
        tokio::spawn(metrics_handle.get_or_init(|| running.node.metrics()).clone().track_sales());
    }
    tokio::spawn(crate::admin::identity::run_maintenance(listens, security.clone(), args.data.clone(), args.key_days));
    let recovery = &running.node.recovery;
    tracing::info!(
        event = "node_data_opened",
        node = id,
        listen = %args.listen,
        data = %args.data.display(),
        segments = recovery.segments,
        records = recovery.records,
        "the node has opened its data and is connecting to peers"
    );
    crate::process::systemd::notify_ready();
    let failure = tokio::select! {
        () = asked_to_stop => None,
        reason = running.node.failed() => Some(reason),
        Some(reason) = panics.recv() => Some(reason),
    };
    if let Some(reason) = failure {
        // Exit without flushing or responding: the log alone determines what is durable.
        tracing::error!(event = "node_failed", node = id, reason, "the node cannot go on");
        eprintln!("vestibule: node {id} cannot go on: {reason}");
        if args.name.is_some() && running.node.expulsion() == Some(Expulsion::Removed) {
            eprintln!("To join again as a new node, start it with an empty data directory.");
        }
        return Ok(exit_code::of_expulsion(running.node.expulsion()));
    }
    tracing::info!(event = "node_stopping", node = id, "the node is shutting down");
    running.node.shutdown().await?;
    Ok(ExitCode::SUCCESS)
}
