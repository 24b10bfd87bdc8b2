//! The dates and rounds of a tour, as buyers see them. `tour.js` shows later changes to the dates.

use super::view_models::{moment, money};
use crate::cache::Status;
use crate::services::BuyerState;
use serde::Serialize;
use vestibule_engine::{QueueState, RoundStatus, SaleAudience, Timestamp, TourStatus};
use vestibule_web::views::{Moment, Money, SerialisedView};

#[derive(Serialize)]
struct TourView<'a> {
    tour: String,
    /// Whether the page is that of a round, and not of a date.
    is_round: bool,
    limit: Option<u32>,
    dates: Vec<DateRow<'a>>,
    /// Whether no date has a place that is free or could become free.
    is_sold_out: bool,
    rounds: Vec<RoundRow<'a>>,
    /// For a closed round, the one in which the sale goes on.
    next_round: Option<String>,
}

#[derive(Serialize)]
struct DateRow<'a> {
    showtime: String,
    starts_at: Moment,
    venue: &'a str,
    city: &'a str,
    prices: Option<[Money; 2]>,
    available: u32,
    is_sold_out: bool,
    offers_waitlist: bool,
}

#[derive(Serialize)]
struct RoundRow<'a> {
    round: String,
    name: &'a str,
    state: &'static str,
    opens_at: Option<Moment>,
    needs_code: bool,
    is_ballot: bool,
    /// Whether the page shows this round's queue.
    is_shown: bool,
}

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

/// `None` unless the status is that of a tour's round or date.
pub(crate) fn tour_view(status: &Status) -> Option<SerialisedView> {
    status.tour_view.get_or_init(|| build_tour_view(status)).clone()
}

fn build_tour_view(status: &Status) -> Option<SerialisedView> {
    let tour = status.tour()?;
    let are_waitlists_open = !tour.rounds.iter().any(is_ahead);
    let dates = status.tour_dates().map(|(date, left)| {
        let is_sold_out = left.available == 0 && left.held == 0;
        DateRow {
            showtime: date.showtime.to_string(),
            starts_at: moment(date.starts_at, date.venue.time_zone.as_deref()),
            venue: &date.venue.name,
            city: &date.venue.city,
            prices: left.prices.map(|range| range.map(money)),
            available: left.available,
            is_sold_out,
            offers_waitlist: is_sold_out && left.has_waitlist && are_waitlists_open,
        }
    });
    let dates: Vec<_> = dates.collect();
    let rounds = live_rounds(tour).into_iter().map(|round| RoundRow {
        round: round.round.to_string(),
        name: &round.name,
        state: round.state.as_str(),
        opens_at: round.opens_at.map(|at| moment(at, tour_zone(status))),
        needs_code: round.gate.admits == SaleAudience::Invited,
        is_ballot: round.ballot.is_some(),
        is_shown: round.round == status.queue(),
    });
    Some(SerialisedView::part(&TourView {
        tour: tour.tour.to_string(),
        is_round: status.view.showtime.is_round(),
        limit: tour.limit.seats_max,
        is_sold_out: !dates.is_empty() && dates.iter().all(|date| date.is_sold_out),
        dates,
        rounds: rounds.collect(),
        next_round: status.is_past_round().then(|| tour.current_round.to_string()),
    }))
}

/// A limit per person, and how much of it a buyer has used with holds and orders.
#[derive(Debug, Clone, Copy, Serialize)]
pub(crate) struct Allowance {
    pub(crate) max: u32,
    pub(crate) taken: u32,
    /// Whether this is the limit for all dates of a tour.
    pub(crate) spans_dates: bool,
}

impl Allowance {
    pub(crate) fn of_tour(status: &Status, buyer: &BuyerState) -> Option<Self> {
        let tour = status.tour()?;
        Some(Self { max: tour.limit.seats_max?, taken: buyer.taken_in_tour, spans_dates: tour.dates.len() > 1 })
    }

    /// The limit of a date or of its tour, whichever leaves the buyer less.
    pub(crate) fn of_date(status: &Status, buyer: &BuyerState) -> Self {
        let own = Self { max: status.view.sale.seats_per_buyer_max, taken: buyer.taken, spans_dates: false };
        Self::of_tour(status, buyer).filter(|tour| tour.left() <= own.left()).unwrap_or(own)
    }

    pub(crate) const fn left(self) -> u32 {
        self.max.saturating_sub(self.taken)
    }
}
