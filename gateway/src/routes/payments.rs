//! API handlers for payments, bank transfers and provider webhooks.

use super::orders::{order_body, order_response};
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::body::read_body;
use crate::http::extract::{Body, Id, NoBody, day};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, no_content, replayed};
use crate::services::{
    AppState, BankTransferDetails, CardPaymentResult, HostedPayment, ManualTransaction, OrderWithShowtime,
    PaymentStage, return_path,
};
use crate::tokens::Caller;
use axum::extract::{Path, Request, State};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::cash_up::CounterRefundInput;
use vestibule_api::bodies::money::{
    ArrivedInput, OwnRefundInput, OwnWay, PaymentProgress, PaymentResult, PaymentUnderWayBody, ReversalInput,
    SandboxBody, SandboxInput, TransactionBody, TransactionList, TransferBody, TransferTermsBody, TransferTermsInput,
};
use vestibule_api::bodies::orders::{OrderBody, PaidBody, PaymentInput, PaymentMethod};
use vestibule_api::bodies::settings::TransferTermsPatch;
use vestibule_api::time::Time;
use vestibule_engine::{
    BY_CASH, BY_TRANSFER, OrderId, Patch, PaymentId, SettingValue, ShowtimeId, ShowtimeSettings, Tender,
};
use vestibule_payments::Status;
use vestibule_payments::sandbox::Choice;

/// The maximum size of a provider webhook, in bytes. Real ones take a few kilobytes.
const WEBHOOK_LEN_MAX: usize = 256 << 10;

pub(super) async fn pay(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<PaymentInput>,
) -> ApiResult<PaymentResult> {
    key.required()?;
    match input.method {
        PaymentMethod::Card { token: Some(card) } => {
            let written = app.payments.pay_by_card(caller, id, &card, &key).await?;
            Ok(replayed(paid_response(&app, &written.value).await?, written.replayed))
        }
        PaymentMethod::Card { token: None } => {
            let hosted = match &input.return_url {
                Some(url) => Box::pin(app.checkout.start_payment_returning_to(caller, id, url, &key)).await?,
                None => app.payments.start_hosted_payment(caller, id, &key).await?,
            };
            hosted_payment_response(&app, hosted).await
        }
        PaymentMethod::Transfer {} => {
            let written = app.bank_transfers.await_transfer(caller, id).await?;
            awaited_transfer_response(&app, &written.value).await
        }
    }
}

/// Tells the buyer where to pay, or how the payment has ended.
async fn hosted_payment_response(app: &AppState, hosted: HostedPayment) -> ApiResult<PaymentResult> {
    let HostedPayment { payment, stage, loaded: order } = hosted;
    let redirect_url = match stage {
        PaymentStage::Finished(outcome) => {
            return paid_response(app, &CardPaymentResult { payment, outcome, order_with_showtime: order }).await;
        }
        PaymentStage::Redirect(path) if path.starts_with('/') => Some(app.ctx.site().url(&path)),
        PaymentStage::Redirect(url) => Some(url),
        PaymentStage::Pending => None,
    };
    let status = if redirect_url.is_some() { PaymentProgress::RequiresAction } else { PaymentProgress::Pending };
    let mut body = pending_body(app, &order, Some(payment), status).await?;
    body.redirect_url = redirect_url;
    json(StatusCode::ACCEPTED, &PaymentResult::UnderWay(body))
}

/// Gives the buyer the bank details.
async fn awaited_transfer_response(app: &AppState, order: &OrderWithShowtime) -> ApiResult<PaymentResult> {
    let payment_status = app.bank_transfers.get_order_payment_status(order, false).await?;
    let mut body = pending_body(app, order, None, PaymentProgress::AwaitingTransfer).await?;
    body.transfer = payment_status.transfer.and_then(transfer_body);
    json(StatusCode::ACCEPTED, &PaymentResult::UnderWay(body))
}

async fn paid_response(
    app: &AppState,
    CardPaymentResult { payment, outcome, order_with_showtime: here }: &CardPaymentResult,
) -> ApiResult<PaymentResult> {
    let body = PaidBody {
        payment_id: payment.into(),
        order_id: here.order.order.into(),
        status: (*outcome).into(),
        amount: here.order.total.into(),
        order: order_body(app, here).await?,
    };
    json(StatusCode::OK, &PaymentResult::Paid(body))
}

async fn pending_body(
    app: &AppState,
    here: &OrderWithShowtime,
    payment: Option<PaymentId>,
    status: PaymentProgress,
) -> Result<PaymentUnderWayBody, Problem> {
    Ok(PaymentUnderWayBody {
        payment_id: payment.map(Into::into),
        order_id: here.order.order.into(),
        status,
        redirect_url: None,
        transfer: None,
        amount: here.order.total.into(),
        order: order_body(app, here).await?,
    })
}

fn transfer_body(BankTransferDetails { payee, reference, amount }: BankTransferDetails) -> Option<TransferBody> {
    let payee = payee?;
    let code = payee.code(amount, &reference);
    let bic = Some(payee.bic).filter(|bic| !bic.is_empty());
    Some(TransferBody { account_holder: payee.holder, iban: payee.iban, bic, reference, amount: amount.into(), code })
}

