//! The fields of a postal address in a form. Each name has a prefix, such as `billing-line1`.

use super::form::Form;
use crate::http::problem::Problem;
use vestibule_engine::PostalAddress;

const FIELDS: [&str; 5] = ["line1", "line2", "postalCode", "city", "country"];

/// `None` if all fields are empty.
pub(crate) fn parse(form: &Form, prefix: &str) -> Option<PostalAddress> {
    let [line1, line2, postal_code, city, country] =
        FIELDS.map(|name| form.text(&format!("{prefix}-{name}")).to_owned());
    let it = PostalAddress { line1, line2, postal_code, city, country };
    (it != PostalAddress::default()).then_some(it)
}

pub(crate) fn values(address: Option<PostalAddress>, prefix: &str) -> Vec<(String, String)> {
    let values = address.into_iter().flat_map(|it| [it.line1, it.line2, it.postal_code, it.city, it.country]);
    FIELDS.iter().map(|name| format!("{prefix}-{name}")).zip(values).collect()
}

/// The field that a problem concerns, with its error.
pub(crate) fn error(form: &Form, prefix: &str, problem: &Problem) -> Option<(String, &'static str)> {
    let name = problem.field().filter(|name| FIELDS.contains(name))?;
    let field = format!("{prefix}-{name}");
    let why = if name == "country" {
        "country-code"
    } else if form.text(&field).is_empty() {
        "needed"
    } else {
        "text"
    };
    Some((field, why))
}
