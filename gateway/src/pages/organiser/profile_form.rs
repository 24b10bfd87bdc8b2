//! Parses the forms that edit a profile. Field names and validation match the API.

use super::edited_fields::{FieldErrors, edited_value};
use crate::pages::form::Form;
use crate::services::ProfileFieldKind;
use vestibule_engine::Profile;

/// Parses the edited fields of a profile. Also returns an error for each invalid field and each empty `needed` field.
pub(super) fn parse_profile_form(
    form: &Form,
    kinds: &[(&str, ProfileFieldKind)],
    needed: &[&str],
) -> (Profile, FieldErrors) {
    let empty = needed.iter().filter(|name| form.text(name).is_empty());
    let (mut texts, mut wrong) =
        (Profile::new(), empty.map(|&name| (name.to_owned(), "needed")).collect::<FieldErrors>());
    for &(name, kind) in kinds {
        let why = match kind {
            ProfileFieldKind::Number(_) => "number",
            ProfileFieldKind::Line | ProfileFieldKind::Lines | ProfileFieldKind::Holder => "text",
            ProfileFieldKind::Iban => "iban",
            ProfileFieldKind::Bic => "bic",
            ProfileFieldKind::Email => "email",
            ProfileFieldKind::Phone => "phone",
            ProfileFieldKind::Link => "link",
            ProfileFieldKind::TimeZone | ProfileFieldKind::Currency => "choice",
        };
        match edited_value(form, name).map(|text| kind.validate(name, &text)) {
            Some(Ok(text)) => texts.extend([(name.to_owned(), text)]),
            Some(Err(_)) => wrong.extend([(name.to_owned(), why)]),
            None => {}
        }
    }
    (texts, wrong)
}
