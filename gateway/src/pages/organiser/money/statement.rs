//! Loads a bank statement, and books the lines for which staff name an order.

use super::books::{page, refuse};
use crate::desk::{Booking, Desk, Moved, order_named};
use crate::ground::zones;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::order_books::named;
use crate::pages::values::{moment, money};
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{Currency, Money, OrderId};
use vestibule_web::View;
use vestibule_web::views::{StatementPage, StatementRow};

/// How many lines a page shows, and how many characters of their texts. All of them fit into one form.
const ROWS_MAX: usize = 300;
const PAYER_LEN_MAX: usize = 50;
const TEXT_LEN_MAX: usize = 100;

/// A line, as a form carries it. Staff may book any amount for their orders, so it needs no signature.
#[derive(Serialize, Deserialize)]
struct Line(String, String, Money, String, String);

impl Line {
    fn row(&self, result: &'static str, order: Option<OrderId>) -> StatementRow {
        let Self(_, day, amount, payer, text) = self;
        let noon = day
            .parse()
            .ok()
            .and_then(|day: jiff::civil::Date| zones::instant(day.at(12, 0, 0, 0), &zones::named(None)));
        StatementRow {
            day: moment(noon.unwrap_or_default(), None),
            amount: money(*amount),
            payer: payer.clone(),
            text: text.clone(),
            result,
            order: order.map(named),
            carried: serde_json::to_string(self).ok().filter(|_| order.is_none()).unwrap_or_default(),
            refused: None,
        }
    }
}

/// `POST /organiser/money/statement`
pub(crate) async fn load(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let house = caller.organiser()?.organisation()?;
    let (_, file) = Form::with_file(request, &desk).await?;
    let usual = patiently(|| desk.currency_of(house)).await?.unwrap_or(Currency(*b"EUR"));
    let mut loaded = match desk.load_statement(caller, file, usual).await {
        Ok(loaded) => loaded,
        Err(fault) => return refuse(caller, visit, "statement", fault).await,
    };
    loaded.lines.sort_by_key(|line| line.booking);
    let mut counts = BTreeMap::<Booking, u64>::new();
    loaded.lines.iter().for_each(|line| *counts.entry(line.booking).or_default() += 1);
    let cut = |text: &str, max| text.chars().take(max).collect::<String>();
    let rows = loaded.lines.iter().take(ROWS_MAX).map(|line| {
        let (credit, id) = (&line.credit, line.id.clone());
        let (payer, text) = (cut(&credit.payer, PAYER_LEN_MAX), cut(&credit.text, TEXT_LEN_MAX));
        Line(id, credit.day.to_string(), credit.amount, payer, text).row(line.booking.as_str(), line.order)
    });
    let view = StatementPage {
        counts: counts.into_iter().map(|(booking, count)| (booking.as_str(), count)).collect(),
        rows: rows.collect(),
        more: loaded.lines.len().saturating_sub(ROWS_MAX) as u64,
        others: loaded.others as u64,
    };
    page(caller, visit, StatusCode::OK, &View::Statement(view)).await
}

/// `POST /organiser/money/lines`: shows the same lines again, with what has become of them.
pub(crate) async fn assign(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, mut rows) = (visit.desk.clone(), Vec::new());
    caller.organiser()?;
    for (at, carried) in form.beginning("line-").take(ROWS_MAX) {
        let line: Line =
            serde_json::from_str(carried).map_err(|_| Problem::malformed("this is no line of a statement"))?;
        let typed = form.text(&format!("order-{at}"));
        rows.push(match book(&desk, caller, &form, &line, typed).await? {
            Some(order) => line.row("assigned", Some(order)),
            None => {
                StatementRow { refused: (!typed.is_empty()).then(|| typed.to_owned()), ..line.row("unknown", None) }
            }
        });
    }
    let count = |result| (result, rows.iter().filter(|row| row.result == result).count() as u64);
    let counts = ["unknown", "assigned"].map(count).into();
    let is_refused = rows.iter().any(|row| row.refused.is_some());
    let status = if is_refused { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
    page(caller, visit, status, &View::Statement(StatementPage { counts, rows, ..StatementPage::default() })).await
}

/// Books a line for the order with this number. `None` if there is none, or it is refused.
async fn book(
    desk: &Arc<Desk>,
    caller: Caller,
    form: &Form,
    line: &Line,
    typed: &str,
) -> Result<Option<OrderId>, Problem> {
    let Line(id, day, amount, payer, _) = line;
    let Some(order) = order_named(typed) else { return Ok(None) };
    let (moved, key) = (Moved { amount: *amount, day: day.parse().ok(), note: payer.clone() }, form.key.step(id));
    match patiently(|| desk.confirm_transfer(caller, order, (moved.clone(), Some(id)), &key)).await {
        Ok(_) => Ok(Some(order)),
        Err(problem) if problem.status().is_client_error() => Ok(None),
        Err(problem) => Err(problem),
    }
}
