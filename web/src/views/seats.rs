//! The seat selection page: a list by section and row, the best-available form, and the current hold.

mod list;

use super::{Compression, Money, PageView, PriceGroup, SaleHintsView, SeatMark, SeatName, Show};
use minijinja::Value;
use serde::Serialize;
use std::collections::BTreeMap;

/// The page for choosing seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Seats {
    pub show: Show,
    /// The venue's id, which scripts need to load the map.
    pub venue: String,
    /// Prices in the order of the layout, which also determines their colours.
    pub prices: Vec<PriceGroup>,
    pub price_list: LivePrices,
    /// All sections, in layout order. The page links only to those near the selected section.
    pub sections: Vec<SectionLink>,
    /// The section whose rows are listed (`?section=`); `None` if the venue has only areas.
    pub open: Option<OpenSection>,
    pub areas: Vec<Area>,
    /// Whether the page shows an access code field.
    pub code: Code,
    /// The seat ids that the visitor's access code unlocks. Other visitors see them as not for sale.
    pub opened: Vec<u32>,
    /// Whether buyers have to confirm the need for wheelchair spaces and the seats beside them.
    pub asks_need: bool,
    /// The best-available form, with its last submitted values.
    pub best: BestForm,
    pub hold: Option<Hold>,
    /// The most seats that this visitor may have in one hold.
    pub max_seats: u32,
    /// The checkout URL. It does not depend on the hold, so it is known before a hold exists.
    pub pay_href: String,
    /// Seconds left in the shopping session. `None` in a sale without a queue.
    pub session_left: Option<u64>,
    /// Whether the visitor's access code unlocks a listed seat, by seat id.
    pub by_code: BTreeMap<String, bool>,
    /// Whether the venue has wheelchair spaces or companion seats.
    pub has_spaces: bool,
    /// The hold duration in seconds. If 0, the page does not show a duration.
    pub hold_seconds: u64,
    /// The maximum number of tickets per person.
    pub person_max: u32,
    /// Whether `person_max` and `bought` are for all dates of a tour.
    pub limit_spans_dates: bool,
    /// The visitor's number of tickets, excluding the basket.
    pub bought: u32,
    /// The visitor's search criteria, encoded by the gateway. Forms send them back unchanged.
    pub wishes: String,
    /// The result of a search that left the basket unchanged.
    pub offer: Option<SeatOffer>,
    /// The id of the queue ticket whose session can be extended.
    pub ticket: Option<String>,
    /// In a tour, the id of that ticket's round, whose page lists the dates.
    pub round: Option<String>,
    /// The length of the extended session, counted from the request.
    pub extension_seconds: u64,
    /// The section that the seat map draws behind the stage.
    pub behind_stage: Option<String>,
    /// Flattened, because other pages share the templates that read these fields.
    #[serde(flatten)]
    pub hints: SaleHintsView,
    pub has_reduced_prices: bool,
}

impl PageView for Seats {
    fn template(&self) -> &'static str {
        "seats.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::Always
    }

    fn derived_list(&self, path: &str) -> Option<Value> {
        Some(list::to_value(self, path))
    }
}

/// What `seat-prices.js` needs to follow the price list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct LivePrices {
    /// The `termsVersion` of the status that the page shows.
    pub version: u32,
    /// In the order of [`Seats::prices`].
    pub bands: Vec<BandAmounts>,
    /// The amounts that the page shows. Forms send them back, so that a change can be reported without scripts.
    pub shown: String,
    /// Whether the prices differ from those of the page whose form led here.
    pub has_changed: bool,
}

/// The prices of a band, in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct BandAmounts {
    pub full: i64,
    /// The full price that the visitor's hold keeps.
    pub held: Option<i64>,
    /// The price of the cheapest tier on sale.
    pub tier: Option<i64>,
}

/// The state of the access code field, for seats reserved for a channel.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Code {
    /// No seats are reserved.
    #[default]
    Useless,
    /// Some seats require an access code.
    Wanted,
    /// The visitor has entered a valid code.
    Opened,
}

/// A link to a section.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SectionLink {
    pub name: String,
    /// The free seats, without the reserved ones.
    pub free: u32,
    /// The free wheelchair spaces and companion seats whose need the visitor has yet to confirm.
    pub reserved: u32,
}

