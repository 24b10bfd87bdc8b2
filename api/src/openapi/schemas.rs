//! The schemas of the document, made of those that the types of bodies have.
//!
//! A type's own schema does not know whether it is read or written, and points to other types for the least thing. Here a
//! member of an answer that can be `null` is always there, times stand where they are used, and a body that is written into
//! another one is part of it.

use crate::problem::ProblemBody;
use std::collections::{BTreeMap, BTreeSet};
use utoipa::openapi::schema::{AdditionalProperties, ArrayItems, ObjectBuilder, Schema, SchemaType, Type};
use utoipa::openapi::{Object, Ref, RefOr};
use utoipa::{PartialSchema, ToSchema};

/// The schemas that were asked for so far, by their names in the document.
#[derive(Default)]
pub(super) struct Schemas {
    found: BTreeMap<String, RefOr<Schema>>,
    request: BTreeSet<String>,
    response: BTreeSet<String>,
    /// Names that two types have.
    pub(super) clashes: BTreeSet<String>,
}

const BASE: &str = "#/components/schemas/";

/// The name without what only tells our own types apart.
fn public_name(name: &str) -> &str {
    name.strip_suffix("Body").unwrap_or(name)
}

/// What points to a schema of the document.
pub(super) fn public_ref(name: &str) -> Ref {
    Ref::from_schema_name(public_name(name))
}

/// The name that a reference points to.
pub fn name_of(to: &Ref) -> &str {
    to.ref_location.strip_prefix(BASE).unwrap_or_default()
}

impl Schemas {
    /// The body of a request.
    pub(super) fn request<T: ToSchema>(&mut self) -> RefOr<Schema> {
        let to = self.add::<T>();
        self.request.insert(name_of(&to).to_owned());
        to.into()
    }

    /// The body of an answer.
    pub(super) fn response<T: ToSchema>(&mut self) -> RefOr<Schema> {
        let to = self.add::<T>();
        self.response.insert(name_of(&to).to_owned());
        to.into()
    }

    fn add<T: ToSchema>(&mut self) -> Ref {
        let mut found = vec![(T::name().into_owned(), T::schema())];
        T::schemas(&mut found);
        for (name, mut schema) in found {
            visit_mut(&mut schema, &mut |part| {
                if let RefOr::Ref(to) = part {
                    to.ref_location = public_ref(name_of(to)).ref_location;
                }
            });
            let name = public_name(&name).to_owned();
            if self.found.get(&name).is_some_and(|known| *known != schema) {
                self.clashes.insert(name.clone());
            }
            self.found.insert(name, schema);
        }
        public_ref(&T::name())
    }

    /// All that the document needs.
    pub(super) fn finish(mut self) -> BTreeMap<String, RefOr<Schema>> {
        self.response::<ProblemBody>();
        // Problems have members that depend on the code.
        if let Some(RefOr::T(Schema::Object(problem))) = self.found.get_mut("Problem") {
            problem.additional_properties = Some(Box::new(AdditionalProperties::FreeForm(true)));
        }
        let Self { mut found, request: asked, response: answered, .. } = self;
        let simple: BTreeMap<_, _> = found
            .iter()
            .filter(|(_, schema)| is_simple(schema))
            .map(|(name, schema)| (name.clone(), schema.clone()))
            .collect();
        for schema in found.values_mut() {
            visit_mut(schema, &mut |part| inline_simple(part, &simple));
        }
        for name in reachable_from(&found, &answered) {
            if let Some(schema) = found.get_mut(&name) {
                visit_mut(schema, &mut require_nullable);
            }
        }
        let parts = found.clone();
        found.values_mut().for_each(|schema| merge_all_of(schema, &parts));
        share_descriptions(&mut found);
        let needed = reachable_from(&found, &asked.union(&answered).cloned().collect());
        found.retain(|name, _| needed.contains(name));
        found
    }
}

/// A body that another standard describes.
pub(super) enum AnyObject {}

impl PartialSchema for AnyObject {
    fn schema() -> RefOr<Schema> {
        ObjectBuilder::new().additional_properties(Some(AdditionalProperties::FreeForm(true))).into()
    }
}

impl ToSchema for AnyObject {}

/// Does something with each part of a schema, the inner ones first.
fn visit_mut(schema: &mut RefOr<Schema>, change: &mut dyn FnMut(&mut RefOr<Schema>)) {
    match schema {
        RefOr::T(Schema::Object(object)) => {
            object.properties.values_mut().for_each(|member| visit_mut(member, change));
            object.property_names = None;
            if let Some(AdditionalProperties::RefOr(member)) = object.additional_properties.as_deref_mut() {
                visit_mut(member, change);
            }
        }
        RefOr::T(Schema::Array(array)) => {
            if let ArrayItems::RefOrSchema(item) = &mut array.items {
                visit_mut(item, change);
            }
        }
        RefOr::T(Schema::OneOf(either)) => either.items.iter_mut().for_each(|item| visit_mut(item, change)),
        RefOr::T(Schema::AllOf(all)) => all.items.iter_mut().for_each(|item| visit_mut(item, change)),
        _ => {}
    }
    change(schema);
}

/// Whether a schema is no longer than what would point to it.
fn is_simple(schema: &RefOr<Schema>) -> bool {
    match schema {
        RefOr::T(Schema::Object(object)) => {
            object.schema_type != SchemaType::Type(Type::Object) && object.enum_values.is_none()
        }
        RefOr::T(Schema::Array(_)) => true,
        _ => false,
    }
}

