//! Parses the forms that edit a profile. Field names and validation match the API.

use crate::pages::shared::form_reader::FormReader;
use crate::services::ProfileFieldKind;
use vestibule_engine::Profile;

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
