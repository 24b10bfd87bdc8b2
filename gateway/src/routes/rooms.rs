//! API handlers for rooms.

use crate::common::idempotency::IdempotencyKey;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, Id, NoBody, OptionalBody};
use crate::http::problem::Problem;
use crate::http::responses::{json, replayed};
use crate::services::{AppState, QueueControl, Room, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::rooms::{RoomBody, RoomInput, RoomRunInput, RoomSecretInput, RoomStatusBody, RoomsBody};
use vestibule_engine::{RoomId, TicketId};

/// `POST /rooms`
pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<RoomInput>,
) -> Result<Response, Problem> {
    respond_written(&app, StatusCode::CREATED, &app.rooms.create_room(caller, &key, &input).await?)
}

/// `GET /rooms`
pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller) -> Result<Response, Problem> {
    let rooms: Vec<RoomBody> = app.rooms.list_rooms(caller).await?.iter().map(|room| body(&app, room)).collect();
    json(StatusCode::OK, &RoomsBody::from(rooms))
}

/// `GET /rooms/{room}`
pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let room = app.rooms.get_room(caller, id).await?;
    respond(&app, StatusCode::OK, &room)
}

/// `PATCH /rooms/{room}`
pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<RoomInput>,
) -> Result<Response, Problem> {
    let expected = expected_version(&headers, app.rooms.get_room(caller, id).await?.record.version)?;
    respond_written(&app, StatusCode::OK, &app.rooms.update_room(caller, id, &key, &input, expected).await?)
}

/// `DELETE /rooms/{room}`
pub(super) async fn delete(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    _: NoBody,
) -> Result<Response, Problem> {
    app.rooms.delete_room(caller, id).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `POST /rooms/{room}/secret`
pub(super) async fn rotate_secret(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    OptionalBody(input): OptionalBody<RoomSecretInput>,
) -> Result<Response, Problem> {
    respond_written(&app, StatusCode::OK, &app.rooms.rotate_secret(caller, id, &key, input.revoke_previous).await?)
}

/// `POST /rooms/{room}/runs`
pub(super) async fn start_run(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    OptionalBody(input): OptionalBody<RoomRunInput>,
) -> Result<Response, Problem> {
    respond_written(&app, StatusCode::CREATED, &app.rooms.start_run(caller, id, &key, &input).await?)
}

/// `DELETE /rooms/{room}/sessions/{ticket}`
pub(super) async fn end_session(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    _: NoBody,
) -> Result<Response, Problem> {
    app.rooms.end_visitor_session(caller, id, ticket).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `POST /rooms/{room}/pause`
pub(super) async fn pause(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    control(&app, id, caller, &key, QueueControl::Pause).await
}

/// `POST /rooms/{room}/resume`
pub(super) async fn resume(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    control(&app, id, caller, &key, QueueControl::Resume).await
}

async fn control(
    app: &AppState,
    id: RoomId,
    caller: Caller,
    key: &IdempotencyKey,
    action: QueueControl,
) -> Result<Response, Problem> {
    let run = app.rooms.get_room(caller, id).await?.record.run;
    let written = app.sales.control_queue(caller, run, key, action).await?;
    Ok(replayed(respond(app, StatusCode::OK, &*app.rooms.get_room(caller, id).await?)?, written.replayed))
}

/// `GET /rooms/{room}/status`
pub(super) async fn status(State(app): State<Arc<AppState>>, Id(id): Id<RoomId>) -> Result<Response, Problem> {
    let body = RoomStatusBody { enabled: app.rooms.room(id).await?.options.enabled };
    let mut response = json(StatusCode::OK, &body)?;
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("public, max-age=5"));
    Ok(response)
}

fn body(app: &AppState, room: &Room) -> RoomBody {
    let previous_until = room.previous_secret(app.ctx.clock.now()).map(|(_, until)| until);
    let mut body = RoomBody::new(&room.record, &room.sale, room.state, previous_until, &app.ctx.site().origin);
    body.waiting = room.state.map(|_| room.waiting);
    body.with_options(room.options)
}

fn respond(app: &AppState, status: StatusCode, room: &Room) -> Result<Response, Problem> {
    Ok(with_version(json(status, &body(app, room))?, room.record.version))
}

fn respond_written(app: &AppState, status: StatusCode, written: &WriteResult<Arc<Room>>) -> Result<Response, Problem> {
    Ok(replayed(respond(app, status, &written.value)?, written.replayed))
}
