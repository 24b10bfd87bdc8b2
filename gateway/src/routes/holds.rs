//! API handlers for holds, which reserve seats for a buyer temporarily.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, no_content, replayed};
use crate::http::session::{CodeCookies, seen_cookie};
use crate::services::{AppState, HoldWithShowtime, SeatRequest, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use http::{StatusCode, header};
use std::sync::Arc;
use vestibule_api::bodies::holds::{ChangeInput, HoldBody, HoldInput};
use vestibule_engine::{BestSeats, GroupId, HoldId, ShowtimeId};

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    CodeCookies(codes): CodeCookies,
    Body(mut input): Body<HoldInput>,
) -> ApiResult<HoldBody> {
    let channel = match (input.channel.take(), input.code.take()) {
        // Page scripts send neither field, because the browser has the code in a cookie.
        (None, None) if caller.by_cookie => app.inventory.channel_from_cookie(id, codes.get(&id)).await?,
        (channel, code) => app.inventory.authorise_channel(caller, id, channel, code.as_deref()).await?,
    };
    let wanted = parse_seat_request(input)?;
    let written = app.checkout.hold_seats(caller, id, wanted, channel, &key).await?;
    let response = hold_response(StatusCode::CREATED, &written)?;
    with_seen_cookie(&app, caller, (id.group(), written.index), response)
}

pub(super) async fn show(State(app): State<Arc<AppState>>, Id(id): Id<HoldId>, caller: Caller) -> ApiResult<HoldBody> {
    json(StatusCode::OK, &hold_body(&app.checkout.get_hold(caller, id).await?))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ChangeInput>,
) -> ApiResult<HoldBody> {
    let read = |field: &str, part: Option<HoldInput>| {
        let wanted = part.map(|part| match part.channel.as_ref().or(part.code.as_ref()) {
            Some(_) => {
                Err(Problem::malformed("channel and code are not allowed: the channel of a hold cannot be changed"))
            }
            None => parse_seat_request(part),
        });
        wanted.transpose().map_err(|problem| problem.with("field", field))
    };
    let add = read("add", input.add)?;
    let remove = read("remove", input.remove)?;
    let written = app.checkout.change_hold(caller, id, add, remove, &key).await?;
    let response = hold_response(StatusCode::OK, &written)?;
    with_seen_cookie(&app, caller, (id.group(), written.index), response)
}

pub(super) async fn extend(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<HoldBody> {
    let written = app.checkout.extend_hold(caller, id, &key).await?;
    let response = hold_response(StatusCode::OK, &written)?;
    with_seen_cookie(&app, caller, (id.group(), written.index), response)
}

pub(super) async fn release(
    State(app): State<Arc<AppState>>,
    Id(id): Id<HoldId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    let written = app.checkout.release_hold(caller, id, &key).await?;
    let response = replayed(no_content(), written.replayed);
    with_seen_cookie(&app, caller, (id.group(), written.index), response)
}

pub(super) fn hold_response(status: StatusCode, written: &WriteResult<HoldWithShowtime>) -> ApiResult<HoldBody> {
    Ok(replayed(json(status, &hold_body(&written.value))?, written.replayed))
}

pub(super) fn hold_body(HoldWithShowtime { hold, showtime }: &HoldWithShowtime) -> HoldBody {
    HoldBody::new(hold, showtime.seating(showtime.terms().prices_of(hold.hold)))
}

/// Sets the read-your-writes cookie, so that the browser's next page reflects this change.
fn with_seen_cookie<T>(
    app: &AppState,
    caller: Caller,
    (group, index): (GroupId, u64),
    mut response: Reply<T>,
) -> ApiResult<T> {
    if caller.by_cookie {
        response.headers_mut().append(header::SET_COOKIE, seen_cookie(group, index, &app.ctx.site())?);
    }
    Ok(response)
}

pub(super) fn parse_seat_request(input: HoldInput) -> Result<SeatRequest, Problem> {
    let accessible = input.accessible;
    match (input.seats, input.best, input.area, input.quantity) {
        (Some(labels), None, None, None) => Ok(SeatRequest::Seats { labels, accessible: accessible == Some(true) }),
        _ if accessible.is_some() => {
            Err(Problem::malformed("accessible is only allowed together with seats, or inside best"))
        }
        (None, Some(best), None, None) => Ok(SeatRequest::Best(BestSeats {
            quantity: best.quantity,
            category: best.category,
            section: best.section,
            accessible: best.accessible,
            companion: best.companion,
            together: best.together,
        })),
        (None, None, Some(area), Some(quantity)) => Ok(SeatRequest::Area { area, quantity }),
        _ => Err(Problem::malformed("exactly one of seats, best, or area with quantity is needed")),
    }
}
