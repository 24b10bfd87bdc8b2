//! Warns API clients of query parameters that have no effect. Released versions ignored them, so refusing them would
//! break clients that work today.

use axum::extract::{MatchedPath, Request};
use axum::middleware::Next;
use axum::response::Response;
use http::HeaderValue;
use std::collections::BTreeSet;
use std::sync::LazyLock;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::Parameter;
use utoipa::openapi::schema::{Schema, SchemaType, Type};
use vestibule_api::rights::Who;

const WARNINGS_MAX: usize = 5;
/// How many characters of an unknown name are repeated in its warning.
const NAME_LEN_MAX: usize = 40;

static DOCUMENTED: LazyLock<Vec<(&str, String, Vec<Parameter>)>> =
    LazyLock::new(vestibule_api::openapi::query_parameters);

/// Whether a route's queries are checked. The routes of a rush must not pay for it, and those of OAuth and the payment
/// providers have parameters that others define.
pub(super) fn applies_to(path: &str, who: Who) -> bool {
    let unchecked = ["/queue", "/holds", "/seats", "/live", "/auth/", "/webhooks/"];
    path.starts_with("/api/v1/") && (who == Who::House || !unchecked.iter().any(|part| path.contains(part)))
}

/// Adds a `Vestibule-Warning` header.
pub(crate) fn warn(response: &mut Response, text: &str) {
    if let Ok(text) = HeaderValue::from_str(text) {
        response.headers_mut().append("vestibule-warning", text);
    }
}

/// Middleware that compares the query with the OpenAPI document.
pub(super) async fn check_query(request: Request, next: Next) -> Response {
    let warnings = find_warnings(&request).unwrap_or_default();
    let mut response = next.run(request).await;
    if response.status().is_success() {
        warnings.iter().for_each(|text| warn(&mut response, text));
    }
    response
}

fn find_warnings(request: &Request) -> Option<Vec<String>> {
    let query = request.uri().query()?;
    let route = request.extensions().get::<MatchedPath>()?.as_str();
    let asked = request.method().as_str();
    let (.., known) = DOCUMENTED.iter().find(|(method, path, _)| *method == asked && path == route)?;
    let mut seen = BTreeSet::new();
    let warnings = form_urlencoded::parse(query.as_bytes()).filter_map(|(name, value)| {
        let Some(parameter) = known.iter().find(|parameter| parameter.name == name) else {
            let name: String = name.chars().take(NAME_LEN_MAX).flat_map(char::escape_default).collect();
            let names: Vec<&str> = known.iter().map(|parameter| parameter.name.as_str()).collect();
            let names = if names.is_empty() { "none".to_owned() } else { names.join(" ") };
            return Some(format!("the unknown parameter \"{name}\" is ignored; known parameters: {names}"));
        };
        if !seen.insert(parameter.name.as_str()) {
            return Some(format!("the parameter {name} is repeated; only its first value is used"));
        }
        let is_invalid = is_integer(parameter) && !value.is_empty() && value.parse::<u64>().is_err();
        is_invalid.then(|| format!("the parameter {name} is ignored; expected a whole number"))
    });
    Some(warnings.take(WARNINGS_MAX).collect())
}

fn is_integer(parameter: &Parameter) -> bool {
    matches!(&parameter.schema, Some(RefOr::T(Schema::Object(it))) if it.schema_type == SchemaType::Type(Type::Integer))
}
