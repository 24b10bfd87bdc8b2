//! The API handler of the readiness check.

use crate::http::extract::Id;
use crate::http::responses::{ApiResult, json};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::readiness::ReadinessBody;
use vestibule_engine::ShowtimeId;

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<ReadinessBody> {
    let warnings = Box::pin(app.readiness.check_own(caller, id)).await?;
    json(StatusCode::OK, &warnings.iter().map(|it| it.body(&app.ctx.site())).collect::<ReadinessBody>())
}
