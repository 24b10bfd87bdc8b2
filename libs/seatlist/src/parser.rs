//! Converts table lines to seats. Omitted values are inherited from the line above, as is common in such lists.

use crate::columns::{Columns, Field, SeatTitle, is_plural, normalise};
use crate::differences::{Differences, quoted};
use crate::header::{self, HEADER_SEARCH_LINES};
use crate::line::Line;
use crate::line_counts::{LineCounts, SkipReason};
use crate::line_kind::LineKind;
use crate::prices::{self, Price};
use crate::seat_counts::{self, StatedCounts};
use crate::seat_names;
use crate::table::UnreadParts;
use crate::ticket_types::{ListedTicketType, TicketTypeColumns};
use crate::totals::{KnownNames, Totals};
use std::collections::BTreeMap;
use std::ops::Range;
use vestibule_engine::plan::{
    Answers, ExtraArea, ListedSeat, PlanProblem, PlanProblems, Question, Remarks, lay_out_with_areas,
    normalised_seat_key,
};
use vestibule_engine::{AREA_CAPACITY_MAX, NAME_LEN_MAX, NUMBER_LEN_MAX, SEAT_BLOCKED, check_text};

/// The maximum number of seats in a list.
pub const SEATS_MAX: usize = 100_000;

const WITH_I_AND_O: &str = "the range includes I or O: if the venue has no such letter, write it like “A-H, J-N”";

/// A parsed seat list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatList {
    /// The plan of the venue, as seating-plan JSON. If there are problems, it has only the seats that were understood.
    pub plan: String,
    /// Prices by category, in the order of the list.
    pub prices: Vec<CategoryPrice>,
    /// The columns with reduced prices, such as “Concession” and “Child”.
    pub ticket_types: Vec<ListedTicketType>,
    /// Errors that must be fixed before the list can become a venue.
    pub problems: PlanProblems,
    /// Input that was accepted but should be reviewed.
    pub warnings: PlanProblems,
    /// Unrecognised remarks about seats, for the organiser to clarify.
    pub questions: Vec<Question>,
    /// What became of each line. `None` if the file was refused as a whole.
    pub lines: Option<LineCounts>,
}

/// A category and what its seats cost.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CategoryPrice {
    /// The category's name.
    pub category: String,
    /// The price, or `None` if the list gives conflicting prices.
    pub price: Option<Price>,
}

/// The state of parsing a seat list.
#[derive(Default)]
pub(crate) struct SeatListParser {
    problems: PlanProblems,
    warnings: PlanProblems,
    columns: Columns,
    /// The title above the list.
    title: Option<String>,
    seats: Vec<ListedSeat>,
    /// The capacities of the entries in `seats` that are standing areas, by index.
    areas: BTreeMap<usize, u32>,
    remarks: Remarks,
    answers: Answers,
    /// The number of seats listed so far, including invalid ones.
    listed_count: usize,
    /// A text-only line that becomes a section heading if seats follow it.
    heading: Option<(u64, String)>,
    /// Each seat's line number, keyed by normalised section, row and number.
    lines: BTreeMap<[String; 3], u64>,
    /// Maps normalised section, row and category names to their first spelling and its line number.
    spellings: BTreeMap<(Field, String), (String, u64)>,
    /// This and the next fields hold the values inherited from earlier lines.
    level: String,
    block: String,
    /// Level and block together.
    section: String,
    rows: Vec<String>,
    category: String,
    prices: Vec<CategoryPrice>,
    /// Each category's index in `prices`, and the line where its price first appeared.
    priced: BTreeMap<String, (usize, u64)>,
    ticket_types: TicketTypeColumns,
    counts: LineCounts,
    /// The last line that had a problem.
    refused_line: Option<u64>,
    known_names: KnownNames,
    stated_counts: StatedCounts,
    differences: Differences,
    /// The letters of a sheet's hidden columns.
    hidden_columns: Vec<String>,
}

impl SeatListParser {
    pub(crate) fn new(answers: Answers) -> Self {
        Self { answers, ..Self::default() }
    }

