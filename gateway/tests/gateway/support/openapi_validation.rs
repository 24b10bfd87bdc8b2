//! Validates requests and responses against the OpenAPI document.

use super::declared_bodies;
use http::{HeaderMap, Method, StatusCode};
use serde_json::Value;
use std::collections::BTreeSet;
use std::io::Read;
use std::sync::LazyLock;

/// The OpenAPI document.
pub static DOCUMENT: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(&vestibule_gateway::openapi().unwrap()).unwrap());

/// Panics if a request or its response does not match the document.
#[track_caller]
pub fn check(method: &Method, path: &str, sent: &[u8], answer: (StatusCode, &HeaderMap, &[u8])) {
    let Some((name, call)) = find_operation(method, path) else { return };
    let found = if answer.0.is_client_error() || answer.0.is_server_error() {
        check_problem(call, answer.0, answer.2)
    } else {
        check_response(call, sent, answer)
    };
    found.unwrap_or_else(|fault| panic!("{method} {name} answered {}: {fault}", answer.0));
}

/// Panics if a webhook's body does not match the schema of its type.
#[track_caller]
pub fn check_webhook(event: &Value) {
    let request = &DOCUMENT["webhooks"][event["type"].as_str().unwrap()]["post"]["requestBody"];
    let schema = request["content"]["application/json"].get("schema").expect("the event type is described");
    validate(schema, event, true).unwrap_or_else(|fault| panic!("{event}: {fault}"));
}

fn check_problem(call: &Value, status: StatusCode, body: &[u8]) -> Result<(), String> {
    let problem: Value = serde_json::from_slice(body).map_err(|error| error.to_string())?;
    let has_code = |status: &str| {
        let codes = call["responses"][status]["x-codes"].as_array();
        codes.is_some_and(|codes| codes.contains(&problem["code"]))
    };
    if !has_code(status.as_str()) && !has_code("default") {
        return Err(format!("the code {} is not described", problem["code"]));
    }
    validate(&DOCUMENT["components"]["schemas"]["Problem"], &problem, true)
}

fn check_response(
    call: &Value,
    sent: &[u8],
    (status, headers, body): (StatusCode, &HeaderMap, &[u8]),
) -> Result<(), String> {
    let operation_id = call["operationId"].as_str().unwrap();
    let response = call["responses"].get(status.as_str()).ok_or("the status is not described")?;
    let media = headers.get("content-type").map_or("", |value| value.to_str().unwrap()).split(';').next().unwrap();
    match response.get("content") {
        None if body.is_empty() => {}
        None => return Err("the body is not described".to_owned()),
        Some(content) => {
            let content = content.get(media).ok_or_else(|| format!("{media:?} is not described"))?;
            if media.ends_with("json") {
                let json = decoded(headers, body);
                validate(&content["schema"], &serde_json::from_slice(&json).unwrap(), true)?;
                if media == "application/json" {
                    declared_bodies::check_response(operation_id, &json)?;
                }
            }
        }
    }
    match (call["requestBody"]["content"].get("application/json"), serde_json::from_slice(sent)) {
        (Some(content), Ok(value)) => {
            validate(&content["schema"], &value, false).map_err(|fault| format!("it took {value}: {fault}"))?;
            declared_bodies::check_request(operation_id, sent)
        }
        _ => Ok(()),
    }
}

fn decoded(headers: &HeaderMap, body: &[u8]) -> Vec<u8> {
    if !headers.contains_key("content-encoding") {
        return body.to_vec();
    }
    let mut json = Vec::new();
    flate2::read::GzDecoder::new(body).read_to_end(&mut json).unwrap();
    json
}

/// Finds the operation that matches a request's method and path.
fn find_operation(method: &Method, path: &str) -> Option<(&'static str, &'static Value)> {
    let asked: Vec<&str> = path.split('?').next()?.split('/').collect();
    // The literal end of a path rules out most operations, and is much cheaper to test.
    let has_end = |name: &str| name.ends_with('}') || asked.last().is_some_and(|last| name.ends_with(last));
    let fits = |name: &str| {
        let parts: Vec<&str> = name.split('/').collect();
        parts.len() == asked.len()
            && parts
                .iter()
                .zip(&asked)
                .all(|(part, asked)| if part.starts_with('{') { !asked.is_empty() } else { part == asked })
    };
    let paths = DOCUMENT["paths"].as_object().unwrap();
    // Literal path segments take precedence over parameters.
    let (name, item) = paths
        .iter()
        .filter(|(name, _)| has_end(name) && fits(name))
        .min_by_key(|(name, _)| name.matches('{').count())?;
    Some((name, item.get(method.as_str().to_lowercase())?))
}

/// Validates a value against a schema. In strict mode, undocumented fields are errors.
pub fn validate(schema: &Value, value: &Value, is_strict: bool) -> Result<(), String> {
    let described = validate_fields(schema, value, is_strict)?;
    let members = value.as_object().into_iter().flatten();
    match members.map(|(name, _)| name).find(|name| is_strict && !described.contains(*name)) {
        Some(name) => Err(format!("{name:?} is not described")),
        None => Ok(()),
    }
}

