//! The seats and standing places that events, holds and orders refer to.

use crate::{AreaId, SeatId};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

/// A list of seats. Up to four need no allocation, and most buyers take no more. That matters because the list is
/// copied into every event, reply and row of a purchase.
pub type SeatList = SmallVec<SeatId, 4>;

/// A [`SeatList`] is encoded like any other list. It is decoded through a `Vec`, which does not trust the length
/// prefix.
mod seat_list {
    use crate::SeatId;
    use crate::SeatList;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(seats: &SeatList, serializer: S) -> Result<S::Ok, S::Error> {
        seats.as_slice().serialize(serializer)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SeatList, D::Error> {
        Vec::<SeatId>::deserialize(deserializer).map(SeatList::from)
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
        Self { seats: SeatList::from(&self.seats[..]), areas: self.areas.clone() }
    }
}

/// Identifies a line within its order. It is the number in the entry code: a seat's id, or for a standing place the top
/// bit, 15 bits for the area and 16 for the place's index in the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LineId(pub u32);

impl LineId {
    const STANDING: u32 = 1 << 31;

    /// The line of a seat.
    pub const fn seat(seat: SeatId) -> Self {
        Self(seat.0)
    }

    /// The line of one of an order's standing places in an area, counted from 0.
    pub const fn standing(area: AreaId, index: u16) -> Self {
        Self(Self::STANDING | (area.0 as u32) << 16 | index as u32)
    }

    /// The seat, unless this is a standing place.
    pub const fn as_seat(self) -> Option<SeatId> {
        if self.0 & Self::STANDING == 0 { Some(SeatId(self.0)) } else { None }
    }

    /// The area and the index, unless this is a seat.
    pub const fn as_standing(self) -> Option<(AreaId, u16)> {
        if self.0 & Self::STANDING == 0 { None } else { Some((AreaId((self.0 >> 16) as u16 & 0x7fff), self.0 as u16)) }
    }
}