    /// The result for a file that cannot be parsed at all.
    pub(crate) fn refused(reason: &str) -> SeatList {
        let mut listing = Self::default();
        listing.problems.push("file".into(), "the file".into(), reason.to_owned());
        SeatList { lines: None, ..listing.finish() }
    }

    pub(crate) fn warn_about_file(&mut self, message: &str) {
        self.warnings.push("file".into(), "the file".into(), message.to_owned());
    }

    pub(crate) fn note_unread_parts(&mut self, sheet: &str, unread: UnreadParts) {
        if !unread.sheets.is_empty() {
            self.warn_about_file(&format!("only the sheet “{sheet}” is read, and not {}", quoted(&unread.sheets)));
        }
        if !unread.hidden_sheets.is_empty() {
            self.warn_about_file(&format!("these hidden sheets are not read: {}", quoted(&unread.hidden_sheets)));
        }
        self.hidden_columns = unread.hidden_columns;
    }

    /// `total` is the number of lines in the file.
    pub(crate) fn read(
        mut self,
        mut lines: impl Iterator<Item = Result<Line, String>>,
        total: u64,
    ) -> Result<SeatList, String> {
        let first = lines.by_ref().take(HEADER_SEARCH_LINES).collect::<Result<Vec<Line>, String>>()?;
        let (at, columns) = match header::find_header(&first) {
            Ok(found) => found,
            Err(reason) => {
                self.problems.push("file".into(), "the file".into(), reason);
                return Ok(SeatList { lines: None, ..self.finish() });
            }
        };
        self.use_columns(columns);
        self.counts = LineCounts::new(total);
        let header = first[at].number;
        let mut seat_lines = 0;
        for line in first.into_iter().map(Ok).chain(lines) {
            let line = line?;
            self.counts.pass(&line);
            if !line.is_hidden {
                self.differences.record(&line, &self.columns);
            }
            let kind = LineKind::of(&line, header, &self.columns, &self.known_names);
            seat_lines += usize::from(kind == LineKind::Seats && !line.is_hidden);
            if line.is_hidden && line.number != header {
                self.inherit(&line, kind);
                self.counts.skip(SkipReason::Hidden, line.number);
            } else {
                self.read_line(&line, kind);
            }
            if self.listed_count.max(seat_lines) > SEATS_MAX {
                return Err(format!("there are more than {SEATS_MAX} seats up to line {}", line.number));
            }
        }
        self.counts.pass_end();
        Ok(self.finish())
    }

    fn use_columns(&mut self, columns: Columns) {
        self.columns = columns;
        self.ticket_types = TicketTypeColumns::new(&self.columns);
        let unread = self.columns.reduced_price_columns().filter(|column| !self.ticket_types.reads(column));
        let others: Vec<String> =
            self.columns.superseded().chain(unread).map(|column| format!("“{}”", column.title)).collect();
        if !others.is_empty() {
            self.warn_about_file(&format!("these columns are not read: {}", others.join(", ")));
        }
        if self.columns.at(Field::Section).is_none() {
            let seat = self.columns.at(Field::Seat).map(|column| normalise(&column.title)).unwrap_or_default();
            let is_german = seat.trim_start().starts_with(['p', 's']) && !seat.trim_start().starts_with("se");
            self.section = if is_german { "Saal" } else { "Hall" }.to_owned();
        }
        let title = self.columns.at(Field::Seat).map(|column| column.title.clone()).unwrap_or_default();
        match self.columns.seat_title() {
            SeatTitle::First if !self.columns.has_span_end() => {
                self.warn_about_file(&format!("only the seats under “{title}” are read: add a column “Last seat”"))
            }
            SeatTitle::Count => self.warn_about_file(&format!("the seats that “{title}” counts are numbered from 1")),
            SeatTitle::First | SeatTitle::Plain => {}
        }
    }

