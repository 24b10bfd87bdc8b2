//! The short link to the tickets of an order.

use crate::services::Desk;
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{json, replayed};
use crate::http::extract::{Id, NoBody};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::passes::ShortLinkBody;
use vestibule_engine::OrderId;

/// `GET /orders/{id}/short-link`
pub(super) async fn show(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> Result<Response, Problem> {
    answer(&desk, desk.link_code(caller, id).await?)
}

/// `POST /orders/{id}/short-link`
pub(super) async fn renew(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    let done = desk.renew_link(caller, id, &key).await?;
    Ok(replayed(answer(&desk, done.value)?, done.replayed))
}

fn answer(desk: &Desk, code: String) -> Result<Response, Problem> {
    json(StatusCode::OK, &ShortLinkBody { url: desk.site().url(&short_link(&code)), code })
}
