//! Optional data for the queue and draw pages.

use crate::views::{Moment, Show};
use serde::Serialize;

/// Optional data about a queue and the visitor's position in it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct QueuePageDetails {
    /// Whether positions are drawn among all buyers who join before the opening.
    pub draw: bool,
    /// The end of a FIFO queue's initial period. Buyers who join by then get random positions, and later buyers follow
    /// in join order.
    pub lots_until: Option<Moment>,
    /// The countdown to the end of the initial period, while that period lasts.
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
    /// Whether the visitor has all the tickets that a tour allows, and so cannot join.
    pub has_reached_limit: bool,
    /// The reason why the queue is moving slowly, if any.
    pub delay: Option<Delay>,
    /// How long chosen tickets are held, in seconds. If 0, the page does not show a duration.
    pub hold_seconds: u64,
    /// Whether the event has no other date to come, so that the page does not link to other dates.
    pub is_only_date: bool,
    /// The visitor's status in other queues. `None` on pages that are not for buyers.
    pub turns: Option<Vec<Turn>>,
    /// Set if scripts can keep the page up to date from the public status alone.
    pub live: Option<LiveQueue>,
    /// The people who missed their turn and have rejoined. They are the only reason why a count can rise.
    pub returned: u64,
    /// Whether the number of people ahead may be far too high.
    pub is_rough_count: bool,
    /// Whether the visitor is in more queues than the banner lists.
    pub has_more_queues: bool,
    /// The phase and the prices. A room has none.
    pub terms: Option<crate::views::SerialisedView>,
    /// Whether the visitor has yet to meet the entry rule, whatever it becomes.
    pub follows_entry: bool,
}

/// What scripts need to compare the public status with a waiting page, and to show its later states.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct LiveQueue {
    /// The status's `detailsVersion`.
    pub version: u32,
    /// The status's `history`.
    pub history: String,
    /// The status's `cursor`.
    pub cursor: u64,
    /// The status's `sequence`.
    pub sequence: u64,
    /// The status's `opensAt`, in Unix milliseconds.
    pub opens_at: Option<u64>,
    /// How many seconds the visitor will have to enter once called.
    pub claim_seconds: u64,
}

/// Why a queue moves slowly, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum Delay {
    /// The limit on concurrent buyers is low.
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
pub enum Turn {
    /// The sale has not opened.
    Before {
        /// The showtime.
        show: Show,
    },
    /// The visitor is waiting in the queue.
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
        /// The queue ticket's id, which the `claim` form submits.
        ticket: String,
        /// Seconds left to claim the ticket.
        left: u64,
    },
    /// The visitor is admitted and is choosing or paying for seats.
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
    /// The visitor has an order that is awaiting payment.
    Unpaid {
        /// The showtime.
        show: Show,
        /// The order.
        order: super::UnpaidOrder,
    },
    /// The sale was closed recently, and the visitor keeps their place if it reopens.
    Closed {
        /// The showtime.
        show: Show,
    },
}

/// The first minute of a FIFO queue. Buyers who join in this period get random positions, and later buyers follow in
/// join order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Lots {
    /// When the period ends.
    pub until: Moment,
    /// The seconds remaining in the period.
    pub left: u64,
}

/// Optional data for the draw page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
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
    /// When the draw was last rescheduled.
    pub at: Moment,
}
