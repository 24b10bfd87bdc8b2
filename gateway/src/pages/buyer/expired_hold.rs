//! The checkout page after its hold has ended. The buyer keeps the entered values and can hold the same seats again.
//!
//! The cluster does not keep the contents of an ended hold, so the checkout form carries the seats and the expiry time.

use super::checkout::{blank_form, payment_terms};
use super::ticket_choices::{PricedChoices, PricedFor, price_choices};
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::pass_terms::terms_of_sale;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::showtime_context::{ShowtimeContext, path_of};
use crate::pages::shared::view_models::{items_at, money, total};
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, SeatRequest, seat_ids};
use futures::FutureExt;
use vestibule_api::Code;
use vestibule_api::since::Since;
use vestibule_engine::{AreaId, HoldId, Places, SeatId, SeatState, ShowtimeId, Timestamp};
use vestibule_web::views::{Checkout, Hold, Loss, Retake};

/// Maximum number of areas in a form.
const AREAS_MAX: usize = 32;

/// Builds the page and reports whether its seats can be held again. `None` if the form names no existing seats.
pub(super) async fn view(visit: &Visit, context: &ShowtimeContext<'_>, form: &Form) -> Option<(Checkout, Retake)> {
    let layout = &context.showtime.layout;
    let seats = seat_ids(&form.all("seats"), layout).ok()?;
    let areas = areas(form).map(|(name, quantity)| Some((layout.map.area_id(name)?, quantity)));
    let places = Places { seats: seats.into_iter().collect(), areas: areas.collect::<Option<_>>()? };
    let items = items_at(&context.status.sale.prices, &places, None, &context.showtime);
    let listed = total(&items)?;
    let PricedChoices { choices, quote } =
        price_choices(visit, &context.showtime, &places, PricedFor::Renewal(form), None)
            .boxed()
            .await
            .unwrap_or_default();
    let (priced, quoted) = quote.unzip();
    let total = quoted.map_or(listed, money);
    // The form keeps all its fields, because its next submission replaces the saved values.
    let terms = payment_terms(&visit.app, &context.showtime, context.cached_event.as_deref()).boxed().await;
    let mut pay = blank_form(visit);
    pay.cards = terms.cards;
    pay.is_consent_ticked = visit.saved_buyer.as_ref().is_some_and(|it| it.consent == Some(context.showtime.id()));
    let retake = if context.is_sold_out() {
        Retake::Taken
    } else if !context.can_choose_seats() {
        Retake::Outside
    } else if is_any_taken(&visit.app, context, &places).await {
        Retake::Taken
    } else {
        Retake::Free
    };
    let hold = form.parsed::<HoldId>("hold")?.to_string();
    let checkout = Checkout {
        show: context.show.clone(),
        hold: Hold { hold, items, total, left: 0, extend_seconds: None },
        pay,
        payment_options: Some(terms.options),
        choices,
        priced,
        seats_href: path_of(context.showtime.id()),
        pass_terms: terms_of_sale(&context.status),
        until: form.parsed("until").unwrap_or_default(),
        link_code: visit.offer_code.clone(),
        ..Checkout::default()
    };
    Some((checkout, retake))
}

/// Why the hold of this form has ended.
pub(super) fn end_reason(form: &Form, now: Timestamp) -> Option<Loss> {
    form.parsed("until").map(|until| if Timestamp(until) <= now { Loss::Time } else { Loss::Removed })
}

/// Holds the seats named in the form. Returns the log index of the change.
pub(super) async fn hold_again(visit: &Visit, id: ShowtimeId, form: &Form) -> Result<u64, Problem> {
    let app = visit.app.clone();
    let caller = visit.require_caller()?;
    let channel = app.inventory.channel_from_cookie(id, visit.code_for(id)).await?;
    let labels = form.all("seats");
    // A buyer who held a wheelchair space has already confirmed that they need it.
    let seats = (!labels.is_empty()).then_some(SeatRequest::Seats { labels, accessible: true });
    let areas = areas(form).map(|(area, quantity)| SeatRequest::Area { area: area.to_owned(), quantity });
    let wanted: Vec<_> = seats.into_iter().chain(areas).collect();
    let mut index = None;
    for (step, wanted) in wanted.into_iter().enumerate() {
        let key = form.key.step(&step.to_string());
        index =
            Some(with_retry(|| app.checkout.add_to_basket(caller, id, wanted.clone(), channel.clone(), &key)).await?);
    }
    index.ok_or_else(|| Problem::new(Code::NothingChosen, "no seats were chosen"))
}

/// The areas that the form names, each with its number of places.
fn areas(form: &Form) -> impl Iterator<Item = (&str, u32)> {
    form.fields_with_prefix("area-").filter_map(|(name, quantity)| Some((name, quantity.parse().ok()?))).take(AREAS_MAX)
}

/// Whether the cache shows any of these seats or standing places as unavailable.
async fn is_any_taken(app: &AppState, context: &ShowtimeContext<'_>, places: &Places) -> bool {
    let Ok(showtime) = app.ctx.cache.seats(context.showtime.id()).await else { return false };
    showtime.wait_for_feed(Some(Since::new(context.status.history, context.status.view.sequence))).await;
    let Some(now) = showtime.seats_view() else { return false };
    let is_free = |seat: &SeatId| {
        now.states.get(seat.0 as usize) == Some(&(SeatState::Available as u8)) || context.channel_seats.contains(seat)
    };
    let has_room = |&(area, quantity): &(AreaId, u32)| {
        now.areas.get(usize::from(area.0)).is_some_and(|counts| counts.available() >= quantity)
    };
    !(places.seats.iter().all(is_free) && places.areas.iter().all(has_room))
}
