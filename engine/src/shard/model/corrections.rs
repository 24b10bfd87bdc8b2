//! Model of the corrections of a published seat map.

use super::Model;
use super::layout::Layout;
use super::show::ModelBlock;
use super::validation::bounds;
use crate::*;
use std::sync::Arc;

impl Model {
    pub(super) fn correct_seat_map(
        &mut self,
        id: ShowtimeId,
        venue: VenueId,
        version: u32,
        new: &SeatMap,
    ) -> Result<Outcome, Refusal> {
        let old = self.shows[&id].seat_map.clone();
        let map = SeatMap { sections: new.sections.clone(), ..SeatMap::clone(&old) };
        map.check_with_rules(crate::rules::Rules::at(self.level)).map_err(|error| bounds("plan", error.to_string()))?;
        if map.seat_count() < old.seat_count() || old.seats().zip(map.seats()).any(|(old, new)| old.guid != new.guid) {
            return Err(bounds("plan", "a correction must keep the id of every seat"));
        }
        let select = |is_meant: fn(&Seat, &Seat) -> bool| -> Vec<SeatId> {
            old.seats()
                .zip(map.seats())
                .zip(0..)
                .filter(|((old, new), _)| is_meant(old, new))
                .map(|it| SeatId(it.1))
                .collect()
        };
        let moved = select(|old, new| old.category != new.category);
        let mut removed = select(|old, new| !old.is_removed() && new.is_removed());
        let mut restored = select(|old, new| old.is_removed() && !new.is_removed());
        removed
            .extend(map.seats().zip(0..).skip(old.seat_count()).filter(|it| it.0.is_removed()).map(|it| SeatId(it.1)));

        for order in self.orders.clone().iter().filter(|it| it.showtime == id) {
            if self.lines(order).iter().filter_map(|it| it.line_id.as_seat()).any(|seat| moved.contains(&seat)) {
                self.fix_prices(order);
            }
        }
        for (hold, it) in self.holds.clone() {
            if it.showtime == id
                && it.order.is_none()
                && it.places.seats.iter().any(|it| moved.contains(it) || removed.contains(it))
            {
                self.release_hold(hold);
            }
        }
        restored.retain(|&seat| !self.is_taken(id, seat));
        let show = self.show_mut(id);
        show.layout = Layout::new(&map);
        show.seat_map = Arc::new(map);
        show.unblock_seats(&restored);
        show.pending_removals.extend(removed);
        self.emit_for(id, Event::VenueUpdated { venue, version });
        if !restored.is_empty() {
            let places = Places { seats: restored.into(), areas: Vec::new() };
            self.emit_for(id, Event::SeatsReleased { places, reason: "unblocked".into() });
        }
        self.block_removed_seats();
        self.release_withheld_places(id);
        Ok(Outcome::Done)
    }

    pub(super) fn is_taken(&self, id: ShowtimeId, seat: SeatId) -> bool {
        matches!(self.seat_state(id, seat), SeatState::Held | SeatState::Sold)
    }

    pub(super) fn is_removed(&self, id: ShowtimeId, seat: SeatId) -> bool {
        self.shows[&id].layout.seat_attributes[seat.0 as usize].flags & SEAT_REMOVED != 0
    }

    /// Blocks the removed seats that no order has any longer.
    pub(super) fn block_removed_seats(&mut self) {
        for id in Vec::from_iter(self.shows.keys().copied()) {
            let pending = self.shows[&id].pending_removals.iter().filter(|&&seat| self.is_removed(id, seat));
            let (taken, seats): (Vec<_>, Vec<_>) = pending.partition(|&&seat| self.is_taken(id, seat));
            let show = self.show_mut(id);
            show.pending_removals = taken;
            if !seats.is_empty() {
                show.unblock_seats(&seats);
                show.blocks.push(ModelBlock { seats: seats.clone(), channel: None, reason: PLAN_BLOCK_REASON.into() });
                self.emit_for(id, Event::SeatsBlocked { seats, reason: PLAN_BLOCK_REASON.into() });
            }
        }
    }
}
