//! Parsing and formatting of human-readable seat notation: `Stalls H 7–9, 12`.

use crate::cache::Layout;
use crate::common::error::ServiceError;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{Places, RowSpan, SeatId, SeatRow, Section};

/// The maximum number of input lines.
const LINES_MAX: usize = 2_000;
/// The maximum number of seats across all lines, including duplicates: five times the largest venue.
const SEATS_NAMED_MAX: usize = 1_000_000;

/// Parses one selection per line: `Stalls`, `Stalls H`, `Stalls H–K`, `Stalls H 7–9, 12`, or an API seat label such as
/// `Stalls-H-7`.
pub(crate) fn parse_seats(text: &str, layout: &Layout) -> Result<Vec<SeatId>, ServiceError> {
    let refused =
        |line: &str, reason: &str| ServiceError::InvalidSeatList { line: line.to_owned(), reason: reason.to_owned() };
    let mut seats = BTreeSet::new();
    let mut named = 0;
    for (index, line) in text.lines().map(str::trim).filter(|line| !line.is_empty()).enumerate() {
        if index == LINES_MAX {
            return Err(refused(line, &format!("there are more than {LINES_MAX} lines")));
        }
        let mut meanings = interpretations(line, layout);
        if meanings.is_empty() {
            meanings = self::interpretations(&strip_row_and_seat_words(line), layout);
        }
        let meant = meanings.pop_first().ok_or_else(|| refused(line, "there are no such seats"))?;
        if !meanings.is_empty() {
            return Err(refused(line, "this can mean different seats"));
        }
        named += meant.len();
        if named > SEATS_NAMED_MAX {
            return Err(refused(line, "the same seats are named again and again"));
        }
        seats.extend(meant);
    }
    Ok(seats.into_iter().collect())
}

/// Finds the seats that match a search text. If the text has no section, all sections are searched.
pub(crate) fn find(text: &str, layout: &Layout) -> Vec<SeatId> {
    parse_seats(text, layout).unwrap_or_else(|_| {
        let text = strip_row_and_seat_words(&format!(", {text}"));
        let mut rows = layout.index.rows();
        let mut found = Vec::new();
        let text = text.trim_start_matches([',', ' ']);
        for section in layout.map.sections.iter().filter(|_| text.contains(' ')) {
            let (spans, others) = rows.split_at(section.rows.len());
            rows = others;
            found.extend(parse_in_section(text, section, spans).into_iter().flatten());
        }
        found
    })
}

/// Like [`find`], for a search field, where `C12` also names a seat.
pub(crate) fn search(text: &str, layout: &Layout) -> Vec<SeatId> {
    let seats = find(text, layout);
    if !seats.is_empty() {
        return seats;
    }
    let words =
        text.split([' ', ',']).filter(|word| !["", "row", "seat", "reihe", "platz"].contains(&&*word.to_lowercase()));
    let bare = Vec::from_iter(words).join(" ");
    find(&separate_seat_number(&bare).unwrap_or(bare), layout)
}

/// Turns `A15` into `A 15`.
fn separate_seat_number(text: &str) -> Option<String> {
    let row = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
    (row.len() < text.len() && row.ends_with(char::is_alphabetic)).then(|| format!("{row} {}", &text[row.len()..]))
}

/// Removes the words for row and seat from the form printed on tickets: `Stalls, row H, seat 7`.
fn strip_row_and_seat_words(line: &str) -> String {
    let line = line.to_lowercase().replace('\u{a0}', " ");
    [", row ", ", seat ", ", reihe ", ", platz "].iter().fold(line, |line, word| line.replace(word, " "))
}

/// All interpretations of a line. There can be several, because section and row names may contain any character.
fn interpretations(line: &str, layout: &Layout) -> BTreeSet<Vec<SeatId>> {
    if let Some(seat) = layout.index.seat_id(line) {
        return BTreeSet::from([vec![seat]]);
    }
    let mut line = line.to_lowercase().replace(['–', '—'], "-").replace(" - ", "-");
    if !line.contains(' ') {
        // Possibly an API seat label with different capitalisation.
        line = line.replace('-', " ");
    }
    let mut found = BTreeSet::new();
    let mut added = Vec::new();
    let mut rows = layout.index.rows();
    for section in &layout.map.sections {
        let (spans, others) = rows.split_at(section.rows.len());
        rows = others;
        let meant = match strip_name(&line, &section.name) {
            None => continue,
            Some("") => BTreeSet::from([seats_of(spans)]),
            Some(rest) => parse_in_section(rest, section, spans),
        };
        if section.is_appended() { added.extend(meant.into_iter().flatten()) } else { found.extend(meant) }
    }
    // Seats that a correction has added belong to the section and row of the same name.
    if !added.is_empty() && found.len() <= 1 {
        return BTreeSet::from([found.into_iter().flatten().chain(added).collect()]);
    }
    found
}

