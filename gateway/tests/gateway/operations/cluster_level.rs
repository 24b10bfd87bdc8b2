//! What a gateway does with the cluster's level.

use crate::support::World;
use serde_json::json;
use std::sync::atomic::Ordering;
use vestibule_cluster::NodeReach;
use vestibule_engine::{LEVEL_MAX, LEVEL_SERVED_MIN, Level};

#[tokio::test(start_paused = true)]
async fn gateway_is_ready_once_old_data_has_been_raised() {
    let world = World::at_level(LEVEL_SERVED_MIN - 1);
    let refused = world.plain("GET", "/health/ready").send().await;
    assert_eq!(refused.status, 503);
    assert!(String::from_utf8_lossy(&refused.body).contains("has not been raised yet"));
    world.cluster.raise_to(LEVEL_SERVED_MIN);
    assert_eq!(world.plain("GET", "/health/ready").send().await.status, 200);
}

/// Lets the gateway see three nodes. One without a level is unreachable.
fn set_node_levels(world: &World, levels: [Option<Level>; 3]) {
    let node = |(id, level_max)| NodeReach { level_max, ..NodeReach::new(id, "") };
    *world.cluster.reach.lock() = (1..).zip(levels).map(node).collect();
}

#[tokio::test(start_paused = true)]
async fn gateway_takes_no_traffic_while_a_reachable_node_is_older() {
    let world = World::at_level(LEVEL_MAX - 1);
    for path in ["/health/ready", "/health/serving", "/health/accepting"] {
        set_node_levels(&world, [Some(LEVEL_MAX), Some(LEVEL_MAX - 1), Some(LEVEL_MAX)]);
        let refused = world.plain("GET", path).send().await;
        assert_eq!(refused.status, 503, "{path}");
        assert!(String::from_utf8_lossy(&refused.body).contains("node 2 runs an older release"));
        set_node_levels(&world, [Some(LEVEL_MAX), None, Some(LEVEL_MAX)]);
        assert_eq!(world.plain("GET", path).send().await.status, 200, "{path}");
    }
}

#[tokio::test(start_paused = true)]
async fn gateway_stays_in_service_when_the_nodes_are_rolled_back() {
    let world = World::at_level(LEVEL_MAX - 1);
    set_node_levels(&world, [Some(LEVEL_MAX); 3]);
    assert_eq!(world.plain("GET", "/health/accepting").send().await.status, 200);
    set_node_levels(&world, [Some(LEVEL_MAX), Some(LEVEL_MAX - 1), Some(LEVEL_MAX)]);
    assert_eq!(world.plain("GET", "/health/accepting").send().await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn older_node_does_not_affect_readiness_after_the_upgrade() {
    let world = World::new();
    set_node_levels(&world, [Some(LEVEL_MAX), Some(LEVEL_MAX - 1), Some(LEVEL_MAX)]);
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
