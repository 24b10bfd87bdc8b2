//! Imports a seating plan and reports the location of every problem.

use super::drawings::{Drawings, Mark, Point, thousandths};
use super::format::{Area as PlanArea, Category as PlanCategory, Plan, Position, Row, Seat as PlanSeat, Zone};
use super::json::Item;
use super::json::{List, Members, Part, Scalar};
use super::keywords::normalised_seat_key;
use super::location::{Location, LocationFormatter};
use super::names::{NameMatch, Names};
use super::problems::{PlanProblems, excerpt};
use super::remarks::{Answers, Question};
use super::third_party::ThirdPartyFlags;
use crate::neighbours::sort_seats_by_position;
use crate::seat_map::{
    AREA_CAPACITY_MAX, AREAS_MAX, Area, AreaId, CATEGORIES_MAX, Category, CategoryId, GUID_LEN_MAX, NAME_LEN_MAX,
    NUMBER_LEN_MAX, POSITION_MAX, SEAT_BLOCKED, SEAT_COMPANION, SEAT_GAP_AFTER, SEAT_RESTRICTED_VIEW, SEAT_STEP_FREE,
    SEAT_WHEELCHAIR, SEATS_MAX, SECTIONS_MAX, Seat, SeatMap, SeatRow, Section, TextError, check_text, is_color,
    seat_label,
};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

/// The largest plan, in bytes.
pub const PLAN_LEN_MAX: usize = 16 << 20;
/// The maximum number of JSON objects in a plan: three per seat, plus an allowance for drawings.
const OBJECTS_MAX: usize = 3 * SEATS_MAX + 100_000;

/// The reason why a plan was rejected, and the location of the problem.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{path}: {reason}")]
pub struct PlanError {
    /// The JSON path, like `zones[2].rows[0].seats[14].category`, or `plan` for the whole file.
    pub path: String,
    /// A description of the problem.
    pub reason: String,
}

impl PlanError {
    pub(super) fn new(path: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { path: path.into(), reason: reason.into() }
    }
}

/// A general-admission area supplied separately from the plan, in `areas` of `POST /venues`.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExtraArea {
    /// Its name, unique in the venue.
    pub name: String,
    /// Places on sale.
    pub capacity: u32,
    /// The name of one of the plan's categories.
    pub category: String,
}

/// Reads a seating plan.
pub fn import(json: &[u8]) -> Result<SeatMap, PlanError> {
    import_with_areas(json, &[])
}

/// Reads a seating plan and adds general-admission areas, in which case the plan needs no seats. Error paths start with
/// `areas[…]` for `extra`, and with `zones`, `categories` or `name` for the plan.
pub fn import_with_areas(json: &[u8], extra: &[ExtraArea]) -> Result<SeatMap, PlanError> {
    read(json, extra).map(|imported| imported.map).map_err(|problems| {
        let first = problems.named.into_iter().next().expect("a refused plan has a problem");
        PlanError::new(first.path, first.message)
    })
}

/// An imported plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReadPlan {
    /// The seat map.
    pub map: SeatMap,
    /// Warnings about seats that were blocked without an explicit `x-vestibule` field, and about unusable outlines.
    pub warnings: PlanProblems,
    /// Unrecognised seat remarks for the user to resolve.
    pub questions: Vec<Question>,
    foreign: ThirdPartyFlags,
}

impl ReadPlan {
    /// Returns the plan with all recognised and answered remarks written as `x-vestibule` fields, so that importing it
    /// again raises no questions. `None` if there is nothing to add.
    pub fn decided(&self, json: &str) -> Option<String> {
        self.foreign.write_into(json)
    }
}

/// Like [`import_with_areas`], but reports all problems and warnings at once.
pub fn read(json: &[u8], extra: &[ExtraArea]) -> Result<ReadPlan, PlanProblems> {
    read_answered(json, extra, &Answers::new())
}

