//! The limits step: seats per buyer, time limits and the admission rate.

use super::context::PlannerContext;
use crate::pages::organiser::fields::{PlannerErrors, parse_number_field, submitted_or_saved};
use crate::pages::shared::form::Form;
use vestibule_engine::{Method, Millis, SEATS_PER_HOLD_MAX};
use vestibule_web::views::LimitsStep;

const MINUTE: u64 = 60_000;
/// Buyers can ask for more time ten times, as WCAG 2.2.1 requires.
const HOLD_PERIODS_MAX: u64 = 11;

fn has_own_queue(context: &PlannerContext) -> bool {
    context.outline.sale.method != Method::Passthrough && !context.adds_tour_date()
}

pub(super) fn apply_form(context: &mut PlannerContext, form: &Form) -> PlannerErrors {
    let mut wrong = PlannerErrors::new();
    let expects_rush = !form.text("rush").is_empty();
    if expects_rush != context.outline.crowd.is_hot() {
        context.outline.crowd.own_group = Some(expects_rush);
    }
    context.outline.ignores_addresses = form.has("any-address");
    let has_queue = has_own_queue(context);
    let sale = &mut context.outline.sale;
    let seats = parse_number_field(form, "seats", SEATS_PER_HOLD_MAX, &mut wrong);
    sale.seats_per_hold_max = seats;
    sale.seats_per_buyer_max = seats;
    let hold = u64::from(parse_number_field(form, "minutes", 120, &mut wrong)) * MINUTE;
    sale.hold_ttl = Millis(hold);
    sale.hold_total_max = Millis(hold * HOLD_PERIODS_MAX);
    sale.prevent_orphans = !form.text("no-single").is_empty();
    if has_queue {
        sale.admission.rate_per_minute = parse_number_field(form, "rate", 60_000_000, &mut wrong);
        sale.admission.active_max = parse_number_field(form, "inside", 10_000_000, &mut wrong);
        sale.admission.claim_ttl = Millis(u64::from(parse_number_field(form, "claim", 1_440, &mut wrong)) * MINUTE);
        context.outline.has_pace = true;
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
        has_line: has_own_queue(context),
        rate: submitted_or_saved(form, "rate", || sale.admission.rate_per_minute.to_string()),
        inside: submitted_or_saved(form, "inside", || sale.admission.active_max.to_string()),
        claim: submitted_or_saved(form, "claim", || minutes(sale.admission.claim_ttl)),
    }
}
