//! API handlers for queue control by organisers. Each returns the updated queue status.

use crate::common::idempotency::IdempotencyKey;
use crate::http::cache_control;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::problem::Problem;
use crate::http::responses::{json_bytes, replayed};
use crate::services::{AppState, QueueControl};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use futures::future::BoxFuture;
use http::{HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::draw::BeaconInput;
use vestibule_api::bodies::queue::MessageInput;
use vestibule_engine::ShowtimeId;

type HandlerFuture = BoxFuture<'static, Result<Response, Problem>>;

/// Builds the handler for `POST /showtimes/{id}/queue/pause` and the other actions without a body.
pub(super) fn handler(
    action: QueueControl,
) -> impl FnOnce(State<Arc<AppState>>, Id<ShowtimeId>, Caller, IdempotencyKey, NoBody) -> HandlerFuture + Clone {
    move |State(app), Id(id), caller, key, _| Box::pin(async move { apply(&app, id, caller, key, action).await })
}

/// `POST /showtimes/{id}/queue/open`
pub(super) async fn open(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    app.sales.bring_draw_forward(caller, id, &key).await?;
    apply(&app, id, caller, key, QueueControl::Open).await
}

/// `POST /showtimes/{id}/queue/message`
pub(super) async fn set_message(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<MessageInput>,
) -> Result<Response, Problem> {
    apply(&app, id, caller, key, QueueControl::Message(input.text)).await
}

/// `POST /showtimes/{id}/queue/beacon`: records the public randomness that the queue has awaited since `opensAt`.
pub(super) async fn record_beacon(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(BeaconInput { round, randomness }): Body<BeaconInput>,
) -> Result<Response, Problem> {
    apply(&app, id, caller, key, QueueControl::Beacon { round, randomness }).await
}

async fn apply(
    app: &AppState,
    id: ShowtimeId,
    caller: Caller,
    key: IdempotencyKey,
    action: QueueControl,
) -> Result<Response, Problem> {
    let written = app.sales.control_queue(caller, id, &key, action).await?;
    let body = written.value.body.plain().clone();
    Ok(replayed(json_bytes(StatusCode::OK, body, HeaderValue::from_static(cache_control::PRIVATE)), written.replayed))
}
