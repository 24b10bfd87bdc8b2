//! The ledger, and the files of banks and providers.

use super::reports::{file, kind, slug};
use crate::services::{Desk, Ledger, Payout, Span, kind_of, reference_of, way_of};
use crate::common::spreadsheet::export_text;
use crate::http::responses::json;
use crate::http::extract::{Query, read_body};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::{Request, State};
use axum::response::Response;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::ledger::{
    LedgerBody, LedgerLineBody, LedgerSums, PayoutBody, PayoutLineBody, PayoutSums, StatementBody, StatementLineBody,
};
use vestibule_api::money::MoneyBody;
use vestibule_api::time::Time;
use vestibule_engine::{Currency, LedgerLine};

/// `GET /ledger`
pub(super) async fn show(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> Result<Response, Problem> {
    let ([zone, way], kind) = (["timeZone", "way"].map(|name| query.text(name).map(str::to_owned)), kind(&query)?);
    let ledger = desk.see_ledger(caller, &Span { from: query.day("from")?, to: query.day("to")?, zone, way }).await?;
    let Some(kind) = kind else { return desk.file_work.run(move || json(StatusCode::OK, &body(&ledger))).await? };
    let name = slug(&format!("{} {} {}", export_text("ledger", "file", language), ledger.from, ledger.to));
    file(&desk, move || ledger.table(language), kind, &name).await
}

fn body(ledger: &Ledger) -> LedgerBody {
    let sums = ledger.sums().into_iter().map(|((currency, way), sums)| {
        let [paid, refunded, withdrawn, net] = sums.money(currency).map(MoneyBody::from);
        LedgerSums { way: way.map(str::to_owned), paid, refunded, withdrawn, net }
    });
    LedgerBody {
        from: ledger.from.to_string(),
        to: ledger.to.to_string(),
        time_zone: ledger.zone.clone(),
        items: ledger.lines.iter().map(line_body).collect(),
        sums: sums.collect(),
    }
}

fn line_body(line: &LedgerLine) -> LedgerLineBody {
    LedgerLineBody {
        at: Time(line.at),
        kind: kind_of(line),
        way: way_of(line).to_owned(),
        amount: line.amount.into(),
        order_id: line.order.to_string(),
        showtime_id: line.showtime.to_string(),
        payment_id: line.id.to_string(),
        reference: reference_of(line).to_owned(),
    }
}

/// `POST /statements`: the file is the body.
pub(super) async fn load_statement(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    query: Query,
    request: Request,
) -> Result<Response, Problem> {
    let usual = Currency::new(query.text("currency").unwrap_or("EUR"));
    let usual = usual.ok_or_else(|| Problem::malformed("currency is no code such as EUR").with("field", "currency"))?;
    let file = read_body(request, &desk, desk.config.plan_len_max).await?;
    let loaded = desk.load_statement(caller, file, usual).await?;
    let items = loaded.lines.into_iter().map(|line| StatementLineBody {
        line_id: line.id,
        day: line.credit.day.to_string(),
        amount: line.credit.amount.into(),
        payer: line.credit.payer,
        text: line.credit.text,
        result: line.booking.as_str(),
        order_id: line.order.map(|order| order.to_string()),
    });
    json(StatusCode::OK, &StatementBody { items: items.collect(), others: loaded.others as u64 })
}

/// `POST /payouts`: the file is the body.
pub(super) async fn compare_payout(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    request: Request,
) -> Result<Response, Problem> {
    let file = read_body(request, &desk, desk.config.plan_len_max).await?;
    let payout: Payout = desk.compare_payout(caller, file).await?;
    let items = payout.compared().map(|(row, result, ours)| PayoutLineBody {
        line: row.line as u64,
        label: row.label.clone(),
        gross: row.gross.into(),
        fee: row.fee.into(),
        result,
        ours: ours.map(line_body),
    });
    let sums = payout.sums().into_iter().map(|sums| {
        let [gross, fees, net] = sums.map(MoneyBody::from);
        PayoutSums { gross, fees, net }
    });
    let body =
        PayoutBody { items: items.collect(), missing: payout.missing().map(line_body).collect(), sums: sums.collect() };
    json(StatusCode::OK, &body)
}
