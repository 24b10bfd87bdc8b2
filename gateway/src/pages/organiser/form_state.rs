//! The values and errors that a page's form shows.

use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use std::collections::BTreeMap;
use vestibule_web::views::Forms;

/// A rejected form and its validation errors.
pub(super) struct RejectedForm<'a> {
    pub(super) form: &'a Form,
    pub(super) errors: FieldErrors,
}

/// Builds a page's form state: the saved values, overridden by the edits in a rejected form.
pub(super) fn form_state(
    saved: BTreeMap<String, String>,
    refused: Option<RejectedForm<'_>>,
    written: Option<&str>,
) -> Forms {
    let mut forms = Forms { values: saved.clone(), saved, done: written.map(str::to_owned), ..Forms::default() };
    if let Some(RejectedForm { form, errors }) = refused {
        let reader = FormReader::new(form);
        for (name, _) in form.fields_with_prefix("") {
            if let Some(text) = reader.edited_text(name) {
                forms.values.insert(name.to_owned(), text);
            }
        }
        forms.wrong = errors;
    }
    forms
}
