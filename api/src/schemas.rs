//! Collects and normalises the component schemas of the OpenAPI document.
//!
//! Derived schemas do not distinguish requests from responses, and use a `$ref` even for trivial types. This module
//! marks nullable response fields as required, inlines simple types such as times, and merges flattened bodies into
//! their parent.

use crate::bodies::free_form::AnyObject;
use crate::problem::ProblemBody;
use std::collections::{BTreeMap, BTreeSet};
use utoipa::openapi::schema::{
    AdditionalProperties, ArrayItems, KnownFormat, ObjectBuilder, Schema, SchemaFormat, SchemaType, Type,
};
use utoipa::openapi::{Object, Ref, RefOr};
use utoipa::{PartialSchema, ToSchema};

/// The schemas registered so far, by their names in the document.
#[derive(Default)]
pub(crate) struct Schemas {
    by_name: BTreeMap<String, RefOr<Schema>>,
    request: BTreeSet<String>,
    response: BTreeSet<String>,
    /// The responses that have `nextCursor` if the request has `limit`.
    paged: BTreeSet<String>,
    /// Names shared by two different schemas.
    pub(crate) clashes: BTreeSet<String>,
}

const BASE: &str = "#/components/schemas/";

/// Strips the `Body` suffix, which is needed only to keep Rust type names distinct.
fn public_name(name: &str) -> &str {
    name.strip_suffix("Body").unwrap_or(name)
}

/// A `$ref` to a component schema.
pub(crate) fn public_ref(name: &str) -> Ref {
    Ref::from_schema_name(public_name(name))
}

/// The name that a reference points to.
pub fn name_of(to: &Ref) -> &str {
    to.ref_location.strip_prefix(BASE).unwrap_or_default()
}

impl Schemas {
    /// Registers a request body.
    pub(crate) fn request<T: ToSchema>(&mut self) -> RefOr<Schema> {
        let to = self.add::<T>();
        self.request.insert(name_of(&to).to_owned());
        to.into()
    }

    /// Registers a response body.
    pub(crate) fn response<T: ToSchema>(&mut self) -> RefOr<Schema> {
        let to = self.add::<T>();
        self.response.insert(name_of(&to).to_owned());
        to.into()
    }

    /// Adds the optional field `nextCursor` to a registered response.
    pub(crate) fn mark_paged(&mut self, schema: &RefOr<Schema>) {
        if let RefOr::Ref(to) = schema {
            self.paged.insert(name_of(to).to_owned());
        }
    }

    fn add<T: ToSchema>(&mut self) -> Ref {
        let mut found = vec![(T::name().into_owned(), T::schema())];
        T::schemas(&mut found);
        for (name, mut schema) in found {
            use_public_names(&mut schema);
            let name = public_name(&name).to_owned();
            if self.by_name.get(&name).is_some_and(|known| *known != schema) {
                self.clashes.insert(name.clone());
            }
            self.by_name.insert(name, schema);
        }
        public_ref(&T::name())
    }

    /// Returns the normalised schemas that the document references.
    pub(crate) fn finish(mut self) -> BTreeMap<String, RefOr<Schema>> {
        self.response::<ProblemBody>();
        // Problems have extra fields that depend on the code.
        if let Some(RefOr::T(Schema::Object(problem))) = self.by_name.get_mut("Problem") {
            problem.additional_properties = Some(Box::new(AdditionalProperties::FreeForm(true)));
        }
        // The document has never said that this request rejects unknown fields.
        if let Some(RefOr::T(Schema::Object(area))) = self.by_name.get_mut("AreaInput") {
            area.additional_properties = None;
        }
        let Self { by_name: mut found, request: asked, response: answered, paged, .. } = self;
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
        for name in &paged {
            if let Some(RefOr::T(Schema::Object(list))) = found.get_mut(name) {
                let about = "The `cursor` of the next page, or `null` on the last. Present if the request has `limit`.";
                let cursor = ObjectBuilder::new().schema_type(SchemaType::from_iter([Type::String, Type::Null]));
                list.properties.insert("nextCursor".to_owned(), cursor.description(Some(about)).into());
            }
        }
        let needed = reachable_from(&found, &asked.union(&answered).cloned().collect());
        found.retain(|name, _| needed.contains(name));
        found
    }
}

/// Registers a body's schemas in the document, and returns the schema or a reference to it.
pub(crate) type SchemaOf = fn(&mut Schemas) -> RefOr<Schema>;

