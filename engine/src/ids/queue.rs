//! The id of a queue.

use super::{GroupId, ParseIdError, ShowtimeId, TourId};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Identifies a queue with its gate, access codes and draw: that of a performance, of a tour's round or of a room's run.
///
/// It has the bytes and the text of the id of the showtime that stores the queue. A tour's date uses the queue of a round,
/// which only its shard can look up.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct QueueId(ShowtimeId);

impl QueueId {
    /// The showtime that stores the queue.
    pub const fn showtime(self) -> ShowtimeId {
        self.0
    }

    /// The group that has the queue.
    pub const fn group(self) -> GroupId {
        self.0.group()
    }

    /// The tour of a round.
    pub const fn tour(self) -> Option<TourId> {
        self.0.tour()
    }

    /// The first part of the key of the queue's rows.
    pub(crate) const fn row_key(self) -> u64 {
        self.0.0
    }
}

impl ShowtimeId {
    /// The queue that this showtime stores. Nobody waits in that of a tour's date.
    pub const fn own_queue(self) -> QueueId {
        QueueId(self)
    }
}

impl fmt::Debug for QueueId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, f)
    }
}

impl fmt::Display for QueueId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl FromStr for QueueId {
    type Err = ParseIdError;

    fn from_str(text: &str) -> Result<Self, ParseIdError> {
        text.parse().map(Self)
    }
}
