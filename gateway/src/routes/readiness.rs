//! The API handler of the readiness check.

use crate::http::extract::Id;
use crate::http::responses::{ApiResult, json};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_api::bodies::readiness::ReadinessBody;
use vestibule_engine::ShowtimeId;

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<ReadinessBody> {
    let readiness = Box::pin(app.readiness.check_own(caller, id)).await?;
    let site = app.ctx.site();
    let mut codes = BTreeSet::new();
    let mut listed = BTreeSet::new();
    let mut body = ReadinessBody::default();
    // `items` has the first warning of each kind.
    for warning in &readiness.own {
        let list = if codes.insert(warning.risk.code()) { &mut body.items } else { &mut body.other_dates };
        list.push(warning.body(&site));
    }
    // The dates of a tour share the warnings of its rounds.
    for warning in readiness.others.iter().flat_map(|(_, warnings)| warnings) {
        if listed.insert((warning.showtime, warning.risk.code())) {
            body.other_dates.push(warning.body(&site));
        }
    }
    body.unchecked_showtime_ids = readiness.unchecked.into_iter().map(Into::into).collect();
    json(StatusCode::OK, &body)
}
