//! The API handler for bank statement imports.

use crate::common::error::ServiceError;
use crate::http::body::read_body;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::responses::json;
use crate::services::{AppState, DebitStatus, StatementDebit, StatementLine, parse_mapping, split_id};
use crate::tokens::Caller;
use axum::extract::{Request, State};
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::statements::{StatementCreditBody, StatementDebitBody, StatementImportBody};
use vestibule_engine::Currency;
use vestibule_payments::bank::statement::Mapping;

/// `POST /statements`: the file is the body.
pub(super) async fn import(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
    request: Request,
) -> Result<Response, Problem> {
    if query.text("currency").is_some_and(|code| Currency::new(code).is_none()) {
        return Err(Problem::malformed("currency must be an ISO 4217 code such as EUR").with("field", "currency"));
    }
    let is_dry_run = query.parsed("dryRun")?.unwrap_or(false);
    let mut sent = parse_mapping(|name| query.text(name).unwrap_or_default())?;
    let choose_mapping = move |saved: Mapping| {
        let currency = sent.currency.take().or(saved.currency);
        let mut mapping = if sent == Mapping::default() { saved } else { sent };
        mapping.currency = currency;
        mapping
    };
    let file = read_body(request, &app, app.ctx.config.plan_len_max).await?;
    let usual = app.ctx.organisation_currency(caller.organiser()?.organisation()?).await?.unwrap_or(Currency(*b"EUR"));
    let file = app.bank_transfers.read_statement(caller, file, usual, choose_mapping).await?;
    let parsed = file.parsed.map_err(ServiceError::BadStatement)?;
    let statement = match is_dry_run {
        true => app.bank_transfers.match_statement(caller, parsed).await?,
        false => app.bank_transfers.book_statement(caller, parsed).await?,
    };
    let body = StatementImportBody {
        items: statement.lines.into_iter().map(credit_body).collect(),
        debits: statement.debits.into_iter().map(debit_body).collect(),
        balance_mismatch: statement.has_balance_mismatch,
        others: statement.others as u64,
        dry_run: is_dry_run,
    };
    json(StatusCode::OK, &body)
}

fn credit_body(StatementLine { id, entry, status, orders, shares, earlier }: StatementLine) -> StatementCreditBody {
    let mut body = StatementCreditBody::new(entry.day.to_string(), entry.amount.into(), status.as_str());
    body.split_id = split_id(&id, entry.amount);
    body.line_id = if entry.orders.len() > 1 { body.split_id.clone() } else { id };
    body.payer = entry.payer;
    body.payer_iban = entry.iban;
    body.text = entry.text;
    body.reason = status.reason();
    body.order_ids = orders.iter().map(ToString::to_string).collect();
    body.order_id = body.order_ids.first().filter(|_| status.as_str() != "unknown").cloned();
    for it in earlier {
        body.add_earlier_transfer(it.order.to_string(), it.payment.to_string(), it.amount.into());
    }
    for share in shares {
        body.add_transfer(share.order.to_string(), share.payment.to_string(), share.amount.into());
    }
    body
}

fn debit_body(StatementDebit { entry, order, status }: StatementDebit) -> StatementDebitBody {
    let mut body = StatementDebitBody::new(entry.day.to_string(), entry.amount.into(), status.as_str());
    body.text = entry.text;
    body.order_id = order.to_string();
    if let DebitStatus::Reversible(payment) = status {
        body.payment_id = Some(payment.to_string());
    }
    body
}
