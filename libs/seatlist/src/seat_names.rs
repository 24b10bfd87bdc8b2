//! Parses row and seat names, including ranges and lists.

use crate::columns::normalise;
use vestibule_engine::plan::{ListedSeat, is_mark};

/// The maximum number of seats in a range.
const RANGE_MAX: u64 = 1_000;
/// A seat number from this one on may be a count of places, unless its row has other high numbers.
pub(crate) const COUNT_MIN: u64 = 100;
/// Redundant prefixes, as in "Row 5".
const PREFIXES: [&str; 8] = ["reihe ", "row ", "platz ", "plätze ", "seat ", "seats ", "sitz ", "sitze "];
/// Placeholders that software writes for a missing value.
const MISSING_VALUES: [&str; 7] = ["nan", "inf", "infinity", "n/a", "null", "none", "undefined"];
/// Words for standing room, after [`normalise`] and with spaces removed.
const STANDING: &str = "stehplatze stehplaetze stehplatz stehend standing standingplaces standingroom generaladmission \
    debout placesdebout staanplaatsen depie inpiedi postiinpiedi stojace miejscastojace";
/// Range separators.
const RANGE_SEPARATORS: [&str; 11] = ["-", "\u{2010}", "\u{2011}", "–", "—", "−", "...", "..", "…", " bis ", " to "];
/// Month abbreviations in English and German.
const MONTHS: &str = "jan feb mar mrz apr mai may jun jul aug sep okt oct nov dez dec";

/// Returns a row or seat name without redundant prefixes or spreadsheet formatting. The error explains why the text is
/// not a name.
pub(crate) fn name(text: &str) -> Result<&str, String> {
    let text = text.trim();
    if is_date(text) {
        return Err(format!(
            "“{text}” was turned into a date by the spreadsheet. Format the cell as text and type it again"
        ));
    }
    if text.starts_with('#') && text.ends_with(['!', '?', 'A'])
        || MISSING_VALUES.contains(&text.to_lowercase().as_str())
    {
        return Err(format!("“{text}” is a placeholder for a missing value"));
    }
    let start = text.char_indices().find(|(_, letter)| *letter == ' ').map_or(0, |(at, _)| at + 1);
    let is_title = PREFIXES.contains(&text[..start].to_lowercase().as_str());
    let text = if is_title { text[start..].trim() } else { text };
    if text.contains("E+") && text.parse::<f64>().is_ok() {
        return Err(format!("“{text}” was shortened by the spreadsheet. Format the cell as text and type it again"));
    }
    // Spreadsheets turn 1 into 1.0.
    let whole = text
        .split_once(['.', ','])
        .filter(|(whole, part)| is_number(whole) && !part.is_empty() && part.bytes().all(|digit| digit == b'0'));
    Ok(whole.map_or(text, |(whole, _)| whole))
}

/// The seats in a cell.
#[derive(Debug, Default)]
pub(crate) struct Seats {
    pub(crate) numbers: Vec<String>,
    /// Whether one of these numbers may stand for several seats.
    pub(crate) are_ambiguous: bool,
    /// Whether a letter range includes I or O, which many venues skip.
    pub(crate) have_i_or_o: bool,
}

/// The seats that a cell names: `12`, `1-12`, `A1-A4`, `A-F`, `1-9 odd`, `1, 3, …, 9` or `1-5, 8-12`.
pub(crate) fn seats(text: &str) -> Result<Seats, String> {
    let text = name(text)?;
    let mut seats = Seats::default();
    if text.starts_with(['=', '+', '@']) {
        seats.numbers.push(text.to_owned());
        return Ok(seats);
    }
    let parts = text.split([',', ';', '&']).flat_map(|part| part.split(" und ")).flat_map(|part| part.split(" and "));
    let mut parts = parts.map(str::trim).peekable();
    while let Some(part) = parts.next() {
        if seats.numbers.len() as u64 > 10 * RANGE_MAX {
            return Err(format!("“{part}” would be more than {RANGE_MAX} seats"));
        }
        if matches!(part, ".." | "..." | "…") {
            let between = parts.peek().and_then(|last| expand_ellipsis(&seats.numbers, last));
            seats
                .numbers
                .extend(between.ok_or_else(|| format!("“{text}” is not a clear range: list the seats instead"))?);
            continue;
        }
        if let Some(letters) = letters(part) {
            seats.have_i_or_o |= letters[1..letters.len() - 1].iter().any(|name| name.ends_with(['I', 'O', 'i', 'o']));
            seats.numbers.extend(letters);
            continue;
        }
        if part.is_empty() {
            return Err(if text.is_empty() {
                "the seat has no number".into()
            } else {
                format!("“{text}” leaves a seat out")
            });
        }
        match range(part) {
            None => {
                let number = name(part)?;
                seats.are_ambiguous |= may_be_several(number) || may_be_a_remark(number);
                seats.numbers.push(number.to_owned());
            }
            Some(Range { first, last, .. }) if first.abs_diff(last) >= RANGE_MAX => {
                return Err(format!("“{part}” would be more than {RANGE_MAX} seats"));
            }
            Some(Range { letters, first, last, parity, width }) => {
                let is_meant = |number: &u64| parity.is_none_or(|parity| number % 2 == parity);
                let numbers = (first.min(last)..=first.max(last)).filter(is_meant);
                let numbers = numbers.map(|number| format!("{letters}{number:0width$}"));
                if first <= last { seats.numbers.extend(numbers) } else { seats.numbers.extend(numbers.rev()) }
            }
        }
    }
    Ok(seats)
}

