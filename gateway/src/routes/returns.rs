//! API handlers for returns, return terms and refunds of particular passes.

use super::orders::refund_response;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, Query};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, parse_pass_ids};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::order_lines::{
    PassRefundInput, ReturnInput, ReturnQuoteBody, ReturnTermsBody, ReturnTermsPatch,
};
use vestibule_api::bodies::orders::{Payer, RefundedBody};
use vestibule_engine::{OrderId, Patch, SettingValue, ShowtimeId};

pub(super) async fn quote(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    query: Query,
) -> ApiResult<ReturnQuoteBody> {
    let access = app.passes.access_as_buyer(caller, id).await?;
    let ids: Vec<_> = query.text("passIds").into_iter().flat_map(|ids| ids.split(',')).map(str::to_owned).collect();
    let quote = app.passes.quote_return(&access, &parse_pass_ids(id, &ids)?).await?;
    let payer = if quote.is_manual { Payer::Organizer } else { Payer::Provider };
    json(StatusCode::OK, &ReturnQuoteBody { amount: quote.amount.into(), paid_back_by: payer })
}

pub(super) async fn return_passes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ReturnInput>,
) -> ApiResult<RefundedBody> {
    key.required()?;
    let access = app.passes.access_as_buyer(caller, id).await?;
    let written = app.passes.return_passes(&access, &parse_pass_ids(id, &input.pass_ids)?, &key).await?;
    refund_response(&app, written).await
}

/// Refunds passes on behalf of the organiser.
pub(super) async fn refund_passes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<PassRefundInput>,
) -> ApiResult<RefundedBody> {
    key.required()?;
    let written = app.passes.refund_passes(caller, id, (&input.pass_ids, input.reason), &key).await?;
    refund_response(&app, written).await
}

pub(super) async fn show_terms(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<ReturnTermsBody> {
    app.ctx.get_own_showtime(caller, id).await?;
    json(StatusCode::OK, &ReturnTermsBody::from(app.ctx.read_settings(id).await?.settings.return_terms()))
}

pub(super) async fn change_terms(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ReturnTermsPatch>,
) -> ApiResult<ReturnTermsBody> {
    app.ctx.get_own_showtime(caller, id).await?;
    let mut patch = Patch::new(input.until.map(|until| SettingValue::ReturnsUntil(until.map(Into::into))));
    // Returns that are forbidden have no other terms.
    if input.until != Some(None) {
        patch.values.extend(input.only_with_waitlist.map(SettingValue::ReturnsNeedWaitlist));
    }
    let written = app.sales.patch_settings(caller, id, &key, patch).await?;
    let body = ReturnTermsBody::from(written.value.settings.return_terms());
    Ok(replayed(json(StatusCode::OK, &body)?, written.replayed))
}
