//! Counts seats by state.

use crate::SeatState;
use serde::{Deserialize, Serialize};

/// How many seats are in each state.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SeatTally {
    /// The number of available seats.
    pub available: u64,
    /// The number of held seats.
    pub held: u64,
    /// The number of sold seats.
    pub sold: u64,
    /// The number of blocked seats.
    pub blocked: u64,
}

impl SeatTally {
    pub(super) fn of<'a>(states: impl IntoIterator<Item = &'a SeatState>) -> Self {
        let mut tally = Self::default();
        for &state in states {
            tally.add(state);
        }
        tally
    }

    pub(super) fn add(&mut self, state: SeatState) {
        if let Some(count) = self.count_of(state) {
            *count += 1;
        }
    }

    pub(super) fn remove(&mut self, state: SeatState) {
        if let Some(count) = self.count_of(state) {
            *count -= 1;
        }
    }

    fn count_of(&mut self, state: SeatState) -> Option<&mut u64> {
        match state {
            SeatState::Available => Some(&mut self.available),
            SeatState::Held => Some(&mut self.held),
            SeatState::Sold => Some(&mut self.sold),
            SeatState::Blocked => Some(&mut self.blocked),
            SeatState::Unknown => None,
        }
    }
}
