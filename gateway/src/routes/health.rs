//! Health checks and metrics.

use crate::services::Desk;
use crate::http::responses::json;
use crate::http::problem::Problem;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{StatusCode, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::health::{HealthBody, HealthStatus};

/// `GET /health/live`: the process answers.
pub(super) async fn live() -> Result<Response, Problem> {
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Live, unreached_nodes: Vec::new() })
}

/// `GET /health/ready`: the token keys are loaded, and the directory has a leader with a majority.
pub(super) async fn ready(State(desk): State<Arc<Desk>>) -> Result<Response, Problem> {
    let unreached_nodes =
        desk.readiness().await.map_err(|why| Problem::new(Code::NotReady, format!("not ready: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Ready, unreached_nodes })
}

/// `GET /health/serving`: this gateway has no fault of its own.
pub(super) async fn serving(State(desk): State<Arc<Desk>>) -> Result<Response, Problem> {
    let unreached_nodes =
        desk.own_health().await.map_err(|why| Problem::new(Code::NotReady, format!("not serving: {why}")))?;
    json(StatusCode::OK, &HealthBody { status: HealthStatus::Serving, unreached_nodes })
}

/// `GET /metrics`, in the text format of Prometheus.
pub(super) async fn metrics(State(desk): State<Arc<Desk>>) -> Response {
    desk.measure();
    let kind = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    ([(header::CONTENT_TYPE, kind)], desk.metrics.render()).into_response()
}