    /// Reads a line, and counts it as read, skipped or refused.
    fn read_line(&mut self, line: &Line, kind: LineKind) {
        let place = || format!("line {}", line.number);
        let path = || format!("lines[{}]", line.number);
        let reason = match kind {
            LineKind::Blank => Some(SkipReason::Blank),
            LineKind::Title => {
                if header::looks_like_seats(line, &self.columns) {
                    let message = "this line is above the header, and is not read: move the header to the top";
                    self.warnings.push(path(), place(), message.to_owned());
                } else if self.title.is_none() {
                    self.title = header::title(line).cloned();
                }
                Some(SkipReason::Title)
            }
            LineKind::Header => {
                if let Some(field) = self.columns.moved_in(line).and_then(|column| column.field) {
                    self.problem(line, field, "this header has other columns than the first one");
                }
                Some(SkipReason::Header)
            }
            LineKind::Totals(totals) => {
                if totals == Totals::Likely {
                    let message = "this line is taken for totals, and is not read: if it has places, write them like “1-12” or “300 standing”";
                    self.warnings.push(path(), place(), message.to_owned());
                }
                Some(SkipReason::Totals)
            }
            LineKind::UnsavedFormula(at) => {
                let message = "the formula has no result: open the file in a spreadsheet, and save it again";
                self.problems.push(path(), format!("{}, column {}", place(), self.title_of(at)), message.to_owned());
                self.refused_line = Some(line.number);
                None
            }
            LineKind::Heading(name) => {
                self.warn_unused_heading();
                let excerpt = name.chars().take(NAME_LEN_MAX).collect();
                self.block = name;
                self.enter_section(line);
                if self.refused_line != Some(line.number) {
                    // The next line decides how this one counts.
                    self.heading = Some((line.number, excerpt));
                    return;
                }
                None
            }
            LineKind::Seats => {
                self.add(line);
                None
            }
        };
        match reason {
            _ if self.refused_line == Some(line.number) => self.counts.refused.push(line.number),
            Some(reason) => self.counts.skip(reason, line.number),
            None => self.counts.read += 1,
        }
    }

    /// Takes from a hidden line only what the empty cells below it repeat, so that a filter moves no seat to another
    /// section or row.
    fn inherit(&mut self, line: &Line, kind: LineKind) {
        let problems = std::mem::take(&mut self.problems);
        let warnings = std::mem::take(&mut self.warnings);
        let heading = self.heading.take();
        if let LineKind::Heading(name) = kind {
            self.block = name;
            self.enter_section(line);
        } else if kind == LineKind::Seats {
            let is_named = self.follow_section(line);
            if self.read_rows(line).is_err() {
                self.rows.clear();
            }
            let price = self.price(line);
            self.follow_category(line, price.as_ref(), is_named);
        }
        self.problems = problems;
        self.warnings = warnings;
        self.heading = heading;
    }

    fn finish(mut self) -> SeatList {
        if self.seats.is_empty() && self.problems.is_empty() {
            self.problems.push("file".into(), "the file".into(), "it contains no seats".into());
        } else if self.problems.is_empty() && self.seats.iter().all(|seat| seat.category.is_empty()) {
            let message = "no seat has a category or a price, so none could be sold";
            self.problems.push("file".into(), "the file".into(), message.into());
        }
        let mut notes = self.differences.warnings(&self.counts);
        if !self.hidden_columns.is_empty() {
            let message = format!("these hidden columns are not read: {}", self.hidden_columns.join(", "));
            // They may be the cause of the problems.
            if self.problems.is_empty() {
                notes.push(message)
            } else {
                self.problems.push("file".into(), "the file".into(), message)
            }
        }
        // They come first, because only the first warnings are shown.
        let notes =
            notes.into_iter().map(|message| PlanProblem { path: "file".into(), place: "the file".into(), message });
        self.warnings.named.splice(..0, notes);
        self.stated_counts.check(&self.seats, &self.areas, &self.columns, &mut self.warnings);
        self.warn_possible_counts();
        self.warn_unused_heading();
        if self.columns.at(Field::Row).is_none() {
            seat_names::infer_rows(&mut self.seats);
        }
        let name = |at: usize| [&*self.seats[at].section, &*self.seats[at].row, &*self.seats[at].number];
        let remarks = std::mem::take(&mut self.remarks);
        let (flags, mut questions) = remarks.finish(self.seats.len(), name, &self.answers, &mut self.warnings);
        // An area was counted as one seat.
        let places: BTreeMap<&String, u32> =
            self.areas.iter().map(|(&at, &places)| (&self.seats[at].section, places)).collect();
        for question in &mut questions {
            question.count +=
                question.seats.iter().filter_map(|name| Some(*places.get(name)? as usize - 1)).sum::<usize>();
        }
        let mut seats = Vec::new();
        let mut areas = Vec::new();
        for (at, mut seat) in std::mem::take(&mut self.seats).into_iter().enumerate() {
            seat.flags |= flags[at];
            match self.areas.get(&at) {
                None => seats.push(seat),
                Some(_) if seat.flags & SEAT_BLOCKED != 0 => {
                    self.warn_about_file(&format!("the area “{}” is not for sale, and is left out: to sell it later, include it and put its places on hold", seat.section))
                }
                Some(&capacity) => areas.push(ExtraArea { name: seat.section, capacity, category: seat.category }),
            }
        }
        let plan = lay_out_with_areas(self.title.as_deref().unwrap_or("Seat list"), &seats, &areas);
        let prices = self.prices;
        let ticket_types = self.ticket_types.finish();
        let lines = Some(self.counts);
        SeatList { plan, prices, ticket_types, problems: self.problems, warnings: self.warnings, questions, lines }
    }

