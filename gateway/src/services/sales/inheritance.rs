//! What a copy or a replacement keeps: all settings and promo codes with their times moved, except the [`Exclusion`]s.
//!
//! The job that creates the performance and the review step both call [`Inherited::new`], which is pure. A setting that is
//! added to [`ShowtimeSettings`] is kept without a change here, unless it has a time or names a price band.

use super::date_settings::{DateSettings, plain_types};
use super::exclusions::Exclusion;
use super::origin::{Origin, Target};
use super::timetable::{Move, PromoEnd, Timetable};
use crate::services::context::jobs::SaleShift;
use crate::services::pricing::promo_codes::{for_other_types, limits_for_other_types};
use crate::services::pricing::ticket_types::find_by_name;
use vestibule_engine::{
    CategoryId, Currency, Level, Millis, PHASES_MAX, Patchable, PromoCode, PromoEffect, PromoLimits,
    SEATS_PER_HOLD_MAX, Sale, SalePhase, SettingValue, ShowtimeSettings, TICKET_TYPES_MAX, TicketTypeId, Timestamp,
    TypeSettings,
};

/// Sales from this level on record their past phases, their ended promo codes, and that their limit per address is off by choice.
const RECORDED_FROM: Level = 7;

/// Whether a performance gets this setting when it is created. A copy's draft and a replacement's request begin with the
/// source's value, so that the organiser can change it first. Standing areas come with the inherited seats.
const fn is_set_at_creation(value: &SettingValue) -> bool {
    use SettingValue as V;
    matches!(
        value,
        V::Method(_)
            | V::PrequeueAt(_)
            | V::OpensAt(_)
            | V::ClosesAt(_)
            | V::Beacon(_)
            | V::RatePerMinute(_)
            | V::ActiveMax(_)
            | V::ClaimTtl(_)
            | V::SessionTtl(_)
            | V::HoldTtl(_)
            | V::HoldTotalMax(_)
            | V::PaymentTtl(_)
            | V::SeatsPerHoldMax(_)
            | V::SeatsPerBuyerMax(_)
            | V::CountsAddresses(_)
            | V::PreventOrphans(_)
            | V::Waitlist(_)
            | V::AccessibleHours(_)
            | V::Price(..)
            | V::Types(_)
            | V::AreaCapacity(..)
            | V::AreaBlock(..)
    )
}

/// A promo code as the new performance gets it.
pub(super) struct InheritedCode {
    pub(super) promo: PromoCode,
    pub(super) limits: PromoLimits,
    pub(super) uses: u32,
}

/// What a new performance gets from one source.
pub(super) struct Inherited {
    /// The source's settings, fitted to the new performance.
    pub(super) settings: ShowtimeSettings,
    pub(super) promo_codes: Vec<InheritedCode>,
    pub(super) exclusions: Vec<Exclusion>,
}

impl Inherited {
    pub(super) fn new(source: &DateSettings, origin: Origin, target: &Target<'_>, now: Timestamp) -> Self {
        let shift = match origin {
            Origin::Original(shift) => shift,
            Origin::Replaced | Origin::ReplacedOriginal => None,
        };
        let mut it = Self {
            settings: source.settings_for(origin),
            promo_codes: Vec::new(),
            exclusions: Exclusion::list(source, origin, target),
        };
        it.move_times(source, shift, target);
        it.fit_bands(source, target, now);
        it.add_promo_codes(source, shift, target);
        it
    }

    /// The settings that the new performance takes over after it has been created.
    pub(super) fn values(&self) -> impl Iterator<Item = SettingValue> {
        let is_kept =
            |value: &SettingValue| !is_set_at_creation(value) && !self.exclusions.iter().any(|it| it.covers(value));
        self.settings.values().into_iter().filter(is_kept)
    }

    pub(super) fn promo_ends(&self) -> Vec<PromoEnd> {
        self.promo_codes.iter().filter_map(|it| PromoEnd::of(&it.promo)).collect()
    }

    fn excludes(&self, exclusion: Exclusion) -> bool {
        self.exclusions.contains(&exclusion)
    }

    fn move_times(&mut self, source: &DateSettings, shift: Option<SaleShift>, target: &Target<'_>) {
        let before = Timetable::of_settings(&self.settings, source.record.starts_at, source.zone.clone());
        let mut moved = before.moved(Move::Start(target.starts_at, target.zone));
        let Sale { prequeue_at, opens_at, .. } = *target.sale;
        match shift {
            Some(shift) if shift.from != shift.to => {
                let mut earliest = Timestamp(0);
                for phase in &mut moved.phases {
                    // In the hour of a change of clocks, local times can change their order.
                    phase.starts_at = shift.apply(phase.starts_at, target.zone).max(earliest);
                    earliest = phase.starts_at + Millis(1);
                }
            }
            _ => moved = moved.moved(Move::Opening { prequeue_at, opens_at }),
        }
        self.settings.phases = moved.phases;
        self.settings.windows = moved.windows;
        self.settings.transfers_until = moved.transfers_until;
        self.settings.returns_until = moved.returns_until;
    }

