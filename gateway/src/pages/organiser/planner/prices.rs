//! The prices step. A category without a price is not an error here; the review step lists it.

use super::context::PlannerContext;
use super::venue::seats_by_category;
use super::{currency, ticket_types};
use crate::pages::organiser::fields::{PlannerErrors, submitted_or_saved};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::money;
use crate::pages::shared::visit::Visit;
use vestibule_api::money::currencies;
use vestibule_engine::{Currency, Money, PRICE_MAX, TICKET_TYPES_MAX};
use vestibule_seatlist::{Price, PriceError};
use vestibule_web::minor_digits;
use vestibule_web::views::{CurrencyChoice, PlannerFieldError, PriceField, PricesStep, SavedField, SavedValue};

/// Parses user input such as `72`, `72.50` or `72,50 €` into minor units.
pub(in crate::pages::organiser) fn parse_amount(text: &str, code: &str) -> Result<i64, PlannerFieldError> {
    match Price::typed(text, code, minor_digits(code)) {
        Ok(amount) if amount <= PRICE_MAX => Ok(amount),
        Err(PriceError::Currency) => Err(PlannerFieldError::Currency),
        _ => Err(PlannerFieldError::Price),
    }
}

pub(in crate::pages::organiser) fn format_amount(amount: i64, digits: u32) -> String {
    let unit = 10_i64.pow(digits);
    match digits {
        0 => amount.to_string(),
        _ => format!("{}.{:0width$}", amount / unit, amount % unit, width = digits as usize),
    }
}

pub(super) fn fields(saved: &PlannerContext) -> Vec<Field> {
    let shown = view(saved, None);
    let price = |(at, band): (usize, &PriceField)| {
        Field::text(&format!("price-{at}"), &band.price).labelled("plan-price").of_item(&band.name)
    };
    let mut fields: Vec<Field> = shown.groups.iter().enumerate().map(price).collect();
    fields.push(ticket_types::field(&shown.ticket_types));
    if saved.outline.price_currency().is_some() {
        fields.push(Field::text("currency", &shown.currency).labelled("plan-currency"));
    }
    fields
}

pub(super) fn suggestion(saved: &PlannerContext) -> Option<Field> {
    saved.outline.price_currency().is_none().then(|| Field::text("currency", &view(saved, None).currency))
}

fn band_names(context: &PlannerContext) -> Vec<&str> {
    context.layout.iter().flat_map(|layout| &layout.corrected_map.categories).map(|it| it.name.as_str()).collect()
}

fn venue_id(context: &PlannerContext) -> String {
    context.outline.venue.map(|venue| venue.to_string()).unwrap_or_default()
}

/// The names of the bands that a form's page showed.
fn shown_bands(form: &Form) -> Vec<&str> {
    form.fields_with_prefix("band-").map(|(_, name)| name).collect()
}

/// Whether the draft has got another venue, or the venue other bands, since the form's page was loaded.
pub(super) fn is_for_other_bands(saved: &PlannerContext, form: &Form) -> bool {
    let has_same_bands = shown_bands(form).into_iter().eq(band_names(saved).into_iter().map(str::trim));
    form.has("venue") && (form.text("venue") != venue_id(saved) || !has_same_bands)
}

/// Like [`Visit::merge`]. A typed price also conflicts with a change of the venue or the currency that it was meant for.
pub(super) fn merge(visit: &mut Visit, saved: &PlannerContext, form: &Form, fields: &[Field]) -> Form {
    let mut conflicts = Vec::new();
    let conflict = |label: &str, text: &str| SavedField {
        label: label.to_owned(),
        item: None,
        value: SavedValue::Text(text.to_owned()),
    };
    let merged = if is_for_other_bands(saved, form) {
        conflicts.push(conflict("plan-house", saved.layout.as_ref().map_or("", |layout| layout.name.as_str())));
        visit.merge(&move_to_bands(form, &band_names(saved)), fields)
    } else {
        visit.merge(form, fields)
    };
    let has_typed_prices = merged.is_edited(ticket_types::FIELD)
        || (0..band_names(saved).len()).any(|at| merged.is_edited(&format!("price-{at}")));
    if has_typed_prices && form.has("currency") && form.text("currency") != merged.text("currency") {
        conflicts.push(conflict("plan-currency", merged.text("currency")));
    }
    if !conflicts.is_empty() {
        conflicts.extend(visit.frame.conflicts.take().unwrap_or_default());
        visit.frame.conflicts = Some(conflicts);
    }
    merged
}

/// Inputs refer to bands by position. This moves each price to the band of the same name, and drops the others.
fn move_to_bands(form: &Form, bands: &[&str]) -> Form {
    let shown = shown_bands(form);
    let mut moved = form.clone();
    let rows = (0..TICKET_TYPES_MAX).map(|row| format!("type-{row}")).filter(|row| form.has(row));
    for prefix in rows.map(|row| format!("{row}-price-")).chain(["price-".to_owned()]) {
        for (at, _) in form.fields_with_prefix(&prefix) {
            moved.set(&format!("{prefix}{at}"), Vec::new());
        }
        for (at, band) in bands.iter().enumerate() {
            if let Some(before) = shown.iter().position(|name| *name == band.trim()) {
                moved.set(&format!("{prefix}{at}"), vec![form.text(&format!("{prefix}{before}")).to_owned()]);
            }
        }
    }
    // The page has seen none of the saved values, so each one that differs from a typed one is a conflict.
    moved.set("seen", vec!["venue:other".to_owned()]);
    moved
}

