//! HTTP for monitoring a process: `GET /metrics`, `/health/live`, `/health/ready` and a node's `/health/caught-up`.

mod classic;
pub(crate) mod process;

use super::exit_code::invalid_config;
use anyhow::{Context, anyhow, ensure};
use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use http_body_util::{BodyExt, Empty, Limited};
use hyper_util::client::legacy::Client;
use hyper_util::rt::TokioExecutor;
use std::net::SocketAddr;
use std::process::ExitCode;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::net::TcpListener;
use vestibule_raft::node::metrics::NodeMetrics;

/// Why a node that was just started is not ready.
const STARTING_REASON: &str =
    "the node is loading its data, which can take a while, or has none and waits for its cluster";
/// The maximum response size for `ctl health`, in bytes.
const RESPONSE_LEN_MAX: usize = 64 << 10;

/// The metrics of a node, once it has opened its data.
pub(crate) type MetricsHandle = Arc<OnceLock<NodeMetrics>>;

/// Refuses a `--metrics` address beyond loopback, unless that is allowed.
pub(crate) fn check_address(address: Option<SocketAddr>, may_be_remote: bool) -> anyhow::Result<()> {
    match address.filter(|address| !may_be_remote && !address.ip().is_loopback()) {
        Some(address) => Err(invalid_config(anyhow!(
            "metrics on {address} would be plain text beyond this machine: serve them on a loopback address, or give \
             --insecure-metrics where everybody may read them"
        ))),
        None => Ok(()),
    }
}

/// Serves the metrics of a node until the process ends. They contain nothing about buyers.
pub(crate) async fn serve(listener: TcpListener, metrics: MetricsHandle) {
    let router = Router::new().route("/metrics", get(get_metrics)).route("/health/ready", get(ready));
    // Once a node has caught up it stays so. Otherwise the failure of other nodes would make an orchestrator act on it.
    let has_caught_up = Arc::new(OnceLock::new());
    let caught_up = move |State(metrics): State<MetricsHandle>| async move {
        let reason = match (has_caught_up.get(), metrics.get()) {
            (Some(()), _) => None,
            (None, Some(metrics)) => metrics.not_caught_up(),
            (None, None) => Some(STARTING_REASON.to_owned()),
        };
        if reason.is_none() {
            has_caught_up.get_or_init(|| ());
        }
        readiness(reason.as_deref())
    };
    serve_router(listener, router.route("/health/caught-up", get(caught_up)).with_state(metrics)).await;
}

/// Serves these routes, and `/health/live` beside them. No cache may store a response.
pub(crate) async fn serve_router(listener: TcpListener, router: Router) {
    let live = get(|| async { json(StatusCode::OK, &serde_json::json!({ "status": "live" })) });
    let private = async |response: Response| ([(header::CACHE_CONTROL, "private, no-store")], response);
    let router = router.route("/health/live", live).layer(axum::middleware::map_response(private));
    if let Err(error) = axum::serve(listener, router).await {
        tracing::error!(event = "metrics_server_failed", %error, "metrics server failed");
    }
}

async fn get_metrics(uri: Uri, State(metrics): State<MetricsHandle>) -> Response {
    metrics
        .get()
        .map_or_else(|| not_ready(STARTING_REASON), |metrics| open_metrics(&uri, process::render() + &metrics.render()))
}

pub(crate) fn open_metrics(uri: &Uri, text: String) -> Response {
    if uri.query() == Some("format=prometheus") {
        return (
            [(header::CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")],
            classic::from_open_metrics(&text),
        )
            .into_response();
    }
    ([(header::CONTENT_TYPE, "application/openmetrics-text; version=1.0.0; charset=utf-8")], text).into_response()
}

/// A node is ready if, for each of its replicas, it can serve requests or name the leader.
async fn ready(State(metrics): State<MetricsHandle>) -> Response {
    metrics.get().map_or_else(|| not_ready(STARTING_REASON), |metrics| readiness(metrics.not_ready().as_deref()))
}

/// The readiness response. `not_yet` holds the reason if the process is not ready.
pub(crate) fn readiness(not_yet: Option<&str>) -> Response {
    not_yet.map_or_else(|| json(StatusCode::OK, &serde_json::json!({ "status": "ready" })), not_ready)
}

fn not_ready(reason: &str) -> Response {
    json(StatusCode::SERVICE_UNAVAILABLE, &serde_json::json!({ "status": "not_ready", "reason": reason }))
}

fn json(status: StatusCode, body: &serde_json::Value) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], body.to_string()).into_response()
}

/// `vestibule ctl health`: prints a URL's response, and fails unless the status is a success.
pub(crate) async fn health(url: &str, timeout: Duration) -> anyhow::Result<ExitCode> {
    let uri: Uri = url.parse().with_context(|| format!("{url:?} is not a URL"))?;
    ensure!(
        uri.scheme_str() == Some("http") && uri.host().is_some(),
        "{url:?} is not of the form http://host:port/path"
    );
    let client = Client::builder(TokioExecutor::new()).build_http::<Empty<axum::body::Bytes>>();
    let asked = async {
        let answer = client.get(uri).await?;
        let status = answer.status();
        let body = Limited::new(answer.into_body(), RESPONSE_LEN_MAX).collect().await;
        let body = body.map_err(|error| anyhow!("{error}"))?.to_bytes();
        Ok::<_, anyhow::Error>((status, String::from_utf8_lossy(&body).into_owned()))
    };
    let (status, body) = tokio::time::timeout(timeout, asked)
        .await
        .with_context(|| format!("{url} timed out after {timeout:?}"))?
        .with_context(|| format!("request to {url} failed"))?;
    println!("{status} {body}");
    Ok(if status.is_success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
