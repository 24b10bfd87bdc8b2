//! Large request bodies share one memory budget.

use crate::support::World;
use axum::body::Body;
use bytes::Bytes;
use futures::{StreamExt, stream};
use http::{Request, StatusCode};
use std::convert::Infallible;
use std::time::Duration;
use tokio::task::JoinHandle;
use tokio::time::sleep;
use tower::ServiceExt;

const PLAN_LEN: usize = 16 << 20;

/// Begins a request whose body stops after its first part. Without `len`, it announces no length.
async fn stalled(world: &World, token: &str, path: &str, len: Option<usize>) -> JoinHandle<StatusCode> {
    let first = stream::iter([Ok::<_, Infallible>(Bytes::from(vec![b' '; 100_000]))]);
    let mut request = Request::post(path).header("authorization", format!("Bearer {token}"));
    if let Some(len) = len {
        request = request.header("content-length", len);
    }
    let request = request.header("content-type", "application/json");
    let response =
        world.router.clone().oneshot(request.body(Body::from_stream(first.chain(stream::pending()))).unwrap());
    let task = tokio::spawn(async move { response.await.unwrap().status() });
    // With paused time, this returns once the request cannot proceed.
    sleep(Duration::from_millis(1)).await;
    task
}

/// Sends an empty plan that is padded to this length.
async fn upload(world: &World, token: &str, len: usize) -> String {
    let mut body = vec![b' '; len - 2];
    body.extend(b"{}");
    world.post("/venues").token(token).body(body).send().await.code()
}

async fn token_of(world: &World, organisation: &str) -> String {
    world.gateway.organizer_token(organisation).await.unwrap().token
}

#[tokio::test(start_paused = true)]
async fn organisation_cannot_exceed_its_share_or_starve_another() {
    let world = World::new();
    let token = world.organizer().await;
    let slow = [
        stalled(&world, &token, "/api/v1/venues", Some(PLAN_LEN)).await,
        stalled(&world, &token, "/api/v1/statements", None).await,
    ];
    for path in ["/api/v1/venues/preview", "/api/v1/payouts", "/api/v1/events"] {
        let third = stalled(&world, &token, path, Some(1 << 20)).await;
        assert_eq!(third.await.unwrap(), StatusCode::TOO_MANY_REQUESTS, "{path}");
    }
    assert_eq!(upload(&world, &token, 100).await, "malformed_request");
    assert_eq!(upload(&world, &token_of(&world, "Opera").await, 2 << 20).await, "malformed_request");

    sleep(Duration::from_secs(5)).await;
    assert_eq!(upload(&world, &token, 2 << 20).await, "malformed_request");
    for request in slow {
        assert_eq!(request.await.unwrap(), StatusCode::REQUEST_TIMEOUT);
    }
}

#[tokio::test(start_paused = true)]
async fn gateway_refuses_large_bodies_beyond_its_budget() {
    let world = World::new();
    for number in 0..16 {
        let token = token_of(&world, &format!("Club {number}")).await;
        assert!(!stalled(&world, &token, "/api/v1/venues", Some(PLAN_LEN)).await.is_finished());
    }
    let token = world.organizer().await;
    assert_eq!(upload(&world, &token, 100_000).await, "overloaded");
    assert_eq!(upload(&world, &token, 100).await, "malformed_request");
}

#[tokio::test(start_paused = true)]
async fn anonymous_senders_share_a_small_part() {
    let world = World::new();
    let guest = world.guest().await;
    for _ in 0..2 {
        assert!(!stalled(&world, &guest, "/api/v1/orders", Some(1 << 20)).await.is_finished());
    }
    let third = stalled(&world, "", "/api/v1/ticket-links", Some(1 << 20)).await;
    assert_eq!(third.await.unwrap(), StatusCode::TOO_MANY_REQUESTS);
    assert_eq!(upload(&world, &world.organizer().await, 2 << 20).await, "malformed_request");
}