fn parse_in_section(text: &str, section: &Section, spans: &[RowSpan]) -> BTreeSet<Vec<SeatId>> {
    let row = |name: &str| section.rows.iter().position(|row| name_matches(&row.name, name));
    let span = text.split_once('-').and_then(|(from, to)| Some((row(from)?, row(to)?)));
    let mut found: BTreeSet<Vec<SeatId>> =
        span.into_iter().map(|(from, to)| seats_of(&spans[from.min(to)..=from.max(to)])).collect();
    for (row, span) in section.rows.iter().zip(spans) {
        found.extend(match strip_name(text, &row.name) {
            None => None,
            Some("") => Some(seats_of(std::slice::from_ref(span))),
            Some(rest) => parse_in_row(rest, row, span.first),
        });
    }
    found
}

/// Parses seats within a row: `7–9, 12`. A numeric range includes every number in between, even if odd and even seats
/// are on opposite sides.
fn parse_in_row(text: &str, row: &SeatRow, first: SeatId) -> Option<Vec<SeatId>> {
    let exactly = |number: &str| row.seats.iter().position(|seat| seat.number == number);
    let position =
        |number: &str| exactly(number).or_else(|| row.seats.iter().position(|seat| name_matches(&seat.number, number)));
    let mut positions = BTreeSet::new();
    for part in text.split(',').map(str::trim) {
        if let Some(one) = position(part) {
            positions.insert(one);
            continue;
        }
        let (from, to) = part.split_once('-')?;
        let from_position = position(from)?;
        let to_position = position(to)?;
        match (from.parse::<u32>(), to.parse::<u32>()) {
            (Ok(from), Ok(to)) => {
                let is_between =
                    |number: &str| number.parse().is_ok_and(|it| (from.min(to)..=from.max(to)).contains(&it));
                let seats = row.seats.iter().enumerate();
                positions.extend(seats.filter(|(_, seat)| is_between(&seat.number)).map(|(position, _)| position));
            }
            _ => positions.extend(from_position.min(to_position)..=from_position.max(to_position)),
        }
    }
    Some(positions.into_iter().map(|position| SeatId(first.0 + position as u32)).collect())
}

fn seats_of(rows: &[RowSpan]) -> Vec<SeatId> {
    rows.iter().flat_map(|row| row.first.0..row.first.0 + row.len).map(SeatId).collect()
}

/// Whether the text equals the name, ignoring case.
fn name_matches(name: &str, text: &str) -> bool {
    !name.is_empty() && strip_name(text, name) == Some("") && !text.ends_with([' ', ','])
}

/// Strips a name from the start of a lower-case text and returns the rest.
fn strip_name<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    // All whitespace characters match each other, and leading zeros are ignored.
    let is_number = !name.is_empty() && name.bytes().all(|digit| digit.is_ascii_digit());
    let (text, name) = if is_number { (strip_leading_zeros(text), strip_leading_zeros(name)) } else { (text, name) };
    let mut rest = text.chars();
    let is_same = |letter: char, typed: char| letter == typed || letter.is_whitespace() && typed.is_whitespace();
    if !name.chars().flat_map(char::to_lowercase).all(|letter| rest.next().is_some_and(|typed| is_same(letter, typed)))
    {
        return None;
    }
    let rest = rest.as_str();
    let next = rest.trim_start_matches([' ', ',']);
    (name.is_empty() || rest.is_empty() || next.len() < rest.len()).then_some(next)
}

fn strip_leading_zeros(mut text: &str) -> &str {
    while let Some(rest) =
        text.strip_prefix('0').filter(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit()))
    {
        text = rest;
    }
    text
}

/// Formats seats by row, in the notation that [`parse_seats`] accepts: `Stalls H 7–9, 12`.
pub(crate) fn format_seats(seats: &[SeatId], layout: &Layout) -> Vec<String> {
    let mut rows: BTreeMap<SeatId, (RowSpan, BTreeSet<usize>)> = BTreeMap::new();
    for &seat in seats {
        let Some(span) = layout.index.row_of(seat) else { continue };
        let (_, positions) = rows.entry(span.first).or_insert_with(|| (span, BTreeSet::new()));
        positions.insert((seat.0 - span.first.0) as usize);
    }
    let written = rows.into_values().filter_map(|(span, positions)| {
        let section = layout.map.sections.get(span.section as usize)?;
        let row = section.rows.get(span.row as usize)?;
        let name = if row.name.is_empty() { section.name.clone() } else { format!("{} {}", section.name, row.name) };
        Some(format!("{name} {}", format_numbers(row, &positions)))
    });
    written.collect()
}

/// The numbers of some seats of a row. Three or more in sequence are written as a range.
fn format_numbers(row: &SeatRow, chosen: &BTreeSet<usize>) -> String {
    let number = |position: &usize| row.seats[*position].number.as_str();
    let mut order: Vec<usize> = (0..row.seats.len()).collect();
    let is_counted = row.seats.iter().all(|seat| seat.number.parse::<u32>().is_ok());
    if is_counted {
        order.sort_by_key(|position| number(position).parse::<u32>().unwrap_or_default());
    }
    let runs = order.chunk_by(|a, b| chosen.contains(a) == chosen.contains(b));
    let mut parts = Vec::new();
    for run in runs.filter(|run| chosen.contains(&run[0])) {
        match run {
            [first, _, .., last] if is_counted && run.len() > 2 => {
                parts.push(format!("{}–{}", number(first), number(last)))
            }
            _ => parts.extend(run.iter().map(|position| number(position).to_owned())),
        }
    }
    parts.join(", ")
}

