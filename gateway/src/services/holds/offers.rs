//! What a buyer is offered whose wishes are not simply met: other seats than those in the basket, or the next best
//! thing. An offer holds nothing, and nothing changes until the buyer accepts it.

use super::search::{Search, Wanted};
use crate::cache::Layout;
use std::sync::Arc;
use vestibule_engine::{SeatId, SeatState};

/// What a buyer looks for.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Wishes {
    pub(crate) quantity: u32,
    pub(crate) section: Option<String>,
    pub(crate) category: Option<String>,
    /// One of the group uses a wheelchair.
    pub(crate) wheelchair: bool,
}

/// Seats for a buyer to think about. There may be none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Offer {
    pub(crate) reason: Reason,
    pub(crate) seats: Vec<SeatId>,
}

/// Why these seats are offered, or none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reason {
    /// They are as wished.
    AsWished,
    /// They are as wished, but those in the basket are better.
    NextBest,
    /// No row has them all.
    Split,
    /// They are in another section, or have another price.
    Elsewhere,
    /// The buyer's code has no such seats.
    BeyondCode,
    /// No seat beside those in the basket is free. The whole group can sit together here.
    MoveTogether,
    /// The same, and this is the nearest seat.
    Nearest,
    /// Fewer are left than wished.
    TooFew,
    /// No wheelchair space is left.
    NoSpace,
    /// There is nothing but the seats in the basket.
    NoOthers,
}

/// The seats of a showtime as one buyer sees them.
pub(super) struct Sight {
    pub(super) layout: Arc<Layout>,
    pub(super) states: Vec<u8>,
    /// The free seats that the buyer's code opens, in order.
    pub(super) opened: Vec<SeatId>,
    /// The seats in the basket, in order.
    pub(super) mine: Vec<SeatId>,
    /// Whether the sale refuses picks that leave a single seat free.
    pub(super) is_strict: bool,
}

impl Sight {
    /// The best seats that are exactly as wished. With a code that opens any, they are its seats.
    pub(super) fn as_wished(&self, wishes: &Wishes) -> Option<Vec<SeatId>> {
        let among = (!self.opened.is_empty()).then_some(&*self.opened);
        self.search(false).together(Wanted { among, ..self.wanted(wishes) })
    }

    /// One more seat directly beside those in the basket.
    pub(super) fn one_beside(&self) -> Option<Vec<SeatId>> {
        self.search(true).beside(&self.mine, 1)
    }

    /// What comes nearest to the wishes, in place of the seats in the basket.
    pub(super) fn offer(&self, wishes: &Wishes) -> Offer {
        let (all, wanted) = (self.search(true), self.wanted(wishes));
        let is_of_code = |seat: &SeatId| self.opened.binary_search(seat).is_ok();
        let grown =
            self.grown(&all, wanted).filter(|offer| self.opened.is_empty() || offer.seats.iter().any(is_of_code));
        let offer = grown.unwrap_or_else(|| self.nearest_to(&all, wanted));
        if self.mine.is_empty() || offer.seats != self.mine {
            return offer;
        }
        match self.nearest_to(&self.search(false), wanted) {
            Offer { reason: Reason::AsWished | Reason::BeyondCode, seats } => Offer { reason: Reason::NextBest, seats },
            _ => Offer { reason: Reason::NoOthers, seats: Vec::new() },
        }
    }

    /// What comes nearest to one more seat beside those in the basket.
    pub(super) fn offer_one_more(&self) -> Offer {
        let all = self.search(true);
        let wheelchair = self.mine_in_plan().any(|(_, seat)| seat.flags & vestibule_engine::SEAT_WHEELCHAIR != 0);
        let group = Wanted { quantity: self.mine.len() + 1, wheelchair, ..Wanted::default() };
        if let Some(offer) = self.grown(&all, group) {
            return offer;
        }
        let first = self.mine_in_plan().next();
        let (section, category) = (first.map(|(section, _)| section), first.map(|(_, seat)| seat.category));
        let mut like_mine = [Wanted { section, category, ..group }, Wanted { section, ..group }].into_iter();
        if let Some(seats) = like_mine.find_map(|wanted| all.together(wanted).filter(|it| !all.may_be_refused(it))) {
            return Offer { reason: Reason::MoveTogether, seats };
        }
        let middle = self.mine.get(self.mine.len() / 2);
        match middle.and_then(|&seat| self.search(false).nearest(&self.layout.shown, seat)) {
            Some(seat) => Offer { reason: Reason::Nearest, seats: vec![seat] },
            None => Offer { reason: Reason::NoOthers, seats: Vec::new() },
        }
    }

