//! The demo's nodes, which an operator can kill and restart on `/cluster`.

use crate::node::{self, RunningNode};
use crate::security::Security;
use anyhow::{Context, bail, ensure};
use futures::StreamExt;
use futures::future::{BoxFuture, join_all};
use futures::stream::FuturesUnordered;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinHandle;
use vestibule_cluster::admin::Admin;
use vestibule_engine::Timestamp;
use vestibule_gateway::NodeControl;
use vestibule_raft::node::NodeConfig;
use vestibule_raft::seams::{Clock, ProcessMemory, SystemClock};

const CLUSTER: &str = "demo";
/// The rebalancing freeze around a sale's opening. It is short because the demo opens its sales within seconds.
const REBALANCE_FREEZE: Duration = Duration::from_secs(10);

/// Owns the nodes, and handles requests to kill or restart them one at a time.
pub(crate) struct Supervisor {
    slots: BTreeMap<u64, Slot>,
    admin: Admin,
    requests: mpsc::Receiver<Request>,
    handle: Arc<Handle>,
}

impl Supervisor {
    /// Starts a node on each listener, with its data below `root`.
    pub(crate) async fn start(
        root: &Path,
        peers: &BTreeMap<u64, String>,
        groups: u32,
        listeners: BTreeMap<u64, TcpListener>,
        admin: Admin,
    ) -> anyhow::Result<Self> {
        let mut slots = BTreeMap::new();
        for (id, listener) in listeners {
            let mut config = NodeConfig::new(id, CLUSTER, peers.clone(), groups);
            // Unoptimised nodes on a busy machine cannot answer heartbeats in time, and elect no leader.
            if cfg!(debug_assertions) && peers.len() > 1 {
                let timing = &mut config.timing;
                for interval in [&mut timing.heartbeat, &mut timing.election_min, &mut timing.election_max] {
                    *interval *= 4;
                }
            }
            let mut slot = Slot {
                config,
                directory: node_directory(root, id),
                socket: listener.into_std()?,
                running: None,
                rejecter: None,
            };
            slot.start().await?;
            slots.insert(id, slot);
        }
        let (sender, requests) = mpsc::channel(1);
        let running = watch::Sender::new(slots.keys().map(|id| (*id, true)).collect());
        Ok(Self { slots, admin, requests, handle: Arc::new(Handle { requests: sender, running }) })
    }

    pub(crate) fn control(&self) -> Arc<dyn NodeControl> {
        self.handle.clone()
    }

    /// Handles requests until `stop` completes or a running node fails.
    pub(crate) async fn run_until(&mut self, stop: impl Future<Output = ()>) -> anyhow::Result<()> {
        let mut stop = std::pin::pin!(stop);
        loop {
            let request = tokio::select! {
                () = &mut stop => break,
                Some((id, reason)) = first_failure(&self.slots) => bail!("node {id} cannot go on: {reason}"),
                Some(request) = self.requests.recv() => request,
            };
            let result = self.set_running(request.node, request.running).await;
            // The operator may have left the page.
            let _ = request.reply.send(result.map_err(|error| format!("{error:#}")));
        }
        // Unanswered requests would delay the gateway's shutdown.
        self.requests.close();
        while self.requests.try_recv().is_ok() {}
        Ok(())
    }

    async fn set_running(&mut self, id: u64, running: bool) -> anyhow::Result<()> {
        if !running && self.is_running(id) {
            self.require_quorum_without(id).await?;
        }
        let slot = self.slots.get_mut(&id).with_context(|| format!("the demo has no node {id}"))?;
        let result = if running { slot.start().await } else { slot.kill().await };
        self.handle.running.send_replace(self.slots.keys().map(|id| (*id, self.is_running(*id))).collect());
        result
    }

    fn is_running(&self, id: u64) -> bool {
        self.slots.get(&id).is_some_and(|slot| slot.running.is_some())
    }

