//! Seat offers: alternatives to the seats in the basket, or the closest match when a buyer's preferences cannot be met.
//! An offer holds no seats, and nothing changes until the buyer accepts it.

use super::search::{SeatCriteria, SeatSearch};
use crate::cache::Layout;
use std::sync::Arc;
use vestibule_engine::{SeatId, SeatState};

/// A buyer's input to a seat search.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct SeatPreferences {
    pub(crate) quantity: u32,
    pub(crate) section: Option<String>,
    pub(crate) category: Option<String>,
    /// Whether one member of the party uses a wheelchair.
    pub(crate) wheelchair: bool,
}

/// Seats proposed to a buyer. May be empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Offer {
    pub(crate) reason: SeatOfferReason,
    pub(crate) seats: Vec<SeatId>,
}

/// Why these seats are offered, or why there are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SeatOfferReason {
    /// The seats match the preferences.
    ExactMatch,
    /// The seats match the preferences, but those in the basket are better.
    NextBest,
    /// No row can seat the whole party together.
    Split,
    /// The seats are in another section or price category.
    Elsewhere,
    /// The buyer's channel has no matching seats.
    OutsideChannel,
    /// No seat adjacent to the basket's is free, but the whole party can sit together in the offered seats.
    MoveTogether,
    /// No adjacent seat is free, so the nearest seat is offered.
    Nearest,
    /// Fewer seats remain than were requested.
    TooFew,
    /// No wheelchair space is left.
    NoWheelchairSpace,
    /// There is no alternative to the seats in the basket.
    NoOthers,
}

/// The seats of a showtime as one buyer sees them.
pub(super) struct BuyerSeatView {
    pub(super) layout: Arc<Layout>,
    pub(super) states: Vec<u8>,
    /// The free seats that the buyer's access code unlocks, sorted.
    pub(super) channel_seats: Vec<SeatId>,
    /// The seats in the basket, sorted.
    pub(super) basket_seats: Vec<SeatId>,
    /// Whether the sale refuses selections that leave an orphan (a single free seat).
    pub(super) prevents_orphans: bool,
}

impl BuyerSeatView {
    /// The best seats that match exactly. If the buyer's channel has free seats, only those are considered.
    pub(super) fn find_exact_match(&self, preferences: &SeatPreferences) -> Option<Vec<SeatId>> {
        let among = (!self.channel_seats.is_empty()).then_some(&*self.channel_seats);
        self.search(false).find_together(SeatCriteria { among, ..self.criteria(preferences) })
    }

    /// One more seat directly beside those in the basket.
    pub(super) fn find_adjacent_seat(&self) -> Option<Vec<SeatId>> {
        self.search(true).find_adjacent(&self.basket_seats, 1)
    }

    /// Offers the closest match to the preferences as a replacement for the seats in the basket.
    pub(super) fn offer(&self, preferences: &SeatPreferences) -> Offer {
        let all = self.search(true);
        let wanted = self.criteria(preferences);
        let is_of_code = |seat: &SeatId| self.channel_seats.binary_search(seat).is_ok();
        let grown = self
            .extend_basket(&all, wanted)
            .filter(|offer| self.channel_seats.is_empty() || offer.seats.iter().any(is_of_code));
        let offer = grown.unwrap_or_else(|| self.closest_match(&all, wanted));
        if self.basket_seats.is_empty() || offer.seats != self.basket_seats {
            return offer;
        }
        match self.closest_match(&self.search(false), wanted) {
            Offer { reason: SeatOfferReason::ExactMatch | SeatOfferReason::OutsideChannel, seats } => {
                Offer { reason: SeatOfferReason::NextBest, seats }
            }
            _ => Offer { reason: SeatOfferReason::NoOthers, seats: Vec::new() },
        }
    }

    /// Offers one more seat adjacent to those in the basket, or the closest alternative.
    pub(super) fn offer_one_more(&self) -> Offer {
        let all = self.search(true);
        let wheelchair =
            self.basket_seats_with_section().any(|(_, seat)| seat.flags & vestibule_engine::SEAT_WHEELCHAIR != 0);
        let group = SeatCriteria { quantity: self.basket_seats.len() + 1, wheelchair, ..SeatCriteria::default() };
        if let Some(offer) = self.extend_basket(&all, group) {
            return offer;
        }
        let first = self.basket_seats_with_section().next();
        let section = first.map(|(section, _)| section);
        let category = first.map(|(_, seat)| seat.category);
        let mut like_mine =
            [SeatCriteria { section, category, ..group }, SeatCriteria { section, ..group }].into_iter();
        if let Some(seats) = like_mine.find_map(|wanted| all.find_together(wanted).filter(|it| !all.may_be_refused(it)))
        {
            return Offer { reason: SeatOfferReason::MoveTogether, seats };
        }
        let middle = self.basket_seats.get(self.basket_seats.len() / 2);
        match middle.and_then(|&seat| self.search(false).find_nearest(&self.layout.display_map, seat)) {
            Some(seat) => Offer { reason: SeatOfferReason::Nearest, seats: vec![seat] },
            None => Offer { reason: SeatOfferReason::NoOthers, seats: Vec::new() },
        }
    }

