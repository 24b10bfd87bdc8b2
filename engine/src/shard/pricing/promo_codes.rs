//! `PutPromoCode`, and the count of each code's uses.
//!
//! Each showtime stores its own codes and their uses. In a tour that shares its limits, a code's maximum applies to the sum
//! of the uses of that code on all dates.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::{
    Event, OrderId, OrderView, Outcome, PRICE_MAX, PROMO_CODE_LEN_MAX, PROMO_CODES_MAX, PricingRefusal, PromoCode,
    PromoCodeView, PromoEffect, PromoLimits, PromoSettings, PutPromoCode, Refusal, ShowtimeId, TourId, fingerprint,
    fold_code, normalise_promo_code,
};
use std::collections::{BTreeMap, BTreeSet};

fn key_of(showtime: ShowtimeId, code: &str) -> [u64; 2] {
    [showtime.0, fingerprint(&[code.as_bytes()]) as u64]
}

fn check_promo_code(promo: &PromoCode) -> Result<(), Refusal> {
    let is_allowed = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'-';
    if !(3..=PROMO_CODE_LEN_MAX).contains(&promo.code.len()) || !promo.code.bytes().all(is_allowed) {
        let reason = format!("expected 3 to {PROMO_CODE_LEN_MAX} letters from A to Z, digits or dashes");
        return Err(Refusal::out_of_bounds("code", reason));
    }
    match promo.effect {
        PromoEffect::Percent(percent) if !(1..=100).contains(&percent) => {
            Err(Refusal::out_of_bounds("percent", format!("{percent} is not between 1 and 100")))
        }
        PromoEffect::Amount(amount) if !(1..=PRICE_MAX).contains(&amount) => {
            Err(Refusal::out_of_bounds("amount", format!("{amount} is not between 1 and {PRICE_MAX}")))
        }
        _ if promo.uses_max == Some(0) => Err(Refusal::out_of_bounds("maxUses", "it is 0")),
        _ => Ok(()),
    }
}

impl Shard {
    pub(crate) fn put_promo_code(&mut self, args: &PutPromoCode, events: &mut Events) -> Result<Outcome, Refusal> {
        let PutPromoCode { showtime: id, ref promo } = *args;
        check_promo_code(promo)?;
        self.seated_showtime(id)?;
        if matches!(promo.effect, PromoEffect::Unlock(it) if it.find_in(self.pricing.types_of(id)).is_none()) {
            return Err(Refusal::out_of_bounds("ticketType", "the showtime has no such ticket type"));
        }
        let key = key_of(id, &promo.code);
        let known = self.pricing.promo_codes.get(&key);
        let uses = known.map_or(0, |known| known.uses);
        if promo.uses_max.is_some_and(|max| max < uses) {
            return Err(Refusal::out_of_bounds("maxUses", format!("the code has been used {uses} times")));
        }
        match known {
            Some(known) if known.promo == *promo => return Ok(Outcome::Done),
            // Two codes have the same hash.
            Some(known) if known.promo.code != promo.code => return Err(Refusal::AlreadyExists),
            None if self.pricing.promo_codes.with_prefix(&[id.0]).count() >= PROMO_CODES_MAX => {
                return Err(Refusal::AtCapacity { what: "promo codes".into() });
            }
            _ => {}
        }

        if let Some(until) = promo.until.filter(|until| *until <= self.state.now)
            && self.state.rules().keeps_ended_promo_codes
            && known.is_some_and(|it| self.is_running(&it.promo) || self.was_ended_by_staff(id, &it.promo))
        {
            self.attributes.get_or_default(id).ended_promo_codes.insert(promo.code.clone(), until);
        }
        self.pricing.promo_codes.insert(key, PromoCodeView { promo: promo.clone(), uses });
        events.push(id, Event::PricingChanged);
        Ok(Outcome::Done)
    }

    pub(crate) fn put_limited_promo_code(
        &mut self,
        id: ShowtimeId,
        promo: &PromoCode,
        limits: &PromoLimits,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        if limits.tickets_max == Some(0) {
            return Err(Refusal::out_of_bounds("maxTickets", "it is 0"));
        }
        if limits.excluded_types.last().is_some_and(|it| usize::from(it.0) > self.pricing.types_of(id).len()) {
            return Err(Refusal::out_of_bounds("excludedTicketTypes", "the showtime has no such ticket type"));
        }
        self.put_promo_code(&PutPromoCode { showtime: id, promo: promo.clone() }, events)?;

        let all = &mut self.attributes.get_or_default(id).promo_limits;
        all.remove(&promo.code);
        all.extend((*limits != PromoLimits::default()).then(|| (promo.code.clone(), limits.clone())));
        Ok(())
    }

