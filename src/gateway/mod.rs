//! `vestibule gateway`: the HTTP edge of a cluster.

pub(crate) mod limits;
pub(crate) mod payments;
pub(crate) mod protocols;

use crate::cli::{AdminArgs, GatewayArgs, Nodes, PublicUrl, VERSION};
use crate::process::replacement::{Stop, serve_until_shutdown};
use crate::process::shutdown::shutdown_signal;
use crate::process::{metrics, open_files};
use crate::security;
use anyhow::Context;
use axum::Router;
use axum::routing::get;
use futures::future::BoxFuture;
use limits::apply_limits;
use std::net::{Ipv4Addr, SocketAddr};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpSocket};
use tokio::task::JoinSet;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::admin::Admin;
use vestibule_gateway::{Gateway, GatewayConfig, NoPayments, serve};
use vestibule_raft::seams::{IdSource, SystemClock, SystemIds};

/// Creates a gateway to the cluster at `nodes`, with no payment provider yet. Operators can view the cluster through
/// it.
pub(crate) fn connect(config: GatewayConfig, nodes: &Nodes) -> anyhow::Result<Gateway> {
    connect_with(security::cluster(nodes)?, config, nodes, &AdminArgs::default())
}

/// Like [`connect`], but uses an existing connection. With a certificate in `admin`, operators can also change the
/// cluster.
pub(crate) fn connect_with(
    cluster: Arc<GrpcCluster>,
    config: GatewayConfig,
    nodes: &Nodes,
    admin: &AdminArgs,
) -> anyhow::Result<Gateway> {
    let admin_of = |cluster: Arc<GrpcCluster>| Admin::new(cluster, Arc::new(SystemIds));
    let operator = security::operator_cluster(nodes, &cluster, admin)?;
    let reads = admin_of(cluster.clone());
    let connector = cluster.connector();
    let gateway =
        Gateway::with_payments(config, cluster, Arc::new(SystemClock), Arc::new(SystemIds), Arc::new(NoPayments));
    let gateway = gateway.with_certificates("own", connector).with_process_metrics(metrics::process::render);
    let gateway = match operator.as_ref().filter(|_| admin.admin_cert.is_some()) {
        Some(operator) => gateway.with_certificates("admin", operator.connector()),
        None => gateway,
    };
    Ok(gateway.with_admin(reads, operator.map(admin_of)))
}

/// Sets the gateway's public address: as configured, or else the one on which it listens.
pub(crate) fn set_public_url(gateway: Gateway, url: &PublicUrl, listens: SocketAddr) -> anyhow::Result<Gateway> {
    let Some(url) = &url.given else {
        // Browsers cannot open the unspecified address. On this machine the loopback address works.
        let host = if listens.ip().is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { listens.ip() };
        return Ok(gateway.listening_at(&format!("http://{}", SocketAddr::new(host, listens.port())))?);
    };
    Ok(gateway.with_public_url(url)?)
}

/// Binds a listener tuned for bursts of connections.
pub(crate) fn listen(address: SocketAddr) -> anyhow::Result<TcpListener> {
    /// The accept backlog; the system may cap it. With the usual 128, clients in a burst would be delayed by a second.
    const BACKLOG: u32 = 65_535;
    let listening = || {
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        socket.set_reuseaddr(true)?;
        // Connections inherit `TCP_NODELAY`, so short messages do not wait for the previous acknowledgement.
        socket.set_nodelay(true)?;
        socket.bind(address)?;
        socket.listen(BACKLOG)
    };
    listening().with_context(|| format!("cannot listen on {address}"))
}

/// Fails the health checks, and waits until load balancers have noticed or a second signal arrives.
async fn announce_shutdown(gateway: &Gateway, delay_seconds: u16) {
    let asked_again = shutdown_signal();
    gateway.begin_shutdown();
    tracing::info!(event = "gateway_stopping", delay_seconds, "the gateway is shutting down");
    if let Ok(asked_again) = asked_again {
        let _ = tokio::time::timeout(Duration::from_secs(delay_seconds.into()), asked_again).await;
    }
}