    /// Offers the basket's seats plus adjacent ones, if the buyer wants more seats of the same kind.
    fn extend_basket(&self, all: &SeatSearch, wanted: SeatCriteria<'_>) -> Option<Offer> {
        let more = wanted.quantity.checked_sub(self.basket_seats.len()).filter(|&more| more > 0)?;
        let mut seats = [all.find_adjacent(&self.basket_seats, more)?, self.basket_seats.clone()].concat();
        seats.sort_unstable();
        let seats =
            all.find_together(SeatCriteria { among: Some(&seats), ..wanted }).filter(|it| !all.may_be_refused(it))?;
        Some(Offer { reason: SeatOfferReason::ExactMatch, seats })
    }

    fn closest_match(&self, search: &SeatSearch, wanted: SeatCriteria<'_>) -> Offer {
        let none = |reason| Offer { reason, seats: Vec::new() };
        if wanted.wheelchair && !search.has_wheelchair_space() {
            return none(SeatOfferReason::NoWheelchairSpace);
        }
        let anywhere = SeatCriteria { section: None, category: None, ..wanted };
        let mut tries = Vec::new();
        if self.channel_seats.is_empty() {
            tries.push((wanted, SeatOfferReason::ExactMatch, SeatOfferReason::Split));
        } else {
            tries.push((
                SeatCriteria { among: Some(&self.channel_seats), ..wanted },
                SeatOfferReason::ExactMatch,
                SeatOfferReason::Split,
            ));
            tries.push((wanted, SeatOfferReason::OutsideChannel, SeatOfferReason::OutsideChannel));
        }
        if anywhere != wanted {
            tries.push((anywhere, SeatOfferReason::Elsewhere, SeatOfferReason::Elsewhere));
        }
        // A party with a wheelchair can also use one wheelchair space and possibly a companion seat.
        let reserved = if wanted.wheelchair { 1..=2 } else { 0..=0 };
        for fewer in
            reserved.rev().map(|more| search.standard_seat_count() + more).filter(|&fewer| fewer < wanted.quantity)
        {
            tries.push((
                SeatCriteria { quantity: fewer, ..anywhere },
                SeatOfferReason::TooFew,
                SeatOfferReason::TooFew,
            ));
        }
        let found = tries.into_iter().find_map(|(wanted, if_together, if_split)| {
            let together = search.find_together(wanted).map(|seats| Offer { reason: if_together, seats });
            let split = || search.find_split(wanted).map(|seats| Offer { reason: if_split, seats });
            match together {
                Some(offer) if search.may_be_refused(&offer.seats) => split().or(Some(offer)),
                together => together.or_else(split),
            }
        });
        found.unwrap_or_else(|| none(SeatOfferReason::TooFew))
    }

    fn search(&self, with_mine: bool) -> SeatSearch {
        let is_free = |seat: SeatId| {
            if self.basket_seats.binary_search(&seat).is_ok() {
                return with_mine;
            }
            self.states.get(seat.0 as usize) == Some(&(SeatState::Available as u8))
                || self.channel_seats.binary_search(&seat).is_ok()
        };
        SeatSearch::new(&self.layout.display_map, is_free, self.prevents_orphans)
    }

    /// Converts preferences to search criteria, ignoring unknown section and category names.
    fn criteria(&self, preferences: &SeatPreferences) -> SeatCriteria<'static> {
        let map = &self.layout.display_map;
        SeatCriteria {
            quantity: preferences.quantity as usize,
            section: map.sections.iter().position(|section| Some(&section.name) == preferences.section.as_ref()),
            category: preferences.category.as_deref().and_then(|name| map.category_id(name)),
            wheelchair: preferences.wheelchair,
            among: None,
        }
    }

    /// The seats in the basket, each with the position of its section.
    fn basket_seats_with_section(&self) -> impl Iterator<Item = (usize, &vestibule_engine::Seat)> {
        self.basket_seats.iter().filter_map(|&seat| {
            let span = self.layout.index.row_of(seat)?;
            let row = self.layout.display_map.sections.get(span.section as usize)?.rows.get(span.row as usize)?;
            let section = self.layout.display_map.original_section(span.section as usize);
            Some((section, row.seats.get((seat.0 - span.first.0) as usize)?))
        })
    }
}
