//! The document's `webhooks` section: one entry per event type, and a schema for each shape of payload.
//!
//! The test of the events reference checks an example of every type against these schemas.

use crate::event_types::TRIAL_TYPE;
use crate::media::JSON;
use crate::schemas::{one_of, text};
use serde_json::{Value, json};
use utoipa::openapi::schema::{ArrayBuilder, KnownFormat, ObjectBuilder, Schema, SchemaFormat, SchemaType, Type};
use utoipa::openapi::{Ref, RefOr};

/// The schema's name, the event types, and the fields of `data` besides `showtimeId` and `tourId`. `?` marks an optional field.
const PAYLOADS: &[(&str, &[&str], &str)] = &[
    ("HoldCreated", &["inventory.hold.created"], "holdId userId seatIds areas? expiresAt"),
    ("HoldChanged", &["inventory.hold.changed"], "holdId userId seatIds areas? removed"),
    ("HoldEnded", &["inventory.hold.released", "inventory.hold.expired"], "holdId seatIds areas?"),
    ("SeatsPurchased", &["inventory.seats.purchased"], "orderId seatIds areas?"),
    ("Seats", &["inventory.seats.blocked", "inventory.seats.released"], "seatIds areas? reason"),
    (
        "Order",
        &["orders.created", "orders.completed", "orders.canceled", "orders.expired"],
        "orderId userId seatIds areas? total currency",
    ),
    ("OrderRefunded", &["orders.refunded"], "orderId userId amount currency"),
    ("OrderReopened", &["orders.reopened"], "orderId seatIds areas? expiresAt"),
    ("OrderVoided", &["orders.voided"], "orderId"),
    ("OrderExchanged", &["orders.exchanged"], "orderId passIds voidedPassIds amount currency"),
    ("BuyerChanged", &["orders.buyer.changed"], "orderId"),
    ("TicketsReleased", &["orders.tickets.released"], "orderId"),
    (
        "Payment",
        &["payments.succeeded", "payments.failed", "payments.refunded", "payments.reversed"],
        "orderId paymentId amount currency",
    ),
    ("Queue", &["queue.opened", "queue.paused", "queue.resumed", "queue.closed"], ""),
    ("Draw", &["queue.draw.published"], "commitment entrants merkleRoot secret beacon seed rounds"),
    ("Admitted", &["queue.admitted"], "from to"),
    ("ShowtimeCanceled", &["showtimes.canceled"], "reason"),
    ("Start", &["showtimes.start.changed", "showtimes.reminder.due"], "startsAt"),
    ("Restored", &["showtimes.restored"], "completeUntil"),
    ("Prices", &["showtimes.prices.changed"], "prices"),
    ("Waitlist", &["waitlist.joined", "waitlist.accepted", "waitlist.expired", "waitlist.left"], "entryId userId"),
    ("WaitlistOffer", &["waitlist.offered"], "entryId userId seatIds areas? expiresAt"),
    (
        "Scan",
        &["passes.checked_in", "passes.checked_out", "passes.check_in.undone", "passes.check_in.conflict"],
        "orderId passIds door scannedAt result?",
    ),
    (
        "PassTransfer",
        &["passes.transfer.sent", "passes.transfer.accepted", "passes.transfer.canceled"],
        "orderId passIds",
    ),
    ("PassesReturned", &["passes.returned"], "orderId passIds amount currency"),
    ("PassesVoided", &["passes.voided"], "orderId passIds seatIds areas?"),
    ("Exclusion", &["buyers.excluded", "buyers.readmitted"], "userId exclusion"),
    ("Test", &[TRIAL_TYPE], "endpointId"),
];

/// The schema of a field, which means the same in every event.
fn field(name: &str) -> RefOr<Schema> {
    let typed = |schema_type: Type| ObjectBuilder::new().schema_type(schema_type);
    let integer = || typed(Type::Integer).format(Some(SchemaFormat::KnownFormat(KnownFormat::Int64)));
    match name {
        "at" | "completeUntil" | "expiresAt" | "scannedAt" | "startsAt" => {
            typed(Type::String).format(Some(SchemaFormat::KnownFormat(KnownFormat::DateTime))).into()
        }
        "amount" | "total" => integer().description(Some("In minor units.")).into(),
        "entrants" | "exclusion" | "from" | "quantity" | "rounds" | "sequence" | "to" => integer().into(),
        "passIds" | "seatIds" | "voidedPassIds" => ArrayBuilder::new().items(text()).into(),
        "areas" => ArrayBuilder::new().items(object("area quantity").build()).into(),
        "removed" => object("seatIds areas?").into(),
        "prices" => {
            let money = RefOr::<Schema>::Ref(Ref::from_schema_name("Money"));
            ObjectBuilder::new().description(Some("By category name.")).additional_properties(Some(money)).into()
        }
        "beacon" => ObjectBuilder::new().schema_type(SchemaType::from_iter([Type::String, Type::Null])).into(),
        _ => typed(Type::String).into(),
    }
}

/// An object with these fields, which are separated by spaces.
fn object(fields: &str) -> ObjectBuilder {
    fields.split_whitespace().fold(ObjectBuilder::new(), |object, name| match name.strip_suffix('?') {
        Some(name) => object.property(name, field(name)),
        None => object.property(name, field(name)).required(name),
    })
}

/// The component schemas of the events.
pub(super) fn schemas() -> impl Iterator<Item = (String, RefOr<Schema>)> {
    PAYLOADS.iter().map(|&(name, kinds, fields)| {
        let (envelope, data) = match kinds {
            [TRIAL_TYPE] => (object("id at"), object(fields)),
            _ => (object("id sequence at showtimeId chain"), object(&format!("showtimeId tourId? {fields}"))),
        };
        let envelope =
            envelope.property("type", one_of(kinds)).required("type").property("data", data).required("data");
        (format!("{name}Webhook"), envelope.description(Some("The body of a webhook request.")).into())
    })
}

/// The requests that a webhook endpoint receives, by event type.
pub(super) fn section() -> Value {
    let header = |name: &str, about: &str| json!({"name": name, "in": "header", "required": true, "description": about, "schema": {"type": "string"}});
    let headers = [
        header("webhook-id", "The event's `id`. Deduplicate by it."),
        header("webhook-timestamp", "The time of this attempt, in Unix seconds."),
        header("webhook-signature", "Signatures as defined by Standard Webhooks, separated by spaces."),
    ];
    let entry = |name: &str, kind: &str| {
        let schema = Ref::from_schema_name(format!("{name}Webhook"));
        let post = json!({
            "summary": format!("The event `{kind}`."),
            "parameters": headers,
            "security": [],
            "requestBody": {"required": true, "content": {JSON: {"schema": schema}}},
            "responses": {
                "2XX": {"description": "The event was received"},
                "410": {"description": "Disables the endpoint"},
                "default": {"description": "The delivery has failed"},
            },
        });
        (kind.to_owned(), json!({"post": post}))
    };
    let kinds = PAYLOADS.iter().flat_map(|&(name, kinds, _)| kinds.iter().map(move |&kind| (name, kind)));
    Value::Object(kinds.map(|(name, kind)| entry(name, kind)).collect())
}