    /// The seats in the basket and more beside them, if more of their kind are wanted.
    fn grown(&self, all: &Search, wanted: Wanted<'_>) -> Option<Offer> {
        let more = wanted.quantity.checked_sub(self.mine.len()).filter(|&more| more > 0)?;
        let mut seats = [all.beside(&self.mine, more)?, self.mine.clone()].concat();
        seats.sort_unstable();
        let seats = all.together(Wanted { among: Some(&seats), ..wanted }).filter(|it| !all.may_be_refused(it))?;
        Some(Offer { reason: Reason::AsWished, seats })
    }

    fn nearest_to(&self, search: &Search, wanted: Wanted<'_>) -> Offer {
        let none = |reason| Offer { reason, seats: Vec::new() };
        if wanted.wheelchair && !search.has_space() {
            return none(Reason::NoSpace);
        }
        let anywhere = Wanted { section: None, category: None, ..wanted };
        let mut tries = Vec::new();
        if self.opened.is_empty() {
            tries.push((wanted, Reason::AsWished, Reason::Split));
        } else {
            tries.push((Wanted { among: Some(&self.opened), ..wanted }, Reason::AsWished, Reason::Split));
            tries.push((wanted, Reason::BeyondCode, Reason::BeyondCode));
        }
        if anywhere != wanted {
            tries.push((anywhere, Reason::Elsewhere, Reason::Elsewhere));
        }
        // A wheelchair user has the space, and perhaps a companion seat.
        let reserved = if wanted.wheelchair { 1..=2 } else { 0..=0 };
        for fewer in reserved.rev().map(|more| search.ordinary() + more).filter(|&fewer| fewer < wanted.quantity) {
            tries.push((Wanted { quantity: fewer, ..anywhere }, Reason::TooFew, Reason::TooFew));
        }
        let found = tries.into_iter().find_map(|(wanted, if_together, if_split)| {
            let together = search.together(wanted).map(|seats| Offer { reason: if_together, seats });
            let split = || search.split(wanted).map(|seats| Offer { reason: if_split, seats });
            match together {
                Some(offer) if search.may_be_refused(&offer.seats) => split().or(Some(offer)),
                together => together.or_else(split),
            }
        });
        found.unwrap_or_else(|| none(Reason::TooFew))
    }

    fn search(&self, with_mine: bool) -> Search {
        let is_free = |seat: SeatId| {
            if self.mine.binary_search(&seat).is_ok() {
                return with_mine;
            }
            self.states.get(seat.0 as usize) == Some(&(SeatState::Available as u8))
                || self.opened.binary_search(&seat).is_ok()
        };
        Search::new(&self.layout.shown, is_free, self.is_strict)
    }

    /// A name that the plan does not have is no wish.
    fn wanted(&self, wishes: &Wishes) -> Wanted<'static> {
        let map = &self.layout.shown;
        Wanted {
            quantity: wishes.quantity as usize,
            section: map.sections.iter().position(|section| Some(&section.name) == wishes.section.as_ref()),
            category: wishes.category.as_deref().and_then(|name| map.category_id(name)),
            wheelchair: wishes.wheelchair,
            among: None,
        }
    }

    /// The seats in the basket, each with the position of its section.
    fn mine_in_plan(&self) -> impl Iterator<Item = (usize, &vestibule_engine::Seat)> {
        self.mine.iter().filter_map(|&seat| {
            let span = self.layout.index.row_of(seat)?;
            let row = self.layout.shown.sections.get(span.section as usize)?.rows.get(span.row as usize)?;
            Some((span.section as usize, row.seats.get((seat.0 - span.first.0) as usize)?))
        })
    }
}
