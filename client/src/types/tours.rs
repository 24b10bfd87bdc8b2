//! Tours: dates that share their queues and a limit.

use super::{EntryRules, EntryRulesChange, Money, SaleChange};
use crate::{EventId, ShowtimeId, TourId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A tour without dates.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewTour {
    /// The event of all dates.
    pub event_id: EventId,
    /// The limit per person for all dates together.
    #[serde(flatten)]
    pub limit: TourLimitChange,
    /// Its first rounds, at least one.
    pub rounds: Vec<NewRound>,
    /// The number of buyers expected at the busiest opening.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether the tour gets a dedicated Raft group, overriding `expected_buyers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
}

impl NewTour {
    /// Creates a tour without a limit.
    pub fn new(event_id: EventId, rounds: Vec<NewRound>) -> Self {
        Self { event_id, limit: TourLimitChange::default(), rounds, expected_buyers: None, own_group: None }
    }
}

/// A change of a tour's limit. `None` is not sent.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TourLimitChange {
    /// The most seats per person on all dates together. `Some(None)` removes the limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seats_per_buyer: Option<Option<u32>>,
    /// Whether the limit also applies to each email address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit_by_address: Option<bool>,
}

/// A new round of a tour.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct NewRound {
    /// The name that buyers see.
    pub name: String,
    /// Its method, times, admission and beacon. By default it is a draw that staff open.
    pub sale: SaleChange,
    /// Who may join. By default, anybody may.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<EntryRulesChange>,
    /// Makes the round a ballot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballot: Option<BallotSettings>,
}

/// The settings of a ballot.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct BallotSettings {
    /// How long a winner has to choose. A new ballot defaults to 48 hours.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub turn_seconds: Option<u32>,
}

/// A ballot's settings and progress.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Ballot {
    /// How long a winner has to choose.
    pub turn_seconds: u64,
    /// The people who have entered.
    pub entries: u64,
    /// The winners who were called.
    pub invited: u64,
    /// Their invitations that wait for the mail server.
    pub unsent: u64,
    /// The invitations that were refused for good, or for which staff stopped waiting.
    pub undeliverable: u64,
    /// The orders that winners have paid.
    pub purchases: u64,
}

/// A tour.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Tour {
    /// Its id.
    pub tour_id: TourId,
    /// The event of all dates.
    pub event_id: EventId,
    /// The limit per person for all dates together.
    pub max_seats_per_buyer: Option<u32>,
    /// Whether it also applies to each email address.
    pub limit_by_address: bool,
    /// The round that calls buyers, or else the next.
    pub current_round_id: ShowtimeId,
    /// The rounds, in the order of their creation.
    pub rounds: Vec<Round>,
    /// The dates that are on sale, earliest first.
    pub dates: Vec<TourDate>,
}

/// One queue of a tour.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Round {
    /// It stands for a showtime in the calls for queues, entry rules, codes and sale settings.
    pub round_id: ShowtimeId,
    /// Its name, which may be empty.
    pub name: String,
    /// `scheduled`, `prequeue`, `open`, `paused` or `closed`.
    pub state: String,
    /// Who may join.
    pub entry: EntryRules,
    /// When buyers can start joining.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    /// When it opens. `None` once it has closed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// For a ballot, how long a winner has to choose.
    pub ballot_turn_seconds: Option<u64>,
}

/// A date of a tour, and what it has left.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TourDate {
    /// The date.
    pub showtime_id: ShowtimeId,
    /// When it starts.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// The venue's time zone.
    pub time_zone: Option<String>,
    /// The venue's name.
    pub venue: String,
    /// The venue's city.
    pub city: String,
    /// The free places.
    pub available: u32,
    /// The held places, which may become free.
    pub held: u32,
    /// The lowest price.
    pub min_price: Option<Money>,
    /// The highest price.
    pub max_price: Option<Money>,
    /// Whether it has a waitlist.
    pub waitlist: bool,
    /// `None` unless resale is limited.
    pub pass_terms: Option<super::PassTerms>,
}
