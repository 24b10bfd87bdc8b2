//! API handlers for what orders owe, the rules for clerks and refunds, and a showtime's own tax rate.

use super::orders::order_response;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, json, replayed};
use crate::services::{AppState, COUNTER_LIMIT_FIELD, ProfilePatch, REDUCTION_LIMIT_FIELD};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::accounting::{
    CancellationTasksBody, CounterPaymentInput, CounterSettings, CounterSettingsPatch, OrderBalanceBody,
    RefundSettings, ShowtimeTax, ShowtimeTaxPatch, WriteOffInput,
};
use vestibule_api::bodies::orders::OrderBody;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_api::bodies::tolerant::Tolerant;
use vestibule_engine::{OrderId, Patch, SettingValue, ShowtimeId};

pub(super) async fn show_balance(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<OrderBalanceBody> {
    json(StatusCode::OK, &OrderBalanceBody::from(app.counter.get_account(caller, id).await?))
}

pub(super) async fn take_payment(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CounterPaymentInput>,
) -> ApiResult<OrderBody> {
    let written = app.counter.take_payment(caller, id, (input.method.into(), input.amount.into()), &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn write_off(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<WriteOffInput>,
) -> ApiResult<OrderBody> {
    let written = app.counter.write_off(caller, id, (input.amount.into(), &input.reason), &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn show_refund_settings() -> ApiResult<Tolerant<RefundSettings>> {
    json(StatusCode::OK, &Tolerant(RefundSettings { require_idempotency_key: true }))
}

/// The rule is the same for all organisations, so nothing is stored.
pub(super) async fn change_refund_settings(_: Body<RefundSettings>) -> ApiResult<Tolerant<RefundSettings>> {
    show_refund_settings().await
}

pub(super) async fn show_counter_settings(
    State(app): State<Arc<AppState>>,
    caller: Caller,
) -> ApiResult<Tolerant<CounterSettings>> {
    let profile = app.catalogue.get_seller_profile(caller).await?;
    let limit = |field| profile.get(field).and_then(|it| it.parse().ok());
    let body = CounterSettings { limit: limit(COUNTER_LIMIT_FIELD), reduction_limit: limit(REDUCTION_LIMIT_FIELD) };
    json(StatusCode::OK, &Tolerant(body))
}

pub(super) async fn change_counter_settings(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CounterSettingsPatch>,
) -> ApiResult<Tolerant<CounterSettings>> {
    let text = |limit: Option<u32>| limit.map(|it| it.to_string()).unwrap_or_default();
    let limits = [(COUNTER_LIMIT_FIELD, input.limit), (REDUCTION_LIMIT_FIELD, input.reduction_limit)];
    let texts = limits.into_iter().filter_map(|(field, limit)| Some((field.to_owned(), text(limit?))));
    let patch = ProfilePatch::new(texts.collect());
    let written =
        app.catalogue.update_seller_profile(caller, caller.organiser()?.organisation()?, &key, &patch).await?;
    Ok(replayed(show_counter_settings(State(app), caller).await?, written.replayed))
}

pub(super) async fn show_cancellation_tasks(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<CancellationTasksBody> {
    let (tasks, currency) = app.counter.get_cancellation_tasks(caller, id).await?;
    json(StatusCode::OK, &CancellationTasksBody::new(&tasks, currency))
}

pub(super) async fn show_rate(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<Tolerant<ShowtimeTax>> {
    app.ctx.get_own_showtime(caller, id).await?;
    let settings = app.ctx.read_settings(id).await?.settings;
    let body = ShowtimeTax { rate: settings.tax_rate.map(TaxPercent::from), exemption_note: settings.exemption_note };
    json(StatusCode::OK, &Tolerant(body))
}

pub(super) async fn change_rate(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ShowtimeTaxPatch>,
) -> ApiResult<Tolerant<ShowtimeTax>> {
    let rate = input.rate.map(|rate| SettingValue::TaxRate(rate.map(Into::into)));
    let patch = Patch::new(rate.into_iter().chain(input.exemption_note.map(SettingValue::ExemptionNote)));
    let written = app.receipts.patch_own_rate(caller, id, &key, patch).await?;
    Ok(replayed(show_rate(State(app), Id(id), caller).await?, written.replayed))
}
