//! The limits per buyer and per email address. A tour stores no totals: it adds up the counts of its dates.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Refusal, Rules, SEATS_PER_HOLD_MAX, SalePatch, ShowtimeId, TourId, TourLimit, UpdateSale, UserId};
use std::collections::BTreeMap;

impl Shard {
    fn limit_of(&self, id: ShowtimeId) -> Option<(TourId, TourLimit)> {
        let tour = id.tour()?;
        Some((tour, self.tours.all.get(&tour)?.limit))
    }

    /// The most places that one buyer may have on all dates together.
    pub(in crate::shard) fn ticket_limit(&self, tour: TourId) -> Option<u32> {
        self.tours.all[&tour].limit.seats_max
    }

    /// A cancelled date stops counting at once, although its refunds take a while.
    pub(in crate::shard) fn counts_in_tour(&self, date: &Showtime) -> bool {
        !date.is_cancelled() || !self.state.rules().releases_cancelled_baskets
    }

    /// The tour of a round or a date, if its dates follow its limit and share the uses of promo codes. An older tour keeps
    /// the limits and counts with which it began to sell.
    pub(in crate::shard) fn tour_with_shared_limits(&self, id: ShowtimeId) -> Option<TourId> {
        let tour = self.tour_of(id)?;
        Rules::at(self.showtimes.get(&tour.first_round())?.created_at_level()).shares_tour_limits.then_some(tour)
    }

    /// Gives the tour's raised limit to each date, except to one for which staff have chosen a lower limit than `before`.
    /// A lowered limit binds all dates by itself.
    pub(super) fn follow_tour_limit(&mut self, tour: TourId, before: TourLimit, events: &mut Events) {
        let Some((before, after)) = before.seats_max.zip(self.tours.all[&tour].limit.seats_max) else { return };
        if after <= before || self.tour_with_shared_limits(tour.first_round()).is_none() {
            return;
        }
        let following = self.live_dates(tour).filter(|date| (before..after).contains(&date.sale().seats_per_buyer_max));
        for (showtime, per_hold) in Vec::from_iter(following.map(|date| (date.id, date.sale().seats_per_hold_max))) {
            let mut patch = SalePatch { seats_per_buyer_max: Some(after), ..SalePatch::default() };
            // If one hold could have all of a buyer's seats, it still can.
            if per_hold >= before {
                patch.seats_per_hold_max = Some(per_hold.max(after.min(SEATS_PER_HOLD_MAX)));
            }
            // Both values are within their bounds, and can change at any time.
            let _ = self.update_sale(&UpdateSale { showtime, patch }, events);
        }
    }

    /// A tour's dates and the other sales that they have replaced, each once.
    pub(in crate::shard) fn sales_of_tour(&self, tour: TourId) -> impl Iterator<Item = &Showtime> {
        self.showtimes.range(tour.date_ids()).chain(self.former_sales_outside(tour))
    }

    /// The number of places that a buyer holds or has bought on all dates, across all of their ids.
    pub(super) fn taken_in_tour(&self, tour: TourId, user: UserId) -> u32 {
        let dates = self.showtimes.range(tour.date_ids()).chain(self.former_sales_outside(tour));
        let dates = dates.filter(|date| self.counts_in_tour(date));
        dates.map(|date| self.taken_towards_limit(tour.first_round(), date, user)).fold(0, u32::saturating_add)
    }

    /// The sales that a tour's dates have replaced, each once. A replaced date is still one of the dates.
    fn former_sales_outside(&self, tour: TourId) -> impl Iterator<Item = &Showtime> {
        let all = self.former_sales_in(tour.date_ids()).filter(|sale| sale.id.tour() != Some(tour));
        all.map(|sale| (sale.id, sale)).collect::<BTreeMap<_, _>>().into_values()
    }

    /// The number of a buyer's places in the sales that a showtime has replaced.
    pub(super) fn taken_in_former_sales(&self, id: ShowtimeId, user: UserId) -> u32 {
        self.former_sales(id).map(|sale| self.taken_towards_limit(id, sale, user)).fold(0, u32::saturating_add)
    }

    /// Refuses `more` places in exchange for `returned` ones, if they exceed the limit of the showtime or of its tour.
    pub(in crate::shard) fn check_buyer_limit(
        &self,
        showtime: &Showtime,
        user: UserId,
        more: u32,
        returned: u32,
    ) -> Result<(), Refusal> {
        self.check_tour_limit(showtime.id, user, more, returned)?;
        let max = showtime.sale().seats_per_buyer_max;
        let own = self.taken_towards_limit(showtime.id, showtime, user);
        check_places(own.saturating_add(self.taken_in_former_sales(showtime.id, user)), more, returned, max)
    }

    pub(in crate::shard) fn check_tour_limit(
        &self,
        id: ShowtimeId,
        user: UserId,
        more: u32,
        returned: u32,
    ) -> Result<(), Refusal> {
        let Some((tour, TourLimit { seats_max: Some(max), .. })) = self.limit_of(id) else { return Ok(()) };
        check_places(self.taken_in_tour(tour, user), more, returned, max)
    }

    /// Refuses more places for an address than a date's tour allows.
    pub(in crate::shard) fn check_tour_address_limit(
        &self,
        date: &Showtime,
        email: &str,
        more: u32,
    ) -> Result<(), Refusal> {
        let Some((tour, TourLimit { seats_max: Some(max), counts_addresses: true })) = self.limit_of(date.id) else {
            return Ok(());
        };
        let address = date.address_key(email, self.state.rules());
        let dates = self.showtimes.range(tour.date_ids()).filter(|date| self.counts_in_tour(date));
        let counts = dates.filter_map(|date| date.addresses.get(&address));
        let former_sales = self.former_sales_outside(tour).filter(|sale| self.counts_in_tour(sale));
        let earlier = self.taken_by_address(former_sales, email);
        let taken = counts.copied().fold(earlier, u32::saturating_add);
        if taken.saturating_add(more) > max { Err(Refusal::AddressLimit { max, taken }) } else { Ok(()) }
    }
}

fn check_places(taken: u32, more: u32, returned: u32, max: u32) -> Result<(), Refusal> {
    if (taken - returned).saturating_add(more) > max { Err(Refusal::BuyerLimit { max, taken }) } else { Ok(()) }
}
