//! Reads the fields of a submitted form, and collects their errors.
//!
//! A form that changes a record submits each field's original value too, as `was-NAME`. Saving only the edited fields
//! keeps two users who change different fields from overwriting each other.

use super::form::Form;
use super::local_time::VenueTimeZone;
use crate::http::problem::Problem;
use std::collections::BTreeMap;
use vestibule_engine::Timestamp;

const ORIGINAL: &str = "was-";

/// Errors by field name. Each names a message by its suffix after `form-error-`.
pub(crate) type FieldErrors = BTreeMap<String, &'static str>;

/// An input of a service as the API names it, the form field that shows its refusal, and the error.
pub(crate) type RefusedField<'a> = (&'a str, &'a str, &'static str);

pub(crate) struct FormReader<'a> {
    form: &'a Form,
    /// The start of every field's name.
    prefix: &'static str,
    /// Whether the form creates a record, so that every field counts as edited, even an empty one.
    is_new_record: bool,
    errors: FieldErrors,
}

impl<'a> FormReader<'a> {
    pub(crate) fn new(form: &'a Form) -> Self {
        Self::with_prefix(form, "")
    }

    pub(crate) fn with_prefix(form: &'a Form, prefix: &'static str) -> Self {
        Self { form, prefix, is_new_record: false, errors: FieldErrors::new() }
    }

    pub(crate) fn for_new_record(self) -> Self {
        Self { is_new_record: true, ..self }
    }

