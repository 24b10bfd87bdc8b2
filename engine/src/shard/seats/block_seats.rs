//! `BlockSeats`, `BlockFreeSeats`: blocks seats for everybody, or for everybody but one channel.

use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_user_text};
use crate::shard::Shard;
use crate::shard::seating::BLOCKS_MAX;
use crate::{BlockSeats, Event, Outcome, Refusal, SeatId};

/// The maximum number of seats that one command blocks or unblocks, because replies and events list them all.
pub(crate) const SEATS_NAMED_MAX: usize = 10_000;

/// Sorts and deduplicates seats. Refuses an empty or oversized list.
pub(crate) fn distinct_seats(seats: &[SeatId]) -> Result<Vec<SeatId>, Refusal> {
    if !(1..=SEATS_NAMED_MAX).contains(&seats.len()) {
        return Err(Refusal::out_of_bounds("seats", format!("{} is not between 1 and {SEATS_NAMED_MAX}", seats.len())));
    }
    let mut seats = seats.to_vec();
    seats.sort_unstable();
    seats.dedup();
    Ok(seats)
}

impl Shard {
    pub(crate) fn block_seats(&mut self, args: &BlockSeats, events: &mut Events) -> Result<Outcome, Refusal> {
        self.block_untaken(args, true, events).map(|_| Outcome::Done)
    }

    pub(crate) fn block_free_seats(&mut self, args: &BlockSeats, events: &mut Events) -> Result<Outcome, Refusal> {
        let taken = self.block_untaken(args, false, events)?;
        Ok(Outcome::SeatsBlocked { taken })
    }

    /// Blocks the untaken seats and returns the taken ones. With `wants_all`, refuses if any seat is taken.
    fn block_untaken(
        &mut self,
        args: &BlockSeats,
        wants_all: bool,
        events: &mut Events,
    ) -> Result<Vec<SeatId>, Refusal> {
        let seats = distinct_seats(&args.seats)?;
        check_user_text(self.state.rules(), "reason", &args.reason, 1, 200)?;
        if let Some(channel) = &args.channel {
            check_text("channel", channel, 1, 100)?;
        }
        let showtime = self.showtime(args.showtime)?;
        if let Some(&seat) = seats.iter().find(|&&seat| !showtime.seats.contains(seat)) {
            return Err(Refusal::NoSuchSeat(seat));
        }
        let (seats, taken): (Vec<SeatId>, Vec<SeatId>) =
            seats.into_iter().partition(|&seat| showtime.seats.is_untaken(seat));
        if seats.is_empty() || wants_all && !taken.is_empty() {
            return Err(Refusal::SeatsUnavailable { seats: taken });
        }
        if showtime.blocks.len() >= BLOCKS_MAX {
            return Err(Refusal::AtCapacity { what: "blocks".into() });
        }

        self.showtime_mut(args.showtime).block(&seats, &args.reason, args.channel.as_deref());
        events.push(args.showtime, Event::SeatsBlocked { seats, reason: args.reason.clone() });
        Ok(taken)
    }
}
