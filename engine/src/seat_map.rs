//! The immutable layout of a venue: sections, rows, seats and general-admission areas.
//!
//! A [`SeatMap`] is plain data that travels in the log. For frequent look-ups build a [`SeatIndex`] of it once.

mod encoding;
mod shapes;

pub use shapes::{CORNERS_MAX, Polygon, Shapes};

use crate::{LEVEL_MAX, Needs, Rules};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::ops::Range;

/// A seat's dense number in its seat map: sections in plan order, rows in section order, seats in row order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SeatId(pub u32);

/// An area's dense number in its seat map.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AreaId(pub u16);

/// A price category's dense number in its seat map.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct CategoryId(pub u16);

/// A venue's layout. `SeatMap::new` and [`check`](SeatMap::check) enforce these rules:
///
/// - There is at least one seat or area, and no section or row is empty.
/// - Names are unique, and only a row's name may be empty. Labels and guids are unique in the map.
/// - Every referenced category exists.
/// - There are at most [`SEATS_MAX`] seats, [`SECTIONS_MAX`] sections, [`AREAS_MAX`] areas and [`CATEGORIES_MAX`]
///   categories.
/// - Positions are within [`POSITION_MAX`].
/// - Texts contain no invisible characters.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SeatMap {
    /// The plan's name.
    pub name: String,
    /// Names of the price categories, indexed by [`CategoryId`].
    pub categories: Vec<Category>,
    /// Sections in plan order.
    pub sections: Vec<Section>,
    /// General-admission areas, indexed by [`AreaId`].
    pub areas: Vec<Area>,
    /// The outlines of the stage and the areas.
    pub shapes: Shapes,
}

/// A price category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Category {
    /// Its name, unique in the map.
    pub name: String,
    /// A colour for drawings, `#rrggbb` or empty.
    pub color: String,
}

/// A named part of the venue: stalls, circle, block 112.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    /// Its name, unique in the map.
    pub name: String,
    /// Rows from the front.
    pub rows: Vec<SeatRow>,
}

/// A row of seats. Which of them are side by side depends on their positions, and on the aisles that are marked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatRow {
    /// Its name, unique in the section. It may be empty.
    pub name: String,
    /// The seats. An imported plan lists them in physical order.
    pub seats: Vec<Seat>,
}

/// One seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seat {
    /// The number printed on the seat, unique in its row.
    pub number: String,
    /// The seat's id in the seating plan (`seat_guid`), unique in the map.
    pub guid: String,
    /// The position across the venue, in thousandths of a plan unit.
    pub x: i32,
    /// The position from front to back, in thousandths of a plan unit.
    pub y: i32,
    /// Its price category.
    pub category: CategoryId,
    /// A bit set of `SEAT_*` flags, such as accessibility and restricted view.
    pub flags: u8,
}

/// A wheelchair space.
pub const SEAT_WHEELCHAIR: u8 = 1;
/// A companion seat next to a wheelchair space.
pub const SEAT_COMPANION: u8 = 2;
/// The view is restricted.
pub const SEAT_RESTRICTED_VIEW: u8 = 4;
/// The seat has step-free access.
pub const SEAT_STEP_FREE: u8 = 8;
/// An aisle follows: the next seat in the list is not beside this one.
pub const SEAT_GAP_AFTER: u8 = 16;
/// The seat is blocked initially in every showtime.
pub const SEAT_BLOCKED: u8 = 32;
/// A correction has removed the seat. It keeps its id, is blocked for good, and counts in no capacity.
pub const SEAT_REMOVED: u8 = 64;
/// A correction has added the seat. Ids are positions, so it is in an appended section that may repeat another's name.
pub(crate) const SEAT_ADDED: u8 = 128;
/// The block reason for seats that the seating plan marks as blocked. This text is stored, so it must not change.
pub const PLAN_BLOCK_REASON: &str = "kept back by the plan of the house";

/// A general-admission area with unnumbered places.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Area {
    /// The area's name, which is unique in the map and serves as its public id.
    pub name: String,
    /// The number of places on sale, at least one in a new layout. A showtime that replaces another excludes the places
    /// already sold, which may leave zero.
    pub capacity: u32,
    /// Its price category.
    pub category: CategoryId,
}

