//! Links that open on another device a place in line, or the tickets of an order.
//!
//! Opening the link shows whose place it is and changes nothing, since programs open links too to show a preview. The
//! button stores a cookie that opens what its owner has in that showtime, and nothing else of theirs.

use super::showtime_context::{bill_of, path_of};
use super::view_models::{moment, show};
use super::visit::{FrameSettings, Visit};
use crate::services::Desk;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::session::place_cookie;
use crate::tokens::{Grant, PlaceGrant, Verified};
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{Millis, OrderId, ShowtimeId, Timestamp};
use vestibule_web::View;
use vestibule_web::views::{PlaceLink, PlacePage};

/// How long the link to a place works after the show has begun.
const AFTER_SHOW: Millis = Millis(24 * 60 * 60_000);

/// The link to a place in a queue. `None` if the keys cannot be read now.
pub(super) async fn link(desk: &Desk, grant: PlaceGrant) -> Option<PlaceLink> {
    let until = grant.starts_at.max(desk.clock.now()) + AFTER_SHOW;
    let secret = match desk.tokens.ring().await.ok()?.place_code(&grant, until) {
        Some(code) => code,
        None => desk.tokens.place(grant).await.ok()?.0,
    };
    let path = format!("/place/{secret}");
    Some(PlaceLink { url: desk.site().url(&path), picture: Some(format!("{path}/code.svg")) })
}

/// `GET /place/{token}`
pub(super) async fn show_place(Path(token): Path<String>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (id, verified, _) = read(&desk, &token).await?;
    let showtime = desk.mirror.showtime(id).await?;
    let bill = bill_of(&desk, &showtime).await;
    let status = showtime.status().await?;
    let standing = desk.see_standing(verified.caller, &showtime, &status, visit.index_min(id.group())).await?;
    let ticket = standing.ticket.as_ref();
    let show = show(&showtime, bill.as_deref());
    let ends_at = Timestamp(verified.expires_at.saturating_mul(1_000));
    let view = PlacePage {
        place: ticket.and_then(|ticket| ticket.place),
        ends_at: Some(moment(ends_at, show.starts_at.zone.as_deref())),
        show,
        token,
        order: order(&query, id).map(|order| order.to_string()),
    };
    visit.tell_of(&showtime, bill.as_deref());
    visit.page(StatusCode::OK, &View::Place(view), FrameSettings::default()).await
}

/// `POST /place/{token}`
pub(super) async fn take(Path(token): Path<String>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (id, verified, token) = read(&desk, &token).await?;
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

/// The showtime of a link with a token or a code, the owner of the place, and the token that opens it.
async fn read(desk: &Desk, secret: &str) -> Result<(ShowtimeId, Verified, String), Problem> {
    let over = |detail: &str| Problem::new(Code::LinkOver, detail);
    let token = match desk.tokens.ring().await?.place_of(secret) {
        Some((_, until)) if until <= desk.clock.now() => return Err(over("the show is over")),
        Some((grant, _)) => {
            let starts_at = desk.starts_at(grant.ticket.showtime).await;
            desk.tokens.place(PlaceGrant { starts_at, ..grant }).await?.0
        }
        None => secret.to_owned(),
    };
    let verified = desk.tokens.verify(&token).await.map_err(|fault| match fault.code() {
        Code::TokenExpired => over("the show is over"),
        Code::InvalidToken => Problem::new(Code::NotFound, "this link opens nothing"),
        _ => fault.into(),
    })?;
    match verified.caller.grant {
        Grant::Place { showtime, .. } => Ok((showtime, verified, token)),
        _ => Err(Problem::new(Code::NotFound, "this link opens nothing")),
    }
}
