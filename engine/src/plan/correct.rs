//! Corrections of a published seat map. Every seat keeps its id, because entry codes contain it.

use std::collections::BTreeSet;

use crate::{CategoryId, POSITION_MAX, SEAT_ADDED, SEAT_REMOVED, Seat, SeatId, SeatMap, SeatRow, Section};

/// The distance between seats where a section shows none, in thousandths of a plan unit.
const PITCH_DEFAULT: i64 = 30_000;

type Point = [i64; 2];

fn point(seat: &Seat) -> Point {
    [seat.x.into(), seat.y.into()]
}

fn minus(to: Point, from: Point) -> Point {
    [to[0] - from[0], to[1] - from[1]]
}

fn plus(at: Point, step: Point) -> Point {
    [at[0] + step[0], at[1] + step[1]]
}

fn length([x, y]: Point) -> u64 {
    x.unsigned_abs().max(y.unsigned_abs())
}

impl SeatMap {
    /// The index of the section that the one at `index` belongs to. Only an appended section belongs to another.
    pub fn original_section(&self, index: usize) -> usize {
        let appended = self.sections.get(index).filter(|it| it.is_appended());
        appended.and_then(|own| self.sections.iter().position(|it| it.name == own.name)).unwrap_or(index)
    }

    /// The map as if it had been drawn correctly at first. Its seats have other ids, so it serves only for display.
    pub fn as_corrected(&self) -> Self {
        let mut map = Self { sections: Vec::new(), ..self.clone() };
        for section in &self.sections {
            let Some(known) =
                map.sections.iter_mut().take_while(|_| section.is_appended()).find(|it| it.name == section.name)
            else {
                map.sections.push(section.clone());
                continue;
            };
            for row in &section.rows {
                match known.rows.iter_mut().find(|it| it.name == row.name) {
                    Some(it) => it.seats.extend_from_slice(&row.seats),
                    None => known.rows.push(row.clone()),
                }
            }
        }
        for section in &mut map.sections {
            section.rows.iter_mut().for_each(|row| row.seats.retain(|it| !it.is_removed()));
            section.rows.retain(|row| !row.seats.is_empty());
        }
        map.sections.retain(|it| !it.rows.is_empty());
        map
    }

    /// Changes some seats in place.
    pub fn change_seats(&mut self, ids: &BTreeSet<SeatId>, change: impl Fn(&mut Seat)) {
        let seats = self.sections.iter_mut().flat_map(|it| &mut it.rows).flat_map(|it| &mut it.seats);
        seats.zip(0..).filter(|(_, id)| ids.contains(&SeatId(*id))).for_each(|(seat, _)| change(seat));
    }

    /// Adds a seat to a section, or restores one that was removed. It is placed beside the seat with the nearest number,
    /// and a new row begins behind the last one. Returns `None` if the section is missing or the seat exists.
    pub fn add_seat(&mut self, [section, row, number]: [&str; 3], category: CategoryId, flags: u8) -> Option<SeatId> {
        let rows: Vec<_> = self.rows().filter(|it| it.section.name == section).collect();
        let own = rows.iter().filter(|it| it.row.name == row).flat_map(|it| it.row.seats.iter().zip(it.ids.clone()));
        if let Some((seat, id)) = own.clone().find(|it| it.0.number == number) {
            let id = seat.is_removed().then_some(SeatId(id))?;
            self.change_seats(&[id].into(), |it| {
                it.category = category;
                it.flags = it.flags & !SEAT_REMOVED | flags;
            });
            return Some(id);
        }
        let rows: Vec<&SeatRow> = rows.iter().map(|it| it.row).collect();
        let taken: Vec<Point> = self.existing_seats().map(point).collect();
        let at = free_position(&rows, &own.map(|it| it.0).collect::<Vec<_>>(), number, &taken)?;
        let [x, y] = at.map(|it| it.clamp((-POSITION_MAX).into(), POSITION_MAX.into()) as i32);
        let id = SeatId(self.seat_count() as u32);
        let seat = Seat {
            number: number.to_owned(),
            guid: format!("added-{}", id.0),
            x,
            y,
            category,
            flags: flags | SEAT_ADDED,
        };

        // The new id must be the last, and the rows of a section have distinct names.
        let fits = |it: &Section| {
            it.name == section && it.is_appended() && it.rows.iter().rev().skip(1).all(|it| it.name != row)
        };
        if !self.sections.last().is_some_and(fits) {
            self.sections.push(Section { name: section.to_owned(), rows: Vec::new() });
        }
        let rows = &mut self.sections.last_mut()?.rows;
        match rows.last_mut().filter(|it| it.name == row) {
            Some(last) => last.seats.push(seat),
            None => rows.push(SeatRow { name: row.to_owned(), seats: vec![seat] }),
        }
        Some(id)
    }
}

