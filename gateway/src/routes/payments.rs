//! Payments, transfers, and what providers send.

use super::orders::{answer, order_body};
use crate::services::{Desk, Done, Instructions, Moved, OrderHere, Paid, Sent, Stage, return_path};
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{json, replayed};
use crate::http::extract::{Body, Id, NoBody, day, read_body};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::{Path, Request, State};
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::money::{
    ArrivedInput, OwnRefundInput, OwnWay, PaymentProgress, PaymentUnderWayBody, SandboxBody, SandboxInput,
    TransactionBody, TransactionList, TransferBody, TransferTermsBody, TransferTermsInput,
};
use vestibule_api::bodies::orders::{PaidBody, PaymentInput, PaymentMethod};
use vestibule_api::time::Time;
use vestibule_api::words::payment_status;
use vestibule_engine::{BY_TRANSFER, OrderId, PaymentId, ShowtimeId, TransferTerms};
use vestibule_payments::Status;
use vestibule_payments::sandbox::Choice;

/// The longest notice, in bytes. Providers send some kilobytes.
const NOTICE_LEN_MAX: usize = 256 << 10;

/// `POST /orders/{id}/payments`
pub(super) async fn pay(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<PaymentInput>,
) -> Result<Response, Problem> {
    key.required()?;
    match input.method {
        PaymentMethod::Card { token: Some(card) } => {
            let done = desk.pay(caller, id, &card, &key).await?;
            Ok(replayed(paid(&done.value)?, done.replayed))
        }
        PaymentMethod::Card { token: None } => {
            let Sent { payment, stage, here } = desk.pay_away(caller, id, &key).await?;
            let (status, redirect_url) = match stage {
                Stage::Over(outcome) => return paid(&Paid { payment, outcome, here }),
                Stage::Away(path) if path.starts_with('/') => {
                    (PaymentProgress::RequiresAction, Some(desk.site().url(&path)))
                }
                Stage::Away(url) => (PaymentProgress::RequiresAction, Some(url)),
                Stage::Pending => (PaymentProgress::Pending, None),
            };
            json(StatusCode::ACCEPTED, &PaymentUnderWayBody { redirect_url, ..under_way(&here, Some(payment), status) })
        }
        PaymentMethod::Transfer {} => {
            let here = desk.await_transfer(caller, id).await?.value;
            let transfer = desk.see_money(&here, false).await?.transfer.and_then(transfer_body);
            json(
                StatusCode::ACCEPTED,
                &PaymentUnderWayBody { transfer, ..under_way(&here, None, PaymentProgress::AwaitingTransfer) },
            )
        }
    }
}

fn paid(Paid { payment, outcome, here }: &Paid) -> Result<Response, Problem> {
    let body = PaidBody {
        payment_id: payment.to_string(),
        order_id: here.order.order.to_string(),
        status: payment_status(*outcome),
        amount: here.order.total.into(),
        order: order_body(here),
    };
    json(StatusCode::OK, &body)
}

fn under_way(here: &OrderHere, payment: Option<PaymentId>, status: PaymentProgress) -> PaymentUnderWayBody {
    PaymentUnderWayBody {
        payment_id: payment.map(|payment| payment.to_string()),
        order_id: here.order.order.to_string(),
        status,
        redirect_url: None,
        transfer: None,
        amount: here.order.total.into(),
        order: order_body(here),
    }
}

fn transfer_body(Instructions { payee, reference, amount }: Instructions) -> Option<TransferBody> {
    let payee = payee?;
    let (code, bic) = (payee.code(amount, &reference), Some(payee.bic).filter(|bic| !bic.is_empty()));
    Some(TransferBody { account_holder: payee.holder, iban: payee.iban, bic, reference, amount: amount.into(), code })
}