/// The maximum number of seats in a map.
pub const SEATS_MAX: usize = 200_000;
/// The maximum number of sections in a map.
pub(crate) const SECTIONS_MAX: usize = 10_000;
/// The maximum number of areas in a map.
pub const AREAS_MAX: usize = 1_000;
/// The maximum number of price categories in a map.
pub(crate) const CATEGORIES_MAX: usize = 1_000;
/// The maximum capacity of an area.
pub const AREA_CAPACITY_MAX: u32 = 1_000_000;
/// The furthest a seat may lie from the origin along either axis, in thousandths of a plan unit.
pub(crate) const POSITION_MAX: i32 = 1_000_000_000;
/// The longest name of a plan, section, category or area, in characters.
pub const NAME_LEN_MAX: usize = 100;
/// The longest row name or seat number, in characters.
pub const NUMBER_LEN_MAX: usize = 20;
/// The longest `seat_guid`, in characters.
pub(crate) const GUID_LEN_MAX: usize = 100;

/// All flags a seat may have.
const SEAT_FLAGS_ALL: u8 =
    SEAT_WHEELCHAIR | SEAT_COMPANION | SEAT_RESTRICTED_VIEW | SEAT_STEP_FREE | SEAT_GAP_AFTER | SEAT_BLOCKED;

/// A layout that breaks a rule of [`SeatMap`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum SeatMapError {
    /// The map has no seats or areas.
    #[error("there are no seats and no areas")]
    Empty,
    /// A count exceeds its limit.
    #[error("there are more than {max} {what}")]
    TooMany {
        /// `seats`, `sections`, `areas` or `categories`.
        what: &'static str,
        /// The bound.
        max: usize,
    },
    /// A name, number or guid that is not allowed.
    #[error("{what} {text:?}: {fault}")]
    Text {
        /// The kind of item that the text names.
        what: &'static str,
        /// The start of the text.
        text: String,
        /// Why the text is invalid.
        fault: TextError,
    },
    /// Two things with the same name.
    #[error("there is another {what} {name:?}")]
    Duplicate {
        /// The kind of item.
        what: &'static str,
        /// Their name.
        name: String,
    },
    /// A section without rows or a row without seats.
    #[error("{what} {name:?} is empty")]
    EmptyPart {
        /// `section` or `row`.
        what: &'static str,
        /// Its name.
        name: String,
    },
    /// A category that the map does not have.
    #[error("{user} is in a category that the map does not have: {category}")]
    NoSuchCategory {
        /// The label of the seat, or the name of the area.
        user: String,
        /// The category's name or number.
        category: String,
    },
    /// A position, area capacity, flag or colour is invalid.
    #[error("{what} of {name:?} is out of bounds")]
    OutOfBounds {
        /// The property that is out of bounds.
        what: &'static str,
        /// The seat, area or category.
        name: String,
    },
}

/// Why a text is not a valid name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TextError {
    /// The text is empty.
    #[error("is empty")]
    Empty,
    /// The text exceeds the length limit.
    #[error("is longer than {0} characters")]
    TooLong(usize),
    /// A control character, or one that reorders or hides text.
    #[error("has a control character (U+{0:04X})")]
    Control(u32),
    /// The text has leading or trailing white space, which would make different names look the same.
    #[error("begins or ends with white space")]
    Padded,
}

/// Whether `text` may be a new name of at most `len_max` characters. Names are shown to people and compared by
/// machines, so they must not contain invisible characters. The joiners that belong to the spelling of Persian and of
/// Indian scripts are allowed.
pub fn check_text(text: &str, len_max: usize) -> Result<(), TextError> {
    check_stored_text(text, len_max)?;
    let mut before = None;
    let mut letters = text.chars().peekable();
    while let Some(c) = letters.next() {
        let is_spelling = is_joiner(c)
            && before.is_some_and(is_joining_script)
            && letters.peek().is_some_and(|&c| is_joining_script(c));
        if is_ignorable(c) && !is_spelling {
            return Err(TextError::Control(c as u32));
        }
        before = Some(c);
    }
    Ok(())
}

/// Whether `c` is the zero-width non-joiner or joiner, which control whether adjacent letters are drawn joined.
pub(crate) fn is_joiner(c: char) -> bool {
    matches!(c, '\u{200c}' | '\u{200d}')
}

