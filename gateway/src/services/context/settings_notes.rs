//! The audit notes of a performance's settings, its promo codes and its rounds.
//!
//! Each list is read with an exhaustive match, so a new setting does not compile until it has a note.

use crate::cache::{Queue, Showtime};
use crate::common::audit_notes;
use crate::common::audit_values::{AuditValues, Item, MASK, note_changes};
use std::collections::BTreeMap;
use vestibule_engine::{
    AreaId, BeaconPlan, CategoryId, EntryWindow, Gate, Money, PassTerms, Patchable, PromoEffect, PromoSettings,
    PromoValue, RoundCap, RoundSettings, RoundValue, SaleAudience, SalePhase, SettingValue, ShowtimeSettings,
    TicketAudience, TicketType, TicketTypeId, TransferPolicy, TypeLimits, TypeSettings,
};

/// Notes the old and the new value of every setting that differs.
pub(in crate::services) fn note_settings(queue: &Queue, before: &ShowtimeSettings, after: &ShowtimeSettings) {
    note_changes(Some(before), Some(after), |values, settings| {
        for value in settings.values() {
            add_setting(values, queue, settings, value);
        }
    });
}

fn add_setting(values: &mut AuditValues, queue: &Queue, settings: &ShowtimeSettings, value: SettingValue) {
    match value {
        SettingValue::Method(it) => values.add("method", it.to_string()),
        SettingValue::PrequeueAt(it) => values.add("prequeue", it),
        SettingValue::OpensAt(it) => values.add("opens", it),
        SettingValue::ClosesAt(it) => values.add("closes", it),
        SettingValue::Beacon(it) => {
            values.add("beacon", it.map(|BeaconPlan { source, round }| format!("{source} {round}")));
        }
        SettingValue::RatePerMinute(it) => values.add("rate", it),
        SettingValue::ActiveMax(it) => values.add("active", it),
        SettingValue::ClaimTtl(it) => values.add("claim", it),
        SettingValue::SessionTtl(it) => values.add("session", it),
        SettingValue::HoldTtl(it) => values.add("hold", it),
        SettingValue::HoldTotalMax(it) => values.add("hold-total", it),
        SettingValue::PaymentTtl(it) => values.add("payment-time", it),
        SettingValue::SeatsPerHoldMax(it) => values.add("per-order", it),
        SettingValue::SeatsPerBuyerMax(it) => values.add("per-buyer", it),
        SettingValue::CountsAddresses(it) => values.add("limit-by-address", it),
        SettingValue::PreventOrphans(it) => values.add("prevent-orphans", it),
        SettingValue::AccessibleHours(it) => values.add("accessible-hours", it),
        SettingValue::Admits(it) => values.add("admits", describe_audience(&it)),
        SettingValue::NeedsWork(it) => values.add("bot-protection", it),
        SettingValue::SharedCode(it) => values.add_masked("shared-code", it.map(|code| code.text), MASK),
        SettingValue::SharedCodeOrdersMax(it) => values.add("shared-code-orders", it),
        SettingValue::Message(it) => values.add("message", it),
        SettingValue::PhaseName(it) => values.add("phase-name", it),
        SettingValue::TransfersUntil(it) => values.add("transfers-until", it),
        SettingValue::TransferDays(it) => values.add("transfer-days", it),
        SettingValue::ReturnsUntil(it) => values.add("returns-until", it),
        SettingValue::ReturnsNeedWaitlist(it) => values.add("returns-need-waitlist", it),
        SettingValue::Waitlist(it) => values.add("waitlist", it),
        SettingValue::OfferTtl(it) => values.add("offer-time", it),
        SettingValue::IsWaitlistOpen(it) => values.add("waitlist-early", it),
        // Programs read these three from one note.
        SettingValue::PassTransfers(_) | SettingValue::CodeHours(_) | SettingValue::ChecksNames(_) => {
            values.add("pass-terms", describe_pass_terms(settings.pass_terms()));
        }
        SettingValue::TaxRate(it) => values.add("tax-rate", it),
        SettingValue::ExemptionNote(it) => values.add("exemption-note", it),
        SettingValue::Price(..)
        | SettingValue::Types(_)
        | SettingValue::AreaCapacity(..)
        | SettingValue::AreaBlock(..)
        | SettingValue::Phases(_)
        | SettingValue::Windows(_) => {
            if let Some(showtime) = queue.showtime() {
                add_seating_setting(values, showtime, value);
            }
        }
    }
}