    /// Warns about a text-only line that was not used as a section heading. It may be a remark about seats.
    fn warn_unused_heading(&mut self) {
        if let Some((number, text)) = self.heading.take() {
            self.counts.skip(SkipReason::Remark, number);
            let message = format!("“{text}” is not read: a remark counts only in the line of its seats");
            self.warnings.push(format!("lines[{number}]"), format!("line {number}"), message);
        }
    }

    fn title_of(&self, at: usize) -> String {
        self.columns.titled(at).map_or_else(|| (at + 1).to_string(), |column| column.title.clone())
    }

    /// Warns about rows with a single number that may be a count: a high one, one without a row, or one under a plural
    /// header such as “Plätze”.
    fn warn_possible_counts(&mut self) {
        if self.columns.has_span_end() {
            return;
        }
        let has_plural_title = self.columns.at(Field::Seat).is_some_and(|column| is_plural(&column.title));
        let seats: Vec<(&[String; 3], &u64)> = self.lines.iter().collect();
        let mut alone = Vec::new();
        for seats in seats.chunk_by(|(one, _), (next, _)| one[..2] == next[..2]) {
            let [([_, row, number], line)] = seats else { continue };
            let count_min = if has_plural_title || row.is_empty() { 2 } else { seat_names::COUNT_MIN };
            if seat_names::leading_number(number).is_some_and(|count| count >= count_min) {
                alone.push((**line, number.clone()));
            }
        }
        alone.sort_unstable();
        for (line, number) in alone {
            let message = format!(
                "“{number}” is read as the number of one seat: where it says how many there are, write them like “1-12” or “300 standing”"
            );
            self.warn(&Line { number: line, ..Line::default() }, Field::Seat, message);
        }
    }

    fn text(&self, line: &Line, field: Field) -> String {
        self.columns.text(line, field)
    }

    fn problem(&mut self, line: &Line, field: Field, message: impl Into<String>) {
        self.refused_line = Some(line.number);
        self.problems.push(
            format!("lines[{}]", line.number),
            self.columns.location(line.number, field),
            message.into(),
        );
    }

    fn warn(&mut self, line: &Line, field: Field, message: impl Into<String>) {
        self.warnings.push(
            format!("lines[{}]", line.number),
            self.columns.location(line.number, field),
            message.into(),
        );
    }

    /// Switches to the section named by the current level and block.
    fn enter_section(&mut self, line: &Line) {
        let level = if self.block.split(' ').next() == Some(&self.level) || self.block == self.level {
            ""
        } else {
            &self.level
        };
        let section = format!("{level} {}", self.block).trim().to_owned();
        if section == self.section {
            return;
        }
        if let Err(fault) = check_text(&section, NAME_LEN_MAX) {
            self.problem(line, Field::Section, format!("the name {fault}"));
        }
        [&section, &self.level, &self.block].into_iter().for_each(|name| self.known_names.insert(name));
        self.section = section;
        self.rows.clear();
        self.category.clear();
    }

