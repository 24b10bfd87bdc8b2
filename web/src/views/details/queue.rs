//! More about the queue and its draw.

use crate::views::{Moment, Show};
use serde::Serialize;

/// More about a line, and the visitor's place in it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct QueuePageDetails {
    /// Whether places are drawn among all who have joined by the opening.
    pub draw: bool,
    /// Until when those who join get their places by lot, if the line is in the order of joining.
    pub lots_until: Option<Moment>,
    /// Set while that lasts.
    pub lots: Option<Lots>,
    /// The place, if it is known before the opening.
    pub place: Option<u64>,
    /// Whether the visitor has a place in a closed line, which counts if the organiser opens the sale again.
    pub kept: bool,
    /// Where the sale is that has replaced this one.
    pub new_sale: Option<String>,
    /// Whether the draw uses a public random number.
    pub has_beacon: bool,
    /// Whether whoever joins now has to wait, even if nobody else does.
    pub is_busy: bool,
    /// Why the queue moves more slowly than people expect, if it does.
    pub delay: Option<Delay>,
    /// Where the visitor stands in other queues than that of the page. `None` on pages that are not for buyers.
    pub turns: Option<Vec<Turn>>,
}

/// Why a queue moves slowly, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "is", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Delay {
    /// Few people may choose seats at the same time.
    Slow {
        /// How many.
        room: u32,
    },
    /// Nobody was called lately, and there is no room for anybody.
    Still,
}

/// Where the visitor stands in one queue. Every page for buyers shows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Turn {
    /// The sale has not opened.
    Before {
        /// What the visitor waits for.
        show: Show,
    },
    /// The visitor waits.
    Waiting {
        /// What for.
        show: Show,
        /// The place.
        place: crate::views::Place,
        /// Whether the organiser has paused the queue.
        paused: bool,
        /// Whether no seat is free.
        full: bool,
    },
    /// It is the visitor's turn.
    Called {
        /// For what.
        show: Show,
        /// The id of the ticket, which the form `claim` sends.
        ticket: String,
        /// Seconds left to start.
        left: u64,
    },
    /// The visitor may choose seats, or has some to pay for.
    Inside {
        /// For what.
        show: Show,
        /// Whether seats are held.
        holds: bool,
        /// Seconds left.
        left: u64,
    },
    /// The turn has ended, and nothing was bought.
    Missed {
        /// For what.
        show: Show,
    },
    /// The queue gives no answer now. Scripts ask again.
    Unknown {
        /// The id of its showtime.
        showtime: String,
    },
}

/// The first minute of a line in the order of joining: places are drawn by lot among those who join in it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Lots {
    /// When it ends.
    pub until: Moment,
    /// Seconds until then.
    pub left: u64,
}

/// More about a draw.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct DrawDetails {
    /// When the list of those who take part was closed, if that is known.
    pub closed_at: Option<Moment>,
    /// Set if it was announced for a later time.
    pub moved: Option<MovedDraw>,
    /// Whether the line is in the order of joining, and places are drawn only among those who join first.
    pub lots: bool,
}

/// A draw that was moved to an earlier time than announced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MovedDraw {
    /// The latest time that was announced.
    pub from: Moment,
    /// When it was moved last.
    pub at: Moment,
}
