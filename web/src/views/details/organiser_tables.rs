//! Rows, tables and statistics that the organiser pages show.

use crate::views::{Moment, Money, Show, SoldBy};
use serde::Serialize;

/// Whether a sale has a dedicated Raft group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DedicatedGroupView {
    /// When the group stops being dedicated.
    pub until: Option<Moment>,
    /// The number of other showtimes in the group.
    pub others: u64,
    /// How the sale would get a dedicated group (`stays`, `moves`), or why it cannot (`live`, `not-selling`,
    /// `other-plan`, `none-left`).
    pub way: &'static str,
}

/// A showtime's conversion funnel and sales speed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeStatsView {
    /// The showtime.
    pub show: Show,
    /// The funnel steps, in order. The last is `paid`.
    pub steps: Vec<FunnelStep>,
    /// Buyers who paid without a queue ticket in a sale with a queue.
    pub paid_outside: u64,
    /// Whether the sale has ended or sold out, so that waiting buyers will not be called.
    pub is_over: bool,
    /// Seats and places that are free, in baskets or sold.
    pub for_sale: u64,
    /// Seats and places sold.
    pub sold: u64,
    /// The percentage sold.
    pub sold_percent: u64,
    /// When the sale opened, if it has.
    pub opened_at: Option<Moment>,
    /// The quantity sold in the first ten minutes, hour and day.
    pub sold_within: [u64; 3],
    /// Pairs of a percentage (25, 50, 90 or 100) and the seconds it took to sell that percentage.
    pub sold_after: Vec<(u64, Option<u64>)>,
    /// Gross revenue.
    pub gross: Money,
    /// Completed refunds.
    pub returned: Money,
    /// Revenue after refunds and [`Outstanding`] amounts.
    pub net: Money,
}

/// A step of the conversion funnel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct FunnelStep {
    /// `queued`, `called`, `entered`, `chose`, `ordered` or `paid`.
    pub name: String,
    /// The number of buyers who reached this step.
    pub reached: u64,
    /// `reached` as a percentage of the first step.
    pub percent: u64,
    /// The number of buyers currently at this step.
    pub still: u64,
    /// The number of buyers who dropped out at this step.
    pub gave_up: u64,
}

/// Several showtimes side by side.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Comparison {
    /// The showtimes' statistics, by date.
    pub shows: Vec<ShowtimeStatsView>,
    /// The selectable showtimes, by date.
    pub choices: Vec<ShowChoice>,
    /// The maximum number of showtimes to compare.
    pub max: u64,
    /// Whether more than `max` were selected.
    pub is_cut: bool,
    /// Whether a showtime's statistics were unavailable.
    pub is_incomplete: bool,
}

/// A showtime that can be compared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowChoice {
    /// Its id.
    pub showtime: String,
    /// The title of its event.
    pub title: String,
    /// When it begins.
    pub starts_at: Moment,
    /// Whether the showtime is selected for comparison.
    pub is_chosen: bool,
}

/// The parts of a guest list row that are highlighted for door staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GuestMarks {
    /// The name split into prefix, last name and suffix.
    pub name: [String; 3],
    /// How many of the seats are wheelchair spaces.
    pub wheelchairs: u32,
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
    /// The number of seats.
    pub quantity: u64,
}

/// The orders selected across the pages of a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OrderSelection {
    /// The ids of all selected orders.
    pub ticked: Vec<String>,
    /// The selected orders that are on other pages.
    pub elsewhere: Vec<String>,
    /// Whether selecting another page could exceed the bulk refund limit.
    pub is_full: bool,
    /// The cursor of this page; empty for the first.
    pub cursor: String,
    /// The cursor of the next page; empty if there is none.
    pub next: String,
}

/// A change that an organiser made to an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OrderNoteView {
    /// `refunded`, `returned`, `readdressed`, `renamed` or `named`.
    pub what: String,
    /// The amount, for a refund.
    pub amount: Option<Money>,
    /// The reason for a refund, or the previous address or name.
    pub text: String,
    /// The time of the change.
    pub at: Moment,
    /// The number of order history entries that precede this note. At least 1.
    pub after: u64,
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

/// An unrecognised seat annotation in an imported file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SeatQuestion {
    /// The title of the column.
    pub source: String,
    /// The value in the file.
    pub text: String,
    /// The number of affected seats.
    pub count: u64,
    /// The affected seats, by row.
    pub seats: Vec<String>,
    /// The number of further rows that are not listed.
    pub more: u64,
    /// The answer that is proposed: `keepBack`, `sell`, `wheelchair`, `companion` or `restrictedView`.
    pub answer: String,
}

/// The inventory of a standing area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct AreaPlaces {
    /// Its name.
    pub name: String,
    /// The total number of places.
    pub capacity: u32,
    /// Blocked places.
    pub kept_back: u32,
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
    /// Revenue by transaction date.
    pub days: Vec<RevenueRow>,
    /// Revenue by sales channel.
    pub channels: Vec<RevenueRow>,
    /// The total.
    pub total: RevenueRow,
}

/// Money of one currency that an organisation has received but cannot count as its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Outstanding {
    /// Refunds that are not paid yet.
    pub refund_due: Money,
    /// Part payments of orders that await the rest.
    pub unallocated: Money,
    /// Shortfalls that were written off.
    pub written_off: Money,
}

impl Outstanding {
    /// Creates the amounts, with nothing written off.
    pub fn new(refund_due: Money, unallocated: Money) -> Self {
        let written_off = Money { amount: 0, currency: refund_due.currency.clone() };
        Self { refund_due, unallocated, written_off }
    }
}

/// A row of a revenue table.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RevenueRow {
    /// The grouping key.
    pub by: SoldBy,
    /// Seats sold, less those returned.
    pub quantity: i64,
    /// Gross revenue.
    pub revenue: Money,
    /// Completed refunds.
    pub returned: Money,
    /// Revenue after refunds and [`Outstanding`] amounts.
    pub net: Money,
}
