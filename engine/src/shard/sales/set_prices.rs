//! `SetPrices`: changes prices during a sale.

use crate::group_state::Events;
use crate::protocol::validation::{check_each_price, check_prices};
use crate::shard::Shard;
use crate::{EarlierPrices, Event, Money, Outcome, PRICE_CHANGES_MAX, Refusal, SetPrices};

impl Shard {
    pub(crate) fn set_prices(&mut self, args: &SetPrices, events: &mut Events) -> Result<Outcome, Refusal> {
        check_each_price(&args.prices.iter().flatten().copied().collect::<Vec<_>>())?;
        let showtime = self.showtime(args.showtime)?;
        let before = showtime.prices().to_vec();
        let nothing = showtime.zero_amount();
        let kept = before.iter().chain(std::iter::repeat(&nothing));
        let prices: Vec<Money> = args.prices.iter().zip(kept).map(|(new, old)| new.unwrap_or(*old)).collect();
        if prices.iter().any(|price| price.currency != nothing.currency) {
            return Err(Refusal::out_of_bounds("prices", format!("the showtime sells in {}", nothing.currency)));
        }
        check_prices(&showtime.seat_map, &prices)?;
        showtime.require_not_cancelled()?;
        if prices == before {
            return Ok(Outcome::Done);
        }
        let mut earlier = showtime.earlier_prices().to_vec();
        let scheduled = self.options_of(args.showtime).map_or(0, |it| super::phases::price_changes(&it.phases));
        if earlier.len() + scheduled >= PRICE_CHANGES_MAX {
            return Err(Refusal::AtCapacity { what: "changes of prices".into() });
        }

        earlier.push(EarlierPrices { last_hold: self.counters.hold, prices: before });
        self.showtime_mut(args.showtime).set_prices(prices.clone(), earlier);
        events.push(args.showtime, Event::PricesChanged { prices });
        Ok(Outcome::Done)
    }
}
