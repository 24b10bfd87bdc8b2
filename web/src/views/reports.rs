//! Sales, guests and blocked seats of a showtime.

use super::{Moment, Money, Show};
use serde::Serialize;

/// The sales of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SalesReport {
    /// Event, time and venue.
    pub show: Show,
    /// Sales by price category.
    pub categories: Vec<SoldLine>,
    /// Sales by order date.
    pub days: Vec<SoldLine>,
    /// Sales by channel.
    pub channels: Vec<SoldLine>,
    /// Seats and places sold.
    pub quantity: u64,
    /// Money that was paid.
    pub taken: Money,
    /// Money that was refunded.
    pub returned: Money,
    /// Refunds that are due, but not paid yet.
    pub due: Money,
}

/// The sales of one category, day or channel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SoldLine {
    /// The category, day or channel.
    pub by: SoldBy,
    /// The number of seats and places.
    pub quantity: u64,
    /// The revenue.
    pub revenue: Money,
}

/// The grouping key of a sales row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "by", rename_all = "snake_case")]
pub enum SoldBy {
    /// The price category.
    Category {
        /// Its name.
        name: String,
    },
    /// The order date.
    Day {
        /// A point in time on that day.
        day: Moment,
    },
    /// The sales channel.
    Channel {
        /// Its name; `None` for sales without a channel.
        name: Option<String>,
    },
}

/// The guest list, for printing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GuestList {
    /// Event, time and venue.
    pub show: Show,
    /// The seating plan. `None` if the venue has no numbered seats.
    pub plan: Option<VenuePlanView>,
    /// One row per order, sorted by name.
    pub rows: Vec<Guest>,
    /// Whether the list is truncated.
    pub is_cut: bool,
    /// When the list was made.
    pub made_at: Moment,
}

/// One row of the guest list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Guest {
    /// The guest's name, if given.
    pub name: Option<String>,
    /// The guest's email address.
    pub email: String,
    /// Their seats and places, row by row.
    pub places: Vec<String>,
    /// The number of seats and places.
    pub quantity: u32,
}

/// The plan of a venue: SVG paths with a dot for each seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenuePlanView {
    /// The width of the drawing.
    pub width: i64,
    /// Its height.
    pub height: i64,
    /// The SVG path of sold seats.
    pub sold: String,
    /// The SVG path of available seats.
    pub free: String,
    /// The SVG path of held and blocked seats.
    pub others: String,
    /// The names of sections and rows.
    pub texts: Vec<PlanText>,
}

/// A label in the drawing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlanText {
    /// Its horizontal position.
    pub x: i64,
    /// Its vertical position.
    pub y: i64,
    /// The text.
    pub text: String,
    /// Whether this is a row label, which is right-aligned at its position.
    pub is_row: bool,
}

/// The blocked seats of a showtime, including those reserved for channels.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BlockedSeatsPage {
    /// Event, time and venue.
    pub show: Show,
    /// The venue's id, for the map.
    pub venue: String,
    /// Whether the venue has numbered seats.
    pub has_seats: bool,
    /// The blocks.
    pub blocks: Vec<BlockRow>,
    /// The submitted values, if the form was rejected.
    pub typed: SeatsTyped,
    /// Seats in the form that are sold or held, by row.
    pub taken: Vec<String>,
    /// A newly created access code.
    pub code: Option<ChannelCode>,
    /// The action that just succeeded.
    pub done: Option<SeatsDone>,
}

/// Seats that were blocked together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BlockRow {
    /// The id of its first seat.
    pub seat: String,
    /// The reason for the block.
    pub reason: String,
    /// The sales channel that the seats are reserved for, if any.
    pub channel: Option<String>,
    /// The number of seats.
    pub quantity: u64,
    /// Labels for the first few rows of the block.
    pub places: Vec<String>,
    /// The number of further rows or whole sections that are not listed.
    pub more: u64,
}

/// The form for blocking seats, as typed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SeatsTyped {
    /// The seats, as text.
    pub words: String,
    /// The reason for the block.
    pub reason: String,
    /// The channel.
    pub channel: String,
    /// The input line that matches no seats or is ambiguous.
    pub wrong: Option<String>,
}

/// An access code for a channel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChannelCode {
    /// The code that buyers enter.
    pub code: String,
    /// A link to the showtime's page with the code.
    pub url: String,
    /// When it expires.
    pub ends_at: Moment,
}

/// The action that just succeeded on the blocked seats page.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SeatsDone {
    /// Seats were blocked.
    Kept,
    /// Seats are on sale again.
    Released,
}

impl SeatsDone {
    /// All variants.
    pub const ALL: [Self; 2] = [Self::Kept, Self::Released];

    /// The name used in URLs.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Kept => "kept",
            Self::Released => "released",
        }
    }
}
