//! Form handlers that place, pay and cancel orders.

use super::checkout::hold_fingerprint;
use super::expired_hold;
use super::orders::{order_path, render_order_error, render_payment_unknown};
use super::showtime::{FormRefusal, render_form_error};
use crate::common::error::{ServiceError, no_such_hold, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::{is_transient, with_retry};
use crate::pages::shared::showtime_context::{path_of, pay_path_of};
use crate::pages::shared::visit::{Confirmation, Visit};
use crate::services::{HostedPayment, NewOrder, PaymentStage};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{Currency, HoldId, Money, OrderId, OrderState as State, ShowtimeId, TicketSelection};

/// `POST /holds/{hold}/order`: places an order for a hold and pays for it.
///
/// Both steps derive their idempotency keys from the form's key. A double click therefore creates one order and one
/// charge, and a form resubmitted after a crash resumes where it stopped.
pub(crate) async fn order(Id(id): Id<HoldId>, mut visit: Visit, form: Form) -> Result<Response, Problem> {
    let named_showtime = form.parsed::<ShowtimeId>("showtime").filter(|showtime| showtime.group() == id.group());
    if let Some(showtime) = named_showtime {
        visit.resolve_caller_for(showtime).await?;
        visit.accept_offer_link(&form).await?;
        if visit.caller.is_none() {
            return render_checkout_error(showtime, visit, no_such_hold().into(), &form).await;
        }
    }
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let placed = match check_order_form(&mut visit, caller, id, &form).await {
        Ok(()) => {
            let priced = parse_priced_order(&form)?;
            let order = NewOrder {
                email: form.text("email"),
                name: Some(form.text("name")),
                language: visit.language,
                reference: None,
                priced: priced.as_ref(),
                consent: Some(form.text("consent")).filter(|it| !it.is_empty()),
            };
            let key = form.key.step("order");
            with_retry(|| app.checkout.place_order(caller, id, order, &key)).await
        }
        Err(problem) => Err(problem),
    };
    if placed.is_ok() {
        visit.clear_buyer_details()?;
    }
    let problem = match placed {
        // A free order is complete immediately.
        Ok(written) if written.value.order.state == State::Completed => {
            return visit.redirect(&order_path(written.value.order.order), Some((id.group(), written.index)), None);
        }
        Ok(written) => return charge(visit, written.value.order.order, &form, &form.key.step("pay")).await,
        // The payment script would repeat a request with the status 429.
        Err(problem) if problem.code() == Code::TooManyTries => problem.with_status(StatusCode::UNPROCESSABLE_ENTITY),
        Err(problem) => problem,
    };
    // The hold was already ordered, perhaps in another tab with a different email address. Redirect to that order,
    // where any payment due can be made.
    if matches!(problem.status(), StatusCode::GONE | StatusCode::CONFLICT)
        && let Some(order) = with_retry(|| app.queue.order_of_hold(caller, id)).await?
    {
        return visit.redirect(&order_path(order), None, None);
    }
    let showtime = match named_showtime {
        Some(showtime) => showtime,
        None => visit.showtime_of(id).await?,
    };
    render_checkout_error(showtime, visit, problem, &form).await
}

/// Refuses a form that has a mistake, or that shows other seats or another date than the hold has now.
async fn check_order_form(visit: &mut Visit, caller: Caller, id: HoldId, form: &Form) -> Result<(), Problem> {
    let app = visit.app.clone();
    if form.has("seen")
        && let Ok(current) = with_retry(|| app.checkout.get_hold(caller, id)).await
    {
        let starts_at = current.showtime.starts_at().0;
        let is_rescheduled = form.parsed::<u64>("starts").is_some_and(|shown| shown != starts_at);
        visit.frame.is_just_moved = is_rescheduled;
        // Another tab may have changed the seats.
        if hold_fingerprint(&current.hold) != form.text("seen") {
            return Err(Problem::new(Code::HoldChanged, "the seats in the hold have changed"));
        }
        if is_rescheduled {
            return Err(Problem::new(Code::HoldChanged, "the showtime has been rescheduled"));
        }
    }
    parse_payment_method(form)?;
    if form.suggested_email().is_some() {
        return Err(out_of_bounds("email", "the address looks mistyped").into());
    }
    Ok(())
}

/// The ticket types and promo code, with the total that the page showed. `None` if the buyer has chosen neither, and the
/// page showed the full price.
fn parse_priced_order(form: &Form) -> Result<Option<(TicketSelection, Money)>, Problem> {
    let selection = form.ticket_selection();
    if selection == TicketSelection::default() && !form.has("quoted") {
        return Ok(None);
    }
    let shown = form.parsed::<i64>("total").zip(Currency::new(form.text("currency")));
    let (amount, currency) = shown.ok_or_else(|| Problem::malformed("the fields total and currency are required"))?;
    Ok(Some((selection, Money { amount, currency })))
}

/// `POST /showtimes/{id}/checkout`: handles the checkout's other buttons, preserving the entered values.
///
/// `go` selects the action: `seats` returns to seat selection, `more` extends the hold, `again` holds the same seats
/// again, and `look` refreshes the page, which prices the chosen ticket types and promo code.
pub(crate) async fn handle_checkout_action(
    Id(id): Id<ShowtimeId>,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    visit.accept_offer_link(&form).await?;
    if form.text("go") == "seats" {
        visit.save_buyer_details(&form)?;
        return visit.redirect(&path_of(id), None, None);
    }
    let app = visit.app.clone();
    let hold = form.parsed::<HoldId>("hold").filter(|hold| hold.group() == id.group());
    let Some((caller, hold)) = visit.caller.zip(hold) else {
        return render_checkout_error(id, visit, no_such_hold().into(), &form).await;
    };
    let written = match form.text("go") {
        "more" => with_retry(|| app.checkout.extend_hold(caller, hold, &form.key))
            .await
            .map(|written| (Some(written.index), Some(Confirmation::Extended))),
        "again" => expired_hold::hold_again(&visit, id, &form).await.map(|index| (Some(index), None)),
        _ => with_retry(|| app.checkout.get_hold(caller, hold)).await.map(|_| (None, None)),
    };
    match written {
        Ok((index, confirmation)) => {
            visit.save_buyer_details(&form)?;
            visit.redirect(&pay_path_of(id), index.map(|index| (id.group(), index)), confirmation)
        }
        Err(problem) => render_checkout_error(id, visit, problem, &form).await,
    }
}

/// Shows the checkout again with an error, or whichever page now applies instead.
async fn render_checkout_error(
    id: ShowtimeId,
    mut visit: Visit,
    problem: Problem,
    form: &Form,
) -> Result<Response, Problem> {
    visit.save_buyer_details(form)?;
    render_form_error(id, visit, &Query::of("pay", "1"), FormRefusal { problem, form }).await
}

/// `POST /orders/{order}/pay`
pub(crate) async fn pay(Id(id): Id<OrderId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let key = form.key.step("pay");
    if visit.unknown_payment_for(id).is_some() {
        // The outcome of a payment is not known yet: a second one could charge twice.
        return visit.redirect_to_order(id, "", None, None);
    }
    charge(visit, id, &form, &key).await
}

/// `POST /orders/{order}/cancel`
pub(crate) async fn cancel(Id(id): Id<OrderId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    match with_retry(|| app.checkout.cancel_order(caller, id, &form.key)).await {
        Ok(written) => visit.redirect_to_order(id, "", Some(written.index), Some(Confirmation::Canceled)),
        Err(problem) => render_order_error(visit, id, problem, &form).await,
    }
}

/// Pays with the selected payment method and shows the result.
async fn charge(visit: Visit, id: OrderId, form: &Form, key: &IdempotencyKey) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    match parse_payment_method(form) {
        Ok("page") => redirect_to_provider(visit, id, form, key).await,
        Ok("transfer") => match with_retry(|| app.bank_transfers.await_transfer(caller, id)).await {
            Ok(written) => visit.redirect_to_order(id, "", Some(written.index), None),
            Err(problem) => render_order_error(visit, id, problem, form).await,
        },
        Ok(_) => charge_card(visit, id, form, key).await,
        Err(problem) => render_order_error(visit, id, problem, form).await,
    }
}

