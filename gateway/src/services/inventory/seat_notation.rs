//! Parsing and formatting of human-readable seat notation: `Stalls H 7–9, 12`.

use super::corrections::ADDED_SEATS_MAX;
use crate::cache::Layout;
use crate::common::list_error::ListError;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{Places, RowSpan, SeatId, SeatRow, Section};
use vestibule_seatlist::{SeatColumns, Table, TableError, TableRow, seat_numbers};

/// The maximum number of input lines.
const LINES_MAX: usize = 2_000;
/// The number of rows searched for a header.
const HEADER_SEARCH_ROWS: usize = 10;
/// The maximum number of seats across all lines, including duplicates: five times the largest venue.
const SEATS_NAMED_MAX: usize = 1_000_000;

/// Parses one selection per line: `Stalls`, `Stalls H`, `Stalls H–K`, `Stalls H 7–9, 12`, `Stalls H7`,
/// `Stalls row H seat 7`, or an API seat label such as `Stalls-H-7`.
///
/// It also takes rows of a spreadsheet: section, row and seats, or any columns below a seat list's header.
pub(crate) fn parse_seats(text: &str, layout: &Layout) -> Result<Vec<SeatId>, ListError> {
    if let Some((number, line)) = filled_lines(text).nth(LINES_MAX) {
        return Err(ListError::new(number, None, line.trim(), "seat-lines"));
    }
    let mut seats = BTreeSet::new();
    let mut named = 0;
    let mut add = |number: u64, meant: Vec<SeatId>| {
        named += meant.len();
        if named > SEATS_NAMED_MAX {
            return Err(ListError::new(number, None, &format_seats(&meant, layout).join("; "), "repeated-seats"));
        }
        seats.extend(meant);
        Ok(())
    };
    let has_header =
        || Table::read(text.as_bytes(), 1).is_ok_and(|it| it.rows.iter().any(|row| row.seat_columns().is_some()));
    let table = match Table::read(text.as_bytes(), usize::MAX) {
        Err(TableError::StrayQuote(quote)) if has_header() => {
            return Err(ListError::stray_quote(quote, text.as_bytes()));
        }
        // Typed lines need not be valid CSV.
        table => table.unwrap_or_default(),
    };
    let mut first_rows = table.rows.iter().enumerate().take(HEADER_SEARCH_ROWS);
    if let Some((header, columns)) = first_rows.find_map(|(at, row)| Some((at, row.seat_columns()?))) {
        // A line above the header may be a title, but also seats.
        if let Some(above) = table.rows[..header].first() {
            return Err(ListError::new(above.line, None, above.cells.join(" ").trim(), "seat-title"));
        }
        let mut cells = SeatCells::default();
        for row in &table.rows[1..] {
            cells = cells.next(row, columns);
            if cells.seats.text.is_empty() {
                return Err(cells.error(cells.seats, "no-seats"));
            }
            add(row.line, cells.resolve(layout)?)?;
        }
    } else {
        for (number, line) in filled_lines(text) {
            add(number, parse_line(number, line, layout)?)?;
        }
    }
    Ok(seats.into_iter().collect())
}

/// Parses the numbers of new seats in a row. Each line has numbers as a seat list writes them, and may be a row of a
/// spreadsheet that begins with that section and row.
pub(crate) fn parse_new_numbers(
    text: &str,
    section: &str,
    row: &str,
    layout: &Layout,
) -> Result<Vec<String>, ListError> {
    let rows = layout.map.rows().filter(|it| it.section.name == section && it.row.name == row);
    let existing = rows.flat_map(|it| &it.row.seats).filter(|seat| !seat.is_removed());
    let mut taken: BTreeSet<String> = existing.map(|seat| seat.number.clone()).collect();
    let mut numbers = Vec::new();
    for (number, line) in filled_lines(text) {
        let cells = split_cells(line, '\t');
        let Some((seats, before)) = cells.split_last() else { continue };
        let refuse = |cell: &Cell<'_>| ListError::new(number, cell.column, cell.text, "seat-numbers");
        let is_elsewhere = |cell: &&Cell<'_>| {
            !cell.text.is_empty() && ![section, row].iter().any(|name| name_matches(name, &cell.text.to_lowercase()))
        };
        if let Some(cell) = before.iter().find(is_elsewhere) {
            return Err(refuse(cell));
        }
        let listed = seat_numbers(seats.text).ok_or_else(|| refuse(seats))?;
        if numbers.len() + listed.len() > ADDED_SEATS_MAX {
            return Err(ListError::new(number, seats.column, seats.text, "seat-count"));
        }
        for seat in listed {
            if !taken.insert(seat.clone()) {
                return Err(ListError::new(number, seats.column, &seat, "seat-exists"));
            }
            numbers.push(seat);
        }
    }
    Ok(numbers)
}

