//! A tour's waitlists, requests for wheelchair spaces, and bands whose day is over.

use crate::support::browser::Browser;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{HOUR, SECOND, text};
use crate::support::tour::{IN_AN_HOUR, OPEN_NOW, Tour};
use crate::support::venue;
use http::StatusCode;
use serde_json::{Value::Null, json};

#[tokio::test(start_paused = true)]
async fn entry_with_a_place_goes_ahead_of_an_earlier_one_without() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let tour = Tour::open(world).await;
    let fan = tour.admit().await;
    tour.block_all(0).await;
    let path = format!("/showtimes/{}/waitlist", tour.dates[0]);
    let script = world.guest().await;

    let first = world.ok(&script, &format!("POST {path}"), json!({"quantity": 1})).await;
    assert_eq!(world.ok(&fan.access, &format!("POST {path}"), json!({"quantity": 1})).await["position"], 1);
    assert_eq!(world.ok(&script, &format!("GET {path}/{}", text(&first["entryId"])), Null).await["position"], 2);
}

#[tokio::test(start_paused = true)]
async fn wheelchair_user_requests_a_space_before_the_draw_and_gets_an_offer() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let mut tour = Tour::with_rounds(world, json!([{"sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}}])).await;
    let mut accessible = venue();
    accessible["plan"]["zones"][0]["rows"][0]["seats"][0]["x-vestibule"] = json!({"wheelchair": true});
    tour.date_body["venueId"] = tour.staff("POST /venues", accessible).await["venueId"].take();
    let date = tour.add_date().await;
    let path = format!("/showtimes/{date}/waitlist");
    world.advance(5 * SECOND).await;

    let mut browser = Browser::new(world);
    let dates = browser.open(&format!("/showtimes/{}/waitlist?wheelchair=1", tour.rounds[0])).await;
    assert!(dates.contains(&format!("{path}?wheelchair=1")), "{}", dates.html);
    let without = browser.open(&format!("/showtimes/{}/waitlist?wheelchair=1", tour.dates[0])).await;
    assert!(without.contains("can’t be requested here"), "{}", without.html);
    let outside = browser.open(&format!("{path}?wheelchair=1")).await;
    assert_contains_all(&outside.html, &["Join the queue first", "Last round:", &tour.rounds[0], "Opens "]);
    assert!(!outside.contains(r#"name="quantity""#), "{}", outside.html);
    let round = format!("/showtimes/{}", tour.rounds[0]);
    browser.open(&round).await;
    browser.submit(&format!("{round}/join"), &[]).await;
    assert_contains_all(&browser.open(&format!("{path}?wheelchair=1")).await.html, &["Companions", "no proof"]);
    let request = json!({"quantity": 1, "wheelchair": true});
    world.api(&world.guest().await, &format!("POST {path}"), request).await.expect_problem(403, "not_admitted");

    let fan = world.guest().await;
    tour.join(&fan, &date).await;
    let entry = world.ok(&fan, &format!("POST {path}"), json!({"quantity": 1, "wheelchair": true})).await;
    assert_eq!((&entry["wheelchair"], &entry["position"]), (&json!(true), &Null));
    assert_eq!(tour.staff(&format!("GET {path}"), Null).await["wheelchairRequests"], 1);
    let read = format!("GET {path}/{}", text(&entry["entryId"]));
    for index in 0..4 {
        tour.block_all(index).await;
    }
    tour.staff(&format!("DELETE /showtimes/{date}/blocks"), json!({"seats": ["Stalls-A-1"]})).await;
    assert_eq!(world.ok(&fan, &read, Null).await["state"], "waiting");

    world.advance(HOUR).await;
    fixture.until("the space is offered", async || world.ok(&fan, &read, Null).await["state"] == "offered").await;
}

#[tokio::test(start_paused = true)]
async fn band_whose_day_is_over_is_neither_listed_nor_accepted() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let showtime = format!("/showtimes/{}", fixture.showtime);
    let day = json!({"from": "2026-12-24T19:00:00Z", "until": "2026-12-24T20:00:00Z", "categories": ["Stalls"]});
    let sale = json!({"waitlist": true, "closesAt": "2026-12-25T00:00:00Z"});
    fixture.staff("PATCH", &format!("{showtime}/sale"), sale).await.expect(StatusCode::OK);
    fixture.staff("POST", &format!("{showtime}/entry-windows"), json!({"items": [day]})).await.expect(StatusCode::OK);
    let path = format!("{showtime}/waitlist");
    let mut browser = Browser::new(world);
    assert!(browser.open(&path).await.contains(r#"value="Stalls""#), "{}", browser.page.html);

    world.advance((34 * 24 + 12) * HOUR).await;
    let page = browser.open(&path).await;
    assert!(page.contains("Join the waiting list") && !page.contains(r#"value="Stalls""#), "{}", page.html);
    let request = json!({"quantity": 1, "category": "Stalls"});
    world.api(&world.guest().await, &format!("POST {path}"), request).await.expect_problem(422, "out_of_bounds");
}
