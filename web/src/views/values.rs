//! Values that many pages share.

use serde::Serialize;

/// An amount of money.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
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
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Show {
    /// The showtime's id.
    pub showtime: String,
    /// The event's id. If `None`, the page does not link to the event.
    pub event: Option<String>,
    /// The event's title.
    pub title: String,
    /// The start time, in the venue's time zone.
    pub starts_at: Moment,
    /// The venue's name.
    pub venue: Option<String>,
    /// The venue's city.
    pub city: Option<String>,
}

/// The name of a seat, in parts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatName {
    /// The section.
    pub section: String,
    /// The row.
    pub row: String,
    /// The number of the seat.
    pub seat: String,
}
