//! The schedule step: the admission method and the times of the sale.

use super::context::PlannerContext;
use crate::pages::organiser::fields::{PlannerErrors, submitted_or_saved};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::services::SUGGESTED_PREQUEUE_LEAD;
use vestibule_engine::{Method, Timestamp};
use vestibule_web::views::{PlannerFieldError, ScheduleStep};

const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * 60 * MINUTE;
/// How far in the past an opening time may be. To sell immediately, organisers enter the current time, which has passed
/// when the form arrives.
const PAST_OPENING_TOLERANCE: u64 = 60 * MINUTE;

pub(super) fn fields(saved: &PlannerContext) -> Vec<Field> {
    let shown = view(saved, None);
    let mut fields = vec![
        Field::text("method", &shown.method).labelled("plan-first").shown_as_key(&format!("plan-{}", shown.method)),
        Field::time("joins", &shown.joins).labelled("plan-joins"),
        Field::time("closes", &shown.closes).labelled("plan-closes"),
    ];
    if saved.outline.sale.opens_at.is_some() {
        fields.push(Field::time("opens", &shown.opens).labelled("plan-opens"));
    }
    fields
}

pub(super) fn suggestion(saved: &PlannerContext) -> Option<Field> {
    saved.outline.sale.opens_at.is_none().then(|| Field::time("opens", &view(saved, None).opens))
}

pub(super) fn apply_form(context: &mut PlannerContext, form: &Form) -> PlannerErrors {
    let mut wrong = PlannerErrors::new();
    let clock = context.clock();
    let now = context.now;
    let adds_tour_date = context.adds_tour_date();
    let sale = &mut context.outline.sale;
    let mut time = |name: &str, kept: Option<Timestamp>| match form.text(name) {
        "" => None,
        _ if !form.is_edited(name) => kept,
        text => {
            let at = clock.parse(text, form.text(&format!("{name}-which")), kept.as_slice());
            at.map_err(|error| wrong.insert(name.to_owned(), error)).ok()
        }
    };
    let joins = time("joins", sale.prequeue_at);
    let opens = time("opens", sale.opens_at);
    let closes = time("closes", sale.closes_at);
    if adds_tour_date {
        sale.prequeue_at = None;
        sale.opens_at = None;
        sale.closes_at = closes;
        if closes.is_some_and(|at| at <= now) {
            wrong.insert("closes".to_owned(), PlannerFieldError::Passed);
        }
        return wrong;
    }
    sale.method = match form.text("method") {
        _ if !form.is_edited("method") => sale.method,
        "fifo" => Method::Fifo,
        "passthrough" => Method::Passthrough,
        _ => Method::Draw,
    };
    let early = opens.map(|at| Timestamp(at.0.saturating_sub(SUGGESTED_PREQUEUE_LEAD.0)));
    sale.prequeue_at = joins.or(early);
    sale.opens_at = opens;
    sale.closes_at = closes;
    if sale.method == Method::Passthrough {
        sale.prequeue_at = None;
    }
    let starts_at = context.outline.dates.first().copied();
    let is_after = |last: Option<Timestamp>| opens.zip(last).is_some_and(|(opens, last)| opens >= last);
    let errors = [
        ("opens", PlannerFieldError::Needed, opens.is_none()),
        ("opens", PlannerFieldError::Passed, opens.is_some_and(|at| at.0 + PAST_OPENING_TOLERANCE < now.0)),
        ("opens", PlannerFieldError::Late, closes.is_none() && is_after(starts_at)),
        ("opens", PlannerFieldError::Order, is_after(closes)),
        ("joins", PlannerFieldError::Order, joins.zip(opens).is_some_and(|(joins, opens)| joins > opens)),
        ("closes", PlannerFieldError::Passed, closes.is_some_and(|at| at <= now)),
    ];
    for (field, error, _) in errors.into_iter().filter(|(_, _, is_there)| *is_there) {
        wrong.entry(field.to_owned()).or_insert(error);
    }
    wrong
}

pub(super) fn view(context: &PlannerContext, form: Option<&Form>) -> ScheduleStep {
    let sale = &context.outline.sale;
    let clock = context.clock();
    // Suggests tomorrow at ten, if that is before the show.
    let tomorrow = clock.format(Timestamp(context.now.0 + DAY));
    let ten = tomorrow.split_once('T').and_then(|(day, _)| clock.parse(&format!("{day}T10:00"), "", &[]).ok());
    let ten = ten.filter(|ten| context.outline.dates.first().is_none_or(|first| ten < first));
    // Leave a default pre-queue time empty, so that it keeps tracking the opening time.
    let joins = sale.prequeue_at.filter(|at| sale.opens_at.is_none_or(|opens| *at + SUGGESTED_PREQUEUE_LEAD != opens));
    let write = |at: Option<Timestamp>| at.map(|at| clock.format(at)).unwrap_or_default();
    ScheduleStep {
        method: submitted_or_saved(form, "method", || method_of(context)),
        joins: submitted_or_saved(form, "joins", || write(joins)),
        opens: submitted_or_saved(form, "opens", || write(sale.opens_at.or(ten))),
        closes: submitted_or_saved(form, "closes", || write(sale.closes_at)),
        zone: context.outline.effective_time_zone(&context.venues).unwrap_or("UTC").to_owned(),
    }
}

/// The method of the sale, as pages name it.
pub(super) fn method_of(context: &PlannerContext) -> String {
    match context.outline.sale.method {
        Method::Draw => "draw",
        Method::Fifo => "fifo",
        Method::Passthrough | Method::Reject => "passthrough",
    }
    .to_owned()
}
