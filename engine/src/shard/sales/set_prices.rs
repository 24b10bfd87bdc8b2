//! `SetPrices`: changes prices during a sale.

use crate::group_state::Events;
use crate::protocol::validation::{check_each_price, check_prices};
use crate::shard::Shard;
use crate::{EarlierPrices, Event, Money, Outcome, PRICE_CHANGES_MAX, Refusal, SalePhase, SetPrices};

impl Shard {
    pub(crate) fn set_prices(&mut self, args: &SetPrices, events: &mut Events) -> Result<Outcome, Refusal> {
        let phases = self.options_of(args.showtime).map_or(&[][..], |it| &it.phases);
        let prices = self.check_new_prices(args, phases)?;
        let showtime = &self.showtimes[&args.showtime];
        let before = showtime.prices().to_vec();
        if prices == before {
            return Ok(Outcome::Done);
        }

        let mut earlier = showtime.earlier_prices().to_vec();
        earlier.push(EarlierPrices { last_hold: self.counters.hold, prices: before });
        self.showtime_mut(args.showtime).set_prices(prices.clone(), earlier);
        events.push(args.showtime, Event::PricesChanged { prices });
        Ok(Outcome::Done)
    }

    /// All prices after the change, if there is room for it beside the changes of the upcoming `phases`.
    pub(super) fn check_new_prices(&self, args: &SetPrices, phases: &[SalePhase]) -> Result<Vec<Money>, Refusal> {
        check_each_price(&args.prices.iter().flatten().copied().collect::<Vec<_>>())?;
        let showtime = self.showtime(args.showtime)?;
        let before = showtime.prices();
        let nothing = showtime.zero_amount();
        let kept = before.iter().chain(std::iter::repeat(&nothing));
        let prices: Vec<Money> = args.prices.iter().zip(kept).map(|(new, old)| new.unwrap_or(*old)).collect();
        if prices.iter().any(|price| price.currency != nothing.currency) {
            return Err(Refusal::out_of_bounds("prices", format!("the showtime sells in {}", nothing.currency)));
        }
        check_prices(&showtime.seat_map, &prices)?;
        showtime.require_not_cancelled()?;
        let scheduled = super::phases::price_changes(phases);
        if prices != before && showtime.earlier_prices().len() + scheduled >= PRICE_CHANGES_MAX {
            return Err(Refusal::AtCapacity { what: "changes of prices".into() });
        }
        Ok(prices)
    }
}