pub(super) fn apply_form(context: &mut PlannerContext, form: &Form) -> PlannerErrors {
    let mut wrong = PlannerErrors::new();
    let code = form.text("currency");
    let currency = currencies().find(|known| *known == code).and_then(Currency::new);
    let Some(layout) = &context.layout else { return wrong };
    let Some(currency) = currency else {
        wrong.insert("currency".to_owned(), PlannerFieldError::Needed);
        return wrong;
    };
    let outline = &mut context.outline;
    let is_currency_changed = outline.price_currency() != Some(currency);
    outline.currency = Some(currency);
    outline.prices.clear();
    for (at, category) in layout.corrected_map.categories.iter().enumerate() {
        let field = format!("price-{at}");
        let text = form.text(&field);
        if text.is_empty() {
            continue;
        }
        match parse_amount(text, code) {
            Ok(amount) => drop(outline.prices.insert(category.name.clone(), Money { amount, currency })),
            Err(error) => drop(wrong.insert(field, error)),
        }
    }
    if is_currency_changed || form.is_edited(ticket_types::FIELD) {
        ticket_types::apply_form(context, form, currency, |text| parse_amount(text, code), &mut wrong);
    }
    wrong
}

/// The price of this many seats.
fn multiply_price(price: Money, seats: u64) -> Money {
    let seats = i64::try_from(seats).unwrap_or(i64::MAX);
    Money { amount: price.amount.saturating_mul(seats), ..price }
}

/// The revenue if everything is sold; `None` while a category has no price.
pub(super) fn sold_out_total(context: &PlannerContext) -> Option<Money> {
    let map = &context.layout.as_ref()?.map;
    let mut total: Option<Money> = None;
    for (category, seats) in map.categories.iter().zip(seats_by_category(map)) {
        let part = multiply_price(*context.outline.prices.get(&category.name)?, seats);
        let sum = total.map_or(0, |total| total.amount);
        total = Some(Money { amount: sum.saturating_add(part.amount), ..part });
    }
    total
}

pub(super) fn view(context: &PlannerContext, form: Option<&Form>) -> PricesStep {
    let outline = &context.outline;
    let kept = outline.price_currency();
    let currency = submitted_or_saved(form, "currency", || {
        let venue = context.venues.iter().find(|venue| Some(venue.venue) == outline.venue);
        let usual =
            || currency::of_venue(venue, outline.effective_time_zone(&context.venues)).unwrap_or_default().to_owned();
        kept.map_or_else(usual, |currency| currency.to_string())
    });
    let Some(layout) = &context.layout else { return PricesStep { currency, ..PricesStep::default() } };
    let seats = seats_by_category(&layout.corrected_map);
    let digits = minor_digits(&currency);
    let group = |(at, (category, &seats)): (usize, (&vestibule_engine::Category, &u64))| {
        let price = outline.prices.get(&category.name);
        PriceField {
            name: category.name.clone(),
            seats,
            price: submitted_or_saved(form, &format!("price-{at}"), || {
                price.map(|price| format_amount(price.amount, digits)).unwrap_or_default()
            }),
            total: price.map(|&price| money(multiply_price(price, seats))),
        }
    };
    let is_unpriced = |name: &&String| !outline.prices.contains_key(*name);
    PricesStep {
        venue: venue_id(context),
        ticket_types: ticket_types::rows(context, form),
        // Before this step is first saved, all prices are missing, so nothing is marked.
        missing: match kept {
            Some(_) => layout.corrected_map.categories.iter().map(|it| &it.name).filter(is_unpriced).cloned().collect(),
            None => Vec::new(),
        },
        currencies: currencies()
            .map(|code| CurrencyChoice { code: code.to_owned(), unit: 10_u32.pow(minor_digits(code)) })
            .collect(),
        groups: layout.corrected_map.categories.iter().zip(&seats).enumerate().map(group).collect(),
        seats: seats.iter().sum(),
        total: sold_out_total(context).map(money),
        currency,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prices_accept_common_formats() {
        for (text, code, wanted) in [
            ("72", "EUR", Ok(7_200)),
            ("72.5", "EUR", Ok(7_250)),
            ("72,50 €", "EUR", Ok(7_250)),
            ("£35", "GBP", Ok(3_500)),
            ("£35", "EUR", Err(PlannerFieldError::Currency)),
            ("0", "EUR", Ok(0)),
            ("9500", "JPY", Ok(9_500)),
            ("1,234", "EUR", Err(PlannerFieldError::Price)),
            ("1,234", "KWD", Ok(1_234)),
            ("-1", "EUR", Err(PlannerFieldError::Price)),
            ("99999999999999999999", "EUR", Err(PlannerFieldError::Price)),
        ] {
            assert_eq!(parse_amount(text, code), wanted, "{text}");
        }
        assert_eq!([format_amount(7_205, 2), format_amount(9_500, 0)], ["72.05", "9500"]);
    }
}
