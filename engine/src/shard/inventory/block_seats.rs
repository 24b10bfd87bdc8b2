//! `BlockSeats`, `BlockFreeSeats`: blocks seats for everybody, or for everybody but one channel.

use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_user_text};
use crate::shard::Shard;
use crate::shard::seat_state::BLOCKS_MAX;
use crate::{BlockSeats, Event, Outcome, Refusal, SeatId};

/// The maximum number of seats that one command blocks or unblocks, because replies and events list them all.
pub(crate) const SEATS_NAMED_MAX: usize = 10_000;
const REVOKED_CHANNELS_MAX: usize = 500;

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

    /// Gateways sign a channel's codes together with its generation.
    pub(crate) fn revoke_channel_codes(
        &mut self,
        id: crate::ShowtimeId,
        channel: &str,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        check_text("channel", channel, 1, 100)?;
        let all = &mut self.attributes.get_or_default(id).options.code_generations;
        if all.len() >= REVOKED_CHANNELS_MAX && !all.contains_key(channel) {
            return Err(Refusal::out_of_bounds(
                "channel",
                format!("{REVOKED_CHANNELS_MAX} channels have revoked codes already"),
            ));
        }
        let generation = all.entry(channel.to_owned()).or_default();
        *generation = generation.saturating_add(1);
        events.push(id, Event::PricingChanged);
        Ok(())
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
        let (seats, taken): (Vec<SeatId>, Vec<SeatId>) = seats
            .into_iter()
            .filter(|&seat| !showtime.seats.is_removed(seat))
            .partition(|&seat| showtime.seats.is_untaken(seat));
        if seats.is_empty() && taken.is_empty() {
            return Ok(taken);
        }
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
