//! The limits step: seats per buyer, time limits and the admission rate.

use super::context::PlannerContext;
use crate::pages::organiser::fields::{PlannerErrors, parse_number_field, submitted_or_saved};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::services::default_hold_total;
use vestibule_engine::{Method, Millis, SEATS_PER_HOLD_MAX};
use vestibule_web::views::LimitsStep;

const MINUTE: u64 = 60_000;

fn has_own_queue(context: &PlannerContext) -> bool {
    context.outline.sale.method != Method::Passthrough && !context.adds_tour_date()
}

pub(super) fn fields(saved: &PlannerContext) -> Vec<Field> {
    let shown = view(saved, None);
    let mut fields = vec![
        Field::text("seats", &shown.seats).labelled("plan-each-seats"),
        Field::checkbox("any-address", shown.ignores_addresses).labelled("plan-any-address"),
        Field::text("minutes", &shown.minutes).labelled("plan-pay"),
        Field::checkbox("no-single", shown.no_single).labelled("plan-no-single"),
        Field::text("rate", &shown.rate).labelled("plan-rate"),
        Field::text("inside", &shown.inside).labelled("plan-inside"),
        Field::text("claim", &shown.claim).labelled("plan-claim"),
    ];
    if !saved.adds_tour_date() {
        fields.push(Field::checkbox("rush", saved.outline.crowd.is_hot()).labelled("plan-rush"));
    }
    fields
}

/// Only edited numbers are read, because the page rounds times to minutes.
pub(super) fn apply_form(context: &mut PlannerContext, form: &Form) -> PlannerErrors {
    let mut wrong = PlannerErrors::new();
    let expects_rush = !form.text("rush").is_empty();
    if !context.adds_tour_date() && expects_rush != context.outline.crowd.is_hot() {
        context.outline.crowd.own_group = Some(expects_rush);
    }
    let outline = &mut context.outline;
    outline.ignores_addresses = form.has("any-address");
    let sale = &mut outline.sale;
    sale.prevent_orphans = !form.text("no-single").is_empty();
    let mut edited = |name: &str, max| form.is_edited(name).then(|| parse_number_field(form, name, max, &mut wrong));
    if let Some(seats) = edited("seats", SEATS_PER_HOLD_MAX) {
        sale.seats_per_hold_max = seats;
        sale.seats_per_buyer_max = seats;
    }
    if let Some(minutes) = edited("minutes", 120) {
        sale.hold_ttl = Millis(u64::from(minutes) * MINUTE);
        sale.hold_total_max = default_hold_total(sale.hold_ttl);
    }
    if let Some(rate) = edited("rate", 60_000_000) {
        sale.admission.rate_per_minute = rate;
        outline.has_pace = true;
    }
    if let Some(active_max) = edited("inside", 10_000_000) {
        sale.admission.active_max = active_max;
        outline.has_pace = true;
    }
    if let Some(minutes) = edited("claim", 1_440) {
        sale.admission.claim_ttl = Millis(u64::from(minutes) * MINUTE);
    }
    wrong
}

pub(super) fn view(context: &PlannerContext, form: Option<&Form>) -> LimitsStep {
    let sale = &context.outline.sale;
    let minutes = |span: Millis| span.0.div_ceil(MINUTE).to_string();
    LimitsStep {
        seats: submitted_or_saved(form, "seats", || sale.seats_per_buyer_max.to_string()),
        ignores_addresses: form.map_or(context.outline.ignores_addresses, |form| form.has("any-address")),
        minutes: submitted_or_saved(form, "minutes", || minutes(sale.hold_ttl)),
        no_single: form.map_or(sale.prevent_orphans, |form| !form.text("no-single").is_empty()),
        expects_rush: form.map_or(context.outline.crowd.is_hot(), |form| !form.text("rush").is_empty()),
        has_line: has_own_queue(context),
        rate: submitted_or_saved(form, "rate", || sale.admission.rate_per_minute.to_string()),
        inside: submitted_or_saved(form, "inside", || sale.admission.active_max.to_string()),
        claim: submitted_or_saved(form, "claim", || minutes(sale.admission.claim_ttl)),
    }
}
