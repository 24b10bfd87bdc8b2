//! All optional data that a page is rendered from.

use super::{
    About, AreaPlaces, ClusterDetails, DrawDetails, OrganiserDetails, PayDetails, QueuePageDetails, SeatDetails,
    TicketDetails, WaitlistDetails,
};
use crate::views::{CurrentMember, EnabledChannels, EntryRequirements, SavedField};
use serde::Serialize;

/// Optional page data, which templates read as `details`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct PageDetails {
    /// Event and seller information.
    pub about: About,
    /// The seller's name, logo and colour.
    pub brand: Brand,
    /// For the ticket pages.
    pub ticket: TicketDetails,
    /// For the queue page and the queue banner.
    pub queue: QueuePageDetails,
    /// For the waitlist pages, and for the pages that refer to a waitlist.
    pub waitlist: WaitlistDetails,
    /// For the API key page: the ids of the keys that a restore has suspended.
    pub suspended_keys: Vec<String>,
    /// For the draw page.
    pub draw: DrawDetails,
    /// For the seat selection page.
    pub seats: SeatDetails,
    /// For the payment pages.
    pub pay: PayDetails,
    /// The room's id, if the page's showtime is a room's run. The page then prefers the `in-room-` variants of messages.
    pub room: Option<String>,
    /// For the cluster status page.
    pub cluster: ClusterDetails,
    /// For the organiser pages. A template gets only the struct of its own page, as `page`.
    #[serde(skip)]
    pub organiser: OrganiserDetails,

    /// The unfinished jobs, each with its kind, its event's title and its start.
    pub jobs: Vec<(&'static str, Option<String>, crate::views::Moment)>,
    /// The enabled notification channels.
    pub channels: EnabledChannels,
    /// The member viewing an organiser page. If `None`, the page offers all actions.
    pub member: Option<CurrentMember>,
    /// The performance that an organiser page is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub performance: Option<super::PerformanceNav>,
    /// The entry requirements, shown on the queue and seat pages to a visitor who has not joined yet.
    pub entry_requirements: Option<EntryRequirements>,
    /// The ids of the page's showtimes that have only wheelchair spaces and companion seats left.
    pub only_accessible: Vec<String>,
    /// The standing areas, for the console, the guest list and the blocked seats page.
    pub areas: Vec<AreaPlaces>,
    /// This site's URL, for pages that show an absolute link or a command.
    pub site_url: String,
    /// The buyer's seat selection session.
    pub session: SessionDetails,
    /// The state that forms use to detect concurrent edits.
    pub form: FormState,
    /// The names of the API keys and scanners that each member has created, by member id.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub member_keys: Vec<(String, Vec<String>)>,
    /// For each row of a refund confirmation, how many tickets were scanned and how many were transferred.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub refund_warnings: Vec<[usize; 2]>,
    /// The links to the other pages of a list of events or performances, if it has several.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pager: Option<crate::views::SerialisedView>,
    /// The dates and rounds of a tour, for buyers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tour: Option<crate::views::SerialisedView>,
    /// On the page of a paid order, the buyer's turn if it goes on for another date.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remaining_turn: Option<crate::views::SerialisedView>,
    /// For organisers, what would stop the sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub readiness: Option<crate::views::SerialisedView>,
    /// The terms that limit resale, unless they restrict nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pass_terms: Option<crate::views::SerialisedView>,
    /// The tour that an organiser page is about, for its tabs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tour_nav: Option<crate::views::SerialisedView>,
    /// Ends, phases, entry days and totals.
    pub run: super::RunDetails,
}

impl PageDetails {
    /// Whether a buyer's page is the same with both. This leaves out `organiser`, which only staff pages read: comparing
    /// its many empty strings would take a tenth of the time of a cached page.
    pub fn is_same_for_buyers(&self, other: &Self) -> bool {
        // The pattern has no `..`, so that a new field cannot be forgotten.
        macro_rules! are_equal {
            ($($field:ident),*) => {{
                let Self { organiser: _, $($field),* } = self;
                $(*$field == other.$field)&&*
            }};
        }
        are_equal! {
            about, brand, ticket, queue, waitlist, suspended_keys, draw, seats, pay, room,
            cluster, jobs, channels, member, performance, entry_requirements,
            only_accessible, areas, site_url, session, form, member_keys, refund_warnings, pager, tour, remaining_turn,
            readiness, pass_terms, tour_nav, run
        }
    }
}

/// The branding of the page's seller, or of the site's only seller.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Brand {
    /// The seller's name.
    pub name: Option<String>,
    /// The path of the logo, a square image that is shown beside the name.
    pub logo: Option<String>,
    /// The path of the style sheet that sets the brand colour.
    pub sheet: Option<String>,
}

/// The buyer's seat selection session.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SessionDetails {
    /// The id of the queue ticket whose session can be extended.
    pub ticket: Option<String>,
    /// In a tour, the id of that ticket's round, whose page lists the dates.
    pub round: Option<String>,
    /// The length of the extended session, counted from the request.
    pub extension_seconds: u64,
}

/// The state that forms use to detect concurrent edits, and to report on a submitted list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FormState {
    /// The displayed state, encoded by the gateway. Forms send it back unchanged.
    pub version: String,
    /// Fields that another user has changed since the page was loaded.
    pub conflicts: Option<Vec<SavedField>>,
    /// The line, column and text at which a submitted list was refused, and the reason.
    pub list_error: Option<crate::views::SerialisedView>,
    /// How many entries of a list were just imported.
    pub imported_count: Option<u32>,
}
