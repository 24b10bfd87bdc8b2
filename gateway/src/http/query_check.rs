//! Compares the query of an API request with the OpenAPI document.
//!
//! A request by staff or with an API key is refused if a parameter is unknown, repeated or invalid, because a misspelt
//! filter or dry run would do harm. Others get a warning, because links and browsers add parameters of their own.

use super::problem::Problem;
use super::responses::warn;
use axum::extract::{MatchedPath, Request};
use axum::middleware::Next;
use axum::response::Response;
use http::Method;
use http::request::Parts;
use std::collections::BTreeSet;
use std::sync::LazyLock;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::Parameter;
use utoipa::openapi::schema::{Schema, SchemaType, Type};
use vestibule_api::rights::{Right, Who};
use vestibule_api::{endpoints, openapi};
use vestibule_web::Language;

const MISTAKES_MAX: usize = 5;
/// How many characters of an unknown name are repeated.
const NAME_LEN_MAX: usize = 40;
/// Every route takes this parameter, which overrides `Accept-Language`.
const LANGUAGE: &str = "lang";

static DOCUMENTED: LazyLock<Vec<(Right, Vec<Parameter>)>> = LazyLock::new(|| {
    endpoints::specs().into_iter().map(|spec| (spec.right, openapi::query_parameters(spec))).collect()
});

/// What is wrong with a parameter.
struct Mistake {
    name: String,
    detail: String,
}

/// Refuses a query that the route would not follow. Pages have no documented parameters, and are not checked.
pub(super) fn require_valid_query(parts: &Parts) -> Result<(), Problem> {
    match find_mistakes(parts).unwrap_or_default().into_iter().next() {
        Some(Mistake { name, detail }) => Err(Problem::malformed(detail).with("field", name)),
        None => Ok(()),
    }
}

/// Whether a route that buyers may use warns. The routes of a rush must not pay for it, and those of OAuth and the
/// payment providers have parameters that others define.
pub(super) fn warns(path: &str, who: Who) -> bool {
    let unchecked = ["/queue", "/holds", "/seats", "/live", "/auth/", "/webhooks/"];
    let is_for_buyers = matches!(who, Who::Anybody | Who::Owner | Who::OwnerOrOrganisation);
    is_for_buyers && path.starts_with("/api/v1/") && !unchecked.iter().any(|part| path.contains(part))
}

/// Middleware that reports each ignored parameter in a header.
pub(super) async fn warn_of_query(request: Request, next: Next) -> Response {
    let (parts, body) = request.into_parts();
    let mistakes = find_mistakes(&parts).unwrap_or_default();
    let mut response = next.run(Request::from_parts(parts, body)).await;
    if response.status().is_success() {
        mistakes.iter().for_each(|mistake| warn(&mut response, &mistake.detail));
    }
    response
}

fn find_mistakes(parts: &Parts) -> Option<Vec<Mistake>> {
    let query = parts.uri.query()?;
    let route = parts.extensions.get::<MatchedPath>()?.as_str();
    let asked = if parts.method == Method::HEAD { "GET" } else { parts.method.as_str() };
    let (_, known) = DOCUMENTED.iter().find(|(right, _)| right.method == asked && right.path == route)?;
    let mut seen = BTreeSet::new();
    let mistakes = form_urlencoded::parse(query.as_bytes()).filter_map(|(name, value)| {
        let parameter = known.iter().find(|parameter| parameter.name == name);
        if parameter.is_none() && name != LANGUAGE {
            return Some(unknown(&name, known));
        }
        let detail = if !seen.insert(name.clone()) {
            format!("the parameter {name} is repeated")
        } else {
            let expected = parameter.map_or_else(|| expected_language(&value), |it| expected_instead(it, &value))?;
            format!("the parameter {name} is not valid: expected {expected}")
        };
        Some(Mistake { name: name.into_owned(), detail })
    });
    Some(mistakes.take(MISTAKES_MAX).collect())
}

fn unknown(name: &str, known: &[Parameter]) -> Mistake {
    let name: String = name.chars().take(NAME_LEN_MAX).flat_map(char::escape_default).collect();
    let names: Vec<&str> = known.iter().map(|parameter| parameter.name.as_str()).collect();
    let names = if names.is_empty() { "none".to_owned() } else { names.join(" ") };
    Mistake { detail: format!("the parameter \"{name}\" is unknown; known parameters: {names}"), name }
}

fn expected_language(value: &str) -> Option<String> {
    Language::from_code(value).is_none().then(|| "the code of a supported language, such as en".to_owned())
}

/// What the parameter accepts, unless that includes `value`. Handlers check ranges and formats.
fn expected_instead(parameter: &Parameter, value: &str) -> Option<String> {
    // A handler reads an empty filter as none, so a caller that lacks an id would get everybody's records.
    if value.is_empty() && ["Id", "Ids", "Reference"].iter().any(|end| parameter.name.ends_with(end)) {
        return Some("a value".to_owned());
    }
    let Some(RefOr::T(Schema::Object(schema))) = &parameter.schema else { return None };
    if let Some(values) = &schema.enum_values {
        let values: Vec<&str> = values.iter().filter_map(|it| it.as_str()).collect();
        return (!values.contains(&value)).then(|| format!("one of {}", values.join(", ")));
    }
    match schema.schema_type {
        SchemaType::Type(Type::Integer) if value.parse::<u64>().is_err() => Some("a whole number".to_owned()),
        SchemaType::Type(Type::Boolean) if value.parse::<bool>().is_err() => Some("true or false".to_owned()),
        _ => None,
    }
}
