//! Whether tickets will be left when a waiting buyer is called. `docs/engine/chances.md` explains the estimate.

use serde::{Deserialize, Serialize};

/// Two positions that divide the people who wait. They are the same for everybody, so the status can be cached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chances {
    /// The last position that is likely to find tickets, or 0 if there is none. It may be beyond the end of the queue.
    pub likely_until: u64,
    /// The first position that is very unlikely to find tickets. `None` until enough people have bought.
    pub unlikely_from: Option<u64>,
}

/// What one waiting buyer is told.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Chance {
    /// Tickets will be left, unless the people ahead buy much more than those before them.
    Likely,
    /// It depends on what the people ahead buy.
    Uncertain,
    /// Too few people have bought for an estimate.
    TooEarly,
    /// Tickets will be gone, unless the people ahead buy much less than those before them.
    VeryUnlikely,
}

impl Chances {
    /// The chance of the buyer who waits at this position. `queue-view.js` has the same rule.
    pub const fn of(self, position: u64) -> Chance {
        match self.unlikely_from {
            _ if position <= self.likely_until => Chance::Likely,
            None => Chance::TooEarly,
            Some(first) if position < first => Chance::Uncertain,
            Some(_) => Chance::VeryUnlikely,
        }
    }
}
