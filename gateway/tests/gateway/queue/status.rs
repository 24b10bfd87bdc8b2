//! The public status, and the pages that show its count and its prices.

use super::queue_pages::{advance_in_steps, joined, sale};
use crate::support::browser::{Browser, ORIGIN};
use crate::support::shop::{lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;

/// Joins through the API. Returns the token and the path of the queue ticket.
async fn join(world: &World, path: &str) -> (String, String) {
    let token = world.guest().await;
    let entries = format!("{path}/queue/entries");
    let ticket = world.post(&entries).token(&token).send().await.expect(StatusCode::CREATED);
    (token, format!("{entries}/{}", text(&ticket["ticketId"])))
}

async fn status(world: &World, path: &str) -> Value {
    world.get(&format!("{path}/queue")).send().await.expect(StatusCode::OK)
}

#[tokio::test(start_paused = true)]
async fn people_who_left_are_not_counted() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let mut crowd = Vec::new();
    for _ in 0..41 {
        crowd.push(join(&world, &path).await);
    }
    let mut ann = joined(&world, &path).await;
    assert!(ann.page.contains("data-ahead>40<"), "{}", ann.page.html);
    assert_eq!(status(&world, &path).await["aheadAt"], json!([]));

    for (token, ticket) in &crowd[3..38] {
        assert_eq!(world.result(token, &format!("DELETE {ticket}")).await, "204");
    }
    advance_in_steps(&world, 4).await;
    assert!(ann.open(&path).await.contains("data-ahead>5<"), "{}", ann.page.html);
    assert!(ann.open("/").await.contains("data-before>5<"), "{}", ann.page.html);
    assert!(Browser::new(&world).open(&path).await.contains(">6 people are in the queue."));
    let status = status(&world, &path).await;
    assert_eq!((&status["waiting"], &status["joined"], &status["aheadAt"]), (&json!(6), &json!(42), &json!([[39, 2]])));
}

#[tokio::test(start_paused = true)]
async fn people_who_rejoin_are_counted_and_explained() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let mut missed = [joined(&world, &path).await, joined(&world, &path).await, joined(&world, &path).await];
    let organiser = world.organizer().await;
    world.ok(&organiser, &format!("PATCH {path}/sale"), json!({"admission": {"maxActive": 3}})).await;
    advance_in_steps(&world, 4).await;
    world.ok(&organiser, &format!("POST {path}/queue/pause"), Value::Null).await;
    let mut ann = joined(&world, &path).await;
    assert!(ann.page.contains("data-returned hidden"), "{}", ann.page.html);

    advance_in_steps(&world, 130).await;
    for buyer in &mut missed[1..] {
        buyer.open(&path).await.expect(200, "missed");
        buyer.submit(&format!("{path}/join"), &[]).await;
    }
    assert!(missed[2].page.contains("<strong>1 person</strong> ahead"), "{}", missed[2].page.html);
    advance_in_steps(&world, 4).await;
    let page = ann.open(&path).await;
    assert!(
        page.contains("<strong>2 people</strong> ahead") && page.contains("data-returned>People who missed"),
        "{}",
        page.html
    );
}

#[tokio::test(start_paused = true)]
async fn waiting_page_shows_every_price_and_a_phase_reloads_nobody() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let organiser = world.organizer().await;
    let tiers = json!([
        {"name": "Second", "prices": {"Stalls": eur(2_200)}, "endsAt": "2026-11-20T09:00:30Z"},
        {"name": "First", "prices": {"Stalls": eur(1_100)}, "quota": 0},
    ]);
    world.ok(&organiser, &format!("POST {path}/ticket-types"), json!({"version": 0, "items": tiers})).await;
    let phase = json!({"name": "Late", "startsAt": "2026-11-20T09:01:00Z", "prices": {"Stalls": eur(35_500)}, "maxSeatsPerBuyer": 2});
    world.ok(&organiser, &format!("POST {path}/phases"), json!({"upcoming": [phase]})).await;
    joined(&world, &path).await;
    let mut ann = joined(&world, &path).await;
    for shown in ["€11", ">sold out<", ">€22.00<", "Full price", "€355"] {
        assert!(ann.page.contains(shown), "{shown}: {}", ann.page.html);
    }
    let before = status(&world, &path).await;
    assert_eq!(lines(&before["tiers"], &["/name", "/state"]), ["First sold_out", "Second on_sale"]);

    advance_in_steps(&world, 32).await;
    assert_eq!(status(&world, &path).await["tiers"][1]["state"], "ended");
    advance_in_steps(&world, 32).await;
    let after = status(&world, &path).await;
    assert_eq!((&after["phase"], &after["upcomingPhases"]), (&json!("Late"), &json!([])));
    assert_eq!(after["detailsVersion"], before["detailsVersion"]);
    assert_ne!(after["termsVersion"], before["termsVersion"]);
    assert!(ann.open(&path).await.contains(">€355.00<"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn stale_status_is_cacheable_but_not_for_long() {
    let world = World::new().with_public_url(ORIGIN);
    let path = format!("{}/queue", sale(&world, 1).await);
    world.get(&path).send().await.expect(StatusCode::OK);
    world.cluster.down.store(true, Ordering::SeqCst);
    for secs in [12, 600] {
        advance_in_steps(&world, secs).await;
        let response = world.get(&path).send().await;
        let age: u64 = response.header("age").parse().unwrap();
        let numbers = response.header("cache-control").split([',', '=']).filter_map(|it| it.parse().ok());
        let [lifetime, grace]: [u64; 2] = numbers.collect::<Vec<_>>().try_into().unwrap();
        assert!(age >= secs && lifetime <= 20 && age < lifetime + grace, "{age} {lifetime} {grace}");
        assert_eq!(age < lifetime, age < 20);
    }
}

#[tokio::test(start_paused = true)]
async fn banner_says_when_it_has_no_room_for_a_queue() {
    let world = World::new().with_public_url(ORIGIN);
    let mut ann = Browser::new(&world);
    let mut paths = Vec::new();
    for _ in 0..17 {
        let path = sale(&world, 1).await;
        join(&world, &path).await;
        ann.open(&path).await;
        assert!(!ann.page.contains("data-turn=\"more\""));
        ann.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
        paths.push(path);
    }
    let lists =
        |ann: &Browser<'_>, path: &str| ann.page.contains(&format!("data-of=\"{}\"", &path["/showtimes/".len()..]));
    assert!(ann.open("/").await.contains("data-turn=\"more\""));
    assert!(lists(&ann, &paths[0]) && !lists(&ann, &paths[16]));

    ann.open(&paths[0]).await;
    ann.submit(&format!("{}/leave", paths[0]), &[]).await;
    ann.open("/tickets").await;
    assert!(!ann.open("/").await.contains("data-turn=\"more\"") && lists(&ann, &paths[16]));
}

#[tokio::test(start_paused = true)]
async fn banner_keeps_a_queue_that_closes_and_reopens() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    join(&world, &path).await;
    let mut ann = joined(&world, &path).await;
    let organiser = world.organizer().await;
    world.ok(&organiser, &format!("POST {path}/queue/close"), Value::Null).await;
    assert!(ann.open("/").await.contains("data-turn=\"closed\""), "{}", ann.page.html);
    ann.open(&path).await.expect(200, "closed");
    world.ok(&organiser, &format!("POST {path}/queue/open"), Value::Null).await;
    assert!(ann.open("/").await.contains("data-turn=\"waiting\""), "{}", ann.page.html);
}
