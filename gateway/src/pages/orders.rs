//! From checkout to tickets.

use super::checkout::{mark, notice_beside, pay_form};
use super::form::Form;
use super::scene::bill_of;
use super::showtime::{Refused, again};
use super::values::{self, items, money, secs_until, show};
use super::visit::{Confirmation, FrameSettings, Visit, is_passing, notice_of, patiently};
use crate::desk::OrderHere;
use crate::ground::idempotency::IdempotencyKey;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{HoldId, Money, OrderId, OrderState as State, OrderView, PaymentId, PaymentOutcome};
use vestibule_web::View;
use vestibule_web::views::{HoldItem, MoneyBack, Notice, Order, OrderState, Pass, PassState, Problem as Shown};

/// How often a page reloads while the outcome of a payment is unknown.
const LOOK_SECS: u32 = 5;
/// `GET /orders/{order}`
pub(super) async fn show_order(Id(id): Id<OrderId>, visit: Visit) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let here = patiently(|| desk.see_order(caller, id)).await?;
    if let Some(payment) = visit.unsure_of(id)
        && here.order.state == State::PendingPayment
        && !is_known(&here.order, payment)
    {
        return unknown(visit, id, StatusCode::OK).await;
    }
    order_page(visit, &here, None).await
}

/// `POST /holds/{hold}/order`: makes an order from a hold, and pays for it.
///
/// The keys of both steps are derived from the form's. So a double click is one order and one charge, and a form that
/// is sent again after a crash continues where it stopped.
pub(super) async fn order(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let (place, pay) = (form.key.step("order"), form.key.step("pay"));
    // Another tab may have changed the seats since the buyer saw them.
    let has_changed = form.has("seen")
        && patiently(|| desk.see_hold(caller, id)).await.is_ok_and(|here| mark(&here.hold) != form.text("seen"));
    let placed = match card_of(&form) {
        _ if has_changed => Err(Problem::new(Code::HoldChanged, "the hold has other seats now")),
        Ok(_) => {
            patiently(|| desk.place_order(caller, id, (form.text("email"), Some(form.text("name"))), &place)).await
        }
        Err(problem) => Err(problem),
    };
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
    let showtime = visit.showtime_of(id).await?;
    again(showtime, visit, &Query::of("pay", "1"), Refused { problem, form: &form }).await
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

/// Charges the card from the form, and shows the outcome.
async fn charge(mut visit: Visit, id: OrderId, form: &Form, key: &IdempotencyKey) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let charged = match card_of(form) {
        Ok(card) => patiently(|| desk.pay(caller, id, card, key)).await,
        Err(problem) => Err(problem),
    };
    match charged {
        Ok(done) => visit.go_on(&order_path(id), Some((id.group(), done.index)), None),
        Err(problem) if is_passing(&problem) => {
            // The payment must be reconciled even if this browser never comes back.
            desk.retry_payment(caller, id, form.text("card").to_owned(), key.clone());
            visit.be_unsure_of(id, desk.payment_under(id, key)?)?;
            unknown(visit, id, StatusCode::SERVICE_UNAVAILABLE).await
        }
        Err(problem) => order_again(visit, id, problem, form).await,
    }
}

fn order_path(id: OrderId) -> String {
    format!("/orders/{id}")
}

/// The card of a form.
fn card_of(form: &Form) -> Result<&str, Problem> {
    let card = form.text("card");
    let missing = || Problem::new(Code::UnknownCard, "no card was chosen").with("field", "card");
    if card.is_empty() { Err(missing()) } else { Ok(card) }
}

fn is_known(order: &OrderView, payment: PaymentId) -> bool {
    order.payments.iter().any(|known| known.payment == payment)
}

/// The page that asks not to pay again. It reloads until the outcome of the payment is known.
async fn unknown(mut visit: Visit, id: OrderId, status: StatusCode) -> Result<Response, Problem> {
    visit.path = order_path(id);
    let view = View::Problem(Shown::PaymentUnknown { order_href: order_path(id), retry_after: LOOK_SECS });
    visit.page(status, &view, FrameSettings { renew_after: Some(LOOK_SECS), ..FrameSettings::default() }).await
}

/// The order's page after a refused form.
async fn order_again(mut visit: Visit, id: OrderId, problem: Problem, form: &Form) -> Result<Response, Problem> {
    visit.path = order_path(id);
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    // If the order cannot be read, the problem is all that can be shown.
    let here = patiently(|| desk.see_order(caller, id)).await.map_err(|_| problem.clone())?;
    order_page(visit, &here, Some((form, &problem))).await
}