/// `GET /orders/{id}/transactions`
pub(super) async fn transactions(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let here = desk.see_order(caller, id).await?;
    let (money, is_staff) = (desk.see_money(&here, false).await?, caller.is_staff_of(here.showtime.info.organisation));
    let items = money.view.dealings.transactions.iter().map(|it| TransactionBody::new(it, is_staff)).collect();
    json(StatusCode::OK, &TransactionList { items, transfer: money.transfer.and_then(transfer_body) })
}

/// `POST /orders/{id}/transfers`
pub(super) async fn confirm_transfer(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<ArrivedInput>,
) -> Result<Response, Problem> {
    key.required()?;
    let day = input.day.map(|text| day("day", &text)).transpose()?;
    let moved = Moved { amount: input.amount.into(), day, note: input.note.unwrap_or_default() };
    let done = desk.confirm_transfer(caller, id, (moved, input.line_id.as_deref()), &key).await?;
    answer(StatusCode::OK, &done.value, done.replayed)
}

/// `POST /orders/{id}/own-refunds`
pub(super) async fn book_own_refund(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<OrderId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<OwnRefundInput>,
) -> Result<Response, Problem> {
    key.required()?;
    let day = input.day.map(|text| day("day", &text)).transpose()?;
    let moved = Moved { amount: input.amount.into(), day, note: input.reference.unwrap_or_default() };
    let way = match input.way {
        OwnWay::Transfer => BY_TRANSFER,
        OwnWay::Cash => "cash",
    };
    let done = desk.book_own_refund(caller, id, (moved, way), &key).await?;
    answer(StatusCode::OK, &done.value, done.replayed)
}

/// `GET /showtimes/{id}/transfer`
pub(super) async fn transfer_terms(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> Result<Response, Problem> {
    let (terms, _) = desk.see_transfer_terms(caller, id).await?;
    json(StatusCode::OK, &TransferTermsBody { days: terms.map(|it| it.days), until: terms.map(|it| Time(it.until)) })
}

/// `POST /showtimes/{id}/transfer`
pub(super) async fn offer_transfer(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TransferTermsInput>,
) -> Result<Response, Problem> {
    let terms = TransferTerms { days: input.days, until: input.until.0 };
    Ok(nothing(&desk.offer_transfer(caller, id, &key, Some(terms)).await?))
}

/// `DELETE /showtimes/{id}/transfer`
pub(super) async fn stop_transfers(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Result<Response, Problem> {
    Ok(nothing(&desk.offer_transfer(caller, id, &key, None).await?))
}

fn nothing(done: &Done<()>) -> Response {
    replayed(StatusCode::NO_CONTENT.into_response(), done.replayed)
}

/// `POST /webhooks/payments/{provider}`: the signature is of the bytes as they came.
pub(super) async fn take_notice(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    request: Request,
) -> Result<Response, Problem> {
    let headers = request.headers().clone();
    let body = read_body(request, &desk, NOTICE_LEN_MAX.min(desk.config.body_len_max)).await?;
    let headers: Vec<_> =
        headers.iter().filter_map(|(name, value)| Some((name.as_str(), value.to_str().ok()?))).collect();
    desk.take_notice(&name, &headers, &body).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `POST /sandbox/payments/{reference}`
pub(super) async fn play_sandbox(
    State(desk): State<Arc<Desk>>,
    Path(reference): Path<String>,
    Body(input): Body<SandboxInput>,
) -> Result<Response, Problem> {
    let choice = Choice::named(&input.action, input.notices.as_deref(), input.refunds.as_deref());
    let choice = choice
        .map_err(|field| Problem::malformed(format!("{field}: the sandbox has no such choice")).with("field", field))?;
    let found = desk.test_payment(&reference, Some(choice)).await?;
    let status = match found.status {
        Status::Paid { .. } => "paid",
        Status::Failed => "failed",
        Status::Expired => "expired",
        Status::Unknown | Status::Open | Status::Pending => "pending",
    };
    json(StatusCode::OK, &SandboxBody { status, return_url: desk.site().url(&return_path(found.order, found.payment)) })
}
