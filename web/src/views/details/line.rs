//! More about the queue and its draw.

use crate::views::Moment;
use serde::Serialize;

/// More about a line, and the visitor's place in it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct LineDetails {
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
