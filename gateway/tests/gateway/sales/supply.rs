//! What the API says when a cap or a cancellation changes what is left.

use super::tour_pages::{buy, path_of, start_turn};
use crate::support::World;
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{ORGANISATION, SECOND};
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
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let bob = tour.admit().await;
    tour.buy(&bob, 2, 2, "bob@example.org").await;
    tour.hold(&bob, 0, 2).await.expect(StatusCode::CREATED);
    tour.hold(&bob, 1, 2).await.expect_problem(422, "buyer_limit");
    let mut ann = start_turn(&tour, 0).await;
    buy(&mut ann, &tour.dates[2], &["Circle-A-1"]).await;
    let date = path_of(&tour.dates[0]);
    ann.open(&date).await;
    ann.submit(&format!("{date}/hold"), &[("seats", "Circle-A-1"), ("seats", "Circle-A-2")]).await;
    assert_contains_all(&ann.open("/turns").await.html, &["Your tickets are held for"]);

    tour.staff(&format!("POST {date}/cancel"), json!({"reason": "Storm"})).await;
    world.advance(5 * SECOND).await;
    assert!(!ann.open("/turns").await.contains("Your tickets are held for"), "{}", ann.page.html);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let dashboard = staff.open(&format!("/organiser/showtimes/{}", tour.rounds[0])).await;
    assert_contains_all(&dashboard.html, &["<dd>3</dd><dd>of 30 on sale", "<dt>Reserved</dt><dd>0</dd>"]);
    tour.hold(&bob, 1, 2).await.expect(StatusCode::CREATED);
}
