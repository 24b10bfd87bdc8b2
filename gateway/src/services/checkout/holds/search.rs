//! Seat search for cases that the engine's search does not support: exactly one wheelchair space, a channel's seats,
//! seats adjacent to a basket, and splitting a party across nearby rows.
//!
//! The search runs on a snapshot, so its result may be taken a moment later. As in the engine, the best seats are those
//! closest to the stage, and restricted views come last.

use std::cmp::Reverse;
use std::ops::Range;
use vestibule_engine::{
    CategoryId, SEAT_COMPANION, SEAT_GAP_AFTER, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR, SeatId, SeatMap,
};

/// The maximum number of starting runs tried for a split.
const STARTS_MAX: usize = 64;
/// How many runs near the starting run are considered for the other parts, per requested seat.
const RUNS_PER_SEAT: usize = 8;
/// Penalties for a split, in seat widths: an extra part, a person seated alone, a part in another section.
const COST_OF_PART: u64 = 3;
const COST_OF_SITTING_ALONE: u64 = 6;
const COST_OF_OTHER_SECTION: u64 = 200;
/// The penalty for a part with a restricted view. It is less than sitting in different sections.
const COST_OF_RESTRICTED_VIEW: u64 = 50;
/// The penalty for a part that the engine may refuse because it leaves an orphan seat.
const COST_OF_REFUSAL: u64 = 100_000;

/// The criteria that a party's seats must meet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct SeatCriteria<'a> {
    pub(super) quantity: usize,
    /// The section's index in the seat map.
    pub(super) section: Option<usize>,
    pub(super) category: Option<CategoryId>,
    /// Whether exactly one seat must be a wheelchair space.
    pub(super) wheelchair: bool,
    /// Restricts the search to these seats, which must be sorted.
    pub(super) among: Option<&'a [SeatId]>,
}

/// The seats available to one buyer.
pub(super) struct SeatSearch {
    /// Sorted by id.
    seats: Vec<FreeSeat>,
    /// Ranges of `seats` that are adjacent.
    runs: Vec<Range<usize>>,
    /// See [`SeatMap::focus`].
    focus: Point,
    /// The median distance between adjacent seats.
    seat_pitch: u64,
    /// Whether the sale refuses selections that leave an orphan (a single free seat).
    prevents_orphans: bool,
}

struct FreeSeat {
    id: SeatId,
    at: Point,
    section: usize,
    category: CategoryId,
    flags: u8,
}

#[derive(Clone, Copy, Default)]
struct Point(i64, i64);

/// A block of adjacent seats.
#[derive(Clone)]
struct Part {
    seats: Range<usize>,
    /// The index of the run that contains the block.
    run: usize,
}

/// The sort key of a [`Part`]. Fields are compared in order, and lower is better.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PartRank {
    breaks_orphan_rule: bool,
    lacks_companion: bool,
    companions: usize,
    restricted_views: usize,
    leaves_orphan: bool,
    distance: u64,
}

impl SeatSearch {
    pub(super) fn new(map: &SeatMap, is_free: impl Fn(SeatId) -> bool, prevents_orphans: bool) -> Self {
        let mut seats = Vec::new();
        let mut runs = Vec::<Range<usize>>::new();
        let mut steps = Vec::new();
        let sections = map.sections.iter().enumerate().map(|(at, it)| (map.original_section(at), it));
        let rows = sections.flat_map(|(at, it)| it.rows.iter().map(move |row| (at, row)));
        let mut ids = (0..).map(SeatId);
        for (section, row) in rows {
            let at = |seat: &vestibule_engine::Seat| Point(seat.x.into(), seat.y.into());
            if let [first, second, ..] = &row.seats[..] {
                steps.push(at(first).distance(at(second)));
            }
            let mut goes_on = false;
            for (seat, id) in row.seats.iter().zip(&mut ids) {
                let is_free = is_free(id);
                if is_free {
                    match runs.last_mut() {
                        Some(run) if goes_on => run.end += 1,
                        _ => runs.push(seats.len()..seats.len() + 1),
                    }
                    seats.push(FreeSeat { id, at: at(seat), section, category: seat.category, flags: seat.flags });
                }
                goes_on = is_free && seat.flags & SEAT_GAP_AFTER == 0;
            }
        }
        steps.sort_unstable();
        let step = steps.get(steps.len() / 2).copied().unwrap_or_default().max(1);
        let [x, y] = map.focus();
        Self { seats, runs, focus: Point(x, y), seat_pitch: step, prevents_orphans }
    }