    pub(crate) fn promo_limits(&self, id: ShowtimeId, code: &str) -> PromoLimits {
        self.attributes.get(&id).and_then(|it| it.promo_limits.get(code).cloned()).unwrap_or_default()
    }

    /// What an order's promo code does today.
    pub(crate) fn current_promo_effect(&self, order: &OrderView) -> Option<PromoEffect> {
        Some(self.pricing.promo_codes.get(&key_of(order.showtime, &self.promo_use(order.order)?.code))?.promo.effect)
    }

    /// The only code that differs from the typed one in nothing but separators.
    fn similar_promo_code(&self, id: ShowtimeId, typed: &str) -> Option<&PromoCodeView> {
        let folded = String::from_iter(fold_code(typed));
        let all = self.pricing.promo_codes.with_prefix(&[id.0]);
        let mut similar =
            all.map(|it| it.1).filter(|it| it.promo.code.bytes().filter(|it| *it != b'-').eq(folded.bytes()));
        let first = similar.next()?;
        let is_unique = similar.next().is_none();
        (is_unique && self.state.rules().folds_promo_codes).then_some(first)
    }

    /// Counts the uses that an existing code had in replaced sales, up to its limit.
    pub(crate) fn inherit_promo_uses(&mut self, id: ShowtimeId, code: &str, uses: u32) {
        if self.tour_with_shared_limits(id).is_some() {
            // The tour counts the orders of replaced sales itself.
            return;
        }
        let view = self.pricing.promo_codes.get_mut(key_of(id, code)).expect("the caller stored the code");
        let inherited = &mut self.attributes.get_or_default(id).inherited_uses;
        let own = view.uses - inherited.remove(code).unwrap_or(0);
        // Half of the range stays free for an unlimited code's own uses.
        let uses = uses.min(view.promo.uses_max.map_or(u32::MAX / 2, |max| max - own));
        view.uses = own + uses;
        inherited.extend((uses > 0).then(|| (code.to_owned(), uses)));
    }

    /// A showtime's promo codes, in alphabetical order.
    pub(crate) fn promo_codes(&self, id: ShowtimeId) -> Vec<PromoCodeView> {
        let mut all: Vec<_> = self.pricing.promo_codes.with_prefix(&[id.0]).map(|(_, view)| view.clone()).collect();
        all.sort_by(|one, other| one.promo.code.cmp(&other.promo.code));
        if let Some(tour) = self.tour_with_shared_limits(id) {
            all.iter_mut().for_each(|view| view.uses = 0);
            for sale in self.sales_of_tour(tour) {
                for (_, used) in self.pricing.promo_codes.with_prefix(&[sale.id.0]).filter(|(_, it)| it.uses > 0) {
                    if let Ok(index) = all.binary_search_by(|it| it.promo.code.cmp(&used.promo.code)) {
                        all[index].uses = all[index].uses.saturating_add(self.own_uses(sale.id, used));
                    }
                }
            }
        }
        all
    }

    /// A code's uses without those that it took over from replaced sales.
    fn own_uses(&self, id: ShowtimeId, view: &PromoCodeView) -> u32 {
        let inherited = self.attributes.get(&id).and_then(|it| it.inherited_uses.get(&view.promo.code));
        view.uses.saturating_sub(inherited.copied().unwrap_or(0))
    }

    fn uses_in_tour(&self, tour: TourId, code: &str) -> u32 {
        let [_, hash] = key_of(tour.first_round(), code);
        let uses = self.sales_of_tour(tour).filter_map(|sale| {
            let view = self.pricing.promo_codes.get(&[sale.id.0, hash]).filter(|it| it.promo.code == code)?;
            Some(self.own_uses(sale.id, view))
        });
        uses.fold(0, u32::saturating_add)
    }

    fn is_used_up(&self, id: ShowtimeId, view: &PromoCodeView) -> bool {
        let Some(max) = view.promo.uses_max else { return false };
        self.tour_with_shared_limits(id).map_or(view.uses, |tour| self.uses_in_tour(tour, &view.promo.code)) >= max
    }

    /// The settings of a code, if the showtime has it.
    pub(in crate::shard) fn promo_settings(&self, id: ShowtimeId, code: &str) -> Option<PromoSettings> {
        let view = self.pricing.promo_codes.get(&key_of(id, code)).filter(|it| it.promo.code == code)?;
        Some(PromoSettings::new(&view.promo, self.attributes.get(&id).and_then(|it| it.promo_limits.get(code))))
    }

    pub(in crate::shard) fn end_promo_code(
        &mut self,
        id: ShowtimeId,
        code: &str,
        events: &mut Events,
    ) -> Result<(), Refusal> {
        self.seated_showtime(id)?;
        let known = self.pricing.promo_codes.get(&key_of(id, code)).map(|it| &it.promo);
        let Some(running) = known.filter(|it| it.code == code && self.is_running(it)) else { return Ok(()) };

        let promo = PromoCode { until: Some(self.state.now), ..running.clone() };
        self.put_promo_code(&PutPromoCode { showtime: id, promo }, events).map(drop)
    }

