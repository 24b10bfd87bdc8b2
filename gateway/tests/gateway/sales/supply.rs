//! What the API says when a cap, a cancellation or reserved wheelchair spaces change what is left.

use crate::support::shop::{SECOND, text};
use crate::support::tour::{OPEN_NOW, Tour};
use crate::support::{World, venue};
use http::StatusCode;
use serde_json::{Value, json};

#[tokio::test(start_paused = true)]
async fn hold_beyond_the_cap_says_how_many_are_left() {
    let world = World::new();
    let round = json!({"cap": {"tickets": 3}, "sale": {"method": "fifo", "opensAt": OPEN_NOW}});
    let tour = Tour::with_rounds(&world, json!([round])).await;
    let ann = tour.admit().await;
    let bob = tour.admit().await;
    tour.hold(&ann, 0, 2).await.expect(StatusCode::CREATED);

    let refused = tour.hold(&bob, 1, 2).await.expect_problem(409, "cap_reached");
    assert_eq!(refused["available"], 1);
    tour.hold(&bob, 1, 1).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn basket_on_a_cancelled_date_no_longer_counts() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let bob = tour.admit().await;
    tour.buy(&bob, 2, 2, "bob@example.org").await;
    tour.hold(&bob, 0, 2).await.expect(StatusCode::CREATED);
    tour.hold(&bob, 1, 2).await.expect_problem(422, "buyer_limit");

    tour.staff(&format!("POST /showtimes/{}/cancel", tour.dates[0]), json!({"reason": "Storm"})).await;
    tour.hold(&bob, 1, 2).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn organiser_is_warned_if_nobody_can_ask_for_the_last_wheelchair_spaces() {
    let world = World::new();
    let mut hall = venue();
    hall["areas"] = json!([]);
    for seat in hall["plan"]["zones"][1]["rows"][0]["seats"].as_array_mut().unwrap() {
        seat["x-vestibule"] = json!({"wheelchair": true});
    }
    let id = world.showtime_in(hall, json!({"method": "fifo", "opensAt": OPEN_NOW})).await;
    let staff = world.organizer().await;
    let is_warned = async || {
        world.advance(60 * SECOND).await;
        let report = world.ok(&staff, &format!("GET /showtimes/{id}/readiness"), Value::Null).await;
        report["items"].as_array().unwrap().iter().any(|item| text(&item["code"]) == "no_wheelchair_requests")
    };
    assert!(!is_warned().await);

    let seats = ["A-1", "A-2", "A-3", "B-1", "B-2", "B-3"].map(|seat| format!("Stalls-{seat}"));
    world.ok(&staff, &format!("POST /showtimes/{id}/blocks"), json!({"seats": seats, "reason": "Stage"})).await;
    assert!(is_warned().await);

    world.ok(&staff, &format!("PATCH /showtimes/{id}/sale"), json!({"waitlist": true})).await;
    assert!(!is_warned().await);
}