/// Like [`read`], with answers to its questions.
pub fn read_answered(json: &[u8], extra: &[ExtraArea], answers: &Answers) -> Result<ReadPlan, PlanProblems> {
    let plan = parse(json)?;
    let (plan, prefix) = match &*plan.layout {
        Part::Is(inner) if plan.zones.is_absent => (inner, "layout."),
        _ => (&plan, ""),
    };
    let mut draft = SeatMapBuilder::new(LocationFormatter { plan, prefix });
    let (foreign, questions) = ThirdPartyFlags::read(plan, answers, &mut draft.warnings);
    draft.foreign = foreign;
    let name = draft.read_name(Location::Whole, "name", "the plan", &plan.name, NAME_LEN_MAX);
    draft.add_categories(&plan.categories);
    draft.check_list(&plan.zones, Location::Whole, "zones", Location::Zone);
    for Item { index: z, value: zone } in &plan.zones.items {
        draft.add_zone(*z, zone);
    }
    for (position, area) in extra.iter().enumerate() {
        let ExtraArea { name, capacity, category } = area;
        let [name, category] = [name, category].map(|text| Scalar::Text(text.clone()));
        draft.add_area(Location::Extra(position), "", [&name, &Scalar::Integer((*capacity).into()), &category]);
    }
    draft.finish(name.unwrap_or_default(), questions)
}

fn plan_level_problem(message: impl Into<String>) -> PlanProblems {
    let mut problems = PlanProblems::default();
    problems.push("plan".into(), "the plan".into(), message.into());
    problems
}

/// Parses the JSON. Limits on the input size and object count bound the work.
fn parse(json: &[u8]) -> Result<Plan, PlanProblems> {
    if json.len() > PLAN_LEN_MAX {
        return Err(plan_level_problem(format!("is {} bytes long, more than the {PLAN_LEN_MAX} allowed", json.len())));
    }
    let Some(text) = vestibule_text::decode(json).into_unicode() else {
        return Err(plan_level_problem("is in another encoding than UTF-8: save it as UTF-8"));
    };
    if text.bytes().filter(|&byte| byte == b'{').count() > OBJECTS_MAX {
        return Err(plan_level_problem(format!("has more than {OBJECTS_MAX} objects")));
    }
    let deserializer = &mut serde_json::Deserializer::from_str(&text);
    let mut track = serde_path_to_error::Track::new();
    let tracked = serde_path_to_error::Deserializer::new(&mut *deserializer, &mut track);
    let plan = Part::<Plan>::deserialize(tracked);
    let broken = |path: String, error: serde_json::Error| {
        let path = if path.starts_with(['.', '[']) { "plan".to_owned() } else { path };
        let mut problems = PlanProblems::default();
        problems.push(path, format!("line {}, column {}", error.line(), error.column()), error.to_string());
        problems
    };
    let plan = plan.map_err(|error| broken(track.path().to_string(), error))?;
    deserializer.end().map_err(|error| broken(".".into(), error))?;
    match plan {
        Part::Is(plan) => Ok(plan),
        Part::Absent => Err(plan_level_problem("is empty")),
        Part::Not(kind) => Err(plan_level_problem(format!("is {kind}, and should be an object"))),
    }
}

/// The map while it is being built.
struct SeatMapBuilder<'a> {
    namer: LocationFormatter<'a>,
    problems: PlanProblems,
    warnings: PlanProblems,
    categories: Vec<Category>,
    /// The plan's categories by name.
    category_names: Names,
    has_categories: bool,
    sections: Vec<Section>,
    section_names: Names,
    /// The row names used in each section.
    row_names: Names,
    areas: Vec<Area>,
    area_names: Names,
    area_places: Vec<Location>,
    drawings: Drawings,
    seat_count: usize,
    guids: BTreeSet<String>,
    /// Where each label was first used, as zone, row and seat.
    labels: BTreeMap<String, [usize; 3]>,
    /// Like `labels`, but normalised to ignore differences in spelling.
    normalised_labels: BTreeMap<[String; 3], [usize; 3]>,
    foreign: ThirdPartyFlags,
}

impl<'a> SeatMapBuilder<'a> {
    fn new(namer: LocationFormatter<'a>) -> Self {
        Self {
            namer,
            problems: PlanProblems::default(),
            warnings: PlanProblems::default(),
            categories: Vec::new(),
            category_names: Names::default(),
            has_categories: false,
            sections: Vec::new(),
            section_names: Names::default(),
            row_names: Names::default(),
            areas: Vec::new(),
            area_names: Names::default(),
            area_places: Vec::new(),
            drawings: Drawings::default(),
            seat_count: 0,
            guids: BTreeSet::new(),
            labels: BTreeMap::new(),
            normalised_labels: BTreeMap::new(),
            foreign: ThirdPartyFlags::default(),
        }
    }

