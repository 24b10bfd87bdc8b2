//! The quotas and ends of ticket types. An order uses a quota while it is pending or paid.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use crate::shard::{Events, Shard};
use crate::{
    Event, InheritedQuota, OrderState, OrderView, PricingRefusal, Quote, Refusal, SetTicketTypes, ShowtimeId,
    ShowtimeOptions, TicketTypeId, TierChoices, Timestamp, TypeLimits, TypeSettings,
};

const INHERITED_MAX: usize = 1_000;

type Counts = BTreeMap<TicketTypeId, u32>;

fn count(types: impl Iterator<Item = TicketTypeId>) -> Counts {
    let mut counts = Counts::new();
    types.for_each(|it| *counts.entry(it).or_default() += 1);
    counts
}

impl Shard {
    /// A quota may be lower than the number sold, which stops the type's sale.
    pub(crate) fn set_type_settings(
        &mut self,
        id: ShowtimeId,
        version: u64,
        all: &[TypeSettings],
        events: &mut Events,
    ) -> Result<(), Refusal> {
        let numbered = (1..=u8::MAX).map(TicketTypeId).zip(all);
        let limited = numbered.clone().filter(|(_, it)| it.limits != TypeLimits::default());
        let limits: BTreeMap<_, _> = limited.map(|(id, it)| (id, it.limits)).collect();
        let tiers: TierChoices = numbered.filter_map(|(id, it)| Some((id, it.is_tier?))).collect();
        let before = self.options_of(id).map(|it| it.type_limits.clone()).unwrap_or_default();
        let former_tiers = self.attributes.get(&id).map(|it| it.tier_choices.clone()).unwrap_or_default();
        let is_changed = limits != before || tiers != former_tiers;
        let actual = self.pricing.version_of(id);
        if is_changed && version != actual {
            return Err(Refusal::VersionMismatch { expected: version, actual });
        }
        let types = all.iter().map(|it| it.ticket_type.clone()).collect();
        self.set_ticket_types(&SetTicketTypes { showtime: id, version, types }, events)?;
        if !is_changed {
            return Ok(());
        }
        self.pricing.types.get_mut([id.0]).expect("only stored types have limits").version = actual + 1;
        let counted =
            |all: &BTreeMap<_, TypeLimits>| Vec::from_iter(all.iter().filter_map(|(&id, it)| it.quota.and(Some(id))));
        if counted(&limits) != counted(&before) {
            self.pricing.changed_orders.extend(&self.showtimes[&id].orders);
        }
        let attributes = self.attributes.get_or_default(id);
        attributes.options.type_limits = limits;
        attributes.tier_choices = tiers;
        events.push(id, Event::PricingChanged);
        Ok(())
    }

    pub(crate) fn inherit_quotas(
        &mut self,
        id: ShowtimeId,
        all: &[InheritedQuota],
        events: &mut Events,
    ) -> Result<(), Refusal> {
        if all.len() > INHERITED_MAX {
            return Err(Refusal::out_of_bounds("replaces", format!("they have more than {INHERITED_MAX} quotas")));
        }
        self.attributes.get_or_default(id).inherited_quotas = all.to_vec();
        events.push(id, Event::PricingChanged);
        Ok(())
    }

    /// The tickets that use a type's quota, in this sale and in all that it has replaced.
    fn shared_quota_used(&self, id: ShowtimeId, ticket_type: TicketTypeId) -> u32 {
        let mut used = 0_u32;
        let mut seen = BTreeSet::new();
        let mut pending = vec![(id, ticket_type)];
        while let Some((sale, ticket_type)) = pending.pop() {
            let Some(attributes) = self.attributes.get(&sale) else { continue };
            if !seen.insert((sale, ticket_type)) {
                continue;
            }
            used = used.saturating_add(attributes.options.quota_used.get(&ticket_type).copied().unwrap_or(0));
            for it in attributes.inherited_quotas.iter().filter(|it| it.ticket_type == ticket_type) {
                if it.former_sale.group() == self.state.group {
                    pending.push((it.former_sale, it.former_type));
                } else {
                    used = used.saturating_add(it.used);
                }
            }
        }
        used
    }

    /// A showtime's options, with the quotas that replaced sales use.
    pub(crate) fn shared_options(&self, id: ShowtimeId) -> Cow<'_, ShowtimeOptions> {
        let Some(attributes) = self.attributes.get(&id) else { return Cow::default() };
        let mut options = Cow::Borrowed(&attributes.options);
        for ticket_type in BTreeSet::from_iter(attributes.inherited_quotas.iter().map(|it| it.ticket_type)) {
            options.to_mut().quota_used.insert(ticket_type, self.shared_quota_used(id, ticket_type));
        }
        options
    }

    /// The options that decide what can be ordered. The rest of a replaced sale's quotas belongs to its replacement.
    pub(crate) fn selling_options(&self, id: ShowtimeId) -> Cow<'_, ShowtimeOptions> {
        let mut options = self.shared_options(id);
        if self.state.rules().keeps_replacements_together && self.is_replaced(id) {
            for limits in options.to_mut().type_limits.values_mut() {
                limits.quota = limits.quota.and(Some(0));
            }
        }
        options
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
        let options = self.selling_options(id);
        for (ticket_type, wanted) in wanted {
            let Some(left) = options.tickets_left(ticket_type, at) else { continue };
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
