//! What pages tell of a show and its seller, and of an order's tickets.

use crate::views::{Moment, Money};
use serde::Serialize;
use std::collections::BTreeMap;

/// The types of shows that organisers choose from. Each has a name in every language.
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

/// More about the shows on a page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct About {
    /// Who sells, if that is the same for all of the page. Its name heads the page.
    pub seller: Option<Seller>,
    /// By the ids of their events.
    pub pictures: BTreeMap<String, Picture>,
    /// By the ids of showtimes that were called off or moved.
    pub changes: BTreeMap<String, Change>,
    /// Whether the show of a checkout was moved after its page was opened.
    pub is_just_moved: bool,
    /// The ids of events of which nothing can be bought because all is sold.
    pub sold_out: Vec<String>,
    /// The ids of events whose next dates are all called off.
    pub canceled: Vec<String>,
    /// Of the event of the page.
    pub facts: Facts,
    /// Of its venue, if it has only one.
    pub way: VenueAccess,
    /// The full address of the page, for the preview of a link that is shared.
    pub url: Option<String>,
}

/// Who sells.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Seller {
    /// The name of the organisation.
    pub name: String,
    /// Where buyers write.
    pub email: Option<String>,
    /// Where they call.
    pub phone: Option<String>,
    /// Whether tickets can be returned, in the seller's words.
    pub returns: Option<String>,
    /// Addresses on the web, by what they lead to: `terms`, `imprint`, `privacy` or `accessibility`.
    pub links: Vec<(&'static str, String)>,
}

/// The picture of an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Picture {
    /// The path of the size for lists.
    pub small: String,
    /// The path of the large one.
    pub large: String,
    /// Its full address.
    pub url: String,
    /// What it shows. Without a text it counts as decoration.
    pub text: String,
}

/// What has become of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Change {
    /// Its start before it was moved. `None` if it was called off.
    pub moved_from: Option<Moment>,
    /// Why, in the organiser's words. It may be empty.
    pub reason: String,
}

/// What is known of an event.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Facts {
    /// How long it lasts, in minutes.
    pub length: Option<u32>,
    /// The minutes of its interval; 0 if there is none.
    pub interval: Option<u32>,
    /// How many minutes before the start the doors open.
    pub doors: Option<u32>,
    /// The least age; 0 for all ages.
    pub age: Option<u32>,
}

/// The way to a venue, and into it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct VenueAccess {
    /// Street and number.
    pub address: Option<String>,
    /// The address of a map that shows it.
    pub map: Option<String>,
    /// For disabled visitors.
    pub access: Option<String>,
}

/// More for the pages of an order, and for the list of all.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct TicketDetails {
    /// The short link that opens the order anywhere, and its code.
    pub link: Option<(String, String)>,
    /// Whether the page was opened by that link. Then the link cannot be replaced there.
    pub by_link: bool,
    /// Whether the link was replaced just now.
    pub renewed: bool,
    /// The order's number as people say it.
    pub number: String,
    /// Whether prices and the buyer's name are left out.
    pub gift: bool,
    /// For each pass: `wheelchair`, `companion`, or nothing.
    pub marks: Vec<Option<&'static str>>,
    /// When the doors open.
    pub doors_at: Option<Moment>,
    /// For how many more seconds the browser should keep the page, to show it without a connection.
    pub keep_seconds: u64,
    /// In the list: the paths of orders that are opened by a link, by their ids.
    pub paths: BTreeMap<String, String>,
    /// What was refunded or is on its way, by the ids of orders.
    pub returned: BTreeMap<String, Money>,
    /// A code that was typed and opens nothing, and whether that is because it was replaced.
    pub wrong_code: Option<(String, bool)>,
}