    fn finish(mut self, name: String, questions: Vec<Question>) -> Result<ReadPlan, PlanProblems> {
        if self.problems.is_empty() && self.seat_count == 0 && self.areas.is_empty() {
            self.report_problem(Location::Whole, "zones", "has no seats and no areas on sale");
        }
        if !self.problems.is_empty() {
            return Err(self.problems);
        }
        self.sections.iter_mut().for_each(sort_seats_by_position);
        // Every rule was checked above, with locations. `SeatMap::new` checks them again without locations.
        let mut map = SeatMap::new(name, self.categories, self.sections, self.areas)
            .map_err(|error| plan_level_problem(error.to_string()))?;
        map.shapes = self.drawings.shapes(&map);
        Ok(ReadPlan { map, warnings: self.warnings, questions, foreign: self.foreign })
    }

    fn report_problem(&mut self, location: Location, field: &str, message: impl Into<String>) {
        self.problems.push(self.namer.path(location, field), self.namer.name(location), message.into());
    }

    fn warn(&mut self, location: Location, field: &str, message: impl Into<String>) {
        self.warnings.push(self.namer.path(location, field), self.namer.name(location), message.into());
    }

    /// Reports a value that should be a list, and items that should be objects.
    fn check_list<T>(&mut self, list: &List<T>, location: Location, field: &str, item: impl Fn(usize) -> Location) {
        if let Some(kind) = list.not {
            self.report_problem(location, field, format!("{field} is {kind}, and should be a list"));
        }
        for &Item { index: at, value: kind } in &list.wrong {
            self.report_problem(item(at), "", format!("is {kind}, and should be an object"));
        }
    }

    /// Returns the trimmed text if it is a valid name for `what`; otherwise reports a problem.
    fn read_name(
        &mut self,
        location: Location,
        field: &str,
        what: &str,
        given: &Scalar,
        len_max: usize,
    ) -> Option<String> {
        let reason = match given.text().map(|text| check_text(&text, len_max).map(|()| text)) {
            Ok(Ok(text)) => return Some(text),
            Ok(Err(TextError::Empty)) => format!("{what} has no {field}"),
            Ok(Err(error)) => format!("{field} {error}"),
            Err(kind) => format!("{field} is {kind}, and should be a text"),
        };
        self.report_problem(location, field, reason);
        None
    }

    fn add_categories(&mut self, categories: &List<PlanCategory>) {
        self.check_list(categories, Location::Whole, "categories", Location::Category);
        if categories.is_absent {
            self.report_problem(Location::Whole, "categories", "has no list of categories");
        }
        if categories.items.len() > CATEGORIES_MAX {
            self.report_problem(
                Location::Whole,
                "categories",
                format!("there are more than {CATEGORIES_MAX} categories"),
            );
            return;
        }
        for &Item { index: c, value: ref category } in &categories.items {
            let location = Location::Category(c);
            let Some(name) = self.read_name(location, "name", "the category", &category.name, NAME_LEN_MAX) else {
                continue;
            };
            match self.category_names.find(0, &name) {
                NameMatch::No => self.category_names.insert(0, &name, self.categories.len()),
                NameMatch::Yes(_) => {
                    self.report_problem(location, "name", format!("there is another category {name:?}"))
                }
                NameMatch::Confusable(_) => {
                    self.report_problem(location, "name", confusable_name_message("category", &name))
                }
            }
            let color = category.color.text().ok().filter(|color| is_color(color)).unwrap_or_default();
            self.categories.push(Category { name, color });
        }
        self.has_categories = categories.not.is_none() && !categories.is_absent;
    }

    fn add_zone(&mut self, z: usize, zone: &Zone) {
        let location = Location::Zone(z);
        let corner = self.position(location, &zone.position);
        if matches!(zone.position, Part::Absent) {
            self.report_problem(location, "position", "the zone has no position");
        }
        self.check_list(&zone.rows, location, "rows", |r| Location::Row([z, r]));
        // A row whose seats were deleted is ignored.
        let has_seats =
            |row: &Row| !row.seats.items.is_empty() || row.seats.not.is_some() || !row.seats.wrong.is_empty();
        if zone.rows.items.iter().any(|row| has_seats(&row.value)) {
            let section = self.section_of(z, zone);
            for Item { index: r, value: row } in zone.rows.items.iter().filter(|row| has_seats(&row.value)) {
                self.add_row(section, [z, *r], corner, row);
            }
        }
        self.check_list(&zone.areas, location, "areas", |a| Location::Area([z, a]));
        for Item { index: a, value: area } in &zone.areas.items {
            self.add_zone_area(Location::Area([z, *a]), corner, area);
        }
    }

