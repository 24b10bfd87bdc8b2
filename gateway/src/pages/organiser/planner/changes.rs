//! Detects concurrent edits of a draft: see [`edit_conflicts`](super::super::edit_conflicts). Pages also carry the
//! draft's version, so that a draft is published or discarded only in the state that the user saw.

use super::context::PlannerContext;
use super::step::Step;
use super::ticket_types;
use crate::pages::organiser::edit_conflicts::{Field, field_fingerprints, merge_concurrent_changes as take_in_fields};
use crate::pages::shared::form::Form;
use vestibule_web::views::{PlanStep, SavedField};

/// The version that the page showed.
pub(super) fn version_of(form: &Form) -> Option<u64> {
    form.text("seen").split(' ').next()?.parse().ok()
}

fn fields(context: &PlannerContext, step: Step) -> Vec<Field> {
    if step == Step::Venue {
        // The view of this step would draw the venue, which is not needed here.
        let name = context.layout.as_ref().map(|layout| layout.name.clone()).unwrap_or_default();
        let venue = context.outline.venue.map(|venue| venue.to_string()).unwrap_or_default();
        return vec![Field::new("house", &venue).shown_as(name)];
    }
    match context.view(step, None) {
        PlanStep::Show(show) => {
            let dates: Vec<String> = show.dates.into_iter().filter(|date| !date.is_empty()).collect();
            vec![
                Field::new("title", &show.title),
                Field::new("category", &show.category),
                Field::new("city", &show.city),
                Field::new("description", &show.description),
                Field::time("date", &dates.join("\n")),
            ]
        }
        PlanStep::Prices(prices) => {
            let price = |(at, group): (usize, vestibule_web::views::PriceField)| {
                Field::new(&format!("price-{at}"), &group.price).of_group(group.name)
            };
            let currency = Field::new("currency", &prices.currency);
            let full_prices = prices.groups.into_iter().enumerate().map(price);
            [currency].into_iter().chain(full_prices).chain(ticket_types::fields(context)).collect()
        }
        PlanStep::Schedule(schedule) => vec![
            Field::new("method", &schedule.method),
            // A suggested opening time is not a saved value.
            Field::time("opens", if context.outline.sale.opens_at.is_some() { &schedule.opens } else { "" }),
            Field::time("joins", &schedule.joins),
            Field::time("closes", &schedule.closes),
        ],
        PlanStep::Limits(limits) => vec![
            Field::new("seats", &limits.seats),
            Field::new("minutes", &limits.minutes),
            Field::new("no-single", if limits.no_single { "1" } else { "" }),
            Field::new("rush", if context.outline.crowd.is_hot() { "1" } else { "" }),
            Field::new("rate", &limits.rate),
            Field::new("inside", &limits.inside),
            Field::new("claim", &limits.claim),
        ],
        PlanStep::Venue(_) | PlanStep::Review(_) => Vec::new(),
    }
}

/// The draft version and field hashes to embed in a page.
pub(super) fn draft_fingerprint(context: &PlannerContext, step: Step) -> String {
    let Some(draft) = &context.draft else { return String::new() };
    format!("{} {}", draft.version, field_fingerprints(&fields(context, step))).trim_end().to_owned()
}

/// Returns the changes that other users saved to this step after the page was loaded. Form fields that were not edited
/// take the saved values.
pub(super) fn merge_step_changes(context: &PlannerContext, step: Step, form: &mut Form) -> Vec<SavedField> {
    if context.draft.as_ref().is_none_or(|draft| version_of(form) == Some(draft.version)) {
        return Vec::new();
    }
    take_in_fields(fields(context, step), form)
}
