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

/// The answer to `GET /figures`.
#[derive(Debug, Serialize, ToSchema)]
pub struct FiguresList {
    /// In the order of the request.
    pub items: Vec<FiguresBody>,
}

/// The answer to `GET /showtimes/{id}/figures`: how far buyers got, and how fast the showtime sold.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FiguresBody {
    pub showtime_id: String,
    pub title: String,
    pub starts_at: Time,
    /// In the order in which buyers take them. With a queue they count its tickets, so a buyer who joins again counts again.
    /// Without one they count buyers, and begin with `ordered`. `chose` is missing for sales that began before it was counted.
    pub steps: Vec<FiguresStep>,
    /// Buyers who paid without a ticket in a sale with a queue. They are not in `steps`.
    pub paid_outside_queue: u64,
    /// Seats and places that are free, held or sold. Blocked ones do not count.
    pub for_sale: u64,
    /// Refunded places do not count, here and below.
    pub sold: u64,
    /// `null` before the opening.
    pub opened_at: Option<Time>,
    /// What was sold in the first ten minutes, the first hour and the first day.
    pub sold_within: Vec<SoldWithin>,
    /// How long it took to sell 25, 50, 90 and 100 per cent of `forSale`.
    pub sold_after: Vec<SoldAfter>,
    pub gross: MoneyBody,
    /// Refunded, or on its way.
    pub returned: MoneyBody,
    pub net: MoneyBody,
}

/// A step on the way to a ticket. `reached` is `still` plus `gaveUp` plus the `reached` of the next step.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FiguresStep {
    /// `queued`, `called`, `entered`, `chose`, `ordered` or `paid`.
    pub step: &'static str,
    pub reached: u64,
    /// Those who are at this step now.
    pub still: u64,
    /// Those who left at this step, or whose time ran out.
    pub gave_up: u64,
}

/// Seats and places ordered within some time of the opening.
#[derive(Debug, Serialize, ToSchema)]
pub struct SoldWithin {
    pub seconds: u64,
    pub quantity: u64,
}

/// The time from the opening until a share was sold.
#[derive(Debug, Serialize, ToSchema)]
pub struct SoldAfter {
    pub percent: u64,
    /// `null` while less is sold.
    pub seconds: Option<u64>,
}
