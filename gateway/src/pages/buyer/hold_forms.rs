//! Form handlers that create and change a hold.
//!
//! The seat search, the wheelchair option, a suggested alternative and the seat list share one form. Each button
//! submits its action in the `do` field.

use super::seats::preferences::{self, OfferRequest};
use super::seats::prices;
use super::showtime::{FormRefusal, render_form_error};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::{path_of, pay_path_of};
use crate::pages::shared::visit::{Confirmation, Visit};
use crate::services::{AppState, BasketRequest, HoldWithShowtime, SeatRequest, SeatSearchOutcome, to_best_seats};
use crate::tokens::Caller;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_engine::{HoldId, ShowtimeId};

/// `POST /showtimes/{id}/hold`
pub(crate) async fn hold(
    Id(id): Id<ShowtimeId>,
    mut visit: Visit,
    query: Query,
    form: Form,
) -> Result<Response, Problem> {
    let caller = visit.caller_or_new_guest(&form).await?;
    choose_seats(id, caller, visit, &query, &form).await
}

/// `POST /holds/{hold}/change`: adds, swaps or removes seats or standing places.
pub(crate) async fn change(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let showtime = visit.showtime_of(id).await?;
    let Some(back) = parse_removal(&form) else {
        return choose_seats(showtime, caller, visit, &Query::default(), &form).await;
    };
    match remove_from_hold(&app, caller, id, back, &form).await {
        Ok((index, confirmation)) => {
            visit.redirect(&preferences::path_after(showtime, &form, None), Some((id.group(), index)), confirmation)
        }
        Err(problem) => {
            render_form_error(showtime, visit, &Query::default(), FormRefusal { problem, form: &form }).await
        }
    }
}

/// Adds the requested seats to the basket, or redirects to a suggested alternative.
async fn choose_seats(
    id: ShowtimeId,
    caller: Caller,
    visit: Visit,
    query: &Query,
    form: &Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let channel = app.inventory.channel_from_cookie(id, visit.code_for(id)).await?;
    let shopper = BasketRequest { caller, showtime: id, channel: channel.as_ref(), key: &form.key };
    match with_retry(|| fill_basket(&app, shopper, form)).await {
        Ok(SeatSearchOutcome::Held(index)) => {
            let mut path = preferences::path_after(id, form, None);
            if prices::have_changed(&app, id, form).await {
                let separator = if path.contains('?') { '&' } else { '?' };
                path = format!("{path}{separator}{}=1", prices::CHANGED_PARAM);
            }
            visit.redirect(&path, Some((id.group(), index)), None)
        }
        Ok(SeatSearchOutcome::NeedsOffer) => {
            let asked = if form.text("do") == "beside" { OfferRequest::OneMore } else { OfferRequest::Preferences };
            visit.redirect(&preferences::path_after(id, form, Some(asked)), None, None)
        }
        Err(problem) => render_form_error(id, visit, query, FormRefusal { problem, form }).await,
    }
}

