//! Orphan seats: free seats without a free neighbour, which are hard to sell.

use super::showtime::Showtime;
use crate::SeatId;

impl Showtime {
    /// Whether the seat at `position` is available through `channel`. Seats in `given_back` (sorted) count as free.
    fn is_open(&self, position: u32, channel: Option<&str>, given_back: &[SeatId]) -> bool {
        let seat = self.seats.layout().seat(position);
        self.is_free(seat, channel) || given_back.binary_search(&seat).is_ok()
    }

    /// Returns, sorted, the free seats that `pick` would orphan: both neighbours are taken or missing, at least one
    /// because of `pick`. Both slices must be sorted. Seats in `given_back` count as free.
    pub(crate) fn orphaned_by(&self, pick: &[SeatId], channel: Option<&str>, given_back: &[SeatId]) -> Vec<SeatId> {
        let layout = self.seats.layout();
        let stays_open = |&position: &u32| {
            self.is_open(position, channel, given_back) && pick.binary_search(&layout.seat(position)).is_err()
        };
        let beside_pick = pick.iter().flat_map(|&seat| layout.beside(layout.position(seat))).filter(stays_open);
        let is_alone = |&position: &u32| !layout.beside(position).any(|other| stays_open(&other));
        let mut alone: Vec<SeatId> = beside_pick.filter(is_alone).map(|position| layout.seat(position)).collect();
        alone.sort_unstable();
        alone.dedup();
        alone
    }

    /// Whether a seat is available through `channel` but none of its neighbours is.
    pub(crate) fn is_orphan(&self, seat: SeatId, channel: Option<&str>) -> bool {
        let layout = self.seats.layout();
        self.is_free(seat, channel)
            && !layout.beside(layout.position(seat)).any(|position| self.is_open(position, channel, &[]))
    }

    /// Whether `quantity` seats can be picked through `channel` without creating an orphan. Seats in `given_back`
    /// (sorted) count as free.
    pub(crate) fn can_avoid_orphans(&self, quantity: u32, channel: Option<&str>, given_back: &[SeatId]) -> bool {
        // From L adjacent free seats, any number except L - 1 can be taken without creating an orphan. Bit n is set if
        // a total of n is achievable.
        let all: u128 = (1 << (quantity + 1)) - 1;
        let mut possible: u128 = 1;
        for stretch in &self.seats.layout().stretches {
            let mut run = 0;
            for position in stretch.first..=stretch.first + stretch.len {
                if stretch.line_ids().contains(&position) && self.is_open(position, channel, given_back) {
                    run += 1;
                } else if run > 0 {
                    let mut with_run = possible;
                    for taken in (1..=run.min(quantity)).filter(|&taken| taken + 1 != run) {
                        with_run |= possible << taken & all;
                    }
                    possible = with_run;
                    if possible >> quantity & 1 == 1 {
                        return true;
                    }
                    run = 0;
                }
            }
        }
        false
    }
}
