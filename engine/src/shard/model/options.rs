//! Model of sale phases, the limits of ticket types, and entry windows. Quotas are recounted from the orders.

use super::Model;
use super::validation::{bounds, check_len, check_line};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

/// The options of one showtime.
#[derive(Debug, Clone, Default)]
pub(super) struct ModelOptions {
    pub(super) phases: Vec<SalePhase>,
    limits: Vec<(TicketTypeId, TypeLimits)>,
    tiers: Vec<(usize, bool)>,
    pub(super) inherited_quotas: Vec<InheritedQuota>,
    pub(super) windows: Vec<EntryWindow>,
    pub(super) ended_days: ModelEndedDays,
}

#[derive(Debug, Clone, Default)]
pub(super) struct ModelEndedDays {
    /// The days that had ended at this time are withheld. `None` until the rule applies to the showtime.
    pub(super) checked_at: Option<Timestamp>,
    pub(super) withheld: BTreeMap<AreaId, u32>,
}

pub(super) fn count_price_changes(phases: &[SalePhase]) -> usize {
    phases.iter().filter(|it| !it.prices.is_empty()).count()
}

fn patch(&SalePhase { seats_per_buyer_max, rate_per_minute, .. }: &SalePhase) -> SalePatch {
    let seats_per_hold_max = seats_per_buyer_max.map(|it| it.clamp(1, SEATS_PER_HOLD_MAX));
    SalePatch { seats_per_buyer_max, seats_per_hold_max, rate_per_minute, ..SalePatch::default() }
}

impl Model {
    pub(super) fn set_phases(&mut self, id: ShowtimeId, name: &str, phases: &[SalePhase]) -> Result<Outcome, Refusal> {
        let show = &self.shows[&id];
        if phases.len() > 10 {
            return Err(bounds("upcoming", "there are more than 10 phases"));
        }
        if !name.is_empty() {
            check_line("currentName", name, 60)?;
        }
        if phases.windows(2).any(|pair| pair[0].starts_at >= pair[1].starts_at) {
            return Err(bounds("startsAt", "each phase must begin after the one before"));
        }
        for phase in phases {
            check_line("name", &phase.name, 60)?;
            patch(phase).validate()?;
            if self.tour_of(id).is_some() && (phase.gate.is_some() || phase.rate_per_minute.is_some()) {
                return Err(bounds("upcoming", "the rounds set who may join, and the admission rate"));
            }
            if let Some(SaleAudience::Provider(name)) = phase.gate.as_ref().map(|it| &it.admits) {
                check_len("provider", name, 1, 40)?;
            }
            if phase.prices.keys().any(|it| usize::from(it.0) >= show.prices.len()) {
                return Err(bounds("prices", "the seat map has no such category"));
            }
            for &amount in phase.prices.values() {
                crate::protocol::validation::check_each_price(&[Money { amount, ..show.prices[0] }])?;
            }
        }
        self.require_not_cancelled(id)?;
        if show.earlier_prices.len() + count_price_changes(phases) > 100 {
            return Err(Refusal::AtCapacity { what: "changes of prices".into() });
        }
        self.show_mut(id).options.phases = phases.to_vec();
        self.show_mut(id).settings.phase_name = name.to_owned();
        self.emit_for(id, Event::PricingChanged);
        Ok(Outcome::Done)
    }

    pub(super) fn begin_phase(&mut self, showtime: ShowtimeId) {
        let phase = self.show_mut(showtime).options.phases.remove(0);
        if self.level >= 7 {
            self.remember_phase(showtime, &phase);
        }
        self.show_mut(showtime).settings.phase_name.clone_from(&phase.name);
        let mut prices = self.shows[&showtime].prices.clone();
        phase.prices.iter().for_each(|(category, &amount)| prices[usize::from(category.0)].amount = amount);
        if self.require_not_cancelled(showtime).is_ok() {
            let prices = prices.into_iter().map(Some).collect();
            self.execute(&ShardCommand::SetPrices(SetPrices { showtime, prices })).expect("the prices were validated");
        }
        self.update_sale(&UpdateSale { showtime, patch: patch(&phase) }).expect("the limits were validated");
        if let Some(gate) = phase.gate {
            self.identity.gates.entry(showtime).or_default().gate = gate;
        }
        self.emit_for(showtime, Event::PricingChanged);
    }

