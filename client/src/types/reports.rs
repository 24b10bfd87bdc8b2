//! What was sold, and who comes. Days are on the calendar of the venue, such as `2027-03-13`.

use super::{Money, OrderId, ShowtimeId};
use serde::Deserialize;
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// The figures of a sale.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Report {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// Seats and revenue by price category.
    pub categories: Vec<CategoryReport>,
    /// How many orders are in each state, by the name of the state.
    pub orders: BTreeMap<String, u64>,
    /// Money taken, including what was refunded.
    pub captured: Money,
    /// Money that still has to be refunded.
    pub refund_due: Money,
    /// Money that was refunded.
    pub refunded: Money,
    /// How many holds there are now.
    pub holds: u64,
    /// How many buyers were called, and when; `None` before the first.
    pub let_in: Option<LetInReport>,
    /// The figures of the line.
    pub queue: QueueReport,
}

/// The seats and places of one price category.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct CategoryReport {
    /// Its name.
    pub category: String,
    /// The price of one.
    pub price: Money,
    /// Free to be held.
    pub available: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
    /// Kept back.
    pub blocked: u32,
    /// What those that are sold cost.
    pub revenue: Money,
}

/// How many buyers were called, and when.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LetInReport {
    /// How many were called in the last minute.
    pub last_minute: u64,
    /// When the first step began.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
    /// How long a step is.
    pub step_seconds: u64,
    /// How many were called in each step.
    pub counts: Vec<u64>,
}

/// The figures of a line.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct QueueReport {
    /// Tickets taken.
    pub joined: u64,
    /// Tickets called.
    pub called: u64,
    /// Tickets claimed.
    pub claimed: u64,
    /// Buyers who bought.
    pub done: u64,
    /// Tickets given up.
    pub left: u64,
    /// Tickets that nobody claimed in time.
    pub missed: u64,
    /// Buyers whose time ended before they bought.
    pub expired: u64,
}

/// What was sold and refunded, by day.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SalesReport {
    /// What was sold, without the seats that were returned.
    pub items: Vec<DaySales>,
    /// Money that was refunded, or is on its way.
    pub returned: Vec<DayRefunds>,
    /// The books: each payment and refund counts on its own day.
    pub days: Vec<DayBalance>,
}

/// What was sold on one day, through one channel, of one category.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct DaySales {
    /// The day.
    pub day: String,
    /// The channel.
    pub channel: Option<String>,
    /// The price category.
    pub category: Option<String>,
    /// Seats and places.
    pub quantity: u64,
    /// What they cost.
    pub revenue: Money,
}

/// Refunds for the orders of one day and one channel.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct DayRefunds {
    /// The day of the orders.
    pub day: String,
    /// Their channel.
    pub channel: Option<String>,
    /// How much.
    pub amount: Money,
}

/// The money that moved on one day. Refunds that are on their way count for today.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct DayBalance {
    /// The day.
    pub day: String,
    /// Payments.
    pub gross: Money,
    /// Refunds.
    pub returned: Money,
    /// Payments less refunds.
    pub net: Money,
}

/// The figures of several showtimes.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct FiguresList {
    /// In the order of the request.
    pub items: Vec<ShowtimeFigures>,
}

/// How far buyers got, and how fast a showtime sold.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ShowtimeFigures {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The title of its event.
    pub title: String,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// The steps that are counted, in the order in which buyers take them.
    pub steps: Vec<FiguresStep>,
    /// Buyers who paid without a ticket in a sale with a queue. They are not in `steps`.
    pub paid_outside_queue: u64,
    /// Seats and places that are free, held or sold.
    pub for_sale: u64,
    /// Those that are sold. Refunded places do not count, here and below.
    pub sold: u64,
    /// When the sale opened; `None` before that.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opened_at: Option<OffsetDateTime>,
    /// What was sold in the first ten minutes, the first hour and the first day.
    pub sold_within: Vec<SoldWithin>,
    /// How long it took to sell 25, 50, 90 and 100 per cent.
    pub sold_after: Vec<SoldAfter>,
    /// Payments.
    pub gross: Money,
    /// Refunds, including those on their way.
    pub returned: Money,
    /// Payments less refunds.
    pub net: Money,
}

/// A step on the way to a ticket. `reached` is `still` plus `gave_up` plus the `reached` of the next step.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FiguresStep {
    /// `queued`, `called`, `entered`, `chose`, `ordered` or `paid`.
    pub step: String,
    /// How many got at least this far.
    pub reached: u64,
    /// How many are at this step now.
    pub still: u64,
    /// How many left at this step, or ran out of time.
    pub gave_up: u64,
}

/// Seats and places ordered within some time of the opening.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SoldWithin {
    /// The time.
    pub seconds: u64,
    /// How many.
    pub quantity: u64,
}

/// The time from the opening until a share was sold.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SoldAfter {
    /// The share.
    pub percent: u64,
    /// `None` while less is sold.
    pub seconds: Option<u64>,
}

/// Who comes to a showtime.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct GuestList {
    /// One entry for each order.
    pub items: Vec<ListedGuest>,
    /// `false` if the list is cut off.
    pub complete: bool,
}

/// Somebody who comes, with the places of one order.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ListedGuest {
    /// The order.
    pub order_id: OrderId,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
    /// The address of the order.
    pub email: String,
    /// The ids of the seats.
    pub seats: Vec<String>,
    /// Places in areas.
    pub areas: Vec<GuestPlaces>,
}

/// The places of a guest in one area.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct GuestPlaces {
    /// The name of the area.
    pub area: String,
    /// How many places.
    pub quantity: u32,
}

/// The format of a report for a spreadsheet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum FileFormat {
    /// Comma-separated values.
    Csv,
    /// An Excel workbook.
    Xlsx,
}
