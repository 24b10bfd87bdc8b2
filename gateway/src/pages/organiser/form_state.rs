//! The values and errors that a page's form shows.

use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::visit::Visit;
use std::collections::BTreeMap;
use vestibule_web::views::Forms;

/// A form that was not saved, as it was submitted, and its validation errors.
pub(super) struct RejectedForm<'a> {
    pub(super) form: &'a Form,
    pub(super) errors: FieldErrors,
}

/// Builds the state of one form: the saved values of its fields, overridden by the edits in a rejected form.
pub(super) fn form_state(
    visit: &mut Visit,
    fields: &[Field],
    rejected: Option<RejectedForm<'_>>,
    done: Option<&str>,
) -> Forms {
    visit.mark_seen(fields);
    let saved: BTreeMap<_, _> = fields.iter().flat_map(Field::inputs).cloned().collect();
    let (values, wrong) = match rejected {
        Some(RejectedForm { form, errors }) => (visit.merge(form, fields).to_resend().into_iter().collect(), errors),
        None => (saved.clone(), FieldErrors::new()),
    };
    Forms { values, saved, wrong, done: done.map(str::to_owned), ..Forms::default() }
}
