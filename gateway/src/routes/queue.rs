//! The line, for buyers.

use crate::services::{Desk, Done, Proof, Queued};
use crate::common::error::{Fault, no_such_ticket};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{aged, json, json_bytes, replayed};
use crate::http::extract::{Id, NoBody};
use crate::http::links::place_link;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::bodies::draw::{DrawBody, ReceiptBody};
use vestibule_api::bodies::queue::{AdmissionGrant, LinkBody, TicketBody};
use vestibule_api::media::Media;
use vestibule_api::time::Time;
use vestibule_engine::{ShowtimeId, TicketId, Timestamp};

const FOR_A_SECOND: &str = "public, max-age=1";

/// `GET /showtimes/{id}/queue`: the same bytes for everybody.
pub(super) async fn status(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let status = desk.mirror.showtime(id).await?.status().await?;
    Ok(aged(status.body.answer(&headers, &desk.heavy, Media::Json, FOR_A_SECOND).await?, &status))
}

/// The same, if nothing has to be waited for.
pub(crate) fn status_at_hand(desk: &Desk, id: ShowtimeId, headers: &HeaderMap) -> Option<Response> {
    desk.mirror.showtime_at_hand(id)?.status_at_hand()?.answer_at_hand(headers, Media::Json.name(), FOR_A_SECOND)
}

/// `POST /showtimes/{id}/queue/entries`
pub(super) async fn join(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    let Done { value: Queued { ticket, joined }, replayed: was_replayed, index } =
        desk.join_queue(caller, showtime, &key).await?;
    let id = TicketId { showtime, number: ticket.number };
    let token = desk.tokens.ticket(caller, id, index, desk.starts_at(showtime).await).await?;
    let status = if joined { StatusCode::CREATED } else { StatusCode::OK };
    let body = TicketBody::new(&ticket, desk.quiet_for(&ticket).await, Some(token));
    Ok(replayed(json(status, &body)?, was_replayed))
}

/// `GET /showtimes/{id}/queue/entries/{ticketId}`
pub(super) async fn show(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let ticket = desk.see_ticket(caller, in_line_of(showtime, ticket)?).await?;
    json(StatusCode::OK, &TicketBody::new(&ticket, desk.quiet_for(&ticket).await, None))
}

/// `POST /showtimes/{id}/queue/entries/{ticketId}/claim`
pub(super) async fn claim(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    let done = desk.claim_admission(caller, in_line_of(showtime, ticket)?, &key).await?;
    grant(&desk, caller, ticket, done).await
}

/// Answers with the token for a session that ends at this time.
async fn grant(desk: &Desk, caller: Caller, ticket: TicketId, done: Done<Timestamp>) -> Result<Response, Problem> {
    let admission_token = desk.tokens.admission(caller, ticket.showtime, ticket.number, done.value).await?;
    let body = AdmissionGrant { admission_token, expires_at: Time(done.value) };
    Ok(replayed(json(StatusCode::OK, &body)?, done.replayed))
}

/// `POST /showtimes/{id}/queue/entries/{ticketId}/extend`: more time to choose seats.
pub(super) async fn extend(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    let done = desk.extend_session(caller, in_line_of(showtime, ticket)?, &key).await?;
    grant(&desk, caller, ticket, done).await
}

/// `DELETE /showtimes/{id}/queue/entries/{ticketId}`
pub(super) async fn leave(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    let done = desk.leave_queue(caller, in_line_of(showtime, ticket)?, &key).await?;
    Ok(replayed(StatusCode::NO_CONTENT.into_response(), done.replayed))
}

/// `POST /showtimes/{id}/queue/entries/{ticketId}/link`: opens this place on another device.
pub(super) async fn link(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
    _: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    let grant = desk.share_ticket(caller, in_line_of(showtime, ticket)?).await?;
    let (url, expires_at) = place_link(&desk, grant, None).await?;
    json(StatusCode::OK, &LinkBody { url, expires_at: Time(expires_at) })
}

/// `GET /showtimes/{id}/queue/draw`: the commitment; the entrants once they are fixed; the rest once it is drawn.
pub(super) async fn draw(State(desk): State<Arc<Desk>>, Id(id): Id<ShowtimeId>) -> Result<Response, Problem> {
    let showtime = desk.mirror.showtime(id).await?;
    let body = serde_json::to_vec(&DrawBody::from(desk.see_draw(&showtime).await?)).map_err(Problem::internal)?;
    Ok(json_bytes(StatusCode::OK, body.into(), HeaderValue::from_static(FOR_A_SECOND)))
}

/// `GET /showtimes/{id}/queue/entries/{ticketId}/receipt`
pub(super) async fn receipt(
    State(desk): State<Arc<Desk>>,
    Id(showtime): Id<ShowtimeId>,
    Id(ticket): Id<TicketId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let Proof { inclusion, place } = desk.see_proof(caller, in_line_of(showtime, ticket)?).await?;
    json(StatusCode::OK, &ReceiptBody::new(*inclusion, place))
}

/// The ticket, if it belongs to the showtime in the path.
pub(super) fn in_line_of(showtime: ShowtimeId, ticket: TicketId) -> Result<TicketId, Fault> {
    if ticket.showtime == showtime { Ok(ticket) } else { Err(no_such_ticket()) }
}
