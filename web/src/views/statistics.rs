//! The conversion funnel of one showtime, and the comparison of several.

use super::{Moment, Money, Outstanding, PageView, PagerView, Show};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct StatisticsPage {
    pub stats: ShowtimeStatsView,
    /// The ids of the event's showtimes, for comparison.
    pub dates: Vec<String>,
}

impl PageView for StatisticsPage {
    fn template(&self) -> &'static str {
        "organiser/statistics.html"
    }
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
    /// Whether the visitor is paging through the performances that can be compared.
    pub is_choosing: bool,
    pub pager: Option<PagerView>,
}

impl PageView for Comparison {
    fn template(&self) -> &'static str {
        "organiser/comparison.html"
    }
}

/// A showtime that can be compared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowChoice {
    pub showtime: String,
    pub title: String,
    /// When it begins.
    pub starts_at: Moment,
    /// Whether the showtime is selected for comparison.
    pub is_chosen: bool,
}

/// A showtime's conversion funnel and sales speed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeStatsView {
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
    pub sold_after: Vec<SalesMilestone>,
    pub gross: Money,
    /// Completed refunds.
    pub returned: Money,
    /// Revenue after refunds and [`Outstanding`] amounts.
    pub net: Money,
    /// Only a comparison shows these.
    pub outstanding: Option<Outstanding>,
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

/// The time it took to sell a percentage of the places.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SalesMilestone {
    /// 25, 50, 90 or 100.
    pub percent: u64,
    /// `None` if the sale has not reached the percentage.
    pub seconds: Option<u64>,
}
