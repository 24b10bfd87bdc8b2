//! How a ballot follows the dates of its tour: when it ends, whether it takes entries, and which deadline its winners see.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::showtime::Showtime;
use crate::{Denial, Event, Sale, ShowtimeId, Timestamp, TourId};

impl Shard {
    /// Moves the end of each live ballot to the start of the last date, unless staff have chosen it. Call this after a
    /// change to a date's start, to its cancellation, or to a round's times.
    pub(in crate::shard) fn update_ballot_ends(&mut self, changed: ShowtimeId, events: &mut Events) {
        let Some(tour) = self.tour_of(changed) else { return };
        if !self.state.rules().ballots_follow_dates {
            return;
        }
        for id in self.live_ballots(tour) {
            let closes_at = self.showtimes[&id].sale().closes_at;
            if closes_at.is_none() || closes_at == self.attributes.get(&id).and_then(|it| it.default_end) {
                self.set_default_end(tour, id, events);
            }
        }
    }

    /// Gives the rule to the ballots of earlier levels, whose pages chose the last date's start as a fixed end.
    pub(in crate::shard) fn start_following_dates(&mut self, events: &mut Events) {
        for tour in self.tours.all.keys().copied().collect::<Vec<_>>() {
            for id in self.live_ballots(tour) {
                let round = &self.showtimes[&id];
                if round.sale().closes_at.is_none() || round.sale().closes_at == self.default_end(tour, round) {
                    self.set_default_end(tour, id, events);
                }
            }
        }
    }

    fn live_ballots(&self, tour: TourId) -> Vec<ShowtimeId> {
        let rounds = self.showtimes.unclosed(tour.round_ids()).map(|round| round.id);
        rounds.filter(|&id| self.ballot(id).is_some()).collect()
    }

    /// A ballot whose dates are all cancelled keeps its end, because staff may add another date.
    fn default_end(&self, tour: TourId, round: &Showtime) -> Option<Timestamp> {
        let sale = round.sale();
        let dates = || self.showtimes.range(tour.date_ids());
        let start = |date: &Showtime| self.notifications.start_of(date.id);
        let planned = dates().filter(|date| date.require_not_cancelled().is_ok() && !self.is_replaced(date.id));
        let last = planned.filter_map(start).max().or(sale.closes_at).or_else(|| dates().filter_map(start).max())?;
        // The times of a sale must follow each other.
        Some(last).max(sale.prequeue_at).max(sale.opens_at)
    }

    fn set_default_end(&mut self, tour: TourId, id: ShowtimeId, events: &mut Events) {
        let round = &self.showtimes[&id];
        let Some(end) = self.default_end(tour, round) else { return };
        let before = round.sale().closes_at;
        let sale = Sale { closes_at: Some(end), ..round.sale().clone() };
        self.attributes.get_or_default(id).default_end = Some(end);
        if before != Some(end) {
            self.deadlines.replace(before, Some(end), Due::Closing(id));
            self.showtime_mut(id).set_sale(sale);
            events.push(id, Event::SaleUpdated);
        }
    }

    /// Refuses an entry to a ballot that has nothing to sell.
    pub(in crate::shard) fn require_ballot_dates(&self, id: ShowtimeId) -> Result<(), Denial> {
        match self.tour_of_dated_ballot(id) {
            Some(tour) if self.dates_on_sale(tour).next().is_none() => Err(Denial::BallotWithoutDates),
            _ => Ok(()),
        }
    }

    /// The deadline that the owner of a turn is shown. A winner's turn itself is not cut, since the sale may be extended.
    pub(in crate::shard) fn usable_until(&self, queue: &Showtime, deadline: Timestamp) -> Timestamp {
        let end = self.tour_of_dated_ballot(queue.id).and_then(|tour| self.sale_end(tour));
        end.map_or(deadline, |end| end.min(deadline))
    }

    /// The tour of a ballot that follows its dates.
    fn tour_of_dated_ballot(&self, id: ShowtimeId) -> Option<TourId> {
        if self.ballot(id).is_some() && self.state.rules().ballots_follow_dates { id.tour() } else { None }
    }

    /// See [`BallotEntry::sale_ends_at`](crate::BallotEntry::sale_ends_at).
    pub(super) fn sale_end(&self, tour: TourId) -> Option<Timestamp> {
        let mut last = None;
        for date in self.dates_on_sale(tour) {
            last = last.max(Some(date.sale().closes_at?));
        }
        last
    }

    /// See [`BallotEntry::last_cancelled`](crate::BallotEntry::last_cancelled).
    pub(super) fn last_cancelled(&self, tour: TourId) -> Option<ShowtimeId> {
        let mut last = None;
        for date in self.showtimes.range(tour.date_ids()).filter(|date| !self.is_replaced(date.id)) {
            last = last.max(Some((date.cancellation.as_ref()?.cancellation.at, date.id)));
        }
        last.map(|(_, id)| id)
    }
}
