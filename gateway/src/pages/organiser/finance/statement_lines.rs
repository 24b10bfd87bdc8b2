//! The results of a statement import, in which staff assign lines to orders and reverse bookings.

use super::credit_rows::{Line, order_number_in};
use super::ledger::render_finance_page;
use crate::common::error::no_such_order;
use crate::common::time_zones;
use crate::http::extract::day;
use crate::http::problem::Problem;
use crate::pages::organiser::order_transactions::{order_id_and_number, order_status_view};
use crate::pages::organiser::planner::prices::{format_amount, parse_amount};
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::Visit;
use crate::services::{
    AppState, ManualTransaction, Reversals, SHARES_MAX, StatementLineStatus, line_key, outstanding_amount,
    parse_order_id, payer_memo,
};
use crate::tokens::Caller;
use axum::extract::Request;
use axum::response::Response;
use http::StatusCode;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_api::convert::orders::contact_email;
use vestibule_engine::{Money, OrderId, PaymentId};
use vestibule_payments::bank::statement::LINES_MAX;
use vestibule_web::minor_digits;
use vestibule_web::views::{MatchedBuyer, ResultCount, StatementPage, StatementRow};

/// The number of lines shown, chosen so that all fit into one form.
pub(super) const ROWS_MAX: usize = 300;

/// The rows of a result page.
#[derive(Default)]
pub(super) struct Results {
    pub(super) page: StatementPage,
    counts: BTreeMap<&'static str, u64>,
    /// What the new transfers leave of each line, by its id.
    rests: BTreeMap<String, Money>,
}

/// Identifies a transfer in the form that reverses it.
pub(super) fn entry_id(order: OrderId, payment: PaymentId) -> String {
    format!("{order}:{payment}")
}

impl Results {
    /// Counts a row. The page shows it unless it is full.
    pub(super) fn add(&mut self, mut row: StatementRow) {
        *self.counts.entry(row.result).or_default() += 1;
        if self.page.rows.len() == ROWS_MAX {
            self.page.more += 1;
            return;
        }
        if row.result == "unknown" {
            row.suggestion = order_number_in(&row.text).unwrap_or_default().to_owned();
        }
        self.page.rows.push(row);
    }

