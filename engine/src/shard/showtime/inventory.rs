//! A showtime's inventory: holds, sells, releases and counts seats and standing places.

use super::{Buyer, Showtime};
use crate::{
    AREA_CAPACITY_MAX, AreaCounts, AreaId, AreaSize, CategoryCounts, Places, SeatId, SeatState, Timestamp, UserId,
};

impl Showtime {
    /// The current size of each area.
    pub(crate) fn area_sizes(&self) -> impl Iterator<Item = AreaSize> + use<'_> {
        self.seat_map.areas.iter().zip(0..).map(|(area, id)| {
            let sized = self.sized_areas.as_ref().and_then(|sized| sized.get(&id));
            sized.copied().unwrap_or(AreaSize { capacity: area.capacity, kept_back: 0 })
        })
    }

    /// Resizes an area. The caller has checked that the held and sold places fit.
    pub(crate) fn size_area(&mut self, area: AreaId, size: AreaSize) {
        let at = usize::from(area.0);
        let before = std::mem::replace(&mut self.areas[at].capacity, size.on_sale());
        self.seats.counts[usize::from(self.seat_map.areas[at].category.0)].resize(before, size.on_sale());
        self.areas_dirty = true;
        let mut sized = self.sized_areas.as_ref().cloned().unwrap_or_default();
        sized.insert(area.0, size);
        self.sized_areas.set(Some(sized));
    }

    /// Whether the showtime has these seats and places, or may have had them before an area was made smaller.
    pub(crate) fn contains(&self, places: &Places) -> bool {
        let fits = |&(area, count): &(AreaId, u32)| {
            let most = |counts: &AreaCounts| {
                if self.sized_areas.as_ref().is_some() { AREA_CAPACITY_MAX } else { counts.capacity }
            };
            self.areas.get(usize::from(area.0)).is_some_and(|counts| (1..=most(counts)).contains(&count))
        };
        places.seats.iter().all(|&seat| self.seats.contains(seat)) && places.areas.iter().all(fits)
    }

    /// The subset of `seats` that is unavailable through `channel` or reserved for the waitlist.
    pub(crate) fn unavailable_seats(&self, seats: &[SeatId], channel: Option<&str>) -> Vec<SeatId> {
        let promised = self.waitlist_reserved_categories();
        let is_free = |&seat: &SeatId| self.is_free(seat, channel) && !self.is_reserved_for_waitlist(&promised, seat);
        seats.iter().copied().filter(|seat| !is_free(seat)).collect()
    }

    fn move_areas(&mut self, places: &Places, from: SeatState, to: SeatState) {
        for &(area, count) in &places.areas {
            let counts = &mut self.areas[usize::from(area.0)];
            let category = usize::from(self.seat_map.areas[usize::from(area.0)].category.0);
            match (from, to) {
                (SeatState::Available, SeatState::Held) => {
                    assert!(counts.available() >= count, "held more places than there are");
                    counts.held += count;
                }
                (SeatState::Held, SeatState::Available) => counts.held -= count,
                (SeatState::Held, SeatState::Sold) => {
                    counts.held -= count;
                    counts.sold += count;
                }
                (SeatState::Sold, SeatState::Available) => counts.sold -= count,
                _ => unreachable!("places of an area go from available to held to sold and back"),
            }
            self.seats.counts[category].move_count(from, to, count);
            self.areas_dirty = true;
        }
    }

    /// Holds places. The caller has checked that all are free.
    pub(crate) fn hold(&mut self, places: &Places) {
        places.seats.iter().for_each(|&seat| self.seats.hold(seat));
        self.move_areas(places, SeatState::Available, SeatState::Held);
    }

    /// Releases held places.
    pub(crate) fn release(&mut self, places: &Places) {
        places.seats.iter().for_each(|&seat| self.seats.release(seat));
        self.move_areas(places, SeatState::Held, SeatState::Available);
    }

    /// Sells held places.
    pub(crate) fn sell(&mut self, places: &Places) {
        for &seat in &places.seats {
            self.lift_block(seat);
            self.seats.sell(seat);
        }
        self.move_areas(places, SeatState::Held, SeatState::Sold);
    }

    /// Takes sold places back.
    pub(crate) fn take_back(&mut self, places: &Places) {
        places.seats.iter().for_each(|&seat| self.seats.take_back(seat));
        self.move_areas(places, SeatState::Sold, SeatState::Available);
    }

    /// Changes how many places a buyer has. The waitlist is sorted by that number, so it is updated too.
    pub(crate) fn change_taken(&mut self, user: UserId, change: impl FnOnce(u32) -> u32) -> &mut Buyer {
        let buyer = self.buyers.entry(user).or_default();
        buyer.taken = change(buyer.taken);
        self.waitlist.taken_changed(user, buyer.taken);
        buyer
    }

    /// Removes a buyer's record if it has no holds or orders.
    pub(crate) fn remove_buyer_if_empty(&mut self, user: UserId) {
        if self.buyers.get(&user) == Some(&Buyer::default()) {
            self.buyers.remove(&user);
        }
    }

    /// Whether any seat or standing place is publicly available.
    pub(crate) fn has_free_seats(&self) -> bool {
        self.seats.counts.iter().any(|counts| counts.of(SeatState::Available) > 0)
    }

    /// Counts and prices by category.
    pub(crate) fn category_counts(&self) -> Vec<CategoryCounts> {
        let categories = self.seat_map.categories.iter().zip(&self.seats.counts).zip(self.prices()).zip(0..);
        let mut all: Vec<CategoryCounts> = categories
            .map(|(((category, counts), &price), number)| CategoryCounts {
                category: crate::CategoryId(number),
                name: category.name.clone(),
                price,
                available: counts.of(SeatState::Available),
                held: counts.of(SeatState::Held),
                sold: counts.of(SeatState::Sold),
                blocked: counts.of(SeatState::Blocked).saturating_sub(self.seats.layout().removed[usize::from(number)]),
            })
            .collect();
        for (area, size) in self.seat_map.areas.iter().zip(self.area_sizes()) {
            all[usize::from(area.category.0)].blocked += size.kept_back;
        }
        all
    }

    /// When the next waitlist offers are due, if the last step could not offer all free seats.
    pub(crate) fn offers_due(&self) -> Option<Timestamp> {
        self.offers_due.get()
    }

    pub(crate) fn set_offers_due(&mut self, at: Option<Timestamp>) {
        self.offers_due.set(at);
    }
}
