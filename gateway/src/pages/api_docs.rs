//! The API reference page, rendered from the OpenAPI document.

use super::shared::html::html;
use crate::common::shared_body::SharedBody;
use crate::http::negotiation::accepts_gzip;
use crate::http::problem::Problem;
use crate::routes::DOCUMENT;
use crate::services::AppState;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use serde_json::Value;
use std::sync::{Arc, LazyLock};
use utoipa::openapi::path::{Operation, Parameter};
use utoipa::openapi::schema::{
    AdditionalProperties, ArrayItems, KnownFormat, Object, Schema, SchemaFormat, SchemaType, Type,
};
use utoipa::openapi::{Content, OpenApi, RefOr, Required};
use vestibule_api::Code;
use vestibule_api::openapi::{COMMON, GENERAL, RULES, description, is_nullable, name_of};
use vestibule_web::views::{ApiAnswer, ApiCall, ApiGroup, ApiMember, ApiPage, ApiProblem, ApiRule};
use vestibule_web::{Frame, Language, render_page};

/// The page is the same for everybody.
static PAGE: LazyLock<Result<SharedBody, String>> = LazyLock::new(|| {
    let frame = Frame::new(Language::English, "/api/docs", "");
    let html = render_page(&page(&DOCUMENT), &frame);
    html.map(SharedBody::new).map_err(|error| error.to_string())
});

/// `GET /api/docs`
pub(super) async fn show_api_docs(State(app): State<Arc<AppState>>, headers: HeaderMap) -> Result<Response, Problem> {
    let page = app.ctx.blocking_pool.run(|| PAGE.as_ref()).await?.map_err(Problem::internal)?;
    let gzip = page.gzip_for(accepts_gzip(&headers), &app.ctx.blocking_pool).await?;
    let is_gzip = gzip.is_some();
    let mut response = html(StatusCode::OK, gzip.unwrap_or_else(|| page.plain().clone()), app.ctx.site().is_https());
    if is_gzip {
        response.headers_mut().insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    }
    Ok(response)
}

fn page(document: &OpenApi) -> ApiPage {
    let mut calls = Vec::new();
    for (path, item) in &document.paths.paths {
        let methods = [("GET", &item.get), ("POST", &item.post), ("PATCH", &item.patch), ("DELETE", &item.delete)];
        calls.extend(methods.into_iter().filter_map(|(method, operation)| Some((path, method, operation.as_ref()?))));
    }
    let group = |tag: &utoipa::openapi::Tag| {
        let is_here = |operation: &Operation| operation.tags.iter().flatten().any(|name| *name == tag.name);
        let calls = calls.iter().filter(|(_, _, operation)| is_here(operation));
        ApiGroup {
            id: tag.name.to_lowercase().replace(' ', "-"),
            name: tag.name.clone(),
            about: tag.description.clone().unwrap_or_default(),
            calls: calls
                .map(|(path, method, operation)| describe_operation(document, path, method, operation))
                .collect(),
        }
    };
    ApiPage {
        version: document.info.version.clone(),
        rules: RULES.iter().map(|&(name, about)| ApiRule { name: name.to_owned(), about: about.to_owned() }).collect(),
        groups: document.tags.iter().flatten().map(group).collect(),
        general: COMMON.iter().chain(GENERAL).copied().map(problem).collect(),
    }
}

fn problem(code: Code) -> ApiProblem {
    ApiProblem { status: code.status(), code: code.to_string(), about: code.meaning().to_owned() }
}

fn describe_operation(document: &OpenApi, path: &str, method: &str, operation: &Operation) -> ApiCall {
    let id = operation.operation_id.clone().unwrap_or_default();
    let extension = |name: &str| operation.extensions.as_ref().and_then(|all| all.get(name)).and_then(Value::as_str);
    let mut answers = Vec::new();
    let mut problems = Vec::new();
    for (status, response) in &operation.responses.responses {
        let RefOr::T(response) = response else { continue };
        let codes = response.extensions.as_ref().and_then(|all| all.get("x-codes")).and_then(Value::as_array);
        match codes {
            Some(_) if status == "default" => {}
            Some(codes) => {
                let own = codes
                    .iter()
                    .filter_map(Value::as_str)
                    .filter_map(Code::named)
                    .filter(|code| !COMMON.contains(code));
                problems.extend(own.map(problem));
            }
            None => {
                let of_json = response.content.get("application/json").and_then(inline);
                let others = response.content.keys().filter(|media| *media != "application/json");
                answers.push(ApiAnswer {
                    status: status.clone(),
                    about: response.description.clone(),
                    media: others.cloned().collect(),
                    bodies: of_json.map(|content| bodies(document, content)).unwrap_or_default(),
                });
            }
        }
    }
    let body =
        operation.request_body.iter().filter_map(inline).flat_map(|body| body.content.values()).filter_map(inline);
    ApiCall {
        name: operation_title(&id),
        id,
        method: method.to_owned(),
        path: path.to_owned(),
        summary: operation.summary.clone().unwrap_or_default(),
        about: operation.description.clone().unwrap_or_default(),
        who: extension("x-who").unwrap_or_default().to_lowercase(),
        parameters: operation
            .parameters
            .iter()
            .flatten()
            .filter_map(inline)
            .map(|one| parameter(document, one))
            .collect(),
        bodies: body.flat_map(|content| bodies(document, content)).collect(),
        answers,
        problems,
        example: curl_example(path, method, operation),
    }
}

