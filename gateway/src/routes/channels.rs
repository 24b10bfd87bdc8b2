//! API handler for channel access codes.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, OptionalBody};
use crate::http::responses::{ApiResult, json, no_content, replayed};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::{Path, State};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::blocked::{CodeBody, CodeInput};
use vestibule_api::time::Time;
use vestibule_engine::ShowtimeId;

/// A code for the seats of this channel, and a link with the code.
///
/// Nothing is stored: the same request gives the same code again.
pub(super) async fn create_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    Path((_, channel)): Path<(String, String)>,
    caller: Caller,
    OptionalBody(input): OptionalBody<CodeInput>,
) -> ApiResult<CodeBody> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let made = app.inventory.create_channel_code(&showtime, &channel, input.expires_at.map(Into::into)).await?;
    let body = CodeBody { code: made.code, channel, expires_at: Time::from(made.until), url: made.url };
    json(StatusCode::CREATED, &body)
}

pub(super) async fn revoke_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    Path((_, channel)): Path<(String, String)>,
    caller: Caller,
    key: IdempotencyKey,
) -> ApiResult<()> {
    let written = app.inventory.revoke_channel_codes(caller, id, &channel, &key).await?;
    Ok(replayed(no_content(), written.replayed))
}
