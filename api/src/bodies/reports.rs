//! What was sold, and who comes.

use crate::money::MoneyBody;
use crate::time::Time;
use crate::words::OrderStates;
use serde::Serialize;
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// The answer to `GET /showtimes/{id}/report`.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SaleReport<'a> {
    pub showtime_id: String,
    pub categories: Vec<CategoryReport<'a>>,
    /// How many orders are in each state.
    #[schema(value_type = BTreeMap<OrderStates, u64>)]
    pub orders: BTreeMap<&'a str, u64>,
    /// Money taken, including what was refunded.
    pub captured: MoneyBody,
    /// Money that still has to go back.
    pub refund_due: MoneyBody,
    /// Money that went back.
    pub refunded: MoneyBody,
    /// How many holds there are now.
    pub holds: u64,
    /// How many buyers were called, and when. `null` before the first.
    pub let_in: Option<LetInReport>,
    pub queue: LineReport,
}

/// Seats and places of one price category, and what those sold cost.
#[derive(Debug, Serialize, ToSchema)]
pub struct CategoryReport<'a> {
    pub category: &'a str,
    pub price: MoneyBody,
    pub available: u32,
    pub held: u32,
    pub sold: u32,
    pub blocked: u32,
    pub revenue: MoneyBody,
}

/// How many buyers were called, and when.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LetInReport {
    pub last_minute: u64,
    /// When the first step began.
    pub since: Time,
    /// How long a step is.
    pub step_seconds: u64,
    /// How many were called in each step.
    pub counts: Vec<u64>,
}

/// Figures of a line.
#[derive(Debug, Serialize, ToSchema)]
pub struct LineReport {
    /// Tickets taken.
    pub joined: u64,
    pub called: u64,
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

/// The answer to `GET /showtimes/{id}/sales`.
#[derive(Debug, Serialize, ToSchema)]
pub struct SalesBody<'a> {
    pub items: Vec<SoldBody<'a>>,
    /// Money that went back, or is on its way.
    pub returned: Vec<ReturnedBody<'a>>,
    /// The books: each payment and refund counts on its own day. These add up; `items` and `returned` both leave out the
    /// price of returned seats.
    pub days: Vec<MoneyOfDay>,
}

/// The money that moved on one day. Refunds that are on their way count for today.
#[derive(Debug, Serialize, ToSchema)]
pub struct MoneyOfDay {
    #[schema(format = Date)]
    pub day: String,
    pub gross: MoneyBody,
    pub returned: MoneyBody,
    pub net: MoneyBody,
}

/// What was sold on one day, through one channel, of one category.
#[derive(Debug, Serialize, ToSchema)]
pub struct SoldBody<'a> {
    /// On the calendar of the venue.
    #[schema(format = Date)]
    pub day: String,
    pub channel: Option<&'a str>,
    pub category: Option<&'a str>,
    /// Without what was returned.
    pub quantity: u64,
    pub revenue: MoneyBody,
}

/// Money that goes back, by the day and the channel of the order.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReturnedBody<'a> {
    #[schema(format = Date)]
    pub day: String,
    pub channel: Option<&'a str>,
    pub amount: MoneyBody,
}

/// The answer to `GET /showtimes/{id}/guests`.
#[derive(Debug, Serialize, ToSchema)]
pub struct GuestList<'a> {
    pub items: Vec<GuestOfShow<'a>>,
    /// `false` where the list is cut off.
    pub complete: bool,
}

/// Somebody who comes, with the places of one order.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GuestOfShow<'a> {
    pub order_id: String,
    pub name: Option<&'a str>,
    pub email: &'a str,
    pub seats: Vec<&'a str>,
    pub areas: Vec<PlacesInArea<'a>>,
}

/// Places in an area.
#[derive(Debug, Serialize, ToSchema)]
pub struct PlacesInArea<'a> {
    pub area: &'a str,
    pub quantity: u32,
}
