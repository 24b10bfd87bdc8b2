//! Finds the changes between two OpenAPI documents that break a client of the older one.

use serde_json::{Value, json};
use std::collections::BTreeSet;

/// Whether a schema describes a request or a response. Request schemas may become looser, and response schemas
/// stricter.
#[derive(Clone, Copy, PartialEq)]
enum Direction {
    Request,
    Response,
}

/// One line for each breaking change. A change in a named schema is reported once, under that name.
pub(super) fn breaking_changes(old: &Value, new: &Value) -> Vec<String> {
    let mut diff = Diff { old, new, changes: BTreeSet::new(), visited: Vec::new() };
    for part in ["schemas", "securitySchemes"] {
        for (name, _) in members(&old["components"][part]) {
            diff.require(!new["components"][part][name].is_null(), name, format!("is removed from {part}"));
        }
    }
    for (path, item) in members(&old["paths"]) {
        for (method, operation) in members(item) {
            diff.operation(&format!("{} {path}", method.to_uppercase()), operation, &new["paths"][path][method]);
        }
    }
    for code in problem_codes(old).difference(&problem_codes(new)) {
        diff.require(false, "problem code", format!("{code} is removed"));
    }
    diff.changes.into_iter().collect()
}

struct Diff<'a> {
    old: &'a Value,
    new: &'a Value,
    changes: BTreeSet<String>,
    /// The named schemas that were compared already.
    visited: Vec<(&'a str, Direction)>,
}

impl<'a> Diff<'a> {
    fn require(&mut self, holds: bool, place: &str, otherwise: impl std::fmt::Display) {
        if !holds {
            self.changes.insert(format!("{place}: {otherwise}"));
        }
    }

    fn require_same(&mut self, place: &str, key: &str, old: &Value, new: &Value) {
        let old = &old[key];
        let new = &new[key];
        self.require(old.is_null() || old == new, place, format!("{key} was {old} and is {new}"));
    }

    fn operation(&mut self, place: &str, old: &'a Value, new: &'a Value) {
        if new.is_null() {
            return self.require(false, place, "is removed");
        }
        self.require_same(place, "operationId", old, new);
        let is_open = |operation: &Value| items(&operation["security"]).is_empty();
        let security = items(&new["security"]);
        let allows = |scheme: &Value| is_open(new) || security.contains(scheme);
        let is_kept = if is_open(old) { allows(&json!({})) } else { items(&old["security"]).iter().all(allows) };
        self.require(is_kept, place, "a way to authenticate is removed");

        let find = |list: &'a Value, wanted: &Value| {
            items(list).iter().find(|it| it["name"] == wanted["name"] && it["in"] == wanted["in"])
        };
        for parameter in items(&old["parameters"]) {
            let place = format!("{place} parameter {}", parameter["name"]);
            match find(&new["parameters"], parameter) {
                Some(today) => self.schema(&place, &parameter["schema"], &today["schema"], Direction::Request),
                None => self.require(false, &place, "is removed"),
            }
        }
        for parameter in items(&new["parameters"]).iter().filter(|it| it["required"] == true) {
            let was_required = find(&old["parameters"], parameter).is_some_and(|it| it["required"] == true);
            self.require(was_required, place, format!("parameter {} is now required", parameter["name"]));
        }

