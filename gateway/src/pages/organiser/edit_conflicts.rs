//! Two people may change the same thing. So a form has a short hash of each field as its page showed it. If somebody
//! else has saved a field since, the page is shown again with their change, and keeps what was typed. Nothing is saved
//! until the form is sent again.

use crate::common::idempotency::digest;
use crate::pages::form::Form;
use std::collections::BTreeMap;
use vestibule_api::hex::hex;
use vestibule_web::views::SavedField;

/// A field of a form, as it is saved now.
pub(super) struct Field {
    name: String,
    value: String,
    /// What the field belongs to, if several have this name: the category of a price.
    group: Option<String>,
    /// How people read the value.
    shown: String,
}

impl Field {
    pub(super) fn new(name: &str, value: &str) -> Self {
        Self { name: name.to_owned(), value: value.to_owned(), group: None, shown: value.to_owned() }
    }

    /// A time in the format of form fields, or several, one a line.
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

/// What others have saved since the page of this form was opened. Fields that were not edited there get the saved
/// values.
pub(super) fn merge_concurrent_changes(fields: Vec<Field>, form: &mut Form) -> Vec<SavedField> {
    let seen = form.text("seen").to_owned();
    let marks: BTreeMap<&str, &str> = seen.split(' ').filter_map(|word| word.split_once(':')).collect();
    if marks.is_empty() {
        // The page is of an older version.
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
        // A value that was typed for another group does not count, such as a price for a category of another venue.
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