/// `rows` are those of the section, and `own` the seats that the new seat's row already has.
fn free_position(rows: &[&SeatRow], own: &[&Seat], number: &str, taken: &[Point]) -> Option<Point> {
    let steps = rows.iter().flat_map(|it| it.seats.windows(2)).map(|pair| minus(point(&pair[1]), point(&pair[0])));
    let usual = steps.filter(|it| length(*it) > 0).min_by_key(|it| length(*it)).unwrap_or([PITCH_DEFAULT, 0]);
    // Where odd and even numbers lie on opposite sides, neighbours differ by two.
    let mut numbers = Vec::from_iter(own.iter().filter_map(|it| Some((point(it), it.number.parse::<i64>().ok()?))));
    numbers.sort_unstable();
    let has_sides = numbers.windows(2).filter(|pair| pair[0].1.abs_diff(pair[1].1) == 2).count() * 2 >= numbers.len();
    let apart = |it: &&&Seat| {
        let distance =
            it.number.parse::<i64>().ok().zip(number.parse().ok()).map_or(u64::MAX, |(it, new)| it.abs_diff(new));
        (has_sides && distance % 2 == 1, distance)
    };
    let (from, step) = match own.iter().rev().min_by_key(apart).map(|it| point(it)) {
        Some(from) => {
            let outwards = own.iter().map(|it| minus(from, point(it))).filter(|it| length(*it) > 0);
            (from, outwards.min_by_key(|it| length(*it)).unwrap_or(usual))
        }
        None => {
            let mut names = BTreeSet::new();
            let firsts: Vec<_> =
                rows.iter().filter(|it| names.insert(&it.name)).filter_map(|it| it.seats.first()).map(point).collect();
            let step = firsts.last_chunk().map(|&[before, last]| minus(last, before)).filter(|it| length(*it) > 0);
            (*firsts.last()?, step.unwrap_or([-usual[1], usual[0]]))
        }
    };
    let is_free = |at: &Point| taken.iter().all(|&other| length(minus(*at, other)) * 2 > length(usual));
    let mut candidates = std::iter::successors(Some(plus(from, step)), |&at| Some(plus(at, step))).take(200);
    Some(candidates.find(is_free).unwrap_or(plus(from, step)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn added_seat_follows_the_numbering_of_its_row() {
        for (numbers, expected) in [([1, 2, 3, 4], 4_000), ([3, 1, 2, 4], -1_000)] {
            let seat = |(number, at): (u8, i32)| Seat {
                number: number.to_string(),
                guid: String::new(),
                x: at * 1_000,
                y: 0,
                category: CategoryId(0),
                flags: 0,
            };
            let row = SeatRow { name: "A".into(), seats: numbers.into_iter().zip(0..).map(seat).collect() };
            let taken = Vec::from_iter(row.seats.iter().map(point));
            assert_eq!(free_position(&[&row], &Vec::from_iter(&row.seats), "5", &taken), Some([expected, 0]));
        }
    }
}
