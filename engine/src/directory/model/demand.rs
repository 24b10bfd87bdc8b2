//! Model of expected buyers and of the coming demand.

use super::Model;
use crate::*;

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_demand(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let DirectoryCommand::PutDraftWithDemand(args) = command else { return Ok(None) };
        let outcome = self.put_draft(&args.draft)?;
        let id = self.drafts.last().unwrap().showtime;
        let places = args.venue.and_then(|it| self.venue(it)).map_or(0, |it| it.record.map.place_count());
        self.draft_buyers.insert(id, args.expected_buyers.unwrap_or(places / 2));
        Ok(Some(outcome))
    }

    pub(super) fn expected_buyers(&self, id: ShowtimeId) -> Option<u64> {
        let id = if id.is_round() { id.tour()?.first_round() } else { id };
        let is_dedicated = self.group_plan().kept.values().any(|kept| kept.showtime == id);
        Some(self.estimate(id)?.max(if is_dedicated { 10_000 } else { 0 }))
    }

    fn estimate(&self, id: ShowtimeId) -> Option<u64> {
        let places = |it: &ShowtimeRecord| self.seat_map(it.venue, it.seat_map_version).unwrap().place_count();
        let usual = if self.drafts.iter().any(|it| it.showtime == id) {
            self.draft_buyers.get(&id).copied().unwrap_or(0)
        } else if let Some(&(tour, _)) = self.tours.iter().find(|it| it.0.first_round() == id) {
            self.dates_of(tour).filter(|it| it.state != ShowtimeState::Archived).map(places).sum::<u64>() / 2
        } else {
            places(self.showtimes.iter().find(|it| it.showtime == id)?) / 2
        };
        Some(self.stated_buyers.get(&id).copied().unwrap_or(usual).min(100_000_000))
    }

    fn is_upcoming(&self, record: &ShowtimeRecord) -> bool {
        record.state != ShowtimeState::Archived && record.starts_at > self.now
    }

    /// The tours without a date or with an upcoming one. None counts below level 7.
    pub(super) fn coming_tours(&self) -> impl Iterator<Item = TourId> {
        let is_coming =
            |&tour: &TourId| self.dates_of(tour).count() == 0 || self.dates_of(tour).any(|it| self.is_upcoming(it));
        let counted = if self.level >= 7 { self.tours.as_slice() } else { &[] };
        counted.iter().map(|it| it.0).filter(is_coming)
    }

    /// The group and the demand of each coming sale, except the draft that is being published.
    pub(super) fn coming_demand(&self, draft: Option<ShowtimeId>) -> Vec<(GroupId, u64)> {
        let showtimes = self.showtimes.iter().filter(|it| self.is_upcoming(it)).map(|it| it.showtime);
        let drafts = self.drafts.iter().map(|it| it.showtime).filter(|id| Some(*id) != draft);
        let all = showtimes.chain(drafts).chain(self.coming_tours().map(TourId::first_round));
        all.map(|id| (id.group(), self.estimate(id).unwrap().max(100))).collect()
    }

    /// The demand of a new showtime at this venue.
    pub(super) fn new_demand(&self, venue: &VenueRecord) -> u64 {
        self.job_buyers.unwrap_or(venue.map.place_count() / 2).clamp(100, 100_000_000)
    }
}