/// The schema of a file or another body that is not JSON.
pub(crate) fn file_schema(_: &mut Schemas) -> RefOr<Schema> {
    let binary = SchemaFormat::KnownFormat(KnownFormat::Binary);
    ObjectBuilder::new().schema_type(Type::String).format(Some(binary)).into()
}

/// The schema of an [`AnyObject`], written in place instead of as a reference.
pub(crate) fn free_form_schema(_: &mut Schemas) -> RefOr<Schema> {
    AnyObject::schema()
}

/// A string schema.
pub(crate) fn text() -> Object {
    Object::with_type(Type::String)
}

/// A string enum schema.
pub(crate) fn one_of(names: &[&str]) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(names.iter().copied()))
}

/// Visits each subschema in post-order.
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

fn use_public_names(schema: &mut RefOr<Schema>) {
    visit_mut(schema, &mut |part| {
        if let RefOr::Ref(to) = part {
            to.ref_location = public_ref(name_of(to)).ref_location;
        }
    });
}

/// Whether a schema is small enough to inline.
fn is_simple(schema: &RefOr<Schema>) -> bool {
    match schema {
        RefOr::T(Schema::Object(object)) => {
            object.schema_type != SchemaType::Type(Type::Object) && object.enum_values.is_none()
        }
        RefOr::T(Schema::Array(_)) => true,
        _ => false,
    }
}

/// Replaces a reference to a simple schema with the schema itself.
fn inline_simple(part: &mut RefOr<Schema>, simple: &BTreeMap<String, RefOr<Schema>>) {
    if let RefOr::Ref(to) = part
        && let Some(found) = simple.get(name_of(to))
    {
        let mut found = found.clone();
        if let RefOr::T(Schema::Object(object)) = &mut found {
            // Use the field's description, not the type's.
            object.description = Some(to.description.clone()).filter(|about| !about.is_empty());
        }
        *part = found;
    }
    // Collapse `oneOf: [simple, null]` into one schema with two types.
    if let RefOr::T(Schema::OneOf(either)) = part
        && let [RefOr::T(Schema::Object(object)), none] = &either.items[..]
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

/// Marks nullable response fields as required: a field is either omitted when empty or nullable, never both.
fn require_nullable(part: &mut RefOr<Schema>) {
    if let RefOr::T(Schema::Object(object)) = part {
        for (name, member) in &object.properties {
            if is_nullable(member) && !object.required.contains(name) {
                object.required.push(name.clone());
            }
        }
    }
}

/// Merges a body and its flattened parts (`allOf`) into one object.
fn merge_all_of(schema: &mut RefOr<Schema>, parts: &BTreeMap<String, RefOr<Schema>>) {
    let RefOr::T(Schema::AllOf(all)) = schema else { return };
    let mut joined = Object::new();
    joined.description = all.description.clone();
    // The derived schema lists the type's own fields last. Readers expect them first.
    let own = all.items.iter().filter(|item| matches!(item, RefOr::T(Schema::Object(_))));
    let others = all.items.iter().filter(|item| !matches!(item, RefOr::T(Schema::Object(_))));
    for item in own.chain(others) {
        let (item, is_optional) = match item {
            RefOr::T(Schema::OneOf(either)) => (either.items.first().unwrap_or(item), true),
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

/// Copies field descriptions from each `…Input` schema to the undocumented fields of its response schema.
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

/// The description of a schema.
pub fn description(schema: &RefOr<Schema>) -> Option<&str> {
    let about = match schema {
        RefOr::Ref(to) => Some(&to.description),
        RefOr::T(Schema::Object(object)) => object.description.as_ref(),
        RefOr::T(Schema::Array(array)) => array.description.as_ref(),
        RefOr::T(Schema::OneOf(either)) => return either.items.first().and_then(description),
        _ => None,
    };
    about.map(String::as_str).filter(|about| !about.is_empty())
}

fn set_description(schema: &mut RefOr<Schema>, about: &str) {
    match schema {
        RefOr::Ref(to) => to.description = about.to_owned(),
        RefOr::T(Schema::Object(object)) => object.description = Some(about.to_owned()),
        RefOr::T(Schema::Array(array)) => array.description = Some(about.to_owned()),
        RefOr::T(Schema::OneOf(either)) => {
            either.items.iter_mut().take(1).for_each(|item| set_description(item, about))
        }
        _ => {}
    }
}

/// The names of all schemas reachable from `from`, including `from` itself.
fn reachable_from(found: &BTreeMap<String, RefOr<Schema>>, from: &BTreeSet<String>) -> BTreeSet<String> {
    let mut reached = BTreeSet::new();
    let mut next = from.iter().cloned().collect::<Vec<_>>();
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
