//! The forms that order, pay and cancel.

use super::checkout::mark;
use super::form::Form;
use super::expired_hold;
use super::orders::{order_again, order_path, unknown};
use super::showtime_context::{path_of, pay_path_of};
use super::showtime::{Refused, again};
use super::visit::{Confirmation, Visit, is_passing, patiently};
use crate::services::{Sent, Stage};
use crate::common::error::{Fault, no_such_hold, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{HoldId, OrderId, OrderState as State, ShowtimeId};

/// `POST /holds/{hold}/order`: makes an order from a hold, and pays for it.
///
/// The keys of both steps are derived from the form's. So a double click is one order and one charge, and a form that
/// is sent again after a crash continues where it stopped.
pub(super) async fn order(Id(id): Id<HoldId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let named = form.parsed::<ShowtimeId>("showtime").filter(|showtime| showtime.group() == id.group());
    if let Some(showtime) = named {
        visit.act_in(showtime).await?;
        if visit.caller.is_none() {
            return refuse(showtime, visit, no_such_hold().into(), &form).await;
        }
    }
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let (place, pay) = (form.key.step("order"), form.key.step("pay"));
    // Another tab may have changed the seats since the buyer saw them.
    let here = if form.has("seen") { patiently(|| desk.see_hold(caller, id)).await.ok() } else { None };
    let has_changed = here.as_ref().is_some_and(|here| mark(&here.hold) != form.text("seen"));
    // And the organiser may have moved the show.
    let starts = here.map(|here| here.showtime.starts_at().0);
    let has_moved = starts.zip(form.parsed::<u64>("starts")).is_some_and(|(now, seen)| now != seen);
    visit.details.about.is_just_moved = has_moved;
    let placed = match card_of(&form) {
        _ if has_changed => Err(Problem::new(Code::HoldChanged, "the hold has other seats now")),
        _ if has_moved => Err(Problem::new(Code::HoldChanged, "the show has another start now")),
        Ok(_) if is_doubtful(&form) => Err(out_of_bounds("email", "it looks mistyped").into()),
        Ok(_) => {
            patiently(|| {
                desk.place_order(caller, id, (form.text("email"), Some(form.text("name"))), visit.language, &place)
            })
            .await
        }
        Err(problem) => Err(problem),
    };
    if placed.is_ok() {
        visit.forget_typed()?;
    }
    let problem = match placed {
        // It cost nothing, so it is paid.
        Ok(done) if done.value.order.state == State::Completed => {
            return visit.go_on(&order_path(done.value.order.order), Some((id.group(), done.index)), None);
        }
        Ok(done) => return charge(visit, done.value.order.order, &form, &pay).await,
        Err(problem) => problem,
    };
    // The hold was ordered already, perhaps with another address in another tab. The order's own page shows it, and
    // takes the payment if it is due.
    if matches!(problem.status(), StatusCode::GONE | StatusCode::CONFLICT)
        && let Some(order) = patiently(|| desk.order_of_hold(caller, id)).await?
    {
        return visit.go_on(&order_path(order), None, None);
    }
    let showtime = match named {
        Some(showtime) => showtime,
        None => visit.showtime_of(id).await?,
    };
    refuse(showtime, visit, problem, &form).await
}

/// `POST /showtimes/{id}/checkout`: the buttons of the checkout that do not order. What was typed is kept.
///
/// `go` is `seats`: back to them; `more`: more time; `again`: holds the seats again; `look`: only shows how it stands.
pub(super) async fn step_aside(Id(id): Id<ShowtimeId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    if form.text("go") == "seats" {
        visit.keep_typed(&form)?;
        return visit.go_on(&path_of(id), None, None);
    }
    let (desk, hold) = (visit.desk.clone(), form.parsed::<HoldId>("hold").filter(|hold| hold.group() == id.group()));
    let Some((caller, hold)) = visit.caller.zip(hold) else {
        return refuse(id, visit, no_such_hold().into(), &form).await;
    };
    let done = match form.text("go") {
        "more" => patiently(|| desk.extend_hold(caller, hold, &form.key))
            .await
            .map(|done| (Some(done.index), Some(Confirmation::Extended))),
        "again" => expired_hold::retake(&visit, id, &form).await.map(|index| (Some(index), None)),
        _ => patiently(|| desk.see_hold(caller, hold)).await.map(|_| (None, None)),
    };
    match done {
        Ok((index, confirmation)) => {
            visit.keep_typed(&form)?;
            visit.go_on(&pay_path_of(id), index.map(|index| (id.group(), index)), confirmation)
        }
        Err(problem) => refuse(id, visit, problem, &form).await,
    }
}

/// Shows the checkout again, or the page that has taken its place.
async fn refuse(id: ShowtimeId, mut visit: Visit, problem: Problem, form: &Form) -> Result<Response, Problem> {
    visit.keep_typed(form)?;
    again(id, visit, &Query::of("pay", "1"), Refused { problem, form }).await
}

/// Whether the address looks mistyped, and the buyer was not asked about it yet.
fn is_doubtful(form: &Form) -> bool {
    form.text("email") != form.text("sure") && validation::meant_address(form.text("email")).is_some()
}

/// `POST /orders/{order}/pay`
pub(super) async fn pay(Id(id): Id<OrderId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let key = form.key.step("pay");
    if visit.unsure_of(id).is_some() {
        // The outcome of a payment is not known yet: a second one could charge twice.
        return visit.go_on(&order_path(id), None, None);
    }
    charge(visit, id, &form, &key).await
}

/// `POST /orders/{order}/cancel`
pub(super) async fn cancel(Id(id): Id<OrderId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    match patiently(|| desk.cancel_order(caller, id, &form.key)).await {
        Ok(done) => {
            let change = Some((id.group(), done.index));
            visit.go_on(&order_path(id), change, Some(Confirmation::Canceled))
        }
        Err(problem) => order_again(visit, id, problem, &form).await,
    }
}

/// Pays in the way that the form names, and shows how that stands.
async fn charge(visit: Visit, id: OrderId, form: &Form, key: &IdempotencyKey) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    match card_of(form) {
        Ok("page") => send_away(visit, id, form, key).await,
        Ok("transfer") => match patiently(|| desk.await_transfer(caller, id)).await {
            Ok(done) => visit.go_on(&order_path(id), Some((id.group(), done.index)), None),
            Err(problem) => order_again(visit, id, problem, form).await,
        },
        Ok(_) => charge_card(visit, id, form, key).await,
        Err(problem) => order_again(visit, id, problem, form).await,
    }
}