/// Formats seats and standing places: `Stalls H 7, 9`, `Standing × 2`.
pub(crate) fn format_places(places: &Places, layout: &Layout) -> Vec<String> {
    let areas = places.areas.iter().filter_map(|&(id, quantity)| {
        let area = layout.map.area(id)?;
        Some(format!("{} × {quantity}", area.name))
    });
    format_seats(&places.seats, layout).into_iter().chain(areas).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;
    use vestibule_engine::{Category, CategoryId, OrganisationId, Seat, SeatMap, VenueId, VenueRecord};

    /// A venue with separated odd and even seats, an unnamed row, and names that share a prefix.
    fn venue() -> Layout {
        let mut guid = 0;
        let mut row = |name: &str, numbers: &[&str]| {
            let seats = numbers.iter().map(|number| {
                guid += 1;
                let number = (*number).to_owned();
                let guid = guid.to_string();
                Seat { number, x: guid.len() as i32, guid, y: 0, category: CategoryId(0), flags: 0 }
            });
            SeatRow { name: name.to_owned(), seats: seats.collect() }
        };
        let sections = vec![
            ("Stalls", vec![row("H", &["1", "3", "5", "6", "4", "2"]), row("J", &["1", "2"]), row("K", &["1", "2"])]),
            ("Box", vec![row("3 A", &["7"]), row("7", &["12"]), row("12", &["1"])]),
            ("Box 3", vec![row("", &["1", "2", "Left"]), row("A", &["7", "8"])]),
        ];
        let sections = sections.into_iter().map(|(name, rows)| Section { name: name.to_owned(), rows }).collect();
        let category = Category { name: "All".to_owned(), color: String::new() };
        let map = SeatMap::new("Theatre".to_owned(), vec![category], sections, Vec::new()).expect("a map");
        let text = String::new;
        let record = VenueRecord {
            venue: VenueId(1),
            organisation: OrganisationId(1),
            name: text(),
            city: text(),
            country: text(),
            version: 1,
            seat_map_version: 1,
            map: Arc::new(map),
        };
        Layout::new(&record).unwrap_or_else(|_| panic!("a layout"))
    }

    fn normalise(text: &str, layout: &Layout) -> String {
        match parse_seats(text, layout) {
            Ok(seats) => format_seats(&seats, layout).join("; "),
            Err(ServiceError::InvalidSeatList { line, .. }) => line + "?",
            Err(other) => panic!("{other}"),
        }
    }

    #[test]
    fn parses_common_notations() {
        let venue = venue();
        for (text, meant) in [
            ("Stalls H 2–5", "Stalls H 2–5"),
            ("stalls h 5 - 2", "Stalls H 2–5"),
            ("Stalls H 1, 3", "Stalls H 1, 3"),
            ("Stalls-H-3", "Stalls H 3"),
            ("Stalls, row H, seat 3", "Stalls H 3"),
            ("Stalls, Reihe\u{a0}H, Platz\u{a0}3", "Stalls H 3"),
            ("stalls-h-3", "Stalls H 3"),
            ("Stalls H", "Stalls H 1–6"),
            ("Stalls J–K\n\nStalls H 6", "Stalls H 6; Stalls J 1, 2; Stalls K 1, 2"),
            ("Stalls", "Stalls H 1–6; Stalls J 1, 2; Stalls K 1, 2"),
            ("Box 3 2", "Box 3 2"),
            ("Box 3 1-left", "Box 3 1, 2, Left"),
            ("Box 3 A 8", "Box 3 A 8"),
            ("Box 7 12", "Box 7 12"),
            ("Box 7-12", "Box 7 12; Box 12 1"),
            ("", ""),
        ] {
            assert_eq!(normalise(text, &venue), meant, "{text:?}");
        }
        // Unknown and ambiguous input is rejected.
        for text in ["Stalls H 7", "Stalls Z", "Stall", "Balcony", "Box 3 A 7", "Stalls H 1-9"] {
            assert_eq!(normalise(text, &venue), format!("{text}?"));
        }
        let long = "Stalls\n".repeat(LINES_MAX + 1);
        assert!(parse_seats(&long, &venue).is_err());
    }

    #[test]
    fn formatted_seats_round_trip() {
        let venue = venue();
        for chosen in 1..1_u32 << 10 {
            let seats: Vec<SeatId> = (0..10).filter(|seat| chosen >> seat & 1 == 1).map(SeatId).collect();
            let text = format_seats(&seats, &venue).join("\n");
            assert_eq!(parse_seats(&text, &venue).ok(), Some(seats), "{text}");
        }
    }
}
