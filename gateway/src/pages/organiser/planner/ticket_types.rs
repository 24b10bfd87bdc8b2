//! The ticket types in the prices step. A quota or an end makes a type a tier.

use super::context::PlannerContext;
use crate::common::spreadsheet::decimal;
use crate::pages::organiser::edit_conflicts::Field;
use crate::pages::organiser::fields::{PlannerErrors, parse_number_field, submitted_or_saved};
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::{moment, money};
use crate::services::TicketTypeSpec;
use vestibule_engine::{Currency, Money, TICKET_TYPES_MAX};
use vestibule_seatlist::ListedTicketType;
use vestibule_web::minor_digits;
use vestibule_web::views::{PlannedTypeRow, PlannerFieldError, SavedType};

/// The number of empty rows for new types.
const NEW_ROWS: usize = 3;
const QUOTA_MAX: u32 = 10_000_000;

fn saved_type(spec: &TicketTypeSpec, zone: Option<&str>) -> SavedType {
    let has_limits = spec.quota.is_some() || spec.until.is_some();
    SavedType {
        name: spec.name.clone(),
        prices: spec.prices.iter().map(|(band, &price)| (band.clone(), money(price))).collect(),
        until: spec.until.map(|at| moment(at, zone)),
        is_tier: spec.is_tier.unwrap_or(has_limits && spec.condition.is_empty()),
    }
}

/// Reads the rows. A saved type whose name is cleared is removed.
pub(super) fn apply_form(
    context: &mut PlannerContext,
    form: &Form,
    currency: Currency,
    parse_amount: impl Fn(&str) -> Result<i64, PlannerFieldError>,
    wrong: &mut PlannerErrors,
) {
    let Some(layout) = context.layout.as_ref().filter(|_| form.has("type-0")) else { return };
    let mut types: Vec<TicketTypeSpec> = Vec::new();
    for row in 0..TICKET_TYPES_MAX {
        let field = format!("type-{row}");
        let saved = context.outline.ticket_types.get(row);
        let mut spec = saved.cloned().unwrap_or_default();
        spec.name = form.text(&field).to_owned();
        spec.prices.clear();
        for (at, category) in layout.map.categories.iter().enumerate() {
            let field = format!("type-{row}-price-{at}");
            match Some(form.text(&field)).filter(|text| !text.is_empty()).map(&parse_amount) {
                Some(Ok(amount)) => spec.prices.extend([(category.name.clone(), Money { amount, currency })]),
                Some(Err(error)) => wrong.extend([(field, error)]),
                None => {}
            }
        }
        read_limits(context, form, row, &mut spec, wrong);
        if spec.name.is_empty() {
            if saved.is_none() && !spec.prices.is_empty() {
                wrong.insert(field, PlannerFieldError::Needed);
            }
            continue;
        }
        types.push(spec);
        if TicketTypeSpec::resolve_all(&types, &layout.map, currency).is_err() {
            types.pop();
            wrong.insert(field, PlannerFieldError::Text);
        }
    }
    // Rows refer to saved types by position, so a rejected form must not change the list.
    if wrong.is_empty() {
        context.outline.ticket_types = types;
    }
}

/// A form without these fields keeps the saved limits.
fn read_limits(
    context: &PlannerContext,
    form: &Form,
    row: usize,
    spec: &mut TicketTypeSpec,
    wrong: &mut PlannerErrors,
) {
    let [quota, until] = limit_fields(row);
    if !(form.has(&quota) || form.has(&until)) || spec.name.is_empty() {
        return;
    }
    spec.quota = (!form.text(&quota).is_empty()).then(|| parse_number_field(form, &quota, QUOTA_MAX, wrong));
    let saved = Vec::from_iter(spec.until.take());
    if form.text(&until).is_empty() {
        return;
    }
    match context.clock().parse(form.text(&until), form.text(&format!("{until}-which")), &saved) {
        Ok(at) if at > context.now || saved.contains(&at) => spec.until = Some(at),
        Ok(_) => wrong.extend([(until, PlannerFieldError::Passed)]),
        Err(error) => wrong.extend([(until, error)]),
    }
}

fn limit_fields(row: usize) -> [String; 2] {
    ["quota", "until"].map(|name| format!("type-{row}-{name}"))
}

