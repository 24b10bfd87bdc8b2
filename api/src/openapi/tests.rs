//! The document equals its snapshot, and its operation ids and schema names are unique.

use super::operation::operation;
use crate::endpoints;
use crate::schemas::Schemas;
use expect_test::expect_file;
use serde_json::Value;
use std::collections::BTreeSet;

#[test]
fn names_are_unique() {
    let mut ids = BTreeSet::new();
    let mut schemas = Schemas::default();
    for spec in endpoints::specs() {
        assert!(ids.insert(spec.operation_id()), "two endpoints are called {}", spec.operation_id());
        operation(spec, &mut schemas);
    }
    assert!(
        schemas.clashes.is_empty(),
        "two types have the name, tell them apart by #[schema(as = …)]: {:?}",
        schemas.clashes
    );
}

/// JSON with a line for each member down to this depth, so that a diff shows which operations and schemas changed.
fn lines(value: &Value, depth: usize) -> String {
    match value.as_object() {
        Some(members) if depth > 0 => {
            let member = |(name, value): (&String, _)| format!("{}: {}", Value::from(&**name), lines(value, depth - 1));
            format!("{{\n{}\n}}", members.iter().map(member).collect::<Vec<_>>().join(",\n"))
        }
        _ => value.to_string(),
    }
}

#[test]
fn document_equals_snapshot() {
    let document = serde_json::to_value(super::document()).expect("JSON");
    expect_file!["../../openapi.json"].assert_eq(&format!("{}\n", lines(&document, 3)));
}
