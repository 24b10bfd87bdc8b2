//! The seat list, as its template reads it: adjacency, availability counts and pagination links.

use crate::views::{Row, SeatMark, SeatState, Seats};
use minijinja::{Value, context, value::Serde};
use serde::Serialize;
use std::collections::BTreeSet;
use std::fmt::Write;

/// How many sections a page links to.
const SECTIONS_SHOWN: usize = 60;
/// The query parameters of the visitor's seat search, which links within the list preserve.
const SEARCH_PARAMS: [&str; 4] = ["quantity=", "in=", "category=", "accessible="];

#[derive(Serialize)]
struct ListedRow<'a> {
    name: &'a str,
    /// The free seats, without the reserved ones.
    free: usize,
    /// The free wheelchair spaces and companion seats whose need the visitor has yet to confirm.
    reserved: usize,
    /// The largest number of free seats side by side.
    together: usize,
    mine: bool,
    /// Whether the row has a free wheelchair space.
    has_space: bool,
    /// How many of its seats that are not taken have a restricted view: `all`, `some` or none.
    restricted: Option<&'static str>,
    /// Whether the row's seats differ in price, including taken seats.
    has_several_prices: bool,
    /// The distinct price indices of the row's seats.
    prices: Vec<usize>,
    seats: Vec<ListedSeat<'a>>,
}

#[derive(Serialize)]
struct ListedSeat<'a> {
    id: &'a str,
    label: &'a str,
    price: usize,
    state: SeatState,
    marks: &'a [SeatMark],
    /// Whether there is a gap between this seat and the next listed seat.
    gap: bool,
}

#[derive(Serialize)]
struct Link<'a> {
    name: &'a str,
    free: u32,
    href: String,
}

#[derive(Serialize)]
struct Sections<'a> {
    links: Vec<Link<'a>>,
    before: Option<String>,
    after: Option<String>,
    /// The number of free seats in the selected section.
    free: u32,
    reserved: u32,
    rows_before: Option<String>,
    rows_after: Option<String>,
}

pub(super) fn to_value(view: &Seats, path: &str) -> Value {
    let Some(open) = &view.open else {
        return context! { rows => Vec::<Value>::new(), sections => Serde(Sections::none()) };
    };
    let (page, query) = path.split_once('?').unwrap_or((path, ""));
    let link = |name: &str, row: usize| {
        let mut href = format!("{page}?section={}", encoded(name));
        if row > 0 {
            let _ = write!(href, "&row={row}");
        }
        for param in query.split('&').filter(|pair| SEARCH_PARAMS.iter().any(|name| pair.starts_with(name))) {
            let _ = write!(href, "&{param}");
        }
        href
    };
    let at = view.sections.iter().position(|section| section.name == open.name).unwrap_or(0);
    let first = at / SECTIONS_SHOWN * SECTIONS_SHOWN;
    let shown = view.sections.iter().skip(first).take(SECTIONS_SHOWN);
    let sections = Sections {
        links: shown
            .map(|section| Link { name: &section.name, free: section.free, href: link(&section.name, 0) })
            .collect(),
        before: first.checked_sub(1).and_then(|before| view.sections.get(before)).map(|section| link(&section.name, 0)),
        after: view.sections.get(first + SECTIONS_SHOWN).map(|section| link(&section.name, 0)),
        free: view.sections.get(at).map_or(0, |section| section.free),
        reserved: view.sections.get(at).map_or(0, |section| section.reserved),
        rows_before: (open.first > 0).then(|| link(&open.name, open.first.saturating_sub(open.rows.len()))),
        rows_after: open.next.map(|next| link(&open.name, next)),
    };
    let reserves_accessible = view.asks_need && !view.best.accessible;
    let rows: Vec<_> = open.rows.iter().map(|row| list_row(row, reserves_accessible)).collect();
    let marks: BTreeSet<_> = open.rows.iter().flat_map(|row| &row.seats).flat_map(|seat| &seat.marks).collect();
    context! {
        marks => Serde(marks), rows => Serde(rows), sections => Serde(sections),
        field => if view.hold.is_some() { "add" } else { "seats" },
    }
}

impl Sections<'_> {
    fn none() -> Self {
        Self { links: Vec::new(), before: None, after: None, free: 0, reserved: 0, rows_before: None, rows_after: None }
    }
}

fn list_row(row: &Row, reserves_accessible: bool) -> ListedRow<'_> {
    let mut free = 0;
    let mut reserved = 0;
    let mut together = 0;
    let mut run = 0;
    let mut prices = Vec::new();
    let mut seats = Vec::with_capacity(row.seats.len());
    for (index, seat) in row.seats.iter().enumerate() {
        let is_accessible = seat.marks.iter().any(|mark| matches!(mark, SeatMark::Wheelchair | SeatMark::Companion));
        let is_reserved = seat.state == SeatState::Free && is_accessible && reserves_accessible;
        let is_free = seat.state == SeatState::Free && !is_reserved;
        reserved += usize::from(is_reserved);
        free += usize::from(is_free);
        run = if is_free { run + 1 } else { 0 };
        together = together.max(run);
        if seat.aisle_after {
            run = 0;
        }
        if seat.state != SeatState::Taken && !prices.contains(&seat.price) {
            prices.push(seat.price);
        }
        let touches = row.seats.get(index + 1).is_some_and(|next| next.state != SeatState::Taken) && !seat.aisle_after;
        seats.push(ListedSeat {
            id: &seat.id,
            label: &seat.label,
            price: seat.price,
            state: seat.state,
            marks: &seat.marks,
            gap: !touches,
        });
    }
    let mine = row.seats.iter().any(|seat| seat.state == SeatState::Mine);
    let has_space =
        row.seats.iter().any(|seat| seat.marks.contains(&SeatMark::Wheelchair) && seat.state == SeatState::Free);
    let listed = || row.seats.iter().filter(|seat| seat.state != SeatState::Taken);
    let restricted = match listed().filter(|seat| seat.marks.contains(&SeatMark::Restricted)).count() {
        0 => None,
        count if count == listed().count() => Some("all"),
        _ => Some("some"),
    };
    let has_several_prices = row.seats.windows(2).any(|two| two[0].price != two[1].price);
    ListedRow {
        name: &row.name,
        free,
        reserved,
        together,
        mine,
        has_space,
        restricted,
        has_several_prices,
        prices,
        seats,
    }
}

/// Percent-encodes a query value.
fn encoded(text: &str) -> String {
    text.bytes().fold(String::with_capacity(text.len()), |mut encoded, byte| {
        match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' => encoded.push(byte.into()),
            _ => {
                let _ = write!(encoded, "%{byte:02X}");
            }
        }
        encoded
    })
}