    pub(super) fn set_limited_types(
        &mut self,
        showtime: ShowtimeId,
        version: u64,
        all: &[(TicketType, TypeLimits)],
        tiers: Vec<(usize, bool)>,
    ) -> Result<Outcome, Refusal> {
        let (types, limits): (Vec<_>, Vec<_>) = all.iter().cloned().unzip();
        let limits =
            Vec::from_iter((1..=u8::MAX).map(TicketTypeId).zip(limits).filter(|it| it.1 != TypeLimits::default()));
        let before = self.pricing_options(showtime);
        let options = &self.shows[&showtime].options;
        let has_new_limits = limits != options.limits || tiers != options.tiers;
        if has_new_limits && version != before.version {
            return Err(Refusal::VersionMismatch { expected: version, actual: before.version });
        }
        self.execute(&ShardCommand::SetTicketTypes(SetTicketTypes { showtime, version, types: types.clone() }))?;
        if has_new_limits {
            if types == before.types {
                self.pricing.types.entry(showtime).or_default().push(types);
            }
            self.show_mut(showtime).options.limits = limits;
            self.show_mut(showtime).options.tiers = tiers;
            self.emit_for(showtime, Event::PricingChanged);
        }
        Ok(Outcome::Done)
    }

    pub(super) fn type_settings(&self, id: ShowtimeId) -> Vec<TypeSettings> {
        let settings = |(index, ticket_type)| TypeSettings {
            ticket_type,
            limits: self.limits_of(id, TicketTypeId(index as u8 + 1)),
            is_tier: self.shows[&id].options.tiers.iter().find(|it| it.0 == index).map(|it| it.1),
        };
        self.pricing_options(id).types.into_iter().enumerate().map(settings).collect()
    }

    /// The used quota of each type that has used any, or that has inherited one.
    pub(super) fn used_quotas(&self, id: ShowtimeId) -> BTreeMap<TicketTypeId, u32> {
        let options = &self.shows[&id].options;
        let used = |it| (it, self.quota_used(id, it, &mut BTreeSet::new()));
        let own = options.limits.iter().map(|it| used(it.0)).filter(|it| it.1 > 0);
        own.chain(options.inherited_quotas.iter().map(|it| used(it.ticket_type))).collect()
    }

    fn count_tickets(&self, order: &OrderView, ticket_type: TicketTypeId) -> u32 {
        self.lines(order).iter().filter(|it| it.ticket_type == ticket_type && it.state != LineState::Void).count()
            as u32
    }

    fn tickets_left(&self, id: ShowtimeId, (ticket_type, limits): (TicketTypeId, TypeLimits), at: Timestamp) -> u32 {
        if limits.until.is_some_and(|until| until <= at) {
            return 0;
        }
        match limits.quota {
            None => u32::MAX,
            Some(_) if self.jobs.replaced.contains(&id) => 0,
            Some(quota) => quota.saturating_sub(self.quota_used(id, ticket_type, &mut BTreeSet::new())),
        }
    }

    fn limits_of(&self, id: ShowtimeId, ticket_type: TicketTypeId) -> TypeLimits {
        self.shows[&id].options.limits.iter().find(|it| it.0 == ticket_type).map(|it| it.1).unwrap_or_default()
    }

    /// The cheapest tier for a place of a hold whose other places have these types, or else the full price.
    pub(super) fn current_tier(&self, hold: HoldId, line_id: LineId, others: &[TicketTypeId]) -> TicketTypeId {
        let id = self.holds[&hold].showtime;
        let show = &self.shows[&id];
        let category = usize::from(show.category_of(line_id).0);
        let mut best = (self.hold_prices[&hold][category].amount, TicketTypeId(0));
        for (index, it) in self.pricing_options(id).types.iter().enumerate().filter(|_| self.level >= 7) {
            let ticket_type = TicketTypeId(index as u8 + 1);
            let limits = self.limits_of(id, ticket_type);
            let choice = show.options.tiers.iter().find(|it| it.0 == index).map(|it| it.1);
            let is_tier = choice.unwrap_or(limits != TypeLimits::default() && it.condition.is_empty());
            let max = self.tickets_left(id, (ticket_type, limits), self.now).min(it.per_order_max.unwrap_or(u32::MAX));
            let has_room = (others.iter().filter(|it| **it == ticket_type).count() as u32) < max;
            let is_on_sale = is_tier && has_room && !it.is_retired && it.audience == TicketAudience::Anybody;
            if let Some(price) = it.prices[category].filter(|&price| is_on_sale && price < show.prices[category].amount)
            {
                best = best.min((price, ticket_type));
            }
        }
        best.1
    }

