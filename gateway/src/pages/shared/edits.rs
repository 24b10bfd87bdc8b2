//! Keeps two people who edit the same record from overwriting each other. Every staff form that changes a record uses it.
//!
//! 1. The page lists its saved [`Field`]s, and [`Visit::mark_seen`] puts a hash of each into its forms, as `seen`.
//! 2. The handler reads the record again, and [`Visit::merge`] compares each field as it was seen, as it was typed and as it
//!    is now. A field that only somebody else has changed gets their value. One that both have changed is a conflict: the
//!    page is shown again with what was typed, and names the saved value.
//! 3. The handler sends only the edited fields, with the values that it has just read. The engine refuses them if they
//!    have changed even since then, and [`Visit::note_conflict`] shows that in the same way.

use super::form::Form;
use super::visit::Visit;
use crate::common::error::ServiceError;
use crate::common::idempotency::digest;
use crate::http::problem::Problem;
use std::collections::BTreeMap;
use vestibule_api::Code;
use vestibule_api::hex::hex;
use vestibule_engine::Refusal;
use vestibule_web::views::{SavedField, SavedValue};

/// A part of a form that changes as a whole, with its saved value exactly as the page would submit it.
pub(crate) struct Field {
    name: String,
    kind: Kind,
    /// The names and values of its inputs.
    inputs: Vec<(String, String)>,
    shown: SavedField,
}

enum Kind {
    /// One input. A form that lacks it leaves it unchanged.
    Text,
    /// Browsers do not submit an unticked checkbox, and its value does not matter.
    Checkbox,
    /// All inputs whose names begin with one of these prefixes.
    List(Vec<String>),
}

impl Field {
    pub(crate) fn text(name: &str, value: &str) -> Self {
        Self::new(name, Kind::Text, vec![(name.to_owned(), value.to_owned())], SavedValue::Text(value.to_owned()))
    }

    /// A `datetime-local` input.
    pub(crate) fn time(name: &str, value: &str) -> Self {
        Self::text(name, value).shown_as(value.replace('T', " "))
    }

    pub(crate) fn checkbox(name: &str, is_ticked: bool) -> Self {
        let inputs = Vec::from_iter(is_ticked.then(|| (name.to_owned(), "1".to_owned())));
        let key = if is_ticked { "edit-conflict-on" } else { "edit-conflict-off" };
        Self::new(name, Kind::Checkbox, inputs, SavedValue::Key(key.to_owned()))
    }

    /// Rows, or several values under one name. It has all inputs whose names begin with one of `prefixes`.
    pub(crate) fn list(name: &str, prefixes: &[&str], inputs: Vec<(String, String)>, shown: String) -> Self {
        let prefixes = prefixes.iter().map(|&prefix| prefix.to_owned()).collect();
        Self::new(name, Kind::List(prefixes), inputs, SavedValue::Text(shown))
    }

    fn new(name: &str, kind: Kind, inputs: Vec<(String, String)>, value: SavedValue) -> Self {
        let shown = SavedField { label: format!("form-{name}"), item: None, value };
        Self { name: name.to_owned(), kind, inputs, shown }
    }

    /// The key of the label by which a conflict names the field. The default is `form-NAME`.
    pub(crate) fn labelled(mut self, key: &str) -> Self {
        key.clone_into(&mut self.shown.label);
        self
    }

    /// What the field belongs to, such as the band of a price.
    pub(crate) fn of_item(mut self, item: &str) -> Self {
        self.shown.item = Some(item.to_owned());
        self
    }

    pub(crate) fn shown_as(mut self, text: String) -> Self {
        self.shown.value = SavedValue::Text(text);
        self
    }

    /// For a choice, whose value has a translated text.
    pub(crate) fn shown_as_key(mut self, key: &str) -> Self {
        self.shown.value = SavedValue::Key(key.to_owned());
        self
    }

    /// The names and saved values of its inputs.
    pub(crate) fn inputs(&self) -> &[(String, String)] {
        &self.inputs
    }

    fn has_input(&self, name: &str) -> bool {
        match &self.kind {
            Kind::Text | Kind::Checkbox => name == self.name,
            Kind::List(prefixes) => prefixes.iter().any(|prefix| name.starts_with(prefix)),
        }
    }

    /// Ignores empty inputs, the order of names, and the CRLF with which browsers submit line breaks.
    fn hash<'a>(&self, inputs: impl Iterator<Item = (&'a str, &'a str)>) -> String {
        let mut filled: Vec<_> = inputs.filter(|(_, value)| !value.trim().is_empty()).collect();
        filled.sort_by_key(|(name, _)| *name);
        let normalise = |(name, value): (&str, &str)| match self.kind {
            Kind::Checkbox => [name.to_owned(), String::new()],
            Kind::Text | Kind::List(_) => [name.to_owned(), value.trim().replace("\r\n", "\n")],
        };
        let parts: Vec<String> = filled.into_iter().flat_map(normalise).collect();
        hex(&digest(&Vec::from_iter(parts.iter().map(String::as_bytes)))[..6])
    }

    fn saved_hash(&self) -> String {
        self.hash(self.inputs.iter().map(|(name, value)| (name.as_str(), value.as_str())))
    }
}

