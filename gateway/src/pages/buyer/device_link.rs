//! Links that open a queue position or an order's tickets on another device.
//!
//! A GET only shows the position and changes nothing, because link previewers also open links. Submitting the form sets
//! a cookie that grants access to the owner's holdings in that one showtime.

use super::buyer_status::status_view;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::session::place_cookie;
use crate::pages::shared::showtime_context::{load_queue_event, path_of};
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::AppState;
use crate::tokens::{Grant, PlaceGrant, Verified};
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode, header};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{Millis, OrderId, ShowtimeId, Timestamp};
use vestibule_web::views::{PlaceLink, PlacePage};

/// How long a link stays valid after the show starts.
const VALID_AFTER_START: Millis = Millis(24 * 60 * 60_000);

/// Builds the link to a queue position. `None` if the signing keys are unavailable.
pub(super) async fn link(app: &AppState, grant: PlaceGrant) -> Option<PlaceLink> {
    let until = grant.starts_at.max(app.ctx.clock.now()) + VALID_AFTER_START;
    let secret = match app.ctx.tokens.ring().await.ok()?.place_code(&grant, until) {
        Some(code) => code,
        None => app.ctx.tokens.issue_place(grant).await.ok()?.0,
    };
    let path = format!("/place/{secret}");
    Some(PlaceLink { url: app.ctx.site().url(&path), picture: Some(format!("{path}/code.svg")) })
}

/// `GET /place/{token}`
pub(crate) async fn show_link(Path(token): Path<String>, mut visit: Visit, query: Query) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (id, verified, _) = verify_link(&app, &token).await?;
    let queue = app.ctx.cache.queue(id.own_queue()).await?;
    let cached_event = load_queue_event(&app, &queue).await;
    let status = queue.status().await?;
    let standing = app.queue.get_buyer_state(verified.caller, &status, visit.index_min(id.group())).await?;
    let show = visit.add_queue(&queue, cached_event.as_deref());
    let ends_at = Timestamp(verified.expires_at.saturating_mul(1_000));
    let view = PlacePage {
        status: status_view(&standing, id, &status, show.starts_at.zone.as_deref()),
        ends_at: Some(moment(ends_at, show.starts_at.zone.as_deref())),
        show,
        token,
        order: linked_order(&query, id).map(|order| order.to_string()),
    };
    visit.render(StatusCode::OK, view, FrameSettings::default()).await
}

/// `POST /place/{token}`
pub(crate) async fn accept_link(
    Path(token): Path<String>,
    mut visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (id, verified, token) = verify_link(&app, &token).await?;
    visit.add_cookie(place_cookie(&app, id, &token, verified.expires_at)?);
    let path = linked_order(&query, id).map_or_else(|| path_of(id), |order| format!("/orders/{order}"));
    visit.redirect(&path, None, None)
}

/// The order that the link points to, if staff created it before 0.7.0. The order page checks ownership.
fn linked_order(query: &Query, showtime: ShowtimeId) -> Option<OrderId> {
    query.parsed("order").ok().flatten().filter(|order: &OrderId| order.group() == showtime.group())
}

/// `GET /place/{token}/code.svg`: the link as a QR code.
pub(crate) async fn get_qr_code(
    State(app): State<Arc<AppState>>,
    Path(token): Path<String>,
) -> Result<Response, Problem> {
    verify_link(&app, &token).await?;
    let picture = vestibule_web::qr_svg(&app.ctx.site().url(&format!("/place/{token}")));
    let picture = picture.ok_or_else(|| Problem::internal("the link is too long for a QR code"))?;
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static("image/svg+xml")),
        (header::CACHE_CONTROL, HeaderValue::from_static("private, max-age=3600")),
        (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    ];
    Ok((headers, picture).into_response())
}

/// Verifies a link's token or short code. Returns the showtime, the owner of the queue position, and the token.
async fn verify_link(app: &AppState, secret: &str) -> Result<(ShowtimeId, Verified, String), Problem> {
    let over = |detail: &str| Problem::new(Code::LinkOver, detail);
    let token = match app.ctx.tokens.ring().await?.verify_place_code(secret) {
        Some((_, until)) if until <= app.ctx.clock.now() => return Err(over("the show is over")),
        Some((grant, _)) => {
            let starts_at = app.queue.queue_end(grant.ticket.queue).await;
            app.ctx.tokens.issue_place(PlaceGrant { starts_at, ..grant }).await?.0
        }
        None => secret.to_owned(),
    };
    let verified = app.ctx.tokens.verify(&token).await.map_err(|error| match error.code() {
        Code::TokenExpired => over("the show is over"),
        Code::InvalidToken => Problem::new(Code::NotFound, "invalid link"),
        _ => error.into(),
    })?;
    match verified.caller.grant {
        Grant::DeviceLink { showtime, .. } => Ok((showtime, verified, token)),
        _ => Err(Problem::new(Code::NotFound, "invalid link")),
    }
}
