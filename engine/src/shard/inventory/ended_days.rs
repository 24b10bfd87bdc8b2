//! Withholds the places of a category once its last entry day has ended.
//!
//! Its free seats are blocked and its free standing places are withheld, in the step that frees them. Holds, searches,
//! the waitlist and all counts therefore need no rule of their own. If the day is postponed, the places go on sale again.

use super::block_seats::SEATS_NAMED_MAX;
use crate::shard::deadlines::Due;
use crate::shard::seat_state::BLOCKS_MAX;
use crate::shard::{Events, Shard};
use crate::{AreaId, AreaSize, ENDED_BLOCK_REASON, Event, Places, SeatId, SeatState, ShowtimeId, Timestamp};

impl Shard {
    /// Works out which categories have ended, and when the next one does.
    pub(crate) fn update_ended_days(&mut self, id: ShowtimeId) {
        let now = self.state.now;
        let attributes = self.attributes.get_or_default(id);
        let ends = attributes.options.entry_ends();
        let days = &mut attributes.ended_days;
        days.categories = ends.iter().filter(|(_, end)| **end <= now).map(|(&category, _)| category).collect();
        let next_end = ends.into_values().filter(|end| *end > now).min();
        let before = std::mem::replace(&mut days.next_end, next_end);
        self.deadlines.replace(before, next_end, Due::EntryEnd(id));
        self.freed.insert(id);
    }

    /// The caller has already removed the deadline.
    pub(crate) fn end_entry_day(&mut self, id: ShowtimeId) {
        self.attributes.get_or_default(id).ended_days.next_end = None;
        self.update_ended_days(id);
    }

    /// Applies the rule to the showtimes that are not over when the group reaches its level.
    pub(crate) fn start_withholding_ended_days(&mut self) {
        let now = self.state.now;
        let running = self.attributes.iter().filter(|(_, it)| it.options.windows.iter().any(|day| day.until > now));
        for id in Vec::from_iter(running.map(|(&id, _)| id)) {
            self.update_ended_days(id);
        }
    }

    pub(crate) fn entry_end_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.attributes.iter().filter_map(|(&id, it)| Some((it.ended_days.next_end?, Due::EntryEnd(id))))
    }

    /// Call this before freed places can be offered or held.
    pub(crate) fn withhold_ended_places(&mut self, id: ShowtimeId, events: &mut Events) {
        let Some(days) = self.attributes.get(&id).map(|it| &it.ended_days) else { return };
        if days.categories.is_empty() {
            return;
        }
        let showtime = &self.showtimes[&id];
        let counts = &showtime.seats.counts;
        if days.categories.iter().all(|it| counts[usize::from(it.0)].of(SeatState::Available) == 0) {
            return;
        }
        let ended = days.categories.clone();
        let all = showtime.seat_map.seats().zip((0..).map(SeatId));
        let of_ended = all.filter(|(seat, _)| ended.contains(&seat.category)).map(|(_, number)| number);
        let seats: Vec<_> = of_ended.filter(|&seat| showtime.seats.state(seat) == SeatState::Available).collect();
        if !seats.is_empty() && showtime.blocks.len() < BLOCKS_MAX {
            self.showtime_mut(id).block(&seats, ENDED_BLOCK_REASON, None);
            for seats in seats.chunks(SEATS_NAMED_MAX) {
                events.push(id, Event::SeatsBlocked { seats: seats.to_vec(), reason: ENDED_BLOCK_REASON.to_owned() });
            }
        }

        let sizes: Vec<_> = self.showtimes[&id].area_sizes().collect();
        for (area, size) in (0..).map(AreaId).zip(sizes) {
            let showtime = &self.showtimes[&id];
            let free = showtime.areas[usize::from(area.0)].available();
            if free > 0 && ended.contains(&showtime.seat_map.areas[usize::from(area.0)].category) {
                *self.attributes.get_or_default(id).ended_days.withheld.entry(area).or_default() += free;
                self.resize_area(id, area, AreaSize { kept_back: size.kept_back + free, ..size }, events);
            }
        }
    }

    /// Puts the withheld places on sale again whose category has not ended after all.
    pub(crate) fn release_withheld_places(&mut self, id: ShowtimeId, events: &mut Events) {
        let days = self.attributes.get_or_default(id).ended_days.clone();
        let showtime = &self.showtimes[&id];
        let is_withheld = |seat: &SeatId| {
            let block = showtime.blocks.get(&showtime.seats.block(*seat));
            block.is_some_and(|it| it.reason == ENDED_BLOCK_REASON) && showtime.seats.is_untaken(*seat)
        };
        let all = showtime.seat_map.seats().zip((0..).map(SeatId));
        let of_running = all.filter(|(seat, _)| !days.categories.contains(&seat.category)).map(|(_, number)| number);
        let seats: Vec<_> = of_running.filter(is_withheld).collect();
        for seats in seats.chunks(SEATS_NAMED_MAX) {
            seats.iter().for_each(|&seat| self.showtime_mut(id).unblock(seat));
            let places = Places { seats: seats.to_vec().into(), areas: Vec::new() };
            events.push(id, Event::SeatsReleased { places, reason: "unblocked".into() });
        }

        let sizes = self.own_area_sizes(id);
        for &area in days.withheld.keys() {
            let index = usize::from(area.0);
            if !days.categories.contains(&self.showtimes[&id].seat_map.areas[index].category) {
                self.forget_withheld_places(id, area);
                self.resize_area(id, area, sizes[index], events);
            }
        }
    }

    /// The size of each area as staff have set it. Empty if there is no such showtime.
    pub(crate) fn own_area_sizes(&self, id: ShowtimeId) -> Vec<AreaSize> {
        let withheld = self.attributes.get(&id).map(|it| &it.ended_days.withheld);
        let sizes = self.showtimes.get(&id).into_iter().flat_map(|showtime| showtime.area_sizes());
        let own_size = |(area, size): (AreaId, AreaSize)| {
            let withheld = withheld.and_then(|all| all.get(&area)).copied().unwrap_or(0);
            AreaSize { kept_back: size.kept_back.saturating_sub(withheld), ..size }
        };
        (0..).map(AreaId).zip(sizes).map(own_size).collect()
    }

    pub(super) fn forget_withheld_places(&mut self, id: ShowtimeId, area: AreaId) {
        if self.attributes.get(&id).is_some_and(|it| it.ended_days.withheld.contains_key(&area)) {
            self.attributes.get_or_default(id).ended_days.withheld.remove(&area);
        }
    }
}
