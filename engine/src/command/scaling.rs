//! More groups, and groups that are kept for one showtime.

use crate::{Millis, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};

/// Asks for more shard groups. They can be placed from now on, and get no showtimes: the controller forms them, and then
/// counts them in with [`SetGroups`](crate::SetGroups).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanGroups {
    /// How many there are to be in all: at most 1,024, and no fewer than there are or are planned.
    pub count: u32,
}

/// Keeps the group of a showtime for it: new showtimes go to other groups. At most half of all groups are kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeepGroup {
    /// Which showtime.
    pub showtime: ShowtimeId,
    /// Until when. `None` gives the group back.
    pub until: Option<Timestamp>,
}

impl KeepGroup {
    /// How long after its opening a sale is still hot.
    const HOT_FOR: Millis = Millis::from_secs(7 * 24 * 60 * 60);

    /// Until when a hot sale needs its group. One that is opened by hand may open at any time before the show.
    pub fn usual_end(now: Timestamp, opens_at: Option<Timestamp>, starts_at: Timestamp) -> Timestamp {
        opens_at.map_or(starts_at, |opens_at| starts_at.min(opens_at.max(now) + Self::HOT_FOR))
    }
}
