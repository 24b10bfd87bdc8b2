//! Holds with a session cookie, for which the engine finds the buyer's queue ticket.

use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::json;
use std::sync::atomic::Ordering;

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
