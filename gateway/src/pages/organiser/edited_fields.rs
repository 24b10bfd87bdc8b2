//! Forms that change only what was edited. Each field comes with what was saved when its page was opened. So two colleagues
//! who edit different fields both keep their changes.

use crate::pages::form::Form;
use std::collections::BTreeMap;
use vestibule_web::views::Forms;

/// What is wrong with fields, by their names.
pub(super) type FieldErrors = BTreeMap<String, &'static str>;

/// A form that was refused.
pub(super) struct RejectedForm<'a> {
    pub(super) form: &'a Form,
    pub(super) errors: FieldErrors,
}

/// The text of a field, if it is not what the page showed. Browsers send the ends of lines as two characters.
pub(super) fn edited_value(form: &Form, name: &str) -> Option<String> {
    let [now, before] = [name, &format!("was-{name}")].map(|name| form.text(name).replace("\r\n", "\n"));
    (form.has(name) && now != before).then_some(now)
}

/// The fields of a page: what is saved, and over it what was typed into a form that was refused.
pub(super) fn form_state(saved: BTreeMap<String, String>, refused: Option<RejectedForm<'_>>, written: Option<&str>) -> Forms {
    let mut forms = Forms::default();
    (forms.values, forms.saved, forms.done) = (saved.clone(), saved, written.map(str::to_owned));
    if let Some(RejectedForm { form, errors: wrong }) = refused {
        forms.values.extend(form.fields_with_prefix("").filter_map(|(name, _)| Some((name.to_owned(), edited_value(form, name)?))));
        forms.wrong = wrong;
    }
    forms
}
