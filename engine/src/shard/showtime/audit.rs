//! Consistency checks for a showtime.

use super::Showtime;
use crate::shard::queue::TicketStanding;
use crate::shard::seat_state::Counts;
use crate::{SeatId, SeatState};

impl Showtime {
    /// Recomputes and verifies the showtime's counters and caches.
    pub(in crate::shard) fn audit(&self) -> Result<(), String> {
        let mut counts = vec![Counts::default(); self.seat_map.categories.len()];
        for seat in (0..self.seats.len() as u32).map(SeatId) {
            counts[self.seats.category(seat)].add(self.seats.state(seat), 1);
        }
        for (area, layout) in self.areas.iter().zip(&self.seat_map.areas) {
            let counts = &mut counts[usize::from(layout.category.0)];
            counts.add(SeatState::Available, area.available());
            counts.add(SeatState::Held, area.held);
            counts.add(SeatState::Sold, area.sold);
        }
        if counts != self.seats.counts {
            return Err(format!("seats count {:?}, recounted {counts:?}", self.seats.counts));
        }
        if self.seats.blocks_in_use() != self.blocks.iter().map(|(&number, block)| (number, block.seats)).collect() {
            return Err("the blocks do not match the blocked seats".into());
        }
        self.seats.check_free()?;
        self.seats.check_accessible()?;
        self.check_best()?;
        let is_inside = |number| {
            let number = crate::TicketNumber(number);
            self.queue.owner(number).is_some() && matches!(self.queue.standing(number), TicketStanding::Shopping { .. })
        };
        if self.session_extensions.iter().any(|(number, given)| given.0 == 0 || !is_inside(number)) {
            return Err("a session extension is zero or belongs to an ended session".into());
        }
        if self.draw_times().closed_at.is_some() && self.queue.entrants().is_none() {
            return Err("a draw has closed whose entrants are not fixed".into());
        }
        self.queue.audit(self.sale(), self.draw_secret(), self.beacon())
    }
}
