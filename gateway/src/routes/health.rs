//! Health checks and metrics.

use crate::http::problem::Problem;
use crate::http::responses::json;
use crate::services::AppState;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use vestibule_api::Code;
use vestibule_api::bodies::health::{HealthBody, HealthStatus};

/// `GET /health/live`: the liveness probe.
pub(super) async fn live() -> Result<Response, Problem> {
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Live, unreached_nodes: Vec::new() })
}

/// `GET /health/ready`: the readiness probe. The token keys are loaded, and the directory has a leader with a quorum.
pub(super) async fn ready(State(app): State<Arc<AppState>>) -> Result<Response, Problem> {
    let unreached_nodes =
        app.operations.readiness().await.map_err(|why| Problem::new(Code::NotReady, format!("not ready: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Ready, unreached_nodes })
}

/// `GET /health/serving`: checks only for failures local to this gateway.
pub(super) async fn serving(State(app): State<Arc<AppState>>) -> Result<Response, Problem> {
    let unreached_nodes = app
        .operations
        .gateway_health()
        .await
        .map_err(|why| Problem::new(Code::NotReady, format!("not serving: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Serving, unreached_nodes })
}

/// `GET /health/accepting`: like `serving`, but it passes while no node answers.
pub(super) async fn accepting(State(app): State<Arc<AppState>>) -> Result<Response, Problem> {
    let checked = app.operations.require_accepting().await;
    let unreached_nodes =
        checked.map_err(|why| Problem::new(Code::NotReady, format!("not accepting requests: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Serving, unreached_nodes })
}

/// `GET /metrics`, in the text format of Prometheus.
pub(super) async fn metrics(State(app): State<Arc<AppState>>) -> Response {
    if app.operations.hides_metrics.load(Ordering::Relaxed) {
        return Problem::new(Code::NotFound, "no route matches this path").into_response();
    }
    let kind = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    ([(header::CONTENT_TYPE, kind)], app.operations.render_metrics()).into_response()
}
