//! The dates and rounds of a tour, as buyers see them. `tour.js` shows later changes to the dates.

use super::view_models::{moment, money};
use crate::cache::Status;
use crate::services::BuyerState;
use vestibule_api::words;
use vestibule_engine::{QueueState, RoundStatus, SaleAudience, Shortage, Supply, Timestamp, TourStatus};
use vestibule_web::views::{Allowance, Preserialised, TourDate, TourRound, TourView};

/// The time zone in which the times of a tour's rounds are shown: that of its first date.
pub(crate) fn tour_zone(status: &Status) -> Option<&str> {
    status.tour_listing()?.dates.first()?.venue.time_zone.as_deref()
}

pub(crate) fn is_ahead(round: &RoundStatus) -> bool {
    matches!(round.state, QueueState::Scheduled | QueueState::Prequeue)
}

/// The rounds that have not closed, in the order in which they open.
pub(crate) fn live_rounds(tour: &TourStatus) -> Vec<&RoundStatus> {
    let mut rounds: Vec<_> = tour.rounds.iter().filter(|round| round.state != QueueState::Closed).collect();
    rounds.sort_by_key(|round| (is_ahead(round), round.opens_at.unwrap_or(Timestamp(u64::MAX))));
    rounds
}

/// The round that opens after the one whose queue the status shows.
pub(crate) fn later_round(status: &Status) -> Option<&RoundStatus> {
    let rounds = live_rounds(status.tour()?);
    let shown = rounds.iter().position(|round| round.round == status.queue().showtime());
    rounds.into_iter().skip(shown.map_or(0, |index| index + 1)).find(|round| is_ahead(round))
}

/// The API's word for the reason why nothing is open, which scripts compare with the status.
pub(crate) fn shortage_word(supply: &Supply) -> Option<&'static str> {
    supply.shortage.map(|shortage| words::Shortage::from(shortage).as_str())
}

/// `None` unless the status is that of a tour's round or date.
pub(crate) fn tour_view(status: &Status) -> Option<Preserialised<TourView>> {
    status.tour_view.get_or_init(|| build_tour_view(status)).clone()
}

fn build_tour_view(status: &Status) -> Option<Preserialised<TourView>> {
    let tour = status.tour()?;
    let are_waitlists_open = !tour.rounds.iter().any(is_ahead);
    let dates = status.tour_dates().map(|(date, left)| {
        let is_sold_out = left.supply.is_sold_out();
        TourDate {
            showtime: date.showtime.to_string(),
            starts_at: moment(date.starts_at, date.venue.time_zone.as_deref()),
            venue: date.venue.name.clone(),
            city: date.venue.city.clone(),
            prices: left.prices.map(|range| range.map(money)),
            available: left.supply.open,
            shortage: shortage_word(&left.supply),
            is_sold_out,
            offers_waitlist: is_sold_out && left.has_waitlist && are_waitlists_open,
        }
    });
    let dates: Vec<_> = dates.collect();
    let supply = &status.sale.supply;
    let has_nothing_left = supply.is_sold_out() || supply.shortage == Some(Shortage::CapReached);
    let round_view = |round: &RoundStatus| TourRound {
        round: round.round.to_string(),
        name: round.name.clone(),
        state: round.state.as_str(),
        opens_at: round.opens_at.map(|at| moment(at, tour_zone(status))),
        needs_code: round.gate.admits == SaleAudience::Invited,
        is_ballot: round.ballot.is_some(),
        is_shown: round.round == status.queue().showtime(),
        is_gone: has_nothing_left && round.round == status.view.showtime && !is_ahead(round),
    };
    Some(Preserialised::new(TourView {
        tour: tour.tour.to_string(),
        is_round: status.view.showtime.is_round(),
        is_ballot: status.ballot().is_some(),
        has_review: tour.has_review,
        limit: tour.limit.seats_max,
        is_sold_out: !dates.is_empty() && dates.iter().all(|date| date.is_sold_out),
        dates,
        rounds: live_rounds(tour).into_iter().map(round_view).collect(),
        later_round: later_round(status).map(round_view),
        next_round: status.is_past_round().then(|| tour.current_round.to_string()),
    }))
}

pub(crate) fn tour_allowance(status: &Status, buyer: &BuyerState) -> Option<Allowance> {
    let tour = status.tour()?;
    Some(Allowance { max: tour.limit.seats_max?, taken: buyer.taken_in_tour, spans_dates: tour.dates.len() > 1 })
}

/// The limit of a date or of its tour, whichever leaves the buyer less.
pub(crate) fn date_allowance(status: &Status, buyer: &BuyerState) -> Allowance {
    let own = Allowance { max: status.view.sale.seats_per_buyer_max, taken: buyer.taken, spans_dates: false };
    tour_allowance(status, buyer).filter(|tour| tour.left() <= own.left()).unwrap_or(own)
}
