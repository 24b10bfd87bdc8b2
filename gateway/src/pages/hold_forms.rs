//! The forms that make and change a hold.
//!
//! The search, the wheelchair switch, an offer and the list are one form. Its buttons say in `do` what is meant.

use super::form::Form;
use super::showtime_context::{path_of, pay_path_of};
use super::seats::preferences::{self, Asked};
use super::showtime::{Refused, again};
use super::visit::{Confirmation, Visit, patiently};
use crate::services::{Desk, Found, HeldHere, SeatRequest, Shopper, best_of};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{HoldId, ShowtimeId};

/// `POST /showtimes/{id}/hold`
pub(super) async fn hold(
    Id(id): Id<ShowtimeId>,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let caller = visit.sender(&form).await?;
    choose(id, caller, visit, &query, &form).await
}

/// `POST /holds/{hold}/change`: adds seats or places to a hold, swaps or removes some.
pub(super) async fn change(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let showtime = visit.showtime_of(id).await?;
    let Some(back) = unwanted(&form) else { return choose(showtime, caller, visit, &Query::default(), &form).await };
    match give_back(&desk, caller, id, back, &form).await {
        Ok((index, confirmation)) => {
            visit.go_on(&preferences::path_after(showtime, &form, None), Some((id.group(), index)), confirmation)
        }
        Err(problem) => again(showtime, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// Puts into the basket what a form asks for, or leads to an offer.
async fn choose(id: ShowtimeId, caller: Caller, visit: Visit, query: &Query, form: &Form) -> Result<Response, Problem> {
    let desk = visit.desk.clone();
    let channel = desk.channel_kept(id, visit.code_for(id)).await?;
    let shopper = Shopper { caller, showtime: id, channel: channel.as_ref(), key: &form.key };
    match patiently(|| fill_basket(&desk, shopper, form)).await {
        Ok(Found::Held(index)) => visit.go_on(&preferences::path_after(id, form, None), Some((id.group(), index)), None),
        Ok(Found::ToOffer) => {
            let asked = if form.text("do") == "beside" { Asked::OneMore } else { Asked::Wishes };
            visit.go_on(&preferences::path_after(id, form, Some(asked)), None, None)
        }
        Err(problem) => again(id, visit, query, Refused { problem, form }).await,
    }
}

async fn fill_basket(desk: &Desk, shopper: Shopper<'_>, form: &Form) -> Result<Found, Problem> {
    let nothing = || Problem::new(Code::NothingChosen, "no seats were chosen").with("field", "quantity");
    let wished = || Some(preferences::of_form(form)).filter(|wishes| wishes.quantity > 0).ok_or_else(nothing);
    let named = |labels: Vec<String>| if labels.is_empty() { Err(nothing()) } else { Ok(labels) };
    let accessible = !form.text("accessible").is_empty();
    let ticked = [form.all("seats"), form.all("add")].concat();
    let wanted = match form.text("do") {
        "find" => return Ok(desk.find_seats(shopper, &wished()?).await?),
        "beside" => return Ok(desk.add_beside(shopper, form.parsed("held").ok_or_else(nothing)?).await?),
        "swap" => return Ok(Found::Held(desk.swap_seats(shopper, &named(form.all("offered"))?, accessible).await?)),
        "accept" => SeatRequest::Seats { labels: named(form.all("offered"))?, accessible },
        action if action == "keep" || !ticked.is_empty() => SeatRequest::Seats { labels: named(ticked)?, accessible },
        _ if form.text("area").is_empty() => SeatRequest::Best(best_of(&wished()?)),
        _ => SeatRequest::Area { area: form.text("area").to_owned(), quantity: wished()?.quantity },
    };
    let Shopper { caller, showtime, channel, key } = shopper;
    Ok(Found::Held(desk.put_in_basket(caller, showtime, wanted, channel.cloned(), key).await?))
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
    patiently(|| desk.change_hold(caller, id, None, Some(back.clone()), &form.key)).await.map(|done| (done.index, None))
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
        Ok(done) => {
            let path = preferences::path_after(showtime, &form, None);
            visit.go_on(&path, Some((id.group(), done.index)), Some(Confirmation::Released))
        }
        Err(problem) => again(showtime, visit, &Query::default(), Refused { problem, form: &form }).await,
    }
}

/// `GET` of the address of a form about a hold: the page of its showtime.
pub(super) async fn back(Id(id): Id<HoldId>, visit: Visit) -> Result<Response, Problem> {
    let showtime = visit.showtime_of(id).await?;
    visit.go_on(&path_of(showtime), None, None)
}
