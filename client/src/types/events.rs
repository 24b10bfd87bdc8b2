//! The catalogue of events.

use serde::Serialize;

/// `POST /events`
#[derive(Debug, Clone, Default, Serialize)]
pub struct NewEvent {
    /// Its title.
    pub title: String,
    /// Its description.
    pub description: String,
    /// Its kind: concert, theatre.
    pub category: String,
    /// Its city.
    pub city: String,
    /// The performers.
    pub performers: Vec<String>,
}

/// Which events to list. `None` does not filter.
#[derive(Debug, Clone, Default)]
pub struct EventFilter {
    /// Text in title, description or performers.
    pub q: Option<String>,
    /// The city.
    pub city: Option<String>,
    /// The category.
    pub category: Option<String>,
    /// The earliest time, RFC 3339.
    pub from: Option<String>,
    /// The latest time, RFC 3339.
    pub to: Option<String>,
    /// The number of events on a page.
    pub limit: Option<u32>,
    /// The cursor of the page.
    pub cursor: Option<String>,
}
