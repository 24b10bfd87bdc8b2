//! The waitlist pages, for buyers and organisers.

use super::{Forms, Moment, PageView, PriceGroup, Show, TourRound};
use serde::Serialize;

/// The organiser's page, with the fields `enabled`, `offer-seconds` and `open-early`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WaitlistSettingsPage {
    /// Whether buyers can join now.
    pub is_accepting: bool,
    /// The number of entries that wait.
    pub waiting: u64,
    /// The number of entries that have an offer.
    pub offered: u64,
    /// The number of waiting entries that ask for a wheelchair space. `demand` has the others.
    pub wheelchair_requests: u64,
    pub demand: Vec<CategoryDemand>,
    /// The offer times to choose from, in seconds.
    pub offer_choices: Vec<u64>,
    pub show: Show,
    pub forms: Forms,
}

impl PageView for WaitlistSettingsPage {
    fn template(&self) -> &'static str {
        "organiser/waitlist.html"
    }
}

/// A showtime's waitlist, for buyers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WaitlistPage {
    pub show: Show,
    pub forms: Forms,
    #[serde(flatten)]
    pub state: WaitlistState,
}

impl PageView for WaitlistPage {
    fn template(&self) -> &'static str {
        match self.state {
            WaitlistState::Join { .. } => "waitlist/join.html",
            WaitlistState::Waiting { .. } => "waitlist/waiting.html",
            WaitlistState::Dates { .. } => "waitlist/dates.html",
            _ => "waitlist/message.html",
        }
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}

/// The waiting entries of one price category.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CategoryDemand {
    /// The category's name; `None` for entries that accept any category.
    pub category: Option<String>,
    pub entries: u64,
    /// The number of seats that they want.
    pub seats: u64,
}

/// A tour's date that has a waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WaitlistDate {
    pub showtime: String,
    pub starts_at: Moment,
    pub venue: String,
}

/// A waitlist offer at checkout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WaitlistOffer {
    pub entry: String,
    /// When the offer passes to the next entry.
    pub expires_at: Moment,
}

/// The content of a [`WaitlistPage`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum WaitlistState {
    /// The form for joining, with the fields `quantity`, `category`, `together`, `wheelchair`, `email` and `phone`.
    Join {
        prices: Vec<PriceGroup>,
        /// The largest number of seats in one entry.
        quantity_max: u32,
        /// How long an offer is valid.
        offer_seconds: u64,
        /// Whether wheelchair spaces can be requested.
        has_spaces: bool,
        /// Whether places in a tour's last round decide the order.
        follows_draw: bool,
    },
    /// The visitor's entry. The form's values are its request and contact details.
    Waiting {
        entry: String,
        /// The position, from 1. `None` until the last round has opened.
        position: Option<u64>,
        /// The number of seats wanted.
        quantity: u32,
        /// Whether the organiser has switched the waitlist off.
        is_paused: bool,
        /// Whether the entry is skipped until its buyer has decided on other tickets.
        is_skipped: bool,
        follows_draw: bool,
    },
    /// The dates for which a tour's buyers can request a wheelchair space.
    Dates { dates: Vec<WaitlistDate> },
    /// Only buyers with a place in the queue can request a wheelchair space.
    NeedsPlace {
        /// The round of a tour in which they need it.
        last_round: Option<TourRound>,
    },
    /// No wheelchair space can be requested.
    NoSpaces,
    /// The waitlist opens later.
    NotYet,
    /// The waitlist stays shut until the last round of the sale has opened.
    AfterRounds,
    /// The showtime has no waitlist, or its sale has ended.
    Closed,
    /// The visitor has left the waitlist or declined an offer.
    Left,
    /// The offer has expired or was declined, or its order has ended.
    OfferEnded,
    /// The offer was bought, and this browser has no access to the tickets.
    OfferBought,
}
