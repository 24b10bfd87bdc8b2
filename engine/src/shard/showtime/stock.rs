//! A showtime's places, counted as [supply](crate::shard::supply) needs them.

use super::Showtime;
use crate::shard::seat_state::layout::RESERVED;
use crate::{Places, SeatId, SeatState, Shortage, Supply};

/// The total number of seats and standing places.
pub(crate) fn count(places: &Places) -> u32 {
    places.areas.iter().fold(places.seats.len() as u32, |sum, &(_, count)| sum.saturating_add(count))
}

/// A showtime's unblocked places. Ordinary places are all but the reserved wheelchair spaces and companion seats.
#[derive(Debug, Clone, Copy, Default)]
pub(in crate::shard) struct Stock {
    /// Free ordinary places.
    pub(in crate::shard) free: u64,
    /// Held ordinary places.
    pub(in crate::shard) held: u64,
    pub(in crate::shard) sold: u64,
    pub(in crate::shard) reserved_free: u64,
    pub(in crate::shard) reserved_held: u64,
    /// See [`Supply::for_codes`]. Unlike the others, these places are blocked.
    pub(in crate::shard) for_codes: u64,
}

impl Stock {
    /// The free places for which a queue calls buyers.
    pub(in crate::shard) const fn callable(&self) -> u64 {
        self.free + self.for_codes
    }

    pub(in crate::shard) const fn unblocked(&self) -> u64 {
        self.free + self.held + self.sold + self.reserved_free + self.reserved_held
    }

    /// The supply of a queue that may sell all of these places.
    pub(in crate::shard) const fn supply(&self) -> Supply {
        let shortage = match self {
            Self { free: 1.., .. } => None,
            Self { held: 1.., .. } => Some(Shortage::InBaskets),
            Self { reserved_free: 0, reserved_held: 0, .. } => Some(Shortage::SoldOut),
            _ => Some(Shortage::OnlyAccessible),
        };
        Supply {
            open: self.free,
            held: self.held,
            promised: 0,
            reserved: self.reserved_free,
            for_codes: self.for_codes,
            sold: self.sold,
            shortfall: 0,
            shortage,
        }
    }
}

impl std::iter::Sum for Stock {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |sum, it| Self {
            free: sum.free + it.free,
            held: sum.held + it.held,
            sold: sum.sold + it.sold,
            reserved_free: sum.reserved_free + it.reserved_free,
            reserved_held: sum.reserved_held + it.reserved_held,
            for_codes: sum.for_codes + it.for_codes,
        })
    }
}

impl Showtime {
    /// Whether wheelchair spaces and companion seats are still reserved for the buyers who need them.
    pub(in crate::shard) fn reserves_accessible(&self) -> bool {
        self.accessible_until.get().is_some()
    }

    pub(in crate::shard) fn stock(&self) -> Stock {
        let mut stock = Stock::default();
        for counts in &self.seats.counts {
            stock.free += u64::from(counts.of(SeatState::Available));
            stock.held += u64::from(counts.of(SeatState::Held));
            stock.sold += u64::from(counts.of(SeatState::Sold));
        }
        if stock.free == 0 && !self.queue.has_public_sale() {
            let blocked: u64 = self.seats.counts.iter().map(|it| u64::from(it.of(SeatState::Blocked))).sum();
            let of_nobody = self.blocks.values().filter(|block| block.channel.is_none());
            stock.for_codes = blocked.saturating_sub(of_nobody.map(|block| u64::from(block.seats)).sum());
        }
        if self.reserves_accessible() {
            stock.reserved_free = self.accessible_count(SeatState::Available);
            stock.reserved_held = self.accessible_count(SeatState::Held);
            stock.free -= stock.reserved_free;
            stock.held -= stock.reserved_held;
        }
        stock
    }

    fn accessible_count(&self, state: SeatState) -> u64 {
        self.seats.accessible.iter().map(|counts| u64::from(counts.of(state))).sum()
    }

    /// The number of free reserved seats in each category.
    pub(in crate::shard) fn reserved_by_category(&self) -> Vec<u32> {
        let free = self.seats.accessible.iter().map(|counts| counts.of(SeatState::Available));
        free.map(|count| if self.reserves_accessible() { count } else { 0 }).collect()
    }

    /// Whether wheelchair spaces or companion seats are free, reserved or not, and nothing else is.
    pub(in crate::shard) fn has_only_accessible(&self) -> bool {
        let stock = self.stock();
        let accessible = self.accessible_count(SeatState::Available);
        accessible > 0 && accessible == stock.free + stock.reserved_free
    }

    /// How many of these places count in [`Stock::callable`] while they are free.
    pub(in crate::shard) fn callable_among(&self, places: &Places) -> u32 {
        let sells_only_by_code = !self.queue.has_public_sale() && !self.has_free_seats();
        let is_left_out = |&&seat: &&SeatId| match self.seats.block(seat) {
            0 => self.reserves_accessible() && self.seats.flags(seat) & RESERVED != 0,
            _ => !sells_only_by_code,
        };
        count(places) - places.seats.iter().filter(is_left_out).count() as u32
    }

    /// The number of places that limits the calls of a queue outside a tour.
    pub(in crate::shard) fn own_call_limit(&self) -> u64 {
        if self.queue.calls_for_free_seats() { self.stock().callable() } else { u64::MAX }
    }
}
