//! Sale phases: changes of access, prices and limits that take effect at a deadline.

use crate::protocol::validation::{check_each_price, check_text};
use crate::shard::deadlines::Due;
use crate::shard::shops::check_line;
use crate::shard::{Events, Shard};
use crate::{
    CategoryId, Event, Gate, Money, PHASE_NAME_LEN_MAX, PHASES_MAX, PRICE_CHANGES_MAX, Refusal, SEATS_PER_HOLD_MAX,
    SaleAudience, SalePatch, SalePhase, SetPrices, ShowtimeId, Timestamp, UpdateSale,
};

fn patch_of(phase: &SalePhase) -> SalePatch {
    SalePatch {
        seats_per_buyer_max: phase.seats_per_buyer_max,
        seats_per_hold_max: phase.seats_per_buyer_max.map(|max| max.clamp(1, SEATS_PER_HOLD_MAX)),
        rate_per_minute: phase.rate_per_minute,
        ..SalePatch::default()
    }
}

pub(super) fn price_changes(phases: &[SalePhase]) -> usize {
    phases.iter().filter(|it| !it.prices.is_empty()).count()
}

impl Shard {
    pub(crate) fn set_phases(
        &mut self,
        id: ShowtimeId,
        name: &str,
        phases: &[SalePhase],
        events: &mut Events,
    ) -> Result<(), Refusal> {
        self.check_phases(id, name, phases)?;

        let options = &mut self.attributes.get_or_default(id).options;
        let [before, after] = [options.phases.first(), phases.first()].map(|first| first.map(|it| it.starts_at));
        options.phase_name = name.to_owned();
        options.phases = phases.to_vec();
        self.deadlines.replace(before, after, Due::Phase(id));
        events.push(id, Event::PricingChanged);
        Ok(())
    }

    /// Validates everything now, because nobody could be told of a refusal when a phase begins.
    pub(in crate::shard) fn check_phases(
        &self,
        id: ShowtimeId,
        name: &str,
        phases: &[SalePhase],
    ) -> Result<(), Refusal> {
        let rules = self.state.rules();
        let showtime = &self.showtimes[&id];
        if phases.len() > PHASES_MAX {
            return Err(Refusal::out_of_bounds("upcoming", format!("there are more than {PHASES_MAX} phases")));
        }
        if !name.is_empty() {
            check_line(rules, "currentName", name, PHASE_NAME_LEN_MAX)?;
        }
        if !phases.is_sorted_by(|one, next| one.starts_at < next.starts_at) {
            return Err(Refusal::out_of_bounds("startsAt", "each phase must begin after the one before"));
        }
        for phase in phases {
            check_line(rules, "name", &phase.name, PHASE_NAME_LEN_MAX)?;
            patch_of(phase).validate()?;
            if self.tour_of(id).is_some() && phase.changes_queue() {
                return Err(Refusal::out_of_bounds("upcoming", "the rounds set who may join, and the admission rate"));
            }
            if let Some(Gate { admits: SaleAudience::Provider(name), .. }) = &phase.gate {
                check_text("provider", name, 1, 40)?;
            }
            if phase.prices.keys().any(|&it| showtime.seat_map.category(it).is_none()) {
                return Err(Refusal::out_of_bounds("prices", "the seat map has no such category"));
            }
            check_each_price(&Vec::from_iter(
                phase.prices.values().map(|&amount| Money { amount, ..showtime.zero_amount() }),
            ))?;
        }
        showtime.require_not_cancelled()?;
        if showtime.earlier_prices().len() + price_changes(phases) > PRICE_CHANGES_MAX {
            return Err(Refusal::AtCapacity { what: "changes of prices".into() });
        }
        Ok(())
    }

    /// Refuses unless there is one start for each upcoming phase, in order.
    pub(crate) fn check_phase_starts(&self, id: ShowtimeId, starts: &[Timestamp]) -> Result<(), Refusal> {
        let count = self.options_of(id).map_or(0, |it| it.phases.len());
        if count == 0 || starts.len() != count || !starts.is_sorted_by(|one, next| one < next) {
            return Err(Refusal::out_of_bounds("opensAt", "the phases have changed in the meantime"));
        }
        Ok(())
    }

    pub(crate) fn move_phases(&mut self, id: ShowtimeId, starts: &[Timestamp], events: &mut Events) {
        let phases = &mut self.attributes.get_or_default(id).options.phases;
        self.deadlines.replace(phases.first().map(|it| it.starts_at), starts.first().copied(), Due::Phase(id));
        for (phase, &starts_at) in phases.iter_mut().zip(starts) {
            phase.starts_at = starts_at;
        }
        events.push(id, Event::PricingChanged);
    }

    /// The caller has already removed the deadline.
    pub(crate) fn begin_next_phase(&mut self, id: ShowtimeId, events: &mut Events) {
        if self.state.rules().keeps_past_phases {
            self.remember_next_phase(id);
        }
        let options = &mut self.attributes.get_or_default(id).options;
        let phase = options.phases.remove(0);
        options.phase_name.clone_from(&phase.name);
        self.deadlines.replace(None, options.phases.first().map(|it| it.starts_at), Due::Phase(id));

        let prices = self.showtimes[&id].prices().iter().zip((0..).map(CategoryId));
        let prices = prices.map(|(old, it)| phase.prices.get(&it).map(|&amount| Money { amount, ..*old })).collect();
        // The phase was validated, so only a cancelled showtime refuses it.
        let _ = self.set_prices(&SetPrices { showtime: id, prices }, events);
        let _ = self.update_sale(&UpdateSale { showtime: id, patch: patch_of(&phase) }, events);
        if let Some(gate) = phase.gate {
            self.set_gate_of_phase(id.own_queue(), gate);
        }
        events.push(id, Event::PricingChanged);
    }

    /// Before the first phase, it also remembers the settings that phases change. A sale can have any number of phases one
    /// after the other, so only as many are kept as a copy can have.
    fn remember_next_phase(&mut self, id: ShowtimeId) {
        let showtime = &self.showtimes[&id];
        let sale = showtime.sale();
        let has_own_queue = self.tour_of(id).is_none();
        let beginning = SalePhase {
            name: self.options_of(id).map(|it| it.phase_name.clone()).unwrap_or_default(),
            starts_at: sale.opens_at.unwrap_or_default(),
            gate: has_own_queue.then(|| self.gate_of(id.own_queue())),
            prices: (0..).map(CategoryId).zip(showtime.prices().iter().map(|it| it.amount)).collect(),
            seats_per_buyer_max: Some(sale.seats_per_buyer_max),
            rate_per_minute: has_own_queue.then_some(sale.admission.rate_per_minute),
        };
        let stored = self.attributes.get_or_default(id);
        if stored.past_phases.is_empty() {
            stored.past_phases.push(beginning);
        }
        if stored.past_phases.len() <= PHASES_MAX {
            stored.past_phases.extend(stored.options.phases.first().cloned());
        }
    }

    pub(crate) fn phase_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.attributes.iter().filter_map(|(&id, it)| Some((it.options.phases.first()?.starts_at, Due::Phase(id))))
    }
}
