//! Moves a showtime, changes its prices, or calls it off. Once it is called off, the page shows how far the refunds are.

use super::cancelled::path_of;
use super::edited_fields::{Refused, Wrongs, edited, forms};
use super::planner::local_time::Clock;
use super::planner::prices::{amount_of, write_amount};
use crate::services::{Done, NewStart};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::view_models::{moment, money, order_number, show};
use crate::pages::visit::{FrameSettings, Visit, notice_of, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use serde_json::Value;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_engine::{Money, QueueState, ShowtimeId};
use vestibule_web::views::{ChangeShow, Repayment};
use vestibule_web::{View, minor_digits};

/// How often the page reloads while refunds are under way.
const LOOK_SECS: u32 = 5;

/// What a page says was done while it asks whether to cancel.
const ASKED: &str = "asked";

/// `GET /organiser/showtimes/{id}/change`
pub(crate) async fn show_page(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    draw(id, caller, visit, query.text("done").filter(|done| *done != ASKED), None, None).await
}

/// `POST /organiser/showtimes/{id}/change/move`
pub(crate) async fn move_to(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (showtime, bill) = patiently(|| desk.own_show_now(caller, id)).await?;
    let clock = Clock::of(bill.zone(showtime.info.venue));
    let starts_at = match edited(&form, "starts").map(|text| clock.read(&text, "", &[])) {
        Some(Ok(starts_at)) => starts_at,
        Some(Err(_)) => return refuse(id, caller, visit, &form, "starts", "time").await,
        None => return refuse(id, caller, visit, &form, "starts", "same").await,
    };
    let start = NewStart { starts_at, reason: form.text("why").to_owned(), alongside: form.has("alongside") };
    match patiently(|| desk.move_showtime(caller, id, &form.key, start.clone())).await {
        Err(problem) if problem.code() == Code::VenueTaken => refuse(id, caller, visit, &form, "starts", "taken").await,
        Err(problem) if field_of(&problem) == "startsAt" => refuse(id, caller, visit, &form, "starts", "passed").await,
        Err(problem) if field_of(&problem) == "reason" => refuse(id, caller, visit, &form, "why", "text").await,
        moved => go_on(id, caller, visit, &form, "move", moved).await,
    }
}

/// `POST /organiser/showtimes/{id}/change/prices`
pub(crate) async fn reprice(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (_, showtime) = patiently(|| desk.own_showtime(caller, id)).await?;
    let (mut prices, mut wrong, before) = (BTreeMap::new(), Wrongs::new(), showtime.particulars());
    for (at, (category, price)) in showtime.layout.map.categories.iter().zip(&before.prices).enumerate() {
        let field = format!("price-{at}");
        match edited(&form, &field).map(|text| amount_of(&text, &price.currency.to_string())) {
            Some(Ok(amount)) => prices.extend([(category.name.clone(), Money { amount, ..*price })]),
            Some(Err(_)) => wrong.extend([(field, "price")]),
            None => {}
        }
    }
    if !wrong.is_empty() {
        return draw(id, caller, visit, None, Some(Refused { form: &form, wrong }), None).await;
    }
    let changed = patiently(|| desk.change_prices(caller, id, &form.key, prices.clone())).await;
    go_on(id, caller, visit, &form, "prices", changed).await
}

/// `POST /organiser/showtimes/{id}/change/cancel`: without `sure` it only asks a last time.
pub(crate) async fn cancel(
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let (desk, reason) = (visit.desk.clone(), form.text("reason"));
    if reason.is_empty() {
        return refuse(id, caller, visit, &form, "reason", "needed").await;
    }
    if !form.has("sure") {
        return draw(id, caller, visit, Some(ASKED), Some(Refused { form: &form, wrong: Wrongs::new() }), None).await;
    }
    match patiently(|| desk.cancel_showtime(caller, id, &form.key, reason)).await {
        Err(problem) if field_of(&problem) == "reason" => refuse(id, caller, visit, &form, "reason", "text").await,
        canceled => go_on(id, caller, visit, &form, "cancel", canceled).await,
    }
}

/// The field of the input that a problem is about.
pub(super) fn field_of(problem: &Problem) -> &str {
    problem.member("field").and_then(Value::as_str).unwrap_or_default()
}

async fn refuse(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    field: &str,
    why: &'static str,
) -> Result<Response, Problem> {
    draw(id, caller, visit, None, Some(Refused { form, wrong: [(field.to_owned(), why)].into() }), None).await
}

async fn go_on(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    what: &str,
    result: Result<Done<()>, Problem>,
) -> Result<Response, Problem> {
    match result {
        Ok(_) => visit.go_on(&format!("{}?done={what}", path_of(id)), None, None),
        Err(problem) => {
            draw(id, caller, visit, None, Some(Refused { form, wrong: Wrongs::new() }), Some(problem)).await
        }
    }
}

async fn draw(
    id: ShowtimeId,
    caller: Caller,
    mut visit: Visit,
    done: Option<&str>,
    refused: Option<Refused<'_>>,
    problem: Option<Problem>,
) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let (showtime, bill) = patiently(|| desk.own_show_now(caller, id)).await?;
    let back = patiently(|| desk.see_repayment(caller, id)).await?;
    visit.path = path_of(id);
    visit.tell_change(&showtime, Some(&bill));
    visit.details.relayed = desk.relayed(showtime.group()).await;
    let (particulars, currency) = (showtime.particulars(), back.returned.currency.to_string());
    let written =
        |(at, price): (usize, &Money)| (format!("price-{at}"), write_amount(price.amount, minor_digits(&currency)));
    let mut saved: BTreeMap<_, _> = particulars.prices.iter().enumerate().map(written).collect();
    saved.insert("starts".to_owned(), Clock::of(bill.zone(showtime.info.venue)).write(showtime.starts_at()));
    let status = match (&problem, &refused) {
        (Some(problem), _) => problem.status(),
        (None, Some(refused)) if !refused.wrong.is_empty() => StatusCode::UNPROCESSABLE_ENTITY,
        (None, _) => StatusCode::OK,
    };
    let by_hand = !desk.abilities_of(showtime.info.organisation).refunds;
    let is_moving = particulars.cancellation.is_some() && back.waiting + back.under_way > 0 && !by_hand;
    let failures = back.failures.iter().map(|&(order, due)| (order.to_string(), order_number(order), money(due)));
    let sale = patiently(|| showtime.status_now()).await?.view;
    let ends_at = sale.sale.closes_at.filter(|_| sale.state != QueueState::Closed);
    let view = ChangeShow {
        sale_ends_at: ends_at.map(|at| moment(at, bill.zone(showtime.info.venue))),
        show: show(&showtime, Some(&bill)),
        forms: forms(saved, refused, done),
        categories: showtime.layout.map.categories.iter().map(|category| category.name.clone()).collect(),
        currency,
        repayment: Repayment {
            waiting: back.waiting,
            under_way: back.under_way,
            failed: back.failed,
            refunded: back.refunded,
            returned: money(back.returned),
            outstanding: money(back.outstanding),
            failures: failures.collect(),
            by_hand,
        },
    };
    let (heading, notice) = (Some(bill.seller.clone()), problem.as_ref().and_then(notice_of));
    let settings = FrameSettings { heading, renew_after: is_moving.then_some(LOOK_SECS), notice };
    visit.page(status, &View::ChangeShow(view), settings).await
}
