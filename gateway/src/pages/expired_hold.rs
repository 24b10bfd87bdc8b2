//! A checkout whose seats are no longer held. The buyer stays on it, with all that was typed, and can take them again.
//!
//! The cluster forgets what a hold had. So the form of the checkout names its seats, and says when it was to end.

use super::checkout::blank_form;
use super::form::Form;
use super::showtime_context::{Scene, path_of};
use super::view_models::{items, total};
use super::visit::{Visit, patiently};
use crate::services::{Desk, SeatRequest, seat_ids};
use crate::http::problem::Problem;
use vestibule_api::Code;
use vestibule_api::since::Since;
use vestibule_engine::{AreaId, HoldId, Places, SeatId, SeatState, ShowtimeId, Timestamp};
use vestibule_web::views::{Checkout, Hold, Loss, Retake};

/// The most areas that a form may name.
const AREAS_MAX: usize = 32;

/// The page, and whether its seats can be taken again. `None` if the form names none that exist.
pub(super) async fn view(visit: &Visit, scene: &Scene, form: &Form) -> Option<(Checkout, Retake)> {
    let layout = &scene.showtime.layout;
    let seats = seat_ids(&form.all("seats"), layout).ok()?;
    let areas = areas(form).map(|(name, quantity)| Some((layout.map.area_id(name)?, quantity)));
    let places = Places { seats: seats.into_iter().collect(), areas: areas.collect::<Option<_>>()? };
    let items = items(&places, None, &scene.showtime);
    let total = total(&items)?;
    let retake = if scene.is_sold_out() {
        Retake::Taken
    } else if !scene.is_inside() {
        Retake::Outside
    } else if is_any_taken(&visit.desk, scene, &places).await {
        Retake::Taken
    } else {
        Retake::Free
    };
    let hold = form.parsed::<HoldId>("hold")?.to_string();
    let checkout = Checkout {
        show: scene.show.clone(),
        hold: Hold { hold, items, total, left: 0, extend_seconds: None },
        pay: blank_form(visit),
        seats_href: path_of(scene.showtime.id()),
    };
    Some((checkout, retake))
}

/// Why the hold of this form has ended.
pub(super) fn loss(form: &Form, now: Timestamp) -> Option<Loss> {
    form.parsed("until").map(|until| if Timestamp(until) <= now { Loss::Time } else { Loss::Removed })
}

/// Holds the seats that the form names. Gives the log index of the change.
pub(super) async fn retake(visit: &Visit, id: ShowtimeId, form: &Form) -> Result<u64, Problem> {
    let (desk, caller) = (visit.desk.clone(), visit.known()?);
    let channel = desk.channel_kept(id, visit.code_for(id)).await?;
    let labels = form.all("seats");
    // Whoever had a wheelchair space has confirmed the need before.
    let seats = (!labels.is_empty()).then_some(SeatRequest::Seats { labels, accessible: true });
    let areas = areas(form).map(|(area, quantity)| SeatRequest::Area { area: area.to_owned(), quantity });
    let wanted: Vec<_> = seats.into_iter().chain(areas).collect();
    let mut index = None;
    for (step, wanted) in wanted.into_iter().enumerate() {
        let key = form.key.step(&step.to_string());
        index = Some(patiently(|| desk.put_in_basket(caller, id, wanted.clone(), channel.clone(), &key)).await?);
    }
    index.ok_or_else(|| Problem::new(Code::NothingChosen, "no seats were chosen"))
}

/// The areas that the form names, each with its number of places.
fn areas(form: &Form) -> impl Iterator<Item = (&str, u32)> {
    form.beginning("area-").filter_map(|(name, quantity)| Some((name, quantity.parse().ok()?))).take(AREAS_MAX)
}

/// Whether somebody else is known to have one of them.
async fn is_any_taken(desk: &Desk, scene: &Scene, places: &Places) -> bool {
    let Ok(showtime) = desk.mirror.seats(scene.showtime.id()).await else { return false };
    showtime.caught_up(Some(Since::new(scene.status.history, scene.status.view.sequence))).await;
    let Some(now) = showtime.seats_view() else { return false };
    let is_free = |seat: &SeatId| {
        now.states.get(seat.0 as usize) == Some(&(SeatState::Available as u8)) || scene.opened.contains(seat)
    };
    let has_room = |&(area, quantity): &(AreaId, u32)| {
        now.areas.get(usize::from(area.0)).is_some_and(|counts| counts.available() >= quantity)
    };
    !(places.seats.iter().all(is_free) && places.areas.iter().all(has_room))
}
