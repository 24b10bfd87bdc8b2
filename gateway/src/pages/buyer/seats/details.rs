//! Additional template data for seat selection: accessible seats, limits and suggested seats.

use super::preferences::{self, OfferRequest};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::showtime_context::ShowtimeContext;
use crate::pages::shared::tour::Allowance;
use crate::pages::shared::view_models::{items_at, seat_kinds, total};
use crate::services::{AppState, SeatOfferReason, SeatPreferences, quantity};
use vestibule_engine::{Places, SeatId};
use vestibule_web::Page;
use vestibule_web::views::{OfferReason, SeatDetails, SeatOffer, Seats};

/// Builds the seat details of a showtime page. The checkout needs only the seat kinds.
pub(in crate::pages) async fn details(
    app: &AppState,
    context: &ShowtimeContext,
    page: &Page,
    query: &Query,
) -> Result<SeatDetails, Problem> {
    let layout = &context.showtime.layout;
    let sale = &context.status.view.sale;
    let mut details = SeatDetails::default();
    let held = context.current_hold();
    details.kinds = seat_kinds(layout, held.iter().flat_map(|hold| hold.places.seats.iter().copied()));
    let Page::Seats(view) = page else { return Ok(details) };

    let is_listed = |seat: &SeatId| {
        let section = layout.index.row_of(*seat).and_then(|row| layout.map.sections.get(row.section as usize));
        section.zip(view.open.as_ref()).is_some_and(|(section, open)| section.name == open.name)
    };
    details.kinds.extend(seat_kinds(layout, layout.accessible.iter().copied().filter(is_listed)));
    for seat in context.channel_seats.iter().copied().filter(is_listed) {
        details.by_code.extend(layout.index.label(seat).map(|label| (label.to_owned(), true)));
    }
    details.has_spaces = !layout.accessible.is_empty();
    details.hold_seconds = sale.hold_ttl.0 / 1_000;
    let allowance = Allowance::of_date(&context.status, &context.standing);
    details.person_max = allowance.max;
    details.limit_spans_dates = allowance.spans_dates;
    details.bought = allowance.taken.saturating_sub(held.map_or(0, |hold| quantity(&hold.places)));
    let best = &view.best;
    let named = |name: &String| Some(name.clone()).filter(|name| !name.is_empty());
    details.wishes = preferences::to_query_string(&SeatPreferences {
        quantity: best.quantity,
        section: named(&best.section),
        category: named(&best.category),
        wheelchair: best.accessible,
    });
    if let Some(asked) = OfferRequest::of(query) {
        let (offer, seats) = offer(app, context, view, asked, query).await?;
        details.kinds.extend(seat_kinds(layout, seats.into_iter()));
        details.offer = Some(offer);
    }
    Ok(details)
}

/// Finds seats to suggest. Returns the offer's view and its seats.
async fn offer(
    app: &AppState,
    context: &ShowtimeContext,
    view: &Seats,
    asked: OfferRequest,
    query: &Query,
) -> Result<(SeatOffer, Vec<SeatId>), Problem> {
    let showtime = &context.showtime;
    let held = context.current_hold();
    let mine = held.map(|hold| &*hold.places.seats).unwrap_or_default();
    let count = |seats: &[SeatId]| u32::try_from(seats.len()).unwrap_or(u32::MAX);
    let in_basket = held.map_or(0, |hold| quantity(&hold.places));
    let wishes = (asked == OfferRequest::Preferences || mine.is_empty()).then(|| {
        let wishes = preferences::from_query(query);
        SeatPreferences { quantity: wishes.quantity.max(1), ..wishes }
    });
    let wanted = wishes.as_ref().map_or(count(mine) + 1, |wishes| wishes.quantity);
    if wanted.saturating_add(in_basket - count(mine)) > view.max_seats {
        return Ok((SeatOffer::new(OfferReason::Limit, wanted), Vec::new()));
    }
    let found = app.checkout.offer_seats(showtime.id(), context.channel.as_ref(), held, wishes).await?;
    let reason = match found.reason {
        SeatOfferReason::ExactMatch => OfferReason::AsWished,
        SeatOfferReason::NextBest => OfferReason::NextBest,
        SeatOfferReason::Split => OfferReason::Split,
        SeatOfferReason::Elsewhere => OfferReason::Elsewhere,
        SeatOfferReason::OutsideChannel => OfferReason::BeyondCode,
        SeatOfferReason::MoveTogether => OfferReason::MoveTogether,
        SeatOfferReason::Nearest => OfferReason::Nearest,
        SeatOfferReason::TooFew => OfferReason::TooFew,
        SeatOfferReason::NoWheelchairSpace => OfferReason::NoSpace,
        SeatOfferReason::NoOthers => OfferReason::NoOthers,
    };
    let mut offer = SeatOffer::new(reason, wanted);
    let seats = found.seats;
    let places = Places { seats: seats.iter().copied().collect(), areas: Vec::new() };
    offer.items = items_at(&context.status.sale.prices, &places, held.map(|hold| hold.hold), showtime);
    offer.total = total(&offer.items);
    offer.can_swap = !mine.is_empty() && reason != OfferReason::Nearest;
    offer.can_add = reason != OfferReason::MoveTogether
        && seats.iter().all(|seat| !mine.contains(seat))
        && in_basket.saturating_add(count(&seats)) <= view.max_seats;
    Ok((offer, seats))
}
