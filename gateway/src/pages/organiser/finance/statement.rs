//! Imports a bank statement, and lets staff assign unmatched lines to orders.

use super::ledger::{render_finance_page, render_upload_error};
use crate::common::error::no_such_order;
use crate::common::time_zones;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::order_transactions::order_id_and_number;
use crate::pages::organiser::orders::order_status_view;
use crate::pages::view_models::{moment, money};
use crate::pages::visit::{Visit, with_retry};
use crate::services::{AppState, ManualTransaction, StatementLineStatus, parse_order_id};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use vestibule_engine::{Currency, Money, OrderId};
use vestibule_web::View;
use vestibule_web::views::{StatementPage, StatementRow};

/// Limits on the number of lines shown and the length of their texts, chosen so that all lines fit into one form.
const ROWS_MAX: usize = 300;
const PAYER_LEN_MAX: usize = 50;
const TEXT_LEN_MAX: usize = 100;

/// A statement line, serialised into a form field. It needs no signature, because staff may book any amount on their
/// orders anyway.
#[derive(Serialize, Deserialize)]
struct Line(String, String, Money, String, String);

impl Line {
    fn row(&self, result: &'static str, order: Option<OrderId>) -> StatementRow {
        let Self(_, day, amount, payer, text) = self;
        let noon = day
            .parse()
            .ok()
            .and_then(|day: jiff::civil::Date| time_zones::instant(day.at(12, 0, 0, 0), &time_zones::named(None)));
        StatementRow {
            day: moment(noon.unwrap_or_default(), None),
            amount: money(*amount),
            payer: payer.clone(),
            text: text.clone(),
            result,
            order: order.map(order_id_and_number),
            carried: serde_json::to_string(self)
                .ok()
                .filter(|_| ["unknown", "doubtful", "check"].contains(&result))
                .unwrap_or_default(),
            refused: None,
            buyer: None,
        }
    }
}

/// `POST /organiser/money/statement`
pub(crate) async fn load(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let organisation = caller.organiser()?.organisation()?;
    let (_, file) = Form::with_file(request, &app).await?;
    let usual = with_retry(|| app.ctx.organisation_currency(organisation)).await?.unwrap_or(Currency(*b"EUR"));
    let mut loaded = match app.bank_transfers.import_bank_statement(caller, file, usual).await {
        Ok(loaded) => loaded,
        Err(error) => return render_upload_error(caller, visit, "statement", error).await,
    };
    loaded.lines.sort_by_key(|line| line.status);
    let mut counts = BTreeMap::<StatementLineStatus, u64>::new();
    loaded.lines.iter().for_each(|line| *counts.entry(line.status).or_default() += 1);
    let cut = |text: &str, max| text.chars().take(max).collect::<String>();
    let rows = loaded.lines.iter().take(ROWS_MAX).map(|line| {
        let (credit, id) = (&line.credit, line.id.clone());
        let (payer, text) = (cut(&credit.payer, PAYER_LEN_MAX), cut(&credit.text, TEXT_LEN_MAX));
        Line(id, credit.day.to_string(), credit.amount, payer, text).row(line.status.as_str(), line.order)
    });
    let view = StatementPage {
        counts: counts.into_iter().map(|(booking, count)| (booking.as_str(), count)).collect(),
        rows: rows.collect(),
        more: loaded.lines.len().saturating_sub(ROWS_MAX) as u64,
        others: loaded.others as u64,
    };
    render_finance_page(caller, visit, StatusCode::OK, &View::Statement(view)).await
}

/// `POST /organiser/money/lines`: assigns lines to orders, and shows the result for each line.
pub(crate) async fn assign(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (app, mut rows, mut counts) = (visit.app.clone(), Vec::new(), BTreeMap::new());
    caller.organiser()?;
    for (at, carried) in form.fields_with_prefix("line-").take(ROWS_MAX) {
        let line: Line = serde_json::from_str(carried)
            .map_err(|_| Problem::malformed("a `line-*` field is not a valid bank statement line"))?;
        let typed = form.text(&format!("order-{at}"));
        let row = match book(&app, caller, &form, &line, (typed, form.text(&format!("sure-{at}")))).await {
            Err(problem) if problem.status().is_client_error() => {
                StatementRow { refused: (!typed.is_empty()).then(|| typed.to_owned()), ..line.row("unknown", None) }
            }
            row => row?,
        };
        *counts.entry(row.result).or_default() += 1;
        rows.push(row);
    }
    let is_refused = rows.iter().any(|row| row.refused.is_some());
    let status = if is_refused { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    let view = StatementPage { counts: counts.into_iter().collect(), rows, ..StatementPage::default() };
    render_finance_page(caller, visit, status, &View::Statement(view)).await
}

/// Books a line on the order whose number was entered, but only if the page has already `shown` that order. Otherwise
/// shows the order for confirmation: most mistyped numbers match another order, and a booking cannot be undone.
async fn book(
    app: &AppState,
    caller: Caller,
    form: &Form,
    line: &Line,
    (typed, shown): (&str, &str),
) -> Result<StatementRow, Problem> {
    let (Line(id, day, amount, payer, _), order) = (line, parse_order_id(typed).ok_or_else(no_such_order)?);
    let (here, _) = with_retry(|| app.ctx.get_organisation_order(caller, order)).await?;
    if shown != order.to_string() {
        let name = here.name.unwrap_or_else(|| here.order.email.clone());
        let buyer = Some((name, money(here.order.total), order_status_view(&here.order)));
        return Ok(StatementRow { buyer, ..line.row("check", Some(order)) });
    }
    let (moved, key) =
        (ManualTransaction { amount: *amount, day: day.parse().ok(), note: payer.clone() }, form.key.step(id));
    let after = with_retry(|| app.bank_transfers.confirm_transfer(caller, order, (moved.clone(), Some(id)), &key))
        .await?
        .value
        .order;
    let is_new = (after.captured, &after.foreign) != (here.order.captured, &here.order.foreign);
    let booking = if is_new {
        StatementLineStatus::of(*amount, here.order.state, &after)
    } else {
        StatementLineStatus::AlreadyRecorded
    };
    Ok(line.row(booking.as_str(), Some(order)))
}
