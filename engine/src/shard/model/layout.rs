//! Model of seat adjacency. Best-available seats and orphan seats are found by exhaustive search.

use crate::neighbours::{PlacedSeat, by_position};
use crate::*;

/// The immutable attributes of a seat.
#[derive(Debug, Clone)]
pub(crate) struct SeatAttributes {
    section: usize,
    /// The row's index across all sections.
    row: usize,
    x: i64,
    y: i64,
    pub(super) category: u16,
    pub(super) flags: u8,
    /// The seat's index in physical order.
    place: usize,
    /// Whether the next seat is adjacent.
    has_next: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct Layout {
    /// Indexed by seat id.
    pub(crate) seat_attributes: Vec<SeatAttributes>,
    /// The seats in physical order.
    order: Vec<u32>,
    section_names: Vec<String>,
    /// The corners of the stage.
    stage: Option<Polygon>,
}

/// The accessible seats that the result must include.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum AccessibleNeed {
    Nothing,
    Space,
    SpaceAndCompanion,
}

/// How far apart a party may sit, closest first.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Seating {
    Adjacent,
    Split,
    Scattered,
}

/// A best-available request, with names resolved to indices.
pub(super) struct BestRequest {
    pub(super) quantity: u32,
    pub(super) category: Option<u16>,
    pub(super) section: Option<usize>,
    pub(super) need: AccessibleNeed,
    pub(super) together: bool,
}

impl Layout {
    /// Adjacency follows the seats' coordinates.
    pub(super) fn new(map: &SeatMap) -> Self {
        let mut standing: Vec<(u32, SeatAttributes)> = Vec::new();
        let mut row = 0;
        for (listed, section) in map.sections.iter().zip(0..) {
            let rows: Vec<RowOfSeats<'_>> = map.rows().filter(|row| std::ptr::eq(row.section, listed)).collect();
            for placed in by_position(listed) {
                let listed = &rows[placed.row];
                for PlacedSeat { index: number, has_aisle } in placed.seats {
                    let seat = &listed.row.seats[number];
                    let x = i64::from(seat.x);
                    let y = i64::from(seat.y);
                    let category = seat.category.0;
                    let flags = seat.flags;
                    let place = standing.len();
                    let has_next = !has_aisle;
                    let attributes = SeatAttributes { section, row, x, y, category, flags, place, has_next };
                    standing.push((listed.ids.start + number as u32, attributes));
                }
                standing.last_mut().unwrap().1.has_next = false;
                row += 1;
            }
        }
        let order = standing.iter().map(|(seat, _)| *seat).collect();
        standing.sort_by_key(|(seat, _)| *seat);
        let section_names = map.sections.iter().map(|it| it.name.clone()).collect();
        let seat_attributes = standing.into_iter().map(|(_, attributes)| attributes).collect();
        Self { seat_attributes, order, section_names, stage: map.shapes.stage.clone() }
    }

    fn ids(&self) -> std::ops::Range<u32> {
        0..self.seat_attributes.len() as u32
    }

    /// The seats beside a seat.
    pub(super) fn neighbours(&self, seat: u32) -> Vec<u32> {
        let SeatAttributes { place, has_next, .. } = self.seat_attributes[seat as usize];
        let before = place.checked_sub(1).map(|place| self.order[place]);
        let before = before.filter(|before| self.seat_attributes[*before as usize].has_next);
        before.into_iter().chain(has_next.then(|| self.order[place + 1])).collect()
    }

    /// The available seats that this selection would orphan.
    pub(super) fn orphans_after(&self, pick: &[u32], is_open: &dyn Fn(u32) -> bool) -> Vec<SeatId> {
        let stays_open = |seat: u32| is_open(seat) && !pick.contains(&seat);
        let is_alone = |seat: &u32| {
            let neighbours = self.neighbours(*seat);
            stays_open(*seat)
                && neighbours.iter().any(|other| pick.contains(other))
                && !neighbours.iter().any(|other| stays_open(*other))
        };
        self.ids().filter(is_alone).map(SeatId).collect()
    }

