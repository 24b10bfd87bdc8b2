//! Fills and parses the forms for a ticket type and for a promo code.

use super::planner::prices::{format_amount, parse_amount};
use crate::cache::Showtime;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::services::TicketTypeSpec;
use std::collections::BTreeMap;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{
    Currency, Money, PromoCode, PromoEffect, PromoLimits, TicketAudience, TicketTypeId, TypeLimits, TypeSettings,
    normalise_promo_code,
};
use vestibule_seatlist::whole_number;
use vestibule_web::minor_digits;

const AUDIENCES: [TicketAudience; 4] =
    [TicketAudience::Anybody, TicketAudience::PromoCode, TicketAudience::Counter, TicketAudience::Companion];

pub(super) const fn audience_name(audience: TicketAudience) -> &'static str {
    match audience {
        TicketAudience::Anybody => "anybody",
        TicketAudience::PromoCode => "code",
        TicketAudience::Counter => "counter",
        TicketAudience::Companion => "companion",
    }
}

pub(super) fn text_of(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

pub(super) fn positive(text: &str) -> Option<u32> {
    whole_number(text).filter(|&number| number > 0)
}

pub(super) fn type_values(
    settings: &TypeSettings,
    currency: Currency,
    clock: &VenueTimeZone,
) -> BTreeMap<String, String> {
    let TypeSettings { ticket_type: it, limits, .. } = settings;
    let digits = minor_digits(&currency.to_string());
    let prices =
        it.prices.iter().enumerate().map(|(at, price)| {
            (format!("type-price-{at}"), text_of(price.map(|amount| format_amount(amount, digits))))
        });
    let fields = [
        ("type-name", it.name.clone()),
        ("type-condition", it.condition.clone()),
        ("type-audience", audience_name(it.audience).to_owned()),
        ("type-max", text_of(it.per_order_max)),
        ("type-tier", if settings.is_tier() { "yes" } else { "no" }.to_owned()),
        ("type-quota", text_of(limits.quota)),
        ("type-until", text_of(limits.until.map(|at| clock.format(at)))),
        ("type-tax", text_of(it.tax_rate.map(TaxPercent::from))),
        ("type-retired", text_of(it.is_retired.then_some(1))),
    ];
    fields.into_iter().map(|(name, value)| (name.to_owned(), value)).chain(prices).collect()
}

/// The service validates the name and the condition.
pub(super) fn parse_type(
    form: &Form,
    showtime: &Showtime,
    clock: &VenueTimeZone,
) -> Result<TicketTypeSpec, FieldErrors> {
    let mut reader = FormReader::new(form);
    let currency = showtime.info.currency;
    let mut prices = BTreeMap::new();
    for (at, category) in showtime.layout.map.categories.iter().enumerate() {
        let parse = |text: &str| parse_amount(text, &currency.to_string()).ok();
        if let Some(amount) = reader.optional(&format!("type-price-{at}"), "price", parse) {
            prices.insert(category.name.clone(), Money { amount, currency });
        }
    }
    if prices.is_empty() && !reader.has_errors() {
        reader.reject("type-price-0", "type-prices");
    }
    let parse_audience = |text: &str| AUDIENCES.into_iter().find(|&audience| audience_name(audience) == text);
    let audience = reader.required("type-audience", "choice", parse_audience);
    let tax_rate = |text: &str| text.trim_end_matches('%').parse::<TaxPercent>().ok().map(Into::into);
    let mut spec = TicketTypeSpec {
        name: reader.required_text("type-name").to_owned(),
        condition: form.text("type-condition").to_owned(),
        prices,
        per_order_max: reader.optional("type-max", "number", positive),
        audience: audience.map(Into::into).unwrap_or_default(),
        tax_rate: reader.optional("type-tax", "type-tax", tax_rate),
        is_retired: form.has("type-retired"),
        quota: reader.optional("type-quota", "number", whole_number),
        until: reader.optional_time("type-until", clock),
        is_tier: None,
    };
    let is_for_anybody = audience == Some(TicketAudience::Anybody);
    let is_tier = reader.optional("type-tier", "choice", |text| ["yes", "no"].contains(&text).then_some(text == "yes"));
    if is_tier == Some(true) && (!is_for_anybody || spec.limits() == TypeLimits::default()) {
        reader.reject("type-tier", "type-tier");
    }
    // An answer that equals the default is not stored, so that it needs no particular cluster version.
    let resolved = spec.resolve(&showtime.layout.map, currency);
    let by_default = resolved.is_ok_and(|it| spec.settings(it).is_tier());
    spec.is_tier = is_tier.filter(|is_tier| *is_tier != by_default);
    reader.finish(spec)
}

pub(super) fn code_values(promo: &PromoCode, currency: Currency, clock: &VenueTimeZone) -> BTreeMap<String, String> {
    let (effect, value) = match promo.effect {
        PromoEffect::Percent(percent) => ("percent".to_owned(), percent.to_string()),
        PromoEffect::Amount(amount) => {
            ("amount".to_owned(), format_amount(amount, minor_digits(&currency.to_string())))
        }
        PromoEffect::Unlock(it) => (it.0.to_string(), String::new()),
    };
    let fields = [
        ("promo-code", promo.code.clone()),
        ("promo-effect", effect),
        ("promo-value", value),
        ("promo-max", text_of(promo.uses_max)),
        ("promo-until", text_of(promo.until.map(|until| clock.format(until)))),
    ];
    fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// `promo-effect` is `percent`, `amount` or the number of a ticket type. The service validates the code itself.
pub(super) fn parse_code(
    form: &Form,
    currency: Currency,
    clock: &VenueTimeZone,
) -> Result<(PromoCode, PromoLimits), FieldErrors> {
    let mut reader = FormReader::new(form);
    let effect = read_effect(&mut reader, currency);
    let uses_max = reader.optional("promo-max", "number", positive);
    let until = reader.optional_time("promo-until", clock);
    let limits = PromoLimits {
        tickets_max: reader.optional("promo-tickets", "number", positive),
        excluded_types: (0..=vestibule_engine::TICKET_TYPES_MAX as u8)
            .filter(|it| form.has(&format!("promo-exclude-{it}")))
            .map(TicketTypeId)
            .collect(),
    };
    let Some(effect) = effect else { return Err(reader.into_errors()) };
    let code = normalise_promo_code(form.text("promo-code"));
    reader.finish((PromoCode { code, effect, uses_max, until }, limits))
}

fn read_effect(reader: &mut FormReader<'_>, currency: Currency) -> Option<PromoEffect> {
    match reader.text("promo-effect") {
        "percent" => reader.required("promo-value", "promo-percent", |text| {
            let percent = text.trim_end_matches(['%', ' ']).parse().ok()?;
            (1..=100).contains(&percent).then_some(PromoEffect::Percent(percent))
        }),
        "amount" => reader.required("promo-value", "amount", |text| {
            let amount = parse_amount(text, &currency.to_string()).ok()?;
            (amount > 0).then_some(PromoEffect::Amount(amount))
        }),
        // A discount next to an unlocked type would be ignored.
        _ if !reader.text("promo-value").is_empty() => {
            reader.reject("promo-value", "promo-unlock");
            None
        }
        _ => reader
            .required("promo-effect", "choice", |text| Some(PromoEffect::Unlock(TicketTypeId(text.parse().ok()?)))),
    }
}

pub(super) fn limit_values(limits: &PromoLimits) -> impl Iterator<Item = (String, String)> {
    let excluded = limits.excluded_types.iter().map(|it| (format!("promo-exclude-{}", it.0), "1".to_owned()));
    excluded.chain([("promo-tickets".to_owned(), text_of(limits.tickets_max))])
}