    /// The number of free seats that are neither wheelchair spaces nor companion seats.
    pub(super) fn standard_seat_count(&self) -> usize {
        self.seats.iter().filter(|seat| seat.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) == 0).count()
    }

    /// Whether a wheelchair space is among the seats.
    pub(super) fn has_wheelchair_space(&self) -> bool {
        self.seats.iter().any(FreeSeat::is_wheelchair_space)
    }

    /// The best seats side by side.
    pub(super) fn find_together(&self, wanted: SeatCriteria<'_>) -> Option<Vec<SeatId>> {
        let parts = (0..self.runs.len()).filter_map(|run| self.best_in_run(run, wanted, self.focus));
        parts.min_by_key(|part| self.rank(part, self.focus)).map(|part| self.ids(&[part]))
    }

    /// Whether the engine may refuse these adjacent seats because they leave an orphan seat.
    pub(super) fn may_be_refused(&self, seats: &[SeatId]) -> bool {
        let Some(first) = seats.first().and_then(|&seat| self.position(seat)) else { return false };
        self.prevents_orphans
            && self.leaves_orphan(&Part { seats: first..first + seats.len(), run: self.run_of(first) })
    }

    /// Finds seats in several blocks, as close together as possible.
    pub(super) fn find_split(&self, wanted: SeatCriteria<'_>) -> Option<Vec<SeatId>> {
        let others = SeatCriteria { wheelchair: false, ..wanted };
        let capacities: Vec<usize> = self.runs.iter().map(|run| self.run_capacity(run, others)).collect();
        // The first part has the wheelchair space, if one is wanted.
        let can_start =
            |&run: &usize| self.best_in_run(run, SeatCriteria { quantity: 1, ..wanted }, self.focus).is_some();
        let mut starts: Vec<usize> = (0..self.runs.len()).filter(can_start).collect();
        starts.sort_by_cached_key(|&run| {
            let seats = &self.runs[run];
            let is_restricted = self.restricted_views(seats) == seats.len();
            (Reverse(capacities[run].min(wanted.quantity)), is_restricted, self.middle(seats).distance(self.focus))
        });
        let mut splits = Vec::new();
        for start in starts.into_iter().take(STARTS_MAX) {
            let near = self.runs_near(start, &capacities, wanted.quantity.saturating_mul(RUNS_PER_SEAT));
            let firsts = (1..wanted.quantity.min(self.runs[start].len() + 1)).rev();
            let firsts =
                firsts.filter_map(|quantity| self.best_in_run(start, SeatCriteria { quantity, ..wanted }, self.focus));
            // Try only the three largest first parts, and the one that halves the party.
            let firsts =
                firsts.enumerate().filter(|(at, part)| *at < 3 || part.seats.len() == wanted.quantity.div_ceil(2));
            splits.extend(firsts.filter_map(|(_, first)| self.complete_split(first, &near, &capacities, others)));
        }
        let best = splits.into_iter().min_by_key(|(cost, parts)| {
            let first = &parts[0];
            (cost / self.seat_pitch, self.lacks_companion(first), self.middle(&first.seats).distance(self.focus))
        });
        best.map(|(_, parts)| self.ids(&parts))
    }

    /// Finds `quantity` more seats adjacent to `mine`. The seats in `mine` must be sorted and count as free in this
    /// search.
    pub(super) fn find_adjacent(&self, mine: &[SeatId], quantity: usize) -> Option<Vec<SeatId>> {
        let is_other = |at: &usize| mine.binary_search(&self.seats[*at].id).is_err();
        let held = || mine.iter().filter_map(|&seat| self.position(seat));
        let has_space = held().any(|at| self.seats[at].is_wheelchair_space());
        let suits =
            |at: &usize| !self.seats[*at].is_wheelchair_space() && (has_space || !self.seats[*at].is_companion());
        let picks = held().flat_map(|at| (0..=quantity).map(move |before| (at, before))).filter_map(|(at, before)| {
            let run = &self.runs[self.run_of(at)];
            let mut pick: Vec<usize> = (run.start..at).rev().filter(is_other).take(before).collect();
            pick.extend((at..run.end).filter(is_other).take(quantity - before));
            if pick.len() < quantity || !pick.iter().all(suits) {
                return None;
            }
            let stays_free =
                |at: Option<usize>| at.is_some_and(|at| run.contains(&at) && is_other(&at) && !pick.contains(&at));
            let leaves_single = pick.iter().any(|&at| {
                stays_free(at.checked_sub(1)) && !stays_free(at.checked_sub(2))
                    || stays_free(Some(at + 1)) && !stays_free(Some(at + 2))
            });
            let has_other_price = pick.iter().any(|&other| self.seats[other].category != self.seats[at].category);
            let away: u64 = pick.iter().map(|&at| self.seats[at].at.distance(self.focus)).sum();
            let restricted = pick.iter().filter(|&&at| self.seats[at].has_restricted_view()).count();
            Some(((leaves_single && self.prevents_orphans, has_other_price, restricted, leaves_single, away), pick))
        });
        let mut seats: Vec<SeatId> = picks.min()?.1.into_iter().map(|at| self.seats[at].id).collect();
        seats.sort_unstable();
        Some(seats)
    }

    /// The free standard seat nearest to `to`, which need not be free itself.
    pub(super) fn find_nearest(&self, map: &SeatMap, to: SeatId) -> Option<SeatId> {
        let (row, position) = map.row_of(to)?;
        let seat = row.row.seats.get(position)?;
        let section = map.sections.iter().position(|section| section.name == row.section.name)?;
        let to = Point(seat.x.into(), seat.y.into());
        let wanted = SeatCriteria { quantity: 1, ..SeatCriteria::default() };
        let parts = (0..self.runs.len()).filter_map(|run| self.best_in_run(run, wanted, to));
        parts.min_by_key(|part| self.cost(part, to, section)).map(|part| self.seats[part.seats.start].id)
    }

    /// Extends `first` with parts from the runs in `near` until the party is seated. Returns the total cost and the
    /// parts.
    fn complete_split(
        &self,
        first: Part,
        near: &[usize],
        capacities: &[usize],
        wanted: SeatCriteria<'_>,
    ) -> Option<(u64, Vec<Part>)> {
        let to = self.middle(&first.seats);
        let section = self.seats[first.seats.start].section;
        let mut missing = wanted.quantity - first.seats.len();
        let mut cost = self.cost(&first, to, section);
        let mut parts = vec![first];
        while missing > 0 {
            let unused = near.iter().filter(|&&run| parts.iter().all(|part| part.run != run));
            // Taking one seat fewer may avoid an orphan seat.
            let sized = unused.flat_map(|&run| [0, 1].map(|fewer| (run, capacities[run].min(missing) - fewer)));
            let found =
                sized.filter_map(|(run, quantity)| self.best_in_run(run, SeatCriteria { quantity, ..wanted }, to));
            let next = found.min_by_key(|part| self.cost(part, to, section) / part.seats.len() as u64)?;
            cost += self.cost(&next, to, section);
            missing -= next.seats.len();
            parts.push(next);
        }
        Some((cost, parts))
    }

    /// The cost of a part, given that the party's first part is centred on `to` in `section`.
    fn cost(&self, part: &Part, to: Point, section: usize) -> u64 {
        let costs = [
            (true, COST_OF_PART),
            (part.seats.len() == 1, COST_OF_SITTING_ALONE),
            (self.seats[part.seats.start].section != section, COST_OF_OTHER_SECTION),
            (self.restricted_views(&part.seats) > 0, COST_OF_RESTRICTED_VIEW),
            (self.prevents_orphans && self.leaves_orphan(part), COST_OF_REFUSAL),
        ];
        let widths: u64 = costs.iter().filter(|(applies, _)| *applies).map(|(_, cost)| cost).sum();
        self.middle(&part.seats).distance(to) + widths * self.seat_pitch
    }

    /// The nearest runs that have room.
    fn runs_near(&self, start: usize, capacities: &[usize], count: usize) -> Vec<usize> {
        let to = self.middle(&self.runs[start]);
        let section = self.seats[self.runs[start].start].section;
        let with_room = self.runs.iter().enumerate().filter(|&(at, _)| capacities[at] > 0);
        let mut near: Vec<_> = with_room
            .map(|(at, run)| (self.seats[run.start].section != section, self.middle(run).distance(to), at))
            .collect();
        if near.len() > count {
            near.select_nth_unstable(count);
            near.truncate(count);
        }
        near.into_iter().map(|(_, _, at)| at).collect()
    }

    /// The length of the longest block of matching seats in a run.
    fn run_capacity(&self, run: &Range<usize>, wanted: SeatCriteria<'_>) -> usize {
        self.seats[run.clone()].split(|seat| !seat.matches(wanted)).map(<[FreeSeat]>::len).max().unwrap_or(0)
    }

    /// The best matching block in one run, as close to `to` as possible.
    fn best_in_run(&self, run: usize, wanted: SeatCriteria<'_>, to: Point) -> Option<Part> {
        let Range { start, end } = self.runs[run];
        let last = end.checked_sub(wanted.quantity).filter(|_| wanted.quantity > 0)?;
        let parts = (start..=last).map(|first| Part { seats: first..first + wanted.quantity, run });
        let suits = |part: &Part| {
            let seats = &self.seats[part.seats.clone()];
            // A second wheelchair space has no seat for a companion, and another wheelchair user may need it.
            seats.iter().all(|seat| seat.matches(wanted))
                && seats.iter().filter(|seat| seat.is_wheelchair_space()).count() == usize::from(wanted.wheelchair)
        };
        parts.filter(suits).min_by_key(|part| self.rank(part, to))
    }

    fn rank(&self, part: &Part, to: Point) -> PartRank {
        let seats = &self.seats[part.seats.clone()];
        let leaves_orphan = self.leaves_orphan(part);
        PartRank {
            breaks_orphan_rule: leaves_orphan && self.prevents_orphans,
            lacks_companion: self.lacks_companion(part),
            companions: seats.iter().filter(|seat| seat.is_companion()).count(),
            restricted_views: self.restricted_views(&part.seats),
            leaves_orphan,
            distance: seats.iter().map(|seat| seat.at.distance(to)).sum(),
        }
    }

    fn restricted_views(&self, seats: &Range<usize>) -> usize {
        self.seats[seats.clone()].iter().filter(|seat| seat.has_restricted_view()).count()
    }

    /// Whether the part has no wheelchair space with a companion seat beside it.
    fn lacks_companion(&self, part: &Part) -> bool {
        let is_pair = |space: &FreeSeat, other: &FreeSeat| space.is_wheelchair_space() && other.is_companion();
        !self.seats[part.seats.clone()].windows(2).any(|two| is_pair(&two[0], &two[1]) || is_pair(&two[1], &two[0]))
    }

    fn leaves_orphan(&self, part: &Part) -> bool {
        let run = &self.runs[part.run];
        part.seats.start == run.start + 1 || part.seats.end + 1 == run.end
    }

    fn middle(&self, seats: &Range<usize>) -> Point {
        let first = self.seats[seats.start].at;
        let last = self.seats[seats.end - 1].at;
        Point(first.0.midpoint(last.0), first.1.midpoint(last.1))
    }

    fn position(&self, seat: SeatId) -> Option<usize> {
        self.seats.binary_search_by_key(&seat, |free| free.id).ok()
    }

    fn run_of(&self, position: usize) -> usize {
        self.runs.partition_point(|run| run.end <= position)
    }

    fn ids(&self, parts: &[Part]) -> Vec<SeatId> {
        let mut ids: Vec<SeatId> =
            parts.iter().flat_map(|part| part.seats.clone()).map(|at| self.seats[at].id).collect();
        ids.sort_unstable();
        ids
    }
}

