//! API handlers for the ledger and payout reconciliation.

use super::pagination::Page;
use super::receipts::tax_sums;
use super::reports::{export_response, parse_format, slug};
use super::statements::line_report_body;
use crate::common::spreadsheet::export_text;
use crate::common::validation::order_number;
use crate::http::body::read_body;
use crate::http::extract::{Body, Query};
use crate::http::language::ReaderLanguage;
use crate::http::responses::{ApiResult, Reply, json, no_content, warn};
use crate::services::{
    AppState, Ledger, LedgerSelection, NextRefundStatus, PayoutMatch, PayoutReconciliation, debt_totals,
    ledger_line_kind, ledger_line_method, ledger_line_reference,
};
use crate::tokens::Caller;
use axum::extract::{Request, State};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::ledger::{
    BalanceBody, DebtBody, LedgerBody, LedgerLineBody, LedgerSums, PayoutBody, PayoutLineBody, PayoutSums,
    ResolutionInput, UnmatchedPaymentBody,
};
use vestibule_api::bodies::receipts::TaxSumBody;
use vestibule_api::money::MoneyBody;
use vestibule_api::time::Time;
use vestibule_engine::{LedgerLine, Money, MoneyMovement};

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<LedgerBody> {
    let [zone, payment_method] = ["timeZone", "way"].map(|name| query.text(name).map(str::to_owned));
    let kind = parse_format(&query)?;
    let span = LedgerSelection { from: query.day("from")?, to: query.day("to")?, zone, method: payment_method };
    let ledger = app.back_office.get_ledger(caller, &span).await?;
    let is_method_unknown = query.text("way").is_some() && ledger.movements.is_empty();
    let mut response = if let Some(kind) = kind {
        let name = slug(&format!("{} {} {}", export_text("ledger", "file", language), ledger.from, ledger.to));
        Reply::encoded(export_response(&app, move || ledger.table(language), kind, &name).await?)
    } else {
        let journal = app.receipts.get_journal(caller, &ledger.selection()).await?;
        let render = move || {
            let mut page = Page::of(&query);
            let mut body = body(&ledger, tax_sums(&journal));
            page.select(&mut body.items, |it| {
                format!("{} {} {} {}", it.order_id, it.payment_id, it.kind, it.at.unix_millis())
            });
            page.respond(&body)
        };
        app.ctx.file_pool.run(render).await??
    };
    if is_method_unknown {
        warn(&mut response, "no entry of these days has this way; the sums of the unfiltered ledger list the ways");
    }
    Ok(response)
}

pub(super) async fn balance(State(app): State<Arc<AppState>>, caller: Caller, query: Query) -> ApiResult<BalanceBody> {
    let organisation = caller.organiser()?.organisation()?;
    let zone = app.ctx.organisation_time_zone(organisation).await?.unwrap_or_else(|| "UTC".to_owned());
    let currency = app.ctx.organisation_currency(organisation).await?.map(|currency| currency.to_string());
    let debts = app.back_office.list_debts(caller).await?;
    let shortfalls = app.counter.list_shortfalls(caller).await?.into_iter().map(Into::into).collect();
    let mut body = BalanceBody { time_zone: zone, currency, shortfalls, ..BalanceBody::default() };
    for (id, payment) in app.back_office.list_unmatched_payments(caller).await? {
        body.unmatched_payments.push(UnmatchedPaymentBody::new(id, order_number(payment.order), payment));
    }
    let render = move || {
        for sums in debt_totals(&debts) {
            body.refund_due.extend((sums.refund_due.amount > 0).then(|| MoneyBody::from(sums.refund_due)));
            body.unallocated.extend((sums.unallocated.amount > 0).then(|| MoneyBody::from(sums.unallocated)));
        }
        body.debts.extend(debts.iter().map(|debt| {
            let status = match debt.status {
                _ if debt.is_unallocated => "unallocated",
                NextRefundStatus::Manual(_) => "manual",
                NextRefundStatus::Disputed => "disputed",
                _ => "automatic",
            };
            DebtBody {
                order_id: debt.order.into(),
                order_number: order_number(debt.order),
                amount: debt.amount.into(),
                status: status.to_owned(),
            }
        }));
        let mut page = Page::of(&query);
        page.select(&mut body.debts, |debt| format!("{} {}", debt.order_id, debt.status));
        page.respond(&body)
    };
    app.ctx.file_pool.run(render).await?
}

pub(super) async fn resolve_unmatched(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    Body(input): Body<ResolutionInput>,
) -> ApiResult<()> {
    app.back_office.resolve_unmatched_payment(caller, &input.id).await?;
    Ok(no_content())
}

fn body(ledger: &Ledger, taxes: Vec<TaxSumBody>) -> LedgerBody {
    let sums = ledger.sums().into_iter().map(|((_, payment_method), sums)| {
        let [received, refunded, chargebacks, net] = sums.columns;
        let with_write_offs = |sum: Money| Money { amount: sum.amount.saturating_add(sums.written_off.amount), ..sum };
        LedgerSums {
            way: payment_method.map(str::to_owned),
            paid: with_write_offs(received).into(),
            refunded: refunded.into(),
            withdrawn: with_write_offs(chargebacks).into(),
            net: net.into(),
            received: received.into(),
            chargebacks: chargebacks.into(),
            written_off: sums.written_off.into(),
        }
    });
    LedgerBody {
        from: ledger.from.to_string(),
        to: ledger.to.to_string(),
        time_zone: ledger.zone.clone(),
        items: ledger.movements.iter().map(movement_body).collect(),
        sums: sums.collect(),
        taxes,
        next_cursor: None,
    }
}

fn movement_body(movement: &MoneyMovement) -> LedgerLineBody {
    LedgerLineBody { recorded_at: Some(Time::from(movement.recorded_at)), ..line_body(&movement.line) }
}

fn line_body(line: &LedgerLine) -> LedgerLineBody {
    LedgerLineBody {
        at: Time::from(line.at),
        recorded_at: None,
        kind: ledger_line_kind(line).to_owned(),
        way: ledger_line_method(line).to_owned(),
        amount: line.amount.into(),
        order_id: line.order.into(),
        showtime_id: line.showtime.into(),
        payment_id: line.id.into(),
        reference: ledger_line_reference(line),
    }
}

/// The file is the body.
pub(super) async fn compare_payout(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    request: Request,
) -> ApiResult<PayoutBody> {
    let file = read_body(request, &app, app.ctx.config.plan_len_max).await?;
    let payout: PayoutReconciliation = app.back_office.compare_payout(caller, file).await?;
    let items = payout.compared().map(|PayoutMatch { row, result, line: ours }| PayoutLineBody {
        line: row.line as u64,
        label: row.label.clone(),
        gross: row.gross.into(),
        fee: row.fee.into(),
        result: result.to_owned(),
        ours: ours.map(line_body),
    });
    let sums = payout.sums().into_iter().map(|sums| {
        let [gross, fees, net] = sums.map(MoneyBody::from);
        PayoutSums { gross, fees, net }
    });
    let body = PayoutBody {
        items: items.collect(),
        missing: payout.missing().map(line_body).collect(),
        sums: sums.collect(),
        fees_missing: payout.lacks_fees,
        lines: line_report_body(&payout.report),
    };
    json(StatusCode::OK, &body)
}
