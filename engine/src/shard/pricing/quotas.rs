//! The quotas and ends of ticket types. An order uses a quota while it is pending or paid.

use std::collections::BTreeMap;

use crate::shard::{Events, Shard};
use crate::{
    Event, OrderState, OrderView, PricingRefusal, Quote, Refusal, SetTicketTypes, ShowtimeId, TicketType, TicketTypeId,
    Timestamp, TypeLimits,
};

type Counts = BTreeMap<TicketTypeId, u32>;

fn count(types: impl Iterator<Item = TicketTypeId>) -> Counts {
    let mut counts = Counts::new();
    types.for_each(|it| *counts.entry(it).or_default() += 1);
    counts
}

impl Shard {
    /// A quota may be lower than the number sold, which stops the type's sale.
    pub(crate) fn set_limited_types(
        &mut self,
        id: ShowtimeId,
        version: u64,
        all: &[(TicketType, TypeLimits)],
        events: &mut Events,
    ) -> Result<(), Refusal> {
        let numbered = (1..=u8::MAX).map(TicketTypeId).zip(all.iter().map(|it| it.1));
        let limits: BTreeMap<_, _> = numbered.filter(|it| it.1 != TypeLimits::default()).collect();
        let before = self.options_of(id).map(|it| it.type_limits.clone()).unwrap_or_default();
        let actual = self.pricing.version_of(id);
        if limits != before && version != actual {
            return Err(Refusal::VersionMismatch { expected: version, actual });
        }
        let types = all.iter().map(|it| it.0.clone()).collect();
        self.set_ticket_types(&SetTicketTypes { showtime: id, version, types }, events)?;
        if limits == before {
            return Ok(());
        }
        self.pricing.types.get_mut([id.0]).expect("only stored types have limits").version = actual + 1;
        let counted =
            |all: &BTreeMap<_, TypeLimits>| Vec::from_iter(all.iter().filter_map(|(&id, it)| it.quota.and(Some(id))));
        if counted(&limits) != counted(&before) {
            self.pricing.changed_orders.extend(&self.showtimes[&id].orders);
        }
        self.attributes.get_or_default(id).options.type_limits = limits;
        events.push(id, Event::PricingChanged);
        Ok(())
    }

    /// Checks that a quote's types are still on sale. An exchange may keep the types that it has `returned`.
    pub(crate) fn check_type_limits(
        &self,
        id: ShowtimeId,
        quote: &Quote,
        returned: &[TicketTypeId],
    ) -> Result<(), PricingRefusal> {
        self.check_counts(id, count(quote.lines.iter().map(|it| it.ticket_type)), returned, self.state.now)
    }

    /// Whether an order that ended unpaid fits into the quotas again.
    pub(crate) fn fits_quotas_again(&self, order: &OrderView) -> bool {
        self.check_counts(order.showtime, self.tickets_with_quota(order), &[], order.placed_at).is_ok()
    }

    fn check_counts(
        &self,
        id: ShowtimeId,
        wanted: Counts,
        returned: &[TicketTypeId],
        at: Timestamp,
    ) -> Result<(), PricingRefusal> {
        for (ticket_type, wanted) in wanted {
            let Some(left) = self.options_of(id).and_then(|it| it.tickets_left(ticket_type, at)) else { continue };
            match left.saturating_add(returned.iter().filter(|it| **it == ticket_type).count() as u32) {
                0 => return Err(PricingRefusal::TypeNotAvailable(ticket_type)),
                max if wanted > max => return Err(PricingRefusal::TypeLimit { ticket_type, max }),
                _ => {}
            }
        }
        Ok(())
    }

    fn tickets_with_quota(&self, order: &OrderView) -> Counts {
        let limits = self.options_of(order.showtime).map(|it| &it.type_limits);
        let Some(limits) = limits.filter(|it| !it.is_empty() && self.has_line_prices(order.order)) else {
            return Counts::new();
        };
        let types = self.line_prices(order).into_iter().map(|it| it.1.ticket_type);
        count(types.filter(|it| limits.get(it).is_some_and(|it| it.quota.is_some())))
    }

    fn quota_share(&self, order: &OrderView) -> Counts {
        let is_live = matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
        if is_live { self.tickets_with_quota(order) } else { Counts::new() }
    }

    /// Recounts the orders that the current step has changed, so that no command has to maintain the counts itself.
    pub(crate) fn update_quotas(&mut self) {
        while let Some(counter) = self.pricing.changed_orders.pop() {
            let Some(order) = self.orders.get(counter) else { continue };
            let id = order.order;
            let showtime = order.showtime;
            let share = self.quota_share(order);
            if self.attributes_of(id).map_or(share.is_empty(), |it| it.quota_used == share) {
                continue;
            }
            let before = std::mem::replace(&mut self.attributes_mut(id).quota_used, share.clone());
            let used = &mut self.attributes.get_or_default(showtime).options.quota_used;
            before.into_iter().for_each(|(it, count)| *used.entry(it).or_default() -= count);
            share.into_iter().for_each(|(it, count)| *used.entry(it).or_default() += count);
            used.retain(|_, count| *count > 0);
        }
    }

    pub(super) fn audit_quotas(&self) -> Result<(), String> {
        for (id, it) in self.attributes.iter().filter(|it| !it.1.options.type_limits.is_empty()) {
            let mut used = Counts::new();
            let orders = self.showtimes.get(id).into_iter().flat_map(|it| &it.orders);
            for order in orders.filter_map(|&counter| self.orders.get(counter)) {
                self.quota_share(order).into_iter().for_each(|(it, count)| *used.entry(it).or_default() += count);
            }
            if used != it.options.quota_used {
                return Err(format!("the used quotas of {id} do not match its orders"));
            }
        }
        Ok(())
    }
}