    /// Adds the types of the `old` lines to the selection of an exchange, where nothing is chosen and they are on sale.
    pub(super) fn keep_types(&self, hold: HoldId, selection: &mut TicketSelection, old: &[OrderLine]) {
        let id = self.holds[&hold].showtime;
        for (line_id, line) in self.holds[&hold].places.line_ids().into_iter().zip(old).filter(|_| self.level >= 7) {
            let wish = line.ticket_type;
            let category = usize::from(self.shows[&id].category_of(line_id).0);
            let has_price =
                self.ticket_type(id, wish).is_some_and(|it| !it.is_retired && it.prices[category].is_some());
            let left = self.tickets_left(id, (wish, self.limits_of(id, wish)), self.now) as usize;
            let max = left + old.iter().filter(|it| it.ticket_type == wish).count();
            let has_room = selection.types.iter().filter(|it| it.1 == wish).count() < max;
            if (wish.0 == 0 || has_price) && has_room && selection.types.iter().all(|it| it.0 != line_id) {
                selection.types.push((line_id, wish));
            }
        }
    }

    /// The tickets of a type in a sale and in those that it has replaced, except for those that were `counted`.
    fn quota_used(&self, id: ShowtimeId, ticket_type: TicketTypeId, counted: &mut BTreeSet<(u64, u8)>) -> u32 {
        let Some(show) = self.shows.get(&id) else { return 0 };
        if !counted.insert((id.0, ticket_type.0)) {
            return 0;
        }
        let mut used = 0;
        if show.options.limits.iter().any(|(of, limits)| *of == ticket_type && limits.quota.is_some()) {
            let own = self.orders.iter().filter(|it| it.showtime == id);
            let live = own.filter(|it| matches!(it.state, OrderState::PendingPayment | OrderState::Completed));
            used = live.map(|it| self.count_tickets(it, ticket_type)).sum();
        }
        for it in show.options.inherited_quotas.iter().filter(|it| it.ticket_type == ticket_type) {
            let is_here = it.former_sale.group() == id.group();
            used += if is_here { self.quota_used(it.former_sale, it.former_type, counted) } else { it.used };
        }
        used
    }

    /// `returned` are the lines that an exchange gives back.
    pub(super) fn check_quotas(
        &self,
        id: ShowtimeId,
        quote: &Quote,
        returned: &[OrderLine],
    ) -> Result<(), PricingRefusal> {
        for &limit @ (ticket_type, _) in &self.shows[&id].options.limits {
            let returned = returned.iter().filter(|it| it.ticket_type == ticket_type).count() as u32;
            let max = self.tickets_left(id, limit, self.now).saturating_add(returned);
            if quote.lines.iter().filter(|it| it.ticket_type == ticket_type).count() as u32 > max {
                return Err(if max == 0 {
                    PricingRefusal::TypeNotAvailable(ticket_type)
                } else {
                    PricingRefusal::TypeLimit { ticket_type, max }
                });
            }
        }
        Ok(())
    }

    /// Whether a late payment may revive the order.
    pub(super) fn fits_quotas(&self, order: &OrderView) -> bool {
        let mut quotas = self.shows[&order.showtime].options.limits.iter().filter(|it| it.1.quota.is_some());
        quotas.all(|&it| self.count_tickets(order, it.0) <= self.tickets_left(order.showtime, it, order.placed_at))
    }

    pub(super) fn set_entry_windows(&mut self, id: ShowtimeId, all: &[EntryWindow]) -> Result<Outcome, Refusal> {
        if all.len() > 31 {
            return Err(bounds("items", "there are more than 31 windows"));
        }
        if all.iter().any(|it| it.from >= it.until) || all.windows(2).any(|pair| pair[0].until > pair[1].from) {
            return Err(bounds("until", "each window must end after it begins, and before the next begins"));
        }
        let known = BTreeSet::from_iter((0..self.shows[&id].prices.len() as u16).map(CategoryId));
        if all.iter().any(|it| it.categories.is_empty() || !it.categories.is_subset(&known)) {
            return Err(bounds("categories", "expected at least one category of the seat map"));
        }
        self.show_mut(id).options.windows = all.to_vec();
        self.emit_for(id, Event::PricingChanged);
        self.check_entry_days(id);
        self.release_withheld_places(id);
        Ok(Outcome::Done)
    }

    /// Whether a place is valid at any time, or in a window that fits.
    pub(super) fn is_valid_in(&self, id: ShowtimeId, line_id: LineId, fits: impl Fn(&EntryWindow) -> bool) -> bool {
        let show = &self.shows[&id];
        let own =
            Vec::from_iter(show.options.windows.iter().filter(|it| it.categories.contains(&show.category_of(line_id))));
        own.is_empty() || own.into_iter().any(fits)
    }

    pub(super) fn end_of_visit(&self, id: ShowtimeId, entry: Timestamp) -> Option<Timestamp> {
        self.shows[&id].options.windows.iter().map(|it| it.until).filter(|until| *until > entry).min()
    }
}
