//! The forms that make and change a hold.

use super::form::Form;
use super::scene::{path_of, pay_path_of};
use super::showtime::{Refused, again};
use super::visit::{Confirmation, Visit, patiently};
use crate::desk::{Desk, Done, HeldHere, SeatRequest};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{BestSeats, HoldId, ShowtimeId};

/// `POST /showtimes/{id}/hold`
pub(super) async fn hold(
    Id(id): Id<ShowtimeId>,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let caller = visit.sender(&form).await?;
    let desk = visit.desk.clone();
    let channel = desk.channel_kept(id, visit.code_for(id)).await?;
    let held = match wanted(&form, "seats") {
        Ok(wanted) => patiently(|| desk.put_in_basket(caller, id, wanted.clone(), channel.clone(), &form.key)).await,
        Err(problem) => Err(problem),
    };
    match held {
        Ok(index) => visit.go_on(&path_of(id), Some((id.group(), index)), None),
        Err(problem) => again(id, visit, &query, Refused { problem, form: &form }).await,
    }
}

/// `POST /holds/{hold}/change`: adds seats or places to a hold, or removes some.
pub(super) async fn change(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let showtime = visit.showtime_of(id).await?;
    let changed = match (unwanted(&form), wanted(&form, "add")) {
        (Some(back), _) => give_back(&desk, caller, id, back, &form).await,
        (None, Ok(more)) => {
            patiently(|| desk.change_hold(caller, id, Some(more.clone()), None, &form.key)).await.map(seen)
        }
        (None, Err(problem)) => Err(problem),
    };
    match changed {
        Ok((index, confirmation)) => visit.go_on(&path_of(showtime), Some((id.group(), index)), confirmation),
        Err(problem) => again(showtime, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// What a form removes: the seats that it names, or one place of an area.
fn unwanted(form: &Form) -> Option<SeatRequest> {
    let labels = form.all("remove");
    let area = form.text("remove-place");
    if !labels.is_empty() {
        return Some(SeatRequest::Seats { labels, accessible: false });
    }
    (!area.is_empty()).then(|| SeatRequest::Area { area: area.to_owned(), quantity: 1 })
}

/// Removes a part of a hold, or releases the hold if nothing else is left in it.
async fn give_back(
    desk: &Desk,
    caller: Caller,
    id: HoldId,
    back: SeatRequest,
    form: &Form,
) -> Result<(u64, Option<Confirmation>), Problem> {
    let is_all = match patiently(|| desk.see_hold(caller, id)).await {
        Ok(HeldHere { hold, showtime }) => match &back {
            SeatRequest::Seats { labels: back, .. } => {
                let is_back =
                    |seat| showtime.layout.index.label(seat).is_some_and(|label| back.iter().any(|b| b == label));
                hold.places.areas.is_empty() && hold.places.seats.iter().all(|&seat| is_back(seat))
            }
            SeatRequest::Area { area, .. } => match (&*hold.places.seats, &*hold.places.areas) {
                ([], [(id, 1)]) => {
                    showtime.layout.map.areas.get(usize::from(id.0)).is_some_and(|held| held.name == *area)
                }
                _ => false,
            },
            SeatRequest::Best(_) => false,
        },
        // This very form may have released it: the release under its key then gives the first answer.
        Err(problem) => problem.code() == Code::HoldGone,
    };
    if is_all {
        let released = patiently(|| desk.release_hold(caller, id, &form.key)).await;
        return released.map(|done| (done.index, Some(Confirmation::Released)));
    }
    patiently(|| desk.change_hold(caller, id, None, Some(back.clone()), &form.key)).await.map(seen)
}

fn seen(done: Done<HeldHere>) -> (u64, Option<Confirmation>) {
    (done.index, None)
}

/// What a form asks for: named seats, places of an area, or the best seats.
fn wanted(form: &Form, field: &str) -> Result<SeatRequest, Problem> {
    let labels = form.all(field);
    if !labels.is_empty() {
        return Ok(SeatRequest::Seats { labels, accessible: !form.text("accessible").is_empty() });
    }
    let wrong = || Problem::new(Code::NothingChosen, "no seats were chosen").with("field", "quantity");
    let quantity = form.parsed("quantity").filter(|quantity| *quantity > 0).ok_or_else(wrong)?;
    let text = |name| Some(form.text(name)).filter(|text| !text.is_empty()).map(str::to_owned);
    if let Some(area) = text("area") {
        return Ok(SeatRequest::Area { area, quantity });
    }
    Ok(SeatRequest::Best(BestSeats {
        quantity,
        category: text("category"),
        section: text("section"),
        accessible: text("accessible").is_some(),
        companion: false,
        together: true,
    }))
}

/// `POST /holds/{hold}/extend`
pub(super) async fn extend(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let showtime = visit.showtime_of(id).await?;
    match patiently(|| desk.extend_hold(caller, id, &form.key)).await {
        Ok(done) => {
            // Back to the page with the button.
            let path = if form.text("pay").is_empty() { path_of(showtime) } else { pay_path_of(showtime) };
            visit.go_on(&path, Some((id.group(), done.index)), Some(Confirmation::Extended))
        }
        Err(problem) => again(showtime, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// `POST /holds/{hold}/release`
pub(super) async fn release(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let showtime = visit.showtime_of(id).await?;
    match patiently(|| desk.release_hold(caller, id, &form.key)).await {
        Ok(done) => visit.go_on(&path_of(showtime), Some((id.group(), done.index)), Some(Confirmation::Released)),
        Err(problem) => again(showtime, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// `GET` of the address of a form about a hold: the page of its showtime.
pub(super) async fn back(Id(id): Id<HoldId>, visit: Visit) -> Result<Response, Problem> {
    let showtime = visit.showtime_of(id).await?;
    visit.go_on(&path_of(showtime), None, None)
}