    /// Switches to the line's section. Returns whether the line names one.
    fn follow_section(&mut self, line: &Line) -> bool {
        let [level, block] = [Field::Level, Field::Section].map(|field| self.text(line, field));
        let is_named = !level.is_empty() || !block.is_empty();
        if !level.is_empty() && level != self.level {
            self.level = level;
            self.block = String::new();
        }
        if !block.is_empty() && block != self.block {
            self.warn_unused_heading();
            self.block = block;
        }
        if let Some((number, _)) = self.heading.take() {
            self.counts.skip(SkipReason::SectionHeading, number);
        }
        if is_named {
            self.enter_section(line);
        }
        is_named
    }

    fn add(&mut self, line: &Line) {
        let is_named = self.follow_section(line);
        if self.section.is_empty() {
            return self.problem(line, Field::Section, "the seat has no section");
        }
        let first = self.seats.len();
        match self.standing_capacity(line) {
            Some((field, count)) => self.add_area(line, field, &count, is_named),
            None => self.add_seats(line, is_named),
        }
        self.stated_counts.record(line, &self.columns, first..self.seats.len());
        self.record_remarks(line, first..self.seats.len());
    }

    /// Returns the column and value of a line's standing capacity.
    fn standing_capacity(&self, line: &Line) -> Option<(Field, String)> {
        let has_count = self.text(line, Field::Capacity).is_empty() && !self.text(line, Field::SeatCount).is_empty();
        let counted = if has_count { Field::SeatCount } else { Field::Capacity };
        let [row, seat, capacity] = [Field::Row, Field::Seat, counted].map(|field| self.text(line, field));
        if let Some(count) = seat_names::standing_capacity(&seat) {
            return Some((Field::Seat, count.to_owned()));
        }
        // In a standing category without a row, `1-3000` is a capacity, not a range of seats.
        let is_called_standing =
            [Field::Category, Field::Section].iter().any(|&it| seat_names::is_standing(&self.text(line, it)));
        let last = seat.split_once(['-', '–']).filter(|(first, _)| first.trim() == "1").map(|(_, last)| last.trim());
        let lacks_row = row.is_empty() && self.rows.is_empty() && self.columns.at(Field::Row).is_some();
        if let Some(count) = last.filter(|_| is_called_standing && lacks_row) {
            return Some((Field::Seat, count.to_owned()));
        }
        let is_of_standing =
            self.columns.at(Field::Capacity).is_some_and(|column| seat_names::is_standing(&column.title));
        let has_no_seat = seat_names::is_standing(&seat)
            || seat.is_empty() && (is_of_standing || row.is_empty() || seat_names::is_standing(&row));
        has_no_seat.then_some((counted, capacity)).filter(|(_, count)| !count.is_empty() || !seat.is_empty())
    }

    fn add_area(&mut self, line: &Line, field: Field, count: &str, is_named: bool) {
        let Some(capacity) = prices::whole_number(count).filter(|count| (1..=AREA_CAPACITY_MAX).contains(count)) else {
            let message = format!("write standing places like “300 standing”, {AREA_CAPACITY_MAX} at most");
            return self.problem(line, field, message);
        };
        let Some((category, flags)) = self.category_and_flags(line, is_named) else { return };
        let row = self.text(line, Field::Row);
        let section = format!("{} {}", self.section, row.trim_matches(['-', '–'])).trim().to_owned();
        let first = *self.lines.entry(normalised_seat_key(&section, "", "")).or_insert(line.number);
        if first != line.number {
            return self.problem(line, field, format!("this area is in line {first} already"));
        }
        self.areas.insert(self.seats.len(), capacity);
        self.seats.push(ListedSeat { section, category, flags, ..ListedSeat::default() });
    }

