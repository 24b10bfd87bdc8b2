//! Holds with a session cookie, for which the engine finds the buyer's queue ticket.

use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::json;
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_engine::LEVEL_MAX;

async fn hold(world: &World, showtime: &str, session: &str, seat: &str) -> TestResponse {
    let call = world.post(&format!("/showtimes/{showtime}/holds")).key(seat).json(json!({"seats": [seat]}));
    call.header("cookie", &format!("session={session}")).header("sec-fetch-site", "same-origin").send().await
}

#[tokio::test(start_paused = true)]
async fn hold_with_a_cookie_needs_admission_and_no_query() {
    let world = World::new();
    let showtime = world.open_sale("fifo").await;
    let (ann, ..) = world.admitted(&showtime).await;
    hold(&world, &showtime, &world.guest().await, "Stalls-A-1").await.expect_problem(403, "not_admitted");
    // The first hold fills the gateway's caches.
    hold(&world, &showtime, &ann, "Stalls-A-1").await.expect(StatusCode::CREATED);
    let queries = world.cluster.queries.load(Ordering::SeqCst);
    hold(&world, &showtime, &ann, "Stalls-A-2").await.expect(StatusCode::CREATED);
    assert_eq!(world.cluster.queries.load(Ordering::SeqCst), queries);
}

#[tokio::test(start_paused = true)]
async fn hold_from_before_an_upgrade_is_replayed_after_it() {
    let world = World::at_level(3);
    let showtime = world.another_gateway().open_sale("fifo").await;
    let (ann, ..) = world.admitted(&showtime).await;
    let first = hold(&world, &showtime, &ann, "Stalls-A-1").await.expect(StatusCode::CREATED);
    let metrics = String::from_utf8(world.get("/metrics").send().await.body.to_vec()).unwrap();
    assert!(metrics.contains(r#"result="done""#), "{metrics}");
    assert!(!metrics.contains(r#"result="upgrading""#), "no command is sent that the cluster is too old for");

    world.cluster.raise_to(LEVEL_MAX);
    // The gateway learns the level when it refreshes its keys.
    world.advance(Duration::from_secs(5)).await;
    world.guest().await;
    world.advance(Duration::from_secs(1)).await;
    let commands = world.cluster.commands.load(Ordering::SeqCst);
    let retried = hold(&world, &showtime, &ann, "Stalls-A-1").await.expect(StatusCode::CREATED);
    assert_eq!(retried["holdId"], first["holdId"]);
    assert_eq!(world.cluster.commands.load(Ordering::SeqCst), commands + 2, "the new command is tried first");
}

#[tokio::test(start_paused = true)]
async fn hold_is_replayed_by_a_gateway_that_has_not_seen_the_upgrade() {
    let stale = World::at_level(3);
    let showtime = stale.open_sale("fifo").await;
    let (ann, ..) = stale.admitted(&showtime).await;

    stale.cluster.raise_to(LEVEL_MAX);
    let first = hold(&stale.another_gateway(), &showtime, &ann, "Stalls-A-1").await.expect(StatusCode::CREATED);
    let commands = stale.cluster.commands.load(Ordering::SeqCst);
    let retried = hold(&stale, &showtime, &ann, "Stalls-A-1").await.expect(StatusCode::CREATED);
    assert_eq!(retried["holdId"], first["holdId"]);
    assert_eq!(stale.cluster.commands.load(Ordering::SeqCst), commands + 2, "the old command is tried first");
}
