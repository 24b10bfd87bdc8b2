//! Links that open on another device a place in line, or the tickets of an order.
//!
//! Opening the link shows whose place it is and changes nothing, since programs open links too to show a preview. The
//! button stores a cookie that opens what its owner has in that showtime, and nothing else of theirs.

use super::scene::{bill_of, path_of};
use super::values::{moment, show};
use super::visit::{FrameSettings, Visit};
use crate::desk::Desk;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::session::place_cookie;
use crate::tokens::{Grant, Verified};
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{OrderId, ShowtimeId, Timestamp};
use vestibule_web::View;
use vestibule_web::views::PlacePage;

/// `GET /place/{token}`
pub(super) async fn show_place(Path(token): Path<String>, visit: Visit, query: Query) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (id, verified) = read(&desk, &token).await?;
    let showtime = desk.mirror.showtime(id).await?;
    let bill = bill_of(&desk, &showtime).await;
    let status = showtime.status().await?;
    let standing = desk.see_standing(verified.caller, &showtime, &status, visit.index_min(id.group())).await?;
    let ticket = standing.ticket.as_ref();
    let show = show(&showtime, bill.as_deref());
    let ends_at = Timestamp(verified.expires_at.saturating_mul(1_000));
    let view = PlacePage {
        place: ticket.map(|ticket| ticket.place.unwrap_or(ticket.number.0)),
        ends_at: Some(moment(ends_at, show.starts_at.zone.as_deref())),
        show,
        token,
        order: order(&query, id).map(|order| order.to_string()),
    };
    let settings = FrameSettings { heading: Some(showtime.layout.name.clone()), ..FrameSettings::default() };
    visit.page(StatusCode::OK, &View::Place(view), settings).await
}

/// `POST /place/{token}`
pub(super) async fn take(Path(token): Path<String>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (id, verified) = read(&desk, &token).await?;
    visit.keep(place_cookie(&desk, id, &token, verified.expires_at)?);
    let path = order(&query, id).map_or_else(|| path_of(id), |order| format!("/orders/{order}"));
    visit.go_on(&path, None, None)
}

/// The order to which the link leads. Its page checks whether it belongs to the visitor.
fn order(query: &Query, showtime: ShowtimeId) -> Option<OrderId> {
    query.parsed("order").ok().flatten().filter(|order: &OrderId| order.group() == showtime.group())
}

/// `GET /place/{token}/code.svg`: the link as a QR code.
pub(super) async fn code(State(desk): State<Arc<Desk>>, Path(token): Path<String>) -> Result<Response, Problem> {
    read(&desk, &token).await?;
    let picture = vestibule_web::qr_svg(&desk.site().url(&format!("/place/{token}")));
    let picture = picture.ok_or_else(|| Problem::internal("a link does not fit into a picture"))?;
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static("image/svg+xml")),
        (header::CACHE_CONTROL, HeaderValue::from_static("private, max-age=3600")),
        (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    ];
    Ok((headers, picture).into_response())
}

/// The showtime of the link, and the owner of the place.
async fn read(desk: &Desk, token: &str) -> Result<(ShowtimeId, Verified), Problem> {
    let over = |detail: &str| Problem::new(Code::LinkOver, detail);
    let verified = desk.tokens.verify(token).await.map_err(|fault| match fault.code() {
        Code::TokenExpired => over("the show is over"),
        Code::InvalidToken => Problem::new(Code::NotFound, "this link opens nothing"),
        _ => fault.into(),
    })?;
    match verified.caller.grant {
        Grant::Place { showtime, .. } => Ok((showtime, verified)),
        _ => Err(Problem::new(Code::NotFound, "this link opens nothing")),
    }
}
