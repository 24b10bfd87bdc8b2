//! Estimates how far a queue's supply will reach, from what the people who were called have bought.

use super::Shard;
use super::showtime::Showtime;
use crate::{Chances, Method, QueueState, Supply};

/// Fewer purchases than this say too little about the next buyers.
const PURCHASES_MIN: u64 = 20;
/// "Likely" holds even if the next people buy this percentage of the highest rate that is possible so far.
const HIGH_RATE_PERCENT: u128 = 125;
/// "Very unlikely" holds even if the lowest rate that is possible so far is divided by this.
const LOW_RATE_DIVISOR: u128 = 3;

/// What has become of a queue's calls.
#[derive(Debug, Clone, Copy)]
struct Turns {
    called: u64,
    /// The turns that are running. They may buy nothing, or the limit.
    live: u64,
    /// A lower bound on the turns with a purchase.
    purchases: u64,
    /// A lower bound on the places that those turns bought. The supply may also count sales outside the queue.
    bought: u64,
    /// The most places that one person can buy. At least 1.
    limit: u64,
}

/// How far a supply reaches, in people from the front of the queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Reach {
    likely: u64,
    /// Everybody after these is very unlikely.
    possible: Option<u64>,
}

fn estimate_reach(supply: &Supply, turns: Turns) -> Reach {
    let left = u128::from(supply.callable() + supply.held);
    let left_at_best = left + u128::from(supply.promised);
    let called = u128::from(turns.called);
    let limit = u128::from(turns.limit);
    let people = |count: u128| u64::try_from(count).unwrap_or(u64::MAX);
    let mut served = left / limit;
    let mut possible = None;
    if turns.purchases >= PURCHASES_MIN && turns.bought > 0 {
        let sold_at_most = u128::from(supply.sold.max(turns.bought)) + u128::from(turns.live) * limit;
        served = served.max(left * called * 100 / (sold_at_most * HIGH_RATE_PERCENT));
        possible = Some(people((left_at_best * called * LOW_RATE_DIVISOR).div_ceil(u128::from(turns.bought))));
    } else if left_at_best == 0 && supply.sold > 0 {
        // A sell-out needs no estimate.
        possible = Some(0);
    }
    let likely = people(served).saturating_sub(turns.live);
    Reach { likely, possible: possible.map(|possible| possible.max(likely)) }
}

impl Shard {
    /// `None` before the positions are known, once the sale has closed, and for a room.
    pub(super) fn chances(&self, showtime: &Showtime) -> Option<Chances> {
        let queue = self.queue(self.queue_of(showtime.id));
        let is_room = queue.temporary.get().is_some() && !queue.id.is_rehearsal();
        let is_calling = matches!(self.state_of(showtime), QueueState::Open | QueueState::Paused);
        if is_room || !is_calling || !matches!(queue.sale().method, Method::Draw | Method::Fifo) {
            return None;
        }
        let supply = self.supply(queue);
        let reach = estimate_reach(&supply, self.turns_of(queue, &supply));
        Some(Chances {
            likely_until: queue.queue.position_of_nth_waiting(reach.likely),
            unlikely_from: reach.possible.map(|people| queue.queue.position_after_waiting(people)),
        })
    }

    fn turns_of(&self, queue: &Showtime, supply: &Supply) -> Turns {
        let head = &queue.queue.head;
        let limit_of = |sale: &Showtime| u64::from(sale.sale().seats_per_buyer_max);
        let (limit, bought) = match self.tour_of_round(queue.id) {
            Some(tour) => {
                let of_tour = self.ticket_limit(tour).map(u64::from);
                (of_tour.unwrap_or_else(|| self.dates_on_sale(tour).map(limit_of).sum()), supply.sold)
            }
            // Outside tours, the sold places include those of the box office, of channels and of the waitlist.
            None => {
                let per_turn = limit_of(queue).min(queue.sale().seats_per_hold_max.into());
                (limit_of(queue), supply.sold.min(head.report.done * per_turn))
            }
        };
        let limit = limit.max(1);
        // In a tour, a turn with a purchase is not done while its buyer may want another date.
        let purchases = head.report.done.max(bought / limit);
        Turns { called: head.report.called, live: head.active, purchases, bought, limit }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TURNS: Turns = Turns { called: 100, live: 10, purchases: 60, bought: 120, limit: 4 };

    fn supply(open: u64, held: u64, promised: u64) -> Supply {
        Supply { open, held, promised, sold: 120, ..Supply::default() }
    }

    #[test]
    fn reach_lies_between_the_highest_and_the_lowest_rate() {
        // The high rate is 1.25 × (120 + 10 × 4) ÷ 100 = 2, and the low rate is 120 ÷ 100 ÷ 3 = 0.4.
        assert_eq!(estimate_reach(&supply(180, 20, 0), TURNS), Reach { likely: 90, possible: Some(500) });
    }

    #[test]
    fn promised_seats_make_nobody_likely_but_keep_people_uncertain() {
        assert_eq!(estimate_reach(&supply(0, 0, 40), TURNS), Reach { likely: 0, possible: Some(100) });
    }

    #[test]
    fn high_rate_is_at_most_the_limit() {
        let turns = Turns { called: 40, purchases: 30, ..TURNS };
        assert_eq!(estimate_reach(&supply(200, 0, 0), turns).likely, 40);
    }

    #[test]
    fn before_twenty_purchases_only_a_sell_out_is_very_unlikely() {
        let turns = Turns { purchases: 19, ..TURNS };
        assert_eq!(estimate_reach(&supply(180, 20, 0), turns), Reach { likely: 40, possible: None });
        assert_eq!(estimate_reach(&supply(0, 0, 0), turns), Reach { likely: 0, possible: Some(0) });
        let nothing = Turns { called: 0, live: 0, purchases: 0, bought: 0, limit: 4 };
        assert_eq!(estimate_reach(&Supply::default(), nothing), Reach { likely: 0, possible: None });
    }
}