    /// Whether any selection of `quantity` available seats avoids orphans. Tries every selection.
    pub(super) fn can_avoid_orphans(&self, quantity: usize, is_open: &dyn Fn(u32) -> bool) -> bool {
        let open: Vec<u32> = self.ids().filter(|seat| is_open(*seat)).collect();
        self.can_avoid_orphans_from(&mut Vec::new(), &open, quantity, is_open)
    }

    fn can_avoid_orphans_from(
        &self,
        pick: &mut Vec<u32>,
        rest: &[u32],
        quantity: usize,
        is_open: &dyn Fn(u32) -> bool,
    ) -> bool {
        if pick.len() == quantity {
            return self.orphans_after(pick, is_open).is_empty();
        }
        (0..rest.len()).any(|next| {
            pick.push(rest[next]);
            let can = self.can_avoid_orphans_from(pick, &rest[next + 1..], quantity, is_open);
            pick.pop();
            can
        })
    }

    /// A seat's distance from the centre of the stage, or else from the front centre.
    fn distance(&self, seat: u32) -> u64 {
        if let Some(Polygon(corners)) = &self.stage {
            let along = |axis: usize| corners.iter().map(move |corner| i64::from(corner[axis]));
            let centre = |axis| (along(axis).min().unwrap() + along(axis).max().unwrap()).div_euclid(2);
            let SeatAttributes { x, y, .. } = self.seat_attributes[seat as usize];
            return (x.abs_diff(centre(0)).pow(2) + y.abs_diff(centre(1)).pow(2)).isqrt();
        }
        let xs = || self.seat_attributes.iter().map(|attributes| attributes.x);
        let least = xs().min().unwrap();
        let most = xs().max().unwrap();
        let front = self.seat_attributes.iter().map(|attributes| attributes.y).min().unwrap();
        let attributes = &self.seat_attributes[seat as usize];
        let dx = attributes.x.abs_diff(least + (most - least) / 2);
        let dy = attributes.y.abs_diff(front);
        (dx * dx + dy * dy).isqrt()
    }

    /// Whether these seats include the required accessible seats.
    fn meets_need(&self, seats: &[u32], need: AccessibleNeed) -> bool {
        let has = |seat: &u32, flag: u8| self.seat_attributes[*seat as usize].flags & flag != 0;
        let beside = |seat: &u32| self.neighbours(*seat).into_iter().filter(|other| seats.contains(other));
        let spaces: Vec<&u32> = seats.iter().filter(|seat| has(seat, SEAT_WHEELCHAIR)).collect();
        match need {
            AccessibleNeed::Nothing => true,
            AccessibleNeed::Space => !spaces.is_empty(),
            AccessibleNeed::SpaceAndCompanion => {
                spaces.into_iter().any(|space| beside(space).any(|seat| has(&seat, SEAT_COMPANION)))
            }
        }
    }

    /// The best seats for a request.
    pub(super) fn best(
        &self,
        wanted: &BestRequest,
        rules: Rules,
        is_open: &dyn Fn(u32) -> bool,
    ) -> Option<Vec<SeatId>> {
        let loosest = if wanted.together { Seating::Adjacent } else { Seating::Scattered };
        let seatings = [Seating::Adjacent, Seating::Split, Seating::Scattered].into_iter().filter(|it| *it <= loosest);
        let avoided: &[u8] = if rules.avoids_restricted_views { &[SEAT_RESTRICTED_VIEW, 0] } else { &[0] };
        let mut attempts = seatings.flat_map(|seating| avoided.iter().map(move |&flags| (seating, flags)));
        attempts.find_map(|(seating, flags)| self.best_seated(wanted, seating, flags, is_open))
    }

