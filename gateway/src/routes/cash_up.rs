//! The API handler for the cash-up.

use super::pagination::Page;
use super::reports::{export_response, parse_format, slug};
use crate::common::spreadsheet::export_text;
use crate::http::extract::Query;
use crate::http::language::ReaderLanguage;
use crate::http::responses::{ApiResult, Reply};
use crate::services::AppState;
use crate::tokens::Caller;
use axum::extract::State;
use std::sync::Arc;
use vestibule_api::bodies::cash_up::{CashUpBody, CashUpEntryBody, CashUpSumBody};
use vestibule_engine::Money;

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    query: Query,
) -> ApiResult<CashUpBody> {
    let format = parse_format(&query)?;
    let cash_up =
        app.back_office.get_cash_up(caller, query.day("day")?, query.parsed("startHour")?.unwrap_or(0)).await?;
    if let Some(format) = format {
        let name = slug(&format!("{} {}", export_text("cash-up", "file", language), cash_up.day));
        return export_response(&app, move || cash_up.table(language), format, &name).await.map(Reply::encoded);
    }
    let render = move || {
        let mut page = Page::of(&query);
        let mut body =
            CashUpBody { day: cash_up.day.to_string(), time_zone: cash_up.zone.clone(), ..CashUpBody::default() };
        for it in cash_up.sums() {
            let mut sum = CashUpSumBody::new(it.clerk, it.clerk_name, it.method, it.tickets, it.amounts);
            let money = |amount| Money { amount, ..it.amounts[0] }.into();
            sum.given_away = money(it.adjustments.given_away());
            sum.reduced = money(it.adjustments.reduced);
            sum.rounding = money(it.adjustments.rounding);
            sum.retained = money(it.adjustments.retained);
            body.sums.push(sum);
        }
        for entry in &cash_up.entries {
            let mut item = CashUpEntryBody::from(entry);
            let adjustments = cash_up.adjustments(entry);
            let money = |amount| Money { amount, ..entry.amount }.into();
            item.given_away = money(adjustments.given_away());
            item.reduced = money(adjustments.reduced);
            item.rounding = money(adjustments.rounding);
            item.retained = money(adjustments.retained);
            body.items.push(item);
        }
        page.select(&mut body.items, |it| format!("{} {} {}", it.order_id, it.payment_id, it.kind));
        page.respond(&body)
    };
    app.ctx.file_pool.run(render).await?
}
