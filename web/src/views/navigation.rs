//! The parts of the back office that surround a page: the member, the tabs and unfinished jobs.

use super::{Moment, Show};
use serde::Serialize;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct TourNav {
    pub tour: String,
    /// The round that the page is about, or else the current one.
    pub round: String,
    /// Whether the page is about all dates.
    pub is_shared: bool,
    /// Pages call it a tour only then.
    pub has_several_dates: bool,
    pub counts_addresses: bool,
    /// Whether the page is about a round that a later one has ended.
    pub is_superseded: bool,
    pub rounds: Vec<RoundLink>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RoundLink {
    pub round: String,
    pub name: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnfinishedJob {
    pub kind: &'static str,
    pub title: Option<String>,
    pub begun_at: Moment,
    pub progress: Option<JobProgress>,
}

/// How many dates of a job are finished.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct JobProgress {
    pub done: usize,
    pub total: usize,
}

/// The performance that a back office page is about, and the event's other dates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PerformanceNav {
    pub show: Show,
    /// Whether it is cancelled.
    pub is_canceled: bool,
    /// The event's performances, soonest first.
    pub dates: Vec<PerformanceLink>,
}

/// The member viewing an organiser page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct CurrentMember {
    /// `None` after signing in with an operator's link.
    pub who: Option<MemberIdentity>,
    /// The member's scopes. Pages offer only the actions that these allow.
    pub scopes: Vec<&'static str>,
}

/// A performance in the date switcher.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PerformanceLink {
    pub id: String,
    pub starts_at: Moment,
}

/// A signed-in member's name and role.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MemberIdentity {
    pub name: String,
    pub role: &'static str,
}
