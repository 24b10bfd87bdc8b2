//! The ticket types of the places for which nobody has chosen one.

use super::PricedFor;
use crate::shard::Shard;
use crate::shard::holds::Hold;
use crate::{HoldId, LineId, PriceList, Quote, TicketSelection, TicketTypeId, TypeSettings};
use std::collections::BTreeMap;

impl Shard {
    /// The `chosen` types, and the current tier of each other place. A place that is missing has the full price.
    pub(super) fn add_tiers(
        &self,
        id: HoldId,
        hold: &Hold,
        chosen: &[(LineId, TicketTypeId)],
    ) -> BTreeMap<LineId, TicketTypeId> {
        let mut all = BTreeMap::from_iter(chosen.iter().copied());
        if !self.may_have_tiers(hold) {
            return all;
        }
        let showtime = &self.showtimes[&hold.showtime];
        let options = self.selling_options(hold.showtime);
        let types =
            TypeSettings::list(self.pricing.types_of(hold.showtime), &options, &self.tier_choices_of(hold.showtime));
        let list = PriceList::new(&showtime.category_counts(), &types, &options, self.state.now);
        let places = hold.places.line_ids().into_iter().map(|line_id| (line_id, showtime.category_of(line_id)));
        let prices = list.price_places(places, showtime.prices_of(id), chosen);
        all.extend(prices.into_iter().map(|(line_id, price)| (line_id, price.ticket_type)));
        all
    }

    /// The quote for an order without any choices, unless that has only full prices.
    pub(in crate::shard) fn quote_at_tiers(&self, id: HoldId, hold: &Hold) -> Option<Quote> {
        if !self.may_have_tiers(hold) {
            return None;
        }
        // A tier is offered only within its limits, so nothing can refuse this selection.
        let quote = self.quote(id, hold, &TicketSelection::default(), PricedFor::Buyer).ok()?;
        quote.lines.iter().any(|line| line.ticket_type != TicketTypeId::FULL_PRICE).then_some(quote)
    }

    /// The `chosen` types of an exchange. Each other place keeps the type of the ticket that it replaces, if that type
    /// is still offered for it. The tickets are paired in the order of their lines.
    pub(in crate::shard) fn keep_replaced_types(
        &self,
        hold: &Hold,
        chosen: &[(LineId, TicketTypeId)],
        replaced: &[TicketTypeId],
    ) -> Vec<(LineId, TicketTypeId)> {
        let mut all = chosen.to_vec();
        if !self.may_have_tiers(hold) {
            return all;
        }
        let showtime = &self.showtimes[&hold.showtime];
        let options = self.selling_options(hold.showtime);
        for (line_id, &former) in hold.places.line_ids().into_iter().zip(replaced) {
            let category = usize::from(showtime.category_of(line_id).0);
            let found = former.find_in(self.pricing.types_of(hold.showtime));
            let is_offered = former == TicketTypeId::FULL_PRICE
                || found.is_some_and(|it| !it.is_retired && it.prices[category].is_some());
            let taken = all.iter().filter(|(_, it)| *it == former).count();
            let returned = replaced.iter().filter(|it| **it == former).count();
            let has_room =
                options.tickets_left(former, self.state.now).is_none_or(|left| taken < left as usize + returned);
            if is_offered && has_room && chosen.iter().all(|(other, _)| *other != line_id) {
                all.push((line_id, former));
            }
        }
        all
    }

    fn may_have_tiers(&self, hold: &Hold) -> bool {
        !self.pricing.types_of(hold.showtime).is_empty() && self.state.rules().applies_tiers
    }
}