/// The lines that are not blank, with their numbers.
fn filled_lines(text: &str) -> impl Iterator<Item = (u64, &str)> {
    (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty())
}

/// The cells of a line, up to the last one that is not empty.
fn split_cells(line: &str, delimiter: char) -> Vec<Cell<'_>> {
    let has_columns = line.contains(delimiter);
    let texts = line.trim_end_matches([delimiter, ' ']).split(delimiter).map(|text| text.trim().trim_matches('"'));
    (1..).zip(texts).map(|(column, text)| Cell { column: has_columns.then_some(column), text }).collect()
}

fn parse_line(number: u64, line: &str, layout: &Layout) -> Result<Vec<SeatId>, ListError> {
    let as_text = |text: &str| resolve_text(text, layout).map_err(|reason| ListError::new(number, None, text, reason));
    // A semicolon separates either seats or cells.
    let delimiter = if line.contains('\t') { '\t' } else { ';' };
    if delimiter == ';'
        && line.contains(';')
        && let Ok(seats) = as_text(line.trim())
    {
        return Ok(seats);
    }
    match split_cells(line, delimiter)[..] {
        [] | [_] => as_text(line.trim().trim_end_matches(';')),
        [section, row] => SeatCells { line: number, section, row, seats: Cell::default() }.resolve(layout),
        [section, row, seats] => SeatCells { line: number, section, row, seats }.resolve(layout),
        [_, _, _, extra, ..] => Err(ListError::new(number, extra.column, extra.text, "seat-columns")),
    }
}

/// The seats of a text with exactly one interpretation. The error is the reason of a [`ListError`].
fn resolve_text(text: &str, layout: &Layout) -> Result<Vec<SeatId>, &'static str> {
    let mut meanings = interpretations(text, layout);
    if meanings.is_empty() {
        meanings = interpretations(&strip_row_and_seat_words(text), layout);
    }
    if meanings.is_empty()
        && let Some(plain) = plain_notation(text, layout)
    {
        meanings = interpretations(&plain, layout);
    }
    let meant = meanings.pop_first().ok_or("no-seats")?;
    if meanings.is_empty() { Ok(meant) } else { Err("ambiguous-seats") }
}

#[derive(Clone, Copy, Default)]
struct Cell<'a> {
    /// Counted from 1.
    column: Option<usize>,
    text: &'a str,
}

/// The cells that name the seats of a spreadsheet's row.
#[derive(Clone, Copy, Default)]
struct SeatCells<'a> {
    line: u64,
    section: Cell<'a>,
    row: Cell<'a>,
    seats: Cell<'a>,
}

impl<'a> SeatCells<'a> {
    /// The cells of the following line. As in a seat list, an empty section or row repeats the one above.
    fn next(self, line: &'a TableRow, columns: SeatColumns) -> Self {
        let cell = |at: usize| Cell { column: Some(at + 1), text: line.cell(at) };
        let mut section = columns.section.map(cell).unwrap_or_default();
        let mut row = columns.row.map(cell).unwrap_or_default();
        if section.text.is_empty() {
            section.text = self.section.text;
        }
        if row.text.is_empty() && section.text == self.section.text {
            row.text = self.row.text;
        }
        Self { line: line.line, section, row, seats: cell(columns.seats) }
    }

    fn error(&self, cell: Cell<'_>, reason: &'static str) -> ListError {
        ListError::new(self.line, cell.column, cell.text, reason)
    }