/// Adds a setting that names price bands or areas, which a round or a room's run does not have.
fn add_seating_setting(values: &mut AuditValues, showtime: &Showtime, value: SettingValue) {
    let area = |id: AreaId| Item {
        key: id.0.to_string(),
        label: showtime.layout.map.area(id).map(|it| it.name.clone()).unwrap_or_default(),
    };
    match value {
        SettingValue::Price(band, it) => values.add_for(&Item::named(band_name(showtime, band)), "price", it),
        SettingValue::Types(types) => add_types(values, showtime, &types),
        SettingValue::AreaCapacity(id, it) => values.add_for(&area(id), "capacity", it),
        SettingValue::AreaBlock(id, it) => values.add_for(&area(id), "blocked", it),
        SettingValue::Phases(phases) => add_phases(values, showtime, &phases),
        SettingValue::Windows(windows) => add_windows(values, showtime, &windows),
        _ => {}
    }
}

fn band_name(showtime: &Showtime, band: CategoryId) -> &str {
    showtime.layout.map.categories.get(usize::from(band.0)).map_or("", |it| it.name.as_str())
}

fn describe_audience(audience: &SaleAudience) -> String {
    match audience {
        SaleAudience::Anybody => "anybody".to_owned(),
        SaleAudience::Confirmed => "confirmed".to_owned(),
        SaleAudience::Invited => "invited".to_owned(),
        SaleAudience::Provider(name) => format!("provider {name}"),
        SaleAudience::Shop => "shop".to_owned(),
    }
}

/// The terms in the words of the API.
fn describe_pass_terms(PassTerms { transfers, code_hours, checks_names }: PassTerms) -> String {
    let transfers = match transfers {
        TransferPolicy::Always => "always".to_owned(),
        TransferPolicy::FromHours(hours) => format!("{hours}h"),
        TransferPolicy::Never => "never".to_owned(),
    };
    let codes = code_hours.map_or("at once".to_owned(), |hours| format!("{hours}h"));
    format!("transfers {transfers}, codes {codes}, names {}", if checks_names { "on" } else { "off" })
}

/// Like [`note_settings`], for a change of the ticket types alone.
pub(in crate::services) fn note_types(showtime: &Showtime, before: &[TypeSettings], after: &[TypeSettings]) {
    note_changes(Some(before), Some(after), |values, types| add_types(values, showtime, types));
}

fn add_types(values: &mut AuditValues, showtime: &Showtime, types: &[TypeSettings]) {
    for (position, settings) in types.iter().enumerate() {
        let TypeSettings { ticket_type, limits: TypeLimits { quota, until }, is_tier } = settings;
        let TicketType { name, condition, prices, per_order_max, audience, tax_rate, is_retired } = ticket_type;
        // A type keeps its position when it is renamed.
        let item = Item { key: format!("type {position}"), label: name.clone() };
        values.add_for(&item, "name", name);
        values.add_for(&item, "condition", condition);
        for (band, price) in showtime.layout.map.categories.iter().zip(prices) {
            let price = price.map(|amount| Money { amount, currency: showtime.info.currency });
            values.add_for(&item.part(&band.name), "price", price);
        }
        values.add_for(&item, "per-order", per_order_max);
        let audience = match audience {
            TicketAudience::Anybody => "anybody",
            TicketAudience::PromoCode => "promoCode",
            TicketAudience::Counter => "counter",
            TicketAudience::Companion => "companion",
        };
        values.add_for(&item, "admits", audience);
        values.add_for(&item, "tax-rate", tax_rate);
        values.add_for(&item, "enabled", !*is_retired);
        values.add_for(&item, "quota", quota);
        values.add_for(&item, "until", until);
        values.add_for(&item, "tier", is_tier);
    }
}

