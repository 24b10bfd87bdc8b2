//! Sales reports, statistics and guest lists. Dates such as `2027-03-13` are in the venue's time zone.

use super::{Money, OrderId, ShowtimeId};
use serde::Deserialize;
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// The statistics of a sale.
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
    /// The amount captured, before refunds.
    pub captured: Money,
    /// Money that still has to be refunded, plus part payments. `totals` tells the two apart.
    pub refund_due: Money,
    /// Money that was refunded.
    pub refunded: Money,
    /// The sums that the dashboard and the exports show. `None` from an older server.
    pub totals: Option<Totals>,
    /// How many holds there are now.
    pub holds: u64,
    /// Admissions over time. `None` until the first buyer is called.
    pub let_in: Option<LetInReport>,
    /// Queue statistics.
    pub queue: QueueReport,
}

/// A showtime's money.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Totals {
    /// All money received. It is the sum of the other amounts.
    pub gross: Money,
    /// Money that was refunded.
    pub refunded: Money,
    /// Refunds that are not paid yet.
    pub refund_due: Money,
    /// Part payments of orders that await the rest.
    pub unallocated: Money,
    /// Shortfalls that were written off. Older gateways omit this.
    pub written_off: Option<Money>,
    /// Money that the organisation keeps.
    pub net: Money,
}

/// The seats and places of one price category.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct CategoryReport {
    /// Its name.
    pub category: String,
    /// The unit price.
    pub price: Money,
    /// The quantity available.
    pub available: u32,
    /// The quantity held.
    pub held: u32,
    /// The quantity sold.
    pub sold: u32,
    /// The quantity blocked.
    pub blocked: u32,
    /// The revenue from sold seats and places.
    pub revenue: Money,
}

/// How many buyers were called, and when.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct LetInReport {
    /// How many were called in the last minute.
    pub last_minute: u64,
    /// The start of the first interval.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
    /// The length of an interval.
    pub step_seconds: u64,
    /// The number of buyers called in each interval.
    pub counts: Vec<u64>,
}

/// Queue statistics.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct QueueReport {
    /// Tickets issued.
    pub joined: u64,
    /// Tickets called.
    pub called: u64,
    /// Tickets claimed.
    pub claimed: u64,
    /// Buyers who bought.
    pub done: u64,
    /// Buyers who left the queue.
    pub left: u64,
    /// Tickets that nobody claimed in time.
    pub missed: u64,
    /// Buyers whose session expired before they bought.
    pub expired: u64,
}

/// Sales and refunds by day.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SalesReport {
    /// Sales, excluding returned seats.
    pub items: Vec<DaySales>,
    /// Completed and pending refunds.
    pub returned: Vec<DayRefunds>,
    /// Daily totals for accounting: each payment and refund counts on its own day.
    pub days: Vec<DayBalance>,
    /// The cursor of the next page, if there is one.
    #[serde(rename = "nextCursor")]
    pub next_cursor: Option<String>,
}

/// Sales for one day, channel and category.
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
    /// The revenue.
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
    /// The amount refunded.
    pub amount: Money,
}

/// The payments and refunds of one day. Pending refunds count towards today.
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

/// The statistics of several showtimes.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct FiguresList {
    /// The statistics of each showtime, in the order requested.
    pub items: Vec<ShowtimeFigures>,
}

/// A showtime's conversion funnel and sales speed.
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
    /// The funnel steps, in order.
    pub steps: Vec<FiguresStep>,
    /// Buyers who paid without a queue ticket in a sale with a queue. Not included in `steps`.
    pub paid_outside_queue: u64,
    /// Seats and places that are free, held or sold.
    pub for_sale: u64,
    /// Seats and standing places sold. This field, `sold_within` and `sold_after` exclude refunded ones.
    pub sold: u64,
    /// When the sale opened; `None` before that.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opened_at: Option<OffsetDateTime>,
    /// The quantity sold in the first ten minutes, hour and day.
    pub sold_within: Vec<SoldWithin>,
    /// How long it took to sell 25, 50, 90 and 100 per cent.
    pub sold_after: Vec<SoldAfter>,
    /// Payments.
    pub gross: Money,
    /// Completed and pending refunds.
    pub returned: Money,
    /// Payments less refunds.
    pub net: Money,
}

/// A funnel step. `reached` is `still` plus `gave_up` plus the `reached` of the next step.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FiguresStep {
    /// `queued`, `called`, `entered`, `chose`, `ordered` or `paid`.
    pub step: String,
    /// The number of buyers who reached this step.
    pub reached: u64,
    /// The number of buyers currently at this step.
    pub still: u64,
    /// The number of buyers who left or timed out at this step.
    pub gave_up: u64,
}

/// The number of seats and standing places ordered within a given time after the opening.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SoldWithin {
    /// The time since the opening.
    pub seconds: u64,
    /// The quantity ordered.
    pub quantity: u64,
}

/// The time from the opening until a given percentage was sold.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SoldAfter {
    /// The percentage sold.
    pub percent: u64,
    /// The elapsed time. `None` if the percentage has not been reached.
    pub seconds: Option<u64>,
}

/// The guest list of a showtime.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct GuestList {
    /// One entry for each order.
    pub items: Vec<ListedGuest>,
    /// Always `true`: a list of more than 200,000 orders is refused.
    pub complete: bool,
    /// The cursor of the next page, if there is one.
    #[serde(rename = "nextCursor")]
    pub next_cursor: Option<String>,
}

/// A guest list entry: the seats and standing places of one order.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ListedGuest {
    /// The order.
    pub order_id: OrderId,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
    /// The order's email address.
    pub email: String,
    /// The ids of the seats.
    pub seats: Vec<String>,
    /// Standing places, by area.
    pub areas: Vec<GuestPlaces>,
}

/// The places of a guest in one area.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct GuestPlaces {
    /// The name of the area.
    pub area: String,
    /// The number of standing places.
    pub quantity: u32,
}

/// The file format of a spreadsheet export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum FileFormat {
    /// Comma-separated values.
    Csv,
    /// An Excel workbook.
    Xlsx,
}

/// A showtime's sales, broken down. Returned, voided and exchanged tickets are left out.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SalesBreakdown {
    /// By ticket type and category.
    pub ticket_types: Vec<TicketTypeSales>,
    /// By promo code.
    pub promo_codes: Vec<PromoCodeSales>,
    /// The tickets of the orders that were sold at the counter.
    pub counter: TicketSales,
    /// The sums of all receipts and credit notes.
    pub taxes: Vec<SalesTax>,
}

/// A number of tickets and their price.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct TicketSales {
    /// The number of tickets.
    pub quantity: u64,
    /// The sum of the prices, after discounts.
    pub revenue: Money,
    /// The discounts of promo codes, complimentary tickets and exchanges.
    pub discount: Money,
}

/// The sales of one ticket type in one category.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TicketTypeSales {
    /// The type's number; 0 for the full price.
    pub ticket_type: u32,
    /// The type's name. `None` for the full price.
    pub name: Option<String>,
    /// The category.
    pub category: String,
    /// The sales.
    pub sales: TicketSales,
}

/// The tickets of the orders that used a promo code.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct PromoCodeSales {
    /// The code.
    pub code: String,
    /// The sales.
    pub sales: TicketSales,
}

/// A showtime's sales at one tax rate.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct SalesTax {
    /// The rate in percent, such as `19` or `8.875`.
    pub rate: String,
    /// The amount without tax.
    pub net: Money,
    /// The tax.
    pub tax: Money,
    /// The amount including tax.
    pub gross: Money,
}
