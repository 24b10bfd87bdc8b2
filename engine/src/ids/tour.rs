//! The ids of a tour and of its rounds and dates.
//!
//! A round's or a date's id contains the id of its tour, so that a token check or an event needs no lookup:
//!
//! ```text
//!   group (16 bits) | rehearsal (1) | tour (1) | number of the tour (30) | member (16)
//! ```

use super::{COUNTER_BITS, GroupId, ShowtimeId, TourId};
use std::ops::RangeInclusive;

const TOUR_BIT: u64 = 1 << (COUNTER_BITS - 2);
/// Members below this number are rounds, and the others are dates.
const FIRST_DATE: u16 = 256;

impl TourId {
    pub(crate) const NUMBER_MAX: u64 = (TOUR_BIT >> u16::BITS) - 1;
    /// The highest index of a date.
    pub(crate) const DATE_INDEX_MAX: u16 = u16::MAX - FIRST_DATE;

    /// The id of the tour with this number. Higher bits of the number are cut.
    pub const fn new(group: GroupId, number: u64) -> Self {
        Self(ShowtimeId::new(group, TOUR_BIT | (number & Self::NUMBER_MAX) << u16::BITS).0)
    }

    /// An id for the [rehearsal](crate::PutRehearsal) of a tour in this group.
    pub const fn rehearsal(group: GroupId, random: u64) -> Self {
        Self(ShowtimeId::rehearsal(group, Self::new(group, random).0).0)
    }

    /// The group that has the tour's rounds and dates.
    pub const fn group(self) -> GroupId {
        ShowtimeId(self.0).group()
    }

    /// The id of a round. Rounds are numbered from 0, in the order of their creation.
    pub const fn round(self, index: u8) -> ShowtimeId {
        ShowtimeId(self.0 | index as u64)
    }

    /// The id of the first round, which every tour has.
    pub const fn first_round(self) -> ShowtimeId {
        self.round(0)
    }

    /// The id of a date. The directory assigns the indexes.
    pub const fn date(self, index: u16) -> ShowtimeId {
        ShowtimeId(self.0 | FIRST_DATE.saturating_add(index) as u64)
    }

    pub(crate) const fn number(self) -> u64 {
        self.0 >> u16::BITS & Self::NUMBER_MAX
    }

    pub(crate) const fn round_ids(self) -> RangeInclusive<ShowtimeId> {
        self.first_round()..=self.round(u8::MAX)
    }

    pub(crate) const fn date_ids(self) -> RangeInclusive<ShowtimeId> {
        self.date(0)..=self.date(Self::DATE_INDEX_MAX)
    }
}

impl ShowtimeId {
    /// The tour of a round or a date. The random id of a rehearsal may name a tour that does not exist.
    pub const fn tour(self) -> Option<TourId> {
        if self.0 & TOUR_BIT == 0 { None } else { Some(TourId(self.0 & !(u16::MAX as u64))) }
    }

    /// Whether this is the id of a tour's round.
    pub const fn is_round(self) -> bool {
        self.tour().is_some() && (self.0 as u16) < FIRST_DATE
    }

    /// Whether both ids are the same, or belong to one tour.
    pub fn is_same_sale(self, other: Self) -> bool {
        self == other || self.tour().is_some_and(|tour| other.tour() == Some(tour))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_name_their_tour_and_group() {
        for tour in [TourId::new(GroupId(7), TourId::NUMBER_MAX), TourId::rehearsal(GroupId(7), u64::MAX - 1)] {
            for id in [tour.first_round(), tour.round(u8::MAX), tour.date(0), tour.date(u16::MAX)] {
                assert_eq!((id.tour(), id.group()), (Some(tour), GroupId(7)));
                assert_eq!(id.is_round(), tour.round_ids().contains(&id));
                assert_ne!(id.is_round(), tour.date_ids().contains(&id));
            }
        }
        assert!(!TourId::new(GroupId(7), u64::MAX).date(0).is_rehearsal());
        assert!(TourId::rehearsal(GroupId(7), 0).date(0).is_rehearsal());
    }

    #[test]
    fn other_showtimes_are_a_sale_of_their_own() {
        let [one, other] = [1, 2].map(|number| ShowtimeId::new(GroupId(7), number));
        assert!(one.tour().is_none() && !one.is_round() && !one.is_same_sale(other));
        assert!(!TourId::new(GroupId(7), 1).date(0).is_same_sale(TourId::new(GroupId(7), 2).first_round()));
    }
}
