//! Reads the fields of a submitted form, and collects their errors.
//!
//! The `edited_…` methods are for a form that [`Visit::merge`](super::visit::Visit::merge) has compared with the saved values.

use super::form::Form;
use crate::http::problem::Problem;
use std::collections::BTreeMap;
use vestibule_seatlist::whole_number;

/// Errors by field name. Each names a message by its suffix after `form-error-`.
pub(crate) type FieldErrors = BTreeMap<String, &'static str>;

/// An input of a service as the API names it, the form field that shows its refusal, and the error.
pub(crate) type RefusedField<'a> = (&'a str, &'a str, &'static str);

/// The text of an optional field.
pub(crate) fn text_of(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

pub(crate) fn positive(text: &str) -> Option<u32> {
    whole_number(text).filter(|&number| number > 0)
}

pub(crate) struct FormReader<'a> {
    form: &'a Form,
    /// The start of every field's name.
    prefix: &'static str,
    errors: FieldErrors,
}

impl<'a> FormReader<'a> {
    pub(crate) fn new(form: &'a Form) -> Self {
        Self::with_prefix(form, "")
    }

    pub(crate) fn with_prefix(form: &'a Form, prefix: &'static str) -> Self {
        Self { form, prefix, errors: FieldErrors::new() }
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

    /// A field's text, if it was edited. A missing field is unchanged.
    pub(crate) fn edited_text(&self, name: &str) -> Option<String> {
        let full_name = self.full_name(name);
        // Browsers submit line breaks as CRLF.
        (self.form.has(&full_name) && self.form.is_edited(&full_name)).then(|| self.text(name).replace("\r\n", "\n"))
    }

    /// Whether a checkbox is ticked, if it was edited. Browsers do not submit an unticked one.
    pub(crate) fn edited_checkbox(&self, name: &str) -> Option<bool> {
        self.form.is_edited(&self.full_name(name)).then(|| !self.text(name).is_empty())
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
}

#[cfg(test)]
mod tests {
    use super::*;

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
