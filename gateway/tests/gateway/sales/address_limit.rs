//! The ticket limit counts per email address, however the sale was made.

use crate::support::checkout::hold;
use crate::support::performance::{Performance, seat};
use crate::support::shop::{SECOND, text};
use crate::support::{World, eur, venue};
use serde_json::{Value, json};
use vestibule_engine::LEVEL_MAX;

const OPEN_NOW: &str = "2026-11-20T09:00:00Z";

fn sale(limit_by_address: Option<bool>) -> Value {
    let mut sale = json!({"method": "passthrough", "opensAt": OPEN_NOW, "maxSeatsPerBuyer": 1, "maxSeatsPerHold": 1});
    if let Some(is_limited) = limit_by_address {
        sale["limitByAddress"] = is_limited.into();
    }
    sale
}

/// How many of two guests with one address get an order.
async fn orders_of_one_address(world: &World, showtime: &str) -> usize {
    world.advance(SECOND).await;
    let mut placed = 0;
    for number in 1..=2 {
        let (guest, held) = hold(world, showtime, seat(number)).await;
        let order = json!({"holdId": held.json()["holdId"], "email": "ann@example.org"});
        let response = world.api(&guest, "POST /orders", order).await;
        if response.status.is_success() {
            placed += 1;
        } else {
            response.expect_problem(422, "address_limit");
        }
    }
    placed
}

#[tokio::test(start_paused = true)]
async fn showtimes_and_drafts_limit_addresses_unless_told_otherwise() {
    for is_draft in [false, true] {
        for (choice, orders) in [(None, 1), (Some(true), 1), (Some(false), 2)] {
            let it = Performance::open(World::new()).await;
            let mut body = it.body.clone();
            body["startsAt"] = "2026-12-26T19:30:00Z".into();
            body["sale"] = sale(choice);
            body["draft"] = is_draft.into();
            let mut id = text(&it.ok("POST /showtimes", body).await["showtimeId"]);
            if is_draft {
                let published = it.ok(&format!("POST /showtimes/{id}/publish"), json!({"openNow": true})).await;
                id = text(&published["showtimeId"]);
            }
            assert_eq!(orders_of_one_address(&it.world, &id).await, orders, "{choice:?}, draft: {is_draft}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn copy_keeps_only_a_chosen_lack_of_the_limit() {
    for (created_at, is_limited) in [(6, true), (LEVEL_MAX, false)] {
        let world = World::at_level(created_at);
        let prices = json!({"Stalls": eur(5_000), "Circle": eur(2_500)});
        let original = world.priced_showtime(venue(), sale(Some(false)), prices).await;
        world.cluster.raise_to(LEVEL_MAX);
        let staff = world.organizer().await;
        let copy = world
            .ok(&staff, &format!("POST /showtimes/{original}/copy"), json!({"startsAt": ["2027-01-02T19:30:00Z"]}))
            .await;
        let copy = world.ok(&staff, &format!("GET /showtimes/{}", text(&copy["showtimeId"])), Value::Null).await;
        assert_eq!(copy["sale"]["limitByAddress"], is_limited, "{copy}");
    }
}

#[tokio::test(start_paused = true)]
async fn tour_limits_addresses_by_default() {
    let it = Performance::open(World::new()).await;
    let rounds = json!([{"sale": {"method": "fifo", "opensAt": OPEN_NOW}}]);
    let tour =
        it.ok("POST /tours", json!({"eventId": it.body["eventId"], "maxSeatsPerBuyer": 4, "rounds": rounds})).await;
    assert_eq!(tour["limitByAddress"], true);
}

#[tokio::test(start_paused = true)]
async fn date_takes_over_the_choice_of_its_tour() {
    for is_limited in [true, false] {
        let it = Performance::open(World::new()).await;
        let rounds = json!([{"sale": {"method": "fifo", "opensAt": OPEN_NOW}}]);
        let tour = json!({"eventId": it.body["eventId"], "limitByAddress": is_limited, "rounds": rounds});
        let tour = text(&it.ok("POST /tours", tour).await["tourId"]);
        let mut date = it.body.clone();
        date["startsAt"] = "2026-12-26T19:30:00Z".into();
        date["sale"] = json!({});
        let date = text(&it.ok(&format!("POST /tours/{tour}/showtimes"), date).await["showtimeId"]);
        assert_eq!(it.get(&format!("/showtimes/{date}")).await["sale"]["limitByAddress"], is_limited);
    }
}
