//! The list of events, and the page of one event.

use super::{Moment, Money, Show};
use serde::Serialize;

/// The home page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Home {
    /// The search, as it was typed.
    pub filters: Filters,
    /// The cities to choose from. If empty, the page shows a text field instead.
    pub cities: Vec<String>,
    /// The categories to choose from. If empty, the page shows a text field instead.
    pub categories: Vec<String>,
    /// The events.
    pub events: Vec<Card>,
    /// The URL of the next page.
    pub next: Option<String>,
}

/// The fields of the search: `GET /?q=&city=&category=&from=&to=`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Filters {
    /// The search terms.
    pub q: String,
    /// A city.
    pub city: String,
    /// A category.
    pub category: String,
    /// The first day, `2027-03-13`.
    pub from: String,
    /// The last day.
    pub to: String,
}

/// An event in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Card {
    /// Its id.
    pub event: String,
    /// Its title.
    pub title: String,
    /// Its category.
    pub category: Option<String>,
    /// Its city.
    pub city: Option<String>,
    /// Its next showtime.
    pub next_at: Option<Moment>,
    /// The number of further showtimes after the next one.
    pub more: u32,
    /// The lowest price.
    pub price_from: Option<Money>,
}

/// One event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EventPage {
    /// Its id.
    pub event: String,
    /// Its title.
    pub title: String,
    /// The organiser's description; an empty line begins a paragraph.
    pub description: String,
    /// Its category.
    pub category: Option<String>,
    /// The performers.
    pub performers: Vec<String>,
    /// Its showtimes, the next one first.
    pub showtimes: Vec<ShowtimeRow>,
}

/// A showtime in a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeRow {
    /// Event, time and venue.
    pub show: Show,
    /// The state of its sale.
    pub state: ShowtimeState,
    /// The lowest and the highest price.
    pub prices: Option<(Money, Money)>,
    /// Seats and places that are free.
    pub left: Option<u64>,
}

/// The state of a sale, as shown to visitors without a queue ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum ShowtimeState {
    /// The sale has not opened yet.
    Soon {
        /// The opening time, if known.
        opens_at: Option<Moment>,
    },
    /// The sale is open.
    Open,
    /// The sale is open, but admissions are paused.
    Paused,
    /// No seats are available.
    SoldOut,
    /// The sale has ended.
    Closed,
}
