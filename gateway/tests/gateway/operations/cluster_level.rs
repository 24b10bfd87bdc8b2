//! What a gateway does with the cluster's level.

use crate::support::World;
use serde_json::json;
use std::sync::atomic::Ordering;
use vestibule_engine::LEVEL_SERVED_MIN;

#[tokio::test(start_paused = true)]
async fn gateway_is_ready_once_old_data_has_been_raised() {
    let world = World::at_level(LEVEL_SERVED_MIN - 1);
    let refused = world.plain("GET", "/health/ready").send().await;
    assert_eq!(refused.status, 503);
    assert!(String::from_utf8_lossy(&refused.body).contains("has not been raised yet"));
    world.cluster.raise_to(LEVEL_SERVED_MIN);
    assert_eq!(world.plain("GET", "/health/ready").send().await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn failed_level_query_is_not_taken_for_an_older_cluster() {
    let world = World::new();
    let showtime = world.open_sale("passthrough").await;
    let guest = world.guest().await;
    let hold = world.ok(&guest, &format!("POST /showtimes/{showtime}/holds"), json!({"seats": ["Stalls-A-1"]})).await;
    let order = world.ok(&guest, "POST /orders", json!({"holdId": hold["holdId"], "email": "ann@example.org"})).await;

    world.cluster.level_query_fails.store(true, Ordering::SeqCst);
    let other = world.another_gateway();
    let change = format!("PATCH /orders/{}", order["orderId"].as_str().unwrap());
    let body = json!({"email": "anne@example.org", "keepCodes": true});
    other.api(&other.organizer().await, &change, body).await.expect_problem(503, "unavailable");
}