/// The seat numbers that a text names: `12`, `1-12`, `A1-A4`, `A-F`, `1-9 odd`, `1, 3, …, 9` or `1-5, 8-12`. `None` if
/// the text is empty, a date, or an unclear or very long range.
///
/// ```
/// assert_eq!(vestibule_seatlist::seat_numbers("1-5 odd, 8").unwrap(), ["1", "3", "5", "8"]);
/// ```
pub fn seat_numbers(text: &str) -> Option<Vec<String>> {
    seats(text).ok().map(|seats| seats.numbers)
}

/// Whether a text looks like the number of one seat, and not like several seats, a remark or a count.
/// `row` has the other seat numbers of its row.
pub fn is_plausible_seat_number(number: &str, row: &[&str]) -> bool {
    let is_count = leading_number(number).is_some_and(|count| count >= COUNT_MIN)
        && row.iter().all(|other| leading_number(other).is_none_or(|other| other < COUNT_MIN / 2));
    !may_be_several(number) && !may_be_a_remark(number) && !is_count
}

/// The number with which a text begins.
pub(crate) fn leading_number(text: &str) -> Option<u64> {
    text.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}

/// Splits `4-6 gesperrt` and `12*` into seats and a remark. `12 left` is a name.
pub(crate) fn split_remark(text: &str) -> (&str, &str) {
    let end = text.rfind(|letter: char| letter.is_ascii_digit()).map_or(text.len(), |last| last + 1);
    let start = text[end..].find([' ', '(', '*', '♿']).map_or(text.len(), |at| end + at);
    let seats = &text[..start];
    let remark = text[start..].trim();
    let has_parity = normalise(remark).split_whitespace().any(|word| parity(&format!(" {word}")).1.is_some());
    if !has_parity && (remark.starts_with('*') || is_mark(remark)) { (seats, remark) } else { (text, "") }
}

/// Parses rows, using the same syntax as seats. `1-1`, `2-1` and `Left, front` are single names.
pub(crate) fn rows(text: &str) -> Result<Seats, String> {
    let text = name(text)?;
    let is_name = range(text).is_some_and(|range| range.first >= range.last);
    let several = seats(text).ok().filter(|rows| !is_name && !rows.are_ambiguous);
    let one = || Seats { numbers: vec![text.to_owned()], are_ambiguous: may_be_several(text), have_i_or_o: false };
    Ok(several.unwrap_or_else(one))
}

/// Infers rows from seat names such as A1, A2 and B1, for lists without a row column.
pub(crate) fn infer_rows(seats: &mut [ListedSeat]) {
    let split = |seat: &ListedSeat| {
        let name = seat.number.replacen(['-', ' '], "", 1);
        let both = split_prefix_and_number(&name).filter(|(row, _)| (1..=2).contains(&row.len()));
        both.map(|(row, number)| (row.to_owned(), number.to_owned()))
    };
    let names: Vec<_> = seats.iter().map(split).collect();
    let mut rows = names.iter().flatten().map(|(row, _)| row);
    if rows.next().is_some_and(|first| rows.any(|row| row != first)) {
        for (seat, name) in seats.iter_mut().zip(names) {
            if let Some((row, number)) = name {
                seat.row = row;
                seat.number = number;
            }
        }
    }
}

/// Whether the text means standing room.
pub(crate) fn is_standing(text: &str) -> bool {
    let word: String = normalise(text).split_whitespace().collect();
    STANDING.split_whitespace().any(|known| known == word)
}

/// Extracts the standing capacity from a cell such as `3000 Stehplätze`, `3000 GA` or `Standing: 1,200`.
pub(crate) fn standing_capacity(text: &str) -> Option<&str> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let first = text.find(is_digit)?;
    let last = text.rfind(is_digit)?;
    let words = format!("{} {}", &text[..first], &text[last + 1..]);
    // “Stehplatz 12” is one place with a number.
    let is_one = first > 0 && normalise(&words).trim() == "stehplatz";
    // “GA” is general admission only after the number. Before it, it may be a row.
    let is_general_admission = first == 0 && text[last + 1..].eq_ignore_ascii_case(" GA");
    (is_general_admission || is_standing(&words) && !is_one).then(|| &text[first..=last])
}

/// Expands an ellipsis into the numbers between `before` and `last`.
fn expand_ellipsis(before: &[String], last: &str) -> Option<Vec<String>> {
    let number = |text: &str| text.parse::<u32>().ok().map(i64::from);
    let (latest, earlier) = before.split_last()?;
    let from = number(latest)?;
    let last = number(last)?;
    let step = earlier.last().map_or(Some((last - from).signum()), |earlier| Some(from - number(earlier)?))?;
    let steps = (last - from).checked_div(step).filter(|steps| (1..RANGE_MAX as i64).contains(steps))?;
    let width = if latest.starts_with('0') { latest.len() } else { 0 };
    (from + steps * step == last).then(|| (1..steps).map(|at| format!("{:0width$}", from + at * step)).collect())
}

