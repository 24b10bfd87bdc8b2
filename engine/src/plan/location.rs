//! Places in a plan, as paths for programs and in words for people.

use super::format::{Plan, Row, Zone};
use super::json::Scalar;

/// A part of a plan, by positions that count from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Whole,
    Category(usize),
    Zone(usize),
    Row([usize; 2]),
    Seat([usize; 3]),
    /// An area of a zone.
    Area([usize; 2]),
    /// An area that is given beside the plan.
    Extra(usize),
}

/// Writes places as paths and in words.
#[derive(Clone, Copy)]
pub(super) struct Namer<'a> {
    pub(super) plan: &'a Plan,
    /// The path of the plan in the file.
    pub(super) prefix: &'static str,
}

impl Namer<'_> {
    /// The path of a field, like `zones[2].rows[0].seats[14].category`.
    pub(super) fn path(self, place: Place, field: &str) -> String {
        let part = match place {
            Place::Whole => String::new(),
            Place::Category(c) => format!("categories[{c}]"),
            Place::Zone(z) => format!("zones[{z}]"),
            Place::Row([z, r]) => format!("zones[{z}].rows[{r}]"),
            Place::Seat([z, r, s]) => format!("zones[{z}].rows[{r}].seats[{s}]"),
            Place::Area([z, a]) => format!("zones[{z}].areas[{a}]"),
            Place::Extra(a) => format!("areas[{a}]"),
        };
        let prefix = if matches!(place, Place::Extra(_)) { "" } else { self.prefix };
        let dot = if part.is_empty() || field.is_empty() { "" } else { "." };
        format!("{prefix}{part}{dot}{field}")
    }

    /// The place in words, like `zone 3 (Balcony), row 1 (A), seat 15`.
    pub(super) fn name(self, place: Place) -> String {
        match place {
            Place::Whole => "the plan".to_owned(),
            Place::Category(c) => counted("category", c, self.plan.categories.get(c).map(|category| &category.name)),
            Place::Zone(z) => counted("zone", z, self.zone(z).map(|zone| &zone.name)),
            Place::Row([z, r]) => {
                let row = counted("row", r, self.row([z, r]).map(|row| &row.row_number));
                format!("{}, {row}", self.name(Place::Zone(z)))
            }
            Place::Seat([z, r, s]) => {
                let seat = self.row([z, r]).and_then(|row| row.seats.get(s)).map(|seat| &seat.seat_number);
                format!("{}, {}", self.name(Place::Row([z, r])), counted("seat", s, seat))
            }
            Place::Area([z, a]) => format!("{}, area {}", self.name(Place::Zone(z)), a + 1),
            Place::Extra(a) => format!("area {}", a + 1),
        }
    }

    fn zone(&self, z: usize) -> Option<&Zone> {
        self.plan.zones.get(z)
    }

    fn row(&self, [z, r]: [usize; 2]) -> Option<&Row> {
        self.zone(z)?.rows.get(r)
    }
}

/// Its position from 1, and its name if that says more.
fn counted(what: &str, position: usize, name: Option<&Scalar>) -> String {
    let number = (position + 1).to_string();
    let name = name.and_then(|name| name.text().ok()).unwrap_or_default();
    let short: String = name.chars().filter(|letter| !letter.is_control()).take(40).collect();
    if short.is_empty() || short == number { format!("{what} {number}") } else { format!("{what} {number} ({short})") }
}
