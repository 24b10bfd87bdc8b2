//! Sales reports, statistics and guest lists.

use crate::ids::{OrderId, ShowtimeId};
use crate::money::MoneyBody;
use crate::serde_helpers::clearable;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use utoipa::ToSchema;

/// The response to `GET /showtimes/{id}/report`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SaleReport {
    pub showtime_id: ShowtimeId,
    pub categories: Vec<CategoryReport>,
    /// How many orders are in each state.
    pub orders: BTreeMap<String, u64>,
    /// The amount captured, before refunds.
    pub captured: MoneyBody,
    /// The amount still to be refunded, plus part payments. `totals` tells the two apart.
    pub refund_due: MoneyBody,
    /// The amount refunded.
    pub refunded: MoneyBody,
    pub totals: TotalsBody,
    /// How many holds there are now.
    pub holds: u64,
    /// Admissions over time. `null` until the first buyer is called.
    pub let_in: Option<LetInReport>,
    pub queue: LineReport,
}

/// A showtime's money, as the dashboard, the sales report and the exports show it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TotalsBody {
    /// All money received. It is the sum of the next five amounts.
    pub gross: MoneyBody,
    pub refunded: MoneyBody,
    /// Refunds that are not paid yet.
    pub refund_due: MoneyBody,
    /// Part payments of orders that await the rest.
    pub unallocated: MoneyBody,
    /// Shortfalls that were written off.
    pub written_off: MoneyBody,
    pub net: MoneyBody,
    /// What disputes and refunds made at the provider have taken back. `net` does not deduct it.
    pub chargebacks: MoneyBody,
}

/// The inventory and revenue of one price category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CategoryReport {
    pub category: String,
    pub price: MoneyBody,
    pub available: u32,
    pub held: u32,
    pub sold: u32,
    pub blocked: u32,
    pub revenue: MoneyBody,
}

/// How many buyers were called, and when.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LetInReport {
    pub last_minute: u64,
    /// The start of the first interval.
    pub since: Time,
    /// The length of an interval.
    pub step_seconds: u64,
    /// The number of buyers called in each interval.
    pub counts: Vec<u64>,
}

/// Queue statistics.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct LineReport {
    /// Tickets issued.
    pub joined: u64,
    pub called: u64,
    pub claimed: u64,
    /// Buyers who completed a purchase.
    pub done: u64,
    /// Buyers who left the queue.
    pub left: u64,
    /// Tickets that nobody claimed in time.
    pub missed: u64,
    /// Buyers whose session expired before they bought.
    pub expired: u64,
}

/// The response to `GET /showtimes/{id}/sales`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SalesBody {
    pub items: Vec<SoldBody>,
    /// Completed and pending refunds.
    pub returned: Vec<ReturnedBody>,
    /// Daily totals for accounting: each movement counts on its booking day. Use these for sums, because `items`
    /// and `returned` both deduct the price of returned seats.
    pub days: Vec<MoneyOfDay>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// The movements of one booking day, in the organisation's time zone. A refund counts when it is granted.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MoneyOfDay {
    #[schema(format = Date)]
    pub day: String,
    pub gross: MoneyBody,
    pub returned: MoneyBody,
    /// `gross` less `returned`, write-offs and the part payments of unpaid orders.
    pub net: MoneyBody,
    /// The refunds that were paid on this day, whenever they were granted.
    pub refunded: MoneyBody,
    /// What disputes and refunds made at the provider have taken back. `net` does not deduct it.
    pub chargebacks: MoneyBody,
    /// The part of `gross` that is no money, because buyers owe it after a recall. The ledger lacks it.
    pub shortfall: MoneyBody,
}

/// Sales for one day, channel and category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SoldBody {
    /// In the venue's time zone.
    #[schema(format = Date)]
    pub day: String,
    pub channel: Option<String>,
    pub category: Option<String>,
    /// The quantity sold, excluding returns.
    pub quantity: u64,
    pub revenue: MoneyBody,
}

/// Refunds, by the day and channel of the order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ReturnedBody {
    #[schema(format = Date)]
    pub day: String,
    pub channel: Option<String>,
    pub amount: MoneyBody,
}

/// The response to `GET /showtimes/{id}/guests`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GuestList {
    pub items: Vec<GuestOfShow>,
    /// Always `true`: a list of more than 200,000 orders is refused.
    pub complete: bool,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// A guest list entry: the seats and standing places of one order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GuestOfShow {
    pub order_id: OrderId,
    pub name: Option<String>,
    pub email: String,
    pub seats: Vec<String>,
    pub areas: Vec<PlacesInArea>,
}

/// Standing places in an area.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct PlacesInArea {
    pub area: String,
    pub quantity: u32,
}

/// The response to `GET /figures`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct FiguresList {
    /// The statistics of each showtime, in the order requested.
    pub items: Vec<FiguresBody>,
}

/// The response to `GET /showtimes/{id}/figures`: the conversion funnel and sales speed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FiguresBody {
    pub showtime_id: ShowtimeId,
    pub title: String,
    pub starts_at: Time,
    /// The funnel steps, in order. With a queue they count queue tickets, so a buyer who rejoins counts again. Without
    /// a queue they count buyers and start at `ordered`. `chose` is missing for sales that predate that counter.
    pub steps: Vec<FiguresStep>,
    /// Buyers who paid without a queue ticket in a sale with a queue. Not included in `steps`.
    pub paid_outside_queue: u64,
    /// Seats and places that are free, held or sold. Blocked ones do not count.
    pub for_sale: u64,
    /// Seats and standing places sold. This field, `soldWithin` and `soldAfter` exclude refunded ones.
    pub sold: u64,
    /// When the sale opened. `null` before the opening.
    pub opened_at: Option<Time>,
    /// The quantity sold in the first ten minutes, hour and day.
    pub sold_within: Vec<SoldWithin>,
    /// How long it took to sell 25, 50, 90 and 100 per cent of `forSale`.
    pub sold_after: Vec<SoldAfter>,
    pub gross: MoneyBody,
    /// Completed and pending refunds.
    pub returned: MoneyBody,
    /// `gross` less `returned` and less the part payments of unpaid orders.
    pub net: MoneyBody,
}

/// A funnel step. `reached` is `still` plus `gaveUp` plus the `reached` of the next step.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FiguresStep {
    /// `queued`, `called`, `entered`, `chose`, `ordered` or `paid`.
    pub step: String,
    pub reached: u64,
    /// Buyers currently at this step.
    pub still: u64,
    /// Buyers who left or timed out at this step.
    pub gave_up: u64,
}

/// The number of seats and standing places ordered within a given time after the opening.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SoldWithin {
    pub seconds: u64,
    pub quantity: u64,
}

/// The time from the opening until a given percentage was sold.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SoldAfter {
    pub percent: u64,
    /// The elapsed time. `null` if the percentage has not been reached.
    pub seconds: Option<u64>,
}
