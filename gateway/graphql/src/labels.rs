//! A long list of seat labels. async-graphql would resolve a `Vec` with one future for each element.

use async_graphql::async_trait::async_trait;
use async_graphql::parser::types::Field;
use async_graphql::registry::Registry;
use async_graphql::{ContextSelectionSet, OutputType, Positioned, ServerResult, Value};
use std::borrow::Cow;

/// Has the type `[String!]!` in the schema.
pub(crate) struct Labels(pub(crate) Vec<String>);

#[async_trait]
impl OutputType for Labels {
    fn type_name() -> Cow<'static, str> {
        Vec::<String>::type_name()
    }

    fn create_type_info(registry: &mut Registry) -> String {
        Vec::<String>::create_type_info(registry)
    }

    async fn resolve(&self, _: &ContextSelectionSet<'_>, _: &Positioned<Field>) -> ServerResult<Value> {
        Ok(Value::List(self.0.iter().cloned().map(Value::String).collect()))
    }
}
