//! Assembles a showtime's settings from the rows that store them.

use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Admission, CodeText, Gate, PassTerms, Sale, SettingsView, ShowtimeSettings, TypeSettings};

impl Shard {
    pub(in crate::shard) fn settings_view(&self, showtime: &Showtime) -> SettingsView {
        let id = showtime.id;
        let queue = self.queue_of(id);
        let stored = self.attributes.get(&id);
        SettingsView {
            settings: self.settings_of(showtime),
            round: self.round_settings(id),
            is_removable: self.tour_of_round(id).is_some_and(|tour| self.check_removal(tour, id).is_ok()),
            shares_tour_limits: self.tour_with_shared_limits(id).is_some(),
            past_phases: stored.map(|it| it.past_phases.clone()).unwrap_or_default(),
            state: self.state_of(showtime),
            availability: self.availability_of(showtime),
            is_cancelled: showtime.require_not_cancelled().is_err(),
            created_at_level: showtime.created_at_level(),
            types_version: self.pricing.version_of(id),
            quota_used: self.shared_options(id).quota_used.clone(),
            access_codes: self.gate_view(queue).codes,
            shared_code_orders: self.shared_code_view(queue).orders,
            code_owner: stored.and_then(|it| it.code_owner).map(crate::QueueId::showtime),
            has_promo_codes: self.has_promo_codes(id),
            promo_limits: stored.map(|it| it.promo_limits.clone()).unwrap_or_default(),
            ended_promo_codes: self.ended_promo_codes(id),
        }
    }

    /// Each stored struct is taken apart in full, so that a new field does not compile until the view has it.
    fn settings_of(&self, showtime: &Showtime) -> ShowtimeSettings {
        let id = showtime.id;
        let queue = self.queue_of(id);
        let Sale {
            method,
            prequeue_at,
            opens_at,
            closes_at,
            admission: Admission { rate_per_minute, active_max, claim_ttl, session_ttl },
            hold_ttl,
            hold_total_max,
            payment_ttl,
            seats_per_hold_max,
            seats_per_buyer_max,
            prevent_orphans,
            waitlist,
            beacon,
        } = self.sale_of(showtime);
        let Gate { admits, needs_work } = self.gate_of(queue);
        let PassTerms { transfers: pass_transfers, code_hours, checks_names } = self.pass_rules(id).terms;
        let options = self.shared_options(id);
        let areas = self.own_area_sizes(id);
        let shared_code = self.shared_code_view(queue).code;
        let transfers = showtime.transfer.get();
        let returns = self.return_terms(id);
        let offers = self.waitlist_terms(id);
        let own_tax = self.attributes.get(&id).and_then(|it| it.own_tax.as_ref());
        ShowtimeSettings {
            method,
            prequeue_at,
            opens_at,
            closes_at,
            beacon,
            rate_per_minute,
            active_max,
            claim_ttl,
            session_ttl,
            hold_ttl,
            hold_total_max,
            payment_ttl,
            seats_per_hold_max,
            seats_per_buyer_max,
            counts_addresses: showtime.counts_addresses(),
            prevent_orphans,
            accessible_hours: showtime.accessible_hours(),
            prices: showtime.prices().to_vec(),
            types: TypeSettings::list(self.pricing.types_of(id), &options, &self.tier_choices_of(id)),
            area_capacities: areas.iter().map(|it| it.capacity).collect(),
            area_blocks: areas.iter().map(|it| it.kept_back).collect(),
            admits,
            needs_work,
            shared_code_orders_max: shared_code.as_ref().and_then(|it| it.orders_max),
            shared_code: shared_code.map(|it| CodeText { text: it.text, fingerprint: it.fingerprint }),
            message: self.message_of(showtime).cloned(),
            phase_name: options.phase_name.clone(),
            phases: options.phases.clone(),
            windows: options.windows.clone(),
            transfers_until: transfers.map(|it| it.until),
            transfer_days: transfers.map(|it| it.days),
            returns_until: returns.map(|it| it.until),
            returns_need_waitlist: returns.is_some_and(|it| it.only_with_waitlist),
            waitlist,
            offer_ttl: offers.map(|it| it.offer_ttl),
            is_waitlist_open: offers.is_some_and(|it| it.is_open),
            pass_transfers,
            code_hours,
            checks_names,
            tax_rate: own_tax.map(|it| it.rate),
            exemption_note: own_tax.map(|it| it.exemption_note.clone()).unwrap_or_default(),
        }
    }
}
