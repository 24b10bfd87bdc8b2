//! API handlers for order management at the box office.

use super::orders::{order_body, shop_order_bodies};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::links::short_link;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, BuyerChange, OrderSearch};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::orders::{OrderBody, OrderChange, OrderChangeList, OrderList};
use vestibule_api::bodies::queue::LinkBody;
use vestibule_api::convert::time::parse_time;
use vestibule_api::convert::words::order_state;
use vestibule_api::time::Time;
use vestibule_engine::{Millis, OrderId, OrderKey};

/// The default page size.
const DEFAULT_PAGE_SIZE: u32 = 100;
/// A ticket link does not expire, so its `expiresAt` promises only this time after the start.
const LINK_PROMISED_FOR: Millis = Millis::from_secs(24 * 60 * 60);

/// The orders of the caller's organisation, newest first.
pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<OrderList> {
    let state = query.text("state").map(|text| {
        let error = || Problem::malformed(format!("state: unknown order state {text:?}")).with("field", "state");
        order_state(text).ok_or_else(error)
    });
    let showtime = match query.parsed("showtimeId")? {
        Some(id) => Some(app.ctx.forwards.resolve(id).await),
        None => None,
    };
    let search = OrderSearch {
        showtime,
        text: query.text("q").unwrap_or_default().to_owned(),
        key: OrderKey { user: query.parsed("userId")?, reference: query.text("externalReference").map(str::to_owned) },
        state: state.transpose()?,
        has_old_codes: query.parsed("oldCodes")?.unwrap_or(false),
        limit: query.parsed("limit")?.unwrap_or(DEFAULT_PAGE_SIZE),
        cursor: query.text("cursor").map(str::to_owned),
    };
    let found = app.back_office.search_orders(caller, &search).await?;
    json(StatusCode::OK, &OrderList { items: shop_order_bodies(&app, &found.orders).await?, next_cursor: found.next })
}

pub(super) async fn list_changes(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
) -> ApiResult<OrderChangeList> {
    let error = || Problem::malformed("since: expected an RFC 3339 time").with("field", "since");
    let since = query.text("since").map(|text| parse_time(text).ok_or_else(error)).transpose()?;
    let cursor = query.text("cursor");
    let limit = query.parsed("limit")?.unwrap_or(DEFAULT_PAGE_SIZE);
    let page = app.back_office.list_order_changes(caller, since.unwrap_or_default(), cursor, limit).await?;
    let items = shop_order_bodies(&app, &page.orders).await?;
    json(StatusCode::OK, &OrderChangeList { items, cursor: page.cursor, has_more: page.has_more })
}

/// Changes the buyer's email address or name.
pub(super) async fn update_buyer(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<OrderChange>,
) -> ApiResult<OrderBody> {
    let change =
        BuyerChange { email: input.email.as_deref(), name: input.name.as_deref(), keeps_codes: input.keep_codes };
    let written = app.back_office.update_order_buyer(caller, id, change, &key).await?;
    Ok(replayed(json(StatusCode::OK, &order_body(&app, &written.value).await?)?, written.replayed))
}

/// Returns the link that opens the order's tickets on any device.
pub(super) async fn link(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<LinkBody> {
    let (order, _) = app.ctx.get_organisation_order(caller, id).await?;
    let url = app.ctx.site().url(&short_link(&app.checkout.ticket_link_code_for_order(&order).await?));
    let expires_at = order.showtime.starts_at().max(app.ctx.clock.now()) + LINK_PROMISED_FOR;
    json(StatusCode::OK, &LinkBody { url, expires_at: Time::from(expires_at) })
}
