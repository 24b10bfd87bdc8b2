//! `ETag` and `If-Match` on published showtimes and venues.

use crate::support::openapi_validation::DOCUMENT;
use crate::support::shop::text;
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use std::time::Duration;

/// A change: its method, its path, the path that has its `ETag`, and two different bodies.
type Change = (&'static str, String, String, [Value; 2]);

async fn changes(world: &World) -> Vec<Change> {
    let show = format!("/showtimes/{}", world.open_sale("passthrough").await);
    let venue = format!("/venues/{}", text(&world.ok("", &format!("GET {show}"), Null).await["venueId"]));
    let sale = format!("{show}/sale");
    let prices = format!("{show}/prices");
    let starts = ["2026-12-26T19:30:00Z", "2026-12-27T19:30:00Z"].map(|at| json!({"startsAt": at}));
    vec![
        ("PATCH", sale.clone(), sale.clone(), [json!({"holdSeconds": 100}), json!({"holdSeconds": 200})]),
        ("PATCH", sale.clone(), show.clone(), [json!({"limitByAddress": false}), json!({"accessibleOpensHours": 5})]),
        ("PATCH", prices.clone(), prices, [100, 200].map(|price| json!({"prices": {"Stalls": eur(price)}}))),
        ("POST", format!("{show}/move"), show, starts),
        ("PATCH", venue.clone(), venue.clone(), [json!({"address": "1 Lane"}), json!({"address": "2 Lane"})]),
        ("PATCH", venue.clone(), venue, [json!({"timeZone": "Europe/Vienna"}), json!({"name": "Annexe"})]),
    ]
}

async fn read(world: &World, token: &str, path: &str) -> (String, Value) {
    let answer = world.get(path).token(token).send().await;
    (answer.header("etag").to_owned(), answer.expect(StatusCode::OK))
}

async fn send(world: &World, token: &str, (method, path, _, bodies): &Change, which: usize, tag: &str) -> TestResponse {
    let call = world.call(method, path).token(token).key(&format!("{} {tag}", bodies[which]));
    call.header("if-match", tag).json(bodies[which].clone()).send().await
}

#[tokio::test(start_paused = true)]
async fn stale_tag_changes_nothing_and_retry_is_replayed() {
    let world = World::new();
    let other = world.another_gateway();
    let token = world.organizer().await;
    for change in &changes(&world).await {
        let before = read(&other, &token, &change.2).await;
        send(&world, &token, change, 0, "\"999\"").await.expect_problem(412, "version_mismatch");
        assert_eq!(read(&other, &token, &change.2).await, before, "{change:?}");

        assert!(send(&world, &token, change, 0, &before.0).await.status.is_success(), "{change:?}");
        let after = read(&other, &token, &change.2).await;
        assert_ne!(after.0, before.0, "{change:?}");
        send(&other, &token, change, 1, &before.0).await.expect_problem(412, "version_mismatch");
        let retry = send(&other, &token, change, 0, &before.0).await;
        assert_eq!((retry.status.is_success(), retry.header("idempotency-replayed")), (true, "true"), "{change:?}");
        assert_eq!(read(&world, &token, &change.2).await, after, "{change:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn only_one_of_two_gateways_wins_with_the_same_tag() {
    let world = World::new();
    let other = world.another_gateway();
    let token = world.organizer().await;
    let changes = changes(&world).await;
    *world.cluster.latency.lock() = Duration::from_millis(100);
    for change in &changes {
        let (tag, _) = read(&world, &token, &change.2).await;
        read(&other, &token, &change.2).await;
        let (one, two) = tokio::join!(send(&world, &token, change, 0, &tag), send(&other, &token, change, 1, &tag));
        let (won, lost) = if one.status.is_success() { (one, two) } else { (two, one) };
        assert!(won.status.is_success(), "{change:?}");
        lost.expect_problem(412, "version_mismatch");
    }
}

#[tokio::test(start_paused = true)]
async fn one_tag_covers_start_prices_and_settings() {
    let world = World::new();
    let token = world.organizer().await;
    let changes = changes(&world).await;
    let sale = &changes[0];
    let prices = &changes[2];
    let start = &changes[3];
    assert_eq!(world.get(&start.2).send().await.header("etag"), "", "shared caches get no tag");
    let mut tag = read(&world, &token, &start.2).await.0;
    for (change, next) in [(sale, prices), (prices, start), (start, sale)] {
        let new = send(&world, &token, change, 0, &tag).await.header("etag").to_owned();
        send(&world, &token, next, 1, &tag).await.expect_problem(412, "version_mismatch");
        assert_eq!(read(&world, &token, &next.2).await.0, new);
        tag = new;
    }
    assert!(send(&world, &token, sale, 1, "*").await.status.is_success());
}

#[test]
fn every_operation_with_if_match_is_tested() {
    let calls = DOCUMENT["paths"].as_object().unwrap().values().flat_map(|path| path.as_object().unwrap().values());
    let takes_it =
        |call: &&Value| call["parameters"].as_array().is_some_and(|all| all.iter().any(|it| it["name"] == "If-Match"));
    let mut ids: Vec<_> = calls.filter(takes_it).map(|call| text(&call["operationId"])).collect();
    ids.sort();
    // `organisers` tests those of events, `drafts` those of drafts, and `rooms` that of rooms.
    let tested =
        "changeDraft changeEvent changePrices changeRoom changeSale changeVenue deleteEvent moveShowtime publishDraft";
    assert_eq!(ids.join(" "), tested);
}
