//! The values and errors of forms.

use serde::Serialize;
use std::collections::BTreeMap;

/// The fields of all forms on a page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Forms {
    /// The displayed values, by field name.
    pub values: BTreeMap<String, String>,
    /// The stored values, for a page that shows them apart from its form.
    pub saved: BTreeMap<String, String>,
    /// Errors by field, as suffixes of the Fluent key `form-error-`. One without a field appears at the top of the page.
    pub wrong: BTreeMap<String, &'static str>,
    /// The form that was just saved.
    pub done: Option<String>,
    /// Where the list in a rejected field cannot be read.
    pub list_error: Option<ListErrorView>,
}

/// A field that somebody else has changed since the page was loaded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SavedField {
    /// The key of its label.
    pub label: String,
    /// What it belongs to, such as the band of a price.
    pub item: Option<String>,
    pub value: SavedValue,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SavedValue {
    Text(String),
    /// The key of a translated text.
    Key(String),
}

/// A form field with its submitted value and validation error.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct FormField {
    pub value: String,
    /// The validation error.
    pub problem: Option<FieldProblem>,
}

/// A validation error of a form field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FieldProblem {
    /// Nothing was typed or chosen.
    Missing,
    /// The email address has no @.
    NoAt,
    /// The value is invalid.
    Wrong,
    TooLong,
}

/// Where a typed, pasted or uploaded list cannot be read, and why.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ListErrorView {
    /// Counted from 1.
    pub line: u64,
    /// Counted from 1. `None` if the line has no columns.
    pub column: Option<usize>,
    pub text: String,
    /// Names a message by its suffix after `list-error-`.
    pub reason: &'static str,
}

/// A submitted form field, which a confirmation page sends again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SubmittedField {
    pub name: String,
    pub value: String,
}