impl FreeSeat {
    fn is_wheelchair_space(&self) -> bool {
        self.flags & SEAT_WHEELCHAIR != 0
    }

    fn has_restricted_view(&self) -> bool {
        self.flags & SEAT_RESTRICTED_VIEW != 0
    }

    fn is_companion(&self) -> bool {
        self.flags & SEAT_COMPANION != 0 && !self.is_wheelchair_space()
    }

    fn matches(&self, wanted: SeatCriteria<'_>) -> bool {
        (wanted.wheelchair || !self.is_wheelchair_space() && !self.is_companion())
            && wanted.section.is_none_or(|section| section == self.section)
            // Companion seats often have their own price category.
            && (self.is_companion() || wanted.category.is_none_or(|category| category == self.category))
            && wanted.among.is_none_or(|among| among.binary_search(&self.id).is_ok())
    }
}

impl Point {
    fn distance(self, other: Self) -> u64 {
        let x = self.0.abs_diff(other.0);
        let y = self.1.abs_diff(other.1);
        x.saturating_mul(x).saturating_add(y.saturating_mul(y)).isqrt()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{Polygon, Seat, SeatRow, Section};

    #[test]
    fn search_measures_from_the_stage_and_avoids_restricted_views() {
        let seat = |at: i32| {
            let flags = if at >= 6 { SEAT_RESTRICTED_VIEW } else { 0 };
            Seat { number: at.to_string(), guid: at.to_string(), x: at * 100, y: 0, category: CategoryId(0), flags }
        };
        let rows = vec![SeatRow { name: "A".into(), seats: (0..8).map(seat).collect() }];
        let mut map = SeatMap { sections: vec![Section { name: "Stalls".into(), rows }], ..SeatMap::default() };
        map.shapes.stage = Some(Polygon(vec![[900, -50], [1_000, -50], [1_000, 50]]));
        let search = SeatSearch::new(&map, |_| true, false);
        let wanted = SeatCriteria { quantity: 2, ..SeatCriteria::default() };
        assert_eq!(search.find_together(wanted), Some(vec![SeatId(4), SeatId(5)]));
        assert_eq!(search.find_adjacent(&[SeatId(4), SeatId(5)], 1), Some(vec![SeatId(3)]));
    }

    #[test]
    fn added_seat_belongs_to_its_section() {
        let seat = Seat { number: "1".into(), guid: "a1".into(), x: 0, y: 0, category: CategoryId(0), flags: 0 };
        let stalls = Section { name: "Stalls".into(), rows: vec![SeatRow { name: "A".into(), seats: vec![seat] }] };
        let mut map = SeatMap { name: "Hall".into(), sections: vec![stalls], ..SeatMap::default() };
        let added = map.add_seat(["Stalls", "B", "1"], CategoryId(0), 0).expect("the seat is new");
        let wanted = SeatCriteria { quantity: 1, section: Some(0), ..SeatCriteria::default() };
        assert_eq!(SeatSearch::new(&map, |it| it == added, false).find_together(wanted), Some(vec![added]));
    }
}
