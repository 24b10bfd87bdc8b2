//! API handlers for the short link to an order's tickets.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, NoBody};
use crate::http::links::short_link;
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::passes::ShortLinkBody;
use vestibule_engine::OrderId;

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<ShortLinkBody> {
    link_response(&app, app.checkout.get_ticket_link_code(caller, id).await?)
}

pub(super) async fn renew(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<ShortLinkBody> {
    let written = app.checkout.renew_ticket_link(caller, id, false, &key).await?;
    Ok(replayed(link_response(&app, written.value)?, written.replayed))
}

pub(super) async fn reissue(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<ShortLinkBody> {
    let written = app.checkout.renew_ticket_link(caller, id, true, &key).await?;
    Ok(replayed(link_response(&app, written.value)?, written.replayed))
}

fn link_response(app: &AppState, code: String) -> ApiResult<ShortLinkBody> {
    json(StatusCode::OK, &ShortLinkBody { url: app.ctx.site().url(&short_link(&code)), code })
}