    /// Finds or creates the section with the zone's name. `None` if a problem was reported.
    fn section_of(&mut self, z: usize, zone: &Zone) -> Option<usize> {
        let location = Location::Zone(z);
        let is_given = |name: &Scalar| name.text().map_or(true, |text| !text.is_empty());
        let name = if is_given(&zone.name) {
            self.read_name(location, "name", "the zone", &zone.name, NAME_LEN_MAX)?
        } else if is_given(&zone.zone_id) {
            self.read_name(location, "zone_id", "the zone", &zone.zone_id, NAME_LEN_MAX)?
        } else {
            format!("Zone {}", z + 1)
        };
        match self.section_names.find(0, &name) {
            NameMatch::Yes(section) => return Some(section),
            NameMatch::Confusable(_) => {
                self.report_problem(location, "name", confusable_name_message("section", &name));
                return None;
            }
            NameMatch::No => {}
        }
        if self.sections.len() == SECTIONS_MAX {
            self.report_problem(location, "", format!("there are more than {SECTIONS_MAX} sections up to here"));
            return None;
        }
        self.section_names.insert(0, &name, self.sections.len());
        self.sections.push(Section { name, rows: Vec::new() });
        Some(self.sections.len() - 1)
    }

    fn add_row(&mut self, section: Option<usize>, [z, r]: [usize; 2], zone_corner: Point, row: &Row) {
        let location = Location::Row([z, r]);
        self.check_list(&row.seats, location, "seats", |s| Location::Seat([z, r, s]));
        let name = match row.row_number.text() {
            // Seats in an unnamed row are labelled by section and number.
            Ok(text) if text.is_empty() => Some(text),
            _ => self.read_name(location, "row_number", "the row", &row.row_number, NUMBER_LEN_MAX),
        };
        let row_corner = self.position(location, &row.position);
        let before = self.seat_count;
        self.seat_count += row.seats.items.len();
        if self.seat_count > SEATS_MAX {
            if before <= SEATS_MAX {
                self.report_problem(location, "seats", format!("there are more than {SEATS_MAX} seats up to here"));
            }
            return;
        }
        let corner = [zone_corner[0] + row_corner[0], zone_corner[1] + row_corner[1]];
        let called = section.zip(name).map(|(section, name)| (section, self.sections[section].name.clone(), name));
        let names = called.as_ref().map(|(_, section, row)| [section.as_str(), row.as_str()]);
        let mut seats = Vec::with_capacity(row.seats.items.len());
        for Item { index: s, value: seat } in &row.seats.items {
            seats.extend(self.read_seat(names, [z, r, *s], corner, seat));
        }
        let Some((section, _, name)) = called else { return };
        let rows = &mut self.sections[section].rows;
        match self.row_names.find(section, &name) {
            NameMatch::No => {
                self.row_names.insert(section, &name, rows.len());
                rows.push(SeatRow { name, seats });
            }
            // This continues an existing row, so mark an aisle between the two parts.
            NameMatch::Yes(row) => {
                let row = &mut rows[row];
                if let Some(last) = row.seats.last_mut() {
                    last.flags |= SEAT_GAP_AFTER;
                }
                row.seats.append(&mut seats);
            }
            NameMatch::Confusable(_) => {
                self.report_problem(location, "row_number", confusable_name_message("row", &name))
            }
        }
    }