        let old_body = &old["requestBody"];
        let new_body = &new["requestBody"];
        self.require(new_body["required"] != true || old_body["required"] == true, place, "the body is now required");
        self.content(&format!("{place} request"), old_body, new_body, Direction::Request);
        for (status, response) in members(&old["responses"]) {
            let place = format!("{place} {status}");
            let today = &new["responses"][status];
            if today.is_null() {
                // No client depends on getting an error.
                self.require(status.starts_with(['4', '5']), &place, "is removed");
            } else {
                self.content(&place, response, today, Direction::Response);
            }
        }
    }

    fn content(&mut self, place: &str, old: &'a Value, new: &'a Value, direction: Direction) {
        for (media_type, content) in members(&old["content"]) {
            match new["content"].get(media_type) {
                Some(today) => self.schema(place, &content["schema"], &today["schema"], direction),
                None => self.require(false, place, format!("{media_type} is removed")),
            }
        }
    }

    fn schema(&mut self, place: &str, old: &'a Value, new: &'a Value, direction: Direction) {
        if old.is_null() {
            return;
        }
        if old.get("oneOf").is_some() || new.get("oneOf").is_some() {
            return self.alternatives(place, old, new, direction);
        }
        match (name_of(old), name_of(new)) {
            (Some(name), Some(today)) if name == today => {
                if !self.visited.contains(&(name, direction)) {
                    self.visited.push((name, direction));
                    self.schema(name, resolve(self.old, old), resolve(self.new, new), direction);
                }
            }
            (Some(name), _) => self.require(false, place, format!("is no longer a {name}")),
            (None, Some(_)) => self.schema(place, old, resolve(self.new, new), direction),
            (None, None) => self.keywords(place, old, new, direction),
        }
    }

    /// Each old alternative must have a compatible new one. A response must not become nullable.
    fn alternatives(&mut self, place: &str, old: &'a Value, new: &'a Value, direction: Direction) {
        let list = |schema: &'a Value| schema.get("oneOf").map_or(std::slice::from_ref(schema), items);
        for (alternative, number) in list(old).iter().zip(1..) {
            let attempts = list(new).iter().map(|today| {
                let mut attempt = Diff { changes: BTreeSet::new(), visited: self.visited.clone(), ..*self };
                attempt.schema(&format!("{place}|{number}"), alternative, today, direction);
                // The closest match has the same name, if there is one, and the fewest changes.
                (name_of(alternative) != name_of(today), attempt.changes)
            });
            let closest = attempts.min_by_key(|(is_other, changes)| (*is_other, changes.len()));
            self.changes.extend(closest.expect("oneOf is not empty").1);
        }
        let is_nullable = |schema| list(schema).iter().any(|it| types(it).contains("null"));
        self.require(
            direction == Direction::Request || is_nullable(old) || !is_nullable(new),
            place,
            "may now be null",
        );
    }

    fn keywords(&mut self, place: &str, old: &'a Value, new: &'a Value, direction: Direction) {
        let (narrow, wide) = if direction == Direction::Request { (old, new) } else { (new, old) };
        let fits = types(wide).is_empty() || !types(narrow).is_empty() && types(narrow).is_subset(&types(wide));
        self.require(fits, place, format!("type was {} and is {}", old["type"], new["type"]));
        ["format", "default", "const"].into_iter().for_each(|key| self.require_same(place, key, old, new));
        for value in items(&old["enum"]) {
            let is_kept = new["enum"].is_null() || items(&new["enum"]).contains(value);
            self.require(is_kept, place, format!("value {value} is removed"));
        }
        for name in items(&wide["required"]).iter().filter(|name| !items(&narrow["required"]).contains(name)) {
            let state = if direction == Direction::Request { "required" } else { "optional" };
            self.require(false, place, format!("field {name} is now {state}"));
        }
        if direction == Direction::Request {
            self.restrictions(place, old, new);
        }
        for (name, property) in members(&old["properties"]) {
            match new["properties"].get(name) {
                Some(today) => self.schema(&format!("{place}.{name}"), property, today, direction),
                None => self.require(false, place, format!("field \"{name}\" is removed")),
            }
        }
        for key in ["items", "additionalProperties"].into_iter().filter(|&key| old[key].is_object()) {
            self.schema(&format!("{place}[]"), &old[key], &new[key], direction);
        }
        for key in ["allOf", "anyOf", "prefixItems"] {
            for (index, part) in items(&old[key]).iter().enumerate() {
                self.schema(&format!("{place}.{key}[{index}]"), part, &new[key][index], direction);
            }
        }
    }

    /// A request must not get a new or tighter restriction.
    fn restrictions(&mut self, place: &str, old: &Value, new: &Value) {
        let lower = ["minimum", "exclusiveMinimum", "minLength", "minItems"].map(|key| (key, -1.0));
        let upper = ["maximum", "exclusiveMaximum", "maxLength", "maxItems"].map(|key| (key, 1.0));
        for (key, sign) in lower.into_iter().chain(upper) {
            let slack = |schema: &Value| schema[key].as_f64().map_or(f64::INFINITY, |bound| bound * sign);
            self.require(slack(new) >= slack(old), place, format!("{key} was {} and is {}", old[key], new[key]));
        }
        self.require(new["pattern"].is_null() || new["pattern"] == old["pattern"], place, "has a new pattern");
        self.require(new["enum"].is_null() || !old["enum"].is_null(), place, "is now an enum");
        let is_closed = |schema: &Value| schema["additionalProperties"] == false;
        self.require(is_closed(old) || !is_closed(new), place, "now refuses unknown fields");
    }
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