/// A section with its rows, or as many of them as fit on a page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OpenSection {
    pub name: String,
    /// Templates read these as `view.list`.
    #[serde(skip)]
    pub(crate) rows: Vec<Row>,
    /// The index of this page's first row, counted from the start of the section.
    pub(crate) first: usize,
    /// The index of the first row on the next page.
    pub(crate) next: Option<usize>,
    /// Whether a row was truncated because it is longer than a page.
    pub(crate) cut: bool,
}

impl OpenSection {
    /// The maximum number of seats per page. A longer row is truncated, with a note on the page.
    pub const SEATS_MAX: usize = 1_500;

    /// Takes as many `rows` as fit on a page. `rows` must start at row `first` of the section (`?row=`). Rows are
    /// consumed lazily, so pass an iterator such as `section.rows.iter().skip(first).map(…)`.
    pub fn new(name: impl Into<String>, first: usize, rows: impl IntoIterator<Item = Row>) -> Self {
        let mut taken: Vec<Row> = Vec::new();
        let mut seats = 0;
        let mut next = None;
        let mut cut = false;
        for mut row in rows {
            seats += row.seats.len();
            if seats > Self::SEATS_MAX && !taken.is_empty() {
                next = Some(first + taken.len());
                break;
            }
            cut |= row.seats.len() > Self::SEATS_MAX;
            row.seats.truncate(Self::SEATS_MAX);
            taken.push(row);
        }
        Self { name: name.into(), rows: taken, first, next, cut }
    }
}

/// A row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Row {
    pub name: String,
    /// All its seats in order, including taken ones.
    pub seats: Vec<Seat>,
}

/// A seat of the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Seat {
    /// Its id, `Stalls-C-12`.
    pub id: String,
    /// Its number.
    pub label: String,
    /// Its price: an index into [`Seats::prices`].
    pub price: usize,
    pub state: SeatState,
    pub marks: Vec<SeatMark>,
    /// An aisle follows.
    pub aisle_after: bool,
}

/// The state of a seat, for this visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatState {
    /// The seat is available.
    Free,
    /// The seat is held by this visitor.
    Mine,
    /// The seat is sold, blocked or held by another buyer.
    Taken,
}

/// A standing area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Area {
    /// Its name, which is its id.
    pub name: String,
    /// Its price: an index into [`Seats::prices`].
    pub price: usize,
    pub free: u32,
}

/// The form for finding the best available seats.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BestForm {
    pub quantity: u32,
    /// The section to search. Empty for any section.
    pub section: String,
    /// The price category to search. Empty for any category.
    pub category: String,
    /// Whether to include a wheelchair space.
    pub accessible: bool,
}

/// The visitor's hold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Hold {
    pub hold: String,
    /// Seats and places.
    pub items: Vec<HoldItem>,
    /// The price of everything, including all fees.
    pub total: Money,
    /// The seconds until the hold expires.
    pub left: u64,
    /// The seconds by which the hold can be extended. `None` at the maximum duration.
    pub extend_seconds: Option<u64>,
}

/// An item in a hold: a seat, or standing places in an area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum HoldItem {
    Seat { id: String, name: SeatName, price: Money },
    Places { area: String, quantity: u32, price: Money },
}

/// Suggested seats, which are not held.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatOffer {
    /// The reason for the suggestion, or for the lack of one.
    pub reason: OfferReason,
    /// How many seats the visitor wants.
    pub wanted: u32,
    pub items: Vec<HoldItem>,
    pub total: Option<Money>,
    /// Whether the seats can replace those in the basket.
    pub can_swap: bool,
    /// Whether they can be added to the basket.
    pub can_add: bool,
}

impl SeatOffer {
    /// An offer without seats.
    pub fn new(reason: OfferReason, wanted: u32) -> Self {
        Self { reason, wanted, items: Vec::new(), total: None, can_swap: false, can_add: false }
    }
}

/// The reason for a seat suggestion, or for the lack of one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OfferReason {
    /// The seats match the search.
    AsWished,
    /// The seats match the search, but those in the basket are better.
    NextBest,
    /// No single row has enough seats.
    Split,
    /// The seats are in another section or price category.
    Elsewhere,
    /// The visitor's access code unlocks no matching seats.
    BeyondCode,
    /// No seat next to those in the basket is free, but the suggested seats fit the whole party together.
    MoveTogether,
    /// No seat next to those in the basket is free, so the nearest free seat is suggested.
    Nearest,
    /// Fewer seats are left than requested.
    TooFew,
    NoSpace,
    /// There are no seats other than those in the basket.
    NoOthers,
    /// The request exceeds the visitor's ticket limit.
    Limit,
}
