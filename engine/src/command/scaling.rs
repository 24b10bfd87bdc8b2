//! Commands that add shard groups, or reserve a group for one showtime.

use crate::{Millis, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};

/// Requests more shard groups. They can be placed immediately, but get no showtimes until the controller has formed
/// them and activated them with [`SetGroups`](crate::SetGroups).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanGroups {
    /// The target number of groups: at most 1,024, and no fewer than already exist or are planned.
    pub count: u32,
}

/// Reserves a showtime's group, so that new showtimes go to other groups. At most half of all groups can be reserved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeepGroup {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// When the reservation ends. `None` releases the group.
    pub until: Option<Timestamp>,
}

impl KeepGroup {
    /// How long a sale counts as high-demand after it opens.
    const HOT_FOR: Millis = Millis::from_secs(7 * 24 * 60 * 60);

    /// The default end of a reservation. A manually opened sale may open at any time before the showtime starts.
    pub fn usual_end(now: Timestamp, opens_at: Option<Timestamp>, starts_at: Timestamp) -> Timestamp {
        opens_at.map_or(starts_at, |opens_at| starts_at.min(opens_at.max(now) + Self::HOT_FOR))
    }
}
