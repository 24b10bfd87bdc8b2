//! Operation ids and schema names are unique.

use super::calls;
use super::schemas::Schemas;
use crate::rights::{Right, Who};
use std::collections::BTreeSet;

#[test]
fn names_are_unique() {
    let mut ids = BTreeSet::new();
    let mut schemas = Schemas::default();
    for call in calls() {
        assert!(ids.insert(call.id), "two calls are called {}", call.id);
        let right = Right { method: call.method, path: "", who: Who::Anybody };
        call.operation("", &right, &mut schemas);
    }
    assert!(
        schemas.clashes.is_empty(),
        "two types have the name, tell them apart by #[schema(as = …)]: {:?}",
        schemas.clashes
    );
}