pub(super) async fn transactions(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> ApiResult<TransactionList> {
    let here = app.checkout.get_order(caller, id).await?;
    let money = app.bank_transfers.get_order_payment_status(&here, false).await?;
    let is_staff = caller.is_staff_of(here.showtime.info.organisation);
    let items = money.view.payment_history.transactions.iter().map(|it| TransactionBody::new(it, is_staff)).collect();
    json(StatusCode::OK, &TransactionList { items, transfer: money.transfer.and_then(transfer_body) })
}

pub(super) async fn sync_order(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<TransactionList> {
    Box::pin(app.payments.sync_order(caller, id)).await?;
    transactions(State(app), Id(id), caller).await
}

pub(super) async fn reverse_entry(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    Body(input): Body<ReversalInput>,
) -> ApiResult<OrderBody> {
    let entry = input.payment_id.parse();
    let entry =
        entry.map_err(|_| Problem::malformed("paymentId: not a payment id".to_owned()).with("field", "paymentId"))?;
    let written =
        app.bank_transfers.reverse_entry(caller, id, entry, &input.reason.unwrap_or_default(), input.recalled).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn confirm_transfer(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ArrivedInput>,
) -> ApiResult<OrderBody> {
    key.required()?;
    let day = input.day.map(|text| day("day", &text)).transpose()?;
    let moved = ManualTransaction { amount: input.amount.into(), day, note: input.note.unwrap_or_default() };
    let written = app.bank_transfers.confirm_transfer(caller, id, (moved, input.line_id.as_deref()), &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn record_manual_refund(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<OwnRefundInput>,
) -> ApiResult<OrderBody> {
    key.required()?;
    let day = input.day.map(|text| day("day", &text)).transpose()?;
    let moved = ManualTransaction { amount: input.amount.into(), day, note: input.reference.unwrap_or_default() };
    let payment_method = match input.way {
        OwnWay::Transfer => BY_TRANSFER,
        OwnWay::Cash => BY_CASH,
    };
    let written = app.bank_transfers.record_manual_refund(caller, id, (moved, payment_method), &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn refund_at_counter(
    State(app): State<Arc<AppState>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CounterRefundInput>,
) -> ApiResult<OrderBody> {
    key.required()?;
    let payment_method = Tender::from(input.method).payment_method();
    let moved = ManualTransaction { amount: input.amount.into(), day: None, note: input.reference.unwrap_or_default() };
    let written = app.bank_transfers.record_manual_refund(caller, id, (moved, payment_method), &key).await?;
    order_response(&app, &written.value, written.replayed).await
}

pub(super) async fn transfer_terms(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<TransferTermsBody> {
    app.ctx.get_own_showtime(caller, id).await?;
    json(StatusCode::OK, &transfer_terms_body(&app.ctx.read_settings(id).await?.settings))
}

fn transfer_terms_body(settings: &ShowtimeSettings) -> TransferTermsBody {
    TransferTermsBody { days: settings.transfer_days, until: settings.transfers_until.map(Time::from) }
}

pub(super) async fn offer_transfer(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TransferTermsInput>,
) -> ApiResult<()> {
    app.ctx.get_own_showtime(caller, id).await?;
    let values = [SettingValue::TransferDays(Some(input.days)), SettingValue::TransfersUntil(Some(input.until.into()))];
    let written = app.sales.patch_settings(caller, id, &key, Patch::new(values)).await?;
    Ok(replayed(no_content(), written.replayed))
}

pub(super) async fn change_transfer_terms(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TransferTermsPatch>,
) -> ApiResult<TransferTermsBody> {
    app.ctx.get_own_showtime(caller, id).await?;
    let build = |before: &ShowtimeSettings| {
        let missing = |field| out_of_bounds(field, "required, because this sale does not offer transfers yet");
        input.days.or(before.transfer_days).ok_or_else(|| missing("days"))?;
        input.until.map(Into::into).or(before.transfers_until).ok_or_else(|| missing("until"))?;
        let values = [
            input.days.map(|days| SettingValue::TransferDays(Some(days))),
            input.until.map(|until| SettingValue::TransfersUntil(Some(until.into()))),
        ];
        Ok(Patch::new(values.into_iter().flatten()))
    };
    let written = app.sales.patch_settings_with(caller, id, &key, None, &build).await?;
    Ok(replayed(json(StatusCode::OK, &transfer_terms_body(&written.value.settings))?, written.replayed))
}

pub(super) async fn stop_transfers(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    app.ctx.get_own_showtime(caller, id).await?;
    let values = [SettingValue::TransferDays(None), SettingValue::TransfersUntil(None)];
    let written = app.sales.patch_settings(caller, id, &key, Patch::new(values)).await?;
    Ok(replayed(no_content(), written.replayed))
}

/// The signature covers the raw body.
pub(super) async fn receive_webhook(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    request: Request,
) -> ApiResult<()> {
    let headers = request.headers().clone();
    let order = request.uri().query().and_then(|query| query.strip_prefix("order=")?.parse().ok());
    let body = read_body(request, &app, WEBHOOK_LEN_MAX.min(app.ctx.config.body_len_max)).await?;
    let headers: Vec<_> =
        headers.iter().filter_map(|(name, value)| Some((name.as_str(), value.to_str().ok()?))).collect();
    app.payments.handle_provider_webhook(&name, order, &headers, &body).await?;
    Ok(no_content())
}

pub(super) async fn simulate_payment(
    State(app): State<Arc<AppState>>,
    Path(reference): Path<String>,
    Body(input): Body<SandboxInput>,
) -> ApiResult<SandboxBody> {
    let choice = Choice::named(&input.action, input.notices.as_deref(), input.refunds.as_deref());
    let choice =
        choice.map_err(|field| Problem::malformed(format!("{field}: unknown sandbox option")).with("field", field))?;
    let found = app.payments.visit_sandbox_payment(&reference, Some(choice)).await?;
    let status = match found.status {
        Status::Paid { .. } => "paid",
        Status::Failed => "failed",
        Status::Expired => "expired",
        Status::Unknown | Status::Open | Status::Pending => "pending",
    };
    json(
        StatusCode::OK,
        &SandboxBody {
            status: status.to_owned(),
            return_url: app.ctx.site().url(&return_path(found.order, found.payment)),
        },
    )
}
