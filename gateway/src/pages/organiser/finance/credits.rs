//! The list of unmatched credits. `statement_lines` matches them to orders.

use super::credit_rows::credit_list_view;
use super::ledger::render_finance_page;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::CreditSelection;
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_api::bodies::statements::CreditAction;
use vestibule_engine::{Currency, Money};
use vestibule_web::views::CreditsPage;

const PATH: &str = "/organiser/money/credits";
const PAGE_LEN: u32 = 50;
const ACTIONS: [(&str, CreditAction); 5] = [
    ("return", CreditAction::Return),
    ("dismiss", CreditAction::Dismiss),
    ("reopen", CreditAction::Reopen),
    ("erase", CreditAction::Erase),
    ("delete", CreditAction::Delete),
];

/// `GET /organiser/money/credits`
pub(crate) async fn show(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    let mut page = load(caller, &visit, query.text("status") != Some("closed"), query.text("cursor")).await?;
    page.done = ACTIONS.into_iter().map(|(name, _)| name).find(|name| query.text("done") == Some(name));
    page.problem = (query.text("problem") == Some("no-order")).then_some("no-order");
    render_finance_page(caller, visit, StatusCode::OK, page).await
}

async fn load(caller: Caller, visit: &Visit, is_open: bool, cursor: Option<&str>) -> Result<CreditsPage, Problem> {
    let list = with_retry(|| visit.app.bank_transfers.list_credits(caller, is_open, cursor, PAGE_LEN)).await?;
    Ok(CreditsPage { credits: credit_list_view(list, is_open), done: None, problem: None })
}

/// Parses the `selection` of a row.
fn parse_selection(value: &str) -> Option<CreditSelection> {
    let mut parts = value.split(' ');
    let line_id = parts.next()?.to_owned();
    let unbooked = Money { amount: parts.next()?.parse().ok()?, currency: Currency::new(parts.next()?)? };
    Some(CreditSelection { line_id, unbooked: Some(unbooked) })
}

/// `POST /organiser/money/credits`
pub(crate) async fn change(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let action = ACTIONS.into_iter().find(|(name, _)| *name == form.text("action"));
    let (name, action) = action.ok_or_else(|| Problem::malformed("the form field `action` is not a known action"))?;
    let selected: Option<Vec<_>> = form.all("credits").iter().map(|value| parse_selection(value)).collect();
    let selected = selected.ok_or_else(|| Problem::malformed("the form field `credits` is not a list of credits"))?;
    let is_open = !form.has("closed");
    let problem = match with_retry(|| visit.app.bank_transfers.change_credits(caller, action, &selected)).await {
        Ok(()) => {
            let status = if is_open || action == CreditAction::Reopen { "open" } else { "closed" };
            return visit.redirect(&format!("{PATH}?status={status}&done={name}"), None, None);
        }
        Err(problem) if problem.code() != Code::OutOfBounds => return Err(problem),
        Err(_) if selected.is_empty() => "none",
        Err(_) => "changed",
    };
    let page = CreditsPage { problem: Some(problem), ..load(caller, &visit, is_open, None).await? };
    render_finance_page(caller, visit, StatusCode::UNPROCESSABLE_ENTITY, page).await
}