/// The document refers only to schemas, and has everything else inline.
const fn inline<T>(item: &RefOr<T>) -> Option<&T> {
    if let RefOr::T(item) = item { Some(item) } else { None }
}

/// Turns an operation id into a title: `holdSeats` becomes "Hold seats".
fn operation_title(id: &str) -> String {
    let mut words = String::new();
    for letter in id.chars() {
        match letter {
            _ if words.is_empty() => words.extend(letter.to_uppercase()),
            letter if letter.is_uppercase() => {
                words.push(' ');
                words.extend(letter.to_lowercase());
            }
            letter => words.push(letter),
        }
    }
    words
}

/// Builds an example `curl` command for the operation.
fn curl_example(path: &str, method: &str, operation: &Operation) -> String {
    let mut path = path.to_owned();
    let mut headers = String::new();
    if operation.security.as_ref().is_some_and(|schemes| !schemes.is_empty()) {
        headers.push_str(" \\\n  -H \"Authorization: Bearer $TOKEN\"");
    }
    for parameter in operation.parameters.iter().flatten().filter_map(inline) {
        if let Some(RefOr::T(Schema::Object(schema))) = &parameter.schema
            && let Some(example) = schema.examples.first()
        {
            let example = example.as_str().map_or_else(|| example.to_string(), str::to_owned);
            path = path.replace(&format!("{{{}}}", parameter.name), &example);
        }
        if parameter.name == "Idempotency-Key" && is_required(&parameter.required) {
            headers.push_str(" \\\n  -H \"Idempotency-Key: $KEY\"");
        }
    }
    let method = if method == "GET" { String::new() } else { format!(" -X {method}") };
    let body = operation
        .request_body
        .iter()
        .filter_map(inline)
        .flat_map(|body| body.content.values())
        .filter_map(inline)
        .next();
    let body = match body.map(|content| &content.example) {
        None => String::new(),
        Some(Some(example)) => format!(" \\\n  --json '{example}'"),
        Some(None) => " \\\n  --data-binary @list.csv -H \"Content-Type: text/csv\"".to_owned(),
    };
    format!("curl{method} \"$HOST{path}\"{headers}{body}")
}

const fn is_required(required: &Required) -> bool {
    matches!(required, Required::True)
}

fn parameter(document: &OpenApi, parameter: &Parameter) -> ApiMember {
    ApiMember {
        within: String::new(),
        name: parameter.name.clone(),
        kind: parameter.schema.as_ref().map(|schema| describe_type(document, schema)).unwrap_or_default(),
        required: is_required(&parameter.required),
        about: parameter.description.clone().unwrap_or_default(),
    }
}

/// Lists the fields of a body, with one list for each alternative schema.
fn bodies(document: &OpenApi, content: &Content) -> Vec<Vec<ApiMember>> {
    let either = match &content.schema {
        Some(RefOr::T(Schema::OneOf(either))) => either.items.iter().collect(),
        Some(RefOr::T(Schema::AnyOf(either))) => either.items.iter().collect(),
        schema => schema.iter().collect::<Vec<_>>(),
    };
    let members = either.into_iter().map(|schema| {
        let mut list = Vec::new();
        collect_fields(document, schema, "", &mut list);
        list
    });
    members.filter(|list| !list.is_empty()).collect()
}

/// Resolves a schema reference, ignoring a `null` alternative.
fn resolve_schema<'a>(document: &'a OpenApi, schema: &'a RefOr<Schema>) -> &'a RefOr<Schema> {
    match schema {
        RefOr::Ref(to) => {
            let found = document.components.as_ref().and_then(|all| all.schemas.get(name_of(to)));
            found.unwrap_or(schema)
        }
        RefOr::T(Schema::OneOf(either)) if is_nullable(schema) => {
            either.items.first().map_or(schema, |item| resolve_schema(document, item))
        }
        schema => schema,
    }
}

