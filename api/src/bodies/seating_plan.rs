//! A seating plan and its OpenAPI schema. The schema is as lenient as the server's importer, which reads numbers as
//! text and text as numbers, and treats `null` as absent.

use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::openapi::schema::{ArrayBuilder, ObjectBuilder, SchemaType, Type};
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

/// A seating plan in the format of pretix, as unparsed JSON.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SeatingPlan(pub Box<RawValue>);

impl PartialEq for SeatingPlan {
    fn eq(&self, other: &Self) -> bool {
        self.0.get() == other.0.get()
    }
}

impl ToSchema for SeatingPlan {}

impl PartialSchema for SeatingPlan {
    fn schema() -> RefOr<Schema> {
        let category =
            object("", [("name", text("Required, and unique.")), ("color", text("A colour, as `#rrggbb`."))]);
        let area = [("name", text("")), ("capacity", number("The places on sale.")), ("category", text(""))];
        let area = object("", [("x-vestibule", object("Puts the area on sale. Otherwise it is a drawing.", area))]);
        let row = [("row_number", text("")), ("position", position()), ("seats", list(seat()))];
        let zone = [
            ("name", text("The section. Zones with the same name form one section.")),
            ("position", position()),
            ("rows", list(object("", row))),
            ("areas", list(area)),
        ];
        ObjectBuilder::new()
            .description(Some("A seating plan. Other fields of the pretix format are ignored."))
            .property("name", text("Required."))
            .property("categories", list(category))
            .property("zones", list(object("", zone)))
            .into()
    }
}

fn seat() -> RefOr<Schema> {
    let flags = [
        ("wheelchair", "A wheelchair space."),
        ("companion", "A seat for the companion of a wheelchair user."),
        ("restrictedView", "The view is restricted."),
        ("stepFree", "The seat can be reached without steps."),
        ("gapAfter", "An aisle follows."),
        ("keptBack", "The seat starts blocked in every showtime."),
    ];
    let flags = flags.map(|(name, about)| (name, value([Type::Boolean, Type::Null], about).into()));
    let fields = [
        ("seat_guid", text("A unique id.")),
        ("seat_number", text("The seat's label is `Section-Row-Number`.")),
        ("position", position()),
        ("category", text("The name of a category. A seat without one is not for sale.")),
        ("x-vestibule", object("", flags)),
    ];
    object("", fields)
}

fn position() -> RefOr<Schema> {
    object("The positions of a zone, its row and its seat are added.", [("x", number("")), ("y", number(""))])
}

fn value(types: impl IntoIterator<Item = Type>, about: &str) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(SchemaType::from_iter(types)).description((!about.is_empty()).then_some(about))
}

fn text(about: &str) -> RefOr<Schema> {
    value([Type::String, Type::Number, Type::Null], about).into()
}

fn number(about: &str) -> RefOr<Schema> {
    value([Type::Number, Type::String, Type::Null], about).into()
}

fn object(about: &str, fields: impl IntoIterator<Item = (&'static str, RefOr<Schema>)>) -> RefOr<Schema> {
    let empty = value([Type::Object, Type::Null], about);
    fields.into_iter().fold(empty, |object, (name, field)| object.property(name, field)).into()
}

fn list(item: RefOr<Schema>) -> RefOr<Schema> {
    ArrayBuilder::new().schema_type(SchemaType::from_iter([Type::Array, Type::Null])).items(item).into()
}
