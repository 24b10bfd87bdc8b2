//! Makes sure that a page shows every error of its forms.
//!
//! A view keeps errors by field name, in [`Forms::wrong`](crate::views::Forms::wrong) or in its own `wrong`. A template
//! shows one beside its field, in an element with the id `{name}-wrong` or `{name}-error`. After rendering, this module
//! lists all other errors at the top of `<main>`, or where the template has put [`MARKER`]. It also opens each
//! `<details>` that would hide an error.

use super::RenderError;
use crate::texts::Texts;
use minijinja::{Environment, Value, context, value::ValueKind};
use std::collections::BTreeSet;

const MARKER: &str = "<!--form-errors-->";
/// How deep a view may nest its forms. Lists are not searched, because they can be long.
const DEPTH_MAX: usize = 3;
/// The message of an error that has none of its own, and of a refused form that shows no error.
const FALLBACK: &str = "form-refused";
/// The ends of the ids of messages that do not say what they are about.
const UNSPECIFIC_ERRORS: [&str; 6] =
    ["error-needed", "error-text", "error-number", "error-time", "error-price", "error-choice"];
const VOID_ELEMENTS: [&str; 9] = ["br", "col", "hr", "img", "input", "link", "meta", "source", "wbr"];

pub(super) struct FormError {
    field: String,
    /// The id of its message.
    message: String,
}

/// Finds the errors of all forms in a view.
pub(super) fn find(view: &Value) -> Vec<FormError> {
    let mut errors = Vec::new();
    collect(view, 0, &mut errors);
    errors
}

fn entries(map: &Value) -> impl Iterator<Item = (Value, Value)> {
    map.as_object().and_then(|map| map.try_iter_pairs()).into_iter().flatten()
}

fn collect(value: &Value, depth: usize, errors: &mut Vec<FormError>) {
    for (key, child) in entries(value).filter(|(_, child)| child.kind() == ValueKind::Map) {
        if key.as_str() == Some("wrong") {
            // Only the planner's views have errors outside of `Forms`.
            let prefix = if depth == 0 { "plan-error" } else { "form-error" };
            for (field, why) in entries(&child) {
                errors.push(FormError { field: field.to_string(), message: format!("{prefix}-{why}") });
            }
        } else if depth < DEPTH_MAX {
            collect(&child, depth + 1, errors);
        }
    }
}

/// Changes a rendered page so that it shows all `errors`. A refused form always gets some message.
pub(super) fn show_all(
    mut html: String,
    errors: &[FormError],
    is_refused: bool,
    pages: &Environment<'static>,
    texts: &Texts,
) -> Result<String, RenderError> {
    if errors.is_empty() && !is_refused {
        return Ok(html);
    }
    let shown = ShownErrors::scan(&html);
    let mut missing = Vec::new();
    for FormError { field, message } in errors.iter().filter(|error| !shown.fields.contains(&error.field)) {
        let label = format!("form-{field}");
        let needs_label = UNSPECIFIC_ERRORS.iter().any(|suffix| message.ends_with(suffix));
        let label = (needs_label && texts.has_fixed(&label)).then_some(label);
        missing.push(context! { label, message => if texts.has_fixed(message) { message.as_str() } else { FALLBACK } });
    }
    if missing.is_empty() && !shown.has_any {
        missing.push(context! { label => (), message => FALLBACK });
    }
    for at in shown.closed_details.into_iter().rev() {
        html.insert_str(at, " open");
    }
    if !missing.is_empty() {
        let marker = html.find(MARKER);
        let top = html.find("<main").and_then(|start| Some(start + html[start..].find('>')? + 1));
        let at = marker.or(top).ok_or_else(|| RenderError("a page with form errors has no <main>".to_owned()))?;
        let summary = pages.get_template("form-errors.html").map_err(RenderError::new)?;
        let summary = summary.render(context! { errors => missing, is_placed => marker.is_some() });
        html.insert_str(at, &summary.map_err(RenderError::new)?);
    }
    Ok(html)
}

/// The errors that a template has rendered outside of hidden elements.
#[derive(Default)]
struct ShownErrors {
    fields: BTreeSet<String>,
    /// Whether there is any error message or alert.
    has_any: bool,
    /// The end of the start tag of each closed `<details>` that contains an error.
    closed_details: BTreeSet<usize>,
}

struct OpenElement<'a> {
    name: &'a str,
    is_hidden: bool,
    /// The end of its start tag, if it is a closed `<details>`.
    closed_details: Option<usize>,
}

impl ShownErrors {
    /// Relies on our templates, which escape `<`, `>` and `"` in all values, and quote all attributes.
    fn scan(html: &str) -> Self {
        let mut shown = Self::default();
        let mut stack: Vec<OpenElement<'_>> = Vec::new();
        for (start, _) in html.match_indices('<') {
            let Some((tag, _)) = html[start + 1..].split_once('>') else { break };
            if let Some(name) = tag.strip_prefix('/') {
                stack.truncate(stack.iter().rposition(|open| open.name == name).unwrap_or(stack.len()));
                continue;
            }
            let name = tag.split_whitespace().next().unwrap_or_default();
            let is_hidden = stack.last().is_some_and(|parent| parent.is_hidden)
                || has_flag(tag, "hidden")
                || matches!(name, "template" | "noscript" | "dialog");
            let field = attribute(tag, "id").and_then(|id| id.strip_suffix("-wrong").or(id.strip_suffix("-error")));
            let is_error = field.is_some() || attribute(tag, "class").is_some_and(|it| it.starts_with("error"));
            if !is_hidden {
                shown.fields.extend(field.map(str::to_owned));
                shown.has_any |= is_error || attribute(tag, "role") == Some("alert");
                if is_error {
                    shown.closed_details.extend(stack.iter().filter_map(|open| open.closed_details));
                }
            }
            if !VOID_ELEMENTS.contains(&name) && !tag.starts_with('!') && !tag.ends_with('/') {
                let closed_details = (name == "details" && !has_flag(tag, "open")).then_some(start + 1 + tag.len());
                stack.push(OpenElement { name, is_hidden, closed_details });
            }
        }
        shown
    }
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    rest.split('"').next()
}

fn has_flag(tag: &str, name: &str) -> bool {
    // Every second piece is the value of an attribute.
    tag.split('"').step_by(2).any(|names| names.split_whitespace().any(|it| it == name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_errors_do_not_count_as_shown() {
        let html = r#"<div hidden><input><p id="a-wrong">A</p></div><template><p id="b-error">B</p></template>
            <p class="error" role="alert" hidden>C</p>"#;
        let shown = ShownErrors::scan(html);
        assert!(shown.fields.is_empty() && !shown.has_any);
        let shown = ShownErrors::scan(&format!(r#"{html}<p title="not hidden" id="d-wrong">D</p>"#));
        assert_eq!(shown.fields, BTreeSet::from(["d".to_owned()]));
    }

    #[test]
    fn only_closed_details_around_an_error_are_opened() {
        let html = r#"<details></details><details><details open><p class="error">A</p></details></details>"#;
        assert_eq!(ShownErrors::scan(html).closed_details, BTreeSet::from(["<details></details><details".len()]));
    }
}
