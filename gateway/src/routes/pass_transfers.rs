//! API handlers for pass transfers.

use super::orders::pass_body;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, PassAccess, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::order_lines::{PassForwardInput, PassTokenInput, PassTransferInput};
use vestibule_api::bodies::passes::PassBody;
use vestibule_api::pass_id::PassId;

pub(super) async fn transfer(
    State(app): State<Arc<AppState>>,
    Id(id): Id<PassId>,
    caller: Caller,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<PassTransferInput>,
) -> ApiResult<PassBody> {
    let access = app.passes.access_to_pass(caller, id).await?;
    let written = app.passes.transfer_pass(&access, id.line_id, (&input.email, language), &key).await?;
    pass_response(&app, &access, id, written).await
}

pub(super) async fn cancel_transfer(
    State(app): State<Arc<AppState>>,
    Id(id): Id<PassId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<PassBody> {
    let access = app.passes.access_to_pass(caller, id).await?;
    let written = app.passes.cancel_pass_transfer(&access, id.line_id, &key).await?;
    pass_response(&app, &access, id, written).await
}

pub(super) async fn accept(
    State(app): State<Arc<AppState>>,
    Id(id): Id<PassId>,
    key: IdempotencyKey,
    Body(input): Body<PassTokenInput>,
) -> ApiResult<PassBody> {
    let access = app.passes.access_as_recipient(id, &input.token).await?;
    let written = app.passes.accept_pass_transfer(&access, &key).await?;
    pass_response(&app, &access, id, written).await
}

pub(super) async fn forward(
    State(app): State<Arc<AppState>>,
    Id(id): Id<PassId>,
    key: IdempotencyKey,
    ReaderLanguage(language): ReaderLanguage,
    Body(input): Body<PassForwardInput>,
) -> ApiResult<PassBody> {
    let access = app.passes.access_as_recipient(id, &input.token).await?;
    let written = app.passes.transfer_pass(&access, id.line_id, (&input.email, language), &key).await?;
    pass_response(&app, &access, id, written).await
}

pub(super) async fn cancel_forward(
    State(app): State<Arc<AppState>>,
    Id(id): Id<PassId>,
    key: IdempotencyKey,
    Body(input): Body<PassTokenInput>,
) -> ApiResult<PassBody> {
    let access = app.passes.access_as_recipient(id, &input.token).await?;
    let written = app.passes.cancel_pass_transfer(&access, id.line_id, &key).await?;
    pass_response(&app, &access, id, written).await
}

/// Responds with the pass in its current state, so that a replay never returns an outdated code.
async fn pass_response(
    app: &AppState,
    access: &PassAccess,
    id: PassId,
    written: WriteResult<()>,
) -> ApiResult<PassBody> {
    let (here, found) = app.passes.get_passes(access).await?;
    let pass = found.passes.into_iter().find(|it| it.pass.place.id() == id.line_id);
    let pass = pass.ok_or_else(|| Problem::new(vestibule_api::Code::NoSuchPass, "the order has no such pass"))?;
    Ok(replayed(json(StatusCode::OK, &pass_body(pass, &here, access.received()))?, written.replayed))
}
