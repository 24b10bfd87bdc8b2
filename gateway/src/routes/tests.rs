//! Tests that the OpenAPI document covers every route and matches the code.

use super::{CALLS, DOCUMENT, FIXED};
use crate::services::SaleChange;
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;
use vestibule_api::bodies::sale::SaleInput;
use vestibule_engine::Sale;

#[test]
fn openapi_lists_exactly_the_served_routes() {
    let routes: BTreeSet<_> =
        CALLS.iter().chain(FIXED).map(|(right, _)| format!("{} {}", right.method, right.path)).collect();
    let mut entries = BTreeSet::new();
    for (method, path) in vestibule_api::openapi::routes() {
        let entry = format!("{method} {path}");
        assert!(entries.insert(entry.clone()), "{entry} is described twice");
    }
    let missing: Vec<_> = routes.difference(&entries).collect();
    assert!(missing.is_empty(), "add an entry in api/src/openapi for {missing:?}");
    let unknown: Vec<_> = entries.difference(&routes).collect();
    assert!(unknown.is_empty(), "no route is called {unknown:?}");
}

/// Whether this sale patch passes validation.
fn is_accepted(change: Value) -> bool {
    let input: SaleInput = serde_json::from_value(change).expect("the change deserializes");
    let change = SaleChange::from(input);
    change.check().is_ok() && change.patch(&Sale::default()).is_ok_and(|patch| patch.validate().is_ok())
}

#[test]
fn documented_sale_bounds_match_validation() {
    let document = serde_json::to_value(&*DOCUMENT).expect("JSON");
    let mut seen = 0;
    for (schema, around) in [("SaleInput", None), ("AdmissionInput", Some("admission"))] {
        let members = document["components"]["schemas"][schema]["properties"].as_object().expect("an object");
        for (name, member) in members {
            let change = |value: i64| {
                let member = Value::Object(Map::from_iter([(name.clone(), json!(value))]));
                around.map_or(member.clone(), |around| json!({around: member}))
            };
            let Some(max) = member["maximum"].as_i64() else { continue };
            let min = member["minimum"].as_i64().expect("a member with a maximum has a minimum");
            assert!(is_accepted(change(min)) && is_accepted(change(max)), "{name}");
            assert!(!is_accepted(change(max + 1)) && (min == 0 || !is_accepted(change(min - 1))), "{name}");
            seen += 1;
        }
    }
    assert_eq!(seen, 10);
}
