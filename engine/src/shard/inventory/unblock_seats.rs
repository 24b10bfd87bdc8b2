//! `UnblockSeats`: unblocks seats.

use super::block_seats::distinct_seats;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{Event, Outcome, Places, Refusal, SeatState, UnblockSeats};

impl Shard {
    pub(crate) fn unblock_seats(&mut self, args: &UnblockSeats, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut seats = distinct_seats(&args.seats)?;
        let showtime = self.showtime(args.showtime)?;
        if let Some(&seat) = seats.iter().find(|&&seat| !showtime.seats.contains(seat)) {
            return Err(Refusal::NoSuchSeat(seat));
        }
        seats.retain(|&seat| showtime.seats.block(seat) != 0 && !showtime.seats.is_removed(seat));
        let done = match self.state.rules().tells_unblocked {
            true => Outcome::SeatsUnblocked { blocks: showtime.blocks_of(&seats) },
            false => Outcome::Done,
        };
        if seats.is_empty() {
            return Ok(done);
        }

        let showtime = self.showtime_mut(args.showtime);
        seats.iter().for_each(|&seat| showtime.unblock(seat));
        // The other seats are held. They are not free yet, but will not be blocked again on release.
        seats.retain(|&seat| showtime.seats.state(seat) == SeatState::Available);
        if seats.is_empty() {
            return Ok(done);
        }
        self.freed.insert(args.showtime);
        let places = Places { seats: seats.into(), areas: Vec::new() };
        events.push(args.showtime, Event::SeatsReleased { places, reason: "unblocked".into() });
        Ok(done)
    }
}