fn name_of(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.strip_prefix("#/components/schemas/")
}

fn resolve<'a>(document: &'a Value, schema: &'a Value) -> &'a Value {
    name_of(schema).map_or(schema, |name| &document["components"]["schemas"][name])
}

/// The JSON types that a schema allows. An empty set allows all.
fn types(schema: &Value) -> BTreeSet<&str> {
    items(&schema["type"]).iter().chain([&schema["type"]]).filter_map(Value::as_str).collect()
}

fn problem_codes(document: &Value) -> BTreeSet<&str> {
    let operations = members(&document["paths"]).flat_map(|(_, item)| members(item));
    let responses = operations.flat_map(|(_, operation)| members(&operation["responses"]));
    responses.flat_map(|(_, response)| items(&response["x-codes"])).filter_map(Value::as_str).collect()
}

/// The changes after one value of the last release's document is replaced. `null` removes it.
fn changes_after(pointer: &str, value: Value) -> Vec<String> {
    let old = crate::support::released::LAST.openapi();
    let mut new = old.clone();
    let (parent, key) = pointer.rsplit_once('/').expect("a JSON pointer");
    let parent = new.pointer_mut(parent).and_then(Value::as_object_mut).unwrap_or_else(|| panic!("no {parent}"));
    match value {
        Value::Null => parent.remove(key),
        value => parent.insert(key.to_owned(), value),
    };
    breaking_changes(&old, &new)
}

#[test]
fn each_kind_of_breaking_change_is_reported() {
    let input = "/components/schemas/OrderInput";
    let body = "/components/schemas/Order";
    for (pointer, value, expected) in [
        ("/paths/~1api~1v1~1orders/post".to_owned(), json!(null), "POST /api/v1/orders: is removed"),
        ("/paths/~1api~1v1~1orders/post/responses/201".to_owned(), json!(null), "201: is removed"),
        ("/paths/~1api~1v1~1events/get/parameters".to_owned(), json!([]), "parameter \"q\": is removed"),
        ("/paths/~1api~1v1~1events/get/security".to_owned(), json!([{"token": []}]), "a way to authenticate"),
        (format!("{input}/properties/email"), json!(null), "OrderInput: field \"email\" is removed"),
        (format!("{input}/properties/email/maxLength"), json!(5), "OrderInput.email: maxLength was"),
        (format!("{input}/required"), json!(["name"]), "OrderInput: field \"name\" is now required"),
        (format!("{body}/required"), json!([]), "Order: field \"orderId\" is now optional"),
        (format!("{body}/properties/orderId/type"), json!(["string", "null"]), "Order.orderId: type was"),
        (format!("{body}/properties/total"), json!({"type": "integer"}), "Order.total: is no longer a"),
        (body.to_owned(), json!(null), "Order: is removed from schemas"),
    ] {
        let changes = changes_after(&pointer, value);
        assert!(changes.iter().any(|change| change.contains(expected)), "{pointer}: {changes:#?}");
    }
}

#[test]
fn additions_are_not_reported() {
    for schema in ["OrderInput", "Order"] {
        let pointer = format!("/components/schemas/{schema}/properties/note");
        assert_eq!(changes_after(&pointer, json!({"type": "string"})), [""; 0]);
    }
}
