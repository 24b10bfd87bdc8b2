//! Organisers steer a line. Each call answers with its status after that.

use crate::services::{Desk, Steering};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{json_bytes, replayed};
use crate::http::extract::{Body, Id, NoBody};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use futures::future::BoxFuture;
use http::{HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::draw::BeaconInput;
use vestibule_api::bodies::queue::MessageInput;
use vestibule_engine::ShowtimeId;

type Answering = BoxFuture<'static, Result<Response, Problem>>;

/// `POST /showtimes/{id}/queue/pause`, and the other calls that say all in their path.
pub(super) fn order(
    steering: Steering,
) -> impl FnOnce(State<Arc<Desk>>, Id<ShowtimeId>, Caller, IdempotencyKey, NoBody) -> Answering + Clone {
    move |State(desk), Id(id), caller, key, _| Box::pin(async move { steer(&desk, id, caller, key, steering).await })
}

/// `POST /showtimes/{id}/queue/open`
pub(super) async fn open(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    desk.bring_draw_forward(caller, id, &key).await?;
    steer(&desk, id, caller, key, Steering::Open).await
}

/// `POST /showtimes/{id}/queue/message`
pub(super) async fn set_message(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<MessageInput>,
) -> Result<Response, Problem> {
    steer(&desk, id, caller, key, Steering::Message(input.text)).await
}

/// `POST /showtimes/{id}/queue/beacon`: records the public randomness for which the line has waited since `opensAt`.
pub(super) async fn record_beacon(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(BeaconInput { round, randomness }): Body<BeaconInput>,
) -> Result<Response, Problem> {
    steer(&desk, id, caller, key, Steering::Beacon { round, randomness }).await
}

async fn steer(
    desk: &Desk,
    id: ShowtimeId,
    caller: Caller,
    key: IdempotencyKey,
    steering: Steering,
) -> Result<Response, Problem> {
    let done = desk.steer(caller, id, &key, steering).await?;
    let body = done.value.body.plain().clone();
    Ok(replayed(json_bytes(StatusCode::OK, body, HeaderValue::from_static("no-store")), done.replayed))
}
