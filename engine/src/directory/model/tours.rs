//! Model of tours: their ids, their groups and the ids of their dates.

use super::scaling::GroupChoice;
use super::{Model, bounds, check_capacity};
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_tours(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        match command {
            DirectoryCommand::CreateTour(args) => {
                self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?;
                let target = TourTarget::New(args.dedicated_until);
                let chosen = self.choose_tour_groups(None, 1, target)?[0];
                self.check_tour(target, chosen, Some(args.event), 0, &[])?;
                Ok(Some(Outcome::TourCreated { tour: self.find_or_create_tour(target, chosen, args.event) }))
            }
            DirectoryCommand::ScheduleInTour(args) => {
                self.schedule_overlapping(&args.schedule, Some(args.tour)).map(Some)
            }
            _ => Ok(None),
        }
    }

    pub(super) fn dates_of(&self, tour: TourId) -> impl Iterator<Item = &ShowtimeRecord> {
        self.showtimes.iter().filter(move |it| it.showtime.tour() == Some(tour))
    }

    pub(super) fn check_tour(
        &self,
        target: TourTarget,
        chosen: GroupChoice,
        event: Option<EventId>,
        count: usize,
        replaced: &[ShowtimeId],
    ) -> Result<(), Refusal> {
        let mut group = chosen.0;
        if let TourTarget::Existing(tour) = target {
            if !self.tours.iter().any(|it| it.0 == tour && Some(it.1) == event) {
                return Err(bounds("tourId", "the event has no such tour"));
            }
            let stays = self
                .dates_of(tour)
                .filter(|it| it.state != ShowtimeState::Archived && !replaced.contains(&it.showtime));
            check_capacity("dates of the tour", stays.count() + count, 101)?;
            group = tour.group();
        } else {
            check_capacity("tours", self.tours.len(), self.bounds.showtimes_max)?;
        }
        let ids = self.showtimes.iter().map(|it| it.showtime).chain(self.drafts.iter().map(|it| it.showtime));
        let load = ids.filter(|it| it.group() == group).count();
        let what = if self.level >= 7 { "showtimes of the tour's group" } else { "showtimes of all groups" };
        check_capacity(what, load + count, self.bounds.group_showtimes_max + 1)
    }

    pub(super) fn find_or_create_tour(&mut self, target: TourTarget, chosen: GroupChoice, event: EventId) -> TourId {
        let until = match target {
            TourTarget::Existing(tour) => return tour,
            TourTarget::New(until) => until.filter(|_| chosen.1),
        };
        let tour = TourId::new(chosen.0, self.tours.len() as u64 + 1);
        self.tours.push((tour, event));
        self.reservations.extend(until.map(|until| GroupReservation { showtime: tour.first_round(), until }));
        tour
    }

    /// The id of the date that comes `later` after the tour's next.
    pub(super) fn date_id(&self, tour: TourId, later: usize) -> ShowtimeId {
        tour.date((self.dates_of(tour).count() + later) as u16)
    }

    #[cfg(test)]
    pub(super) fn tour_listing(&self, tour: TourId) -> Option<TourListing> {
        let &(_, event) = self.tours.iter().find(|it| it.0 == tour)?;
        let date = |&ShowtimeRecord { showtime, state, starts_at, venue, .. }: &ShowtimeRecord| {
            let DirectoryAnswer::VenueDetails(venue) = self.answer(&DirectoryQuery::VenueDetails(venue)) else {
                panic!()
            };
            TourDate { showtime, state, starts_at, venue: *venue.unwrap() }
        };
        let mut dates: Vec<_> = self.dates_of(tour).map(date).collect();
        dates.sort_by_key(|it| (it.starts_at, it.showtime));
        Some(TourListing { tour, organisation: self.events[&event].organisation, event, dates })
    }
}
