//! Conversions for [`bodies::tours`](crate::bodies::tours).

use crate::bodies::pass_terms::PassTermsBody;
use crate::bodies::tours::{BallotBody, EntrantGroupName, RoundCapBody, TourBody, TourDateBody, TourRoundBody};
use crate::time::Time;
use vestibule_engine::{BallotStatus, DateStatus, RoundCap, RoundStatus, TourDate, TourListing, TourStatus};

impl From<EntrantGroupName> for vestibule_engine::EntrantGroup {
    fn from(name: EntrantGroupName) -> Self {
        match name {
            EntrantGroupName::Everybody => Self::Everybody,
            EntrantGroupName::Waiting => Self::Waiting,
            EntrantGroupName::Invited => Self::Invited,
        }
    }
}

impl BallotBody {
    pub const fn new(ballot: BallotStatus, entries: u64) -> Self {
        let BallotStatus { turn, invited, unsent, undeliverable, purchases, .. } = ballot;
        Self { turn_seconds: turn.0 / 1_000, entries, invited, unsent, undeliverable, purchases }
    }
}

/// The dates that are on sale, earliest first, each with what the directory and the shard know about it.
pub fn dates_on_sale<'a>(
    tour: &'a TourStatus,
    listing: &'a TourListing,
) -> impl Iterator<Item = (&'a TourDate, &'a DateStatus)> {
    listing.dates.iter().filter_map(|date| {
        let index = tour.dates.binary_search_by_key(&date.showtime, |it| it.showtime).ok()?;
        Some((date, &tour.dates[index]))
    })
}

impl TourBody {
    pub fn new(tour: &TourStatus, listing: &TourListing) -> Self {
        Self {
            tour_id: tour.tour.into(),
            event_id: listing.event.into(),
            max_seats_per_buyer: tour.limit.seats_max,
            limit_by_address: tour.limit.counts_addresses,
            review: tour.has_review,
            current_round_id: tour.current_round.into(),
            rounds: tour.rounds.iter().map(TourRoundBody::from).collect(),
            dates: dates_on_sale(tour, listing).map(|(date, status)| TourDateBody::new(date, status)).collect(),
        }
    }
}

impl From<&RoundStatus> for TourRoundBody {
    fn from(round: &RoundStatus) -> Self {
        Self {
            round_id: round.round.into(),
            name: round.name.clone(),
            state: round.state.into(),
            entry: round.gate.clone().into(),
            prequeue_at: round.prequeue_at.map(Time::from),
            opens_at: round.opens_at.map(Time::from),
            ballot_turn_seconds: round.ballot.map(|ballot| ballot.turn.0 / 1_000),
            cap: round.cap.map(RoundCapBody::from),
            taken: round.taken,
        }
    }
}

impl From<RoundCap> for RoundCapBody {
    fn from(cap: RoundCap) -> Self {
        match cap {
            RoundCap::Tickets(tickets) => Self::Tickets(tickets),
            RoundCap::Percent(percent) => Self::Percent(percent),
        }
    }
}

impl From<RoundCapBody> for RoundCap {
    fn from(cap: RoundCapBody) -> Self {
        match cap {
            RoundCapBody::Tickets(tickets) => Self::Tickets(tickets),
            RoundCapBody::Percent(percent) => Self::Percent(percent),
        }
    }
}

impl TourDateBody {
    fn new(date: &TourDate, status: &DateStatus) -> Self {
        Self {
            showtime_id: date.showtime.into(),
            starts_at: Time::from(date.starts_at),
            time_zone: date.venue.time_zone.clone(),
            venue: date.venue.name.clone(),
            city: date.venue.city.clone(),
            available: u32::try_from(status.supply.open).unwrap_or(u32::MAX),
            held: u32::try_from(status.supply.held).unwrap_or(u32::MAX),
            shortage: status.supply.shortage.map(Into::into),
            min_price: status.prices.map(|[low, _]| low.into()),
            max_price: status.prices.map(|[_, high]| high.into()),
            waitlist: status.has_waitlist,
            pass_terms: PassTermsBody::if_restrictive(status.pass_rules),
        }
    }
}