/// Waits for a provider only so long that a page can still say what has happened, whatever the request did before.
async fn in_time<T>(visit: &Visit, late: Fault, work: impl Future<Output = Result<T, Problem>>) -> Result<T, Problem> {
    let until = visit.began + visit.desk.config.request_timeout * 7 / 8;
    tokio::time::timeout_at(until, work).await.unwrap_or_else(|_| Err(late.into()))
}

/// Leads to the provider's page by way of the order's: the content policy lets no form lead to another site.
async fn send_away(visit: Visit, id: OrderId, form: &Form, key: &IdempotencyKey) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let sent = in_time(&visit, Fault::ProviderUnavailable, patiently(|| desk.pay_away(caller, id, key))).await;
    // The next try needs the key of a new page. The reason is in its address, since the script that pays loads it twice.
    let query = match sent {
        Ok(Sent { stage: Stage::Away(_), .. }) => "?go=1",
        Ok(_) => "",
        Err(problem) => match problem.code() {
            Code::ProviderUnavailable => "?provider=down",
            Code::PaymentRefused => "?provider=refuses",
            _ => return order_again(visit, id, problem, form).await,
        },
    };
    visit.go_on(&format!("{}{query}", order_path(id)), None, None)
}

async fn charge_card(mut visit: Visit, id: OrderId, form: &Form, key: &IdempotencyKey) -> Result<Response, Problem> {
    let (desk, caller, card) = (visit.desk.clone(), visit.known()?, form.text("card"));
    match in_time(&visit, Fault::ProviderSilent, patiently(|| desk.pay(caller, id, card, key))).await {
        Ok(done) => visit.go_on(&order_path(id), Some((id.group(), done.index)), None),
        Err(problem) if is_passing(&problem) => {
            // The payment must be reconciled even if this browser never comes back.
            desk.retry_payment(caller, id, card.to_owned(), key.clone());
            visit.be_unsure_of(id, desk.payment_under(id, key)?)?;
            unknown(visit, id, StatusCode::SERVICE_UNAVAILABLE).await
        }
        Err(problem) => order_again(visit, id, problem, form).await,
    }
}

/// How a form wants to pay: `page`, `transfer`, or the token of a card.
fn card_of(form: &Form) -> Result<&str, Problem> {
    let card = form.text("card");
    let missing = || Problem::new(Code::UnknownCard, "no card was chosen").with("field", "card");
    if card.is_empty() { Err(missing()) } else { Ok(card) }
}
