//! Parses the forms that edit a profile. Field names and validation match the API.

use crate::common::running_time::{LENGTH_FIELD, LOCAL_LENGTH_FIELD};
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FormReader;
use crate::services::ProfileFieldKind;
use vestibule_engine::Profile;

/// The saved texts of these fields.
pub(super) fn profile_fields(kinds: &[(&str, ProfileFieldKind)], profile: &Profile) -> Vec<Field> {
    let field = |&(name, _): &(&str, ProfileFieldKind)| {
        let field = Field::text(name, profile.get(name).map_or("", String::as_str));
        match name {
            "accountHolder" | "iban" => field.labelled(&format!("transfer-{name}")),
            LENGTH_FIELD | LOCAL_LENGTH_FIELD => field.labelled("plan-ends"),
            _ => field,
        }
    };
    kinds.iter().map(field).collect()
}

/// The form with its valid texts spelled as they would be saved.
pub(super) fn normalise_profile(form: &Form, kinds: &[(&str, ProfileFieldKind)]) -> Form {
    kinds.iter().fold(form.clone(), |form, &(name, kind)| form.normalised(name, |text| kind.validate(name, text).ok()))
}

/// Reads the edited fields of a profile. Rejects each invalid field, and each `needed` field that is empty.
pub(super) fn read_profile(
    reader: &mut FormReader<'_>,
    kinds: &[(&str, ProfileFieldKind)],
    needed: &[&str],
) -> Profile {
    for name in needed {
        reader.required_text(name);
    }
    let mut texts = Profile::new();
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
        let Some(text) = reader.edited_text(name) else { continue };
        match kind.validate(name, &text) {
            Ok(text) => _ = texts.insert(name.to_owned(), text),
            Err(_) => reader.reject(name, why),
        }
    }
    texts
}
