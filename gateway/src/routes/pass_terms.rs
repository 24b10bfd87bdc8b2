//! API handlers for the terms that limit resale.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::pass_terms::{PassTermsBody, PassTermsPatch};
use vestibule_engine::ShowtimeId;

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<PassTermsBody> {
    json(StatusCode::OK, &PassTermsBody::from(app.passes.get_pass_rules(caller, id).await?))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<PassTermsPatch>,
) -> ApiResult<PassTermsBody> {
    app.ctx.get_own_showtime(caller, id).await?;
    let written = app
        .sales
        .patch_settings_with(caller, id, &key, None, &|before| Ok(input.to_patch(before.pass_transfers)?))
        .await?;
    Ok(replayed(show(State(app), Id(id), caller).await?, written.replayed))
}
