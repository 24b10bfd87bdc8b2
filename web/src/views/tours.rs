//! A tour's dates, rounds and ballots, as buyers see them.

use super::{Moment, PageView, PassTermsView, Show};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BallotPage {
    pub show: Show,
    /// The path of the round, to which the forms go.
    pub round: String,
    pub state: BallotState,
    pub entries_open_at: Option<Moment>,
    pub draw_at: Option<Moment>,
    pub turn_seconds: u64,
    pub limit: Option<u32>,
    pub entries: u64,
    pub invited: u64,
    pub has_ended: bool,
    pub is_signed_in: bool,
    pub ticket: Option<String>,
    /// The reference of the visitor's entry.
    pub reference: Option<String>,
    /// A waiting entrant's place among the `entries`.
    pub place: Option<u64>,
    pub chances: Option<super::ChancesView>,
    pub takes_wheelchair_requests: bool,
    pub message: Option<super::Message>,
    /// Whether the visitor withdrew before the draw.
    pub has_withdrawn: bool,
    pub claim_by: Option<Moment>,
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
}

impl PageView for BallotPage {
    fn template(&self) -> &'static str {
        "tour/ballot.html"
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ChooseDate {
    pub show: Show,
    pub ticket: String,
    /// The reference of the buyer's place.
    pub reference: Option<String>,
    pub session_left: Option<u64>,
    pub until: Option<Moment>,
    pub allowance: Option<Allowance>,
    /// The dates on which the buyer holds seats.
    pub baskets: Vec<String>,
    pub supply: super::SupplyView,
    /// The organiser's message to everyone in the queue.
    pub message: Option<super::Message>,
    /// The terms that limit resale, unless they restrict nothing.
    pub pass_terms: Option<PassTermsView>,
}

impl PageView for ChooseDate {
    fn template(&self) -> &'static str {
        "tour/choose-date.html"
    }
}

/// A limit per person, and how much of it a buyer has used with holds and orders.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Allowance {
    pub max: u32,
    pub taken: u32,
    /// Whether this is the limit for all dates of a tour.
    pub spans_dates: bool,
}

impl Allowance {
    pub const fn left(self) -> u32 {
        self.max.saturating_sub(self.taken)
    }
}

/// The visitor's state. The first four are for those who have no entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum BallotState {
    NotYet,
    Open,
    /// Entries have closed, and the draw waits for its randomness.
    AwaitingDraw,
    Drawn,
    /// No date is on sale.
    NoDates,
    Over,
    Entered,
    Waiting,
    Invited,
    Used,
    Left,
    Expired,
    NotInvited,
}

/// The turn that a buyer still has after paying for one date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RemainingTurn {
    pub round: String,
    pub left: u64,
    pub until: Option<Moment>,
    pub allowance: Option<Allowance>,
    pub basket: Option<OtherBasket>,
}

/// The unpaid tickets that a buyer still has on another date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OtherBasket {
    pub showtime: String,
    pub quantity: u32,
}
