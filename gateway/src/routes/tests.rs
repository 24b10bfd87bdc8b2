//! Tests that every endpoint is served, and that the OpenAPI document matches the code.

use super::{DOCUMENT, ROUTES};
use crate::services::SaleChange;
use serde_json::{Map, Value, json};
use vestibule_api::bodies::sale::SaleInput;
use vestibule_engine::Sale;

#[test]
fn each_endpoint_has_one_handler() {
    for spec in vestibule_api::endpoints::specs() {
        let handlers = ROUTES.iter().filter(|route| route.spec.right == spec.right).count();
        assert_eq!(handlers, 1, "{} needs one line in gateway/src/routes/mod.rs", spec.operation_id());
    }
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
