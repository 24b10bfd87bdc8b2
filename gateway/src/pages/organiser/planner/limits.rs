//! Limits: how many seats each buyer gets, how long they may take, and how fast the line moves.

use super::context::Scene;
use crate::pages::form::Form;
use crate::pages::organiser::fields::{Wrongs, number, typed};
use vestibule_engine::{Method, Millis, SEATS_PER_HOLD_MAX};
use vestibule_web::views::LimitsStep;

const MINUTE: u64 = 60_000;
/// Buyers can ask for more time ten times, as WCAG 2.2.1 requires.
const TIMES: u64 = 11;

pub(super) fn read(scene: &mut Scene, form: &Form) -> Wrongs {
    let (mut wrong, expects_rush) = (Wrongs::new(), !form.text("rush").is_empty());
    if expects_rush != scene.outline.crowd.is_hot() {
        scene.outline.crowd.own_group = Some(expects_rush);
    }
    let sale = &mut scene.outline.sale;
    let seats = number(form, "seats", SEATS_PER_HOLD_MAX, &mut wrong);
    (sale.seats_per_hold_max, sale.seats_per_buyer_max) = (seats, seats);
    let hold = u64::from(number(form, "minutes", 120, &mut wrong)) * MINUTE;
    (sale.hold_ttl, sale.hold_total_max) = (Millis(hold), Millis(hold * TIMES));
    sale.prevent_orphans = !form.text("no-single").is_empty();
    if sale.method != Method::Passthrough {
        sale.admission.rate_per_minute = number(form, "rate", 60_000_000, &mut wrong);
        sale.admission.active_max = number(form, "inside", 10_000_000, &mut wrong);
        sale.admission.claim_ttl = Millis(u64::from(number(form, "claim", 1_440, &mut wrong)) * MINUTE);
        scene.outline.has_pace = true;
    }
    wrong
}

pub(super) fn view(scene: &Scene, form: Option<&Form>) -> LimitsStep {
    let sale = &scene.outline.sale;
    let minutes = |span: Millis| span.0.div_ceil(MINUTE).to_string();
    LimitsStep {
        seats: typed(form, "seats", || sale.seats_per_buyer_max.to_string()),
        minutes: typed(form, "minutes", || minutes(sale.hold_ttl)),
        no_single: form.map_or(sale.prevent_orphans, |form| !form.text("no-single").is_empty()),
        has_line: sale.method != Method::Passthrough,
        rate: typed(form, "rate", || sale.admission.rate_per_minute.to_string()),
        inside: typed(form, "inside", || sale.admission.active_max.to_string()),
        claim: typed(form, "claim", || minutes(sale.admission.claim_ttl)),
    }
}