    fn is_running(&self, promo: &PromoCode) -> bool {
        promo.until.is_none_or(|until| until > self.state.now)
    }

    /// Whether the code still has the end with which staff stopped it.
    fn was_ended_by_staff(&self, id: ShowtimeId, promo: &PromoCode) -> bool {
        let end = self.attributes.get(&id).and_then(|it| it.ended_promo_codes.get(&promo.code));
        end.is_some_and(|&end| promo.until == Some(end))
    }

    pub(in crate::shard) fn ended_promo_codes(&self, id: ShowtimeId) -> BTreeSet<String> {
        let marked = self.attributes.get(&id).into_iter().flat_map(|it| it.ended_promo_codes.keys());
        let stored = marked.filter_map(|code| self.pricing.promo_codes.get(&key_of(id, code)));
        stored.filter(|it| self.was_ended_by_staff(id, &it.promo)).map(|it| it.promo.code.clone()).collect()
    }

    /// The code that a buyer has typed, if a new order can use it.
    pub(super) fn usable_promo_code(&self, id: ShowtimeId, typed: &str) -> Result<&PromoCode, PricingRefusal> {
        let code = normalise_promo_code(typed);
        let is_replaced = self.is_replaced(id);
        let exact = self.pricing.promo_codes.get(&key_of(id, &code)).filter(|view| view.promo.code == code);
        match exact.or_else(|| self.similar_promo_code(id, typed)) {
            None => Err(PricingRefusal::PromoCodeUnknown),
            Some(view) if view.promo.until.is_some_and(|until| until <= self.state.now) => {
                Err(PricingRefusal::PromoCodeExpired)
            }
            Some(view) if self.is_used_up(id, view) || is_replaced && view.promo.uses_max.is_some() => {
                Err(PricingRefusal::PromoCodeUsedUp)
            }
            Some(view) => Ok(&view.promo),
        }
    }

    /// Whether an order that gave its use back can take it again. The code's end does not matter, because the order was
    /// placed before it.
    pub(crate) fn can_use_promo_code_again(&self, order: &OrderView) -> bool {
        let given_back = self.promo_use(order.order).filter(|it| !it.is_counted);
        !given_back
            .and_then(|it| self.pricing.promo_codes.get(&key_of(order.showtime, &it.code)))
            .is_some_and(|view| self.is_used_up(order.showtime, view))
    }

    /// Takes or gives back the use of an order's promo code, if it has one.
    pub(crate) fn count_promo_use(&mut self, id: OrderId, is_counted: bool) {
        let Some(it) = self.promo_use(id).filter(|it| it.is_counted != is_counted) else { return };
        let key = key_of(self.order(id).expect("the caller found the order").showtime, &it.code);
        let view = self.pricing.promo_codes.get_mut(key).expect("promo codes are never removed");
        view.uses = if is_counted { view.uses + 1 } else { view.uses - 1 };
        self.mark_promo_use(id, is_counted);
    }

    /// Recounts the uses of every code.
    pub(super) fn audit_promo_codes(&self) -> Result<(), String> {
        let mut uses: BTreeMap<[u64; 2], u32> = BTreeMap::new();
        for (order, it) in self.promo_uses() {
            *uses.entry(key_of(order.showtime, &it.code)).or_default() += u32::from(it.is_counted);
            let is_live = matches!(order.state, crate::OrderState::PendingPayment | crate::OrderState::Completed);
            if is_live && !it.is_counted {
                return Err(format!("the promo code of {} is not counted", order.order));
            }
        }
        for (&id, attributes) in self.attributes.iter() {
            for (code, inherited) in &attributes.inherited_uses {
                let sum = uses.entry(key_of(id, code)).or_default();
                *sum = sum.saturating_add(*inherited);
            }
        }
        for (key, view) in self.pricing.promo_codes.iter() {
            let id = ShowtimeId(key[0]);
            let is_valid = check_promo_code(&view.promo).is_ok() && *key == key_of(id, &view.promo.code);
            if !is_valid || self.seated_showtime(id).is_err() {
                return Err(format!("a promo code of {id} is invalid"));
            }
            if uses.remove(key).unwrap_or(0) != view.uses || view.promo.uses_max.is_some_and(|max| view.uses > max) {
                return Err(format!("the uses of a promo code of {id} do not match its orders or its limit"));
            }
        }
        if uses.is_empty() { Ok(()) } else { Err("an order has an unknown promo code".into()) }
    }
}
