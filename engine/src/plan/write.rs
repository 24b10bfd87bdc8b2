//! Writes seating plans. One plan unit is a centimetre.

use serde::Serialize;

/// The distance from one seat to the next, in plan units.
pub(super) const SEAT_WIDTH: i64 = 52;
/// The distance from one row to the next.
pub(super) const ROW_DEPTH: i64 = 90;

pub(super) struct Plan {
    pub(super) name: String,
    pub(super) size: Size,
    pub(super) categories: Vec<Category>,
    pub(super) zones: Vec<Zone>,
}

#[derive(Serialize)]
pub(super) struct Size {
    pub(super) width: i64,
    pub(super) height: i64,
}

#[derive(Serialize)]
pub(super) struct Category {
    pub(super) name: String,
    pub(super) color: String,
}

pub(super) struct Zone {
    pub(super) name: String,
    pub(super) position: Position,
    pub(super) rows: Vec<Row>,
}

pub(super) struct Row {
    pub(super) row_number: String,
    pub(super) position: Position,
    pub(super) seats: Vec<Seat>,
}

#[derive(Serialize)]
pub(super) struct Seat {
    pub(super) seat_guid: String,
    pub(super) seat_number: String,
    pub(super) position: Position,
    pub(super) category: String,
    #[serde(rename = "x-vestibule", skip_serializing_if = "Option::is_none")]
    pub(super) ours: Option<SeatExtras>,
}

/// A seat's optional `x-vestibule` fields.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct SeatExtras {
    #[serde(skip_serializing_if = "is_false")]
    pub(super) wheelchair: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(super) companion: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(super) restricted_view: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(super) step_free: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(super) gap_after: bool,
    #[serde(skip_serializing_if = "is_false")]
    pub(super) kept_back: bool,
}

#[derive(Clone, Copy, Default, Serialize)]
pub(super) struct Position {
    pub(super) x: i64,
    pub(super) y: i64,
}

impl Position {
    pub(super) fn whole(x: i64, y: i64) -> Self {
        Self { x, y }
    }
}

fn is_false(value: &bool) -> bool {
    !value
}

/// Writes a plan with one line per seat, so that a diff of two plans is easy to read.
pub(super) fn write(plan: &Plan) -> String {
    write_with_areas(plan, &[])
}

/// Writes a plan with standing areas, which go in a separate zone.
pub(super) fn write_with_areas(plan: &Plan, areas: &[super::ExtraArea]) -> String {
    let mut out = String::new();
    let head = format!("{{\"name\": {}, \"size\": {},\n", json(&plan.name), json(&plan.size));
    out.push_str(&head);
    list(&mut out, "\"categories\": [", &plan.categories, |out, category| out.push_str(&json(category)));
    out.push_str(",\n");
    list(&mut out, "\"zones\": [", &plan.zones, |out, zone| {
        let head = format!("{{\"name\": {}, \"position\": {}, \"rows\": [", json(&zone.name), json(&zone.position));
        list(out, &head, &zone.rows, |out, row| {
            let number = json(&row.row_number);
            let position = json(&row.position);
            let head = format!("{{\"row_number\": {number}, \"position\": {position}, \"seats\": [");
            list(out, &head, &row.seats, |out, seat| out.push_str(&json(seat)));
            out.push('}');
        });
        out.push('}');
    });
    if !areas.is_empty() {
        // Reopen the JSON array of zones to append to it.
        out.pop();
        out.push_str(if plan.zones.is_empty() { "\n" } else { ",\n" });
        list(&mut out, r#"{"position": {"x": 0, "y": 0}, "rows": [], "areas": ["#, areas, |out, area| {
            let ours = serde_json::json!({"name": area.name, "capacity": area.capacity, "category": area.category});
            out.push_str(&format!(r#"{{"x-vestibule": {ours}}}"#));
        });
        out.push_str("}]");
    }
    out.push_str("}\n");
    out
}

/// Writes `head`, one item per line, and the closing bracket.
fn list<T>(out: &mut String, head: &str, items: &[T], item: impl Fn(&mut String, &T)) {
    out.push_str(head);
    for (position, value) in items.iter().enumerate() {
        out.push_str(if position == 0 { "\n" } else { ",\n" });
        item(out, value);
    }
    out.push(']');
}

fn json<T: Serialize>(value: &T) -> String {
    serde_json::to_string(value).expect("a plan's parts are strings, whole numbers and flags")
}
