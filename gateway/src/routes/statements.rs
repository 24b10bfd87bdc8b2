//! The API handlers for bank statement imports and unmatched credits.

use crate::common::error::ServiceError;
use crate::http::body::read_body;
use crate::http::extract::{Body, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, no_content};
use crate::services::{
    AppState, Credit, CreditSelection, DebitStatus, StatementDebit, StatementLine, parse_mapping, split_id,
};
use crate::tokens::Caller;
use axum::extract::{Request, State};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::imports::{ImportReportBody, SkippedFileBody, SkippedLineBody};
use vestibule_api::bodies::statements::{
    CreditActionInput, StatementCreditBody, StatementDebitBody, StatementImportBody, StatementTransferBody,
    UnmatchedCreditBody, UnmatchedCreditList,
};
use vestibule_engine::{Currency, Money, OrderId, PaymentId};
use vestibule_payments::bank::line_report::{LineKind, LineReport, SkippedFile, SkippedLine};
use vestibule_payments::bank::statement::Mapping;

/// The file is the body.
pub(super) async fn import(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
    request: Request,
) -> ApiResult<StatementImportBody> {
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
    let others = [LineKind::Outgoing, LineKind::Reversal, LineKind::Pending].map(|it| statement.report.count_of(it));
    let body = StatementImportBody {
        items: statement.lines.into_iter().map(|line| credit_body(line, statement.id)).collect(),
        debits: statement.debits.into_iter().map(debit_body).collect(),
        balance_mismatch: statement.has_balance_mismatch,
        others: others.iter().sum::<usize>() as u64,
        lines: line_report_body(&statement.report),
        dry_run: is_dry_run,
    };
    json(StatusCode::OK, &body)
}

pub(super) async fn list_credits(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    query: Query,
) -> ApiResult<UnmatchedCreditList> {
    let is_open = match query.text("status") {
        None | Some("open") => true,
        Some("closed") => false,
        Some(_) => return Err(Problem::malformed("status must be open or closed").with("field", "status")),
    };
    let limit = query.parsed("limit")?.unwrap_or(100);
    let list = app.bank_transfers.list_credits(caller, is_open, query.text("cursor"), limit).await?;
    let items = list.credits.iter().map(unmatched_credit_body).collect();
    json(StatusCode::OK, &UnmatchedCreditList { items, total: list.total, next_cursor: list.next_cursor })
}

pub(super) async fn change_credits(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<CreditActionInput>,
) -> ApiResult<()> {
    let credits = input.credits.into_iter();
    let selected: Vec<_> = credits
        .map(|it| CreditSelection { line_id: it.line_id, unbooked: it.unbooked_amount.map(Into::into) })
        .collect();
    app.bank_transfers.change_credits(caller, input.action, &selected).await?;
    Ok(no_content())
}

fn unmatched_credit_body(credit: &Credit) -> UnmatchedCreditBody {
    let stored = &credit.stored;
    let details = stored.details.as_ref();
    UnmatchedCreditBody {
        line_id: credit.line_id(),
        status: credit.status().to_owned(),
        day: credit.day().to_string(),
        amount: stored.amount.into(),
        unbooked_amount: credit.unbooked().into(),
        unbooked_id: stored.is_open.then(|| credit.unbooked_id()),
        returned_amount: Money { amount: stored.returned, ..stored.amount }.into(),
        dismissed_amount: Money { amount: stored.dismissed, ..stored.amount }.into(),
        payer: details.map(|it| it.payer.clone()),
        payer_iban: details.and_then(|it| it.iban.clone()),
        text: details.map(|it| it.text.clone()),
        reason: Some(stored.reason.clone()).filter(|reason| !reason.is_empty()),
        order_ids: stored.orders.iter().map(Into::into).collect(),
    }
}

pub(super) fn line_report_body(report: &LineReport) -> ImportReportBody {
    let line_body = |line: &SkippedLine| SkippedLineBody {
        file: line.file.clone(),
        line: line.line as u64,
        reason: line.kind.as_str().to_owned(),
        text: line.text.clone(),
        order_ids: line.orders.iter().map(Into::into).collect(),
    };
    let file_body = |file: &SkippedFile| SkippedFileBody {
        name: file.name.clone(),
        reason: if file.is_csv { "csv" } else { "unsupported" }.to_owned(),
    };
    let skipped: Vec<_> = report.listed().into_iter().map(line_body).collect();
    ImportReportBody {
        unit: if report.is_table { "lines" } else { "entries" }.to_owned(),
        total: report.total as u64,
        counts: report.counts.iter().map(|(kind, &count)| (kind.as_str().to_owned(), count as u64)).collect(),
        more_skipped: (report.skipped.len() - skipped.len()) as u64,
        skipped,
        skipped_files: report.skipped_files.iter().map(file_body).collect(),
    }
}

fn credit_body(line: StatementLine, statement: u64) -> StatementCreditBody {
    let resolution = line.resolution();
    let is_new = line.is_new_in(statement);
    let unbooked = line.unbooked();
    let StatementLine { id, entry, status, orders, shares, earlier, .. } = line;
    let split_id = split_id(&id, entry.amount);
    StatementCreditBody {
        line_id: if entry.orders.len() > 1 { split_id.clone() } else { id },
        split_id,
        day: entry.day.to_string(),
        amount: entry.amount.into(),
        payer: entry.payer,
        payer_iban: entry.iban,
        text: entry.text,
        result: status.as_str().to_owned(),
        reason: status.reason().map(str::to_owned),
        resolution: resolution.map(str::to_owned),
        is_new,
        unbooked_amount: unbooked.as_ref().map(|it| it.amount.into()),
        unbooked_id: unbooked.map(|it| it.id),
        order_id: if status.as_str() == "unknown" { None } else { orders.first().map(Into::into) },
        order_ids: orders.iter().map(Into::into).collect(),
        transfers: shares.into_iter().map(|it| transfer_body(it.order, it.payment, it.amount)).collect(),
        earlier_transfers: earlier.into_iter().map(|it| transfer_body(it.order, it.payment, it.amount)).collect(),
    }
}

fn transfer_body(order: OrderId, payment: PaymentId, amount: Money) -> StatementTransferBody {
    StatementTransferBody { order_id: order.into(), payment_id: payment.into(), amount: amount.into() }
}

fn debit_body(StatementDebit { entry, order, status }: StatementDebit) -> StatementDebitBody {
    StatementDebitBody {
        day: entry.day.to_string(),
        amount: entry.amount.into(),
        text: entry.text,
        order_id: order.into(),
        result: status.as_str().to_owned(),
        payment_id: if let DebitStatus::Reversible(payment) = status { Some(payment.into()) } else { None },
    }
}
