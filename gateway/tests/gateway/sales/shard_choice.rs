//! New sales go to the shard with the least coming demand, and never to a full one.

use super::concurrent_edits::{created, planned, with};
use crate::support::World;
use crate::support::shop::text;
use serde_json::{Value, json};
use vestibule_engine::{CreateTour, DirectoryCommand, GetExpectedBuyers, GetGroupUsage, RequestId, ShowtimeId};

/// Returns the body with its start on the evening of that day in December.
fn on(body: &Value, day: u32) -> Value {
    with(body, json!({"startsAt": format!("2026-12-{day}T19:30:00Z")}))
}

fn group_of(id: &str) -> u32 {
    id.parse::<ShowtimeId>().unwrap().group().0
}

async fn expected_buyers(world: &World, id: &str) -> u64 {
    let id = id.parse().unwrap();
    world.calls().read(GetExpectedBuyers(vec![id])).await.unwrap()[&id]
}

/// Creates a tour without dates, and returns its first round.
async fn create_tour(world: &World, token: &str, body: &Value, more: Value) -> String {
    let tour = with(&json!({"eventId": body["eventId"], "rounds": [{"name": "Sale"}]}), more);
    text(&world.ok(token, "POST /tours", tour).await["rounds"][0]["roundId"])
}

#[tokio::test(start_paused = true)]
async fn estimate_outlasts_publishing_and_replacing_but_is_not_copied() {
    let world = World::new();
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let draft = created(&world, &token, &with(&body, json!({"draft": true}))).await;
    assert_eq!(expected_buyers(&world, &draft).await, 7, "half of the venue's 15 places");
    world.ok(&token, &format!("PATCH /showtimes/{draft}"), json!({"expectedBuyers": 4_000})).await;
    assert_eq!(expected_buyers(&world, &draft).await, 4_000);
    world.ok(&token, &format!("POST /showtimes/{draft}/publish"), Value::Null).await;
    assert_eq!(expected_buyers(&world, &draft).await, 4_000);

    let successor = created(&world, &token, &with(&body, json!({"replaces": [draft]}))).await;
    assert_eq!(expected_buyers(&world, &successor).await, 4_000);
    let copy = json!({"startsAt": "2026-12-26T19:30:00Z"});
    let copy = world.ok(&token, &format!("POST /showtimes/{successor}/copy"), copy).await;
    assert_eq!(expected_buyers(&world, &text(&copy["showtimeId"])).await, 7);
}

#[tokio::test(start_paused = true)]
async fn small_sales_avoid_the_shard_of_a_larger_one() {
    let world = World::new();
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    assert_eq!(group_of(&created(&world, &token, &with(&body, json!({"expectedBuyers": 4_000}))).await), 1);
    for day in 25..28 {
        assert_eq!(group_of(&created(&world, &token, &on(&body, day)).await), 2);
    }
}

#[tokio::test(start_paused = true)]
async fn tours_count_before_they_have_dates() {
    let world = World::new();
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let large = create_tour(&world, &token, &body, json!({"expectedBuyers": 4_000})).await;
    assert_eq!(group_of(&large), 1);
    assert_eq!(expected_buyers(&world, &large).await, 4_000);
    for _ in 0..2 {
        assert_eq!(group_of(&create_tour(&world, &token, &body, json!({})).await), 2);
    }
}

#[tokio::test(start_paused = true)]
async fn estimate_is_accepted_at_level_6() {
    let world = World::at_level(6);
    let token = world.organizer().await;
    let body = with(&planned(&world, &token).await, json!({"expectedBuyers": 4_000}));
    created(&world, &token, &with(&on(&body, 25), json!({"draft": true}))).await;
    assert_eq!(expected_buyers(&world, &created(&world, &token, &body).await).await, 7);
}

#[tokio::test(start_paused = true)]
async fn full_shards_refuse_with_the_remedy_and_leave_no_job() {
    let world = World::new();
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let tour = json!({"eventId": body["eventId"], "rounds": [{"name": "Sale"}]});
    let first = text(&world.ok(&token, "POST /tours", tour.clone()).await["tourId"]);
    let event = text(&body["eventId"]).parse().unwrap();
    // Each shard has room for 499 tours and 20 performances.
    for number in 1..998 {
        let create = DirectoryCommand::CreateTour(CreateTour { event, dedicated_until: None });
        world.calls().directory(RequestId(number << 64), create).await.unwrap().outcome().unwrap();
    }
    for minute in 10..50 {
        created(&world, &token, &with(&body, json!({"startsAt": format!("2026-12-20T19:{minute}:00Z")}))).await;
    }
    assert!(world.calls().read(GetGroupUsage).await.unwrap().iter().all(|usage| usage.is_full()));

    for (call, input) in [("POST /showtimes", body.clone()), ("POST /tours", tour)] {
        let refused = world.api(&token, call, input).await.expect_problem(409, "limit_reached");
        assert!(text(&refused["detail"]).contains("vestibule ctl groups"), "{refused}");
    }
    assert_eq!(world.ok(&token, "GET /jobs", Value::Null).await["items"], json!([]));
    // A tour can still use the room that it has reserved.
    world.ok(&token, &format!("POST /tours/{first}/showtimes"), with(&body, json!({"sale": {}}))).await;
}
