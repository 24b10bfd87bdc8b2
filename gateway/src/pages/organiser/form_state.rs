//! The values and errors that a page's form shows.

use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::visit::Visit;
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
    let (values, wrong) = match rejected {
        Some(RejectedForm { form, errors }) => (visit.merge(form, fields).to_resend(), errors),
        None => (fields.iter().flat_map(Field::inputs).cloned().collect(), FieldErrors::new()),
    };
    Forms { values: values.into_iter().collect(), wrong, done: done.map(str::to_owned), ..Forms::default() }
}
