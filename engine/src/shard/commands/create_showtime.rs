//! `CreateShowtime`: puts a showtime on sale.

use super::block_seats::SEATS_NAMED_MAX;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::showtime::{Showtime, content_hash};
use crate::{CreateShowtime, Event, Money, Outcome, PRICE_MAX, Refusal, SEAT_BLOCKED, SeatId, SeatMap};

/// Refuses a price list that does not fit the seat map.
pub(crate) fn check_prices(seat_map: &SeatMap, prices: &[Money]) -> Result<(), Refusal> {
    let (count, wanted) = (prices.len(), seat_map.categories.len());
    if count != wanted {
        return Err(Refusal::out_of_bounds("prices", format!("{count} prices for {wanted} categories")));
    }
    check_each_price(prices)
}

/// Validates each price's currency and amount.
pub(crate) fn check_each_price(prices: &[Money]) -> Result<(), Refusal> {
    let refuse = |reason: String| Err(Refusal::out_of_bounds("prices", reason));
    for price in prices {
        if !price.currency.is_valid() || price.currency != prices[0].currency {
            return refuse("one ISO 4217 currency for all prices".into());
        }
        if !(0..=PRICE_MAX).contains(&price.amount) {
            return refuse(format!("{} is not between 0 and {PRICE_MAX}", price.amount));
        }
    }
    Ok(())
}

impl Shard {
    pub(crate) fn create_showtime(&mut self, ask: &CreateShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        if ask.showtime.group() != self.state.group {
            return Err(Refusal::out_of_bounds("showtimeId", format!("it belongs to {}", ask.showtime.group())));
        }
        let known = self.showtimes.get(&ask.showtime);
        if let Some(showtime) = known
            && *showtime.created_by() == content_hash(ask)
        {
            return Ok(Outcome::ShowtimeCreated { showtime: ask.showtime, commitment: showtime.commitment() });
        }
        ask.seat_map.check_by(self.state.rules()).map_err(|error| Refusal::out_of_bounds("plan", error.to_string()))?;
        check_prices(&ask.seat_map, &ask.prices)?;
        ask.sale.validate()?;
        if known.is_some() {
            return Err(Refusal::AlreadyExists);
        }
        if self.showtimes.len() >= self.state.bounds.group_showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }

        let rules = self.state.rules();
        let mut showtime = Showtime::new(ask, self.layouts.intern(&ask.seat_map, rules), &self.state.bounds);
        showtime.queue.set_rules(rules);
        let commitment = showtime.commitment();
        self.showtimes.insert(ask.showtime, showtime);
        for (at, due) in [
            (ask.sale.prequeue_at, Due::Prequeue(ask.showtime)),
            (ask.sale.opens_at, Due::Opening(ask.showtime)),
            (ask.sale.closes_at, Due::Closing(ask.showtime)),
        ] {
            self.deadlines.replace(None, at, due);
        }

        events.push(ask.showtime, Event::ShowtimeCreated { organisation: ask.organisation, commitment });
        self.block_plan_seats(ask, events);
        self.join_at_once(ask.showtime, events);
        Ok(Outcome::ShowtimeCreated { showtime: ask.showtime, commitment })
    }

    /// Blocks the seats that the seating plan marks as blocked, before any buyer can hold them.
    fn block_plan_seats(&mut self, ask: &CreateShowtime, events: &mut Events) {
        let seats = ask.seat_map.seats().zip(0..).filter(|(seat, _)| seat.flags & SEAT_BLOCKED != 0);
        let seats: Vec<SeatId> = seats.map(|(_, id)| SeatId(id)).collect();
        for seats in seats.chunks(SEATS_NAMED_MAX) {
            let reason = crate::PLAN_BLOCK_REASON.to_owned();
            self.showtime_mut(ask.showtime).block(seats, &reason, None);
            events.push(ask.showtime, Event::SeatsBlocked { seats: seats.to_vec(), reason });
        }
    }
}