async fn fill_basket(app: &AppState, shopper: BasketRequest<'_>, form: &Form) -> Result<SeatSearchOutcome, Problem> {
    let nothing = || Problem::new(Code::NothingChosen, "no seats were chosen").with("field", "quantity");
    let wished = || Some(preferences::from_form(form)).filter(|wishes| wishes.quantity > 0).ok_or_else(nothing);
    let named = |labels: Vec<String>| if labels.is_empty() { Err(nothing()) } else { Ok(labels) };
    let accessible = !form.text("accessible").is_empty();
    let ticked = [form.all("seats"), form.all("add")].concat();
    let wanted = match form.text("do") {
        "find" => return Ok(app.checkout.find_and_hold_seats(shopper, &wished()?).await?),
        // Enter in a field does not say which button was meant, so it holds only seats that the buyer has ticked.
        "enter" if ticked.is_empty() => return Ok(SeatSearchOutcome::NeedsOffer),
        "beside" => {
            return Ok(app.checkout.add_adjacent_seat(shopper, form.parsed("held").ok_or_else(nothing)?).await?);
        }
        "swap" => {
            return Ok(SeatSearchOutcome::Held(
                app.checkout.replace_basket_seats(shopper, &named(form.all("offered"))?, accessible).await?,
            ));
        }
        "accept" => SeatRequest::Seats { labels: named(form.all("offered"))?, accessible },
        action if action == "keep" || !ticked.is_empty() => SeatRequest::Seats { labels: named(ticked)?, accessible },
        _ if form.text("area").is_empty() => SeatRequest::Best(to_best_seats(&wished()?)),
        _ => SeatRequest::Area { area: form.text("area").to_owned(), quantity: wished()?.quantity },
    };
    let BasketRequest { caller, showtime, channel, key } = shopper;
    Ok(SeatSearchOutcome::Held(app.checkout.add_to_basket(caller, showtime, wanted, channel.cloned(), key).await?))
}

/// Parses the items to remove: the named seats, or one standing place in an area.
fn parse_removal(form: &Form) -> Option<SeatRequest> {
    let labels = form.all("remove");
    let area = form.text("remove-place");
    if !labels.is_empty() {
        return Some(SeatRequest::Seats { labels, accessible: false });
    }
    (!area.is_empty()).then(|| SeatRequest::Area { area: area.to_owned(), quantity: 1 })
}

/// Removes a part of a hold, or releases the hold if nothing else is left in it.
async fn remove_from_hold(
    app: &AppState,
    caller: Caller,
    id: HoldId,
    back: SeatRequest,
    form: &Form,
) -> Result<(u64, Option<Confirmation>), Problem> {
    let is_all = match with_retry(|| app.checkout.get_hold(caller, id)).await {
        Ok(HoldWithShowtime { hold, showtime }) => match &back {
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
        // An earlier submission of this form may have released the hold. Releasing again with the same idempotency key
        // replays that response.
        Err(problem) => problem.code() == Code::HoldGone,
    };
    if is_all {
        let released = with_retry(|| app.checkout.release_hold(caller, id, &form.key)).await;
        return released.map(|written| (written.index, Some(Confirmation::Released)));
    }
    with_retry(|| app.checkout.change_hold(caller, id, None, Some(back.clone()), &form.key))
        .await
        .map(|written| (written.index, None))
}

/// `POST /holds/{hold}/extend`
pub(crate) async fn extend(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let showtime = visit.showtime_of(id).await?;
    match with_retry(|| app.checkout.extend_hold(caller, id, &form.key)).await {
        Ok(written) => {
            // Return to the page from which the form was submitted.
            let path = if form.text("pay").is_empty() { path_of(showtime) } else { pay_path_of(showtime) };
            visit.redirect(&path, Some((id.group(), written.index)), Some(Confirmation::Extended))
        }
        Err(problem) => {
            render_form_error(showtime, visit, &Query::default(), FormRefusal { problem, form: &form }).await
        }
    }
}

/// `POST /holds/{hold}/release`
pub(crate) async fn release(Id(id): Id<HoldId>, visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let showtime = visit.showtime_of(id).await?;
    match with_retry(|| app.checkout.release_hold(caller, id, &form.key)).await {
        Ok(written) => {
            let path = preferences::path_after(showtime, &form, None);
            visit.redirect(&path, Some((id.group(), written.index)), Some(Confirmation::Released))
        }
        Err(problem) => {
            render_form_error(showtime, visit, &Query::default(), FormRefusal { problem, form: &form }).await
        }
    }
}

/// Redirects a `GET` of a hold form's URL to the showtime page.
pub(crate) async fn redirect_to_showtime(Id(id): Id<HoldId>, visit: Visit) -> Result<Response, Problem> {
    let showtime = visit.showtime_of(id).await?;
    visit.redirect(&path_of(showtime), None, None)
}
