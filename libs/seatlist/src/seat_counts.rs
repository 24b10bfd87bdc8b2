//! Reads the columns that say where a line's seats end, or how many there are.

use crate::columns::{Columns, Field, SeatTitle};
use crate::line::Line;
use crate::prices::whole_number;
use crate::seat_names::{self, Seats};
use std::collections::BTreeMap;
use std::ops::Range;
use vestibule_engine::plan::{ListedSeat, PlanProblems};

/// The number of unread counts that get a warning of their own.
const WARNINGS_MAX: usize = 10;

/// The seats that a line names. The error has the column that is wrong.
pub(crate) fn seats_of(line: &Line, columns: &Columns) -> Result<Seats, (Field, String)> {
    let text = columns.text(line, Field::Seat);
    let text = seat_names::split_remark(&text).0;
    let parse = |field, text: &str| seat_names::seats(text).map_err(|reason| (field, reason));
    if columns.seat_title() == SeatTitle::Count
        && let Some(count) = whole_number(text)
    {
        return parse(Field::Seat, &counted("1", count).map_err(|reason| (Field::Seat, reason))?);
    }
    let seats = parse(Field::Seat, text)?;
    let last = columns.text(line, Field::LastSeat);
    let last = seat_names::name(&last).map_err(|reason| (Field::LastSeat, reason))?;
    let count = columns.text(line, Field::SeatCount);
    let count = match seat_names::name(&count).ok().and_then(whole_number) {
        None if !count.is_empty() => return Err((Field::SeatCount, format!("“{count}” is not a number of seats"))),
        count => count,
    };
    let unclear = || (Field::LastSeat, format!("“{text}-{last}” is not a clear range: list the seats instead"));
    let mut span = match (&seats.numbers[..], last, count) {
        ([first], "", Some(count)) => {
            return parse(Field::SeatCount, &counted(first, count).map_err(|reason| (Field::SeatCount, reason))?);
        }
        (_, "", _) => return Ok(seats),
        ([.., known], ..) if known == last => seats,
        ([first], ..) => {
            let span = parse(Field::LastSeat, &format!("{first}-{last}"))?;
            if span.numbers.len() < 2 {
                return Err(unclear());
            }
            span
        }
        _ => return Err(unclear()),
    };
    match count.map(|count| count as usize) {
        None => {}
        Some(count) if count == span.numbers.len() => {}
        // Ten seats from 1 to 19 are the odd ones.
        Some(count) if count * 2 == span.numbers.len() + 1 => {
            span.numbers = span.numbers.into_iter().step_by(2).collect()
        }
        Some(count) => {
            return Err((Field::SeatCount, format!("“{text}-{last}” are {} seats, not {count}", span.numbers.len())));
        }
    }
    Ok(span)
}

/// The notation for `count` consecutive seats.
fn counted(first: &str, count: u32) -> Result<String, String> {
    let start =
        seat_names::split_prefix_and_number(first).and_then(|(prefix, it)| Some((prefix, it.parse::<u32>().ok()?)));
    match (count, start) {
        (0, _) => Err("“0” is not a number of seats".to_owned()),
        (1, _) => Ok(first.to_owned()),
        (_, Some((prefix, start))) => Ok(format!("{first}-{prefix}{}", u64::from(start) + u64::from(count) - 1)),
        (_, None) => Err(format!("it is unclear which seats follow “{first}”: list the seats instead")),
    }
}

/// The capacities and counts that lines give beside their seats. They may describe the line, its row, its section or
/// the venue, so they can only be checked at the end.
#[derive(Default)]
pub(crate) struct StatedCounts(Vec<StatedCount>);

struct StatedCount {
    line: u64,
    field: Field,
    count: u32,
    /// The indexes of the line's seats.
    seats: Range<usize>,
}

impl StatedCounts {
    pub(crate) fn record(&mut self, line: &Line, columns: &Columns, seats: Range<usize>) {
        for field in [Field::Capacity, Field::SeatCount] {
            let text = columns.text(line, field);
            let number = seat_names::name(&text).unwrap_or_default().trim_matches(|it: char| !it.is_ascii_digit());
            if let Some(count @ 1..) = whole_number(number)
                && !seats.is_empty()
            {
                self.0.push(StatedCount { line: line.number, field, count, seats: seats.clone() });
            }
        }
    }

    /// Warns about each count that matches nothing that was read. `areas` has the capacities of standing areas.
    pub(crate) fn check(
        &self,
        seats: &[ListedSeat],
        areas: &BTreeMap<usize, u32>,
        columns: &Columns,
        warnings: &mut PlanProblems,
    ) {
        if self.0.is_empty() {
            return;
        }
        let places = |at: usize| u64::from(areas.get(&at).copied().unwrap_or(1));
        let groups = |at: usize| {
            let ListedSeat { section, row, .. } = &seats[at];
            [(None, None), (Some(section), None), (Some(section), Some(row))]
        };
        let mut sums = BTreeMap::<_, u64>::new();
        for at in 0..seats.len() {
            groups(at).into_iter().for_each(|group| *sums.entry(group).or_default() += places(at));
        }
        let mut unread = self.0.iter().filter_map(|stated| {
            let own: u64 = stated.seats.clone().map(places).sum();
            let mut known = groups(stated.seats.start).map(|group| sums[&group]).into_iter().chain([own]);
            (!known.any(|sum| sum == u64::from(stated.count))).then_some((stated, own))
        });
        for (StatedCount { line, field, count, .. }, own) in unread.by_ref().take(WARNINGS_MAX) {
            let message = format!(
                "“{count}” is not read, and the line counts as {own}: write several seats like “1-12”, and standing places like “300 standing” in a line of their own"
            );
            warnings.push(format!("lines[{line}]"), columns.location(*line, *field), message);
        }
        warnings.more += unread.count();
    }
}
