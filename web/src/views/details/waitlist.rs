//! Optional data for the waitlist pages, and for the pages that refer to a waitlist.

use crate::views::{Moment, PriceGroup, Show};
use serde::Serialize;

/// Optional data about waitlists.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct WaitlistDetails {
    /// The ids of the page's showtimes whose waitlists the visitor is invited to join.
    pub invitations: Vec<String>,
    /// The visitor's position on the waitlist of the page's showtime.
    pub position: Option<u64>,
    /// The offer that the checkout is for.
    pub offer: Option<WaitlistOffer>,
    /// The code of the offer's link, if the checkout was opened through it. The form sends it back.
    pub link_code: Option<String>,
    /// For the erasure page: the person's records other than orders.
    pub records: Vec<AddressRecord>,
    /// For the erasure page: addresses that differ from the person's only by a subaddress, and are not erased.
    pub related_addresses: Vec<String>,
    /// The visitor's entries by showtime: the position, and the end of an open offer.
    pub entries: std::collections::BTreeMap<String, (u64, Option<Moment>)>,
}

/// A waitlist page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum WaitlistPage {
    /// The form for joining, with the fields `quantity`, `category`, `together`, `email` and `phone`.
    Join {
        /// The price categories.
        prices: Vec<PriceGroup>,
        /// The largest number of seats in one entry.
        quantity_max: u32,
        /// How long an offer is valid.
        offer_seconds: u64,
    },
    /// The visitor's entry. The form's values are its request and contact details.
    Waiting {
        /// The entry's id.
        entry: String,
        /// The position, from 1.
        position: u64,
        /// The number of seats wanted.
        quantity: u32,
        /// Whether the organiser has switched the waitlist off.
        is_paused: bool,
    },
    /// The waitlist opens later.
    NotYet,
    /// The waitlist stays shut until the last round of the sale has opened.
    AfterRounds,
    /// The showtime has no waitlist, or its sale has ended.
    Closed,
    /// The visitor has left the waitlist or declined an offer.
    Left,
    /// The offer has expired, or was declined or ordered.
    OfferEnded,
    /// The organiser's page, with the fields `enabled`, `offer-seconds` and `open-early`.
    Organiser {
        /// Whether buyers can join now.
        is_accepting: bool,
        /// The number of entries that wait.
        waiting: u64,
        /// The number of entries that have an offer.
        offered: u64,
        /// The demand by category.
        demand: Vec<CategoryDemand>,
        /// The offer times to choose from, in seconds.
        offer_choices: Vec<u64>,
    },
}

impl WaitlistPage {
    pub(crate) fn template(&self) -> &'static str {
        match self {
            Self::Join { .. } => "waitlist/join.html",
            Self::Waiting { .. } => "waitlist/waiting.html",
            Self::NotYet | Self::AfterRounds | Self::Closed | Self::Left | Self::OfferEnded => "waitlist/message.html",
            Self::Organiser { .. } => "organiser/waitlist.html",
        }
    }
}

/// The waiting entries of one price category.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CategoryDemand {
    /// The category's name; `None` for entries that accept any category.
    pub category: Option<String>,
    /// The number of entries.
    pub entries: u64,
    /// The number of seats that they want.
    pub seats: u64,
}

/// A waitlist offer at checkout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WaitlistOffer {
    /// The entry's id.
    pub entry: String,
    /// When the offer passes to the next entry.
    pub expires_at: Moment,
}

/// A record that is stored under an email address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "show", rename_all = "snake_case")]
pub enum AddressRecord {
    /// A waitlist entry for this showtime.
    Entry(Show),
    /// A ticket for this showtime that was sent to the address.
    Transfer(Show),
}
