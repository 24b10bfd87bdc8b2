//! `vestibule relay`: the outbox worker, which delivers emails, webhooks and broker events. The demo runs one too.

use crate::cli::{RelayArgs, RelayFile, WebhookHosts};
use crate::config::read_settings;
use crate::process::metrics;
use crate::process::replacement::serve_until_shutdown;
use crate::security;
use anyhow::Context;
use axum::Router;
use axum::extract::State;
use axum::routing::get;
use futures::FutureExt;
use futures::future::BoxFuture;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;
use tokio::task::JoinSet;
use vestibule_cluster::GrpcCluster;
use vestibule_notifications::{CachedReader, Composer, Mailbox, PrivateHostAllowlist};
use vestibule_raft::seams::{IdSource, SystemClock, SystemIds};
use vestibule_relay::{Bounces, Outlets, Relay, Settings};

impl WebhookHosts {
    pub(crate) fn allowed_hosts(&self) -> PrivateHostAllowlist {
        PrivateHostAllowlist(self.webhook_hosts.iter().map(|host| host.trim().to_owned()).collect())
    }
}

impl RelayFile {
    fn error_context(&self) -> String {
        format!("the relay's settings in {} cannot be used", self.relay.as_deref().unwrap_or(Path::new("")).display())
    }

    pub(crate) fn settings(&self) -> anyhow::Result<Settings> {
        let Some(path) = &self.relay else { return Ok(Settings::default()) };
        let read = || anyhow::Ok(Settings::read(&read_settings(path)?)?);
        read().with_context(|| self.error_context())
    }
}

/// A relay and its bounce reader.
pub(crate) struct RunningRelay {
    pub(crate) relay: Relay,
    bounces: Option<Bounces>,
}

impl RunningRelay {
    /// Checks the settings, and connects to nothing yet.
    pub(crate) fn new(
        cluster: Arc<GrpcCluster>,
        origin: &str,
        file: &RelayFile,
        hosts: PrivateHostAllowlist,
        mailbox: Option<Arc<Mailbox>>,
    ) -> anyhow::Result<Arc<Self>> {
        let cluster = vestibule_relay::calls(cluster);
        let clock = Arc::new(SystemClock);
        let ids = Arc::new(SystemIds);
        let writer =
            Arc::new(Composer::new(Arc::new(CachedReader::new(cluster.clone(), clock.clone(), ids.clone())), origin));
        let Outlets { deliverers, park_after, bounces } =
            file.settings()?.outlets(&writer, hosts, mailbox).with_context(|| file.error_context())?;
        Ok(Arc::new(Self { relay: Relay::new(cluster, clock, ids, deliverers, park_after), bounces }))
    }

    pub(crate) async fn run(self: Arc<Self>, stop: impl Future<Output = ()>) {
        let bounces = async {
            match &self.bounces {
                Some(bounces) => bounces.run().await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            () = self.relay.run(stop) => {}
            () = bounces => {}
        }
    }
}

/// Checks the options and settings, and connects to nothing yet.
pub(crate) fn prepare(args: &RelayArgs) -> anyhow::Result<(Arc<GrpcCluster>, Arc<RunningRelay>)> {
    metrics::check_address(args.metrics, args.insecure_metrics)?;
    let cluster = security::cluster(&args.nodes)?;
    let running = build(&cluster, args)?;
    Ok((cluster, running))
}

fn build(cluster: &Arc<GrpcCluster>, args: &RelayArgs) -> anyhow::Result<Arc<RunningRelay>> {
    RunningRelay::new(Arc::clone(cluster), &args.public_url, &args.file, args.hosts.allowed_hosts(), None)
}

pub(crate) async fn run(args: RelayArgs) -> anyhow::Result<ExitCode> {
    let (cluster, running) = prepare(&args)?;
    cluster.identify_as("relay", SystemIds.draw() as u32, crate::cli::VERSION);
    cluster.enable_reachability_log();
    cluster.shuffle(SystemIds.draw() as u64);
    let mut first = Some(running);
    let run_once = async |stop: BoxFuture<'static, _>| {
        let running = first.take().map_or_else(|| build(&cluster, &args), Ok)?;
        let mut metrics_server = JoinSet::new();
        if let Some(address) = args.metrics {
            let listener =
                tokio::net::TcpListener::bind(address).await.with_context(|| format!("cannot listen on {address}"))?;
            metrics_server.spawn(metrics::serve_router(listener, router(Arc::clone(&running))));
        }
        tracing::info!(event = "relay_started", sinks = running.relay.sinks().join(", "), "the relay is up");
        crate::process::systemd::notify_ready();
        running.run(stop.map(drop)).await;
        metrics_server.shutdown().await;
        Ok(())
    };
    serve_until_shutdown(&cluster, run_once).await?;
    Ok(ExitCode::SUCCESS)
}

fn router(running: Arc<RunningRelay>) -> Router {
    let get_metrics = async |uri: axum::http::Uri, State(running): State<Arc<RunningRelay>>| {
        let text = running.relay.metrics().await;
        metrics::open_metrics(&uri, metrics::process::render() + &text)
    };
    let ready = async |State(running): State<Arc<RunningRelay>>| {
        metrics::readiness(
            (!running.relay.is_ready().await)
                .then_some("the relay's sinks are not registered in every group yet, or a node runs an older release"),
        )
    };
    Router::new().route("/metrics", get(get_metrics)).route("/health/ready", get(ready)).with_state(running)
}