/// Puts a simple schema where something points to it.
fn inline_simple(part: &mut RefOr<Schema>, simple: &BTreeMap<String, RefOr<Schema>>) {
    if let RefOr::Ref(to) = part
        && let Some(found) = simple.get(name_of(to))
    {
        let mut found = found.clone();
        if let RefOr::T(Schema::Object(object)) = &mut found {
            // What is said of the type says nothing of the member.
            object.description = Some(to.description.clone()).filter(|about| !about.is_empty());
        }
        *part = found;
    }
    // A simple one or `null` is a schema with two types.
    if let RefOr::T(Schema::OneOf(either)) = part
        && let [none, RefOr::T(Schema::Object(object))] = &either.items[..]
        && is_null(none)
        && let SchemaType::Type(own) = &object.schema_type
        && object.properties.is_empty()
    {
        let schema_type = SchemaType::from_iter([own.clone(), Type::Null]);
        let mut object = object.clone();
        object.schema_type = schema_type;
        *part = object.into();
    }
}

fn is_null(schema: &RefOr<Schema>) -> bool {
    matches!(schema, RefOr::T(Schema::Object(object)) if object.schema_type == SchemaType::Type(Type::Null))
}

/// Whether `null` is allowed.
pub fn is_nullable(schema: &RefOr<Schema>) -> bool {
    let has_null =
        |schema_type: &SchemaType| matches!(schema_type, SchemaType::Array(types) if types.contains(&Type::Null));
    match schema {
        RefOr::T(Schema::Object(object)) => has_null(&object.schema_type),
        RefOr::T(Schema::Array(array)) => has_null(&array.schema_type),
        RefOr::T(Schema::OneOf(either)) => either.items.iter().any(is_null),
        _ => false,
    }
}

/// What an answer leaves out is never `null`, so what can be `null` is always there.
fn require_nullable(part: &mut RefOr<Schema>) {
    if let RefOr::T(Schema::Object(object)) = part {
        for (name, member) in &object.properties {
            if is_nullable(member) && !object.required.contains(name) {
                object.required.push(name.clone());
            }
        }
    }
}

/// Makes one object of a body and those that are written into it.
fn merge_all_of(schema: &mut RefOr<Schema>, parts: &BTreeMap<String, RefOr<Schema>>) {
    let RefOr::T(Schema::AllOf(all)) = schema else { return };
    let mut joined = Object::new();
    joined.description = all.description.clone();
    // The own members come last in the schema, and first for whoever reads it.
    let own = all.items.iter().filter(|item| matches!(item, RefOr::T(Schema::Object(_))));
    let others = all.items.iter().filter(|item| !matches!(item, RefOr::T(Schema::Object(_))));
    for item in own.chain(others) {
        let (item, is_optional) = match item {
            RefOr::T(Schema::OneOf(either)) => (either.items.last().unwrap_or(item), true),
            item => (item, false),
        };
        let mut item = if let RefOr::Ref(to) = item { parts.get(name_of(to)).unwrap_or(item) } else { item }.clone();
        merge_all_of(&mut item, parts);
        if let RefOr::T(Schema::Object(part)) = item {
            joined.properties.extend(part.properties);
            if !is_optional {
                joined.required.extend(part.required);
            }
        }
    }
    *schema = joined.into();
}

/// What is said of a member where it is read holds where it is written.
fn share_descriptions(found: &mut BTreeMap<String, RefOr<Schema>>) {
    let inputs = found.clone();
    for (name, schema) in found {
        let input = inputs.get(&format!("{name}Input"));
        if let (RefOr::T(Schema::Object(object)), Some(RefOr::T(Schema::Object(input)))) = (schema, input) {
            for (name, member) in &mut object.properties {
                if let Some(about) = input.properties.get(name).and_then(description)
                    && description(member).is_none()
                {
                    set_description(member, about);
                }
            }
        }
    }
}

/// What is said of a schema.
pub fn description(schema: &RefOr<Schema>) -> Option<&str> {
    let about = match schema {
        RefOr::Ref(to) => Some(&to.description),
        RefOr::T(Schema::Object(object)) => object.description.as_ref(),
        RefOr::T(Schema::Array(array)) => array.description.as_ref(),
        RefOr::T(Schema::OneOf(either)) => return either.items.last().and_then(description),
        _ => None,
    };
    about.map(String::as_str).filter(|about| !about.is_empty())
}

fn set_description(schema: &mut RefOr<Schema>, about: &str) {
    match schema {
        RefOr::Ref(to) => to.description = about.to_owned(),
        RefOr::T(Schema::Object(object)) => object.description = Some(about.to_owned()),
        RefOr::T(Schema::Array(array)) => array.description = Some(about.to_owned()),
        RefOr::T(Schema::OneOf(either)) => either.items.iter_mut().rev().take(1).for_each(|item| set_description(item, about)),
        _ => {}
    }
}

/// The names that these ones lead to, and they themselves.
fn reachable_from(found: &BTreeMap<String, RefOr<Schema>>, from: &BTreeSet<String>) -> BTreeSet<String> {
    let (mut reached, mut next) = (BTreeSet::new(), from.iter().cloned().collect::<Vec<_>>());
    while let Some(name) = next.pop() {
        let Some(schema) = found.get(&name).filter(|_| !reached.contains(&name)) else { continue };
        visit_mut(&mut schema.clone(), &mut |part| {
            if let RefOr::Ref(to) = part {
                next.push(name_of(to).to_owned());
            }
        });
        reached.insert(name);
    }
    reached
}