/// Whether `c` belongs to a script with contextual letter forms, such as Arabic, Devanagari or Mongolian.
fn is_joining_script(c: char) -> bool {
    matches!(c, '\u{620}'..='\u{8ff}' | '\u{900}'..='\u{dff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17b3}')
        || matches!(c, '\u{17b6}'..='\u{17d3}' | '\u{1820}'..='\u{18aa}' | '\u{fb50}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}')
}

/// Validates a name in a stored map. This is more lenient than [`check_text`], because older maps and logs may contain
/// ignorable characters and must stay readable.
fn check_stored_text(text: &str, len_max: usize) -> Result<(), TextError> {
    if text.is_empty() {
        return Err(TextError::Empty);
    }
    // A character has at most four bytes, so a huge text can be rejected without counting characters.
    if text.len() > 4 * len_max || text.chars().count() > len_max {
        return Err(TextError::TooLong(len_max));
    }
    if let Some(bad) = text.chars().find(|&c| is_invisible(c)) {
        return Err(TextError::Control(bad as u32));
    }
    if text.trim() != text {
        return Err(TextError::Padded);
    }
    Ok(())
}

/// Control characters, line and paragraph separators, zero-width characters, and those that change the writing
/// direction.
fn is_invisible(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
        || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}')
}

/// `Default_Ignorable_Code_Point` of Unicode 16: characters that are not drawn, such as fillers, joiners, variation
/// selectors and tags, and code points reserved for more of them.
fn is_ignorable(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{3164}' | '\u{feff}' | '\u{ffa0}')
        || matches!(c, '\u{115f}'..='\u{1160}' | '\u{17b4}'..='\u{17b5}' | '\u{180b}'..='\u{180f}')
        || matches!(c, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}')
        || matches!(c, '\u{fe00}'..='\u{fe0f}' | '\u{fff0}'..='\u{fff8}' | '\u{1bca0}'..='\u{1bca3}')
        || matches!(c, '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}')
}

/// Whether `color` is `#rrggbb` or empty.
pub(crate) fn is_color(color: &str) -> bool {
    color.is_empty()
        || color.strip_prefix('#').is_some_and(|hex| hex.len() == 6 && hex.bytes().all(|b| b.is_ascii_hexdigit()))
}

/// A row of the map with the ids of its seats, as [`SeatMap::rows`] gives it.
#[derive(Debug, Clone)]
pub struct RowOfSeats<'a> {
    /// The section it lies in.
    pub section: &'a Section,
    /// The row.
    pub row: &'a SeatRow,
    /// Ids of its seats, in the order of the list.
    pub ids: Range<u32>,
}

impl RowOfSeats<'_> {
    /// The label of the seat at `position` in this row, such as `Stalls-C-12`.
    fn label(&self, position: usize) -> String {
        seat_label(&self.section.name, &self.row.name, &self.row.seats[position].number)
    }
}

/// Formats a seat label: `Stalls-C-12`, or `Box 3-12` if the row has no name.
pub(crate) fn seat_label(section: &str, row: &str, number: &str) -> String {
    if row.is_empty() { format!("{section}-{number}") } else { format!("{section}-{row}-{number}") }
}

impl Seat {
    /// See [`SEAT_REMOVED`].
    pub const fn is_removed(&self) -> bool {
        self.flags & SEAT_REMOVED != 0
    }
}

impl Section {
    /// See [`SEAT_ADDED`].
    pub fn is_appended(&self) -> bool {
        self.rows.iter().flat_map(|row| &row.seats).all(|seat| seat.flags & SEAT_ADDED != 0)
    }
}

impl SeatMap {
    /// Builds and validates a map.
    pub fn new(
        name: String,
        categories: Vec<Category>,
        sections: Vec<Section>,
        areas: Vec<Area>,
    ) -> Result<Self, SeatMapError> {
        let map = Self { name, categories, sections, areas, shapes: Shapes::default() };
        map.check()?;
        Ok(map)
    }

