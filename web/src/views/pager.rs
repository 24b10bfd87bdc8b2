//! The links between the pages of a long list.

use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PagerView {
    /// The numbers of the first and the last item, from 1.
    pub first: usize,
    pub last: usize,
    pub total: usize,
    pub previous: Option<String>,
    pub next: Option<String>,
    pub date_form: Option<DateForm>,
}

/// The form that leads to the page of a day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DateForm {
    pub filters: Vec<Parameter>,
    pub day: String,
    /// Whether the list ends before that day.
    pub is_beyond_end: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Parameter {
    pub name: String,
    pub value: String,
}
