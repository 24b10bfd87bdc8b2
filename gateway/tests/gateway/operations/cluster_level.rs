//! Requests that depend on the cluster's level, when that level is too low or cannot be read.

use crate::support::browser::{Browser, ORIGIN};
use crate::support::checkout::hold;
use crate::support::performance::{Performance, seat};
use crate::support::shop::text;
use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{LEVEL_MAX, Shard, ShardAnswer, ShardQuery, ShowtimeId};

const CONSENT: &str = "Send me news";

/// Replaces the gateway by one that has never learned the level.
fn hide_level(it: &mut Performance) {
    it.world.cluster.level_query_fails.store(true, Ordering::SeqCst);
    it.world = it.world.another_gateway();
}

fn reveal_level(it: &Performance) {
    it.world.cluster.level_query_fails.store(false, Ordering::SeqCst);
}

/// The event's title in the catalogue, and the title that the shard would print on a new receipt.
async fn titles(it: &Performance) -> [String; 2] {
    let event = it.get(&format!("/events/{}", text(&it.body["eventId"]))).await;
    let showtime: ShowtimeId = it.sales[0].parse().unwrap();
    let cluster: &dyn Cluster = &*it.world.cluster;
    let query = ShardQuery::PricingDetails(showtime);
    let answer = cluster.query::<Shard>(showtime.group(), &query, Consistency::Linearizable, Duration::from_secs(1));
    let ShardAnswer::PricingDetails(details) = answer.await.unwrap().0 else { panic!("no pricing details") };
    [text(&event["title"]), details.documents.unwrap().title]
}

async fn order_seat(it: &Performance, number: u32, consent: Option<&str>) -> TestResponse {
    let (guest, held) = hold(&it.world, &it.sales[0], seat(number)).await;
    let order = json!({"holdId": held.json()["holdId"], "email": "ann@example.org", "marketingConsent": consent});
    it.world.api(&guest, "POST /orders", order).await
}

async fn stored_consents(it: &Performance) -> Value {
    let mut export = it.ok("POST /address-records/export", json!({"email": "ann@example.org"})).await;
    export["marketingConsents"].take()
}

#[tokio::test(start_paused = true)]
async fn failed_level_query_leaves_no_half_made_change_of_document_details() {
    let mut it = Performance::open(World::new()).await;
    it.ok("POST /tax", json!({"seller": "Theatre Royal Ltd", "address": "Cork", "prefix": "TR", "rate": "19"})).await;
    let rename = format!("PATCH /events/{}", text(&it.body["eventId"]));

    hide_level(&mut it);
    let response = it.send(&rename, json!({"title": "Macbeth"})).await;
    reveal_level(&it);
    assert_eq!(titles(&it).await, ["Hamlet", "Hamlet"]);
    response.expect_problem(503, "unavailable");

    it.ok(&rename, json!({"title": "Macbeth"})).await;
    assert_eq!(titles(&it).await, ["Macbeth", "Macbeth"]);
}

#[tokio::test(start_paused = true)]
async fn failed_level_query_does_not_split_a_change_of_sale_settings() {
    let mut it = Performance::open(World::new()).await;
    let before = it.get("~/sale").await;

    hide_level(&mut it);
    it.send("PATCH ~/sale", json!({"limitByAddress": false})).await.expect_problem(503, "unavailable");
    reveal_level(&it);
    assert_eq!(it.get("~/sale").await, before);
}

#[tokio::test(start_paused = true)]
async fn consent_is_refused_until_the_cluster_can_store_it() {
    let it = Performance::open(World::at_level(4)).await;
    order_seat(&it, 1, Some(CONSENT)).await.expect_problem(503, "upgrading");
    assert_eq!(it.get("/orders").await["items"], json!([]));
    order_seat(&it, 2, None).await.expect(StatusCode::CREATED);

    // The gateway has not refreshed its level since the upgrade.
    it.world.cluster.raise_to(LEVEL_MAX);
    order_seat(&it, 3, Some(CONSENT)).await.expect(StatusCode::CREATED);
    assert_eq!(stored_consents(&it).await[0]["text"], CONSENT);
}

#[tokio::test(start_paused = true)]
async fn failed_level_query_refuses_only_orders_with_consent() {
    let mut it = Performance::open(World::new()).await;
    hide_level(&mut it);
    order_seat(&it, 1, Some(CONSENT)).await.expect_problem(503, "unavailable");
    order_seat(&it, 2, None).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn checkout_asks_for_consent_only_if_it_can_be_stored() {
    for (level, is_asked) in [(4, false), (LEVEL_MAX, true)] {
        let it = Performance::open(World::at_level(level).with_public_url(ORIGIN)).await;
        it.ok("PATCH /seller", json!({"consentText": CONSENT})).await;
        let showtime = format!("/showtimes/{}", it.sales[0]);
        let mut buyer = Browser::new(&it.world);
        buyer.open(&showtime).await;
        buyer.submit(&format!("{showtime}/hold"), &[("seats", "Stalls-A-1")]).await.expect(200, "seats");
        let checkout = buyer.open(&format!("{showtime}?pay=1")).await.expect(200, "checkout");
        assert_eq!(checkout.contains(CONSENT), is_asked, "at level {level}");
    }
}