    /// The map with one more general-admission area.
    #[cfg(test)]
    pub(crate) fn with_area(mut self, name: &str, capacity: u32, category: &str) -> Result<Self, SeatMapError> {
        let category = self
            .category_id(category)
            .ok_or_else(|| SeatMapError::NoSuchCategory { user: name.to_owned(), category: category.to_owned() })?;
        if self.areas.len() == AREAS_MAX {
            return Err(SeatMapError::TooMany { what: "areas", max: AREAS_MAX });
        }
        let area = Area { name: name.to_owned(), capacity, category };
        // Only a showtime that replaces another may have an area without places.
        self.check_area(&area, Rules { areas_may_be_full: false, ..Rules::at(LEVEL_MAX) })?;
        if self.area_id(name).is_some() {
            return Err(SeatMapError::Duplicate { what: "area", name: area.name });
        }
        self.areas.push(area);
        Ok(self)
    }

    /// Checks every rule and returns the first violation.
    pub fn check(&self) -> Result<(), SeatMapError> {
        self.check_with_rules(Rules::at(LEVEL_MAX))
    }

    /// The level that a command with this map needs.
    pub(crate) fn needs(&self) -> Needs {
        let needs_level_2 = |row: RowOfSeats<'_>| {
            row.row.name.is_empty() || row.row.seats.iter().any(|seat| seat.flags & SEAT_BLOCKED != 0)
        };
        match self.areas.iter().any(|area| area.capacity == 0) {
            _ if !self.shapes.is_empty() => Needs::level(7),
            _ if self.seats().any(|it| it.flags & (SEAT_REMOVED | SEAT_ADDED) != 0) => Needs::level(5),
            true => Needs::level(3),
            false => Needs::level(if self.rows().any(needs_level_2) { 2 } else { 1 }),
        }
    }

    /// Runs [`check`](Self::check) under the rules of a group's level.
    pub(crate) fn check_with_rules(&self, rules: Rules) -> Result<(), SeatMapError> {
        check_named("plan", &self.name, NAME_LEN_MAX)?;
        for (what, count, max) in [
            ("seats", self.seat_count(), SEATS_MAX),
            ("sections", self.sections.len(), SECTIONS_MAX),
            ("areas", self.areas.len(), AREAS_MAX),
            ("categories", self.categories.len(), CATEGORIES_MAX),
        ] {
            if count > max {
                return Err(SeatMapError::TooMany { what, max });
            }
        }
        if self.seat_count() == 0 && self.areas.is_empty() {
            return Err(SeatMapError::Empty);
        }
        for category in &self.categories {
            check_named("category", &category.name, NAME_LEN_MAX)?;
            if !is_color(&category.color) {
                return Err(SeatMapError::OutOfBounds { what: "the colour", name: category.name.clone() });
            }
        }
        check_unique("category", self.categories.iter().map(|category| category.name.as_str()))?;
        for area in &self.areas {
            self.check_area(area, rules)?;
        }
        check_unique("area", self.areas.iter().map(|area| area.name.as_str()))?;
        self.check_shapes(rules.plans_have_shapes)?;
        for section in &self.sections {
            self.check_section(section, rules)?;
        }
        check_unique(
            "section",
            self.sections.iter().filter(|it| !it.is_appended()).map(|section| section.name.as_str()),
        )?;
        check_unique("seat_guid", self.seats().map(|seat| seat.guid.as_str()))?;

        let flags = if rules.plans_keep_seats_back { SEAT_FLAGS_ALL } else { SEAT_FLAGS_ALL & !SEAT_BLOCKED };
        let flags = if rules.corrects_plans { flags | SEAT_REMOVED | SEAT_ADDED } else { flags };
        let mut labels = BTreeSet::new();
        for row in self.rows() {
            for (position, seat) in row.row.seats.iter().enumerate() {
                let label = row.label(position);
                if usize::from(seat.category.0) >= self.categories.len() {
                    return Err(SeatMapError::NoSuchCategory { user: label, category: seat.category.0.to_string() });
                }
                let inside = -POSITION_MAX..=POSITION_MAX;
                if !inside.contains(&seat.x) || !inside.contains(&seat.y) {
                    return Err(SeatMapError::OutOfBounds { what: "the position", name: label });
                }
                if seat.flags & !flags != 0 {
                    return Err(SeatMapError::OutOfBounds { what: "a flag", name: label });
                }
                if let Some(label) = labels.replace(label) {
                    return Err(SeatMapError::Duplicate { what: "seat labelled", name: label });
                }
            }
        }
        Ok(())
    }

    fn check_section(&self, section: &Section, rules: Rules) -> Result<(), SeatMapError> {
        check_named("section", &section.name, NAME_LEN_MAX)?;
        if section.rows.is_empty() {
            return Err(SeatMapError::EmptyPart { what: "section", name: section.name.clone() });
        }
        for row in &section.rows {
            if !(row.name.is_empty() && rules.rows_may_be_unnamed) {
                check_named("row", &row.name, NUMBER_LEN_MAX)?;
            }
            if row.seats.is_empty() {
                let name = format!("{}-{}", section.name, row.name);
                return Err(SeatMapError::EmptyPart { what: "row", name });
            }
            for seat in &row.seats {
                check_named("seat number", &seat.number, NUMBER_LEN_MAX)?;
                check_named("seat_guid", &seat.guid, GUID_LEN_MAX)?;
            }
        }
        check_unique("row", section.rows.iter().map(|row| row.name.as_str()))
    }

    fn check_area(&self, area: &Area, rules: Rules) -> Result<(), SeatMapError> {
        check_named("area", &area.name, NAME_LEN_MAX)?;
        let least = if rules.areas_may_be_full { 0 } else { 1 };
        if !(least..=AREA_CAPACITY_MAX).contains(&area.capacity) {
            return Err(SeatMapError::OutOfBounds { what: "the capacity", name: area.name.clone() });
        }
        if usize::from(area.category.0) >= self.categories.len() {
            let category = area.category.0.to_string();
            return Err(SeatMapError::NoSuchCategory { user: area.name.clone(), category });
        }
        Ok(())
    }

    /// How many seats there are; their ids are `0..seat_count`.
    pub fn seat_count(&self) -> usize {
        self.sections.iter().flat_map(|section| &section.rows).map(|row| row.seats.len()).sum()
    }

    /// Every seat in the order of the ids.
    pub fn seats(&self) -> impl Iterator<Item = &Seat> {
        self.sections.iter().flat_map(|section| &section.rows).flat_map(|row| &row.seats)
    }

    /// The number of seats and standing places.
    pub(crate) fn place_count(&self) -> u64 {
        self.existing_seats().count() as u64 + self.areas.iter().map(|area| u64::from(area.capacity)).sum::<u64>()
    }

    /// The seats that no correction has removed.
    pub(crate) fn existing_seats(&self) -> impl Iterator<Item = &Seat> {
        self.seats().filter(|seat| !seat.is_removed())
    }

    /// Every row in plan order, each with the ids of its seats.
    pub fn rows(&self) -> impl Iterator<Item = RowOfSeats<'_>> {
        let mut next = 0_u32;
        self.sections.iter().flat_map(|section| section.rows.iter().map(move |row| (section, row))).map(
            move |(section, row)| {
                let first = next;
                next += row.seats.len() as u32;
                RowOfSeats { section, row, ids: first..next }
            },
        )
    }

    /// The row in which a seat lies, and its position there. Walks the rows: a [`SeatIndex`] is faster.
    pub fn row_of(&self, id: SeatId) -> Option<(RowOfSeats<'_>, usize)> {
        let row = self.rows().find(|row| row.ids.contains(&id.0))?;
        let position = (id.0 - row.ids.start) as usize;
        Some((row, position))
    }

    /// A seat by its id. Walks the rows: a [`SeatIndex`] is faster.
    pub fn seat(&self, id: SeatId) -> Option<&Seat> {
        let (row, position) = self.row_of(id)?;
        Some(&row.row.seats[position])
    }

    /// A seat's label, such as `Stalls-C-12`. Scans the rows: a [`SeatIndex`] is faster.
    pub fn label(&self, id: SeatId) -> Option<String> {
        let (row, position) = self.row_of(id)?;
        Some(row.label(position))
    }

    /// The category of this name.
    pub fn category_id(&self, name: &str) -> Option<CategoryId> {
        let found = self.categories.iter().position(|category| category.name == name)?;
        u16::try_from(found).ok().map(CategoryId)
    }

    /// A category by its id.
    pub fn category(&self, id: CategoryId) -> Option<&Category> {
        self.categories.get(usize::from(id.0))
    }

    /// The area of this name.
    pub fn area_id(&self, name: &str) -> Option<AreaId> {
        let found = self.areas.iter().position(|area| area.name == name)?;
        u16::try_from(found).ok().map(AreaId)
    }

    /// An area by its id.
    pub fn area(&self, id: AreaId) -> Option<&Area> {
        self.areas.get(usize::from(id.0))
    }
}

