//! API handlers for returns, return terms and refunds of particular passes.

use super::orders::refund_response;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, Query};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, ReturnTermsChange, parse_pass_ids};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::order_lines::{
    PassRefundInput, ReturnInput, ReturnQuoteBody, ReturnTermsBody, ReturnTermsPatch,
};
use vestibule_api::bodies::orders::{Payer, RefundedBody};
use vestibule_engine::{OrderId, ShowtimeId};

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
    json(StatusCode::OK, &ReturnTermsBody::from(app.passes.get_return_terms(caller, id).await?))
}

pub(super) async fn change_terms(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ReturnTermsPatch>,
) -> ApiResult<ReturnTermsBody> {
    let until = input.until.map(|until| until.map(Into::into));
    let change = ReturnTermsChange { until, only_with_waitlist: input.only_with_waitlist };
    let written = app.passes.change_return_terms(caller, id, change, &key).await?;
    Ok(replayed(json(StatusCode::OK, &ReturnTermsBody::from(written.value))?, written.replayed))
}
