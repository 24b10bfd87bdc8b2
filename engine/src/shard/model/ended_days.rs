//! Model of the places that are withheld because their last entry day has ended.

use super::Model;
use super::show::ModelBlock;
use super::validation::bounds;
use crate::*;

impl Model {
    fn last_entry(&self, id: ShowtimeId, category: CategoryId) -> Option<Timestamp> {
        let own = self.shows[&id].options.windows.iter().filter(|it| it.categories.contains(&category));
        own.map(|it| it.until).max()
    }

    pub(super) fn has_ended(&self, id: ShowtimeId, category: CategoryId) -> bool {
        self.last_entry(id, category).is_some_and(|end| Some(end) <= self.shows[&id].options.ended_days.checked_at)
    }

    pub(super) fn next_entry_end(&self, id: ShowtimeId) -> Option<Timestamp> {
        let checked_at = self.shows[&id].options.ended_days.checked_at?;
        let categories = (0..self.shows[&id].prices.len() as u16).map(CategoryId);
        categories.filter_map(|it| self.last_entry(id, it)).filter(|end| *end > checked_at).min()
    }

    pub(super) fn check_entry_days(&mut self, id: ShowtimeId) {
        self.show_mut(id).options.ended_days.checked_at = Some(self.now);
    }

    pub(super) fn require_not_withheld(&self, id: ShowtimeId, places: &Places) -> Result<(), Refusal> {
        let is_ahead = |line| self.is_valid_in(id, line, |it| self.now < it.until);
        if !places.line_ids().into_iter().all(is_ahead) {
            return Err(bounds("holdId", "the last entry day of one of its places has ended"));
        }
        Ok(())
    }

    fn seats_by_end(&self, id: ShowtimeId, has_ended: bool) -> Vec<SeatId> {
        let all = self.shows[&id].seat_map.seats().zip((0..).map(SeatId));
        all.filter(|(seat, _)| self.has_ended(id, seat.category) == has_ended).map(|(_, number)| number).collect()
    }

    fn areas_by_end(&self, id: ShowtimeId, has_ended: bool) -> Vec<AreaId> {
        let all = self.shows[&id].seat_map.areas.iter().zip((0..).map(AreaId));
        all.filter(|(area, _)| self.has_ended(id, area.category) == has_ended).map(|(_, number)| number).collect()
    }

    pub(super) fn own_area_size(&self, id: ShowtimeId, area: AreaId) -> AreaSize {
        let size = self.area_size(id, area);
        let withheld = self.shows[&id].options.ended_days.withheld.get(&area).unwrap_or(&0);
        AreaSize { kept_back: size.kept_back - withheld, ..size }
    }

    pub(super) fn withhold_ended_places(&mut self) {
        for id in Vec::from_iter(self.shows.keys().copied()) {
            if self.shows[&id].options.windows.is_empty() {
                continue;
            }
            let mut seats = self.seats_by_end(id, true);
            seats.retain(|&seat| self.is_free(id, seat, None));
            if !seats.is_empty() {
                let block = ModelBlock { seats: seats.clone(), channel: None, reason: ENDED_BLOCK_REASON.into() };
                self.show_mut(id).blocks.push(block);
                self.emit_for(id, Event::SeatsBlocked { seats, reason: ENDED_BLOCK_REASON.into() });
            }
            for area in self.areas_by_end(id, true) {
                let free = self.area(id, area).available();
                let mut size = self.area_size(id, area);
                size.kept_back += free;
                if free > 0 {
                    *self.show_mut(id).options.ended_days.withheld.entry(area).or_default() += free;
                    self.show_mut(id).area_changes.push((area, size));
                    self.emit_for(id, Event::AreaSized { area, size });
                }
            }
        }
    }

    pub(super) fn release_withheld_places(&mut self, id: ShowtimeId) {
        let mut seats = self.seats_by_end(id, false);
        seats.retain(|&seat| self.shows[&id].block_of(seat).is_some_and(|it| it.reason == ENDED_BLOCK_REASON));
        seats.retain(|&seat| self.seat_state(id, seat) == SeatState::Blocked);
        if !seats.is_empty() {
            self.show_mut(id).unblock_seats(&seats);
            let places = Places { seats: seats.into(), areas: Vec::new() };
            self.emit_for(id, Event::SeatsReleased { places, reason: "unblocked".into() });
        }
        for area in self.areas_by_end(id, false) {
            let size = self.own_area_size(id, area);
            if self.show_mut(id).options.ended_days.withheld.remove(&area).is_some() {
                self.show_mut(id).area_changes.push((area, size));
                self.emit_for(id, Event::AreaSized { area, size });
            }
        }
    }
}
