//! Merges concurrent edits of a draft: see [`edits`](crate::pages::shared::edits).

use super::context::PlannerContext;
use super::step::Step;
use super::{limits, prices, schedule, show, venue};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::visit::Visit;

/// The version that the review showed. A draft is published or discarded only in the state that the user saw.
pub(super) fn version_of(form: &Form) -> Option<u64> {
    form.parsed("seen")
}

/// The saved values of a step.
fn fields(saved: &PlannerContext, step: Step) -> Vec<Field> {
    match step {
        Step::Show => show::fields(saved),
        Step::Venue => vec![venue::field(saved)],
        Step::Prices => prices::fields(saved),
        Step::Schedule => schedule::fields(saved),
        Step::Limits => limits::fields(saved),
        Step::Review => Vec::new(),
    }
}

/// The value that a step shows while the draft has none. Nothing conflicts with it, and it yields to a value that
/// somebody saves meanwhile.
fn suggestion(saved: &PlannerContext, step: Step) -> Option<Field> {
    match step {
        Step::Prices => prices::suggestion(saved),
        Step::Schedule => schedule::suggestion(saved),
        Step::Show | Step::Venue | Step::Limits | Step::Review => None,
    }
}

/// `saved` must not have a form applied to it.
pub(super) fn mark_seen(visit: &mut Visit, saved: &PlannerContext, step: Step) {
    visit.frame.seen.clear();
    visit.mark_seen(&fields(saved, step));
    visit.mark_seen(suggestion(saved, step).as_slice());
}

/// The form with the saved value of every field that was not edited.
pub(super) fn merge(visit: &mut Visit, saved: &PlannerContext, step: Step, form: &Form) -> Form {
    let fields = fields(saved, step);
    match step {
        Step::Prices => prices::merge(visit, saved, form, &fields),
        _ => visit.merge(form, &fields),
    }
}