/// Lists the fields of a body recursively, each followed by its nested fields.
fn collect_fields(document: &OpenApi, schema: &RefOr<Schema>, within: &str, list: &mut Vec<ApiMember>) {
    let schema = resolve_schema(document, schema);
    // An amount and its currency are documented as a single value.
    if is_money(schema) {
        return;
    }
    match schema {
        RefOr::T(Schema::Object(object)) => {
            for (name, member) in &object.properties {
                list.push(ApiMember {
                    within: within.to_owned(),
                    name: name.clone(),
                    kind: describe_type(document, member),
                    required: object.required.contains(name),
                    about: description(member).unwrap_or_default().replace('\n', " "),
                });
                collect_fields(document, member, &format!("{within}{name}."), list);
            }
            if let Some(AdditionalProperties::RefOr(member)) = object.additional_properties.as_deref() {
                collect_fields(document, member, &format!("{within}*."), list);
            }
        }
        RefOr::T(Schema::Array(array)) => {
            if let ArrayItems::RefOrSchema(item) = &array.items {
                collect_fields(document, item, &format!("{}[].", within.trim_end_matches('.')), list);
            }
        }
        RefOr::T(Schema::OneOf(either)) => {
            either.items.iter().for_each(|item| collect_fields(document, item, within, list));
        }
        _ => {}
    }
}

fn is_money(schema: &RefOr<Schema>) -> bool {
    let RefOr::T(Schema::Object(object)) = schema else { return false };
    object.properties.len() == 2 && ["amount", "currency"].iter().all(|name| object.properties.contains_key(*name))
}

/// The type of a value and its bounds, in words.
fn describe_type(document: &OpenApi, schema: &RefOr<Schema>) -> String {
    let own = resolve_schema(document, schema);
    let null = if is_nullable(schema) { " or `null`" } else { "" };
    let kind = match own {
        money if is_money(money) => "money".to_owned(),
        RefOr::T(Schema::Object(object)) => describe_object_type(document, object),
        RefOr::T(Schema::Array(array)) => {
            let bounds = array.max_items.map(|max| format!(", up to {max}")).unwrap_or_default();
            match &array.items {
                ArrayItems::RefOrSchema(item) => format!("list of {}{bounds}", describe_type(document, item)),
                ArrayItems::False => "list".to_owned(),
            }
        }
        RefOr::T(Schema::OneOf(either)) => {
            let kinds: Vec<_> = either.items.iter().map(|item| describe_type(document, item)).collect();
            if kinds.iter().all(|kind| kind == "object") { "object".to_owned() } else { kinds.join(" or ") }
        }
        _ => "object".to_owned(),
    };
    format!("{kind}{null}")
}

fn describe_object_type(document: &OpenApi, object: &Object) -> String {
    if let Some(names) = &object.enum_values {
        let names: Vec<_> = names.iter().filter_map(Value::as_str).map(|name| format!("`{name}`")).collect();
        return names.join(", ");
    }
    if let Some(AdditionalProperties::RefOr(member)) = object.additional_properties.as_deref() {
        return format!("{} by name", describe_type(document, member));
    }
    let format = match &object.format {
        Some(SchemaFormat::KnownFormat(format)) => Some(format),
        _ => None,
    };
    let own = match &object.schema_type {
        SchemaType::Type(own) => Some(own),
        SchemaType::Array(types) => types.first(),
        SchemaType::AnyValue => None,
    };
    let own = match own {
        Some(Type::String) => match format {
            Some(KnownFormat::DateTime) => "time",
            Some(KnownFormat::Date) => "day",
            Some(KnownFormat::Binary) => "file",
            _ if object.pattern.is_some() => "hex",
            _ => "text",
        },
        Some(Type::Integer) => "whole number",
        Some(Type::Number) => "number",
        Some(Type::Boolean) => "`true` or `false`",
        _ => "object",
    };
    let number = |bound: &Option<utoipa::Number>| {
        bound.as_ref().map(|bound| match bound {
            utoipa::Number::Int(number) => number.to_string(),
            utoipa::Number::UInt(number) => number.to_string(),
            utoipa::Number::Float(number) => number.to_string(),
        })
    };
    let bounds = match (number(&object.minimum), number(&object.maximum), object.min_length, object.max_length) {
        (Some(min), Some(max), ..) => format!(", {min} to {max}"),
        (_, _, min, Some(max)) => format!(", {} to {max} bytes", min.unwrap_or(0)),
        _ => String::new(),
    };
    format!("{own}{bounds}")
}