/// Validates a value, and returns the names of the fields that the schema describes.
fn validate_fields(schema: &Value, value: &Value, is_strict: bool) -> Result<BTreeSet<String>, String> {
    let mut described = BTreeSet::new();
    let object = value.as_object();
    let fault = |what: &str| Err(format!("{value} is not as its schema wants it: {what}"));
    for (keyword, rule) in schema.as_object().ok_or("no schema")? {
        let is_right = match keyword.as_str() {
            "$ref" => {
                let name = rule.as_str().unwrap().rsplit('/').next().unwrap();
                described.extend(validate_fields(&DOCUMENT["components"]["schemas"][name], value, is_strict)?);
                true
            }
            "type" => {
                let types = rule.as_array().cloned().unwrap_or_else(|| vec![rule.clone()]);
                // An object schema without `properties` allows any fields.
                if schema.get("properties").is_none() {
                    described.extend(object.into_iter().flatten().map(|(name, _)| name.clone()));
                }
                types.iter().any(|name| has_type(value, name.as_str().unwrap()))
            }
            "properties" => {
                for (name, member) in rule.as_object().unwrap() {
                    if let Some(value) = object.and_then(|object| object.get(name)) {
                        validate(member, value, is_strict).map_err(|fault| format!("{name}: {fault}"))?;
                    }
                    described.insert(name.clone());
                }
                true
            }
            "required" => {
                let has = |name: &Value| object.is_none_or(|object| object.contains_key(name.as_str().unwrap()));
                rule.as_array().unwrap().iter().all(has)
            }
            "additionalProperties" => {
                let known = schema.get("properties").and_then(Value::as_object);
                let more = object
                    .into_iter()
                    .flatten()
                    .filter(|(name, _)| known.is_none_or(|known| !known.contains_key(*name)));
                for (name, value) in more {
                    match rule {
                        Value::Bool(is_allowed) if !is_allowed => return fault(&format!("there is no {name}")),
                        Value::Bool(_) => {}
                        rule => validate(rule, value, is_strict).map_err(|fault| format!("{name}: {fault}"))?,
                    }
                    described.insert(name.clone());
                }
                true
            }
            "items" => {
                value.as_array().into_iter().flatten().try_for_each(|item| validate(rule, item, is_strict))?;
                true
            }
            "oneOf" | "anyOf" => {
                let found: Vec<_> = rule
                    .as_array()
                    .unwrap()
                    .iter()
                    .map(|item| validate(item, value, is_strict).and_then(|()| validate_fields(item, value, is_strict)))
                    .collect();
                let count = found.iter().filter(|found| found.is_ok()).count();
                if count == 0 {
                    return fault(&format!(
                        "{:?}",
                        found.iter().filter_map(|found| found.as_ref().err()).collect::<Vec<_>>()
                    ));
                }
                described.extend(found.into_iter().flatten().flatten());
                count == 1 || keyword == "anyOf"
            }
            "allOf" => {
                for item in rule.as_array().unwrap() {
                    described.extend(validate_fields(item, value, is_strict)?);
                }
                true
            }
            "enum" => rule.as_array().unwrap().contains(value),
            "minimum" => value.as_f64().is_none_or(|number| number >= rule.as_f64().unwrap()),
            "maximum" => value.as_f64().is_none_or(|number| number <= rule.as_f64().unwrap()),
            "minLength" => value.as_str().is_none_or(|text| text.chars().count() as u64 >= rule.as_u64().unwrap()),
            "maxLength" => value.as_str().is_none_or(|text| text.chars().count() as u64 <= rule.as_u64().unwrap()),
            "minItems" => value.as_array().is_none_or(|items| items.len() as u64 >= rule.as_u64().unwrap()),
            "maxItems" => value.as_array().is_none_or(|items| items.len() as u64 <= rule.as_u64().unwrap()),
            "pattern" => {
                assert_eq!(rule, "^([0-9a-fA-F]{2})*$", "the validator supports only this pattern");
                let is_hex =
                    |text: &str| text.len().is_multiple_of(2) && text.bytes().all(|digit| digit.is_ascii_hexdigit());
                value.as_str().is_none_or(is_hex)
            }
            "format" => value.as_str().is_none_or(|text| is_formatted(text, rule.as_str().unwrap())),
            "description" | "title" | "default" | "example" | "examples" | "uniqueItems" => true,
            other => panic!("nobody looks at {other}"),
        };
        if !is_right {
            return fault(&format!("{keyword} {rule}"));
        }
    }
    Ok(described)
}

fn has_type(value: &Value, name: &str) -> bool {
    match name {
        "null" => value.is_null(),
        "boolean" => value.is_boolean(),
        "integer" => value.is_i64() || value.is_u64(),
        "number" => value.is_number(),
        "string" => value.is_string(),
        "array" => value.is_array(),
        "object" => value.is_object(),
        _ => panic!("no type is called {name}"),
    }
}

fn is_formatted(text: &str, format: &str) -> bool {
    let (day, time) = text.split_once('T').unwrap_or((text, ""));
    let is_day = day.len() == 10 && day.split('-').map(str::len).eq([4, 2, 2]);
    match format {
        "date" => is_day && time.is_empty(),
        "date-time" => is_day && time.len() >= 9,
        "binary" | "int32" | "int64" | "double" | "float" => true,
        _ => panic!("nobody looks at the format {format}"),
    }
}
