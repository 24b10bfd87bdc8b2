//! The ticket types in the prices step. Each row has every setting of its type, so that none is hidden.

use super::context::PlannerContext;
use crate::common::spreadsheet::decimal;
use crate::http::problem::Problem;
use crate::pages::organiser::fields::{PlannerErrors, parse_number_field};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::text_of;
use crate::pages::shared::view_models::{moment, money};
use crate::services::TicketTypeSpec;
use vestibule_api::bodies::pricing::{TaxPercent, TicketAudienceName};
use vestibule_engine::{Category, Currency, Money, SEATS_PER_HOLD_MAX, TICKET_TYPES_MAX, TypeLimits};
use vestibule_seatlist::ListedTicketType;
use vestibule_web::minor_digits;
use vestibule_web::views::{PlannedTypeRow, PlannerFieldError, SavedType};

/// The name of the list among the step's fields.
pub(super) const FIELD: &str = "types";
/// The number of empty rows for new types.
const NEW_ROWS: usize = 3;
const QUOTA_MAX: u32 = 10_000_000;
/// The options of a row's audience. An empty row must submit only empty values.
const AUDIENCES: [(&str, TicketAudienceName); 4] = [
    ("", TicketAudienceName::Anybody),
    ("code", TicketAudienceName::PromoCode),
    ("counter", TicketAudienceName::Counter),
    ("companion", TicketAudienceName::Companion),
];

fn bands(context: &PlannerContext) -> &[Category] {
    context.layout.as_ref().map_or(&[], |layout| layout.corrected_map.categories.as_slice())
}

fn saved_row(context: &PlannerContext, spec: &TicketTypeSpec) -> PlannedTypeRow {
    let zone = context.outline.effective_time_zone(&context.venues);
    let price = |band: &Category| text_of(spec.prices.get(&band.name).map(|&price| decimal(price)));
    PlannedTypeRow {
        name: spec.name.clone(),
        prices: bands(context).iter().map(price).collect(),
        tier: text_of(spec.is_sold_as_tier().then_some("yes")),
        quota: text_of(spec.quota),
        until: text_of(spec.until.map(|at| context.clock().format(at))),
        audience: text_of(AUDIENCES.iter().find(|(_, audience)| *audience == spec.audience).map(|(name, _)| name)),
        condition: spec.condition.clone(),
        max: text_of(spec.per_order_max),
        tax: text_of(spec.tax_rate.map(TaxPercent::from)),
        saved: Some(SavedType {
            name: spec.name.clone(),
            prices: spec.prices.iter().map(|(band, &price)| (band.clone(), money(price))).collect(),
            until: spec.until.map(|at| moment(at, zone)),
        }),
    }
}

fn typed_row(context: &PlannerContext, form: &Form, row: usize) -> PlannedTypeRow {
    let text = |suffix: &str| form.text(&format!("type-{row}{suffix}")).to_owned();
    PlannedTypeRow {
        name: text(""),
        prices: (0..bands(context).len()).map(|at| text(&format!("-price-{at}"))).collect(),
        tier: text("-tier"),
        quota: text("-quota"),
        until: text("-until"),
        audience: text("-audience"),
        condition: text("-condition"),
        max: text("-max"),
        tax: text("-tax"),
        saved: None,
    }
}

/// The names and values of a row's inputs.
fn inputs(row: usize, shown: &PlannedTypeRow) -> Vec<(String, String)> {
    let PlannedTypeRow { name, prices, tier, quota, until, audience, condition, max, tax, saved: _ } = shown;
    let settings = [
        ("", name),
        ("-tier", tier),
        ("-quota", quota),
        ("-until", until),
        ("-audience", audience),
        ("-condition", condition),
        ("-max", max),
        ("-tax", tax),
    ];
    let prices = prices.iter().enumerate().map(|(at, price)| (format!("type-{row}-price-{at}"), price.clone()));
    settings.into_iter().map(|(suffix, value)| (format!("type-{row}{suffix}"), value.clone())).chain(prices).collect()
}

/// The saved or typed rows, followed by empty ones.
pub(super) fn rows(context: &PlannerContext, form: Option<&Form>) -> Vec<PlannedTypeRow> {
    if context.layout.is_none() {
        return Vec::new();
    }
    let empty = PlannedTypeRow { prices: vec![String::new(); bands(context).len()], ..PlannedTypeRow::default() };
    let mut rows: Vec<_> = match form {
        Some(form) => (0..TICKET_TYPES_MAX).map(|row| typed_row(context, form, row)).collect(),
        None => context.outline.ticket_types.iter().map(|spec| saved_row(context, spec)).collect(),
    };
    let filled = rows.iter().rposition(|row| *row != empty).map_or(0, |last| last + 1);
    rows.resize(TICKET_TYPES_MAX.min(filled + NEW_ROWS), empty);
    rows
}

