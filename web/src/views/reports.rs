//! Sales, guests and blocked seats of a showtime.

use super::{ListErrorView, Moment, Money, Outstanding, PageView, Show, TaxRow, TypeCount};
use serde::Serialize;

/// The sales of a showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SalesReport {
    pub show: Show,
    /// Seats and places sold.
    pub quantity: u64,
    /// `None` until something is sold or paid.
    pub revenue: Option<RevenueTables>,
    /// Sales by ticket type, promo code, outlet and tax rate.
    pub breakdown: BreakdownTables,
}

impl PageView for SalesReport {
    fn template(&self) -> &'static str {
        "organiser/report.html"
    }
}

/// The guest list, for printing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct GuestList {
    pub show: Show,
    /// The seating plan. `None` if the venue has no numbered seats.
    pub plan: Option<VenuePlanView>,
    /// One row per order, sorted by name.
    pub rows: Vec<Guest>,
    /// Whether the list is truncated.
    pub is_cut: bool,
    /// When the list was made.
    pub made_at: Moment,
    /// Seats blocked for a named person or group.
    pub blocks: Vec<HeldSeats>,
    /// The ids of the showtimes that this one replaced. Their tickets are valid for this showtime.
    pub replaced_showtimes: Vec<String>,
    pub areas: Vec<AreaPlaces>,
}

impl PageView for GuestList {
    fn template(&self) -> &'static str {
        "organiser/guests.html"
    }

    fn is_slow_to_render(&self) -> bool {
        true
    }
}

/// The blocked seats of a showtime, including those reserved for channels.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BlockedSeatsPage {
    pub show: Show,
    /// The venue's id, for the map.
    pub venue: String,
    pub has_seats: bool,
    pub blocks: Vec<BlockRow>,
    /// The submitted values, if the form was rejected.
    pub typed: SeatsTyped,
    /// Seats in the form that are sold or held, by row.
    pub taken: Vec<String>,
    /// A newly created access code.
    pub code: Option<ChannelCode>,
    /// The action that just succeeded.
    pub done: Option<SeatsDone>,
    /// The blocks that were just released, for undo.
    pub undo: Vec<SeatsUndo>,
    /// Submitted seats that are already blocked for another reason.
    pub overlaps: Vec<SeatsUndo>,
    pub code_channel: String,
    /// Whether seats were submitted without a name.
    pub lacks_name: bool,
    /// Whether that form also requested an access code.
    pub wants_code: bool,
    /// Whether a standing area was just changed.
    pub is_area_resized: bool,
    /// A rejected area form: the area's name and the two submitted values.
    pub rejected_area: Option<[String; 3]>,
    /// The section that the seat map draws behind the stage.
    pub behind_stage: Option<String>,
    pub areas: Vec<AreaPlaces>,
    pub list_error: Option<ListErrorView>,
}

impl PageView for BlockedSeatsPage {
    fn template(&self) -> &'static str {
        "organiser/blocked-seats.html"
    }
}

/// The grouping key of a sales row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "by", rename_all = "snake_case")]
pub enum SoldBy {
    Category {
        name: String,
    },
    /// The order date.
    Day {
        /// A point in time on that day.
        day: Moment,
    },
    Channel {
        /// Its name; `None` for sales without a channel.
        name: Option<String>,
    },
}

/// One row of the guest list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Guest {
    /// The guest's name, if given.
    pub name: Option<String>,
    pub email: String,
    /// Their seats and places, row by row.
    pub places: Vec<String>,
    /// The number of seats and places.
    pub quantity: u32,
    /// The name split into prefix, last name and suffix.
    pub name_parts: Option<[String; 3]>,
    /// How many of the seats are wheelchair spaces.
    pub wheelchairs: u32,
    /// The number of tickets that the buyer has sent to other people.
    pub sent: u64,
    /// The number of tickets of each type other than the full price.
    pub ticket_types: Vec<TypeCount>,
}

/// The plan of a venue: SVG paths with a dot for each seat.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct VenuePlanView {
    pub width: i64,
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
    pub text: String,
    /// Whether this is a row label, which is right-aligned at its position.
    pub is_row: bool,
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
    pub quantity: u64,
    /// Labels for the first few rows of the block.
    pub places: Vec<String>,
    /// The number of further rows or whole sections that are not listed.
    pub more: u64,
    /// The id of the replaced showtime for which its seats were sold.
    pub sold_in: Option<String>,
}

/// The form for blocking seats, as typed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SeatsTyped {
    /// The seats, as text.
    pub words: String,
    /// The reason for the block.
    pub reason: String,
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

/// Seats blocked for a named person or group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct HeldSeats {
    /// The name of the person or group.
    pub name: String,
    /// The channel that the seats are reserved for, if any.
    pub channel: Option<String>,
    /// The seats, by row.
    pub places: Vec<String>,
    pub quantity: u64,
}

/// A seat block that either still exists or was just released.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatsUndo {
    /// The seats, as text.
    pub words: String,
    /// The reason for the block.
    pub reason: String,
    /// The sales channel that the seats were reserved for, if any.
    pub channel: Option<String>,
}

/// The inventory of a standing area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AreaPlaces {
    pub name: String,
    /// The total number of places.
    pub capacity: u32,
    /// Blocked places.
    pub blocked: u32,
    /// Held or sold places.
    pub taken: u32,
    /// Available places.
    pub free: u32,
}

/// The revenue tables of a showtime. The rows of each table add up to the same total.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RevenueTables {
    /// Revenue by price category. Amounts without a category, such as refunds, have an unnamed row.
    pub categories: Vec<RevenueRow>,
    /// Revenue by booking day.
    pub days: Vec<RevenueRow>,
    /// Revenue by sales channel.
    pub channels: Vec<RevenueRow>,
    pub total: RevenueRow,
}

/// A row of a revenue table.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RevenueRow {
    /// The grouping key.
    pub by: SoldBy,
    /// Seats sold, less those returned.
    pub quantity: i64,
    pub revenue: Money,
    /// Completed refunds.
    pub returned: Money,
    /// Revenue after refunds and [`Outstanding`] amounts.
    pub net: Money,
    pub outstanding: Outstanding,
    /// Disputes and refunds made at the provider, which `net` does not deduct.
    pub chargebacks: Money,
    /// The part of `revenue` that buyers owe after a recall.
    pub shortfall: Money,
}

/// The tables of the sales report that only some showtimes have.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct BreakdownTables {
    /// By ticket type and price band. The full price has an empty name.
    pub types: Vec<BreakdownRow>,
    pub codes: Vec<BreakdownRow>,
    /// The rows `online` and `counter`.
    pub outlets: Vec<BreakdownRow>,
    pub taxes: Vec<TaxRow>,
}

/// Sold tickets with something in common.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BreakdownRow {
    /// What they have in common.
    pub name: String,
    /// Their price band, if they share one.
    pub band: Option<String>,
    pub quantity: u64,
    pub discount: Money,
    /// The sum of their prices.
    pub revenue: Money,
}