fn metrics_router(gateway: Gateway) -> Router {
    Router::new().route(
        "/metrics",
        get(move |uri: axum::http::Uri| std::future::ready(metrics::open_metrics(&uri, gateway.metrics()))),
    )
}

pub(crate) async fn run(args: GatewayArgs) -> anyhow::Result<ExitCode> {
    metrics::check_address(args.metrics, args.insecure_metrics)?;
    let defaults = GatewayConfig::default();
    let accounts = payments::load_accounts(&args.accounts)?;
    let connections_max = open_files::connection_limit(args.limits.connections, defaults.connections_max)?;
    let drain_timeout = Duration::from_secs(args.drain_timeout.into());
    let head_timeout = Duration::from_secs(args.idle_timeout.into());
    let config = GatewayConfig { guests: !args.no_guests, connections_max, drain_timeout, head_timeout, ..defaults };
    let cluster = security::cluster(&args.nodes)?;
    cluster.identify_as("gateway", SystemIds.draw() as u32, VERSION);
    cluster.enable_reachability_log();
    cluster.shuffle(SystemIds.draw() as u64);
    // The port stays open while the gateway is rebuilt for a restored cluster, so that no buyer is refused.
    let mut kept_socket = None;
    let run_once = async |stop: BoxFuture<'static, Stop>| {
        let gateway = connect_with(cluster.clone(), config.clone(), &args.nodes, &args.admin)?;
        let gateway = apply_limits(payments::configure(gateway, accounts.clone(), &args)?, &args.limits)?;
        let gateway = args.sign_in.configure(gateway.with_webhook_hosts(args.hosts.allowed_hosts()))?;
        let socket = kept_socket.take().map_or_else(|| anyhow::Ok(listen(args.http)?.into_std()?), Ok)?;
        let listener = TcpListener::from_std(socket.try_clone()?)?;
        let mut gateway =
            set_public_url(gateway, &args.public_url, listener.local_addr()?)?.with_drand(&args.drand_urls)?;
        let mut metrics_server = JoinSet::new();
        if let Some(address) = args.metrics {
            gateway = gateway.without_metrics_route();
            metrics_server.spawn(metrics::serve_router(listen(address)?, metrics_router(gateway.clone())));
        }
        tracing::info!(event = "gateway_started", http = %args.http, "the gateway is up");
        crate::process::systemd::notify_ready();
        let draining = gateway.clone();
        let delayed = async {
            match stop.await {
                Stop::Shutdown => announce_shutdown(&draining, args.shutdown_delay).await,
                Stop::Replaced => kept_socket = Some(socket),
            }
        };
        serve(listener, protocols::mount(gateway), delayed).await;
        metrics_server.shutdown().await;
        Ok(())
    };
    serve_until_shutdown(&cluster, run_once).await?;
    Ok(ExitCode::SUCCESS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn listener_has_large_backlog_and_nodelay() {
        let listener = listen((Ipv4Addr::LOCALHOST, 0).into()).expect("loopback has free ports");
        let address = listener.local_addr().expect("the listener is bound");
        let allowed = std::fs::read_to_string("/proc/sys/net/core/somaxconn").ok();
        let allowed = allowed.and_then(|text| text.trim().parse().ok()).unwrap_or(128_usize);
        let connect = |_| std::net::TcpStream::connect_timeout(&address, std::time::Duration::from_secs(20));
        let _waiting: Vec<_> =
            (0..allowed.min(300)).map(connect).collect::<Result<_, _>>().expect("every connection fits in the backlog");
        assert!(
            listener
                .accept()
                .await
                .expect("a connection is waiting to be accepted")
                .0
                .nodelay()
                .expect("TCP_NODELAY can be read")
        );
    }
}
