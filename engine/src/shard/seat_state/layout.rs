//! The immutable seat geometry of a showtime, indexed for searching: stretches of adjacent seats, and each seat's
//! distance from the focus (the point with the best view).
//!
//! Searches use *positions*, which number the seats in physical order so that neighbours have consecutive numbers. This is
//! usually also the order of the seat ids.

use crate::neighbours::{as_listed, by_position};
use crate::{SEAT_COMPANION, SEAT_RESTRICTED_VIEW, SEAT_WHEELCHAIR, SeatId, SeatMap};

/// A row, or part of a row, that no aisle interrupts.
#[derive(Debug, Clone)]
pub(crate) struct Stretch {
    /// First position.
    pub(crate) first: u32,
    /// The number of seats.
    pub(crate) len: u32,
    /// The index of the stretch's first word in the seat bitmaps. No two stretches share a word.
    pub(crate) word: u32,
    /// The number of stretches nearer to the focus.
    pub(crate) rank: u32,
    /// Its section, by index in the map.
    pub(crate) section: u16,
    /// See [`SeatMap::original_section`].
    pub(crate) original_section: u16,
    /// The row's index across the whole map, in physical order.
    pub(crate) row: u32,
    /// The category of all its seats, if they share one.
    pub(crate) category: Option<u16>,
    /// The distance from the focus to the stretch's nearest seat.
    pub(crate) nearest: u64,
    /// The index of the nearest seat within the stretch. Set only if distances grow in both directions from that seat,
    /// as in any straight row. The total distances of equally long runs then grow in the same way.
    pub(crate) valley: Option<u32>,
}

impl Stretch {
    /// The word index and bit index of a position in the seat bitmaps.
    pub(crate) fn bit(&self, position: u32) -> (usize, u32) {
        let offset = position - self.first;
        ((self.word + offset / 64) as usize, offset % 64)
    }

    /// Its positions.
    pub(crate) fn line_ids(&self) -> std::ops::Range<u32> {
        self.first..self.first + self.len
    }
}

/// The seats of a showtime, laid out for searching.
#[derive(Debug)]
pub(crate) struct Layout {
    /// The stretches, sorted by position.
    pub(crate) stretches: Vec<Stretch>,
    /// The stretches sorted by distance, then by position.
    pub(crate) by_distance: Vec<Stretch>,
    /// The mapping between seats and positions. `None` if each position equals its seat id.
    order: Option<PositionMapping>,
    /// Stretch of each position.
    stretch_of: Vec<u32>,
    /// Category of each position.
    pub(crate) categories: Vec<u16>,
    /// Flags of each position.
    pub(crate) flags: Vec<u8>,
    /// Prefix sums of distances: positions `a..b` have a total distance of `sums[b] - sums[a]`.
    sums: Vec<u64>,
    /// The number of words in a bitmap with one bit per seat.
    pub(crate) words: usize,
    /// A bitmap of wheelchair spaces and companion seats, which are assigned only on request.
    pub(crate) reserved: Vec<u64>,
    /// A bitmap of the seats with a restricted view.
    pub(crate) restricted: Vec<u64>,
    /// Whether any seat has a restricted view.
    pub(crate) has_restricted: bool,
    /// A bitmap of wheelchair spaces.
    pub(crate) spaces: Vec<u64>,
    /// A bitmap of the first seat in each adjacent pair of a wheelchair space and a companion seat.
    pub(crate) pairs: Vec<u64>,
    /// Indexes in `by_distance` of the stretches that have a wheelchair space.
    pub(crate) with_space: Vec<u32>,
    /// Indexes in `by_distance` of the stretches that have a wheelchair space beside a companion seat.
    pub(crate) with_pair: Vec<u32>,
    /// The number of removed seats in each category.
    pub(crate) removed: Vec<u32>,
}

#[derive(Debug)]
struct PositionMapping {
    seat_at: Vec<SeatId>,
    position_of: Vec<u32>,
}

