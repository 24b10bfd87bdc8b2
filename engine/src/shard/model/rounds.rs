//! Model of a round's times and removal, and of the dates that follow their tour's limit.

use super::Model;
use super::validation::bounds;
use crate::protocol::tours::round_clash;
use crate::*;

impl Model {
    pub(crate) fn listed_rounds(&self, tour: TourId) -> Vec<ShowtimeId> {
        self.rounds(tour).into_iter().filter(|id| !self.shows[id].is_removed).collect()
    }

    pub(crate) fn round_name(&self, tour: TourId, id: ShowtimeId) -> String {
        self.tours[&tour].round_names[(id.0 - tour.first_round().0) as usize].clone()
    }

    fn live_dates(&self, tour: TourId) -> Vec<ShowtimeId> {
        let is_live = |id: &ShowtimeId| self.shows[id].cancellation.is_none() && !self.jobs.replaced.contains(id);
        self.dates(tour).into_iter().filter(is_live).collect()
    }

    pub(super) fn last_start(&self, tour: TourId) -> Option<Timestamp> {
        self.live_dates(tour).iter().filter_map(|id| Some(self.shows[id].notifications.start.as_ref()?.starts_at)).max()
    }

    pub(super) fn check_opening(&self, tour: TourId, opens_at: Option<Timestamp>) -> Result<(), Refusal> {
        if opens_at.is_none() || !Rules::at(self.level).checks_round_times {
            return Ok(());
        }
        for id in self.rounds(tour) {
            if self.shows[&id].sale.opens_at == opens_at && !self.shows[&id].is_superseded {
                return Err(round_clash(&self.round_name(tour, id), id));
            }
        }
        match self.last_start(tour) {
            Some(start) if Some(start) <= opens_at => Err(bounds("opensAt", ROUND_TOO_LATE_REASON)),
            _ => Ok(()),
        }
    }

    pub(super) fn check_removal(&self, tour: TourId, id: ShowtimeId) -> Result<(), Refusal> {
        match &self.listed_rounds(tour)[..] {
            all if !all.contains(&id) => Err(Refusal::NoSuchShowtime),
            [_] => Err(bounds("roundId", "a tour needs a round, so add another first")),
            _ if !self.shows[&id].tickets.is_empty() => Err(Refusal::InUse),
            _ => Ok(()),
        }
    }

    pub(super) fn remove_round(&mut self, tour: TourId, id: ShowtimeId) -> Result<(), Refusal> {
        self.check_removal(tour, id)?;
        if self.shows[&id].state != QueueState::Closed {
            self.supersede(id);
        }
        self.show_mut(id).is_superseded = true;
        self.show_mut(id).is_removed = true;
        Ok(())
    }

    pub(super) fn tour_with_shared_limits(&self, id: ShowtimeId) -> Option<TourId> {
        let level_of = |tour: &TourId| Some(self.shows.get(&tour.first_round())?.settings.created_at_level);
        self.tour_of(id).filter(|tour| level_of(tour).is_some_and(|level| Rules::at(level).shares_tour_limits))
    }

    /// Call this before the tour gets its new limit.
    pub(super) fn follow_tour_limit(&mut self, tour: TourId, new: TourLimit) {
        let Some((old, new)) = self.tours[&tour].limit.seats_max.zip(new.seats_max) else { return };
        if self.tour_with_shared_limits(tour.first_round()).is_none() {
            return;
        }
        for showtime in self.live_dates(tour) {
            let sale = &self.shows[&showtime].sale;
            if sale.seats_per_buyer_max < old || sale.seats_per_buyer_max >= new {
                continue;
            }
            let raises_holds = (old..new).contains(&sale.seats_per_hold_max);
            let seats_per_hold_max = raises_holds.then_some(new.min(SEATS_PER_HOLD_MAX));
            let patch = SalePatch { seats_per_buyer_max: Some(new), seats_per_hold_max, ..SalePatch::default() };
            self.update_sale(&UpdateSale { showtime, patch }).expect("a limit can change at any time");
        }
    }
}