    /// A field's trimmed text, which is empty if the field is missing.
    pub(crate) fn text(&self, name: &str) -> &'a str {
        self.form.text(&self.full_name(name))
    }

    /// Parses a field that may be empty. Text that does not parse is rejected with `error`.
    pub(crate) fn optional<T>(
        &mut self,
        name: &str,
        error: &'static str,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Option<T> {
        if self.text(name).is_empty() {
            return None;
        }
        self.required(name, error, parse)
    }

    /// Parses a field, even if it is empty. Returns `None` only if it rejects the field with `error`.
    pub(crate) fn required<T>(
        &mut self,
        name: &str,
        error: &'static str,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Option<T> {
        let value = parse(self.text(name));
        if value.is_none() {
            self.reject(name, error);
        }
        value
    }

    /// A field's text. An empty field is rejected.
    pub(crate) fn required_text(&mut self, name: &str) -> &'a str {
        let text = self.text(name);
        if text.is_empty() {
            self.reject(name, "needed");
        }
        text
    }

    pub(crate) fn optional_time(&mut self, name: &str, zone: &VenueTimeZone) -> Option<Timestamp> {
        self.optional(name, "time", |text| zone.parse_earlier(text))
    }

    pub(crate) fn required_time(&mut self, name: &str, zone: &VenueTimeZone) -> Option<Timestamp> {
        self.required(name, "time", |text| zone.parse_earlier(text))
    }

    /// A field's text, if it differs from the original. A missing field is unchanged.
    pub(crate) fn edited_text(&self, name: &str) -> Option<String> {
        if !self.form.has(&self.full_name(name)) {
            return None;
        }
        // Browsers submit line breaks as CRLF.
        let text = self.text(name).replace("\r\n", "\n");
        let original = self.form.text(&self.original_name(name)).replace("\r\n", "\n");
        (self.is_new_record || text != original).then_some(text)
    }

    /// Whether a checkbox is ticked, if that has changed. Browsers do not submit an unticked one.
    pub(crate) fn edited_checkbox(&self, name: &str) -> Option<bool> {
        let is_ticked = !self.text(name).is_empty();
        let was_ticked = !self.form.text(&self.original_name(name)).is_empty();
        (self.is_new_record || is_ticked != was_ticked).then_some(is_ticked)
    }

    /// Like [`Self::optional`] for an edited field. `None` if it is unchanged, and `Some(None)` if it was emptied.
    pub(crate) fn edited<T>(
        &mut self,
        name: &str,
        error: &'static str,
        parse: impl FnOnce(&str) -> Option<T>,
    ) -> Option<Option<T>> {
        self.edited_text(name)?;
        Some(self.optional(name, error, parse))
    }

    pub(crate) fn has_original(&self, name: &str) -> bool {
        self.form.has(&self.original_name(name))
    }

    /// The values that the form was loaded with, by full name.
    pub(crate) fn originals(&self) -> impl Iterator<Item = (String, String)> {
        self.form.fields_with_prefix(ORIGINAL).map(|(name, text)| (name.to_owned(), text.to_owned()))
    }

    pub(crate) fn reject(&mut self, name: &str, error: &'static str) {
        self.errors.insert(self.full_name(name), error);
    }

    /// Rejects the field that a service has refused, and returns all errors. A problem that is about none of `fields` is
    /// returned as it is.
    pub(crate) fn reject_refused(
        mut self,
        problem: Problem,
        fields: &[RefusedField<'_>],
    ) -> Result<FieldErrors, Problem> {
        let Some(&(_, name, error)) = fields.iter().find(|(input, ..)| problem.field() == Some(*input)) else {
            return Err(problem);
        };
        self.reject(name, error);
        Ok(self.errors)
    }

    pub(crate) fn has_errors(&self) -> bool {
        !self.errors.is_empty()
    }

    /// Returns what was read, unless a field was rejected.
    pub(crate) fn finish<T>(self, value: T) -> Result<T, FieldErrors> {
        if self.has_errors() { Err(self.errors) } else { Ok(value) }
    }

    pub(crate) fn into_errors(self) -> FieldErrors {
        self.errors
    }

    fn full_name(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }

    fn original_name(&self, name: &str) -> String {
        format!("{ORIGINAL}{}{name}", self.prefix)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_line_endings_are_ignored_in_an_edit() {
        let form = Form::of(&[("a", "x\r\ny"), ("was-a", "x\ny"), ("b", "x\r\n\r\ny"), ("was-b", "x\ny")]);
        let reader = FormReader::new(&form);
        assert_eq!(reader.edited_text("a"), None);
        assert_eq!(reader.edited_text("b").as_deref(), Some("x\n\ny"));
    }

    #[test]
    fn missing_text_is_unchanged_but_missing_checkbox_is_unticked() {
        let form = Form::of(&[("was-a", "1")]);
        let reader = FormReader::new(&form);
        assert_eq!(reader.edited_text("a"), None);
        assert_eq!(reader.edited_checkbox("a"), Some(false));
        assert_eq!(reader.edited_checkbox("b"), None);
    }

    #[test]
    fn empty_fields_of_a_new_record_count_as_edited() {
        let form = Form::of(&[("a", "")]);
        assert_eq!(FormReader::new(&form).edited_text("a"), None);
        assert_eq!(FormReader::new(&form).for_new_record().edited_text("a").as_deref(), Some(""));
    }

    #[test]
    fn refusal_is_shown_at_its_field() {
        let form = Form::of(&[]);
        let reject = |field| {
            let problem = Problem::malformed("invalid").with("field", field);
            FormReader::with_prefix(&form, "room-").reject_refused(problem, &[("returnUrls", "urls", "link")]).ok()
        };
        assert_eq!(reject("returnUrls"), Some(FieldErrors::from([("room-urls".to_owned(), "link")])));
        assert_eq!(reject("name"), None);
    }

    #[test]
    fn errors_are_collected_under_full_names() {
        let form = Form::of(&[("room-a", "six"), ("room-b", "")]);
        let mut reader = FormReader::with_prefix(&form, "room-");
        let number = |text: &str| text.parse::<u32>().ok();
        reader.optional("a", "number", number);
        reader.optional("b", "number", number);
        reader.required("c", "number", number);
        let expected = FieldErrors::from([("room-a".to_owned(), "number"), ("room-c".to_owned(), "number")]);
        assert_eq!(reader.finish(()), Err(expected));
    }
}
