//! Infers the physical order of rows and seats from their names in a seat list.

/// A seat from a seat list, which has a name but no coordinates.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ListedSeat {
    /// Its section.
    pub section: String,
    /// Its row, which may have no name.
    pub row: String,
    /// The number on the seat.
    pub number: String,
    /// Its price category; empty for a seat that is not for sale.
    pub category: String,
    /// The `SEAT_*` flags, except `SEAT_GAP_AFTER`.
    pub flags: u8,
}

/// The maximum gap left for missing seat numbers in a row, in seat widths.
const MISSING_MAX: u64 = 4;

/// Parses the numbers in these names, if all share one prefix: `1`, `2`, or `A1`, `A2`.
fn numbers<'a>(names: impl Iterator<Item = &'a str>) -> Option<Vec<u64>> {
    let mut common = None;
    let number = |name: &'a str| {
        let (letters, digits) = name.split_at(name.find(|letter: char| letter.is_ascii_digit())?);
        let number = digits.parse().ok()?;
        let first_letters = *common.get_or_insert(letters);
        (first_letters == letters).then_some(number)
    };
    names.map(number).collect()
}

fn sort_by_numbers<T, K: Ord>(things: &mut Vec<T>, numbers: Vec<u64>, key: impl Fn(u64) -> K) {
    let mut both: Vec<(u64, T)> = numbers.into_iter().zip(things.drain(..)).collect();
    both.sort_by_key(|(number, _)| key(*number));
    things.extend(both.into_iter().map(|(_, thing)| thing));
}

/// Puts row 1 or A at the front and corrects lexicographic order, so that AA follows Z. Other orders are kept.
pub(super) fn sort_rows_front_to_back<T>(rows: &mut Vec<(&str, T)>) {
    let names = || rows.iter().map(|(name, _)| *name);
    let is_roman = names().all(|name| name.chars().all(|letter| "IVX".contains(letter)));
    let is_text = names().is_sorted() || names().rev().is_sorted();
    // AA, B, C is a real row order, whereas A, AA, B comes from a text sort.
    let is_between = rows.windows(2).any(|two| two[1].0.starts_with(two[0].0) || two[0].0.starts_with(two[1].0));
    if let Some(numbers) = numbers(names()) {
        sort_by_numbers(rows, numbers, |number| number);
    } else if is_text && is_between && !is_roman && names().all(|name| name.len() <= 3) {
        rows.sort_by_key(|&(name, _)| {
            let number = name.trim_end_matches(char::is_alphabetic).parse::<u64>().unwrap_or(u64::MAX);
            (number, name.len(), name)
        });
    } else if rows.is_sorted_by(|(back, _), (front, _)| (back.len(), back) > (front.len(), front)) {
        rows.reverse();
    }
}

/// Orders the seats of a row and returns their offsets, in seat widths. Missing numbers leave gaps.
///
/// The listed order is kept if it ascends, descends or changes direction once. Odd and even numbers that are listed
/// separately run from the middle to opposite walls. Any other order is sorted.
pub(super) fn arrange_row_seats(seats: &mut Vec<&ListedSeat>) -> Vec<i64> {
    let numbered = |seats: &[&ListedSeat]| numbers(seats.iter().map(|seat| &*seat.number));
    let mut are_apart = false;
    if let Some(numbers) = numbered(seats) {
        let ups: Vec<bool> = numbers.windows(2).map(|pair| pair[0] < pair[1]).collect();
        let turns = ups.windows(2).filter(|pair| pair[0] != pair[1]).count();
        let sides: Vec<usize> = numbers.chunk_by(|one, next| one % 2 == next % 2).map(<[u64]>::len).collect();
        // Seats with a remark may have their own line in the list, so one side can be split into several runs.
        are_apart =
            turns > 0 && (matches!(sides[..], [(2..), (2..)]) || sides.len() > 1 && sides.len() * 3 <= numbers.len());
        let left = numbers.first().map(|first| first % 2);
        if turns > 1 {
            let side = |number: u64| if are_apart && Some(number % 2) == left { -1 } else { 1 };
            sort_by_numbers(seats, numbers, |number| side(number) * i128::from(number));
        }
    }
    let numbers: Vec<Option<u64>> = match numbered(seats) {
        Some(numbers) => numbers.into_iter().map(Some).collect(),
        None => seats.iter().map(|seat| seat.number.parse().ok()).collect(),
    };
    let steps = || numbers.windows(2).map(|pair| Some(pair[0]?.abs_diff(pair[1]?)));
    let twos = steps().filter(|&step| step == Some(2)).count();
    let usual = if are_apart || twos * 2 > seats.len() { 2 } else { 1 };
    let mut place = 0;
    let others = steps().map(|step| {
        let missing = step.map_or(0, |step| (step / usual).saturating_sub(1));
        place += 1 + missing.min(MISSING_MAX) as i64;
        place
    });
    std::iter::once(0).chain(others).take(seats.len()).collect()
}
