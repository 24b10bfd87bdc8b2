//! Installs a corrected seat map, in which every seat keeps its id.
//!
//! Gateways refuse to correct seats that are held or sold. A buyer can take one while the job runs, and the job must
//! still finish: a hold is then released, and an order keeps its seat and its price.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::block_seats::SEATS_NAMED_MAX;
use crate::shard::seat_state::BLOCKS_MAX;
use crate::shard::{Events, Shard};
use crate::{Event, PLAN_BLOCK_REASON, Places, Refusal, SeatId, SeatMap, ShowtimeId, VenueId};

impl Shard {
    pub(crate) fn correct_seat_map(
        &mut self,
        id: ShowtimeId,
        (venue, version): (VenueId, u32),
        new: &SeatMap,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        let rules = self.state.rules();
        let old = Arc::clone(&self.showtimes[&id].seat_map);
        let map = Arc::new(SeatMap { sections: new.sections.clone(), ..SeatMap::clone(&old) });
        map.check_with_rules(rules).map_err(|error| Refusal::out_of_bounds("plan", error.to_string()))?;
        if !old.seats().map(|it| &it.guid).eq(map.seats().take(old.seat_count()).map(|it| &it.guid)) {
            return Err(Refusal::out_of_bounds("plan", "a correction must keep the id of every seat"));
        }
        if self.showtimes[&id].blocks.len() >= BLOCKS_MAX {
            return Err(Refusal::AtCapacity { what: "blocks".into() });
        }

        let mut changed = BTreeSet::new();
        let mut removed = Vec::new();
        let mut restored = Vec::new();
        let former = old.seats().map(Some).chain(std::iter::repeat(None));
        for ((seat, before), number) in map.seats().zip(former).zip((0..).map(SeatId)) {
            match (before.is_some_and(|it| it.is_removed()), seat.is_removed()) {
                (false, true) => removed.push(number),
                (true, false) => restored.push(number),
                _ => {}
            }
            changed.extend(before.filter(|it| it.category != seat.category).and(Some(number)));
        }
        self.keep_prices_of_orders(id, &changed);
        changed.extend(&removed);
        let holds = self.holds.iter().filter(|(_, it)| {
            it.showtime == id && it.order.is_none() && it.places.seats.iter().any(|seat| changed.contains(seat))
        });
        for counter in Vec::from_iter(holds.map(|it| it.0)) {
            self.release_unordered_hold(self.hold_id(counter), events);
        }

        let shared = self.layouts.intern(&map, rules);
        let showtime = self.showtime_mut(id);
        showtime.set_seat_map(shared);
        restored.retain(|&seat| showtime.seats.is_untaken(seat));
        restored.iter().for_each(|&seat| showtime.unblock(seat));
        events.push(id, Event::VenueUpdated { venue, version });
        for seats in restored.chunks(SEATS_NAMED_MAX) {
            let places = Places { seats: seats.to_vec().into(), areas: Vec::new() };
            events.push(id, Event::SeatsReleased { places, reason: "unblocked".into() });
        }
        self.attributes.get_or_default(id).pending_removals.extend(removed);
        self.attributes.get_or_default(id).options.corrected_version = version;
        self.block_removed_seats(id, events);
        self.release_withheld_places(id, events);
        self.freed.insert(id);
        Ok(())
    }

    /// Most orders derive their prices from the categories of their seats, even of those that were refunded.
    fn keep_prices_of_orders(&mut self, id: ShowtimeId, seats: &BTreeSet<SeatId>) {
        if seats.is_empty() {
            return;
        }
        let has_one = |places: &Places| places.seats.iter().any(|seat| seats.contains(seat));
        let orders = self.showtimes[&id].orders.iter().filter_map(|&counter| self.orders.get(counter));
        let orders =
            orders.filter(|it| has_one(&it.places) || self.refunded.get(it.order.counter()).is_some_and(has_one));
        for order in Vec::from_iter(orders.map(|it| it.order)) {
            self.store_line_prices(order);
        }
    }

    /// Call this before freed seats can be offered or held.
    pub(crate) fn block_removed_seats(&mut self, id: ShowtimeId, events: &mut Events) {
        let Some(pending) = self.attributes.get(&id).map(|it| &it.pending_removals).filter(|it| !it.is_empty()) else {
            return;
        };
        let showtime = &self.showtimes[&id];
        let removed = pending.iter().filter(|&&seat| showtime.seats.is_removed(seat));
        let (free, taken): (Vec<SeatId>, _) = removed.partition(|&&seat| showtime.seats.is_untaken(seat));
        if showtime.blocks.len() >= BLOCKS_MAX {
            return;
        }
        self.attributes.get_or_default(id).pending_removals = taken;
        if !free.is_empty() {
            self.showtime_mut(id).block(&free, PLAN_BLOCK_REASON, None);
        }
        for seats in free.chunks(SEATS_NAMED_MAX) {
            events.push(id, Event::SeatsBlocked { seats: seats.to_vec(), reason: PLAN_BLOCK_REASON.to_owned() });
        }
    }
}
