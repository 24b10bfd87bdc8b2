//! Optimistic concurrency control for forms. A form carries a short hash of each field's original value. If another
//! user has since saved a field, the page is shown again with both that change and the submitted values. Nothing is
//! saved until the form is resubmitted.

use crate::common::idempotency::digest;
use crate::pages::shared::form::Form;
use std::collections::BTreeMap;
use vestibule_api::hex::hex;
use vestibule_web::views::SavedField;

/// A form field with its currently saved value.
pub(super) struct Field {
    name: String,
    value: String,
    /// Distinguishes fields of the same kind, such as the category of a price.
    group: Option<String>,
    /// The value formatted for display.
    shown: String,
}

impl Field {
    pub(super) fn new(name: &str, value: &str) -> Self {
        Self { name: name.to_owned(), value: value.to_owned(), group: None, shown: value.to_owned() }
    }

    /// A field with one or more times in form input format, one per line.
    pub(super) fn time(name: &str, value: &str) -> Self {
        Self { shown: value.replace('T', " ").replace('\n', ", "), ..Self::new(name, value) }
    }

    pub(super) fn of_group(self, group: String) -> Self {
        Self { group: Some(group), ..self }
    }

    pub(super) fn shown_as(self, shown: String) -> Self {
        Self { shown, ..self }
    }

    /// The hash of a value of this field. It begins with a hash of the group.
    fn fingerprint(&self, value: &str) -> String {
        format!("{}{}", short_hash(self.group.as_deref().unwrap_or_default()), short_hash(value))
    }
}

/// The first characters of a hash of the text.
pub(super) fn short_hash(text: &str) -> String {
    hex(&digest(&[text.as_bytes()])[..4])
}

/// The hashes for a page, which its forms send back as `seen`.
pub(super) fn field_fingerprints(fields: &[Field]) -> String {
    let marks = fields.iter().map(|field| format!("{}:{}", field.name, field.fingerprint(&field.value)));
    marks.collect::<Vec<_>>().join(" ")
}

/// Returns the changes that other users saved after the page was loaded. Form fields that were not edited take the
/// saved values.
pub(super) fn merge_concurrent_changes(fields: Vec<Field>, form: &mut Form) -> Vec<SavedField> {
    let seen = form.text("seen").to_owned();
    let marks: BTreeMap<&str, &str> = seen.split(' ').filter_map(|word| word.split_once(':')).collect();
    if marks.is_empty() {
        // The page was rendered by an older version.
        return Vec::new();
    }
    let mut conflicts = Vec::new();
    for field in fields {
        let typed = match field.name.as_str() {
            "date" => form.all("date").join("\n"),
            name => form.text(name).replace("\r\n", "\n"),
        };
        let mark = marks.get(field.name.as_str()).copied().unwrap_or_default();
        let now = field.fingerprint(&field.value);
        if mark == now || typed == field.value {
            continue;
        }
        // Discard a value entered for a different group, such as a price for another venue's category.
        if mark == field.fingerprint(&typed) || mark.get(..8) != now.get(..8) {
            let several = field.name == "date";
            let values = if several { field.value.split('\n').map(str::to_owned).collect() } else { vec![field.value] };
            form.set(&field.name, values);
        }
        let name = field.name.split_once("price-").map_or(&*field.name, |_| "price").to_owned();
        conflicts.push(SavedField { field: name, group: field.group, value: field.shown });
    }
    conflicts
}
