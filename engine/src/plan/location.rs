//! Locations in a plan, formatted as JSON paths or as readable text.

use super::format::{Plan, Row, Zone};
use super::json::Scalar;

/// A part of a plan, identified by zero-based indexes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Location {
    Whole,
    Category(usize),
    Zone(usize),
    Row([usize; 2]),
    Seat([usize; 3]),
    /// An area of a zone.
    Area([usize; 2]),
    /// An area supplied separately from the plan.
    Extra(usize),
}

/// Formats locations as JSON paths or as readable text.
#[derive(Clone, Copy)]
pub(super) struct LocationFormatter<'a> {
    pub(super) plan: &'a Plan,
    /// The path of the plan in the file.
    pub(super) prefix: &'static str,
}

impl LocationFormatter<'_> {
    /// The path of a field, like `zones[2].rows[0].seats[14].category`.
    pub(super) fn path(self, location: Location, field: &str) -> String {
        let part = match location {
            Location::Whole => String::new(),
            Location::Category(c) => format!("categories[{c}]"),
            Location::Zone(z) => format!("zones[{z}]"),
            Location::Row([z, r]) => format!("zones[{z}].rows[{r}]"),
            Location::Seat([z, r, s]) => format!("zones[{z}].rows[{r}].seats[{s}]"),
            Location::Area([z, a]) => format!("zones[{z}].areas[{a}]"),
            Location::Extra(a) => format!("areas[{a}]"),
        };
        let prefix = if matches!(location, Location::Extra(_)) { "" } else { self.prefix };
        let dot = if part.is_empty() || field.is_empty() { "" } else { "." };
        format!("{prefix}{part}{dot}{field}")
    }

    /// The readable location, like `zone 3 (Balcony), row 1 (A), seat 15`.
    pub(super) fn name(self, location: Location) -> String {
        match location {
            Location::Whole => "the plan".to_owned(),
            Location::Category(c) => {
                numbered_label("category", c, self.plan.categories.get(c).map(|category| &category.name))
            }
            Location::Zone(z) => numbered_label("zone", z, self.zone(z).map(|zone| &zone.name)),
            Location::Row([z, r]) => {
                let row = numbered_label("row", r, self.row([z, r]).map(|row| &row.row_number));
                format!("{}, {row}", self.name(Location::Zone(z)))
            }
            Location::Seat([z, r, s]) => {
                let seat = self.row([z, r]).and_then(|row| row.seats.get(s)).map(|seat| &seat.seat_number);
                format!("{}, {}", self.name(Location::Row([z, r])), numbered_label("seat", s, seat))
            }
            Location::Area([z, a]) => format!("{}, area {}", self.name(Location::Zone(z)), a + 1),
            Location::Extra(a) => format!("area {}", a + 1),
        }
    }

    fn zone(&self, z: usize) -> Option<&Zone> {
        self.plan.zones.get(z)
    }

    fn row(&self, [z, r]: [usize; 2]) -> Option<&Row> {
        self.zone(z)?.rows.get(r)
    }
}

/// Formats an item's one-based position, plus its name if that differs.
fn numbered_label(what: &str, position: usize, name: Option<&Scalar>) -> String {
    let number = (position + 1).to_string();
    let name = name.and_then(|name| name.text().ok()).unwrap_or_default();
    let short: String = name.chars().filter(|letter| !letter.is_control()).take(40).collect();
    if short.is_empty() || short == number { format!("{what} {number}") } else { format!("{what} {number} ({short})") }
}
