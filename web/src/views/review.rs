//! Review, exclusion and support in a tour, for organisers.

use super::{Forms, Moment, Money, OrderLink, PageView, Show};
use serde::Serialize;

/// The tour that a page is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TourHeader {
    pub show: Show,
    /// The start of the paths of all its pages.
    pub path: String,
}

/// The largest groups of a tour, and its exclusions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ReviewPage {
    pub tour: TourHeader,
    /// `None` while review is off.
    pub groups: Option<GroupTable>,
    /// The newest first.
    pub exclusions: Vec<ExclusionRow>,
    pub forms: Forms,
    pub unreadable: UnreadableList,
}

impl PageView for ReviewPage {
    fn template(&self) -> &'static str {
        "organiser/review/review.html"
    }
}

/// The entries of a pasted list that cannot be read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct UnreadableList {
    /// The first of them.
    pub entries: Vec<UnreadableEntry>,
    /// How many others there are.
    pub more: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnreadableEntry {
    /// Counted from 1.
    pub line: u64,
    pub text: String,
}

/// The groups of one signal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GroupTable {
    /// The API's word for the signal.
    pub by: &'static str,
    /// The API's words for all signals.
    pub signals: Vec<&'static str>,
    /// The group whose members are counted. It has no signals if everybody is.
    pub within: GroupView,
    /// `None` while they are still being counted.
    pub counted_at: Option<Moment>,
    pub totals: GroupTotals,
    pub rows: Vec<GroupRow>,
}

/// All places and orders that have the table's signal, including those of groups that it does not list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct GroupTotals {
    pub places: u64,
    pub orders: u64,
    pub tickets: u64,
}

/// The people who have some signals in common.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct GroupView {
    pub signals: Vec<GroupSignal>,
    /// The query string that selects them.
    pub query: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GroupSignal {
    /// The API's word for the signal.
    pub kind: &'static str,
    pub name: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GroupRow {
    pub name: String,
    /// The query string that selects its members.
    pub query: String,
    /// The signal by which it can be divided further, unless it has them all.
    pub next_signal: Option<&'static str>,
    pub places: u64,
    pub orders: u64,
    pub tickets: u64,
    pub cards: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct GroupMembersPage {
    pub tour: TourHeader,
    pub group: GroupView,
    pub people: Vec<PersonRow>,
    pub links: CursorLinks,
}

impl PageView for GroupMembersPage {
    fn template(&self) -> &'static str {
        "organiser/review/members.html"
    }
}

/// The other pages of a list that can only be read forwards.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CursorLinks {
    /// `None` on the first page.
    pub first: Option<String>,
    pub next: Option<String>,
}

/// What an exclusion would take, and the form that begins it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ExclusionPreviewPage {
    pub tour: TourHeader,
    /// `None` for a list, which is the field `people`.
    pub group: Option<GroupView>,
    /// Whether the group is still being counted. All counts are zero until then.
    pub is_counting: bool,
    /// Keeps the exclusion of a group from catching people who join later.
    pub cutoff: Option<String>,
    pub people: u32,
    pub already_excluded: u32,
    /// Some of the people whom a list names. Empty for a member who may not see orders.
    pub sample: Vec<PersonRow>,
    /// The entries of a list that match nobody.
    pub unmatched: Vec<String>,
    pub places: u32,
    pub unpaid_orders: u32,
    pub orders: u32,
    pub tickets: u32,
    pub transferred_tickets: u32,
    pub used_tickets: u32,
    /// The refunds in each currency.
    pub amounts: Vec<Money>,
    pub forms: Forms,
}

impl PageView for ExclusionPreviewPage {
    fn template(&self) -> &'static str {
        "organiser/review/preview.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ExclusionPage {
    pub tour: TourHeader,
    pub exclusion: ExclusionRow,
    /// Empty for a member who may not see orders.
    pub people: Vec<PersonRow>,
    pub links: CursorLinks,
}

impl PageView for ExclusionPage {
    fn template(&self) -> &'static str {
        "organiser/review/exclusion.html"
    }
}

/// An exclusion, and what it has done so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ExclusionRow {
    pub number: u16,
    pub at: Moment,
    /// The API's words for the signals of its group. Empty for a list.
    pub signals: Vec<&'static str>,
    /// The number of people in its preview or its list.
    pub selected: u32,
    /// The API's word for its stage.
    pub stage: &'static str,
    pub reason: String,
    pub contact: String,
    pub refund_at: Moment,
    pub undone_at: Option<Moment>,
    /// Whether its people and texts have been deleted.
    pub is_erased: bool,
    pub people: u32,
    pub places: u32,
    pub refunded_tickets: u32,
    pub readmitted: u32,
}

/// The search for a buyer, and what became of their places.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SupportPage {
    pub tour: TourHeader,
    /// `None` unless something was searched for.
    pub people: Option<Vec<PersonRow>>,
    pub ballots: Vec<RoundName>,
    pub forms: Forms,
}

impl PageView for SupportPage {
    fn template(&self) -> &'static str {
        "organiser/review/support.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoundName {
    pub round: String,
    /// May be empty.
    pub name: String,
    /// Its position among the rounds, from 1.
    pub number: usize,
}

/// An account with its former guests, or a guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PersonRow {
    pub user: String,
    pub email: Option<String>,
    pub places: Vec<PlaceRow>,
    pub orders: Vec<OrderLink>,
    /// The exclusion that applies to them, or else the latest that did.
    pub exclusion: Option<PersonExclusion>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PersonExclusion {
    pub exclusion: ExclusionRow,
    /// `None` while they are excluded.
    pub readmitted_at: Option<Moment>,
    /// The tickets that they have now.
    pub tickets: u32,
    pub refunded_tickets: u32,
}

/// A place in a round's queue. Its state, ending and obstacle are the API's words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlaceRow {
    pub reference: String,
    /// `None` if the round is no longer listed.
    pub round: Option<RoundName>,
    pub state: &'static str,
    pub position: Option<u64>,
    /// The minute in which the queue reached that position.
    pub reached_at: Option<Moment>,
    pub has_chosen_seats: bool,
    pub ending: Option<&'static str>,
    /// When its turn was given back.
    pub restored_at: Vec<Moment>,
    /// Why its turn cannot be given back.
    pub obstacle: Option<&'static str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EntrantsPage {
    pub tour: TourHeader,
    pub ballot: RoundName,
    pub entrants: Vec<EntrantRow>,
    pub links: CursorLinks,
}

impl PageView for EntrantsPage {
    fn template(&self) -> &'static str {
        "organiser/review/entrants.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EntrantRow {
    pub reference: String,
    /// `None` if the account was closed.
    pub email: Option<String>,
    /// The API's word for the state of the entry.
    pub state: &'static str,
    pub position: Option<u64>,
    pub is_excluded: bool,
}
