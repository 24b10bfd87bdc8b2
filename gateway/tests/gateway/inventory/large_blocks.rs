//! The *Holds* page with more seats than one command can name.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::{self, InjectedFault, World};
use http::StatusCode;
use serde_json::{Value, json};

/// A venue whose stalls have 101 rows of 100 seats, and whose circle has four seats.
fn arena() -> Value {
    let seat = |row: u32, number: u32| {
        let id = format!("Stalls-{row}-{number}");
        json!({"seat_guid": id, "seat_number": number.to_string(), "position": {"x": number * 10, "y": 0}, "category": "Stalls"})
    };
    let row = |row: u32| {
        let seats: Vec<Value> = (1..=100).map(|number| seat(row, number)).collect();
        json!({"row_number": row.to_string(), "position": {"x": 0, "y": row * 10}, "seats": seats})
    };
    let mut venue = support::venue();
    venue["plan"]["zones"][0]["rows"] = (1..=101).map(row).collect();
    venue
}

fn on_sale() -> Value {
    json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})
}

fn blocked(world: &World, showtime: &str) -> Value {
    world.actual_seats(showtime)["counts"]["blocked"].clone()
}

#[tokio::test(start_paused = true)]
async fn large_section_is_held_and_released_as_one() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime_in(arena(), on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    let hold = [("words", "Stalls"), ("reason", "General sale"), ("channel", ""), ("do", "keep")];
    office.open(&path).await;
    office.submit(&path, &hold).await.expect(200, "other");
    assert_eq!(blocked(&world, &showtime), 10_100);
    assert_eq!(office.page.html.matches("<h3><bdi>General sale").count(), 1);

    office.submit(&format!("{path}/release"), &[]).await.expect(200, "other");
    assert_eq!(blocked(&world, &showtime), 0);
    assert_eq!(office.page.html.matches("type=\"hidden\" name=\"words\"").count(), 1, "one button undoes it");

    office.submit(&path, &hold).await.expect(200, "other");
    assert_eq!(blocked(&world, &showtime), 10_100);
    office.submit(&path, &[("words", "Stalls"), ("do", "release")]).await.expect(200, "other");
    assert_eq!(blocked(&world, &showtime), 0);
}

#[tokio::test(start_paused = true)]
async fn batch_without_a_free_seat_does_not_stop_the_others() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime_in(arena(), on_sale()).await;
    let basket = world.post(&format!("/showtimes/{showtime}/holds")).token(&world.guest().await).key("1");
    basket.json(json!({"seats": ["Stalls-101-1"]})).send().await.expect(StatusCode::CREATED);
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    office.open(&path).await;

    office.submit(&path, &[("words", "Stalls 101 1"), ("reason", "General sale")]).await.expect(409, "other");
    office
        .submit(&path, &[("words", "Stalls 1-100\nStalls 101 1"), ("reason", "General sale")])
        .await
        .expect(200, "other");
    assert_eq!(blocked(&world, &showtime), 10_000);
    assert!(office.page.contains("Stalls 101 1"), "the page names the seat that is taken");
}

#[tokio::test(start_paused = true)]
async fn release_is_completed_after_a_leader_change() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime_in(arena(), on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    let by_button = (format!("{path}/release"), vec![]);
    let by_form = (path.clone(), vec![("words", "Stalls"), ("do", "release")]);
    for (action, fields) in [by_button, by_form] {
        for fault in [(0, InjectedFault::LostReply), (1, InjectedFault::NoLeader), (1, InjectedFault::LostReply)] {
            office.open(&path).await;
            office.submit(&path, &[("words", "Stalls"), ("reason", "General sale")]).await.expect(200, "other");
            *world.cluster.injected_fault.lock() = Some(fault);
            office.submit(&action, &fields).await.expect(200, "other");
            assert_eq!(*world.cluster.injected_fault.lock(), None);
            assert_eq!(blocked(&world, &showtime), 0, "{action} {fault:?}");

            office.submit(&path, &[]).await.expect(200, "other");
            assert_eq!(blocked(&world, &showtime), 10_100, "undo after {action} {fault:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn whole_section_is_listed_by_its_name() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime_in(arena(), on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    office.open(&path).await;
    office.submit(&path, &[("words", "Stalls"), ("reason", "General sale")]).await.expect(200, "other");
    assert!(office.page.contains("10,100 seats: <bdi>Stalls</bdi></p>"), "{}", office.page.html);

    office.open(&format!("/organiser/showtimes/{showtime}/guests")).await;
    assert_eq!(office.page.html.matches("<b>General sale</b>").count(), 1);
    assert!(office.page.contains("<td><bdi>Stalls</bdi></td>"), "{}", office.page.html);
}
