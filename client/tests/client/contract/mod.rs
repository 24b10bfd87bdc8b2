//! Contract test: compares the client with the OpenAPI document, in both directions.
//!
//! Every client call (`every_call`, `identity_calls`, `tour_calls`) is made against a recording server (`recorder`). Requests are validated against the
//! document, and responses are generated from it (`schema`). `comparison` lists the differences, which must equal
//! [`EXCEPTIONS`] exactly.

mod comparison;
mod every_call;
mod identity_calls;
mod macros;
mod recorder;
mod schema;
mod tour_calls;

use comparison::Comparison;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;

/// Intended differences between the client and the document, grouped by reason.
const EXCEPTIONS: &[(&str, &[&str])] = &[
    (
        "Only browsers cannot send `Authorization`, and a new queue stream starts with the current status.",
        &["watchLine never gets Last-Event-ID", "watchLine never gets token", "watchSeats never gets token"],
    ),
    (
        "The compact forms say the same as the plain ones, for browsers.",
        &["getSeatMap is never asked for another JSON form", "getSeats is never asked for another JSON form"],
    ),
    (
        "The client keeps no cache.",
        &[
            "getDescription never gets If-None-Match",
            "getOfflineList never gets If-None-Match",
            "getSeatMap never gets If-None-Match",
        ],
    ),
    (
        "These calls take no key, and their signatures are fixed. Giving something up twice does no harm.",
        &[
            "leaveLine never gets Idempotency-Key",
            "releaseHold never gets Idempotency-Key",
            "unblockSeats never gets Idempotency-Key",
        ],
    ),
    (
        "`PricedSeat` is fixed, and needs a price. Every category on sale has one; `SeatDetails` needs none.",
        &[
            "Hold fails if Seat.price is null",
            "Order fails if Seat.price is null",
            "Pass fails if Seat.price is null",
            "PersonExport fails if Seat.price is null",
        ],
    ),
    ("An offline conflict has the fields of a scan, but never a name.", &["ScanResult::lead_booker is not described"]),
    ("Tiers apply without it.", &["QuoteInput.applyTiers is never sent"]),
    ("With `draft` the body is a `DraftInput`, which `create_draft` sends.", &["ShowtimeInput.draft is never sent"]),
    (
        "These types are fixed, and for cards with a token, which are charged at once. `PaymentStage` reads both answers.",
        &["Payment::redirect_url is not described", "PaymentDetails fails if PaymentUnderWay.paymentId is null"],
    ),
];

/// The OpenAPI document.
fn openapi_document() -> Value {
    serde_json::from_str(&vestibule_gateway::openapi().unwrap()).unwrap()
}

#[tokio::test]
async fn client_matches_openapi_document() {
    let found = differences(&openapi_document()).await;
    let excepted = allowed_differences();
    assert!(!excepted.iter().any(|it| it.starts_with("no call for")), "the client must cover every operation");
    let new: Vec<_> = found.difference(&excepted).collect();
    let needless: Vec<_> = excepted.difference(&found).collect();
    assert!(new.is_empty() && needless.is_empty(), "differences: {new:#?}\nneedless exceptions: {needless:#?}");
}

#[tokio::test]
async fn each_kind_of_difference_is_found() {
    let mut document = openapi_document();
    let paths = document["paths"].as_object_mut().unwrap();
    let rebalance = paths.remove("/api/v1/admin/rebalance").unwrap();
    paths.insert("/api/v1/admin/spread".to_owned(), rebalance);
    let drafts = paths["/api/v1/drafts"]["get"]["parameters"].as_array_mut().unwrap();
    drafts.push(json!({"name": "venue", "in": "query", "schema": {"type": "string"}}));
    let schemas = &mut document["components"]["schemas"];
    // `Order` keeps unknown fields in `extra`, which does not count as covering them.
    schemas["Order"]["properties"]["note"] = json!({"type": "string"});
    schemas["Link"]["required"] = json!(["expiresAt"]);
    schemas["Receipt"]["properties"].as_object_mut().unwrap().remove("place");
    schemas["NodeState"]["enum"].as_array_mut().unwrap().push(json!("asleep"));
    schemas["OrderInput"]["properties"]["phone"] = json!({"type": "string"});
    schemas["AreaChange"]["required"] = json!(["area", "capacity"]);
    schemas["OrderChange"]["properties"].as_object_mut().unwrap().remove("name");

    let found: Vec<_> = differences(&document).await.difference(&allowed_differences()).cloned().collect();
    expect_test::expect![[r#"
        Link fails if Link.url is absent
        Node.state is not known as "asleep"
        Order.note is not known
        OrderChange.email is never sent
        OrderChange.keepCodes is never sent
        OrderInput.phone is never sent
        Receipt::place is not described
        WantedNode.state is not known as "asleep"
        change_area is refused: AreaChange.capacity is missing
        change_order is refused: there is no OrderChange.name
        listDrafts never gets venue
        no call for rebalance
        rebalance is not described"#]]
    .assert_eq(&found.join("\n"));
}

/// All differences between the client and the document.
async fn differences(document: &Value) -> BTreeSet<String> {
    let mut comparison = Comparison::new(document).await;
    every_call::run_all(&mut comparison).await;
    identity_calls::run_all(&mut comparison).await;
    tour_calls::run_all(&mut comparison).await;
    comparison.finish(&public_calls(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src")))
}

fn allowed_differences() -> BTreeSet<String> {
    EXCEPTIONS.iter().flat_map(|(_, differences)| *differences).map(ToString::to_string).collect()
}

/// Collects the names of all API methods from the client's source, to check that `every_call` omits none.
fn public_calls(path: &Path) -> Vec<String> {
    if path.ends_with("rush") {
        return Vec::new();
    }
    if path.is_dir() {
        return path.read_dir().unwrap().flat_map(|entry| public_calls(&entry.unwrap().path())).collect();
    }
    let source = std::fs::read_to_string(path).unwrap();
    source.split("pub async fn ").skip(1).map(|rest| rest.split(['(', '<']).next().unwrap().to_owned()).collect()
}
