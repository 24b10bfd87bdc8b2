//! The readiness check reports a large opening that competes with another one.

use super::concurrent_edits::{created, planned, with};
use super::readiness_links::follow_links;
use crate::support::World;
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::shop::{ORGANISATION, SECOND, lines, text};
use crate::support::tour::{IN_AN_HOUR, Tour};
use serde_json::{Value, json};
use vestibule_engine::ShowtimeId;
use vestibule_proto::v1::{Balance, Clash, ClashCause};

/// [`IN_AN_HOUR`], in milliseconds.
const OPENING: u64 = 1_795_168_800_000;

fn world() -> World {
    World::new().with_public_url(ORIGIN).with_nodes(3, true)
}

/// Creates a performance on this day of December, whose sale opens in an hour.
async fn schedule(world: &World, day: u32, buyers: u64) -> String {
    let token = world.organizer().await;
    let sale = json!({"method": "fifo", "opensAt": IN_AN_HOUR});
    let fields = json!({"startsAt": format!("2026-12-{day}T19:30:00Z"), "sale": sale, "expectedBuyers": buyers});
    created(world, &token, &with(&planned(world, &token).await, fields)).await
}

/// Lets the controller report that these openings clash, and waits until the gateway's copy of its report is outdated.
async fn report_clashes(world: &World, ids: &[&str], cause: ClashCause) {
    let clash = |id: &&str| Clash { showtime: id.parse::<ShowtimeId>().unwrap().0, at: OPENING, cause: cause.into() };
    *world.cluster.balance.lock() = Some(Balance { clashes: ids.iter().map(clash).collect(), ..Balance::default() });
    world.advance(20 * SECOND).await;
}

async fn readiness(world: &World, id: &str) -> Value {
    world.ok(&world.organizer().await, &format!("GET /showtimes/{id}/readiness"), Value::Null).await
}

#[tokio::test(start_paused = true)]
async fn clash_is_reported_without_naming_the_other_sale_until_the_opening_moves() {
    let world = world();
    let own = schedule(&world, 20, 50_000).await;
    let other = schedule(&world, 21, 100).await;
    let has_clash =
        async || lines(&readiness(&world, &own).await["items"], &["/code"]).contains(&"opening_clash".to_owned());
    assert!(!has_clash().await);

    report_clashes(&world, &[&own, &other], ClashCause::SameLeader).await;
    assert!(follow_links(&world, &own).await.contains(&"opening_clash #opens".to_owned()));
    let report = readiness(&world, &own).await.to_string();
    assert!(report.contains("add a node") && !report.contains(&other), "{report}");
    let mut staff = signed_in(&world, ORGANISATION).await;
    assert!(staff.open(&format!("/organiser/showtimes/{own}")).await.contains("Another large sale opens"));

    let later = json!({"opensAt": "2026-11-20T14:00:00Z"});
    world.ok(&world.organizer().await, &format!("PATCH /showtimes/{own}/sale"), later).await;
    assert!(!has_clash().await, "the controller's report is about the former time");
}

#[tokio::test(start_paused = true)]
async fn clash_of_a_round_is_shown_on_its_dates() {
    let world = world();
    let mut tour = Tour::open(&world).await;
    let rounds = json!([{"sale": {"method": "fifo", "opensAt": IN_AN_HOUR}}]);
    let body = json!({"eventId": tour.date_body["eventId"], "rounds": rounds, "expectedBuyers": 50_000});
    let large = tour.staff("POST /tours", body).await;
    tour.id = text(&large["tourId"]);
    let date = tour.add_date().await;
    report_clashes(&world, &[&text(&large["rounds"][0]["roundId"])], ClashCause::SameGroup).await;
    assert!(follow_links(&world, &date).await.contains(&"opening_clash #opens-ID".to_owned()));
    assert!(readiness(&world, &date).await["items"].to_string().contains("in the same shard"));
}

#[tokio::test(start_paused = true)]
async fn large_sale_never_looks_ready_while_the_balance_is_unknown() {
    let world = world();
    let large = schedule(&world, 20, 50_000).await;
    let small = schedule(&world, 21, 100).await;
    *world.cluster.balance.lock() = None;
    let token = world.organizer().await;
    assert_eq!(world.result(&token, &format!("GET /showtimes/{large}/readiness")).await, "unavailable");
    assert_eq!(world.result(&token, &format!("GET /showtimes/{small}/readiness")).await, "200");
}