async fn order_page(visit: Visit, here: &OrderHere, refused: Option<(&Form, &Problem)>) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let OrderHere { order, name, showtime } = here;
    let bill = bill_of(&desk, showtime).await;
    let mut back = money_back(order);
    let state = match order.state {
        State::PendingPayment => OrderState::ToPay {
            pay: pay_form(&desk, refused, Some(&order.email)),
            left: secs_until(order.pay_by, desk.clock.now()),
        },
        State::Completed => OrderState::Paid { passes: passes(&visit, here).await },
        State::Canceled => OrderState::Canceled,
        State::Expired => OrderState::Expired,
        // Refunds under way come first. In these states there is at least one refund.
        State::RefundDue | State::Refunded if !back.is_empty() => OrderState::Refunded(back.remove(0)),
        State::RefundDue | State::Refunded => {
            OrderState::Refunded(MoneyBack { amount: money(order.refunded), done: true })
        }
    };
    let was_declined = order.state == State::PendingPayment
        && order.payments.last().is_some_and(|payment| payment.outcome == PaymentOutcome::Failed);
    let notice = match (refused, &state) {
        (Some((_, problem)), OrderState::ToPay { pay, .. }) => notice_beside(pay, problem),
        (Some((_, problem)), _) => notice_of(problem),
        (None, _) => was_declined.then_some(Notice::CardDeclined),
    };
    let mut lines = items(&order.places, showtime);
    if let OrderState::Paid { passes } = &state {
        // The total is what was paid, so places that were refunded since are listed too.
        lines.extend(passes.iter().filter(|pass| pass.state == PassState::Void).filter_map(returned));
    }
    let view = Order {
        order: order.order.to_string(),
        show: show(showtime, bill.as_deref()),
        state,
        items: lines,
        total: money(order.total),
        back,
        email: order.email.clone(),
        name: name.clone(),
    };
    let status = refused.map_or(StatusCode::OK, |(_, problem)| problem.status());
    let heading = Some(showtime.layout.name.clone());
    // Reloads until the codes are there, or the outcome of another payment.
    let is_waiting = matches!(&view.state, OrderState::Paid { passes } if passes.is_empty())
        || notice == Some(Notice::PaymentInProgress);
    let renew_after = is_waiting.then_some(LOOK_SECS);
    visit.page(status, &View::Order(view), FrameSettings { heading, renew_after, notice }).await
}

/// The line for a refunded place.
fn returned(pass: &Pass) -> Option<HoldItem> {
    let price = pass.price.clone()?;
    match (&pass.seat, &pass.area) {
        (Some(name), _) => Some(HoldItem::Seat { id: String::new(), name: name.clone(), price }),
        (None, Some(area)) => Some(HoldItem::Places { area: area.clone(), quantity: 1, price }),
        (None, None) => None,
    }
}

/// Refunds under way, followed by refunds that are done.
fn money_back(order: &OrderView) -> Vec<MoneyBack> {
    let foreign = order.foreign.iter().map(|foreign| {
        let amount = foreign.captured.amount - foreign.refunded.amount;
        (Money { amount, ..foreign.captured }, foreign.refunded)
    });
    let moved: Vec<(Money, Money)> = std::iter::once((order.refund_due, order.refunded)).chain(foreign).collect();
    let due = moved.iter().map(|(due, _)| (*due, false));
    let gone = moved.iter().map(|(_, gone)| (*gone, true));
    let all = due.chain(gone).filter(|(amount, _)| amount.amount > 0);
    all.map(|(amount, done)| MoneyBack { amount: money(amount), done }).collect()
}

/// The passes of an order. Empty if there are no pass keys yet, or the order cannot be read now: the page tries again.
async fn passes(visit: &Visit, here: &OrderHere) -> Vec<Pass> {
    let Ok(caller) = visit.known() else { return Vec::new() };
    let id = here.order.order;
    let found = patiently(|| visit.desk.see_passes(caller, id)).await;
    let passes = found
        .inspect_err(|problem| tracing::warn!(code = %problem.code(), "the passes of an order cannot be shown"))
        .map(|(_, passes)| passes);
    passes.unwrap_or_default().into_iter().map(|pass| values::pass(pass, here)).collect()
}
