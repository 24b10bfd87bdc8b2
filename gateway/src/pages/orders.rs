//! The page of an order, in every state.

use super::checkout::{notice_beside, pay_form};
use super::form::Form;
use super::scene::bill_of;
use super::values::{self, items, money, secs_until, show};
use super::visit::{FrameSettings, Visit, notice_of, patiently};
use crate::desk::OrderHere;
use crate::http::extract::Id;
use crate::http::problem::Problem;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{Money, OrderId, OrderState as State, OrderView, PaymentId, PaymentOutcome};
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

pub(super) fn order_path(id: OrderId) -> String {
    format!("/orders/{id}")
}

fn is_known(order: &OrderView, payment: PaymentId) -> bool {
    order.payments.iter().any(|known| known.payment == payment)
}

/// The page that asks not to pay again. It reloads until the outcome of the payment is known.
pub(super) async fn unknown(mut visit: Visit, id: OrderId, status: StatusCode) -> Result<Response, Problem> {
    visit.path = order_path(id);
    let view = View::Problem(Shown::PaymentUnknown { order_href: order_path(id), retry_after: LOOK_SECS });
    visit.page(status, &view, FrameSettings { renew_after: Some(LOOK_SECS), ..FrameSettings::default() }).await
}

/// The order's page after a refused form.
pub(super) async fn order_again(
    mut visit: Visit,
    id: OrderId,
    problem: Problem,
    form: &Form,
) -> Result<Response, Problem> {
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
