//! API handlers for rooms.

use crate::common::idempotency::IdempotencyKey;
use crate::http::etag::{expected_version, with_version};
use crate::http::extract::{Body, Id, NoBody, OptionalBody};
use crate::http::responses::{ApiResult, json, no_content, replayed};
use crate::services::{AppState, QueueControl, Room, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::rooms::{RoomBody, RoomInput, RoomRunInput, RoomSecretInput, RoomStatusBody, RoomsBody};
use vestibule_engine::{RoomId, TicketId};

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<RoomInput>,
) -> ApiResult<RoomBody> {
    respond_written(&app, StatusCode::CREATED, &app.rooms.create_room(caller, &key, &input).await?)
}

pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<RoomsBody> {
    let rooms: Vec<RoomBody> = app.rooms.list_rooms(caller).await?.iter().map(|room| body(&app, room)).collect();
    json(StatusCode::OK, &RoomsBody { rooms })
}

pub(super) async fn show(State(app): State<Arc<AppState>>, Id(id): Id<RoomId>, caller: Caller) -> ApiResult<RoomBody> {
    let room = app.rooms.get_room(caller, id).await?;
    respond(&app, StatusCode::OK, &room)
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<RoomInput>,
) -> ApiResult<RoomBody> {
    let expected = expected_version(&headers, app.rooms.get_room(caller, id).await?.record.version)?;
    respond_written(&app, StatusCode::OK, &app.rooms.update_room(caller, id, &key, &input, expected).await?)
}

pub(super) async fn delete(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    app.rooms.delete_room(caller, id).await?;
    Ok(no_content())
}

pub(super) async fn rotate_secret(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    OptionalBody(input): OptionalBody<RoomSecretInput>,
) -> ApiResult<RoomBody> {
    respond_written(&app, StatusCode::OK, &app.rooms.rotate_secret(caller, id, &key, input.revoke_previous).await?)
}

pub(super) async fn start_run(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    OptionalBody(input): OptionalBody<RoomRunInput>,
) -> ApiResult<RoomBody> {
    respond_written(&app, StatusCode::CREATED, &app.rooms.start_run(caller, id, &key, &input).await?)
}

pub(super) async fn end_session(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    app.rooms.end_visitor_session(caller, id, ticket).await?;
    Ok(no_content())
}

pub(super) async fn pause(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<RoomBody> {
    control(&app, id, caller, &key, QueueControl::Pause).await
}

pub(super) async fn resume(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<RoomBody> {
    control(&app, id, caller, &key, QueueControl::Resume).await
}

async fn control(
    app: &AppState,
    id: RoomId,
    caller: Caller,
    key: &IdempotencyKey,
    action: QueueControl,
) -> ApiResult<RoomBody> {
    let run = app.rooms.get_room(caller, id).await?.record.run;
    let written = app.sales.control_queue(caller, run, key, action).await?;
    Ok(replayed(respond(app, StatusCode::OK, &*app.rooms.get_room(caller, id).await?)?, written.replayed))
}

pub(super) async fn status(State(app): State<Arc<AppState>>, Id(id): Id<RoomId>) -> ApiResult<RoomStatusBody> {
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

fn respond(app: &AppState, status: StatusCode, room: &Room) -> ApiResult<RoomBody> {
    Ok(with_version(json(status, &body(app, room))?, room.record.version))
}

fn respond_written(app: &AppState, status: StatusCode, written: &WriteResult<Arc<Room>>) -> ApiResult<RoomBody> {
    Ok(replayed(respond(app, status, &written.value)?, written.replayed))
}
