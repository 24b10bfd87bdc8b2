//! Health checks and metrics.

use crate::http::extract::DeferredBody;
use crate::http::forwarded::{has_proxy_header, is_private};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json};
use crate::services::AppState;
use axum::extract::{ConnectInfo, Request, State};
use axum::response::IntoResponse;
use http::{StatusCode, Version, header};
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use vestibule_api::Code;
use vestibule_api::bodies::health::{HealthBody, HealthStatus};
use vestibule_api::endpoint::Raw;

/// The liveness probe.
pub(super) async fn live() -> ApiResult<HealthBody> {
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Live, unreached_nodes: Vec::new() })
}

/// The readiness probe. The token keys are loaded, and the directory has a leader with a quorum.
pub(super) async fn ready(State(app): State<Arc<AppState>>) -> ApiResult<HealthBody> {
    let unreached_nodes =
        app.operations.readiness().await.map_err(|why| Problem::new(Code::NotReady, format!("not ready: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Ready, unreached_nodes })
}

/// Checks only for failures local to this gateway.
pub(super) async fn serving(State(app): State<Arc<AppState>>) -> ApiResult<HealthBody> {
    let unreached_nodes = app
        .operations
        .gateway_health()
        .await
        .map_err(|why| Problem::new(Code::NotReady, format!("not serving: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Serving, unreached_nodes })
}

/// Like `serving`, but it passes while no node answers.
pub(super) async fn accepting(State(app): State<Arc<AppState>>) -> ApiResult<HealthBody> {
    let checked = app.operations.require_accepting().await;
    let unreached_nodes =
        checked.map_err(|why| Problem::new(Code::NotReady, format!("not accepting requests: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Serving, unreached_nodes })
}

/// The metrics, in the text format of Prometheus.
pub(super) async fn metrics(State(app): State<Arc<AppState>>, whole: DeferredBody<()>) -> ApiResult<Raw> {
    if app.operations.hides_metrics.load(Ordering::Relaxed) || may_be_public(&app, &whole.request) {
        return Err(Problem::new(Code::NotFound, "no route matches this path"));
    }
    let kind = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    Ok(Reply::encoded(([(header::CONTENT_TYPE, kind)], app.operations.render_metrics()).into_response()))
}

/// Whether a request comes from a public address, or shows a sign of a proxy.
fn may_be_public(app: &AppState, request: &Request) -> bool {
    let peer = request.extensions().get::<ConnectInfo<SocketAddr>>();
    let has_public_peer = peer.is_some_and(|peer| !is_private(peer.ip()));
    // An unconfigured nginx adds no header, but uses HTTP/1.0.
    let is_proxied = has_proxy_header(request.headers()) || request.version() == Version::HTTP_10;
    // A load balancer that only terminates TLS changes nothing, so the request still names the shop's host.
    let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok());
    let host = host.or(request.uri().authority().map(|authority| authority.as_str()));
    let site = app.ctx.site();
    let public_host = site.origin.strip_prefix("https://");
    let names_public_host = host.zip(public_host).is_some_and(|(host, public)| host.eq_ignore_ascii_case(public));
    has_public_peer || is_proxied || names_public_host
}
