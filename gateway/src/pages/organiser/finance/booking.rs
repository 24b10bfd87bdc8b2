//! What staff book for one order: a transfer that has arrived, a refund that the house has paid, or its end.

use crate::services::{Done, Moved};
use crate::http::extract::Id;
use crate::http::problem::Problem;
use crate::pages::form::Form;
use crate::pages::organiser::change::field_of;
use crate::pages::organiser::edited_fields::{Refused, Wrongs};
use crate::pages::organiser::order::{Extras, draw, path_of};
use crate::pages::organiser::order_transactions::{booked, owed};
use crate::pages::organiser::planner::prices::amount_of;
use crate::pages::visit::{Visit, patiently};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{BY_TRANSFER, Currency, Money, OrderId};

/// Which of the two forms was sent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    In,
    Back,
}

impl Way {
    /// The fields for the amount, the day and the note.
    const fn fields(self) -> [&'static str; 3] {
        match self {
            Self::In => ["arrived", "arrivedOn", "note"],
            Self::Back => ["returned", "returnedOn", "receipt"],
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
    book(id, caller, visit, &form, Way::In).await
}

/// `POST /organiser/orders/{order}/own-refund`
pub(crate) async fn book_own_refund(
    Id(id): Id<OrderId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    book(id, caller, visit, &form, Way::Back).await
}

/// `POST /organiser/orders/{order}/cancel`
pub(crate) async fn cancel(Id(id): Id<OrderId>, caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    match patiently(|| desk.withdraw_order(caller, id, &form.key)).await {
        Ok(done) => go_on(visit, id, "cancel", &done),
        Err(problem) => {
            let sent = Refused { form: &form, wrong: Wrongs::new() };
            draw(id, caller, visit, Extras::of_booking(sent, None, Some(problem))).await
        }
    }
}

async fn book(id: OrderId, caller: Caller, visit: Visit, form: &Form, way: Way) -> Result<Response, Problem> {
    let (desk, [amount, day, note]) = (visit.desk.clone(), way.fields());
    let (here, _) = patiently(|| desk.see_bought(caller, id)).await?;
    let found = patiently(|| desk.see_money(&here, false)).await?;
    let currency = owed(&found).filter(|_| way == Way::Back).unwrap_or(here.order.total).currency;
    let (mut wrong, mut told, mut refused) = (Wrongs::new(), None, None);
    match read(form, way, currency) {
        _ if form.text("booked") != booked(&found) => told = Some("outdated"),
        Err(fields) => wrong = fields,
        Ok(moved) => {
            let back_by = if form.text("way") == "cash" { "cash" } else { BY_TRANSFER };
            let sent = match way {
                Way::In => patiently(|| desk.confirm_transfer(caller, id, (moved.clone(), None), &form.key)).await,
                Way::Back => patiently(|| desk.book_own_refund(caller, id, (moved.clone(), back_by), &form.key)).await,
            };
            match sent {
                Ok(done) => return go_on(visit, id, if way == Way::In { "transfer" } else { "own" }, &done),
                Err(problem) => match (problem.code(), field_of(&problem)) {
                    (Code::PaymentInProgress, _) => told = Some("busy"),
                    (Code::MoreThanDue, _) => wrong.extend([(amount.to_owned(), "more")]),
                    (_, "day") => wrong.extend([(day.to_owned(), "day")]),
                    (_, "note" | "reference" | "memo") => wrong.extend([(note.to_owned(), "text")]),
                    _ => refused = Some(problem),
                },
            }
        }
    }
    draw(id, caller, visit, Extras::of_booking(Refused { form, wrong }, told, refused)).await
}

fn read(form: &Form, way: Way, currency: Currency) -> Result<Moved, Wrongs> {
    let [amount, day, note] = way.fields();
    let sum = amount_of(form.text(amount), &currency.to_string()).ok().filter(|sum| *sum > 0);
    let date = Some(form.text(day)).filter(|text| !text.is_empty()).map(str::parse).transpose();
    match (sum, date) {
        (Some(amount), Ok(day)) => {
            Ok(Moved { amount: Money { amount, currency }, day, note: form.text(note).to_owned() })
        }
        (sum, date) => {
            let wrong = [sum.is_none().then_some((amount, "amount")), date.is_err().then_some((day, "day"))];
            Err(wrong.into_iter().flatten().map(|(name, why)| (name.to_owned(), why)).collect())
        }
    }
}

fn go_on<T>(visit: Visit, id: OrderId, what: &str, done: &Done<T>) -> Result<Response, Problem> {
    visit.go_on(&format!("{}?booked={what}", path_of(id)), Some((id.group(), done.index)), None)
}
