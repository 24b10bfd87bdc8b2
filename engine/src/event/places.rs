//! The seats and standing places that events, holds and orders refer to.

use crate::{AreaId, SeatId};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

/// A list of seats. Up to four need no allocation, and most buyers take no more. That matters because the list is
/// copied into every event, reply and row of a purchase.
pub type SeatList = SmallVec<[SeatId; 4]>;

/// A [`SeatList`] is encoded like any other list. It is decoded through a `Vec`, which does not trust the length
/// prefix.
mod seat_list {
    use super::{SeatId, SeatList};
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(seats: &SeatList, serializer: S) -> Result<S::Ok, S::Error> {
        seats.as_slice().serialize(serializer)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SeatList, D::Error> {
        Vec::<SeatId>::deserialize(deserializer).map(SeatList::from_vec)
    }
}

/// The seats and standing places of a log event, hold or order.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Places {
    /// Seats, in order of id.
    #[serde(with = "seat_list")]
    pub seats: SeatList,
    /// Standing places, in order of area.
    pub areas: Vec<(AreaId, u32)>,
}

/// Copies the seats as one block, whereas the derived `clone` would copy them one by one. Speed matters because every
/// event, reply and row of a purchase has a copy.
impl Clone for Places {
    fn clone(&self) -> Self {
        Self { seats: SeatList::from_slice(&self.seats), areas: self.areas.clone() }
    }
}