/// The saved rows as one list.
pub(super) fn field(rows: &[PlannedTypeRow]) -> Field {
    let describe = |row: &PlannedTypeRow| {
        let prices: Vec<&str> = row.prices.iter().map(String::as_str).filter(|price| !price.is_empty()).collect();
        format!("{} {}", row.name, prices.join(" / "))
    };
    let shown: Vec<String> = rows.iter().filter(|row| row.saved.is_some()).map(describe).collect();
    let inputs = rows.iter().enumerate().flat_map(|(row, shown)| inputs(row, shown)).collect();
    Field::list(FIELD, &["type-"], inputs, shown.join(", ")).labelled("pricing-types")
}

/// Reads the rows. A saved type whose name is cleared is removed.
pub(super) fn apply_form(
    context: &mut PlannerContext,
    form: &Form,
    currency: Currency,
    parse_amount: impl Fn(&str) -> Result<i64, PlannerFieldError>,
    wrong: &mut PlannerErrors,
) {
    let Some(layout) = &context.layout else { return };
    if !form.has("type-0") {
        return;
    }
    let mut types: Vec<TicketTypeSpec> = Vec::new();
    for row in 0..TICKET_TYPES_MAX {
        let field = format!("type-{row}");
        let typed = typed_row(context, form, row);
        let saved = context.outline.ticket_types.get(row);
        if typed.name.is_empty() {
            if saved.is_none() && typed.prices.iter().any(|price| !price.is_empty()) {
                wrong.insert(field, PlannerFieldError::Needed);
            }
            continue;
        }
        let errors_before = wrong.len();
        let mut spec = read_settings(context, form, row, saved.filter(|saved| saved.name.trim() == typed.name), wrong);
        for (at, (band, text)) in bands(context).iter().zip(&typed.prices).enumerate() {
            match (!text.is_empty()).then(|| parse_amount(text)) {
                Some(Ok(amount)) => spec.prices.extend([(band.name.clone(), Money { amount, currency })]),
                Some(Err(error)) => wrong.extend([(format!("{field}-price-{at}"), error)]),
                None => {}
            }
        }
        if wrong.len() > errors_before {
            continue;
        }
        types.push(spec);
        if let Err(error) = TicketTypeSpec::resolve_all(&types, &layout.map, currency) {
            types.pop();
            let is_condition = Problem::from(error).field() == Some("condition");
            wrong.insert(if is_condition { format!("{field}-condition") } else { field }, PlannerFieldError::Text);
        }
    }
    context.outline.ticket_types = types;
}

/// Reads all of a row but its prices. `saved` is the type that the row showed, unless it has got another name.
fn read_settings(
    context: &PlannerContext,
    form: &Form,
    row: usize,
    saved: Option<&TicketTypeSpec>,
    wrong: &mut PlannerErrors,
) -> TicketTypeSpec {
    let input = |name: &str| format!("type-{row}-{name}");
    let typed = typed_row(context, form, row);
    let audience = AUDIENCES.iter().find(|(name, _)| *name == typed.audience).map(|(_, audience)| *audience);
    if audience.is_none() {
        wrong.insert(input("audience"), PlannerFieldError::Needed);
    }
    let mut spec = TicketTypeSpec {
        name: typed.name,
        condition: typed.condition,
        audience: audience.unwrap_or_default(),
        is_retired: saved.is_some_and(|saved| saved.is_retired),
        ..TicketTypeSpec::default()
    };
    // The API allows numbers that the form does not, such as a quota of 0.
    let mut number = |name: &str, max: u32, saved: Option<u32>| match form.text(&input(name)) {
        "" => None,
        text if text == text_of(saved) => saved,
        _ => Some(parse_number_field(form, &input(name), max, wrong)),
    };
    spec.quota = number("quota", QUOTA_MAX, saved.and_then(|saved| saved.quota));
    spec.per_order_max = number("max", SEATS_PER_HOLD_MAX, saved.and_then(|saved| saved.per_order_max));
    if !typed.tax.is_empty() {
        spec.tax_rate = typed.tax.trim_end_matches(['%', ' ']).parse::<TaxPercent>().ok().map(Into::into);
        wrong.extend(spec.tax_rate.is_none().then(|| (input("tax"), PlannerFieldError::Tax)));
    }
    let clock = context.clock();
    spec.until = saved.and_then(|saved| saved.until).filter(|&at| clock.format(at) == typed.until);
    if spec.until.is_none() && !typed.until.is_empty() {
        match clock.parse(&typed.until, form.text(&input("until-which")), &[]) {
            Ok(at) if at > context.now => spec.until = Some(at),
            Ok(_) => wrong.extend([(input("until"), PlannerFieldError::Passed)]),
            Err(error) => wrong.extend([(input("until"), error)]),
        }
    }
    // A form without this input gets the API's default. An answer that equals the default is not stored.
    let is_tier = typed.tier == "yes";
    if form.has(&input("tier")) && is_tier != spec.is_sold_as_tier() {
        spec.is_tier = Some(is_tier);
    }
    let was_tier = saved.is_some_and(|saved| saved.is_tier == Some(true) && saved.limits() == TypeLimits::default());
    let lacks_limits = typed.quota.is_empty() && typed.until.is_empty() && !was_tier;
    if is_tier && (lacks_limits || spec.audience != TicketAudienceName::Anybody) {
        wrong.insert(input("tier"), PlannerFieldError::Tier);
    }
    spec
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
