//! `vestibule node`: one node of a cluster.

use crate::cli::NodeArgs;
use crate::metrics;
use crate::security::Security;
use crate::shutdown::shutdown_signal;
use anyhow::{Context, ensure};
use std::net::SocketAddr;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tonic::transport::server::TcpIncoming;
use vestibule_raft::data::{Aside, DataDir};
use vestibule_raft::node::metrics::NodeMetrics;
use vestibule_raft::node::{Node, NodeConfig, NodeOptions, NodeSeams, StartError};
use vestibule_raft::seams::{CheckpointStore, Clock, ProcessMemory, SystemClock, SystemIds, ThreadSpawner};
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

/// Starts a node on `listener` over the data in `directory`.
pub(crate) async fn start(
    config: NodeConfig,
    options: NodeOptions,
    clock: Arc<dyn Clock>,
    directory: &Path,
    listener: TcpListener,
    security: &Security,
) -> anyhow::Result<RunningNode> {
    let config = NodeConfig { tls: security.tls().cloned(), ..config };
    let id = config.id;
    // Checked before the directory is marked as this node's.
    config.check()?;
    options.check()?;
    security.check_connect(config.peers.values().chain(&config.join).chain([&config.address]))?;
    let data = DataDir::open(directory, &config.cluster, id, &SystemIds)?;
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
        spawner: Arc::new(ThreadSpawner),
        disk: data.wal_disk()?,
        store,
        owner: data.owner(),
    };
    // Keep the original socket, since a second start attempt may need it.
    let listener = listener.into_std()?;
    // The server's settings do not apply to sockets that it is given, so they are set here. With Nagle's algorithm, a
    // response may wait 40 ms for the acknowledgement of the one before.
    let incoming = |listener: &std::net::TcpListener| -> anyhow::Result<TcpIncoming> {
        Ok(TcpIncoming::from(TcpListener::from_std(listener.try_clone()?)?).with_nodelay(Some(true)))
    };
    let begin =
        |seams: NodeSeams, incoming: TcpIncoming| Node::start_with(options.clone(), config.clone(), seams, incoming);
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
        tracing::warn!(node = id, "truncated a possibly incomplete write in segment {segment:016x} at byte {offset}");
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
            Err(error) => return tracing::warn!(node, %error, "cannot list quarantined checkpoints"),
        };
        tokio::time::sleep(RECOVERY_CHECK_INTERVAL).await;
        match metrics.missing() {
            None => {
                // Removing the files may block for a moment.
                match tokio::task::spawn_blocking(move || aside.remove())
                    .await
                    .unwrap_or_else(|error| Err(error.into()))
                {
                    Ok(()) => tracing::info!(node, "recovery complete; quarantined checkpoints removed"),
                    Err(error) => tracing::warn!(node, %error, "cannot remove quarantined checkpoints"),
                }
                return;
            }
            Some(missing) if check.is_multiple_of(CHECKS_PER_REMINDER) => {
                let copies: Vec<_> = quarantined.into_values().map(|path| path.display().to_string()).collect();
                tracing::error!(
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

pub(crate) fn config(args: &NodeArgs) -> NodeConfig {
    let address = args.advertise.clone();
    let mut config = match &args.peers {
        Some(peers) => NodeConfig::new(args.id, &args.cluster, peers.0.clone(), args.groups),
        None => NodeConfig::joining(args.id, &args.cluster, args.listen.to_string(), args.join.0.clone()),
    };
    config.address = address.unwrap_or(config.address);
    args.sizes.apply(&mut config);
    config
}

/// The options of a node that measures its memory with `memory`.
pub(crate) fn options(memory: ProcessMemory, calm: Duration) -> NodeOptions {
    let mut options = NodeOptions::default();
    options.meter = Arc::new(memory);
    options.calm = calm;
    options
}

/// The memory of this process, and the lower of the limits that the operator and the system set.
fn memory(args: &NodeArgs) -> ProcessMemory {
    let memory = ProcessMemory::new(args.memory_mib.map(|mib| mib << 20));
    if let (Some(given), Some(available)) = (args.memory_mib, memory.available_bytes().map(|bytes| bytes >> 20))
        && given > available
    {
        tracing::warn!(
            node = args.id,
            "--memory-mib is {given}, but this container or machine has {available} MiB: using the lower limit"
        );
    }
    memory
}

pub(crate) async fn run(args: NodeArgs) -> anyhow::Result<ExitCode> {
    let security = Security::new(&args.security)?;
    security.check_listen(args.listen)?;
    crate::open_files::raise_for_node();
    let listener = listen(args.listen).await?;
    let listens = listener.local_addr()?;
    let metrics_listener = match args.metrics {
        Some(address) => {
            let may_be_read = address.ip().is_loopback() || args.insecure_metrics || args.security.insecure_plaintext;
            ensure!(
                may_be_read,
                "metrics on {address} would be plain text beyond this machine: serve them on a loopback address, or \
                 give --insecure-metrics where everybody may read them"
            );
            Some(listen(address).await?)
        }
        None => None,
    };
    let metrics_handle = metrics::MetricsHandle::default();
    if let Some(listener) = metrics_listener {
        // Start early, so that readiness probes work during startup.
        tokio::spawn(metrics::serve(listener, metrics_handle.clone()));
    }
    let mut options = options(memory(&args), Duration::from_secs(60 * args.rebalance_freeze_minutes));
    options.zone.clone_from(&args.zone);
    options.pack_after = Duration::from_secs(args.compress_after_hours * 60 * 60);
    let running = start(config(&args), options, Arc::new(SystemClock), &args.data, listener, &security).await?;
    let asked_to_stop = shutdown_signal()?;
    metrics_handle.get_or_init(|| running.node.metrics());
    security.watch_certificates();
    tokio::spawn(crate::identity::run_maintenance(listens, security.clone(), args.data.clone(), args.key_days));
    let recovery = &running.node.recovery;
    tracing::info!(
        node = args.id,
        listen = %args.listen,
        data = %args.data.display(),
        segments = recovery.segments,
        records = recovery.records,
        "the node has opened its data and is connecting to peers"
    );
    tokio::select! {
        () = asked_to_stop => {}
        reason = running.node.failed() => {
            // Exit without flushing or responding: the log alone determines what is durable.
            tracing::error!(node = args.id, reason, "the node cannot go on");
            eprintln!("vestibule: node {} cannot go on: {reason}", args.id);
            return Ok(ExitCode::FAILURE);
        }
    }
    tracing::info!(node = args.id, "the node is shutting down");
    running.node.shutdown().await?;
    Ok(ExitCode::SUCCESS)
}
