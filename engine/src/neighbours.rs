//! Seat and row adjacency, derived from coordinates rather than from the order in the plan.
//!
//! Some plans have meaningless coordinates, so the plan's order is kept unless sorting by position shortens the path
//! from seat to seat. This works for straight, slanted and curved rows.

use crate::{SEAT_GAP_AFTER, Seat, SeatMap, SeatRow, Section};
use std::sync::Arc;

/// A gap wider than 7/4 of the typical seat spacing counts as an aisle or a missing seat. Adjacent wheelchair spaces
/// are closer than that.
const AISLE_RATIO: (u128, u128) = (7, 4);

/// The minimum number of seat distances needed to estimate a row's typical spacing.
const SPACING_SAMPLES_MIN: usize = 3;

/// A row, with its seats in physical order.
pub(crate) struct PlacedRow {
    /// Its index in the section.
    pub(crate) row: usize,
    /// The seats in physical order.
    pub(crate) seats: Vec<PlacedSeat>,
}

#[derive(Clone, Copy)]
pub(crate) struct PlacedSeat {
    /// Its index in the row's list.
    pub(crate) index: usize,
    /// Whether an aisle follows it.
    pub(crate) has_aisle: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Point {
    x: i64,
    y: i64,
}

impl Point {
    fn from(self, origin: Self) -> Self {
        Self { x: self.x - origin.x, y: self.y - origin.y }
    }

    /// Positions are bounded, so this does not overflow.
    fn dot(self, other: Self) -> i64 {
        self.x * other.x + self.y * other.y
    }

