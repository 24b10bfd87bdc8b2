//! API handlers for buyers in the queue.

use crate::common::error::{ServiceError, no_such_ticket};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, NoBody};
use crate::http::links::place_link;
use crate::http::responses::{ApiResult, Reply, json, no_content, public_json, replayed, with_age};
use crate::services::{AppState, DrawInclusionProof, QueueJoinResult, WriteResult};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderMap, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::draw::{DrawBody, ReceiptBody};
use vestibule_api::bodies::queue::{AdmissionGrant, LinkBody, TicketBody};
use vestibule_api::bodies::queue_status::QueueStatusBody;
use vestibule_api::media::Media;
use vestibule_api::time::Time;
use vestibule_engine::{ShowtimeId, TicketId, TicketView, Timestamp};

const CACHE_ONE_SECOND: &str = "public, max-age=1";

/// The same bytes for everybody.
pub(super) async fn status(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    headers: HeaderMap,
) -> ApiResult<QueueStatusBody> {
    let status = app.ctx.cache.queue(id.own_queue()).await?.status().await?;
    let response = status.body.respond(&headers, &app.ctx.blocking_pool, Media::Json, CACHE_ONE_SECOND).await?;
    Ok(with_age(Reply::encoded(response), &status))
}

/// Like [`status`], but returns `None` unless the response can be served from the cache immediately.
pub(crate) fn cached_status_response(app: &AppState, id: ShowtimeId, headers: &HeaderMap) -> Option<Response> {
    // A relocation closes the sale under its former id, which the router forwards.
    let status = app.ctx.cache.cached_queue(id.own_queue())?.cached_status(|| app.ctx.forwards.is_unmoved(id))?;
    status.try_respond(headers, Media::Json.name(), CACHE_ONE_SECOND)
}

pub(super) async fn join(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<TicketBody> {
    let written = app.queue.join_queue(caller, showtime, &key).await?;
    let QueueJoinResult { ticket, joined } = written.value;

    let id = ticket.id();
    let starts_at = app.queue.queue_end(id.queue).await;
    let token = app.ctx.tokens.issue_ticket(caller, id, written.index, starts_at).await?;
    let body = ticket_body(&app, &ticket, Some(token)).await;
    let status = if joined { StatusCode::CREATED } else { StatusCode::OK };
    Ok(replayed(json(status, &body)?, written.replayed))
}

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> ApiResult<TicketBody> {
    let ticket = app.queue.get_queue_ticket(caller, require_ticket_in(showtime, ticket)?).await?;
    json(StatusCode::OK, &ticket_body(&app, &ticket, None).await)
}

async fn ticket_body(app: &AppState, ticket: &TicketView, token: Option<String>) -> TicketBody {
    let mut body = TicketBody::new(ticket, app.queue.time_until_opening(ticket).await, token);
    if let Some(sale) = app.queue.sale_while_waiting(ticket).await {
        body.add_chance(&sale);
    }
    body
}

pub(super) async fn claim(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<AdmissionGrant> {
    let written = app.queue.claim_admission(caller, require_ticket_in(showtime, ticket)?, &key).await?;
    admission_response(&app, caller, ticket, written).await
}

/// Responds with an admission token that expires with the shopping session.
async fn admission_response(
    app: &AppState,
    caller: Caller,
    ticket: TicketId,
    written: WriteResult<Timestamp>,
) -> ApiResult<AdmissionGrant> {
    let admission_token =
        app.ctx.tokens.issue_admission(caller, ticket.queue.showtime(), ticket.number, written.value).await?;
    let body = AdmissionGrant { admission_token: admission_token.into(), expires_at: Time::from(written.value) };
    Ok(replayed(json(StatusCode::OK, &body)?, written.replayed))
}

/// More time to choose seats.
pub(super) async fn extend(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<AdmissionGrant> {
    let written = app.queue.extend_session(caller, require_ticket_in(showtime, ticket)?, &key).await?;
    admission_response(&app, caller, ticket, written).await
}

pub(super) async fn leave(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    let written = app.queue.leave_queue(caller, require_ticket_in(showtime, ticket)?, &key).await?;
    Ok(replayed(no_content(), written.replayed))
}

/// Creates a link that opens this queue position on another
/// device.
pub(super) async fn link(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    _: IdempotencyKey,
    _: NoBody,
) -> ApiResult<LinkBody> {
    let grant = app.queue.share_queue_ticket(caller, require_ticket_in(showtime, ticket)?).await?;
    let (url, expires_at) = place_link(&app, grant).await?;
    json(StatusCode::OK, &LinkBody { url, expires_at: Time::from(expires_at) })
}

/// The commitment, plus the entrants once they are fixed, plus the result after the
/// draw.
pub(super) async fn draw(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> ApiResult<DrawBody> {
    let queue = app.ctx.cache.queue(id.own_queue()).await?;
    public_json(&DrawBody::from(app.queue.get_draw(&queue).await?))
}

pub(super) async fn receipt(
    State(app): State<Arc<AppState>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> ApiResult<ReceiptBody> {
    let DrawInclusionProof { inclusion, place } =
        app.queue.get_draw_proof(caller, require_ticket_in(showtime, ticket)?).await?;
    json(StatusCode::OK, &ReceiptBody::new(*inclusion, place))
}

/// The ticket, if it belongs to the showtime in the path, or to its tour.
pub(super) fn require_ticket_in(showtime: ShowtimeId, ticket: TicketId) -> Result<TicketId, ServiceError> {
    if ticket.queue.showtime().is_same_sale(showtime) { Ok(ticket) } else { Err(no_such_ticket()) }
}
