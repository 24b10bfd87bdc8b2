//! The seats that the page suggests after a search.

use super::preferences::{self, OfferRequest};
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::showtime_context::ShowtimeContext;
use crate::pages::shared::view_models::{items_at, total};
use crate::services::{AppState, SeatOfferReason, SeatPreferences, quantity};
use vestibule_engine::{Places, SeatId};
use vestibule_web::views::{OfferReason, SeatOffer};

/// Finds seats to suggest.
pub(super) async fn offer(
    app: &AppState,
    context: &ShowtimeContext<'_>,
    max_seats: u32,
    asked: OfferRequest,
    query: &Query,
) -> Result<SeatOffer, Problem> {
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
    if wanted.saturating_add(in_basket - count(mine)) > max_seats {
        return Ok(SeatOffer::new(OfferReason::Limit, wanted));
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
        && in_basket.saturating_add(count(&seats)) <= max_seats;
    Ok(offer)
}