    /// Sessions are stored in the cluster, so losing quorum could lock the operator out of the Restart button.
    async fn require_quorum_without(&self, id: u64) -> anyhow::Result<()> {
        let overview = self.admin.overview().await;
        ensure!(overview.answers().next().is_some(), "no node reported its status in time; try again");
        for group in overview.answers().flat_map(|report| &report.groups).filter(|group| group.voters.contains(&id)) {
            let left = group.voters.iter().filter(|&&voter| voter != id && self.is_running(voter)).count();
            ensure!(
                left > group.voters.len() / 2,
                "group {} would lose quorum without node {id}; restart any killed node first, and keep at least three \
                 nodes active",
                group.group
            );
        }
        Ok(())
    }

    /// Shuts the running nodes down gracefully.
    pub(crate) async fn shutdown(&self) -> std::io::Result<()> {
        let nodes = self.slots.values().filter_map(|slot| slot.running.as_ref());
        join_all(nodes.map(|running| running.node.shutdown())).await.into_iter().collect()
    }
}

/// Waits until a running node fails, and returns its id and the reason.
async fn first_failure(slots: &BTreeMap<u64, Slot>) -> Option<(u64, String)> {
    let mut failures = FuturesUnordered::new();
    for running in slots.values().filter_map(|slot| slot.running.as_ref()) {
        failures.push(async move { (running.node.config().id, running.node.failed().await) });
    }
    failures.next().await
}

pub(crate) fn node_directory(root: &Path, id: u64) -> PathBuf {
    root.join(format!("node{id}"))
}

/// A running or killed node.
struct Slot {
    config: NodeConfig,
    directory: PathBuf,
    /// Stays bound while the node is down, because another demo would otherwise take the free port.
    socket: std::net::TcpListener,
    running: Option<RunningNode>,
    /// Closes incoming connections while the node is down, so that callers fail fast.
    rejecter: Option<JoinHandle<()>>,
}

impl Slot {
    fn listener(&self) -> std::io::Result<TcpListener> {
        TcpListener::from_std(self.socket.try_clone()?)
    }

    /// After a failure the node stays down, and the call can be repeated.
    async fn start(&mut self) -> anyhow::Result<()> {
        if self.running.is_some() {
            return Ok(());
        }
        let config = self.config.clone();
        let listener = self.listener()?;
        let options = node::options(ProcessMemory::new(None), REBALANCE_FREEZE);
        let clock = Arc::new(LaptopClock);
        let started = node::start(config, options, clock, &self.directory, listener, &Security::Loopback).await;
        self.running = Some(started.with_context(|| format!("node {} cannot start", self.config.id))?);
        if let Some(rejecter) = self.rejecter.take() {
            rejecter.abort();
        }
        Ok(())
    }

    async fn kill(&mut self) -> anyhow::Result<()> {
        let listener = self.listener()?;
        let Some(running) = self.running.take() else { return Ok(()) };
        self.rejecter = Some(tokio::spawn(async move { while listener.accept().await.is_ok() {} }));
        if let Err(error) = running.node.kill().await {
            // The node is down either way, and a restart reports any lasting problem.
            tracing::info!(
                event = "demo_node_close_failed",
                node = self.config.id,
                %error,
                "failed to close the files of a killed node"
            );
        }
        Ok(())
    }
}

struct Request {
    node: u64,
    running: bool,
    reply: oneshot::Sender<Result<(), String>>,
}

/// The gateway's handle to the [`Supervisor`].
struct Handle {
    requests: mpsc::Sender<Request>,
    running: watch::Sender<BTreeMap<u64, bool>>,
}

impl NodeControl for Handle {
    fn running(&self) -> BTreeMap<u64, bool> {
        self.running.borrow().clone()
    }

    fn set_running(&self, node: u64, running: bool) -> BoxFuture<'_, Result<(), String>> {
        Box::pin(async move {
            let (reply, replied) = oneshot::channel();
            // A failed send drops `reply`, which the next line reports.
            let _ = self.requests.send(Request { node, running, reply }).await;
            replied.await.unwrap_or_else(|_| Err("the demo is shutting down".to_owned()))
        })
    }
}

/// The clock of a machine that may be suspended during the demo. A jump on resume is not treated as a clock failure.
struct LaptopClock;

impl Clock for LaptopClock {
    fn now(&self) -> Timestamp {
        SystemClock.now()
    }
}
