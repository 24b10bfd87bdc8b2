//! Supply: how many seats a queue may still sell, and the caps of rounds. `docs/engine/tours.md` has the rules.

use crate::Refusal;
use serde::{Deserialize, Serialize};

/// The highest number of tickets in a round's cap.
pub const CAP_TICKETS_MAX: u32 = 100_000_000;

/// What a queue has left to sell. Seats and standing places count alike, and no place counts twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Supply {
    /// The places that any buyer of this queue may take now.
    pub open: u64,
    /// The places that would be open if all baskets and unpaid orders were released.
    pub held: u64,
    /// The places that would be open if the winners of earlier ballots did not need them.
    pub promised: u64,
    /// The free wheelchair spaces and companion seats that are not on general sale yet.
    pub reserved: u64,
    /// The free places of a sale that has never had any without a channel code. Its queue calls buyers for them.
    pub for_codes: u64,
    /// The places that this queue has sold. A round counts neither the box office nor cancelled dates.
    pub sold: u64,
    /// The places that the tour's invited winners may still buy, but would not find. Only staff can cause this.
    pub shortfall: u64,
    /// Why nothing is open. `None` if something is.
    pub shortage: Option<Shortage>,
}

/// Why a queue has no open places. If several reasons apply, the first counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Shortage {
    /// The tour has no date on sale.
    NoDates,
    /// The free places are kept for the winners of an earlier ballot, and open if an invitation goes unused.
    Promised,
    /// The remaining places are in baskets or unpaid orders, and may come back.
    InBaskets,
    /// The round has sold as many places as its cap allows.
    CapReached,
    /// Only reserved wheelchair spaces and companion seats are unsold.
    OnlyAccessible,
    /// Everything is sold or blocked.
    SoldOut,
}

impl Supply {
    /// Whether only a refund, or a change by staff, can give most buyers a place in this or any later round.
    pub const fn is_sold_out(&self) -> bool {
        matches!(self.shortage, Some(Shortage::OnlyAccessible | Shortage::SoldOut))
    }

    /// The number of places for which the queue calls buyers.
    pub const fn callable(&self) -> u64 {
        self.open + self.for_codes
    }
}

impl Default for Supply {
    /// The supply of a sale without places.
    fn default() -> Self {
        let shortage = Some(Shortage::SoldOut);
        Self { open: 0, held: 0, promised: 0, reserved: 0, for_codes: 0, sold: 0, shortfall: 0, shortage }
    }
}

/// The most that a round's buyers may hold and buy together. Refunds make room again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RoundCap {
    /// This many places on all dates together, 1 to [`CAP_TICKETS_MAX`].
    Tickets(u32),
    /// This percentage of each date's unblocked places, rounded down, 1 to 100.
    Percent(u8),
}

impl RoundCap {
    /// Checks the cap against its bounds.
    pub fn validate(&self) -> Result<(), Refusal> {
        let (field, value, max) = match *self {
            Self::Tickets(tickets) => ("cap.tickets", tickets, CAP_TICKETS_MAX),
            Self::Percent(percent) => ("cap.percent", u32::from(percent), 100),
        };
        if !(1..=max).contains(&value) {
            return Err(Refusal::out_of_bounds(field, format!("{value} is not between 1 and {max}")));
        }
        Ok(())
    }
}
