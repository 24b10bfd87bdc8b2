//! Optional data for the queue and draw pages.

use crate::views::{Moment, Show};
use serde::Serialize;

/// Optional data about a queue and the visitor's position in it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct QueuePageDetails {
    /// Whether positions are drawn among all buyers who join before the opening.
    pub draw: bool,
    /// For a FIFO queue: the end of the initial period in which positions are drawn.
    pub lots_until: Option<Moment>,
    /// Set during that initial period.
    pub lots: Option<Lots>,
    /// The visitor's position, if known before the opening.
    pub place: Option<u64>,
    /// Whether the visitor has a position in a closed queue, which is kept if the sale reopens.
    pub kept: bool,
    /// The URL of the sale that replaced this one.
    pub new_sale: Option<String>,
    /// Whether the draw uses a public random number.
    pub has_beacon: bool,
    /// Whether a new buyer would have to wait, even if the queue is empty.
    pub is_busy: bool,
    /// Why the queue moves more slowly than people expect, if it does.
    pub delay: Option<Delay>,
    /// The visitor's status in other queues. `None` on pages that are not for buyers.
    pub turns: Option<Vec<Turn>>,
}

/// Why a queue moves slowly, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "is", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Delay {
    /// Few people may choose seats at the same time.
    Slow {
        /// The limit on concurrent buyers.
        room: u32,
    },
    /// Nobody was called recently, and the sale is at capacity.
    Still,
}

/// The visitor's status in one queue, shown in a banner on every buyer page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Turn {
    /// The sale has not opened.
    Before {
        /// The showtime.
        show: Show,
    },
    /// The visitor waits.
    Waiting {
        /// The showtime.
        show: Show,
        /// The queue position.
        place: crate::views::Place,
        /// Whether the organiser has paused the queue.
        paused: bool,
        /// Whether no seat is free.
        full: bool,
    },
    /// It is the visitor's turn.
    Called {
        /// The showtime.
        show: Show,
        /// The id of the ticket, which the form `claim` sends.
        ticket: String,
        /// Seconds left to claim the ticket.
        left: u64,
    },
    /// The visitor may choose seats, or has some to pay for.
    Inside {
        /// The showtime.
        show: Show,
        /// Whether seats are held.
        holds: bool,
        /// Seconds left.
        left: u64,
    },
    /// The turn has ended, and nothing was bought.
    Missed {
        /// The showtime.
        show: Show,
    },
    /// The queue is temporarily unreachable. Scripts retry.
    Unknown {
        /// The id of its showtime.
        showtime: String,
    },
}

/// The first minute of a FIFO queue. Buyers who join during it get their positions by a draw.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Lots {
    /// When it ends.
    pub until: Moment,
    /// Seconds until then.
    pub left: u64,
}

/// Optional data for the draw page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct DrawDetails {
    /// When the list of entrants was closed, if known.
    pub closed_at: Option<Moment>,
    /// Set if the draw was brought forward.
    pub moved: Option<MovedDraw>,
    /// Whether this is a FIFO queue in which only the first buyers' positions are drawn.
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
