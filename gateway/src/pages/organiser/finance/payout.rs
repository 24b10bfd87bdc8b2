//! Reconciles a payment provider's payout report with the ledger.

use super::ledger::{render_finance_page, render_upload_error};
use super::statement::line_report_view;
use crate::http::problem::Problem;
use crate::pages::organiser::order_transactions::order_id_and_number;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::Visit;
use crate::services::{PayoutMatch, ledger_line_reference};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::LedgerLine;
use vestibule_web::views::{PayoutFileLine, PayoutLedgerLine, PayoutPage, PayoutRow};

/// How many lines a page shows.
const ROWS_MAX: usize = 500;

/// `POST /organiser/money/payout`
pub(crate) async fn compare(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    caller.organiser()?;
    let (_, file) = Form::with_file(request, &app).await?;
    let payout = match app.back_office.compare_payout(caller, file).await {
        Ok(payout) => payout,
        Err(error) => return render_upload_error(caller, visit, "payout", error).await,
    };
    let ours =
        |line: &LedgerLine| PayoutLedgerLine { order: order_id_and_number(line.order), amount: money(line.amount) };
    let listed = payout.compared().map(|PayoutMatch { row, result, line }| {
        let theirs = Some(PayoutFileLine { line: row.line as u64, amount: money(row.gross), fee: money(row.fee) });
        PayoutRow { label: row.label.clone(), result, theirs, ours: line.map(ours) }
    });
    let missing = payout.missing().map(|line| PayoutRow {
        label: ledger_line_reference(line).to_owned(),
        result: "missing",
        theirs: None,
        ours: Some(ours(line)),
    });
    let agrees = |row: &PayoutRow| ["same", "account"].contains(&row.result);
    let mut rows: Vec<_> = listed.chain(missing).collect();
    rows.sort_by_key(agrees);
    let differences = rows.iter().filter(|row| !agrees(row)).count() as u64;
    let more = rows.len().saturating_sub(ROWS_MAX) as u64;
    rows.truncate(ROWS_MAX);
    let sums = payout.sums().into_iter().map(|sums| sums.map(money)).collect();
    let report = line_report_view(&payout.report);
    let page = PayoutPage { sums, differences, rows, more, lacks_fees: payout.lacks_fees, report };
    render_finance_page(caller, visit, StatusCode::OK, page).await
}
