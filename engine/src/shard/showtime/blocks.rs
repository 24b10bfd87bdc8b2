//! Blocked seats, which are withheld from sale or reserved for a sales channel.
//!
//! Staff name the channel in their hold. Buyers need a code, in which the gateway ignores dashes, spaces, case and O
//! for 0. A hold keeps the channel through which it was made, so the gateway's pages replace an older
//! hold to add a code's seats.
//!
//! A buyer with a code needs admission from the queue, unless the open queue has no free public seat and would
//! therefore call nobody. A sale that never had public seats always requires admission.

use super::{Block, Showtime};
use crate::shard::seat_state::BlockId;
use crate::{SeatId, SeatState};
use std::collections::BTreeSet;

impl Showtime {
    /// Puts a new block on untaken seats. The caller has checked the limit on blocks.
    pub(crate) fn block(&mut self, seats: &[SeatId], reason: &str, channel: Option<&str>) {
        let free =
            (1..).find(|number| !self.blocks.contains_key(number)).expect("fewer blocks exist than block numbers");
        for &seat in seats {
            self.lift_block(seat);
            self.seats.set_block(seat, free);
        }
        let channel = channel.map(str::to_owned);
        self.blocks.insert(free, Block { reason: reason.to_owned(), channel, seats: seats.len() as u32 });
        self.blocks_dirty = true;
    }

    /// Lifts the block of a seat, if it has one.
    pub(crate) fn unblock(&mut self, seat: SeatId) {
        self.lift_block(seat);
        self.seats.lift_block(seat);
    }

    pub(crate) fn channels(&self) -> Vec<String> {
        let names: BTreeSet<&String> = self.blocks.values().filter_map(|block| block.channel.as_ref()).collect();
        names.into_iter().cloned().collect()
    }

    /// The free seats that are reserved for `channel`, sorted.
    pub(crate) fn reserved_for_channel(&self, channel: &str) -> Vec<SeatId> {
        let is_theirs = |block: &Block| block.channel.as_deref() == Some(channel);
        let theirs: BTreeSet<BlockId> =
            self.blocks.iter().filter(|(_, block)| is_theirs(block)).map(|(&number, _)| number).collect();
        if theirs.is_empty() {
            return Vec::new();
        }
        let seats = (0..self.seats.len() as u32).map(SeatId);
        let blocked = seats.filter(|&seat| self.seats.state(seat) == SeatState::Blocked);
        blocked.filter(|&seat| theirs.contains(&self.seats.block(seat))).collect()
    }

    /// Decrements the seat count of a seat's block, and removes the block once it is empty.
    pub(super) fn lift_block(&mut self, seat: SeatId) {
        let number = self.seats.block(seat);
        if let Some(block) = self.blocks.get_mut(&number) {
            block.seats -= 1;
            if block.seats == 0 {
                self.blocks.remove(&number);
            }
            self.blocks_dirty = true;
        }
    }
}