    /// Parses a line's rows. If it has none, the previous rows still apply.
    fn read_rows(&mut self, line: &Line) -> Result<(), String> {
        let text = self.text(line, Field::Row);
        if self.columns.at(Field::Row).is_none() {
            self.rows = vec![String::new()];
        } else if !text.is_empty() {
            let rows = seat_names::rows(&text)?;
            rows.numbers
                .iter()
                .try_for_each(|row| check_text(row, NUMBER_LEN_MAX).map_err(|fault| format!("the name {fault}")))?;
            if rows.numbers != self.rows {
                if rows.are_ambiguous {
                    self.warn(
                        line,
                        Field::Row,
                        "this is read as the name of one row: several are written like “A-C” or “1, 2”",
                    );
                } else if rows.have_i_or_o {
                    self.warn(line, Field::Row, WITH_I_AND_O);
                } else if rows.numbers.len() > 1 && text.ends_with(|letter: char| letter.is_ascii_digit()) {
                    self.warn(line, Field::Row, format!("“{text}” is read as {} rows", rows.numbers.len()));
                }
            }
            self.rows = rows.numbers;
        }
        if self.rows.is_empty() { Err("the seat has no row".to_owned()) } else { Ok(()) }
    }

    fn add_seats(&mut self, line: &Line, is_named: bool) {
        if let Err(reason) = self.read_rows(line) {
            return self.problem(line, Field::Row, reason);
        }
        let seats = match seat_counts::seats_of(line, &self.columns) {
            Err((field, reason)) => return self.problem(line, field, reason),
            Ok(seats) => seats,
        };
        if seats.are_ambiguous {
            let message = "this is read as the name of one seat: several are written like “1-4, 6” or “1-9 odd”";
            self.warn(line, Field::Seat, message);
        } else if seats.have_i_or_o {
            self.warn(line, Field::Seat, WITH_I_AND_O);
        }
        self.listed_count += self.rows.len() * seats.numbers.len();
        let Some((category, flags)) =
            self.category_and_flags(line, is_named).filter(|_| self.listed_count <= SEATS_MAX)
        else {
            return;
        };
        let section = self.section.clone();
        self.check_spelling(line, Field::Section, "", &section);
        self.check_spelling(line, Field::Category, "", &category);
        for row in self.rows.clone() {
            self.check_spelling(line, Field::Row, &section, &row);
            for number in seats.numbers.iter().cloned() {
                let section = section.clone();
                let row = row.clone();
                let category = category.clone();
                self.add_seat(line, ListedSeat { section, row, number, category, flags });
            }
        }
    }

    /// Returns a line's category and seat flags. Seats without a category are blocked. Returns `None` if the category
    /// name is invalid.
    fn category_and_flags(&mut self, line: &Line, is_named: bool) -> Option<(String, u8)> {
        let category = self.category_of(line, is_named);
        if category.is_empty() {
            self.warn(line, Field::Category, "there is no category: these seats are not for sale");
            return Some((category, SEAT_BLOCKED));
        }
        if let Err(fault) = check_text(&category, NAME_LEN_MAX) {
            self.problem(line, Field::Category, format!("the name {fault}"));
            return None;
        }
        Some((category, 0))
    }

    /// Collects remarks about a line's seats from all of its columns.
    fn record_remarks(&mut self, line: &Line, seats: Range<usize>) {
        let title = |field| self.columns.at(field).map(|column| column.title.as_str());
        self.remarks.note_name(title(Field::Section).unwrap_or("Section"), &self.section, seats.clone());
        for (field, name) in [(Field::Category, Some(&self.category)), (Field::Row, self.rows.first())] {
            if let Some((title, name)) = title(field).zip(name) {
                self.remarks.note_name(title, name, seats.clone());
            }
        }
        let is_reduced_price = |at, text: &str| {
            (text.contains(|letter: char| letter.is_ascii_digit()) || !prices::has_no_price(text))
                && self.columns.reduced_price_columns().any(|it| it.at == at)
        };
        for (at, cell) in line.filled() {
            let title = self.title_of(at);
            let text = cell.text();
            let seats = seats.clone();
            match self.columns.titled(at).map(|column| column.field) {
                None => self.remarks.note_aside(&format!("column {title}"), &text, seats),
                Some(None) if is_reduced_price(at, &text) => {}
                Some(None) => self.remarks.note(&title, &text, seats),
                Some(Some(field)) if self.columns.at(field).is_some_and(|best| best.at != at) => {
                    self.remarks.note_name(&title, &text, seats)
                }
                Some(Some(Field::Price)) if text.contains(char::is_alphabetic) && prices::has_no_price(&text) => {
                    self.remarks.note_aside(&title, &text, seats)
                }
                Some(Some(Field::Seat)) => self.remarks.note_aside(&title, seat_names::split_remark(&text).1, seats),
                Some(Some(_)) => {}
            }
        }
    }