impl PositionMapping {
    fn new(seat_at: Vec<SeatId>) -> Option<Self> {
        if seat_at.is_sorted() {
            return None;
        }
        let mut position_of = vec![0; seat_at.len()];
        seat_at.iter().zip(0..).for_each(|(seat, position)| position_of[seat.0 as usize] = position);
        Some(Self { seat_at, position_of })
    }
}

/// Seats that are only chosen for buyers who ask for them.
pub(crate) const RESERVED: u8 = SEAT_WHEELCHAIR | SEAT_COMPANION;

impl Layout {
    /// Builds the layout. Adjacency follows the seats' coordinates with `seats_by_place`, and the plan's listing order
    /// otherwise.
    pub(crate) fn new(map: &SeatMap, seats_by_place: bool) -> Self {
        let [focus_x, focus_y] = map.focus();
        let distance = |x: i32, y: i32| {
            let dx = i64::from(x).abs_diff(focus_x);
            let dy = i64::from(y).abs_diff(focus_y);
            (dx * dx + dy * dy).isqrt()
        };
        let count = map.seat_count();
        let mut layout = Self {
            stretches: Vec::new(),
            by_distance: Vec::new(),
            order: None,
            stretch_of: Vec::with_capacity(count),
            categories: Vec::with_capacity(count),
            flags: Vec::with_capacity(count),
            sums: Vec::with_capacity(count + 1),
            words: 0,
            reserved: Vec::new(),
            restricted: Vec::new(),
            has_restricted: map.seats().any(|seat| seat.flags & SEAT_RESTRICTED_VIEW != 0),
            spaces: Vec::new(),
            pairs: Vec::new(),
            with_space: Vec::new(),
            with_pair: Vec::new(),
            removed: vec![0; map.categories.len()],
        };
        layout.sums.push(0);
        let mut seat_at = Vec::with_capacity(count);
        let mut row_number = 0;
        let mut sum = 0;
        let mut first_seat = 0;
        for (index, section) in map.sections.iter().enumerate() {
            let section_number = u16::try_from(index).expect("bounded by SeatMap::check");
            let original_section = map.original_section(index) as u16;
            let mut first_seats = Vec::with_capacity(section.rows.len());
            for row in &section.rows {
                first_seats.push(first_seat);
                first_seat += row.seats.len() as u32;
            }
            for placed in if seats_by_place { by_position(section) } else { as_listed(section) } {
                let listed = &section.rows[placed.row].seats;
                for part in placed.seats.split_inclusive(|seat| seat.has_aisle) {
                    let number = layout.stretches.len() as u32;
                    let first = seat_at.len() as u32;
                    let seats = || part.iter().map(|seat| &listed[seat.index]);
                    let away: Vec<u64> = seats().map(|seat| distance(seat.x, seat.y)).collect();
                    let (nearest, valley) = valley(&away);
                    for (seat, away) in seats().zip(away) {
                        sum += away;
                        layout.sums.push(sum);
                        layout.stretch_of.push(number);
                        layout.categories.push(seat.category.0);
                        layout.flags.push(seat.flags);
                        layout.removed[usize::from(seat.category.0)] += u32::from(seat.is_removed());
                    }
                    seat_at.extend(part.iter().map(|seat| SeatId(first_seats[placed.row] + seat.index as u32)));
                    let len = part.len() as u32;
                    let category = listed[part[0].index].category.0;
                    let category = seats().all(|seat| seat.category.0 == category).then_some(category);
                    layout.stretches.push(Stretch {
                        first,
                        len,
                        word: 0,
                        rank: 0,
                        section: section_number,
                        original_section,
                        row: row_number,
                        category,
                        nearest,
                        valley,
                    });
                }
                row_number += 1;
            }
        }
        layout.order = PositionMapping::new(seat_at);
        let mut order: Vec<u32> = (0..layout.stretches.len() as u32).collect();
        order.sort_by_key(|&number| (layout.stretches[number as usize].nearest, number));
        // Store the bits in the order in which the search visits them.
        for (number, rank) in order.into_iter().zip(0..) {
            let stretch = &mut layout.stretches[number as usize];
            stretch.rank = rank;
            stretch.word = layout.words as u32;
            layout.words += stretch.len.div_ceil(64) as usize;
            layout.by_distance.push(stretch.clone());
            let flags: Vec<u8> = stretch.line_ids().map(|position| layout.flags[position as usize]).collect();
            let bits = |is: &dyn Fn(usize) -> bool| {
                let words = (0..flags.len()).step_by(64).map(|from| from..flags.len().min(from + 64));
                let word = |seats: std::ops::Range<usize>| {
                    seats.clone().filter(|&seat| is(seat)).fold(0, |bits: u64, seat| bits | 1 << (seat - seats.start))
                };
                words.map(word).collect::<Vec<u64>>()
            };
            let spaces = bits(&|seat| flags[seat] & SEAT_WHEELCHAIR != 0);
            let pairs = bits(&|seat| flags.get(seat + 1).is_some_and(|&next| is_pair(flags[seat], next)));
            layout.with_space.extend(spaces.iter().any(|&word| word != 0).then_some(rank));
            layout.with_pair.extend(pairs.iter().any(|&word| word != 0).then_some(rank));
            layout.reserved.extend(bits(&|seat| flags[seat] & RESERVED != 0));
            layout.restricted.extend(bits(&|seat| flags[seat] & SEAT_RESTRICTED_VIEW != 0));
            layout.spaces.extend(spaces);
            layout.pairs.extend(pairs);
        }
        layout
    }

