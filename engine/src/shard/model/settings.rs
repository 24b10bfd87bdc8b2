//! Model of the view of a showtime's settings, of patches to them, and of former sales.

use super::Model;
use super::validation::{bounds, check_line};
use crate::*;
use std::collections::{BTreeMap, BTreeSet};

/// The settings of one showtime that no other topic has.
#[derive(Debug, Clone, Default)]
pub(super) struct ModelSettings {
    pub(super) created_at_level: Level,
    pub(super) phase_name: String,
    past_phases: Vec<SalePhase>,
    /// The model stores this and the limits of promo codes, but prices and documents ignore them.
    own_tax: Option<(TaxRate, String)>,
    promo_limits: BTreeMap<String, PromoLimits>,
    pub(super) ended_promo_codes: BTreeMap<String, Timestamp>,
    pub(super) former_sales: BTreeSet<ShowtimeId>,
}

impl Model {
    /// Executes the command if this module handles it. It works on a copy, which it keeps unless a step is refused.
    pub(super) fn execute_settings(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let ShardCommand::ChangeSettings(args) = command else { return Ok(None) };
        let id = args.showtime;
        let mut copy = self.clone();
        match &args.change {
            SettingsChange::Showtime(patch) => copy.patch_showtime(id, patch)?,
            SettingsChange::Round(patch) => copy.patch_round(id, patch)?,
            SettingsChange::PromoCode(code, patch) => copy.patch_promo_code(id, code, patch)?,
            SettingsChange::EndPromoCode(code) => copy.end_promo_code(id, code)?,
            SettingsChange::CreatePromoCode(code, settings) => copy.create_promo_code(id, code, settings)?,
        }
        *self = copy;
        Ok(Some(Outcome::Done))
    }

    fn patch_showtime(&mut self, id: ShowtimeId, patch: &Patch<SettingValue>) -> Result<(), Refusal> {
        self.show(id)?;
        let view = self.settings_view(id);
        for change in view.changes_to(&patch.apply(&view.settings)?)? {
            if change.to_command(id).is_none() {
                self.seated_show(id)?;
            }
            self.apply_change(id, &change)?;
        }
        Ok(())
    }

    fn patch_round(&mut self, id: ShowtimeId, patch: &Patch<RoundValue>) -> Result<(), Refusal> {
        let before = self.round_settings(id).ok_or(Refusal::NoSuchShowtime)?;
        for change in before.changes_to(id, &patch.apply(&before)?)? {
            self.execute(&ShardCommand::ChangeTour(Box::new(ChangeTour { tour: id.tour().unwrap(), change })))?;
        }
        Ok(())
    }

    fn patch_promo_code(&mut self, id: ShowtimeId, code: &str, patch: &Patch<PromoValue>) -> Result<(), Refusal> {
        let limits = self.seated_show(id)?.settings.promo_limits.get(code);
        let promo = self.pricing.codes.get(&(id, code.to_owned()));
        let promo = promo.ok_or_else(|| bounds("code", "the showtime has no such promo code"))?;
        let (promo, limits) = patch.apply(&PromoSettings::new(promo, limits))?.into_stored(code);
        self.put_limited_promo_code(id, &promo, &limits).map(drop)
    }

    fn create_promo_code(&mut self, id: ShowtimeId, code: &str, settings: &PromoSettings) -> Result<(), Refusal> {
        let limits = self.seated_show(id)?.settings.promo_limits.get(code);
        if self.pricing.codes.get(&(id, code.to_owned())).is_some_and(|it| PromoSettings::new(it, limits) != *settings)
        {
            return Err(Refusal::AlreadyExists);
        }
        let (promo, limits) = settings.clone().into_stored(code);
        self.put_limited_promo_code(id, &promo, &limits).map(drop)
    }

    fn end_promo_code(&mut self, id: ShowtimeId, code: &str) -> Result<(), Refusal> {
        self.seated_show(id)?;
        let now = self.now;
        if let Some(promo) = self.pricing.codes.get_mut(&(id, code.to_owned()))
            && promo.until.unwrap_or(Timestamp(u64::MAX)) > now
        {
            promo.until = Some(now);
            self.show_mut(id).settings.ended_promo_codes.insert(code.to_owned(), now);
            self.emit_for(id, Event::PricingChanged);
        }
        Ok(())
    }

