//! `CreateTour` and `ScheduleInTour`: the ids and the group of a tour and of its dates. The shard has all else.

use super::groups::{ChosenGroup, NewShowtimes};
use super::{Directory, check_capacity};
use crate::storage::optional_field::OptionalField;
use crate::storage::stored_map::StoredMap;
use crate::{
    CreateTour, EventId, GroupReservation, OrganisationId, Outcome, Refusal, ShowtimeId, ShowtimeRecord, ShowtimeState,
    TOUR_DATES_MAX, TourDate, TourId, TourListing, TourTarget,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The maximum number of dates with replaced and archived ones, whose tickets still count against the limit.
const ALL_DATES_MAX: u16 = 300;
/// A restore skips this many times fewer tour numbers than other ids, because they have fewer bits.
const SKIP_DIVISOR: u64 = 1 << 14;

#[derive(Debug, Default)]
pub(super) struct Tours {
    pub(super) all: StoredMap<TourId, TourRecord>,
    pub(super) last_number: OptionalField<u64>,
    /// Derived.
    by_event: BTreeSet<(EventId, TourId)>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct TourRecord {
    organisation: OrganisationId,
    event: EventId,
    /// The index of the next date.
    next_date: u16,
}

impl Tours {
    pub(super) fn finish_load(&mut self) {
        self.by_event = self.all.iter().map(|(&id, tour)| (tour.event, id)).collect();
    }

    pub(super) fn of_event(&self, event: EventId) -> Vec<TourId> {
        let all = self.by_event.range((event, TourId(0))..=(event, TourId(u64::MAX)));
        let mut ids: Vec<_> = all.map(|&(_, id)| id).collect();
        ids.sort_by_key(|id| id.number());
        ids
    }

    /// See [`Directory::skip_ids`].
    pub(super) fn skip_ids(&mut self, count: u64) {
        self.last_number.set(Some(self.last_number.get().unwrap_or(0) + count / SKIP_DIVISOR));
        for id in self.all.keys().copied().collect::<Vec<_>>() {
            if let Some(tour) = self.all.get_mut(id) {
                tour.next_date = tour.next_date.saturating_add(ALL_DATES_MAX);
            }
        }
    }
}

impl Directory {
    pub(super) fn create_tour(&mut self, args: &CreateTour) -> Result<Outcome, Refusal> {
        let organisation = self.events.get(&args.event).ok_or(Refusal::NoSuchEvent)?.organisation;
        let target = TourTarget::New(args.dedicated_until);
        let is_hot = args.dedicated_until.is_some();
        let chosen = self.choose_groups(NewShowtimes { is_hot, tour: Some(target), ..NewShowtimes::ONE })?[0];
        self.check_tour(target, chosen, Some(args.event), 0, &[])?;

        Ok(Outcome::TourCreated { tour: self.find_or_create_tour(target, chosen, organisation, args.event) })
    }

    /// Refuses `count` new dates unless the tour can take them. `chosen` is the group of a new tour.
    pub(super) fn check_tour(
        &self,
        target: TourTarget,
        chosen: ChosenGroup,
        event: Option<EventId>,
        count: usize,
        replaced: &[ShowtimeId],
    ) -> Result<(), Refusal> {
        let group = match target {
            TourTarget::New(_) => {
                check_capacity("tours", self.tours.all.len(), self.state.bounds.showtimes_max)?;
                check_capacity(
                    "tours",
                    self.tours.last_number.get().unwrap_or(0) as usize,
                    TourId::NUMBER_MAX as usize,
                )?;
                chosen.group
            }
            TourTarget::Existing(id) => {
                let tour = self.tours.all.get(&id).filter(|tour| Some(tour.event) == event);
                let tour = tour.ok_or_else(|| Refusal::out_of_bounds("tourId", "the event has no such tour"))?;
                let stays =
                    |it: &&ShowtimeRecord| it.state != ShowtimeState::Archived && !replaced.contains(&it.showtime);
                let what = "dates of the tour";
                check_capacity(what, self.dates_of(id).filter(stays).count() + count, TOUR_DATES_MAX + 1)?;
                check_capacity(what, self.dates_of(id).count() + count, usize::from(ALL_DATES_MAX) + 1)?;
                check_capacity(what, usize::from(tour.next_date) + count, TourId::DATE_INDEX_MAX.into())?;
                id.group()
            }
        };
        let load = self.index.load(group);
        let max = self.state.bounds.group_showtimes_max;
        let what = if self.state.rules().spreads_by_demand {
            "showtimes of the tour's group"
        } else {
            "showtimes of all groups"
        };
        check_capacity(what, load.showtimes + load.drafts + count, max + 1)
    }

    pub(super) fn find_or_create_tour(
        &mut self,
        target: TourTarget,
        chosen: ChosenGroup,
        organisation: OrganisationId,
        event: EventId,
    ) -> TourId {
        let dedicated_until = match target {
            TourTarget::Existing(id) => return id,
            TourTarget::New(until) => until,
        };
        let number = self.tours.last_number.get().unwrap_or(0) + 1;
        let id = TourId::new(chosen.group, number);
        self.tours.last_number.set(Some(number));
        self.tours.all.insert(id, TourRecord { organisation, event, next_date: 0 });
        self.tours.by_event.insert((event, id));
        self.update_demand(id.first_round());
        if let Some(until) = dedicated_until
            && chosen.is_dedicated
        {
            self.reserved_groups.insert(chosen.group, GroupReservation { showtime: id.first_round(), until });
        }
        id
    }

    pub(super) fn next_date_id(&mut self, id: TourId) -> ShowtimeId {
        let tour = self.tours.all.get_mut(id).expect("the caller found the tour");
        tour.next_date += 1;
        id.date(tour.next_date - 1)
    }

    /// Whether this is a tour's first round, which stands for the tour in the reservation of its group.
    pub(super) fn is_first_round(&self, id: ShowtimeId) -> bool {
        id.tour().is_some_and(|tour| tour.first_round() == id && self.tours.all.contains_key(&tour))
    }

    pub(super) fn dates_of(&self, tour: TourId) -> impl Iterator<Item = &ShowtimeRecord> {
        self.showtimes.range(tour.date_ids()).map(|(_, record)| record)
    }

    pub(super) fn tour_listing(&self, tour: TourId) -> Option<TourListing> {
        let &TourRecord { organisation, event, .. } = self.tours.all.get(&tour)?;
        let date = |&ShowtimeRecord { showtime, state, starts_at, venue, .. }: &ShowtimeRecord| {
            Some(TourDate { showtime, state, starts_at, venue: self.venue_details(venue)? })
        };
        let mut dates: Vec<_> = self.dates_of(tour).filter_map(date).collect();
        dates.sort_by_key(|date| date.starts_at);
        Some(TourListing { tour, organisation, event, dates })
    }

    /// Whether the directory has assigned this id to a showtime.
    pub(super) fn is_assigned(&self, id: ShowtimeId) -> bool {
        let Some(tour) = id.tour() else { return id.counter() <= self.counters.showtime };
        self.tours.all.get(&tour).is_some_and(|it| (tour.date(0)..tour.date(it.next_date)).contains(&id))
    }

    pub(super) fn audit_tours(&self) -> Result<(), String> {
        for (&id, tour) in self.tours.all.iter() {
            let is_made =
                Some(id.number()) <= self.tours.last_number.get() && id == TourId::new(id.group(), id.number());
            if !is_made || self.events.get(&tour.event).is_none_or(|it| it.organisation != tour.organisation) {
                return Err(format!("{id} was never made, or its event is missing"));
            }
            if self.dates_of(id).any(|date| date.event != tour.event) {
                return Err(format!("{id} has a date of another event"));
            }
        }
        Ok(())
    }
}
