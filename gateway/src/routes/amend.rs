//! API handlers for rescheduling, repricing and cancelling a showtime that is on sale.

use super::showtimes::{precondition, versioned_response, with_timetable_warnings};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, RescheduleRequest};
use crate::tokens::Caller;
use axum::extract::State;
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::amend::{CancelInput, JobList, PricesInput, RepaymentBody, RescheduleInput};
use vestibule_api::bodies::showtimes::ShowtimeBody;
use vestibule_api::convert::money::amounts;
use vestibule_engine::ShowtimeId;

pub(super) async fn cancel(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CancelInput>,
) -> ApiResult<RepaymentBody> {
    let written = app.sales.cancel_showtime(caller, id, &key, input.reason.trim()).await?;
    let body = RepaymentBody::new(&*app.sales.get_refund_progress(caller, id).await?);
    Ok(replayed(json(StatusCode::ACCEPTED, &body)?, written.replayed))
}

pub(super) async fn repayment(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<RepaymentBody> {
    json(StatusCode::OK, &RepaymentBody::new(&*app.sales.get_refund_progress(caller, id).await?))
}

pub(super) async fn reschedule(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(RescheduleInput { starts_at, reason, alongside, reset_check_ins, .. }): Body<RescheduleInput>,
) -> ApiResult<ShowtimeBody> {
    let precondition = precondition(&app, caller, id, &headers).await?;
    let start = RescheduleRequest {
        starts_at: starts_at.into(),
        reason: reason.trim().to_owned(),
        alongside,
        resets_check_ins: reset_check_ins,
        precondition,
    };
    let written = app.sales.move_showtime(caller, id, &key, start).await?;
    let response = replayed(versioned_response(&app, caller, id).await?, written.replayed);
    Ok(with_timetable_warnings(&app, id, response).await)
}

pub(super) async fn change_prices(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    headers: HeaderMap,
    Body(input): Body<PricesInput>,
) -> ApiResult<ShowtimeBody> {
    let precondition = precondition(&app, caller, id, &headers).await?;
    let written = app.sales.update_prices(caller, id, &key, amounts(input.prices), precondition).await?;
    Ok(replayed(versioned_response(&app, caller, id).await?, written.replayed))
}

pub(super) async fn list_jobs(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<JobList> {
    let mut body = JobList::default();
    for job in app.jobs.list_jobs(caller).await? {
        body.add(job.kind, job.begun_at, &job.showtimes);
        if let Some(progress) = job.progress {
            body.set_progress(progress.done, progress.total);
        }
    }
    json(StatusCode::OK, &body)
}