/// Look-ups over one [`SeatMap`], built once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatIndex {
    /// Labels by seat id.
    labels: Vec<Box<str>>,
    /// Seat ids in the order of their labels, for binary search.
    by_label: Vec<SeatId>,
    /// Categories by seat id.
    categories: Vec<CategoryId>,
    /// Rows in plan order, so also in the order of their first seats.
    rows: Vec<RowSpan>,
}

/// Where one row lies: `sections[section].rows[row]` has the seats `first..first + len`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RowSpan {
    /// Index of the section in the map.
    pub section: u32,
    /// Index of the row in the section.
    pub row: u32,
    /// The first seat of the row.
    pub first: SeatId,
    /// How many seats it has, at least one.
    pub len: u32,
}

impl SeatIndex {
    /// Builds the look-ups of `map`.
    pub fn new(map: &SeatMap) -> Self {
        let seat_count = map.seat_count();
        let mut labels = Vec::with_capacity(seat_count);
        for row in map.rows() {
            labels.extend((0..row.row.seats.len()).map(|position| row.label(position).into_boxed_str()));
        }
        let mut by_label: Vec<SeatId> = (0..seat_count as u32).map(SeatId).collect();
        by_label.sort_unstable_by(|a, b| labels[a.0 as usize].cmp(&labels[b.0 as usize]));

        let places = map.sections.iter().enumerate();
        let places = places.flat_map(|(section, s)| (0..s.rows.len()).map(move |row| (section as u32, row as u32)));
        let rows = map.rows().zip(places).map(|(row, (section, position))| RowSpan {
            section,
            row: position,
            first: SeatId(row.ids.start),
            len: row.ids.len() as u32,
        });
        let rows = rows.collect();
        Self { labels, by_label, categories: map.seats().map(|seat| seat.category).collect(), rows }
    }