/// Expands a letter range into two or more names: `A-F`, `AA-DD`, `BA-BD`.
fn letters(text: &str) -> Option<Vec<String>> {
    let (first, last) = RANGE_SEPARATORS.iter().find_map(|mark| text.split_once(mark))?;
    let first = first.trim().as_bytes();
    let last = last.trim().as_bytes();
    let all = || first.iter().chain(last);
    let (from, to, before) = match (first, last) {
        _ if !all().all(u8::is_ascii_uppercase) && !all().all(u8::is_ascii_lowercase) || first == last => return None,
        (&[from], &[to]) => (from, to, None),
        (&[before, from], &[same, to]) if before == same => (from, to, Some(before)),
        (&[from, again], &[to, once_more]) if (from, to) == (again, once_more) => (from, to, None),
        _ => return None,
    };
    let name = |letter| [before.unwrap_or(letter), letter][..first.len()].iter().copied().map(char::from).collect();
    Some(if from < to { (from..=to).map(name).collect() } else { (to..=from).rev().map(name).collect() })
}

/// Whether a name may denote several seats: `2 4 6`, `1-4+6`, `A-CC`, `A/B`.
fn may_be_several(name: &str) -> bool {
    let numbers = name.split(|letter: char| !letter.is_ascii_digit()).filter(|number| !number.is_empty()).count();
    let is_short = |word: &&str| (1..=2).contains(&word.chars().count());
    numbers > 1 || numbers == 0 && name.split(|letter: char| !letter.is_alphabetic()).filter(is_short).count() > 1
}

/// Whether a name ends like a remark: `12 Plätze`, `all`. A word before the number is part of the name: `Table 4`.
pub(crate) fn may_be_a_remark(name: &str) -> bool {
    let last = name.rsplit(|letter: char| !letter.is_alphabetic()).find(|word| !word.is_empty());
    !name.ends_with(|letter: char| letter.is_ascii_digit()) && last.is_some_and(|word| word.chars().count() > 2)
}

/// A numeric range of seats.
struct Range<'a> {
    /// The letters before each number.
    letters: &'a str,
    first: u64,
    last: u64,
    /// `Some(1)` for odd numbers only, `Some(0)` for even numbers only.
    parity: Option<u64>,
    /// The zero-padded width of the numbers.
    width: usize,
}

fn range(text: &str) -> Option<Range<'_>> {
    let (text, parity) = parity(text);
    let (first, last) = RANGE_SEPARATORS.iter().find_map(|mark| text.split_once(mark))?;
    let (letters, first) = split_prefix_and_number(first)?;
    let (others, last) = split_prefix_and_number(last)?;
    let width =
        [first, last].into_iter().filter(|digits| digits.starts_with('0')).map(str::len).max().unwrap_or(0).min(20);
    let first = first.parse().ok()?;
    let last = last.parse().ok()?;
    let is_clear = letters == others && (parity.is_none() || first != last);
    is_clear.then_some(Range { letters, first, last, parity, width })
}

/// Splits text such as `1-9 odd` into a range and its parity.
fn parity(text: &str) -> (&str, Option<u64>) {
    let (rest, word) = text.rsplit_once(' ').unwrap_or((text, ""));
    match word.trim_matches(['(', ')']).to_lowercase().as_str() {
        "odd" | "ungerade" => (rest, Some(1)),
        "even" | "gerade" => (rest, Some(0)),
        _ => (text, None),
    }
}

/// Splits text such as `A12` into a prefix and a number.
pub(crate) fn split_prefix_and_number(text: &str) -> Option<(&str, &str)> {
    let text = text.trim();
    let (letters, number) = text.split_at(text.find(|letter: char| letter.is_ascii_digit())?);
    (letters.len() <= 20 && letters.chars().all(char::is_alphabetic) && is_number(number)).then_some((letters, number))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit())
}

/// Whether the text is a date, such as `01.12.2026`, `1. Dez`, `Dec-01` or `2026-12-01`.
fn is_date(text: &str) -> bool {
    if !text.contains(['.', '/', '-', ' ']) || !text.contains(|letter: char| letter.is_ascii_digit()) {
        return false;
    }
    let plain = normalise(text);
    let parts: Vec<&str> = plain.split_whitespace().collect();
    if !matches!(parts.len(), 2..=3) {
        return false;
    }
    let is_month = |part: &&str| {
        part.get(..3).is_some_and(|start| part.len() <= 9 && MONTHS.split(' ').any(|month| month == start))
    };
    let numbers = parts.iter().filter(|part| is_number(part)).count();
    let has_year = parts.len() == 3 && [parts[0], parts[2]].iter().any(|part| part.len() == 4);
    let is_parted = text.contains(['.', '/', '-']) && !text.contains([',', ';', '&']);
    (numbers == 3 && has_year && is_parted) || (numbers + 1 == parts.len() && parts.iter().any(is_month))
}