/// The submitted form with the saved value of every field that was not edited, and the conflicts.
fn merge(form: &Form, fields: &[Field]) -> (Form, Vec<SavedField>) {
    let marks: BTreeMap<&str, &str> = form.text("seen").split(' ').filter_map(|mark| mark.rsplit_once(':')).collect();
    let mut merged = form.clone();
    let mut conflicts = Vec::new();
    for field in fields {
        let saved = field.saved_hash();
        let typed = field.hash(form.fields_with_prefix("").filter(|(name, _)| field.has_input(name)));
        let seen = match marks.get(field.name.as_str()) {
            Some(&mark) => mark.to_owned(),
            // A script that never loaded the page has seen nothing that it could be wrong about.
            None if marks.is_empty() => saved.clone(),
            None => field.hash(std::iter::empty()),
        };
        let is_missing = matches!(field.kind, Kind::Text) && !form.has(&field.name);
        if is_missing || typed == seen || typed == saved {
            merged.restore(|name| field.has_input(name), &field.name, &field.inputs);
        } else if saved != seen {
            conflicts.push(field.shown.clone());
        }
    }
    (merged, conflicts)
}

impl Form {
    /// Like [`Visit::merge`], for a handler that saves with the version of the whole record, and merges again after a
    /// mismatch. A conflict is an error, for [`Visit::note_conflict`].
    pub(crate) fn merged_with(&self, fields: &[Field]) -> Result<Self, ServiceError> {
        let (merged, conflicts) = merge(self, fields);
        if conflicts.is_empty() { Ok(merged) } else { Err(Refusal::EditConflict.into()) }
    }
}

impl Visit {
    /// Makes the page's forms send back which values it showed. A page with several forms calls it for each.
    pub(crate) fn mark_seen(&mut self, fields: &[Field]) {
        self.frame.seen.extend(fields.iter().map(|field| (field.name.clone(), field.saved_hash())));
    }

    /// The form with the saved value of every field that was not edited. `fields` are those of this one form, just read.
    /// The page will show any conflicts, and nothing may be saved if [`Self::has_conflicts`].
    pub(crate) fn merge(&mut self, form: &Form, fields: &[Field]) -> Form {
        let (merged, conflicts) = merge(form, fields);
        if !conflicts.is_empty() {
            self.frame.conflicts = Some(conflicts);
        }
        merged
    }

    pub(crate) fn has_conflicts(&self) -> bool {
        self.frame.conflicts.is_some()
    }

    /// Makes the page say so if the engine has refused a change as a conflict. Any other problem is returned.
    pub(crate) fn note_conflict(&mut self, problem: Problem) -> Result<(), Problem> {
        if problem.code() != Code::VersionMismatch {
            return Err(problem);
        }
        self.frame.conflicts.get_or_insert_default();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fields(title: &str, is_open: bool, rows: &[&str]) -> [Field; 3] {
        let inputs = rows.iter().enumerate().map(|(row, name)| (format!("row-{row}"), (*name).to_owned())).collect();
        [
            Field::text("title", title),
            Field::checkbox("open", is_open),
            Field::list("rows", &["row-"], inputs, rows.join(", ")),
        ]
    }

    /// Submits a page that showed the title "Old", an unticked checkbox and the row "a".
    fn submit(typed: &[(&str, &str)], saved: &[Field]) -> (Form, Vec<String>) {
        let marks =
            fields("Old", false, &["a"]).map(|field| format!("{}:{}", field.name, field.saved_hash())).join(" ");
        let (merged, conflicts) = merge(&Form::of(&[typed, &[("seen", &marks)]].concat()), saved);
        (merged, conflicts.into_iter().map(|it| it.label).collect())
    }

    #[test]
    fn changes_to_different_fields_both_hold() {
        let (form, conflicts) =
            submit(&[("title", "Mine"), ("row-0", "a"), ("row-1", "")], &fields("Old", true, &["b", "c"]));
        assert_eq!(conflicts, [""; 0]);
        assert_eq!(["title", "open", "row-0", "row-1"].map(|name| form.text(name)), ["Mine", "1", "b", "c"]);
        assert_eq!(["title", "open", "rows"].map(|name| form.is_edited(name)), [true, false, false]);
    }

    #[test]
    fn conflict_keeps_what_was_typed() {
        let (form, conflicts) =
            submit(&[("title", "Mine"), ("row-0", "a"), ("row-1", "x")], &fields("Theirs", false, &["a", "y"]));
        assert_eq!(conflicts, ["form-title", "form-rows"]);
        assert_eq!(["title", "row-1"].map(|name| form.text(name)), ["Mine", "x"]);
    }

    #[test]
    fn same_change_twice_is_no_conflict() {
        let (form, conflicts) =
            submit(&[("title", "A\r\nB"), ("open", "on"), ("row-0", "a")], &fields("A\nB", true, &["a"]));
        assert_eq!(conflicts, [""; 0]);
        assert!(!form.is_edited("title") && !form.is_edited("open"));
    }

    #[test]
    fn missing_text_is_unchanged_but_missing_checkbox_is_unticked() {
        let (form, _) = merge(&Form::of(&[]), &fields("Old", true, &[]));
        assert_eq!([form.text("title"), form.text("open")], ["Old", ""]);
        assert_eq!([form.is_edited("title"), form.is_edited("open")], [false, true]);
    }
}
