//! API handlers for queue control by organisers. Each returns the updated queue status.

use crate::cache::Status;
use crate::common::idempotency::IdempotencyKey;
use crate::http::cache_control;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::responses::{ApiResult, Reply, json_bytes, replayed};
use crate::services::{AppState, QueueControl, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::draw::BeaconInput;
use vestibule_api::bodies::queue::MessageInput;
use vestibule_api::bodies::queue_status::QueueStatusBody;
use vestibule_engine::ShowtimeId;

pub(super) async fn pause(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<QueueStatusBody> {
    apply(&app, id, caller, key, QueueControl::Pause).await
}

pub(super) async fn resume(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<QueueStatusBody> {
    apply(&app, id, caller, key, QueueControl::Resume).await
}

pub(super) async fn close(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<QueueStatusBody> {
    apply(&app, id, caller, key, QueueControl::Close).await
}

pub(super) async fn wait(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<QueueStatusBody> {
    apply(&app, id, caller, key, QueueControl::Wait).await
}

pub(super) async fn open(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<QueueStatusBody> {
    app.sales.bring_draw_forward(caller, id, &key).await?;
    apply(&app, id, caller, key, QueueControl::Open).await
}

pub(super) async fn set_message(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<MessageInput>,
) -> ApiResult<QueueStatusBody> {
    let written = app.sales.set_queue_message(caller, id, &key, input.text, None).await?;
    let status = app.ctx.get_own_queue(caller, id).await?.1.status_now().await?;
    respond(&written.map(|()| status))
}

/// Records the public randomness that the queue has awaited since `opensAt`.
pub(super) async fn record_beacon(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(BeaconInput { round, randomness }): Body<BeaconInput>,
) -> ApiResult<QueueStatusBody> {
    apply(&app, id, caller, key, QueueControl::Beacon { round, randomness }).await
}

async fn apply(
    app: &AppState,
    id: ShowtimeId,
    caller: Caller,
    key: IdempotencyKey,
    action: QueueControl,
) -> ApiResult<QueueStatusBody> {
    respond(&app.sales.control_queue(caller, id, &key, action).await?)
}

fn respond(written: &WriteResult<Status>) -> ApiResult<QueueStatusBody> {
    let body = written.value.body.plain().clone();
    let response = json_bytes(StatusCode::OK, body, HeaderValue::from_static(cache_control::PRIVATE));
    Ok(replayed(Reply::encoded(response), written.replayed))
}