    /// The best seats that are at most this far apart, among those without the `avoided` flags.
    fn best_seated(
        &self,
        wanted: &BestRequest,
        seating: Seating,
        avoided: u8,
        is_open: &dyn Fn(u32) -> bool,
    ) -> Option<Vec<SeatId>> {
        let &BestRequest { quantity, category, section, need, .. } = wanted;
        let fits = |seat: u32| {
            let attributes = &self.seat_attributes[seat as usize];
            is_open(seat)
                && attributes.flags & avoided == 0
                && category.is_none_or(|category| category == attributes.category)
                && section.is_none_or(|section| self.section_names[section] == self.section_names[attributes.section])
                && (need != AccessibleNeed::Nothing || attributes.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) == 0)
        };
        let places = |seats: &[u32]| {
            let mut places: Vec<usize> = seats.iter().map(|seat| self.seat_attributes[*seat as usize].place).collect();
            places.sort();
            places
        };
        // Runs of adjacent matching seats, sorted by distance and then by physical order.
        let runs = |quantity: u32| {
            let mut runs: Vec<(u64, Vec<u32>)> = Vec::new();
            for first in 0..(self.seat_attributes.len() as u32 + 1).saturating_sub(quantity) {
                let seats: Vec<u32> = (first..first + quantity).map(|place| self.order[place as usize]).collect();
                let is_run = seats.windows(2).all(|pair| self.seat_attributes[pair[0] as usize].has_next);
                if is_run && seats.iter().all(|seat| fits(*seat)) {
                    runs.push((seats.iter().map(|seat| self.distance(*seat)).sum(), seats));
                }
            }
            runs.sort_by_cached_key(|(distance, seats)| (*distance, places(seats)));
            runs
        };
        let ids = |seats: &[u32]| {
            let mut ids: Vec<SeatId> = seats.iter().copied().map(SeatId).collect();
            ids.sort();
            Some(ids)
        };
        let whole: Vec<_> = runs(quantity).into_iter().filter(|(_, seats)| self.meets_need(seats, need)).collect();
        let kind = whole.iter().find(|(_, seats)| self.orphans_after(seats, is_open).is_empty());
        if let Some((_, seats)) = kind.or(whole.first()) {
            return ids(seats);
        }
        if seating == Seating::Adjacent {
            return None;
        }
        // Split into two parts in adjacent rows of a section. One part has the required accessible seats.
        for larger in (quantity.div_ceil(2)..quantity).rev() {
            let mut splits = Vec::new();
            for large in runs(larger) {
                for small in runs(quantity - larger) {
                    let attributes = |seats: &[u32]| &self.seat_attributes[seats[0] as usize];
                    let a = attributes(&large.1);
                    let b = attributes(&small.1);
                    let are_neighbours = a.section == b.section && a.row.abs_diff(b.row) == 1;
                    if are_neighbours && (self.meets_need(&large.1, need) || self.meets_need(&small.1, need)) {
                        let seats = [large.1.clone(), small.1].concat();
                        splits.push((large.0 + small.0, places(&seats), seats));
                    }
                }
            }
            if let Some((_, _, seats)) = splits.into_iter().min() {
                return ids(&seats);
            }
        }
        if seating == Seating::Split {
            return None;
        }
        // Fall back to scattered seats: the required accessible seats, then the nearest others.
        let mut picked = match need {
            AccessibleNeed::Nothing => Vec::new(),
            AccessibleNeed::Space => runs(1).into_iter().find(|(_, seats)| self.meets_need(seats, need))?.1,
            AccessibleNeed::SpaceAndCompanion => runs(2).into_iter().find(|(_, seats)| self.meets_need(seats, need))?.1,
        };
        let nearest = runs(1).into_iter().map(|(_, seats)| seats[0]);
        let others: Vec<u32> = nearest.filter(|seat| !picked.contains(seat)).collect();
        picked.extend(others.into_iter().take(quantity as usize - picked.len()));
        if picked.len() == quantity as usize { ids(&picked) } else { None }
    }
}
