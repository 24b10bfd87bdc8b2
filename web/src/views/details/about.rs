//! Optional page data about events, sellers and an order's tickets.

use crate::views::{Moment, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// The event categories that organisers choose from. Each is translated into every language.
pub const KINDS: [&str; 12] = [
    "concert",
    "theatre",
    "musical",
    "opera",
    "dance",
    "comedy",
    "family",
    "festival",
    "sport",
    "talk",
    "film",
    "exhibition",
];

/// Optional data about the events on a page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct About {
    /// The seller, if the page has only one. Its name is shown in the header.
    pub seller: Option<Seller>,
    /// Pictures by event id.
    pub pictures: BTreeMap<String, Picture>,
    /// Cancellations and reschedulings by showtime id.
    pub changes: BTreeMap<String, Change>,
    /// Whether the showtime was rescheduled after the checkout page was loaded.
    pub is_just_moved: bool,
    /// The ids of sold-out events.
    pub sold_out: Vec<String>,
    /// The ids of events whose upcoming showtimes are all cancelled.
    pub canceled: Vec<String>,
    /// The cards of the event list, by event id.
    pub cards: BTreeMap<String, CardDetails>,
    /// Practical information about the page's event.
    pub facts: Facts,
    /// The venue's location and accessibility, if the event has only one venue.
    pub way: VenueAccess,
    /// The section that the seat map draws behind the stage.
    pub behind_stage: Option<String>,
    /// The page's absolute URL, for link previews.
    pub url: Option<String>,
}

/// Optional data about an event in a list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CardDetails {
    /// The performers.
    pub performers: Vec<String>,
    /// The venue of its next showtime.
    pub venue: Option<String>,
    /// Whether none of its sales has opened yet.
    pub is_upcoming: bool,
    /// The day from which the visitor has searched, if the event also has earlier dates.
    pub searched_day: Option<String>,
}

/// The seller's public profile.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Seller {
    /// The name of the organisation.
    pub name: String,
    /// The contact email address.
    pub email: Option<String>,
    /// The contact phone number.
    pub phone: Option<String>,
    /// The returns policy.
    pub returns: Option<String>,
    /// URLs by kind: `terms`, `imprint`, `privacy` or `accessibility`.
    pub links: Vec<(&'static str, String)>,
    /// The text with which checkout asks for marketing consent.
    pub consent: Option<String>,
}

/// The picture of an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Picture {
    /// The path of the thumbnail.
    pub small: String,
    /// The path of the large image.
    pub large: String,
    /// The absolute URL of the large image.
    pub url: String,
    /// Alt text. If empty, the image is decorative.
    pub text: String,
}

/// The rescheduling or cancellation of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The previous start time. `None` for a cancellation.
    pub moved_from: Option<Moment>,
    /// The organiser's reason. May be empty.
    pub reason: String,
}

/// Practical information about an event.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Facts {
    /// The running time, in minutes.
    pub length: Option<u32>,
    /// The length of the interval in minutes, or 0 if there is none.
    pub interval: Option<u32>,
    /// How many minutes before the start the doors open.
    pub doors: Option<u32>,
    /// The minimum age; 0 for all ages.
    pub age: Option<u32>,
}

/// A venue's location and accessibility information.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct VenueAccess {
    /// Street and number.
    pub address: Option<String>,
    /// The URL of a map.
    pub map: Option<String>,
    /// Accessibility information.
    pub access: Option<String>,
}

/// Optional data for the order page and the order list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct TicketDetails {
    /// The order's receipts, if it has or will get any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub receipts: Option<Box<super::OrderReceiptsView>>,
    /// The URL and code of the short link that opens the order on any device.
    pub link: Option<(String, String)>,
    /// Whether the page was opened through the short link. If so, the page cannot replace the link.
    pub by_link: bool,
    /// Whether this browser belongs to the order's buyer. Only then does the short link show the payment form.
    pub is_on_buyers_device: bool,
    /// Whether the link was replaced just now.
    pub renewed: bool,
    /// The human-readable order number.
    pub number: String,
    /// Whether prices and the buyer's name are left out.
    pub gift: bool,
    /// The accessibility label of each pass: `wheelchair`, `companion` or `None`.
    pub marks: Vec<Option<&'static str>>,
    /// When the doors open.
    pub doors_at: Option<Moment>,
    /// How many more seconds the browser should cache the page for offline use.
    pub keep_seconds: u64,
    /// Order list: the paths of orders that open through a link, by order id.
    pub paths: BTreeMap<String, String>,
    /// Completed and pending refunds, by order id.
    pub returned: BTreeMap<String, Money>,
    /// A rejected short link code that the visitor entered, and whether the reason is that the link has been replaced.
    pub wrong_code: Option<(String, bool)>,
    /// Transfers, check-ins and returns.
    pub passes: super::PassDetails,
}
