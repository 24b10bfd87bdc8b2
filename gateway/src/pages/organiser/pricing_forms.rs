//! Fills and parses the forms for a ticket type and for a promo code.

use super::edited_fields::FieldErrors;
use super::planner::local_time::VenueTimeZone;
use super::planner::prices::{format_amount, parse_amount};
use crate::cache::Showtime;
use crate::pages::form::Form;
use crate::services::TicketTypeSpec;
use std::collections::BTreeMap;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{
    Currency, Money, PromoCode, PromoEffect, PromoLimits, TicketAudience, TicketType, TicketTypeId, TypeLimits,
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

/// Parses a field that may be empty. If `parse` fails, records `error`.
pub(super) fn optional<T>(
    (form, wrong): (&Form, &mut FieldErrors),
    (name, error): (&str, &'static str),
    parse: impl FnOnce(&str) -> Option<T>,
) -> Option<T> {
    let value = parse(Some(form.text(name)).filter(|text| !text.is_empty())?);
    if value.is_none() {
        wrong.insert(name.to_owned(), error);
    }
    value
}

pub(super) fn positive(text: &str) -> Option<u32> {
    whole_number(text).filter(|&number| number > 0)
}

pub(super) fn type_values(
    it: &TicketType,
    limits: TypeLimits,
    currency: Currency,
    clock: &VenueTimeZone,
) -> BTreeMap<String, String> {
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
        ("type-quota", text_of(limits.quota)),
        ("type-until", text_of(limits.until.map(|at| clock.format(at)))),
        ("type-tax", text_of(it.tax_rate.map(TaxPercent))),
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
    let (mut wrong, mut prices, currency) = (FieldErrors::new(), BTreeMap::new(), showtime.info.currency);
    for (at, category) in showtime.layout.map.categories.iter().enumerate() {
        let parse = |text: &str| parse_amount(text, &currency.to_string()).ok();
        let amount = optional((form, &mut wrong), (format!("type-price-{at}").as_str(), "price"), parse);
        prices.extend(amount.map(|amount| (category.name.clone(), Money { amount, currency })));
    }
    if prices.is_empty() && wrong.is_empty() {
        wrong.insert("type-price-0".to_owned(), "type-prices");
    }
    let audience = AUDIENCES.into_iter().find(|&audience| audience_name(audience) == form.text("type-audience"));
    if audience.is_none() {
        wrong.insert("type-audience".to_owned(), "choice");
    }
    if form.text("type-name").is_empty() {
        wrong.insert("type-name".to_owned(), "needed");
    }
    let tax_rate = |text: &str| text.trim_end_matches('%').parse::<TaxPercent>().ok().map(|percent| percent.0);
    let spec = TicketTypeSpec {
        name: form.text("type-name").to_owned(),
        condition: form.text("type-condition").to_owned(),
        prices,
        per_order_max: optional((form, &mut wrong), ("type-max", "number"), positive),
        audience: audience.map(Into::into).unwrap_or_default(),
        tax_rate: optional((form, &mut wrong), ("type-tax", "type-tax"), tax_rate),
        is_retired: form.has("type-retired"),
        quota: optional((form, &mut wrong), ("type-quota", "number"), whole_number),
        until: optional((form, &mut wrong), ("type-until", "time"), |text| clock.parse(text, "first", &[]).ok()),
    };
    if wrong.is_empty() { Ok(spec) } else { Err(wrong) }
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
    let (mut wrong, value) = (FieldErrors::new(), form.text("promo-value"));
    let effect = match form.text("promo-effect") {
        "percent" => (value.trim_end_matches(['%', ' ']).parse::<u8>().ok())
            .filter(|percent| (1..=100).contains(percent))
            .map(PromoEffect::Percent)
            .ok_or(("promo-value", "promo-percent")),
        "amount" => (parse_amount(value, &currency.to_string()).ok().filter(|&amount| amount > 0))
            .map(PromoEffect::Amount)
            .ok_or(("promo-value", "amount")),
        // A discount next to an unlocked type would be ignored.
        _ if !value.is_empty() => Err(("promo-value", "promo-unlock")),
        number => number.parse().map(|it| PromoEffect::Unlock(TicketTypeId(it))).or(Err(("promo-effect", "choice"))),
    };
    let uses_max = optional((form, &mut wrong), ("promo-max", "number"), positive);
    let until = optional((form, &mut wrong), ("promo-until", "time"), |text| clock.parse(text, "first", &[]).ok());
    let mut limits = PromoLimits::default();
    limits.tickets_max = optional((form, &mut wrong), ("promo-tickets", "number"), positive);
    limits.excluded_types = (0..=vestibule_engine::TICKET_TYPES_MAX as u8)
        .filter(|it| form.has(&format!("promo-exclude-{it}")))
        .map(TicketTypeId)
        .collect();
    match effect {
        Ok(effect) if wrong.is_empty() => {
            return Ok((
                PromoCode { code: normalise_promo_code(form.text("promo-code")), effect, uses_max, until },
                limits,
            ));
        }
        Ok(_) => {}
        Err((name, error)) => wrong.extend([(name.to_owned(), error)]),
    }
    Err(wrong)
}

pub(super) fn limit_values(limits: &PromoLimits) -> impl Iterator<Item = (String, String)> {
    let excluded = limits.excluded_types.iter().map(|it| (format!("promo-exclude-{}", it.0), "1".to_owned()));
    excluded.chain([("promo-tickets".to_owned(), text_of(limits.tickets_max))])
}
