//! API handler for channel access codes.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, OptionalBody};
use crate::http::problem::Problem;
use crate::http::responses::{json, replayed};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::blocked::{CodeBody, CodeInput};
use vestibule_api::time::Time;
use vestibule_engine::ShowtimeId;

/// `POST /showtimes/{id}/channels/{name}/codes`: a code for the seats of this channel, and a link with the code.
///
/// Nothing is stored: the same request gives the same code again.
pub(super) async fn create_code(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    Path((_, channel)): Path<(String, String)>,
    caller: Caller,
    OptionalBody(input): OptionalBody<CodeInput>,
) -> Result<Response, Problem> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let made = app.inventory.create_channel_code(&showtime, &channel, input.expires_at.map(|at| at.0)).await?;
    let body = CodeBody { code: made.code, channel, expires_at: Time(made.until), url: made.url };
    json(StatusCode::CREATED, &body)
}

/// `DELETE /showtimes/{id}/channels/{channel}/codes`
pub(super) async fn revoke_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    Path((_, channel)): Path<(String, String)>,
    caller: Caller,
    key: IdempotencyKey,
) -> Result<Response, Problem> {
    let written = app.inventory.revoke_channel_codes(caller, id, &channel, &key).await?;
    Ok(replayed(StatusCode::NO_CONTENT.into_response(), written.replayed))
}
