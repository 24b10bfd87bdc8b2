//! Corrections on an order: staff re-sync it with its provider, or reverse an entry.

use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::organiser::form_state::RejectedForm;
use crate::pages::organiser::order::{Extras, path_of, render_order};
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{Money, OrderId, Tender};

/// `POST /organiser/orders/{order}/sync`
pub(crate) async fn sync_order(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    match Box::pin(app.payments.sync_order(caller, id)).await {
        Ok(()) => visit.redirect(&format!("{}?booked=sync", path_of(id)), None, None),
        Err(error) => render_refusal(id, caller, visit, &form, error.into()).await,
    }
}

/// `POST /organiser/orders/{order}/reverse`
pub(crate) async fn reverse_entry(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let entry = form.text("entry").parse().unwrap_or_default();
    match with_retry(|| {
        app.bank_transfers.reverse_entry(caller, id, entry, form.text("reversalReason"), form.has("recalled"))
    })
    .await
    {
        Ok(written) => {
            visit.redirect(&format!("{}?booked=reverse", path_of(id)), Some((id.group(), written.index)), None)
        }
        Err(problem) => render_refusal(id, caller, visit, &form, problem).await,
    }
}

async fn render_refusal(
    id: OrderId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    problem: Problem,
) -> Result<Response, Problem> {
    let (reported, refused) = match problem.code() {
        Code::MoreThanDue => (Some("paid_back"), None),
        Code::AmountChanged | Code::WrongOrderState => (Some("outdated"), None),
        Code::PaymentInProgress => (Some("busy"), None),
        _ => (None, Some(problem)),
    };
    let sent = RejectedForm { form, errors: FieldErrors::new() };
    render_order(id, caller, visit, Extras::of_booking(sent, reported, refused)).await
}

/// `POST /organiser/orders/{id}/counter-payment`
pub(crate) async fn take_payment(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let amount = expected_amount(&visit, caller, id, &form).await?;
    let terms = (if form.text("tender") == "terminal" { Tender::Terminal } else { Tender::Cash }, amount);
    match with_retry(|| app.counter.take_payment(caller, id, terms, &form.key)).await {
        Ok(written) => visit.redirect(&format!("{}?booked=paid", path_of(id)), Some((id.group(), written.index)), None),
        Err(problem) => render_refusal(id, caller, visit, &form, problem).await,
    }
}

/// `POST /organiser/orders/{id}/write-off`
pub(crate) async fn write_off(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let amount = expected_amount(&visit, caller, id, &form).await?;
    let terms = (amount, form.text("writeOffReason"));
    match with_retry(|| app.counter.write_off(caller, id, terms, &form.key)).await {
        Ok(written) => {
            visit.redirect(&format!("{}?booked=write-off", path_of(id)), Some((id.group(), written.index)), None)
        }
        Err(problem) => render_refusal(id, caller, visit, &form, problem).await,
    }
}

/// The amount that the page showed.
async fn expected_amount(visit: &Visit, caller: Caller, id: OrderId, form: &Form) -> Result<Money, Problem> {
    let (loaded, _) = with_retry(|| visit.app.ctx.get_organisation_order(caller, id)).await?;
    Ok(Money { amount: form.parsed("expected").unwrap_or(0), ..loaded.order.total })
}