    /// `names` holds the seat's section and row names, if known.
    fn read_seat(&mut self, names: Option<[&str; 2]>, at: [usize; 3], corner: Point, seat: &PlanSeat) -> Option<Seat> {
        let location = Location::Seat(at);
        let number = self.read_name(location, "seat_number", "the seat", &seat.seat_number, NUMBER_LEN_MAX);
        let mut flags = self.foreign.flags(at);
        if let (Some([section, row]), Some(number)) = (names, &number) {
            let label = seat_label(section, row, number);
            if let Some(&first) = self.labels.get(&label) {
                let reason = format!("{} is called {label:?} already", self.namer.name(Location::Seat(first)));
                self.report_problem(location, "seat_number", reason);
            } else {
                self.labels.insert(label, at);
                let first = *self.normalised_labels.entry(normalised_seat_key(section, row, number)).or_insert(at);
                if first != at {
                    let first = self.namer.name(Location::Seat(first));
                    self.warn(
                        location,
                        "seat_number",
                        format!("{first} seems to be the same chair: this one is blocked"),
                    );
                    flags |= SEAT_BLOCKED;
                }
            }
        }
        let guid = self.guid(at, &seat.seat_guid);
        if matches!(seat.position, Part::Absent) {
            self.report_problem(location, "position", "the seat has no position");
        }
        let [x, y] = self.position(location, &seat.position);
        let sums = [("x", corner[0] + x), ("y", corner[1] + y)].map(|(axis, along)| {
            let scaled = thousandths(along);
            if scaled.is_none() {
                self.report_problem(location, "position", format!("{axis} is too far out"));
            }
            scaled.unwrap_or_default()
        });
        flags |= self.flags(location, &seat.ours);
        if self.is_blocked(location, &seat.status) {
            flags |= SEAT_BLOCKED;
        }
        let category = match seat.category.text() {
            Ok(text) if text.is_empty() && !self.categories.is_empty() => {
                self.warn(location, "category", "the seat has no category: it is not for sale");
                flags |= SEAT_BLOCKED;
                Some(CategoryId(0))
            }
            _ => self.category(location, "category", &seat.category),
        };
        Some(Seat { number: number?, guid: guid?, x: sums[0], y: sums[1], category: category?, flags })
    }

    /// The seat's id in the plan. A missing or duplicate id is replaced by a generated one.
    fn guid(&mut self, at: [usize; 3], given: &Scalar) -> Option<String> {
        let mut guid = match given.text() {
            Ok(text) if text.is_empty() => at.map(|position| position.to_string()).join("."),
            _ => self.read_name(Location::Seat(at), "seat_guid", "the seat", given, GUID_LEN_MAX)?,
        };
        if self.guids.contains(&guid) {
            guid = at.map(|position| position.to_string()).join(".");
        }
        while !self.guids.insert(guid.clone()) {
            guid.push('+');
        }
        Some(guid)
    }

    /// Whether a third-party `status` marks the seat as not for sale.
    fn is_blocked(&mut self, location: Location, status: &Scalar) -> bool {
        let is_free = match status.text() {
            Ok(status) => matches!(status.to_lowercase().as_str(), "" | "available" | "free" | "open"),
            Err(_) => false,
        };
        if !is_free {
            self.warn(location, "status", format!("the seat's status is {status}: it is blocked"));
        }
        !is_free
    }

    fn flags(&mut self, location: Location, extension: &Part<Members>) -> u8 {
        let names = [
            ("wheelchair", SEAT_WHEELCHAIR),
            ("companion", SEAT_COMPANION),
            ("restrictedView", SEAT_RESTRICTED_VIEW),
            ("stepFree", SEAT_STEP_FREE),
            ("gapAfter", SEAT_GAP_AFTER),
            ("keptBack", SEAT_BLOCKED),
        ];
        let values = self.extension_fields(location, extension, names.map(|(name, _)| name));
        let mut flags = 0;
        for ((name, flag), value) in names.into_iter().zip(values.into_iter().flatten()) {
            match value {
                Scalar::Bool(true) => flags |= flag,
                Scalar::Bool(false) | Scalar::Absent => {}
                other => {
                    let reason = format!("{name} is {other}, and should be true or false");
                    self.report_problem(location, &format!("x-vestibule.{name}"), reason);
                }
            }
        }
        flags
    }

    /// Reads the `x-vestibule` fields. Unknown fields are rejected as likely typos.
    fn extension_fields<const N: usize>(
        &mut self,
        location: Location,
        extension: &Part<Members>,
        names: [&str; N],
    ) -> Option<[Scalar; N]> {
        let members = match extension {
            Part::Absent => return None,
            Part::Not(kind) => {
                self.report_problem(location, "x-vestibule", format!("x-vestibule is {kind}, and should be an object"));
                return None;
            }
            Part::Is(Members(members)) => members,
        };
        let mut values = names.map(|_| Scalar::Absent);
        for (name, value) in members {
            let field = || format!("x-vestibule.{}", excerpt(name));
            match names.iter().position(|known| known == name) {
                Some(known) if values[known] == Scalar::Absent => values[known] = value.clone(),
                Some(_) => self.report_problem(location, &field(), format!("{name} is there twice")),
                None => {
                    let reason = format!("unknown field {:?}, expected one of {}", excerpt(name), names.join(", "));
                    self.report_problem(location, &field(), reason);
                }
            }
        }
        Some(values)
    }

