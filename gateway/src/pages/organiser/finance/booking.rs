//! Manual bookings on an order: staff record an incoming bank transfer or a manual refund, extend the payment
//! deadline, or cancel the order.

use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::organiser::form_state::RejectedForm;
use crate::pages::organiser::order::{Extras, path_of, render_order};
use crate::pages::organiser::order_transactions::{booking_fingerprint, outstanding_refund};
use crate::pages::organiser::planner::prices::parse_amount;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::visit::Visit;
use crate::services::{ManualTransaction, WriteResult};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{BY_CASH, BY_TERMINAL, BY_TRANSFER, Currency, Money, OrderId};

/// Which of the two forms was sent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BookingKind {
    Transfer,
    Refund,
}

impl BookingKind {
    /// The fields for the amount, the day and the note.
    const fn fields(self) -> [&'static str; 3] {
        match self {
            Self::Transfer => ["arrived", "arrivedOn", "note"],
            Self::Refund => ["returned", "returnedOn", "receipt"],
        }
    }
}

/// `POST /organiser/orders/{order}/transfer`
pub(crate) async fn confirm_transfer(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    book(id, caller, visit, &form, BookingKind::Transfer).await
}

/// `POST /organiser/orders/{order}/own-refund`, and `…/counter-refund` for clerks.
pub(crate) async fn record_manual_refund(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    book(id, caller, visit, &form, BookingKind::Refund).await
}

/// `POST /organiser/orders/{order}/cancel`
pub(crate) async fn cancel(Id(id): Id<OrderId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    match with_retry(|| app.checkout.cancel_order_as_organiser(caller, id, &form.key)).await {
        Ok(written) => redirect_to_order(visit, id, "cancel", &written),
        Err(problem) => {
            let sent = RejectedForm { form: &form, errors: FieldErrors::new() };
            render_order(id, caller, visit, Extras::of_booking(sent, None, Some(problem))).await
        }
    }
}

/// `POST /organiser/orders/{order}/deadline`
pub(crate) async fn extend_deadline(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let mut refused = None;
    if let Some(day) = form.parsed::<jiff::civil::Date>("payBy") {
        match with_retry(|| app.bank_transfers.extend_transfer_deadline(caller, id, day, &form.key)).await {
            Ok(written) => return redirect_to_order(visit, id, "deadline", &written),
            Err(problem) => refused = Some(problem).filter(|problem| problem.field() != Some("day")),
        }
    }
    let errors = refused.is_none().then(|| ("payBy".to_owned(), "deadline")).into_iter().collect();
    render_order(id, caller, visit, Extras::of_booking(RejectedForm { form: &form, errors }, None, refused)).await
}

async fn book(id: OrderId, caller: Caller, visit: Visit, form: &Form, kind: BookingKind) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let [amount, day, note] = kind.fields();
    let (here, _) = with_retry(|| app.ctx.get_organisation_order(caller, id)).await?;
    let found = with_retry(|| app.bank_transfers.get_order_payment_status(&here, false)).await?;
    let chosen = Currency::new(form.text("currency")).or(outstanding_refund(&found).map(|owed| owed.currency));
    let currency = chosen.filter(|_| kind == BookingKind::Refund).unwrap_or(here.order.total.currency);
    let mut wrong = FieldErrors::new();
    let mut reported = None;
    let mut refused = None;
    match parse_booking(form, kind, currency) {
        _ if form.text("booked") != booking_fingerprint(&found) => reported = Some("outdated"),
        Err(fields) => wrong = fields,
        Ok(moved) => {
            let back_by =
                [BY_CASH, BY_TERMINAL].into_iter().find(|method| *method == form.text("way")).unwrap_or(BY_TRANSFER);
            let sent = match kind {
                BookingKind::Transfer => {
                    with_retry(|| app.bank_transfers.confirm_transfer(caller, id, (moved.clone(), None), &form.key))
                        .await
                }
                BookingKind::Refund => {
                    with_retry(|| {
                        app.bank_transfers.record_manual_refund(caller, id, (moved.clone(), back_by), &form.key)
                    })
                    .await
                }
            };
            match sent {
                Ok(written) => {
                    return redirect_to_order(
                        visit,
                        id,
                        if kind == BookingKind::Transfer { "transfer" } else { "own" },
                        &written,
                    );
                }
                Err(problem) => match (problem.code(), problem.field().unwrap_or_default()) {
                    (Code::WrongRole, _) => reported = Some("needs-manager"),
                    (Code::PaymentInProgress, _) => reported = Some("busy"),
                    (Code::MoreThanDue, _) => wrong.extend([(amount.to_owned(), "more")]),
                    (_, "day") => wrong.extend([(day.to_owned(), "day")]),
                    (_, "note" | "reference" | "memo") => wrong.extend([(note.to_owned(), "text")]),
                    _ => refused = Some(problem),
                },
            }
        }
    }
    render_order(id, caller, visit, Extras::of_booking(RejectedForm { form, errors: wrong }, reported, refused)).await
}

fn parse_booking(form: &Form, kind: BookingKind, currency: Currency) -> Result<ManualTransaction, FieldErrors> {
    let [amount, day, note] = kind.fields();
    let mut reader = FormReader::new(form);
    let parse_positive = |text: &str| parse_amount(text, &currency.to_string()).ok().filter(|sum| *sum > 0);
    let amount = reader.required(amount, "amount", parse_positive).unwrap_or_default();
    let day = reader.optional(day, "day", |text| text.parse().ok());
    reader.finish(ManualTransaction { amount: Money { amount, currency }, day, note: form.text(note).to_owned() })
}

fn redirect_to_order<T>(visit: Visit, id: OrderId, what: &str, written: &WriteResult<T>) -> Result<Response, Problem> {
    visit.redirect(&format!("{}?booked={what}", path_of(id)), Some((id.group(), written.index)), None)
}
