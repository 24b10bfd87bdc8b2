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
        let row = [("row_number", text("")), ("position", position()), ("seats", list(seat()))];
        let zone = [
            ("name", text("The section. Zones with the same name form one section.")),
            ("position", position()),
            ("rows", list(object("", row))),
            ("areas", list(area())),
        ];
        ObjectBuilder::new()
            .description(Some("A seating plan. Other fields of the pretix format are ignored."))
            .property("name", text("Required."))
            .property("categories", list(category))
            .property("zones", list(object("", zone)))
            .into()
    }
}

fn area() -> RefOr<Schema> {
    let point = || object("", [("x", number("")), ("y", number(""))]);
    let ours = [
        ("name", text("")),
        ("capacity", number("The places on sale.")),
        ("category", text("")),
        ("stage", value([Type::Boolean, Type::Null], "Whether the drawing is the stage, whatever its label.").into()),
    ];
    let fields = [
        ("shape", text("`rectangle`, `circle`, `ellipse`, `polygon` or `text`.")),
        ("position", point()),
        ("rotation", number("Clockwise about `position`, in degrees.")),
        ("rectangle", object("", [("width", number("")), ("height", number(""))])),
        ("circle", object("", [("radius", number(""))])),
        ("ellipse", object("", [("radius", point())])),
        ("polygon", object("", [("points", list(point()))])),
        ("text", object("", [("text", text("The label. A drawing labelled `Stage` is the stage."))])),
        ("x-vestibule", object("Puts the area on sale, or marks it as the stage.", ours)),
    ];
    object("A drawing. The seat map keeps the outlines of the stage and of areas on sale.", fields)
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
