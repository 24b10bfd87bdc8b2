//! A long list is complete, or refused.

use crate::support::{World, eur, venue};
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_engine::{
    AreaId, CreateOrder, Envelope, HoldSeats, OrderOption, Outcome, PaymentId, PlaceOrder, SeatChoice, Shard,
    ShardCommand, ShowtimeId, UserId,
};

/// A showtime with many free standing places.
async fn festival(world: &World) -> String {
    world.cluster.audits.store(false, Ordering::SeqCst);
    let mut venue = venue();
    venue["areas"][0]["capacity"] = 60_000.into();
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "maxSeatsPerBuyer": 100});
    world.priced_showtime(venue, sale, json!({"Stalls": eur(0), "Circle": eur(0)})).await
}

/// Orders one place, without the gateway.
async fn give_away(world: &World, showtime: ShowtimeId, number: u32) {
    let cluster: &dyn Cluster = &*world.cluster;
    let propose = async |command| {
        let envelope = Envelope { request: None, command };
        cluster.propose::<Shard>(showtime.group(), &envelope, Duration::from_secs(1)).await.unwrap().0.result.unwrap()
    };
    let user = UserId(number.into());
    let choice = SeatChoice::Area { area: AreaId(0), quantity: 1 };
    let held =
        propose(ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice })).await;
    let Outcome::Held { hold } = held else { panic!("{held:?}") };
    let order = PlaceOrder { hold: hold.hold, user, email: format!("fan{number}@example.org") };
    let free = OrderOption::CompleteIfFree(PaymentId(number.into()));
    propose(ShardCommand::CreateOrder(CreateOrder { order, options: vec![free] })).await;
}

#[tokio::test(start_paused = true)]
async fn guest_file_of_a_stadium_has_every_order() {
    let world = World::new();
    let showtime = festival(&world).await;
    for number in 1..=50_001 {
        give_away(&world, showtime.parse().unwrap(), number).await;
    }
    let path = format!("/showtimes/{showtime}/guests?format=csv");
    let file = world.get(&path).token(&world.organizer().await).send().await;
    assert_eq!(String::from_utf8_lossy(&file.body).matches("@example.org").count(), 50_001);
}

#[tokio::test(start_paused = true)]
async fn buyer_reads_all_their_orders_of_one_showtime() {
    let world = World::new();
    let showtime = festival(&world).await;
    let key = json!({"name": "Shop", "scopes": ["buyers"], "expiresAt": "2026-12-01T00:00:00Z"});
    let key = world.ok(&world.organizer().await, "POST /api-keys", key).await["key"].take();
    let buyer = world.ok(key.as_str().unwrap(), "POST /buyers", json!({"subject": "agency"})).await;
    let token = buyer["accessToken"].as_str().unwrap();
    for number in 0..25 {
        let places = json!({"area": "Standing", "quantity": 1});
        let hold = world.ok(token, &format!("POST /showtimes/{showtime}/holds"), places).await;
        world
            .ok(token, "POST /orders", json!({"holdId": hold["holdId"], "email": format!("{number}@example.org")}))
            .await;
    }
    let orders = world.ok(token, "GET /account/orders", Value::Null).await;
    assert_eq!((orders["items"].as_array().unwrap().len(), &orders["complete"]), (25, &json!(true)));
}
