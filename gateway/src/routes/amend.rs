//! Correcting a showtime that is on sale, and calling it off.

use super::showtimes::describe;
use crate::services::{Desk, NewStart};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{json, replayed};
use crate::http::extract::{Body, Id};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::amend::{CancelInput, MoveInput, PricesInput, RepaymentBody};
use vestibule_api::money::amounts;
use vestibule_engine::ShowtimeId;

/// `POST /showtimes/{id}/cancel`
pub(super) async fn cancel(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CancelInput>,
) -> Result<Response, Problem> {
    let done = desk.cancel_showtime(caller, id, &key, input.reason.trim()).await?;
    let body = RepaymentBody::new(&*desk.see_repayment(caller, id).await?);
    Ok(replayed(json(StatusCode::ACCEPTED, &body)?, done.replayed))
}

/// `GET /showtimes/{id}/repayment`
pub(super) async fn repayment(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> Result<Response, Problem> {
    json(StatusCode::OK, &RepaymentBody::new(&*desk.see_repayment(caller, id).await?))
}

/// `POST /showtimes/{id}/move`
pub(super) async fn move_to(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(MoveInput { starts_at, reason, alongside }): Body<MoveInput>,
) -> Result<Response, Problem> {
    let start = NewStart { starts_at: starts_at.0, reason: reason.trim().to_owned(), alongside };
    let done = desk.move_showtime(caller, id, &key, start).await?;
    as_it_is_now(&desk, id, done.replayed).await
}

/// `PATCH /showtimes/{id}/prices`
pub(super) async fn change_prices(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<PricesInput>,
) -> Result<Response, Problem> {
    let done = desk.change_prices(caller, id, &key, amounts(input.prices)).await?;
    as_it_is_now(&desk, id, done.replayed).await
}

async fn as_it_is_now(desk: &Desk, id: ShowtimeId, was_replayed: bool) -> Result<Response, Problem> {
    let mut response = describe(desk, id).await?;
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(replayed(response, was_replayed))
}