    /// The seats, or an error that names the first cell that the plan lacks.
    fn resolve(&self, layout: &Layout) -> Result<Vec<SeatId>, ListError> {
        let is_section = |name: &str| name_matches(name, &self.section.text.to_lowercase());
        if !layout.map.sections.iter().any(|section| is_section(&section.name)) {
            return Err(self.error(self.section, "no-section"));
        }
        // Without this check, a seat's number would be read as the name of a whole row.
        let has_named_rows = || layout.map.rows().any(|it| is_section(&it.section.name) && !it.row.name.is_empty());
        if self.row.text.is_empty() && has_named_rows() {
            return Err(self.error(self.row, "no-row"));
        }
        let resolve = |cells: &[Cell<'_>]| {
            let texts = cells.iter().map(|cell| cell.text).filter(|text| !text.is_empty());
            resolve_text(&Vec::from_iter(texts).join(", "), layout)
        };
        resolve(&[self.section, self.row, self.seats]).map_err(|reason| match resolve(&[self.section, self.row]) {
            Ok(_) => self.error(self.seats, reason),
            Err(_) => self.error(self.row, "no-row"),
        })
    }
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

/// Like [`find`], for a search field, where `C12` without a section also names a seat.
pub(crate) fn search(text: &str, layout: &Layout) -> Vec<SeatId> {
    let seats = find(text, layout);
    if !seats.is_empty() {
        return seats;
    }
    plain_notation(text, layout).map(|plain| find(&plain, layout)).unwrap_or_default()
}

/// Turns `Stalls Row B Seat 3` and `Stalls B3` into `Stalls B 3`. `None` if the text names a seat but not its row, because
/// the number could then be read as a whole row.
fn plain_notation(text: &str, layout: &Layout) -> Option<String> {
    let text = text.to_lowercase().replace(',', ", ");
    let mut words = Vec::new();
    for word in text.split_whitespace() {
        match word {
            "row" | "reihe" => {}
            "seat" | "seats" | "platz" | "plätze" => {
                let before = words.join(" ");
                let is_section = |section: &&Section| name_matches(&section.name, before.trim_end_matches(','));
                let mut rows = layout.map.sections.iter().filter(is_section).flat_map(|it| &it.rows);
                if rows.any(|row| !row.name.is_empty()) {
                    return None;
                }
            }
            _ => words.push(word),
        }
    }
    Some(separate_seat_numbers(&words.join(" ")))
}

/// Turns `a15` into `a 15`, and `a15-17, 19` into `a 15-17, 19`.
fn separate_seat_numbers(text: &str) -> String {
    let row = text.trim_end_matches(|letter: char| letter.is_ascii_digit() || [' ', ',', '-', '–'].contains(&letter));
    let numbers = &text[row.len()..];
    // In `b3 4`, the row is `b3`.
    let is_list = !numbers.replace(", ", ",").contains(' ');
    if is_list && row.ends_with(char::is_alphabetic) && numbers.starts_with(|letter: char| letter.is_ascii_digit()) {
        format!("{row} {numbers}")
    } else {
        text.to_owned()
    }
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

/// Parses seats within a row, as a seat list writes them: `7–9, 12` or `1-9 odd`. A range may also span numbers that
/// the row lacks. It includes every number in between, even if odd and even seats are on opposite sides.
fn parse_in_row(text: &str, row: &SeatRow, first: SeatId) -> Option<Vec<SeatId>> {
    let exactly = |number: &str| row.seats.iter().position(|seat| seat.number == number);
    let position =
        |number: &str| exactly(number).or_else(|| row.seats.iter().position(|seat| name_matches(&seat.number, number)));
    let listed = |text: &str| -> Option<Vec<usize>> {
        if let Some(one) = position(text) {
            return Some(vec![one]);
        }
        let numbers = seat_numbers(text).filter(|numbers| numbers.len() <= row.seats.len())?;
        numbers.iter().map(|number| position(number)).collect()
    };
    let seats_at =
        |positions: BTreeSet<usize>| positions.into_iter().map(|position| SeatId(first.0 + position as u32)).collect();
    if let Some(positions) = listed(text) {
        return Some(seats_at(positions.into_iter().collect()));
    }
    let mut positions = BTreeSet::new();
    for part in text.split(',').map(str::trim) {
        if let Some(named) = listed(part) {
            positions.extend(named);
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
    Some(seats_at(positions))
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

/// Like [`format_seats`], but writes only the name of a section whose seats are all included.
pub(crate) fn summarise_seats(seats: &[SeatId], layout: &Layout) -> Vec<String> {
    let mut seats_by_section = BTreeMap::<usize, Vec<SeatId>>::new();
    for &seat in seats {
        let Some(span) = layout.index.row_of(seat) else { continue };
        seats_by_section.entry(span.section as usize).or_default().push(seat);
    }
    let mut lines = Vec::new();
    for (number, seats) in seats_by_section {
        let Some(section) = layout.map.sections.get(number) else { continue };
        let size = section.rows.iter().flat_map(|row| &row.seats).filter(|seat| !seat.is_removed()).count();
        if seats.len() == size {
            lines.push(section.name.clone());
        } else {
            lines.extend(format_seats(&seats, layout));
        }
    }
    lines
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
            Err(error) => error.text + "?",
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
            ("Stalls H3", "Stalls H 3"),
            ("Stalls H1-3, 6", "Stalls H 1–3, 6"),
            ("Stalls Row H Seat 3", "Stalls H 3"),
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
        for text in ["Stalls H 7", "Stalls Z", "Stall", "Balcony", "Box 3 A 7", "Stalls H 1-9", "Box seat 7"] {
            assert_eq!(normalise(text, &venue), format!("{text}?"));
        }
        let long = "Stalls\n".repeat(LINES_MAX + 1);
        assert!(parse_seats(&long, &venue).is_err());
    }

    #[test]
    fn parses_the_notation_of_seat_lists() {
        let venue = venue();
        for text in ["Stalls H 1-5 odd", "Stalls H 1; 3 & 5", "Stalls H 1 bis 5 ungerade"] {
            assert_eq!(normalise(text, &venue), "Stalls H 1, 3, 5", "{text}");
        }
    }

    #[test]
    fn parses_rows_of_a_spreadsheet() {
        let venue = venue();
        for (text, meant) in [
            ("Stalls\tH\t1\r\nStalls\tH\t3\t\r\n\t\t", "Stalls H 1, 3"),
            ("Stalls;H;1-3", "Stalls H 1–3"),
            ("Stalls\tJ", "Stalls J 1, 2"),
            ("Box 3\tA\t7", "Box 3 A 7"),
            ("Name\tSeat\tRow\tSection\nAnn\t1\tH\tStalls\nBen\t3", "Stalls H 1, 3"),
        ] {
            assert_eq!(normalise(text, &venue), meant, "{text:?}");
        }
    }

    #[test]
    fn refusal_names_the_line_the_column_and_its_text() {
        let venue = venue();
        for (text, error) in [
            ("Stalls H 1\n\nStalls Z", ListError::new(3, None, "Stalls Z", "no-seats")),
            ("Stall\tH\t1", ListError::new(1, Some(1), "Stall", "no-section")),
            ("Stalls\tZ\t1", ListError::new(1, Some(2), "Z", "no-row")),
            ("Box\t\t7", ListError::new(1, Some(2), "", "no-row")),
            ("Stalls\tH\t9", ListError::new(1, Some(3), "9", "no-seats")),
            ("Stalls\tH\t1\t2", ListError::new(1, Some(4), "2", "seat-columns")),
            ("Press\nSection,Row,Seat\nStalls,H,1", ListError::new(1, None, "Press", "seat-title")),
            ("Row,Seat\nH,\"1\nH,2", ListError::new(2, None, "H,\"1", "stray-quote")),
            ("Section,Row,Seat\nStalls,H,", ListError::new(2, Some(3), "", "no-seats")),
        ] {
            assert_eq!(parse_seats(text, &venue), Err(error), "{text:?}");
        }
    }

    #[test]
    fn new_numbers_must_be_in_the_chosen_row() {
        let parse = |text| parse_new_numbers(text, "Stalls", "H", &venue());
        assert_eq!(parse("7-9 odd\nStalls\tH\t12").unwrap(), ["7", "9", "12"]);
        assert_eq!(parse("Stalls\tJ\t12"), Err(ListError::new(1, Some(2), "J", "seat-numbers")));
    }

    #[test]
    fn new_numbers_must_be_few_and_missing() {
        let parse = |text| parse_new_numbers(text, "Stalls", "H", &venue());
        assert_eq!(parse("9\n6-8"), Err(ListError::new(2, None, "6", "seat-exists")));
        assert_eq!(parse("10-110"), Err(ListError::new(1, None, "10-110", "seat-count")));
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
