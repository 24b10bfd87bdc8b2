//! The list of events, and the page of one event.

use super::{
    BuyerStatus, Compression, Facts, Moment, Money, PageView, PagerView, Picture, SaleSchedule, Show, VenueAccess,
};
use serde::Serialize;

/// The home page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Home {
    /// The search, as it was typed.
    pub filters: Filters,
    /// The search as a query string, for the links that change only its category.
    pub query_without_category: String,
    /// The cities to choose from. If empty, the page shows a text field instead.
    pub cities: Vec<String>,
    /// The categories to choose from. If empty, the page shows a text field instead.
    pub categories: Vec<String>,
    pub events: Vec<Card>,
    pub next: Option<String>,
}

impl PageView for Home {
    fn template(&self) -> &'static str {
        "home.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn is_public(&self) -> bool {
        true
    }

    fn compression(&self) -> Compression {
        Compression::Always
    }
}

/// One event.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct EventPage {
    pub event: String,
    pub title: String,
    /// The organiser's description; an empty line begins a paragraph.
    pub description: String,
    pub category: Option<String>,
    pub performers: Vec<String>,
    /// Its showtimes, the next one first.
    pub showtimes: Vec<ShowtimeRow>,
    /// Practical information about the page's event.
    pub facts: Facts,
    /// The venue's location and accessibility, if the event has only one venue.
    pub directions: VenueAccess,
    /// The page's absolute URL, for link previews.
    pub url: Option<String>,
    pub picture: Option<Picture>,
    pub pager: Option<PagerView>,
}

impl PageView for EventPage {
    fn template(&self) -> &'static str {
        "event.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn is_public(&self) -> bool {
        self.showtimes.iter().all(|row| row.buyer_status.is_none())
    }

    fn compression(&self) -> Compression {
        Compression::Always
    }
}

/// The page of a cancelled showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct CanceledPage {
    pub show: Show,
}

impl PageView for CanceledPage {
    fn template(&self) -> &'static str {
        "canceled.html"
    }

    fn is_public(&self) -> bool {
        true
    }
}

/// The fields of the search: `GET /?q=&city=&category=&from=&to=`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Filters {
    /// The search terms.
    pub q: String,
    pub city: String,
    pub category: String,
    /// The first day, `2027-03-13`.
    pub from: String,
    /// The last day.
    pub to: String,
}

/// An event in a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Card {
    pub event: String,
    pub title: String,
    pub category: Option<String>,
    pub city: Option<String>,
    /// Its next showtime.
    pub next_at: Option<Moment>,
    /// The number of further showtimes after the next one.
    pub more: u32,
    /// The lowest price.
    pub price_from: Option<Money>,
    pub performers: Vec<String>,
    pub venue: Option<String>,
    /// Whether none of its sales has opened yet.
    pub is_upcoming: bool,
    /// The day from which the visitor has searched, if the event also has earlier dates.
    pub searched_day: Option<String>,
    pub picture: Option<Picture>,
    pub is_sold_out: bool,
    /// Whether all upcoming showtimes are cancelled.
    pub is_canceled: bool,
}

/// A showtime in a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ShowtimeRow {
    pub show: Show,
    pub state: ShowtimeState,
    pub prices: Option<PriceRange>,
    /// The seats and places that anybody may take.
    pub left: Option<u64>,
    pub supply: super::SupplyView,
    pub schedule: Option<SaleSchedule>,
    /// Whether only wheelchair spaces and companion seats are left.
    pub is_only_accessible_left: bool,
    pub has_reduced_prices: bool,
    pub invites_to_waitlist: bool,
    /// Where the visitor stands in this sale.
    pub buyer_status: Option<BuyerStatus>,
}

/// The state of a sale, as shown to visitors without a queue ticket.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum ShowtimeState {
    /// The sale has not opened yet.
    Soon {
        /// The opening time, if known.
        opens_at: Option<Moment>,
    },
    Open,
    /// The sale is open, but admissions are paused.
    Paused,
    /// No seats are available.
    SoldOut,
    /// The sale has ended.
    #[default]
    Closed,
}

/// The lowest and the highest price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceRange {
    pub low: Money,
    pub high: Money,
}