/// The saved types and the empty rows.
pub(super) fn rows(context: &PlannerContext, form: Option<&Form>) -> Vec<PlannedTypeRow> {
    let Some(layout) = context.layout.as_ref() else { return Vec::new() };
    let saved = &context.outline.ticket_types;
    let view = |row: usize| {
        let price = |(at, category): (usize, &vestibule_engine::Category)| {
            let price = saved.get(row).and_then(|spec| spec.prices.get(&category.name));
            let text = || price.map(|&price| decimal(price)).unwrap_or_default();
            submitted_or_saved(form, &format!("type-{row}-price-{at}"), text)
        };
        let name = || saved.get(row).map(|spec| spec.name.clone()).unwrap_or_default();
        let spec = saved.get(row);
        let [quota, until] = limit_fields(row);
        let saved_quota = spec.and_then(|spec| spec.quota).map(|quota| quota.to_string());
        let saved_until = spec.and_then(|spec| spec.until).map(|at| context.clock().format(at));
        PlannedTypeRow {
            name: submitted_or_saved(form, &format!("type-{row}"), name),
            prices: layout.map.categories.iter().enumerate().map(price).collect(),
            quota: submitted_or_saved(form, &quota, || saved_quota.unwrap_or_default()),
            until: submitted_or_saved(form, &until, || saved_until.unwrap_or_default()),
            saved: spec.map(|spec| saved_type(spec, context.outline.effective_time_zone(&context.venues))),
        }
    };
    (0..TICKET_TYPES_MAX.min(saved.len() + NEW_ROWS)).map(view).collect()
}

/// The fields of the saved types, for detecting concurrent edits.
pub(super) fn fields(context: &PlannerContext) -> Vec<Field> {
    let mut fields = Vec::new();
    for (row, it) in rows(context, None).into_iter().take(context.outline.ticket_types.len()).enumerate() {
        fields.push(Field::new(&format!("type-{row}"), &it.name).of_group(format!("#{}", row + 1)));
        for (name, value) in limit_fields(row).iter().zip([&it.quota, &it.until]) {
            fields.push(Field::new(name, value).of_group(it.name.clone()));
        }
        let categories = context.layout.iter().flat_map(|layout| &layout.map.categories);
        for (at, (category, price)) in categories.zip(&it.prices).enumerate() {
            let group = format!("{}, {}", it.name, category.name);
            fields.push(Field::new(&format!("type-{row}-price-{at}"), price).of_group(group));
        }
    }
    fields
}

/// Adds a seat list's types to the draft, or replaces the prices of those with the same name. Call this after setting
/// the list's full prices.
pub(super) fn import(context: &mut PlannerContext, listed: &[ListedTicketType]) {
    let outline = &mut context.outline;
    if let Some(currency) = outline.currency {
        outline.ticket_types.iter_mut().for_each(|it| it.prices.retain(|_, price| price.currency == currency));
    }
    let target = context.layout.as_ref().zip(outline.currency);
    let mut unread = Vec::new();
    for ListedTicketType { name, prices, .. } in listed {
        let known = outline.ticket_types.iter().position(|it| it.name.eq_ignore_ascii_case(name));
        let has_room = known.is_some() || outline.ticket_types.len() < TICKET_TYPES_MAX;
        let Some((layout, currency)) = target.filter(|_| has_room) else {
            unread.push(format!("“{name}”"));
            continue;
        };
        let code = currency.to_string();
        let usable = prices.iter().filter(|(category, price)| {
            layout.map.categories.iter().any(|sold| sold.name == **category)
                && price.currency.as_ref().is_none_or(|named| *named == code)
        });
        let prices = usable
            .map(|(category, it)| (category.clone(), Money { amount: it.minor_units(minor_digits(&code)), currency }))
            .collect();
        match known {
            Some(index) => outline.ticket_types[index].prices = prices,
            None => outline.ticket_types.push(TicketTypeSpec { name: name.clone(), prices, ..Default::default() }),
        }
    }
    if !unread.is_empty() {
        outline.notes.push(["the file".to_owned(), format!("these columns are not read: {}", unread.join(", "))]);
    }
}
