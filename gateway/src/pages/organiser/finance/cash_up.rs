//! The cash-up page: one day at the counter, by clerk and payment method.

use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::organiser::order_sale::{counter_row, name_operator};
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{Adjustments, CashUp};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::convert::cash_up::method_name;
use vestibule_engine::Money;
use vestibule_web::views::{CashUpAdjustment, CashUpPage, CashUpSumRow};

/// Maximum number of entries shown. The export has them all.
const ROWS_MAX: usize = 500;

/// `GET /organiser/box-office/cash-up`
pub(crate) async fn show_page(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let day = query.day("day")?;
    let start_hour: u8 = query.parsed("startHour")?.unwrap_or(0);
    let mut cash_up = with_retry(|| app.back_office.get_cash_up(caller, day, start_hour)).await?;
    let heading = app.ctx.organisation_name(caller.organiser()?.organisation()?).await;
    name_operator(&mut cash_up.clerks, heading.as_deref());
    let mut page = app.ctx.file_pool.run(move || page_view(&cash_up)).await?;
    page.start_hour = Some(start_hour);
    let settings = FrameSettings { heading, ..FrameSettings::default() };
    visit.render(StatusCode::OK, page, settings).await
}

fn page_view(cash_up: &CashUp) -> CashUpPage {
    let mut page = CashUpPage {
        day: cash_up.day.to_string(),
        zone: cash_up.zone.clone(),
        count: cash_up.entries.len() as u64,
        ..CashUpPage::default()
    };
    for sum in cash_up.sums() {
        if sum.clerk.is_none() && sum.adjustments.rounding != 0 {
            page.rounding.push(money(Money { amount: sum.adjustments.rounding, ..sum.amounts[0] }));
        }
        let rows = if sum.clerk.is_some() { &mut page.by_clerk } else { &mut page.totals };
        let method = method_name(sum.method);
        let amounts = sum.amounts.map(money);
        rows.push(CashUpSumRow { clerk: sum.clerk_name, method, tickets: sum.tickets, amounts });
    }
    let adjusted_entries = |part: fn(Adjustments) -> i64| {
        let values =
            cash_up.entries.iter().rev().map(|it| (it, Money { amount: part(cash_up.adjustments(it)), ..it.amount }));
        let shown = values.filter(|it| it.1.amount != 0).take(ROWS_MAX);
        shown
            .map(|(entry, value)| CashUpAdjustment {
                entry: counter_row(entry, &cash_up.clerks, Some(&cash_up.zone)),
                amount: money(value),
            })
            .collect()
    };
    page.given_away = adjusted_entries(|it| it.free);
    page.reduced = adjusted_entries(|it| it.reduced);
    page.retained = adjusted_entries(|it| it.retained);
    let latest = cash_up.entries.iter().rev().take(ROWS_MAX);
    page.rows = latest.map(|entry| counter_row(entry, &cash_up.clerks, Some(&cash_up.zone))).collect();
    page
}
