//! The fields of the forms for a ticket type, a promo code and a showtime's own tax rate.

use super::planner::prices::{format_amount, parse_amount};
use super::row_list::parse_time;
use crate::cache::Showtime;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader, positive, text_of};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::services::TicketTypeSpec;
use std::collections::BTreeMap;
use vestibule_api::bodies::pricing::TaxPercent;
use vestibule_engine::{
    Currency, Money, PromoEffect, PromoSettings, ShowtimeSettings, TICKET_TYPES_MAX, TicketAudience, TicketTypeId,
    TypeLimits, TypeSettings,
};
use vestibule_seatlist::whole_number;
use vestibule_web::{Words, minor_digits};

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

pub(super) fn type_fields(settings: &TypeSettings, showtime: &Showtime, clock: &VenueTimeZone) -> Vec<Field> {
    let TypeSettings { ticket_type: it, limits, .. } = settings;
    let audience = audience_name(it.audience);
    let tier = if settings.is_tier() { "yes" } else { "no" };
    let mut fields = vec![
        Field::text("type-name", &it.name),
        Field::text("type-condition", &it.condition),
        Field::text("type-audience", audience).shown_as_key(&format!("pricing-for-{audience}")),
        Field::text("type-max", &text_of(it.per_order_max)),
        Field::text("type-tier", tier).shown_as_key(&format!("pricing-tier-{tier}")),
        Field::text("type-quota", &text_of(limits.quota)),
        Field::time("type-until", &text_of(limits.until.map(|at| clock.format(at)))),
        Field::text("type-tax", &text_of(it.tax_rate.map(TaxPercent::from))),
        Field::checkbox("type-retired", it.is_retired).labelled("pricing-retire"),
    ];
    let digits = minor_digits(&showtime.info.currency.to_string());
    for (at, (band, price)) in showtime.layout.map.categories.iter().zip(&it.prices).enumerate() {
        let price = text_of(price.map(|amount| format_amount(amount, digits)));
        fields.push(Field::text(&format!("type-price-{at}"), &price).labelled("plan-prices").of_item(&band.name));
    }
    fields
}

/// `saved` is the edited type. The service validates the name and the condition.
pub(super) fn parse_type(
    form: &Form,
    saved: Option<&TypeSettings>,
    showtime: &Showtime,
    clock: &VenueTimeZone,
) -> Result<TicketTypeSpec, FieldErrors> {
    let parse_until = |text: &str| parse_time(text, clock, saved.and_then(|it| it.limits.until).into_iter());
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
        until: reader.optional("type-until", "time", parse_until),
        is_tier: None,
    };
    let is_for_anybody = audience == Some(TicketAudience::Anybody);
    let is_tier = reader.optional("type-tier", "choice", |text| ["yes", "no"].contains(&text).then_some(text == "yes"));
    if is_tier == Some(true) && (!is_for_anybody || spec.limits() == TypeLimits::default()) {
        reader.reject("type-tier", "type-tier");
    }
    // An answer that equals the default is not stored, unless it already is.
    let resolved = spec.resolve(&showtime.layout.map, currency);
    let by_default = resolved.is_ok_and(|it| spec.settings(it).is_tier());
    spec.is_tier =
        is_tier.filter(|is_tier| *is_tier != by_default || saved.is_some_and(|it| it.is_tier == Some(*is_tier)));
    reader.finish(spec)
}

pub(super) fn code_fields(
    promo: &PromoSettings,
    types: &[TypeSettings],
    currency: Currency,
    clock: &VenueTimeZone,
    words: Words,
) -> Vec<Field> {
    let name_of = |id: TicketTypeId| {
        let settings = usize::from(id.0).checked_sub(1).and_then(|index| types.get(index));
        settings.map_or_else(|| words.word("pricing-full"), |it| it.ticket_type.name.clone())
    };
    let (effect, value) = match promo.effect {
        PromoEffect::Percent(percent) => ("percent".to_owned(), percent.to_string()),
        PromoEffect::Amount(amount) => {
            ("amount".to_owned(), format_amount(amount, minor_digits(&currency.to_string())))
        }
        PromoEffect::Unlock(it) => (it.0.to_string(), String::new()),
    };
    let offer = match promo.effect {
        PromoEffect::Percent(_) => words.say("pricing-percent-off", &[("percent", &value)]),
        PromoEffect::Amount(_) => words.say("pricing-amount-off", &[("amount", &format!("{value} {currency}"))]),
        PromoEffect::Unlock(it) => words.say("pricing-unlocks", &[("name", &name_of(it))]),
    };
    let effect = vec![("promo-effect".to_owned(), effect), ("promo-value".to_owned(), value)];
    let excluded = promo.excluded_types.iter().map(|it| (format!("promo-exclude-{}", it.0), "1".to_owned()));
    let excluded_names = Vec::from_iter(promo.excluded_types.iter().copied().map(name_of)).join(", ");
    vec![
        // The number means nothing without its unit, so both change together.
        Field::list("promo-effect", &["promo-effect", "promo-value"], effect, offer),
        Field::text("promo-max", &text_of(promo.uses_max)),
        Field::time("promo-until", &text_of(promo.until.map(|until| clock.format(until)))),
        Field::text("promo-tickets", &text_of(promo.tickets_max)),
        Field::list("promo-exclude", &["promo-exclude-"], excluded.collect(), excluded_names)
            .labelled("pricing-exclude"),
    ]
}

/// `saved` is the edited code. `promo-effect` is `percent`, `amount` or the number of a ticket type.
pub(super) fn parse_code(
    form: &Form,
    saved: Option<&PromoSettings>,
    currency: Currency,
    clock: &VenueTimeZone,
) -> Result<PromoSettings, FieldErrors> {
    let mut reader = FormReader::new(form);
    let effect = read_effect(&mut reader, currency);
    let uses_max = reader.optional("promo-max", "number", positive);
    let parse_until = |text: &str| parse_time(text, clock, saved.and_then(|it| it.until).into_iter());
    let until = reader.optional("promo-until", "time", parse_until);
    let tickets_max = reader.optional("promo-tickets", "number", positive);
    let excluded = (0..=TICKET_TYPES_MAX as u8).filter(|it| form.has(&format!("promo-exclude-{it}")));
    let excluded_types = excluded.map(TicketTypeId).collect();
    let Some(effect) = effect else { return Err(reader.into_errors()) };
    reader.finish(PromoSettings { effect, uses_max, until, tickets_max, excluded_types })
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

pub(super) fn tax_fields(settings: &ShowtimeSettings) -> Vec<Field> {
    vec![
        Field::text("own-rate", &text_of(settings.tax_rate.map(TaxPercent::from))),
        Field::text("exemptionNote", &settings.exemption_note),
    ]
}