    /// How many seats there are.
    pub fn seat_count(&self) -> usize {
        self.labels.len()
    }

    /// Looks up a seat by its label.
    pub fn seat_id(&self, label: &str) -> Option<SeatId> {
        let found = self.by_label.binary_search_by(|id| (*self.labels[id.0 as usize]).cmp(label)).ok()?;
        Some(self.by_label[found])
    }

    /// A seat's label.
    pub fn label(&self, id: SeatId) -> Option<&str> {
        self.labels.get(id.0 as usize).map(|label| &**label)
    }

    /// Labels of all seats, in the order of the ids.
    pub fn labels(&self) -> impl ExactSizeIterator<Item = &str> {
        self.labels.iter().map(|label| &**label)
    }

    /// A seat's price category.
    pub fn category(&self, id: SeatId) -> Option<CategoryId> {
        self.categories.get(id.0 as usize).copied()
    }

    /// Every row in plan order.
    pub fn rows(&self) -> &[RowSpan] {
        &self.rows
    }

    /// The row in which a seat lies.
    pub fn row_of(&self, id: SeatId) -> Option<RowSpan> {
        if id.0 as usize >= self.labels.len() {
            return None;
        }
        let after = self.rows.partition_point(|row| row.first <= id);
        Some(self.rows[after - 1])
    }
}

fn check_named(what: &'static str, text: &str, len_max: usize) -> Result<(), SeatMapError> {
    check_stored_text(text, len_max).map_err(|fault| SeatMapError::Text {
        what,
        text: text.chars().take(40).collect(),
        fault,
    })
}

fn check_unique<'a>(what: &'static str, names: impl Iterator<Item = &'a str>) -> Result<(), SeatMapError> {
    let mut seen = BTreeSet::new();
    for name in names {
        if !seen.insert(name) {
            return Err(SeatMapError::Duplicate { what, name: name.to_owned() });
        }
    }
    Ok(())
}
