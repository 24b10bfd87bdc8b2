//! The page that explains a queue's draw (the lottery for queue positions).

use super::{Moment, PageView, Show};
use serde::Serialize;

/// The draw page of a showtime, for entrants.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct DrawPage {
    pub show: Show,
    pub state: DrawState,
    /// A ballot's entries that were withdrawn, which `state` does not count.
    pub withdrawn: u64,
    /// The planned opening of the queue.
    pub opens_at: Option<Moment>,
    pub randomness: Randomness,
    /// The visitor's own ticket.
    pub mine: Option<MyNumber>,
    /// When the list of entrants was closed, if known.
    pub closed_at: Option<Moment>,
    /// Set if the draw was brought forward.
    pub moved: Option<MovedDraw>,
    /// Whether this is a FIFO queue in which only the first buyers' positions are drawn.
    pub lots: bool,
}

impl PageView for DrawPage {
    fn template(&self) -> &'static str {
        "draw.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}

/// The state of a draw.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum DrawState {
    /// Anybody can still take part.
    #[default]
    Open,
    /// The entrants are fixed, but the randomness is not published yet.
    Fixed(Entrants),
    /// All positions are assigned.
    Drawn(Entrants),
}

/// The entrants of a draw.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Entrants {
    pub count: u64,
    /// The Merkle root that uniquely identifies the list of entrants, in hex.
    pub fingerprint: String,
}

/// The public randomness of a draw.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "from", rename_all = "snake_case")]
pub enum Randomness {
    Drand {
        /// Its number.
        round: u64,
    },
    /// Another source, named by the organiser.
    Other { source: String, round: u64 },
    /// The draw uses no public randomness.
    #[default]
    None,
}

/// The visitor's queue ticket in a draw.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MyNumber {
    /// Its id, as in the API.
    pub ticket: String,
    pub number: u64,
    /// The queue position, after the draw.
    pub place: Option<u64>,
    /// Whether the ticket is on the closed list of entrants, and so has a receipt.
    pub takes_part: bool,
}

/// A draw that was moved to an earlier time than announced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MovedDraw {
    /// The latest time that was announced.
    pub from: Moment,
    /// When the draw was last rescheduled.
    pub at: Moment,
}
