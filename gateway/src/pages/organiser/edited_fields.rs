//! Forms that save only edited fields. Each field is submitted with its original value, so two users who edit different
//! fields do not overwrite each other.

use crate::pages::form::Form;
use std::collections::BTreeMap;
use vestibule_web::views::Forms;

/// Validation errors by field name.
pub(super) type FieldErrors = BTreeMap<String, &'static str>;

/// A rejected form and its validation errors.
pub(super) struct RejectedForm<'a> {
    pub(super) form: &'a Form,
    pub(super) errors: FieldErrors,
}

/// The value of a field if it differs from the original. Normalises the CRLF line breaks that browsers submit.
pub(super) fn edited_value(form: &Form, name: &str) -> Option<String> {
    let [now, before] = [name, &format!("was-{name}")].map(|name| form.text(name).replace("\r\n", "\n"));
    (form.has(name) && now != before).then_some(now)
}

/// Builds a page's form state: the saved values, overridden by the edits in a rejected form.
pub(super) fn form_state(
    saved: BTreeMap<String, String>,
    refused: Option<RejectedForm<'_>>,
    written: Option<&str>,
) -> Forms {
    let mut forms = Forms::default();
    (forms.values, forms.saved, forms.done) = (saved.clone(), saved, written.map(str::to_owned));
    if let Some(RejectedForm { form, errors: wrong }) = refused {
        forms.values.extend(
            form.fields_with_prefix("").filter_map(|(name, _)| Some((name.to_owned(), edited_value(form, name)?))),
        );
        forms.wrong = wrong;
    }
    forms
}
