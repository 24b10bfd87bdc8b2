//! Organiser pages: sign-in, the showtime list and the live sale console.

use super::{
    AreaPlaces, BallotStats, Moment, PageView, PagerView, Readiness, RowReadiness, SaleSchedule, SaleStatsView,
    SalesChart, Show, TourStats,
};
use serde::Serialize;

/// The page for signing in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SignIn {
    /// The secret from the sign-in link. If `None`, the page explains how to get a link.
    pub code: Option<String>,
    /// Whether the link was used or has expired.
    pub over: bool,
    /// This site's URL, for absolute links and commands.
    pub site_url: String,
}

impl PageView for SignIn {
    fn template(&self) -> &'static str {
        "organiser/sign-in.html"
    }
}

/// An organisation's showtime list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ShowtimeListPage {
    /// Either upcoming showtimes (soonest first) or past showtimes (most recent first).
    pub rows: Vec<ShowtimeListRow>,
    /// Whether these are past showtimes.
    pub past: bool,
    pub next: Option<String>,
    pub draft_count: u64,
    /// The drafts, if the page shows those instead of showtimes.
    pub drafts: Option<Vec<DraftRow>>,
    pub pager: Option<PagerView>,
}

impl PageView for ShowtimeListPage {
    fn template(&self) -> &'static str {
        "organiser/showtimes.html"
    }
}

/// The live sale console of a showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Console {
    pub show: Show,
    /// The sale's statistics.
    pub figures: SaleStatsView,
    /// People admitted within the last minute.
    pub let_in: u64,
    /// The sales chart. `None` before the opening, or while the group is unreachable.
    pub course: Option<SalesChart>,
    /// The id of the venue, if it has a map of seats.
    pub venue: Option<String>,
    /// The message shown to everyone in the queue.
    pub message: String,
    /// Whether opening is irreversible, because it triggers the draw.
    pub opens_for_good: bool,
    /// The planned opening, if the sale was opened early and can be reset to wait for that time.
    pub early: Option<Moment>,
    /// The last change, with the previous values.
    pub undo: Option<Undo>,
    /// Whether the showtime was just published.
    pub is_new: bool,
    /// For a tour's round: the figures of each date.
    pub tour_dates: Option<TourStats>,
    /// For a ballot: its entries and invitations.
    pub ballot: Option<BallotStats>,
    /// Whether the value for an overdue draw was not the announced one.
    pub is_beacon_rejected: bool,
    /// Whether the event was published without the picture that was uploaded with it.
    pub is_picture_lost: bool,
    /// The values of the two admission limit fields, if they differ from the figures.
    pub admission_input: Option<[String; 2]>,
    /// The id of the showtime that has replaced this one.
    pub successor: Option<String>,
    /// Whether the queue calls people faster than their "your turn" messages can be sent.
    pub are_turn_messages_late: bool,
    /// Whether the submitted message to the queue was refused.
    pub is_message_rejected: bool,
    /// The section that the seat map draws behind the stage.
    pub behind_stage: Option<String>,
    pub areas: Vec<AreaPlaces>,
    pub readiness: Option<Readiness>,
    pub schedule: Option<SaleSchedule>,
}

impl PageView for Console {
    fn template(&self) -> &'static str {
        "organiser/console.html"
    }
}

/// One showtime in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeListRow {
    pub show: Show,
    /// The sale's statistics. `None` while its group is unreachable.
    pub figures: Option<SaleStatsView>,
    /// Set if the row sums up several dates.
    pub totals: Option<RunTotals>,
    /// `None` if its dates are ready.
    pub readiness: Option<RowReadiness>,
}

/// The organiser's most recent change, with the previous values that the undo form submits.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "undo", rename_all = "snake_case")]
pub enum Undo {
    /// A queue control action was taken.
    Order {
        /// The action taken.
        given: QueueAction,
        /// The action that undoes it.
        back: QueueAction,
    },
    /// The admission limits were changed.
    Pace {
        /// The previous limit of people admitted per minute.
        rate: u32,
        /// The previous limit on concurrent buyers.
        inside: u32,
    },
    Message {
        /// The previous message.
        text: String,
    },
}

/// A queue control action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueAction {
    Pause,
    Resume,
    /// Open or reopen the sale.
    Open,
    /// End the sale.
    Close,
    /// Undo an early opening, so that the sale opens at its scheduled time.
    Wait,
}

impl QueueAction {
    /// All variants.
    pub const ALL: [Self; 5] = [Self::Pause, Self::Resume, Self::Open, Self::Close, Self::Wait];

    /// The value that forms submit for this action.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pause => "pause",
            Self::Resume => "resume",
            Self::Open => "open",
            Self::Close => "close",
            Self::Wait => "wait",
        }
    }

    /// The action that undoes this one. The first opening is undone by [`Wait`](Self::Wait).
    pub const fn back(self) -> Self {
        match self {
            Self::Pause => Self::Resume,
            Self::Resume => Self::Pause,
            Self::Open => Self::Close,
            Self::Close | Self::Wait => Self::Open,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct RunTotals {
    pub date_count: usize,
    /// How many of the dates the totals cover.
    pub summed_count: usize,
    /// The net sales in each currency other than that of the row's figures.
    pub other_net_sales: Vec<super::Money>,
    pub furthest_date: Moment,
}

/// A draft in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DraftRow {
    pub draft: String,
    /// The title of the event. Empty if it is not set.
    pub title: String,
    /// When the first show begins.
    pub starts_at: Option<Moment>,
    /// The number of dates after the first.
    pub more: u64,
    /// When the draft was last saved.
    pub saved_at: Moment,
}
