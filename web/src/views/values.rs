//! Values that many pages share.

use serde::Serialize;

/// An amount of money.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Money {
    /// In minor units: 9500 is €95, but ¥9,500.
    pub amount: i64,
    /// The ISO 4217 code: `EUR`.
    pub currency: String,
}

/// A point in time.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Moment {
    /// Milliseconds since 1970, UTC.
    pub millis: i64,
    /// The IANA name of the display time zone, such as `Europe/Dublin`. If the zone is missing or unknown, the time is
    /// shown in UTC and labelled as such.
    pub zone: Option<String>,
}

/// Event, time and venue: the header of all pages about a showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Show {
    pub showtime: String,
    /// The event's id. If `None`, the page does not link to the event.
    pub event: Option<String>,
    pub title: String,
    /// The start time, in the venue's time zone.
    pub starts_at: Moment,
    pub venue: Option<String>,
    pub city: Option<String>,
    /// The path of the event's small picture, on pages that show it.
    pub thumbnail: Option<String>,
    /// A rescheduling or cancellation, on pages that report it.
    pub change: Option<Change>,
    /// The end of a showtime that lasts several days, whose start may not be a ticket's day.
    pub last_day: Option<Moment>,
}

/// The name of a seat, in parts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatName {
    pub section: String,
    pub row: String,
    pub seat: String,
    /// Shown wherever a buyer reads the name.
    pub marks: Vec<SeatMark>,
}

/// A property of a seat that its buyer must know. The texts are `pass-…` for a label, and `map-is-…` within a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatMark {
    Wheelchair,
    /// The companion seat beside a wheelchair space.
    Companion,
    /// The view is restricted.
    Restricted,
}

/// The rescheduling or cancellation of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The previous start time. `None` for a cancellation.
    pub moved_from: Option<Moment>,
    /// The organiser's reason. May be empty.
    pub reason: String,
}

/// An order that a page links to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderLink {
    pub id: String,
    /// The number that buyers and staff see.
    pub number: String,
}

/// The short link that opens an order on any device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShortLink {
    pub url: String,
    pub code: String,
}

/// A price band with its current full price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceBand {
    pub name: String,
    pub price: Money,
}

/// The number of tickets of one type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TypeCount {
    pub name: String,
    pub count: u64,
}

/// The place and time of a check-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DoorScan {
    pub door: String,
    pub at: Moment,
}

/// The sales at one tax rate, in one currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TaxRow {
    /// In percent, as in `8.875`.
    pub rate: String,
    pub net: Money,
    pub tax: Money,
    pub gross: Money,
}
