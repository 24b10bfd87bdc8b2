//! What the API says when a cap or a cancellation changes what is left.

use crate::support::World;
use crate::support::tour::{OPEN_NOW, Tour};
use http::StatusCode;
use serde_json::json;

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