    pub(super) fn put_limited_promo_code(
        &mut self,
        id: ShowtimeId,
        promo: &PromoCode,
        limits: &PromoLimits,
    ) -> Result<Outcome, Refusal> {
        if limits.tickets_max == Some(0) {
            return Err(bounds("maxTickets", "it is 0"));
        }
        if limits.excluded_types.iter().any(|it| usize::from(it.0) > self.pricing_options(id).types.len()) {
            return Err(bounds("excludedTicketTypes", "the showtime has no such ticket type"));
        }
        self.execute(&ShardCommand::PutPromoCode(PutPromoCode { showtime: id, promo: promo.clone() }))?;
        let all = &mut self.show_mut(id).settings.promo_limits;
        all.insert(promo.code.clone(), limits.clone());
        all.retain(|_, it| *it != PromoLimits::default());
        Ok(Outcome::Done)
    }

    pub(super) fn set_own_tax(&mut self, id: ShowtimeId, own: Option<&(TaxRate, String)>) -> Result<Outcome, Refusal> {
        match own {
            Some((TaxRate(100_001..), _)) => return Err(bounds("rate", "it is more than 100 %")),
            Some((rate, note)) if rate.0 == 0 || !note.is_empty() => check_line("exemptionNote", note, 200)?,
            _ => {}
        }
        self.show_mut(id).settings.own_tax = own.cloned();
        Ok(Outcome::Done)
    }

    pub(super) fn add_former_sales(&mut self, id: ShowtimeId, sales: &[ShowtimeId]) -> Result<Outcome, Refusal> {
        let max = self.bounds.group_showtimes_max;
        if sales.len() > max {
            return Err(bounds("replaces", format!("there are more than {max} sales")));
        }
        let mut all = sales.to_vec();
        for &sale in sales {
            let former = self.seated_show(sale)?;
            if former.created.organisation != self.shows[&id].created.organisation {
                return Err(Refusal::NoSuchShowtime);
            }
            all.extend(&former.settings.former_sales);
        }
        all.retain(|sale| *sale != id);
        self.show_mut(id).settings.former_sales.extend(all);
        Ok(Outcome::Done)
    }

    /// The showtime and the sales that it has replaced.
    pub(super) fn with_former_sales(&self, id: ShowtimeId) -> BTreeSet<ShowtimeId> {
        self.shows[&id].settings.former_sales.iter().copied().chain([id]).collect()
    }

    /// Call this before the phase changes anything.
    pub(super) fn remember_phase(&mut self, id: ShowtimeId, phase: &SalePhase) {
        let show = &self.shows[&id];
        let mut beginning = SalePhase {
            name: show.settings.phase_name.clone(),
            starts_at: show.sale.opens_at.unwrap_or(Timestamp(0)),
            gate: None,
            prices: show.prices.iter().zip(0..).map(|(price, at)| (CategoryId(at), price.amount)).collect(),
            seats_per_buyer_max: Some(show.sale.seats_per_buyer_max),
            rate_per_minute: None,
        };
        if self.tour_of(id).is_none() {
            beginning.gate = Some(self.gate(id).gate);
            beginning.rate_per_minute = Some(show.sale.admission.rate_per_minute);
        }
        let past = &mut self.show_mut(id).settings.past_phases;
        if past.is_empty() {
            past.push(beginning);
        }
        past.push(phase.clone());
        past.truncate(11);
    }

    fn round_settings(&self, id: ShowtimeId) -> Option<RoundSettings> {
        let tour = self.tour_of(id)?;
        let index = self.rounds(tour).iter().position(|it| *it == id)?;
        let stored = &self.tours[&tour];
        Some(RoundSettings {
            name: stored.round_names[index].clone(),
            ballot_turn: self.ballots.get(&id).map(|it| it.turn),
            tour_seats_max: stored.limit.seats_max,
            tour_counts_addresses: stored.limit.counts_addresses,
            cap: self.cap_of(id),
            tour_has_review: self.review.tours.contains(&tour),
        })
    }