    fn add_zone_area(&mut self, location: Location, zone_corner: Point, area: &PlanArea) {
        let mark = match self.extension_fields(location, &area.ours, ["name", "capacity", "category", "stage"]) {
            None => Mark::None,
            Some([Scalar::Absent, Scalar::Absent, Scalar::Absent, Scalar::Bool(true)]) => Mark::Stage,
            Some([Scalar::Absent, Scalar::Absent, Scalar::Absent, Scalar::Bool(false)]) => Mark::NotStage,
            Some([name, capacity, category, Scalar::Absent | Scalar::Bool(false)]) => {
                let id = AreaId(self.areas.len() as u16);
                self.add_area(location, "x-vestibule.", [&name, &capacity, &category]);
                Mark::OnSale(id)
            }
            Some([.., stage]) => {
                let reason = match stage {
                    Scalar::Bool(_) => "the stage is not on sale, so it has no name, capacity or category".to_owned(),
                    other => format!("stage is {other}, and should be true or false"),
                };
                self.report_problem(location, "x-vestibule.stage", reason);
                return;
            }
        };
        if let Err(reason) = self.drawings.add(area, zone_corner, mark) {
            self.warn(location, "shape", reason);
        }
    }

    fn add_area(&mut self, location: Location, prefix: &str, [name, capacity, category]: [&Scalar; 3]) {
        if self.areas.len() == AREAS_MAX {
            if self.area_places.len() == AREAS_MAX {
                self.report_problem(location, "", format!("there are more than {AREAS_MAX} areas on sale up to here"));
                self.area_places.push(location);
            }
            return;
        }
        let field = |field: &str| format!("{prefix}{field}");
        let name = self.read_name(location, &field("name"), "the area", name, NAME_LEN_MAX);
        if let Some(name) = &name {
            match self.area_names.find(0, name) {
                NameMatch::No => {}
                NameMatch::Yes(first) => {
                    let reason = format!("{} is called {name:?} already", self.namer.name(self.area_places[first]));
                    self.report_problem(location, &field("name"), reason);
                }
                NameMatch::Confusable(_) => {
                    self.report_problem(location, &field("name"), confusable_name_message("area", name))
                }
            }
            self.area_names.insert(0, name, self.area_places.len());
        }
        self.area_places.push(location);
        let places = capacity.number().filter(|places| places.fract() == 0.0);
        let places = places.filter(|places| (1.0..=f64::from(AREA_CAPACITY_MAX)).contains(places));
        if places.is_none() {
            let reason = format!("capacity is {capacity}, and should be 1 to {AREA_CAPACITY_MAX}");
            self.report_problem(location, &field("capacity"), reason);
        }
        let category = self.category(location, &field("category"), category);
        let name = name.unwrap_or_default();
        let capacity = places.unwrap_or_default() as u32;
        self.areas.push(Area { name, capacity, category: category.unwrap_or(CategoryId(0)) });
    }

    fn category(&mut self, location: Location, field: &str, given: &Scalar) -> Option<CategoryId> {
        let name = match given.text() {
            Ok(name) => name,
            Err(kind) => {
                self.report_problem(location, field, format!("the category is {kind}, and should be a text"));
                return None;
            }
        };
        match self.category_names.find(0, &name) {
            NameMatch::Yes(category) | NameMatch::Confusable(category) => Some(CategoryId(category as u16)),
            NameMatch::No => {
                if self.has_categories {
                    let reason = format!("the plan's list of categories has no {:?}", excerpt(&name));
                    self.report_problem(location, field, reason);
                }
                None
            }
        }
    }

    /// The position, or the origin if there is none.
    fn position(&mut self, location: Location, position: &Part<Position>) -> Point {
        let Position { x, y } = match position {
            Part::Absent => return [0.0; 2],
            Part::Not(kind) => {
                self.report_problem(
                    location,
                    "position",
                    format!("position is {kind}, and should be an object with x and y"),
                );
                return [0.0; 2];
            }
            Part::Is(position) => position,
        };
        [("x", x), ("y", y)].map(|(axis, along)| {
            let number = along.number().filter(|&along| thousandths(along).is_some());
            number.unwrap_or_else(|| {
                let far = POSITION_MAX / 1_000;
                let reason = format!("{axis} is {along}, and should be a number between -{far} and {far}");
                self.report_problem(location, &format!("position.{axis}"), reason);
                0.0
            })
        })
    }
}

fn confusable_name_message(what: &str, name: &str) -> String {
    format!("there is another {what} “{name}”: the names look the same and are spelled with other characters")
}
