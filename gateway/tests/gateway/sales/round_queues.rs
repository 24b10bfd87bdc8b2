//! A round has a queue, but no venue, seats or prices of its own.

use super::tour_pages::path_of;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use crate::support::shop::text;
use crate::support::tour::{OPEN_NOW, Tour};
use serde_json::{Value, json};

#[tokio::test(start_paused = true)]
async fn only_a_date_has_seats_and_phases() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    for (part, status_of_round) in [("/queue", 200), ("/entry", 200), ("", 404), ("/seats", 404), ("/phases", 404)] {
        let get = async |id: &str| world.api("", &format!("GET /showtimes/{id}{part}"), Value::Null).await.status;
        assert_eq!(get(&tour.dates[0]).await, 200, "{part}");
        assert_eq!(get(&tour.rounds[0]).await, status_of_round, "{part}");
    }
}

#[tokio::test(start_paused = true)]
async fn round_of_a_tour_without_dates_shows_its_event_and_no_start() {
    let world = World::new().with_public_url(ORIGIN);
    let staff = world.organizer().await;
    let event = world.ok(&staff, "POST /events", json!({"title": "Hamlet"})).await["eventId"].take();
    let rounds = json!([{"sale": {"method": "fifo", "opensAt": OPEN_NOW}}]);
    let tour = world.ok(&staff, "POST /tours", json!({"eventId": event, "rounds": rounds})).await;

    let mut ann = Browser::new(&world);
    let page = ann.open(&path_of(&text(&tour["rounds"][0]["roundId"]))).await;
    assert!(page.contains("Hamlet") && page.contains(&text(&event)), "{}", page.html);
    assert!(!page.contains("January 1970"), "{}", page.html);
}
