//! A tour's rounds and dates, which all of its pages for buyers show.

use super::{Moment, Money};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TourView {
    pub tour: String,
    /// Whether the page is that of a round, and not of a date.
    pub is_round: bool,
    /// Whether the page's round is a ballot.
    pub is_ballot: bool,
    /// Whether joining and paying store data by which staff find touts.
    pub has_review: bool,
    pub limit: Option<u32>,
    pub dates: Vec<TourDate>,
    /// Whether no date has a place that is free or could become free.
    pub is_sold_out: bool,
    pub rounds: Vec<TourRound>,
    /// The round that opens after the one whose queue the page shows.
    pub later_round: Option<TourRound>,
    /// For a closed round, the one in which the sale goes on.
    pub next_round: Option<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct TourRound {
    pub round: String,
    pub name: String,
    pub state: &'static str,
    pub opens_at: Option<Moment>,
    pub needs_code: bool,
    pub is_ballot: bool,
    /// Whether the page shows this round's queue.
    pub is_shown: bool,
    /// Whether it is calling buyers, but has sold all that it may.
    pub is_gone: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct TourDate {
    pub showtime: String,
    pub starts_at: Moment,
    pub venue: String,
    pub city: String,
    pub prices: Option<[Money; 2]>,
    /// The places that any buyer of the page's round may take.
    pub available: u64,
    /// Why there are none, in the API's word.
    pub shortage: Option<&'static str>,
    pub is_sold_out: bool,
    pub offers_waitlist: bool,
}