    /// Matches price bands by name, and takes the excluded parts out of the phases.
    fn fit_bands(&mut self, source: &DateSettings, target: &Target<'_>, now: Timestamp) {
        let band = |id: CategoryId| target.map.category_id(&source.layout.map.category(id)?.name);
        let keeps_amounts = !self.excludes(Exclusion::Amounts);
        let keeps_access = !self.excludes(Exclusion::Access);
        let ShowtimeSettings { phases, windows, prices, seats_per_buyer_max, rate_per_minute, .. } = &mut self.settings;
        for window in windows.iter_mut() {
            window.categories = window.categories.iter().copied().filter_map(band).collect();
        }
        windows.retain(|it| !it.categories.is_empty());

        let is_price_as_copied = |from: CategoryId, to| prices.get(usize::from(from.0)) == target.prices.get(&to);
        for phase in phases {
            // A phase whose time has passed begins at once, and must not undo what the organiser has just chosen.
            let has_passed = phase.starts_at <= now;
            let fit = |(&from, &amount): (&CategoryId, &i64)| {
                let to = band(from)?;
                (keeps_amounts && (!has_passed || is_price_as_copied(from, to))).then_some((to, amount))
            };
            phase.prices = phase.prices.iter().filter_map(fit).collect();
            if has_passed && *seats_per_buyer_max != target.sale.seats_per_buyer_max {
                phase.seats_per_buyer_max = None;
            }
            if !keeps_access || has_passed && *rate_per_minute != target.sale.admission.rate_per_minute {
                phase.rate_per_minute = None;
            }
            if !keeps_access {
                phase.gate = None;
            }
        }
    }

    fn add_promo_codes(&mut self, source: &DateSettings, shift: Option<SaleShift>, target: &Target<'_>) {
        let types = source.types();
        for stored in &source.codes {
            if self.exclusions.iter().any(|it| it.covers_promo_code(source, &stored.promo)) {
                continue;
            }
            let Some(mut promo) = for_other_types(&stored.promo, &types, target.types) else { continue };
            if let Some(shift) = shift {
                promo.until = promo.until.map(|at| shift.apply(at, target.zone));
            }
            let limits = source.view.promo_limits.get(&promo.code);
            let limits = limits.map(|it| limits_for_other_types(it, &types, target.types)).unwrap_or_default();
            let uses = if self.excludes(Exclusion::Uses) { 0 } else { stored.uses };
            self.promo_codes.push(InheritedCode { promo, limits, uses });
        }
    }
}

/// Adds the ticket types of `replaced` that a replacement lacks. If its draft began with them, the organiser has removed
/// those, and it gets only the ones that promo codes unlock, so that the codes keep working.
pub(super) fn add_replaced_types(
    own: &mut Vec<TypeSettings>,
    replaced: &DateSettings,
    origin: Origin,
    currency: Option<Currency>,
) {
    if currency != Some(replaced.currency) {
        return;
    }
    let former = &replaced.view.settings.types;
    if own.is_empty() && origin == Origin::Replaced {
        own.clone_from(former);
        return;
    }
    let is_unlocked = |id: TicketTypeId| {
        replaced.codes.iter().any(|it| it.promo.effect == PromoEffect::Unlock(id) && !replaced.has_ended(&it.promo))
    };
    for (id, it) in (1..=u8::MAX).map(TicketTypeId).zip(former) {
        let is_kept = is_unlocked(id) || origin == Origin::Replaced && !it.ticket_type.is_retired;
        if is_kept && own.len() < TICKET_TYPES_MAX && find_by_name(&plain_types(own), &it.ticket_type.name).is_none() {
            own.push(it.clone());
        }
    }
}

impl DateSettings {
    /// The settings that a new performance begins with, before their times move.
    pub(super) fn settings_for(&self, origin: Origin) -> ShowtimeSettings {
        match origin {
            Origin::Original(Some(_)) => self.first_settings(),
            Origin::Original(None) | Origin::Replaced => self.view.settings.clone(),
            Origin::ReplacedOriginal => self.resumed_settings(),
        }
    }