    pub(crate) fn settings_view(&self, id: ShowtimeId) -> SettingsView {
        let show = &self.shows[&id];
        let queue = self.queue_of(id);
        let pricing = self.pricing_options(id);
        let mut ended = show.settings.ended_promo_codes.clone();
        ended.retain(|code, at| self.pricing.codes[&(id, code.clone())].until == Some(*at));
        let status = self.showtime_view(id);
        SettingsView {
            settings: self.settings_of(id),
            round: self.round_settings(id),
            is_removable: self.tour_of(id).is_some_and(|tour| self.check_removal(tour, id).is_ok()),
            shares_tour_limits: self.tour_with_shared_limits(id).is_some(),
            past_phases: show.settings.past_phases.clone(),
            state: status.state,
            availability: status.availability,
            is_cancelled: show.cancellation.is_some(),
            created_at_level: show.settings.created_at_level,
            types_version: pricing.version,
            quota_used: self.used_quotas(id),
            access_codes: self.gate(self.code_owner(queue)).codes,
            shared_code_orders: self.shared_code(queue).orders,
            code_owner: Some(self.code_owner(id)).filter(|owner| *owner != id),
            has_promo_codes: pricing.has_promo_codes,
            promo_limits: show.settings.promo_limits.clone(),
            ended_promo_codes: ended.into_keys().collect(),
        }
    }

    fn settings_of(&self, id: ShowtimeId) -> ShowtimeSettings {
        let show = &self.shows[&id];
        let sale = self.sale_of(id);
        let gate = self.gate(self.queue_of(id)).gate;
        let code = self.shared_code(self.queue_of(id)).code;
        let areas = Vec::from_iter((0..show.seat_map.areas.len() as u16).map(|it| self.own_area_size(id, AreaId(it))));
        let transfers = self.transfers.get(&id);
        let returns = self.passes.return_terms.get(&id);
        let offers = self.waitlist_terms.get(&id);
        let passes = self.pass_rules(id).terms;
        let own_tax = show.settings.own_tax.clone();
        ShowtimeSettings {
            method: sale.method,
            prequeue_at: sale.prequeue_at,
            opens_at: sale.opens_at,
            closes_at: sale.closes_at,
            beacon: sale.beacon,
            rate_per_minute: sale.admission.rate_per_minute,
            active_max: sale.admission.active_max,
            claim_ttl: sale.admission.claim_ttl,
            session_ttl: sale.admission.session_ttl,
            hold_ttl: sale.hold_ttl,
            hold_total_max: sale.hold_total_max,
            payment_ttl: sale.payment_ttl,
            seats_per_hold_max: sale.seats_per_hold_max,
            seats_per_buyer_max: sale.seats_per_buyer_max,
            counts_addresses: show.counts_addresses,
            prevent_orphans: sale.prevent_orphans,
            accessible_hours: show.accessible_hours,
            prices: show.prices.clone(),
            types: self.type_settings(id),
            area_capacities: areas.iter().map(|it| it.capacity).collect(),
            area_blocks: areas.iter().map(|it| it.kept_back).collect(),
            admits: gate.admits,
            needs_work: gate.needs_work,
            shared_code_orders_max: code.as_ref().and_then(|it| it.orders_max),
            shared_code: code.map(|it| CodeText { text: it.text, fingerprint: it.fingerprint }),
            message: self.message_of(id),
            phase_name: show.settings.phase_name.clone(),
            phases: show.options.phases.clone(),
            windows: show.options.windows.clone(),
            transfers_until: transfers.map(|it| it.until),
            transfer_days: transfers.map(|it| it.days),
            returns_until: returns.map(|it| it.until),
            returns_need_waitlist: returns.is_some_and(|it| it.only_with_waitlist),
            waitlist: sale.waitlist,
            offer_ttl: offers.map(|it| it.offer_ttl),
            is_waitlist_open: offers.is_some_and(|it| it.is_open),
            pass_transfers: passes.transfers,
            code_hours: passes.code_hours,
            checks_names: passes.checks_names,
            tax_rate: own_tax.as_ref().map(|(rate, _)| *rate),
            exemption_note: own_tax.map(|(_, note)| note).unwrap_or_default(),
        }
    }
}