fn add_phases(values: &mut AuditValues, showtime: &Showtime, phases: &[SalePhase]) {
    let mut namesakes = BTreeMap::<&str, u32>::new();
    for SalePhase { name, starts_at, gate, prices, seats_per_buyer_max, rate_per_minute } in phases {
        let count = namesakes.entry(name).or_default();
        *count += 1;
        let item = Item { key: format!("phase {count} {name}"), label: name.clone() };
        values.add_for(&item, "phase-starts", starts_at);
        if let Some(Gate { admits, needs_work }) = gate {
            values.add_for(&item, "admits", describe_audience(admits));
            values.add_for(&item, "bot-protection", needs_work);
        }
        for (&band, &amount) in prices {
            let price = Money { amount, currency: showtime.info.currency };
            values.add_for(&item.part(band_name(showtime, band)), "phase-price", price);
        }
        values.add_for(&item, "per-buyer", seats_per_buyer_max);
        values.add_for(&item, "rate", rate_per_minute);
    }
}

fn add_windows(values: &mut AuditValues, showtime: &Showtime, windows: &[EntryWindow]) {
    for (index, EntryWindow { from, until, categories }) in windows.iter().enumerate() {
        let item = Item::named(&(index + 1).to_string());
        let bands: Vec<String> = categories.iter().map(|&band| band_name(showtime, band).to_owned()).collect();
        values.add_for(&item, "entry-from", from);
        values.add_for(&item, "entry-until", until);
        values.add_for(&item, "entry-bands", bands);
    }
}

/// Names a promo code, and notes its changed settings. `before` is `None` for a new code.
pub(in crate::services) fn note_promo_code(
    showtime: &Showtime,
    types: &[TypeSettings],
    code: &str,
    before: Option<&PromoSettings>,
    after: Option<&PromoSettings>,
) {
    audit_notes::change("promo-code", "", code);
    let type_name = |id: TicketTypeId| {
        let found = usize::from(id.0).checked_sub(1).and_then(|index| types.get(index));
        found.map_or("full price", |it| it.ticket_type.name.as_str()).to_owned()
    };
    note_changes(before, after, |values, settings| {
        for value in settings.values() {
            match value {
                PromoValue::Effect(PromoEffect::Percent(it)) => values.add("percent-off", u32::from(it)),
                PromoValue::Effect(PromoEffect::Amount(amount)) => {
                    values.add("amount-off", Money { amount, currency: showtime.info.currency });
                }
                PromoValue::Effect(PromoEffect::Unlock(id)) => values.add("unlocks", type_name(id)),
                PromoValue::UsesMax(it) => values.add("uses", it),
                PromoValue::Until(it) => values.add("until", it),
                PromoValue::TicketsMax(it) => values.add("per-order", it),
                PromoValue::ExcludedTypes(ids) => {
                    values.add("excluded-types", ids.into_iter().map(&type_name).collect::<Vec<_>>());
                }
            }
        }
    });
}

/// Notes the changed settings of a round and its tour.
pub(in crate::services) fn note_round(before: &RoundSettings, after: &RoundSettings) {
    note_changes(Some(before), Some(after), |values, settings| {
        for value in settings.values() {
            match value {
                RoundValue::Name(it) => values.add("name", it),
                RoundValue::BallotTurn(it) => values.add("ballot-turn", it),
                RoundValue::TourSeatsMax(it) => values.add("per-buyer", it),
                RoundValue::TourCountsAddresses(it) => values.add("limit-by-address", it),
                RoundValue::TourHasReview(it) => values.add("review", it),
                RoundValue::Cap(it) => values.add(
                    "cap",
                    it.map(|cap| match cap {
                        RoundCap::Tickets(tickets) => tickets.to_string(),
                        RoundCap::Percent(percent) => format!("{percent}%"),
                    }),
                ),
            }
        }
    });
}