    pub(super) async fn render(self, caller: Caller, visit: Visit) -> Result<Response, Problem> {
        let is_refused = self.page.rows.iter().any(|row| row.refused.is_some());
        let status = if is_refused { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
        let counts = self.counts.into_iter().map(|(result, count)| ResultCount { result, count }).collect();
        let keeps_credits = with_retry(|| visit.app.bank_transfers.stores_credits()).await?;
        let rests = self.rests.into_values().filter(|rest| rest.amount > 0).map(money).collect();
        let view = StatementPage { counts, rests, keeps_credits, ..self.page };
        render_finance_page(caller, visit, status, view).await
    }
}

/// `POST /organiser/money/lines`: assigns lines to orders, and shows the result for each line.
///
/// A line is booked only once the page has shown its order, because most mistyped numbers match another order.
pub(crate) async fn assign(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let mut results = Results::default();
    caller.organiser()?;
    for (at, carried) in form.fields_with_prefix("line-").take(ROWS_MAX) {
        let mut line: Line = serde_json::from_str(carried)
            .map_err(|_| Problem::malformed("a `line-*` field is not a valid bank statement line"))?;
        let [typed, shown, share] = ["order", "sure", "share"].map(|name| form.text(&format!("{name}-{at}")));
        if form.has(&format!("day-{at}")) {
            line.day = day("day", form.text(&format!("day-{at}")))?.to_string();
        }
        // The list of credits keeps the lines for which no order was entered.
        if typed.is_empty() && form.has("listed") {
            continue;
        }
        let done = match parse_order_id(typed).filter(|order| order.to_string() == shown) {
            Some(order) => book(&app, caller, &form, (&line, order, share), &mut results).await,
            None => look_up(&app, caller, &line, typed, &mut results).await,
        };
        match done {
            Err(problem) if problem.status().is_client_error() => {
                let refused = (!typed.is_empty()).then(|| typed.to_owned());
                let reason = line.review.and_then(|it| StatementLineStatus::NeedsReview(it).reason());
                let row = line.row(if reason.is_some() { "doubtful" } else { "unknown" }, None);
                results.add(StatementRow { refused, reason, ..row });
            }
            done => done?,
        }
    }
    if form.has("listed") && results.page.rows.is_empty() {
        return visit.redirect("/organiser/money/credits?problem=no-order", None, None);
    }
    results.render(caller, visit).await
}

/// Adds a row to confirm for each `typed` order number. Each order's share is what it awaits, and the last one gets the
/// rest.
async fn look_up(
    app: &AppState,
    caller: Caller,
    line: &Line,
    typed: &str,
    results: &mut Results,
) -> Result<(), Problem> {
    let numbers = typed.split([' ', ',', ';', '+']).filter(|number| !number.is_empty());
    let orders: Option<Vec<_>> = numbers.map(parse_order_id).collect();
    let mut orders = orders.filter(|all| (1..=SHARES_MAX).contains(&all.len())).ok_or_else(no_such_order)?;
    orders.dedup();
    let mut rows = Vec::new();
    let mut rest = line.amount.amount;
    for (at, &order) in orders.iter().enumerate() {
        let (here, _) = with_retry(|| app.ctx.get_organisation_order(caller, order)).await?;
        if line.assumed && here.order.total.currency != line.amount.currency {
            return Err(no_such_order().into());
        }
        let awaited = outstanding_amount(&here.order);
        let share = if at + 1 == orders.len() { rest } else { awaited.min(rest) };
        let is_excessive = share > awaited && here.order.total.currency == line.amount.currency;
        let excess = is_excessive.then(|| money(Money { amount: share - awaited, ..line.amount }));
        rest -= share;
        let name = here.name.unwrap_or_else(|| contact_email(&here.order).to_owned());
        let buyer = Some(MatchedBuyer {
            name,
            total: money(here.order.total),
            status: order_status_view(&here.order, here.order.total),
        });
        let amount = Money { amount: share, ..line.amount };
        let has_manual_transfer = with_retry(|| app.bank_transfers.has_manual_transfer(order, amount)).await?;
        let reason = line.review.map(|it| it.as_str());
        rows.push((
            StatementRow { buyer, reason, has_manual_transfer, excess, ..line.row("check", Some(order)) },
            share,
        ));
    }
    for (row, share) in rows {
        let share = format_amount(share, minor_digits(&line.amount.currency.to_string()));
        results.add(StatementRow { share, ..row });
    }
    Ok(())
}

/// Books the typed `share` of a line, or else all of it, for an order.
async fn book(
    app: &AppState,
    caller: Caller,
    form: &Form,
    (line, order, share): (&Line, OrderId, &str),
    results: &mut Results,
) -> Result<(), Problem> {
    let amount = match share {
        "" => line.amount.amount,
        typed => parse_amount(typed, &line.amount.currency.to_string()).map_err(|_| no_such_order())?,
    };
    let amount = Money { amount, ..line.amount };
    let (before, _) = with_retry(|| app.ctx.get_organisation_order(caller, order)).await?;
    // A date in the future is booked as today.
    let organisation = caller.organiser()?.organisation()?;
    let zone = with_retry(|| app.ctx.organisation_time_zone(organisation)).await?;
    let today = time_zones::day(app.ctx.clock.now(), &time_zones::named(zone.as_deref()));
    let booking_day = line.day.parse().unwrap_or(today).min(today);
    let transfer =
        ManualTransaction { amount, day: Some(booking_day), note: payer_memo(&line.payer, line.iban.as_deref()) };
    let key = form.key.step(&format!("{} {order}", line.id));
    let written =
        with_retry(|| app.bank_transfers.confirm_transfer(caller, order, (transfer.clone(), Some(&line.id)), &key));
    let after = written.await?.value.order;
    let mut status = StatementLineStatus::AlreadyRecorded;
    if (after.captured, &after.foreign) != (before.order.captured, &before.order.foreign) {
        status = StatementLineStatus::of(amount, before.order.state, &after);
        let is_new = |id: &PaymentId| before.order.payments.iter().all(|it| it.payment != *id);
        let new =
            after.payments.iter().filter(|it| it.amount == amount && !it.refund).map(|it| it.payment).rfind(is_new);
        results.rests.entry(line.id.clone()).or_insert(line.amount).amount -= amount.amount;
        results.page.booked.extend(new.map(|payment| entry_id(order, payment)));
    }
    results.add(StatementRow { amount: money(amount), ..line.row(status.as_str(), Some(order)) });
    Ok(())
}

/// `POST /organiser/money/undo`: reverses the transfers of an import, or those that the bank has taken back.
/// Undoing an import also takes its new lines off the list of unmatched credits.
pub(crate) async fn undo(caller: Caller, visit: Visit, request: Request) -> Result<Response, Problem> {
    let app = visit.app.clone();
    caller.organiser()?;
    // The transfers of a long statement exceed the size of an ordinary form.
    let (form, _) = Form::with_file(request, &app).await?;
    let parse = |id: &str| id.split_once(':').and_then(|(order, id)| Some((order.parse().ok()?, id.parse().ok()?)));
    let fields = form.all("entries");
    let entries: Option<Vec<(OrderId, PaymentId)>> =
        fields.iter().flat_map(|field| field.split_whitespace()).take(LINES_MAX * SHARES_MAX).map(parse).collect();
    let entries = entries.ok_or_else(|| Problem::malformed("the form field `entries` is not a list of transfers"))?;
    let withdrawn: Option<BTreeSet<_>> = form.text("lines").split_whitespace().take(LINES_MAX).map(line_key).collect();
    let withdrawn = withdrawn.ok_or_else(|| Problem::malformed("the form field `lines` is not a list of lines"))?;
    let is_recall = form.has("byBank");
    let reason = if is_recall { "Reversed by the bank" } else { "Statement import undone" };
    let reversals = Reversals { entries: &entries, reason, is_recall, withdrawn: &withdrawn };
    let refused = with_retry(|| app.bank_transfers.reverse_transfers(caller, &reversals)).await?;
    let page = StatementPage {
        reversed: Some((entries.len() - refused.len()) as u64),
        not_reversed: refused.into_iter().map(order_id_and_number).collect(),
        is_import_undone: !withdrawn.is_empty(),
        ..StatementPage::default()
    };
    Results { page, ..Results::default() }.render(caller, visit).await
}