    /// The current settings, but with the first prices and limits, and a phase that has already begun and catches up.
    fn resumed_settings(&self) -> ShowtimeSettings {
        let current = &self.view.settings;
        let Some(begun) = self.recorded_phases().and_then(|(_, begun)| begun.first()) else { return current.clone() };
        let first = self.first_settings();
        let prices = (0..).map(CategoryId).zip(first.prices.iter().zip(&current.prices));
        let catch_up = SalePhase {
            // A phase needs a name.
            name: if current.phase_name.is_empty() { &begun.name } else { &current.phase_name }.clone(),
            starts_at: current.opens_at.map_or(begun.starts_at, |at| at.min(begun.starts_at)),
            gate: None,
            prices: prices.filter(|(_, (old, new))| old != new).map(|(id, (_, new))| (id, new.amount)).collect(),
            seats_per_buyer_max: Some(current.seats_per_buyer_max).filter(|max| *max != first.seats_per_buyer_max),
            rate_per_minute: Some(current.rate_per_minute).filter(|rate| *rate != first.rate_per_minute),
        };
        if catch_up.prices.is_empty() && catch_up.seats_per_buyer_max.or(catch_up.rate_per_minute).is_none() {
            return current.clone();
        }
        ShowtimeSettings {
            prices: first.prices,
            seats_per_buyer_max: first.seats_per_buyer_max,
            rate_per_minute: first.rate_per_minute,
            phases: std::iter::once(catch_up).chain(current.phases.iter().cloned()).collect(),
            ..current.clone()
        }
    }

    /// The settings before any phase began. Those that no phase has changed keep their current values.
    pub(super) fn first_settings(&self) -> ShowtimeSettings {
        let mut settings = self.view.settings.clone();
        let Some((first, begun)) = self.recorded_phases() else { return settings };
        settings.phase_name.clone_from(&first.name);
        settings.phases.splice(0..0, begun.iter().cloned());
        for phase in begun {
            if let Some(gate) = phase.gate.as_ref().and(first.gate.clone()) {
                settings.admits = gate.admits;
                settings.needs_work = gate.needs_work;
            }
            if let Some(max) = phase.seats_per_buyer_max.and(first.seats_per_buyer_max) {
                settings.seats_per_buyer_max = max;
                settings.seats_per_hold_max = max.min(SEATS_PER_HOLD_MAX);
            }
            if let Some(rate) = phase.rate_per_minute.and(first.rate_per_minute) {
                settings.rate_per_minute = rate;
            }
            for id in phase.prices.keys() {
                if let Some((price, &amount)) = settings.prices.get_mut(usize::from(id.0)).zip(first.prices.get(id)) {
                    price.amount = amount;
                }
            }
        }
        settings
    }

    /// The timetable of [`Self::first_settings`].
    pub(super) fn first_timetable(&self) -> Timetable {
        Timetable::of_settings(&self.first_settings(), self.record.starts_at, self.zone.clone())
    }

    pub(super) const fn has_access_codes(&self) -> bool {
        self.view.access_codes > 0 || self.view.settings.shared_code.is_some()
    }

    /// How the sale began and the phases that have begun, if one sale can have them and the upcoming ones.
    fn recorded_phases(&self) -> Option<(&SalePhase, &[SalePhase])> {
        let (first, begun) = self.view.past_phases.split_first()?;
        let all = || begun.iter().chain(&self.view.settings.phases);
        let fits = all().count() <= PHASES_MAX && all().is_sorted_by(|one, next| one.starts_at < next.starts_at);
        fits.then_some((first, begun))
    }

    /// Whether a phase may have begun that [`Self::first_settings`] does not know. A phase that begins leaves its name.
    pub(super) fn may_lack_past_phases(&self) -> bool {
        let was_not_recorded = self.view.created_at_level < RECORDED_FROM || self.has_replaced_sales;
        match self.view.past_phases.first() {
            Some(_) if self.recorded_phases().is_none() => true,
            Some(first) => was_not_recorded && !first.name.is_empty(),
            None => was_not_recorded && !self.view.settings.phase_name.is_empty(),
        }
    }

    /// Whether staff have ended a promo code. In an older sale, that cannot be told from a code that has expired.
    pub(super) fn has_ended(&self, promo: &PromoCode) -> bool {
        let has_expired = promo.until.is_some_and(|until| until <= self.read_at);
        self.view.ended_promo_codes.contains(&promo.code) || has_expired && self.view.created_at_level < RECORDED_FROM
    }

    /// Whether the limit per buyer of a new performance applies to each email address. In an older sale, it was off unless
    /// somebody had chosen it.
    pub(super) const fn passes_on_address_limit(&self) -> bool {
        self.view.settings.counts_addresses || self.view.created_at_level < RECORDED_FROM
    }
}
