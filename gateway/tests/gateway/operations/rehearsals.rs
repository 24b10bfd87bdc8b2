//! Rehearsals: the token that opens them, and their payments.

use crate::support::World;
use http::StatusCode;
use serde_json::json;
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_engine::{Envelope, GetSeatMap, GetShowtime, Millis, PutRehearsal, Shard, ShardCommand, ShowtimeId};

const HEADER: &str = "vestibule-rehearsal";
const GENERATOR: &str = "203.0.113.9";
const TIMEOUT: Duration = Duration::from_secs(1);

/// A real showtime without a queue, its rehearsal, and a token that is valid for ten minutes.
async fn rehearsal(world: &World) -> (String, ShowtimeId, String) {
    let real = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let original: ShowtimeId = real.parse().unwrap();
    let cluster: &dyn Cluster = &*world.cluster;
    let view = world.calls().read(GetShowtime(original)).await.unwrap().unwrap();
    let seat_map = world.calls().read(GetSeatMap(original)).await.unwrap().unwrap();
    let showtime = ShowtimeId::rehearsal(original.group(), 7);
    let purge_after = Millis::from_secs(3_600);
    let prices = view.availability.iter().map(|category| category.price).collect();
    let copy = PutRehearsal { showtime, seat_map, prices, sale: view.sale, draw_secret: [0; 32], purge_after };
    let envelope = Envelope { request: None, command: ShardCommand::PutRehearsal(Box::new(copy)) };
    cluster.propose::<Shard>(showtime.group(), &envelope, TIMEOUT).await.unwrap().0.result.unwrap();
    (real, showtime, world.gateway.rehearsal_token(showtime, Duration::from_secs(600)).await.unwrap())
}

#[tokio::test(start_paused = true)]
async fn token_opens_only_its_rehearsal_and_only_until_it_expires() {
    let world = World::new();
    let (real, copy, token) = rehearsal(&world).await;
    let status = async |showtime: &str, token: &str| {
        world.get(&format!("/showtimes/{showtime}/seats")).header(HEADER, token).send().await.status.as_u16()
    };
    let id = copy.to_string();
    let other = ShowtimeId::rehearsal(copy.group(), 8);
    let of_other = world.gateway.rehearsal_token(other, Duration::from_secs(600)).await.unwrap();
    let forged = of_other.replace(&other.to_string(), &id);

    assert_eq!(status(&id, &token).await, 200);
    assert_eq!([status(&id, "").await, status(&id, &of_other).await, status(&id, &forged).await], [404; 3]);
    assert_eq!(status(&id.replace('_', "%5F"), "").await, 404);
    assert_eq!([status(&real, "").await, status(&real, &token).await], [200, 404]);
    assert!(world.gateway.rehearsal_token(real.parse().unwrap(), TIMEOUT).await.is_err());
    world.advance(Duration::from_secs(601)).await;
    assert_eq!(status(&id, &token).await, 404);
}

#[tokio::test(start_paused = true)]
async fn token_lifts_the_address_limit_only_for_buyers() {
    let world = World::new().with_rate_limit(20, &[]);
    let (_, _, token) = rehearsal(&world).await;
    let status = async |path: &str, token: &str| {
        world.post(path).header(HEADER, token).from(GENERATOR).send().await.status.as_u16()
    };
    for _ in 0..10 {
        assert_eq!(status("/auth/guest", &token).await, 201);
    }
    let without = [status("/auth/guest", "").await, status("/auth/guest", "").await, status("/auth/guest", "").await];
    assert_eq!((without, status("/auth/login", &token).await), ([201, 201, 429], 429));
}

#[tokio::test(start_paused = true)]
async fn only_the_rehearsal_takes_sandbox_cards_at_a_gateway_without_a_sandbox() {
    let first = World::new();
    let (real, copy, token) = rehearsal(&first).await;
    let world = first.another_gateway_without_payments();
    let guest = world.guest().await;
    let pay = async |showtime: &str, token: &str| {
        let post = |path: &str| world.post(path).token(&guest).header(HEADER, token).key(&format!("{showtime}{path}"));
        let hold = post(&format!("/showtimes/{showtime}/holds")).json(json!({"seats": ["Stalls-A-1"]}));
        let hold = hold.send().await.expect(StatusCode::CREATED);
        let order = post("/orders").json(json!({"holdId": hold["holdId"], "email": "ann@example.org"})).send().await;
        let order = order.json()["orderId"].as_str()?.to_owned();
        let paid = post(&format!("/orders/{order}/payments"))
            .json(json!({"method": {"type": "card", "token": "tok_ok"}}))
            .send()
            .await;
        Some(paid.json()["status"] == "succeeded")
    };

    assert_eq!(pay(&copy.to_string(), &token).await, Some(true));
    assert_ne!(pay(&real, "").await, Some(true));
}