/// Times out a provider call shortly before the request's deadline, so that there is always time to render a page.
async fn with_provider_deadline<T>(
    visit: &Visit,
    late: ServiceError,
    work: impl Future<Output = Result<T, Problem>>,
) -> Result<T, Problem> {
    let until = visit.started_at + visit.app.ctx.config.request_timeout * 7 / 8;
    tokio::time::timeout_at(until, work).await.unwrap_or_else(|_| Err(late.into()))
}

/// Redirects to the provider's hosted page via the order page, because the CSP forbids a form from redirecting to
/// another site.
async fn redirect_to_provider(
    visit: Visit,
    id: OrderId,
    form: &Form,
    key: &IdempotencyKey,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let sent = with_provider_deadline(
        &visit,
        ServiceError::ProviderUnavailable,
        with_retry(|| app.payments.start_hosted_payment(caller, id, key)),
    )
    .await;
    // Redirect even on failure, because a retry needs a new page's idempotency key. The reason goes in the URL because
    // the payment script loads the page twice.
    let query = match sent {
        Ok(HostedPayment { stage: PaymentStage::Redirect(_), .. }) => "?go=1",
        Ok(_) => "",
        Err(problem) => match problem.code() {
            Code::ProviderUnavailable => "?provider=down",
            Code::PaymentRefused => "?provider=refuses",
            _ => return render_order_error(visit, id, problem, form).await,
        },
    };
    visit.redirect_to_order(id, query, None, None)
}

async fn charge_card(mut visit: Visit, id: OrderId, form: &Form, key: &IdempotencyKey) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let card = form.text("card");
    match with_provider_deadline(
        &visit,
        ServiceError::ProviderTimeout,
        with_retry(|| app.payments.pay_by_card(caller, id, card, key)),
    )
    .await
    {
        Ok(written) => visit.redirect_to_order(id, "", Some(written.index), None),
        Err(problem) if is_transient(&problem) => {
            // The payment must be reconciled even if this browser never comes back.
            app.payments.retry_payment(caller, id, card.to_owned(), key.clone());
            visit.record_unknown_payment(id, app.payments.payment_id_for_key(id, key)?)?;
            render_payment_unknown(visit, id, StatusCode::SERVICE_UNAVAILABLE).await
        }
        Err(problem) => render_order_error(visit, id, problem, form).await,
    }
}

/// Parses the payment method: `page`, `transfer` or a card token.
fn parse_payment_method(form: &Form) -> Result<&str, Problem> {
    let card = form.text("card");
    let missing = || Problem::new(Code::UnknownCard, "no card was chosen").with("field", "card");
    if card.is_empty() { Err(missing()) } else { Ok(card) }
}
