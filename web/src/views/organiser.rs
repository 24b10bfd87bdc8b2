//! Organisers' pages: signing in, the list of showtimes, and one showtime while it sells.

use super::{SalesChart, DraftRow, Moment, Money, Show};
use serde::Serialize;

/// The page for signing in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SignIn {
    /// The secret of the link. Without it, the page explains how to get a link.
    pub code: Option<String>,
    /// Whether the link was used or has expired.
    pub over: bool,
}

/// The showtimes of a house.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ShowtimeListPage {
    /// Future showtimes, the next one first; or past ones, the last one first.
    pub rows: Vec<ShowtimeListRow>,
    /// Whether these are past showtimes.
    pub past: bool,
    /// The address of the next page.
    pub next: Option<String>,
    /// The number of drafts.
    pub draft_count: u64,
    /// The drafts, if the page shows those instead of showtimes.
    pub drafts: Option<Vec<DraftRow>>,
}

/// One showtime in the list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ShowtimeListRow {
    /// Event, time and venue.
    pub show: Show,
    /// The figures of its sale; `None` while its group does not answer.
    pub figures: Option<SaleStatsView>,
}

/// The figures of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SaleStatsView {
    /// Its state.
    pub state: SaleState,
    /// The planned opening, if the line has not opened.
    pub opens_at: Option<Moment>,
    /// Seats and places sold.
    pub sold: u64,
    /// Seats and places held by buyers who have not paid.
    pub held: u64,
    /// Seats and places that are not for sale.
    pub blocked: u64,
    /// All seats and places.
    pub seats: u64,
    /// Money that was paid, minus refunds.
    pub paid: Money,
    /// The number of paid orders.
    pub orders: u64,
    /// The figures of the line; `None` if there is none.
    pub line: Option<QueueStatsView>,
}

/// The figures of a line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct QueueStatsView {
    /// People who wait in line.
    pub waiting: u64,
    /// People who gave up their place.
    pub left: u64,
    /// The most people that may be admitted per minute.
    pub rate_max: u32,
    /// People who are called or inside.
    pub inside: u64,
    /// The most people that may be inside at once.
    pub inside_max: u32,
}

/// The state of a sale, for organisers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SaleState {
    /// It has not opened.
    Soon,
    /// Seats are sold.
    Selling,
    /// Nobody is admitted for now.
    Paused,
    /// Nothing is free.
    SoldOut,
    /// It has ended.
    Closed,
}

/// One showtime while it sells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Console {
    /// Event, time and venue.
    pub show: Show,
    /// The figures of its sale.
    pub figures: SaleStatsView,
    /// People admitted within the last minute.
    pub let_in: u64,
    /// The curves of the sale; `None` before it opens, or while its group does not answer.
    pub course: Option<SalesChart>,
    /// The id of the venue, if it has a map of seats.
    pub venue: Option<String>,
    /// The message to everybody in line.
    pub message: String,
    /// Whether the opening cannot be undone, because it draws the places.
    pub opens_for_good: bool,
    /// The planned opening, if the sale was opened earlier by hand and can go back to waiting for it.
    pub early: Option<Moment>,
    /// The last change, with the previous values.
    pub undo: Option<Undo>,
    /// Whether it was just published.
    pub is_new: bool,
}

/// The last change. The form that undoes it sends the previous values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "undo", rename_all = "snake_case")]
pub enum Undo {
    /// An order was given to the line.
    Order {
        /// The order that was given.
        given: QueueAction,
        /// The order that undoes it.
        back: QueueAction,
    },
    /// The speed of the line was changed.
    Pace {
        /// The previous limit of people admitted per minute.
        rate: u32,
        /// The previous limit of people inside at once.
        inside: u32,
    },
    /// The message was changed.
    Message {
        /// The previous message.
        text: String,
    },
}

/// An order that an organiser can give to a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueAction {
    /// Admit nobody for now.
    Pause,
    /// Admit people again.
    Resume,
    /// Open the sale, or open it again.
    Open,
    /// End the sale.
    Close,
    /// Wait for the planned opening again, after an early one.
    Wait,
}

impl QueueAction {
    /// All of them.
    pub const ALL: [Self; 5] = [Self::Pause, Self::Resume, Self::Open, Self::Close, Self::Wait];

    /// The name in forms.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pause => "pause",
            Self::Resume => "resume",
            Self::Open => "open",
            Self::Close => "close",
            Self::Wait => "wait",
        }
    }

    /// The order that undoes this one. The first opening is undone by [`Wait`](Self::Wait).
    pub const fn back(self) -> Self {
        match self {
            Self::Pause => Self::Resume,
            Self::Resume => Self::Pause,
            Self::Open => Self::Close,
            Self::Close | Self::Wait => Self::Open,
        }
    }
}
