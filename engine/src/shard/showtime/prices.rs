//! Pricing. A hold keeps the prices that applied when it was created. Holds are numbered in creation order, so a
//! showtime only stores each earlier price list with the number of the last hold that used it.

use super::Showtime;
use crate::protocol::validation::check_prices;
use crate::{CategoryId, EarlierPrices, HoldId, LineId, Money, Places, SeatId, Shortage, ShowtimeTerms, Supply};

impl Showtime {
    pub(crate) fn earlier_prices(&self) -> &[EarlierPrices] {
        self.earlier_prices.as_ref().map_or(&[], Vec::as_slice)
    }

    /// The prices of a hold, and of its order.
    pub(crate) fn prices_of(&self, hold: HoldId) -> &[Money] {
        EarlierPrices::of(self.earlier_prices(), hold).unwrap_or(self.prices())
    }

    /// Yields a category and quantity for each seat and each standing area.
    pub(crate) fn categories_of(&self, places: &Places) -> impl Iterator<Item = (CategoryId, u32)> {
        let seats = places.seats.iter().map(|&seat| (CategoryId(self.seats.category(seat) as u16), 1));
        seats
            .chain(places.areas.iter().map(|&(area, count)| (self.seat_map.areas[usize::from(area.0)].category, count)))
    }

    /// The category of a line, which must exist.
    pub(crate) fn category_of(&self, line_id: LineId) -> CategoryId {
        match line_id.as_standing() {
            Some((area, _)) => self.seat_map.areas[usize::from(area.0)].category,
            None => CategoryId(self.seats.category(SeatId(line_id.0)) as u16),
        }
    }

    /// The total price of `places` in a hold. Corrupt rows may list any number of places, so the sum saturates and the
    /// check of the total detects the corruption.
    pub(crate) fn price_of(&self, hold: HoldId, places: &Places) -> Money {
        let prices = self.prices_of(hold);
        let mut total = self.zero_amount();
        for (category, count) in self.categories_of(places) {
            let price = prices[usize::from(category.0)].amount;
            total.amount = total.amount.saturating_add(price.saturating_mul(i64::from(count)));
        }
        total
    }

    pub(in crate::shard) fn terms(&self, supply: &Supply) -> ShowtimeTerms {
        ShowtimeTerms {
            prices: self.prices().to_vec(),
            earlier: self.earlier_prices().to_vec(),
            cancellation: self.cancellation.as_ref().map(|called_off| called_off.cancellation.clone()),
            // Held seats that are released go to the waitlist.
            is_sold_out: supply.is_sold_out() || self.sale().waitlist && supply.shortage == Some(Shortage::InBaskets),
            lets_codes_pass: self.channel_codes_bypass_queue(supply),
            transfer: self.transfer.get(),
            updated_at: self.updated_at,
        }
    }

    /// Checks earlier prices that were loaded.
    pub(in crate::shard) fn check_earlier_prices(&self) -> Result<(), String> {
        let earlier = self.earlier_prices();
        let fits = |list: &EarlierPrices| check_prices(&self.seat_map, &list.prices).is_ok();
        if earlier.iter().all(fits) && earlier.is_sorted_by_key(|list| list.last_hold) {
            return Ok(());
        }
        Err("the earlier prices do not match the seat map, or are out of order".into())
    }
}