    /// The number of seats.
    pub(crate) fn len(&self) -> usize {
        self.categories.len()
    }

    /// The position of a seat.
    #[inline]
    pub(crate) fn position(&self, seat: SeatId) -> u32 {
        self.order.as_ref().map_or(seat.0, |order| order.position_of[seat.0 as usize])
    }

    /// The seat at a position.
    #[inline]
    pub(crate) fn seat(&self, position: u32) -> SeatId {
        self.order.as_ref().map_or(SeatId(position), |order| order.seat_at[position as usize])
    }

    /// The stretch in which a position lies.
    pub(crate) fn stretch(&self, position: u32) -> &Stretch {
        &self.stretches[self.stretch_of[position as usize] as usize]
    }

    /// The word index and bit index of a position in the seat bitmaps.
    pub(crate) fn bit(&self, position: u32) -> (usize, u32) {
        self.stretch(position).bit(position)
    }

    /// The positions adjacent to `position`.
    pub(crate) fn beside(&self, position: u32) -> impl Iterator<Item = u32> {
        let positions = self.stretch(position).line_ids();
        [position.checked_sub(1), position.checked_add(1)]
            .into_iter()
            .flatten()
            .filter(move |other| positions.contains(other))
    }

    /// The sum of the distances of positions `from..to`.
    pub(crate) fn distance(&self, from: u32, to: u32) -> u64 {
        self.sums[to as usize] - self.sums[from as usize]
    }
}

/// Whether one of two seats is a wheelchair space and the other a companion seat.
pub(crate) fn is_pair(one: u8, other: u8) -> bool {
    let is = |space: u8, seat: u8| space & SEAT_WHEELCHAIR != 0 && seat & SEAT_COMPANION != 0;
    is(one, other) || is(other, one)
}

/// The least distance, and its index if distances only grow from there in both directions.
fn valley(away: &[u64]) -> (u64, Option<u32>) {
    let (at, &nearest) = away.iter().enumerate().min_by_key(|(_, away)| **away).expect("a run has at least one seat");
    let (before, after) = away.split_at(at);
    let is_valley = before.is_sorted_by(|near, far| near >= far) && after.is_sorted();
    (nearest, is_valley.then_some(at as u32))
}