    /// Warns about a name that is probably a different spelling of an earlier one.
    fn check_spelling(&mut self, line: &Line, field: Field, within: &str, name: &str) {
        let exactly = (field, format!("{within}\n={name}"));
        if self.spellings.insert(exactly, (name.to_owned(), line.number)).is_some() {
            return;
        }
        self.known_names.insert(name);
        let [normalised, ..] = normalised_seat_key(&normalise(name), "", "");
        if normalised.is_empty() {
            return;
        }
        let first =
            self.spellings.entry((field, format!("{within}\n{normalised}"))).or_insert((name.to_owned(), line.number));
        if first.0 != name {
            let message = format!("“{name}” is treated as a different name from “{}” in line {}", first.0, first.1);
            self.warn(line, field, message);
        }
    }

    fn add_seat(&mut self, line: &Line, seat: ListedSeat) {
        let number = &seat.number;
        if let Err(fault) = check_text(number, NUMBER_LEN_MAX) {
            return self.problem(line, Field::Seat, format!("the seat's number {fault}"));
        }
        let key = normalised_seat_key(&seat.section, &seat.row, number);
        if let Some(first) = self.lines.get(&key) {
            let reason = format!("seat {number} of this row is in line {first} already");
            if let Some(column) = self.columns.hall_column().filter(|_| self.problems.is_empty()) {
                let message =
                    format!("a list can cover only one venue: keep only the lines with the same “{}”", column.title);
                self.problems.push("file".into(), "the file".into(), message);
            }
            return self.problem(line, Field::Seat, reason);
        }
        self.lines.insert(key, line.number);
        // “12 (Miller)” may be a number with a remark rather than a name.
        let is_remark = seat_names::may_be_a_remark(number) || number.contains(['*', '(', '♿']);
        if let Some(column) = self.columns.at(Field::Seat).filter(|_| is_remark) {
            let words = number.trim_start_matches(|letter: char| letter.is_ascii_digit()).trim();
            self.remarks.note_aside(&column.title, words, self.seats.len()..self.seats.len() + 1);
        }
        self.seats.push(seat);
    }

    /// Switches to the line's category. Without a category column, each price becomes a category. Without prices
    /// either, each section does.
    fn follow_category(&mut self, line: &Line, price: Option<&Price>, is_named: bool) {
        let category = self.text(line, Field::Category);
        match (self.columns.at(Field::Category), self.columns.at(Field::Price), price) {
            (None, Some(column), Some(price)) => self.category = prices::category_name(column, line, price),
            (None, None, _) => self.category.clone_from(&self.section),
            // A line that inherits its section also inherits its category.
            _ if category.is_empty() && !is_named => {}
            _ => self.category = category,
        }
    }

    /// Returns a line's category and records its price.
    fn category_of(&mut self, line: &Line, is_named: bool) -> String {
        let price = self.price(line);
        self.follow_category(line, price.as_ref(), is_named);
        let category = self.category.clone();
        if let Some(price) = price.filter(|_| !category.is_empty()) {
            self.record_price(line, &category, price);
        }
        if !category.is_empty() {
            self.ticket_types.record(line, &category, &mut self.warnings);
        }
        category
    }

    fn price(&mut self, line: &Line) -> Option<Price> {
        let price = prices::of_cell(self.columns.at(Field::Price)?, line)?;
        price.map_err(|reason| self.warn(line, Field::Price, reason)).ok()
    }

    fn record_price(&mut self, line: &Line, category: &str, price: Price) {
        let Some(&(at, first)) = self.priced.get(category) else {
            self.priced.insert(category.to_owned(), (self.prices.len(), line.number));
            return self.prices.push(CategoryPrice { category: category.to_owned(), price: Some(price) });
        };
        if let Some(known) = self.prices[at].price.clone().filter(|known| !known.agrees_with(&price)) {
            self.prices[at].price = None;
            self.warn(line, Field::Price, format!("“{category}” costs {price} here and {known} in line {first}"));
        }
    }
}