    fn distance(self, other: Self) -> u64 {
        let offset = self.from(other);
        offset.dot(offset).unsigned_abs().isqrt()
    }
}

fn points(row: &SeatRow) -> Vec<Point> {
    row.seats.iter().map(|seat| Point { x: i64::from(seat.x), y: i64::from(seat.y) }).collect()
}

/// The rows and seats of a section in the order of the plan, with the aisles that are marked.
pub(crate) fn as_listed(section: &Section) -> Vec<PlacedRow> {
    let place = |(index, seat): (usize, &Seat)| PlacedSeat { index, has_aisle: seat.flags & SEAT_GAP_AFTER != 0 };
    let seats = |row: &SeatRow| row.seats.iter().enumerate().map(place).collect();
    section.rows.iter().enumerate().map(|(number, row)| PlacedRow { row: number, seats: seats(row) }).collect()
}

/// The rows and seats of a section in physical order. There is an aisle where one is marked between two neighbours, or
/// where the distance is clearly wider than usual in the row.
pub(crate) fn by_position(section: &Section) -> Vec<PlacedRow> {
    let rows: Vec<Vec<Point>> = section.rows.iter().map(points).collect();
    let orders: Vec<Vec<usize>> = rows.iter().map(|points| seats_in_order(points)).collect();
    let steps_of = |number: usize| neighbour_distances(&rows[number], &orders[number]);
    let all: Vec<u64> = (0..rows.len()).flat_map(steps_of).collect();
    let usual_of_all = typical_spacing(all);
    let place = |row: usize| {
        let order = &orders[row];
        let steps = steps_of(row);
        let listed = &section.rows[row].seats;
        let usual = if steps.len() < SPACING_SAMPLES_MIN { usual_of_all } else { typical_spacing(steps.clone()) };
        let is_wide = |step: u64| usual > 0 && u128::from(step) * AISLE_RATIO.1 > u128::from(usual) * AISLE_RATIO.0;
        let is_marked =
            |one: usize, next: usize| one.abs_diff(next) == 1 && listed[one.min(next)].flags & SEAT_GAP_AFTER != 0;
        let gaps = order.windows(2).zip(steps).map(|(pair, step)| is_wide(step) || is_marked(pair[0], pair[1]));
        let seats =
            order.iter().zip(gaps.chain([false])).map(|(&index, has_aisle)| PlacedSeat { index, has_aisle }).collect();
        PlacedRow { row, seats }
    };
    rows_in_order(&rows, &orders).into_iter().map(place).collect()
}

/// Sorts the seats of each row into physical order, and marks the aisles.
pub(crate) fn sort_seats_by_position(section: &mut Section) {
    for placed in by_position(section) {
        let row = &mut section.rows[placed.row].seats;
        let mut listed: Vec<Option<Seat>> = std::mem::take(row).into_iter().map(Some).collect();
        let seats = placed.seats.into_iter().map(|PlacedSeat { index, has_aisle }| {
            let mut seat = listed[index].take().expect("each seat is listed once");
            seat.flags = seat.flags & !SEAT_GAP_AFTER | if has_aisle { SEAT_GAP_AFTER } else { 0 };
            seat
        });
        row.extend(seats);
    }
}

impl SeatMap {
    /// Returns the map with an aisle marked after each seat that is not adjacent to the next seat in the list. Seat ids
    /// are unchanged.
    pub fn with_aisles(self: &Arc<Self>) -> Arc<Self> {
        let mut marked = Arc::clone(self);
        for (number, section) in self.sections.iter().enumerate() {
            for PlacedRow { row, seats } in by_position(section) {
                let mut is_beside = vec![false; seats.len()];
                for pair in
                    seats.windows(2).filter(|pair| !pair[0].has_aisle && pair[0].index.abs_diff(pair[1].index) == 1)
                {
                    is_beside[pair[0].index.min(pair[1].index)] = true;
                }
                let listed = &section.rows[row].seats;
                for seat in (0..seats.len() - 1).filter(|&seat| !is_beside[seat]) {
                    if listed[seat].flags & SEAT_GAP_AFTER == 0 {
                        Arc::make_mut(&mut marked).sections[number].rows[row].seats[seat].flags |= SEAT_GAP_AFTER;
                    }
                }
            }
        }
        marked
    }
}

/// The indexes of the points, sorted by `key` if that makes the path shorter.
fn sort_if_shorter(points: &[Point], key: impl Fn(usize) -> i64) -> Vec<usize> {
    let listed: Vec<usize> = (0..points.len()).collect();
    if listed.is_sorted_by_key(|&index| key(index)) {
        return listed;
    }
    let mut sorted = listed.clone();
    sorted.sort_by_key(|&index| key(index));
    let path = |order: &[usize]| neighbour_distances(points, order).into_iter().map(u128::from).sum::<u128>();
    if path(&sorted) < path(&listed) { sorted } else { listed }
}

/// The distance from each point to the next.
fn neighbour_distances(points: &[Point], order: &[usize]) -> Vec<u64> {
    order.windows(2).map(|pair| points[pair[0]].distance(points[pair[1]])).collect()
}

/// The typical seat spacing. Using the lower quartile keeps a few aisles from affecting it.
fn typical_spacing(mut steps: Vec<u64>) -> u64 {
    let quarter = steps.len() / 4;
    if steps.is_empty() { 0 } else { *steps.select_nth_unstable(quarter).1 }
}

/// Seats from one end of the row to the other, starting at the end that the plan lists first.
fn seats_in_order(points: &[Point]) -> Vec<usize> {
    let farthest = |from: usize| {
        let distances = points.iter().map(|point| point.distance(points[from]));
        distances.enumerate().rev().max_by_key(|&(_, distance)| distance).map_or(0, |(index, _)| index)
    };
    let one = farthest(0);
    let other = farthest(one);
    let first = points[one.min(other)];
    let last = points[one.max(other)];
    sort_if_shorter(points, |seat| points[seat].from(first).dot(last.from(first)))
}

/// Rows ordered by depth, measured perpendicular to the longest row at its middle. The order starts at whichever
/// outermost row the plan lists first.
fn rows_in_order(rows: &[Vec<Point>], orders: &[Vec<usize>]) -> Vec<usize> {
    let ends = |row: usize| (rows[row][orders[row][0]], rows[row][orders[row][orders[row].len() - 1]]);
    let longest = (0..rows.len()).rev().max_by_key(|&row| ends(row).0.distance(ends(row).1));
    let Some((first, last)) = longest.map(ends) else { return Vec::new() };
    let along = last.from(first);
    let middle = along.dot(along) / 2;
    // Rows may be curved or short, so measure each row at its seat nearest to the middle of the longest row.
    let seat = |row: &Vec<Point>| {
        let along = |seat: &&Point| seat.from(first).dot(along);
        row.iter().min_by_key(|seat| (along(seat).abs_diff(middle), along(seat))).copied().unwrap_or(first)
    };
    let seats: Vec<Point> = rows.iter().map(seat).collect();
    let behind = |row: usize| seats[row].from(first).dot(Point { x: -along.y, y: along.x });
    let front = (0..rows.len()).min_by_key(|&row| behind(row));
    let back = (0..rows.len()).rev().max_by_key(|&row| behind(row));
    let sign = if front <= back { 1 } else { -1 };
    sort_if_shorter(&seats, |row| sign * behind(row))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{CategoryId, plan};

    /// Builds a section from row names and seat coordinates.
    fn section(rows: &[(&str, Vec<(i32, i32)>)]) -> Section {
        let seat = |((x, y), number): ((i32, i32), usize)| {
            let number = number.to_string();
            let category = CategoryId(0);
            Seat { guid: number.clone(), number, x, y, category, flags: 0 }
        };
        let row = |(name, seats): &(&str, Vec<(i32, i32)>)| {
            let seats = seats.iter().copied().zip(1..).map(seat).collect();
            SeatRow { name: (*name).into(), seats }
        };
        Section { name: "S".into(), rows: rows.iter().map(row).collect() }
    }

    /// Formats the row names and seat numbers in physical order.
    fn format_rows(section: &Section, placed: &[PlacedRow]) -> String {
        let row = |placed: &PlacedRow| {
            let row = &section.rows[placed.row];
            let seat = |&PlacedSeat { index, has_aisle }: &PlacedSeat| {
                format!(" {}{}", row.seats[index].number, if has_aisle { " |" } else { "" })
            };
            row.name.clone() + &placed.seats.iter().map(seat).collect::<String>()
        };
        placed.iter().map(row).collect::<Vec<_>>().join(", ")
    }

    #[track_caller]
    fn check(rows: &[(&str, Vec<(i32, i32)>)], wanted: &str) {
        let mut section = section(rows);
        assert_eq!(format_rows(&section, &by_position(&section)), wanted);
        // Sorting is idempotent, and afterwards the list order alone determines adjacency.
        sort_seats_by_position(&mut section);
        let mut listed = as_listed(&section);
        let placed = by_position(&section);
        listed.sort_by_key(|row| placed.iter().position(|placed| placed.row == row.row));
        assert_eq!(format_rows(&section, &listed), wanted);
        assert_eq!(format_rows(&section, &placed), wanted);
    }

    fn straight(xs: &[i32]) -> Vec<(i32, i32)> {
        xs.iter().map(|&x| (x, 0)).collect()
    }

    #[test]
    fn seat_adjacency_follows_positions() {
        check(&[("A", straight(&[0, 25, 150, 175]))], "A 1 2 | 3 4");
        check(&[("A", straight(&[0, 25, 75, 100, 50]))], "A 1 2 5 3 4");
        // Odd numbers on the left, even ones on the right.
        check(&[("A", straight(&[0, 10, -10, 20, -20, 30, -30]))], "A 6 4 2 1 3 5 7");
        check(&[("A", straight(&[90, 60, 30, 0]))], "A 1 2 3 4");
        // A wheelchair space is wider than a seat. A missing seat separates its neighbours.
        check(&[("A", straight(&[0, 50, 117, 200, 250, 300, 400]))], "A 1 2 3 4 5 6 | 7");
        check(&[("A", vec![(0, 0), (30, 40), (90, 120), (60, 80)])], "A 1 2 4 3");
    }

    #[test]
    fn aisles_are_marked_between_non_adjacent_seats() {
        let category = crate::Category { name: "A".into(), color: String::new() };
        let sections = vec![section(&[("A", straight(&[0, 25, 75, 100, 50, 225]))])];
        let map = Arc::new(SeatMap::new("Hall".into(), vec![category], sections, Vec::new()).unwrap());
        let marked = map.with_aisles();
        assert_eq!(format_rows(&marked.sections[0], &as_listed(&marked.sections[0])), "A 1 2 | 3 4 | 5 | 6");
        assert!(Arc::ptr_eq(&marked, &marked.with_aisles()), "there is nothing more to mark");
    }

    #[test]
    fn meaningless_positions_keep_plan_order() {
        check(&[("A", straight(&[0; 5]))], "A 1 2 3 4 5");
        check(&[("A", straight(&[7]))], "A 1");
        check(&[("A", straight(&[0, 500]))], "A 1 2");
        // The usual distance comes from the other rows.
        check(
            &[("A", straight(&[0, 500])), ("B", vec![(0, 50), (50, 50), (100, 50), (150, 50)])],
            "A 1 | 2, B 1 2 3 4",
        );
    }

    #[test]
    fn curved_rows_are_ordered_along_the_curve() {
        // Three quarters of a circle, and one seat listed too late on a shallow arc.
        let on_circle = [(-71, 71), (-100, 0), (-71, -71), (0, -100), (71, -71), (100, 0), (71, 71)];
        check(&[("A", on_circle.to_vec())], "A 1 2 3 4 5 6 7");
        check(&[("A", vec![(-97, 26), (-50, 87), (50, 87), (97, 26), (0, 100)])], "A 1 2 5 3 4");
    }

    #[test]
    fn row_adjacency_follows_positions() {
        let row = |y: i32, from: i32| (from..6).map(|x| (x * 10, y)).collect::<Vec<_>>();
        check(&[("A", row(0, 0)), ("C", row(40, 0)), ("B", row(20, 3))], "A 1 2 3 4 5 6, B 1 2 3, C 1 2 3 4 5 6");
        check(&[("C", row(40, 0)), ("B", row(20, 0)), ("A", row(0, 5))], "C 1 2 3 4 5 6, B 1 2 3 4 5 6, A 1");
        // Boxes around the stalls: the first and the last are opposite each other.
        let boxes = [(0, 0), (0, 50), (20, 100), (70, 120), (120, 100), (140, 50), (140, 0)];
        let boxes = boxes.map(|(x, y)| ("X", vec![(x, y), (x + 10, y)]));
        check(&boxes, &["X 1 2"; 7].join(", "));
    }

    #[test]
    fn generated_venues_have_the_aisles_that_they_mark() {
        for json in [plan::theatre(), plan::arena(600).unwrap(), plan::arena(20_000).unwrap()] {
            let marked = json.matches(r#""gapAfter":true"#).count() + json.matches(r#""gapAfter": true"#).count();
            let map = plan::import(json.as_bytes()).unwrap();
            assert_eq!(map.seats().filter(|seat| seat.flags & SEAT_GAP_AFTER != 0).count(), marked);
        }
    }
}
