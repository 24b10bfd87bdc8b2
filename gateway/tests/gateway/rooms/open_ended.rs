//! A room whose organiser chose no end keeps queueing.

use crate::support::guarded_site::GuardedSite;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_engine::{DirectoryCommand, PutSetting, RequestId};

/// Lets the days pass, and on each lets two gateways check the rooms at once.
async fn pass_days(site: &GuardedSite, days: u32) {
    let other = site.world.another_gateway();
    for _ in 0..days {
        site.pass(24 * 60 * 60).await;
        let checks = futures::future::join(site.world.gateway.keep_rooms_open(), other.gateway.keep_rooms_open());
        tokio::time::timeout(Duration::from_secs(1), checks).await.unwrap_err();
    }
}

async fn call(site: &GuardedSite, method: &str, path: &str, body: Value) -> Value {
    site.world.ok(&site.world.organizer().await, &format!("{method} /rooms/{}{path}", site.id), body).await
}

async fn room(site: &GuardedSite) -> Value {
    call(site, "GET", "", Value::Null).await
}

async fn is_queueing(site: &GuardedSite) -> bool {
    site.visitor().load("/sale").await.status == StatusCode::SEE_OTHER
}

#[tokio::test(start_paused = true)]
async fn room_without_an_end_still_queues_after_months() {
    let site = GuardedSite::new(json!({})).await;
    pass_days(&site, 70).await;
    assert!(is_queueing(&site).await);
    let room = room(&site).await;
    assert_eq!((&room["state"], &room["openEnded"]), (&json!("open"), &json!(true)));
    assert_eq!(room["showtimeId"], site.run);
    site.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn next_run_starts_only_when_nobody_would_lose_a_place() {
    let site = GuardedSite::new(json!({})).await;
    call(&site, "POST", "/pause", json!({})).await;
    site.visitor().join("/sale").await;
    pass_days(&site, 40).await;
    let paused = room(&site).await;
    assert_eq!((&paused["showtimeId"], &paused["waiting"]), (&json!(site.run), &json!(1)));

    call(&site, "POST", "/resume", json!({})).await;
    pass_days(&site, 3).await;
    let next = room(&site).await;
    assert_ne!(next["showtimeId"], site.run);
    assert_eq!((&next["state"], &next["openEnded"]), (&json!("open"), &json!(true)));
    assert_eq!(next["version"], paused["version"].as_u64().unwrap() + 1);
    site.world.get(&format!("/showtimes/{}/queue", site.run)).send().await.expect_problem(404, "no_such_showtime");
}

#[tokio::test(start_paused = true)]
async fn room_without_an_end_reopens_after_all_gateways_were_down() {
    let site = GuardedSite::new(json!({})).await;
    site.pass(60 * 24 * 60 * 60).await;
    pass_days(&site, 1).await;
    assert!(is_queueing(&site).await);
}

#[tokio::test(start_paused = true)]
async fn chosen_end_holds_even_at_the_default_length() {
    let site = GuardedSite::new(json!({"closesAt": "2026-12-20T09:00:00Z"})).await;
    pass_days(&site, 31).await;
    assert!(!is_queueing(&site).await);
    assert_eq!(call(&site, "POST", "/runs", json!({})).await["openEnded"], true);
}

#[tokio::test(start_paused = true)]
async fn organiser_sets_and_removes_the_end_and_moves_the_opening() {
    let site = GuardedSite::new(json!({"opensAt": "2026-11-21T09:00:00Z"})).await;
    let schedule = async |change| {
        let room = call(&site, "PATCH", "", change).await;
        format!("{} {}", room["openEnded"], room["closesAt"].as_str().unwrap())
    };
    assert_eq!(schedule(json!({"opensAt": "2027-03-01T09:00:00Z"})).await, "true 2027-03-31T09:00:00Z");
    assert_eq!(schedule(json!({"closesAt": "2027-03-02T09:00:00Z"})).await, "false 2027-03-02T09:00:00Z");
    assert_eq!(schedule(json!({"closesAt": null})).await, "true 2027-03-31T09:00:00Z");
}

/// A room as releases before 0.5.0 stored it: without options, and so without a choice of an end.
async fn room_without_options(settings: Value) -> GuardedSite {
    let site = GuardedSite::new(settings).await;
    let cluster = site.world.calls();
    let organisation = site.world.gateway.organizer_token("Theatre Royal").await.unwrap().organisation;
    let delete = PutSetting { organisation, name: "room-options".to_owned(), expected_version: None, value: None };
    cluster.directory(RequestId(u128::MAX - 1), DirectoryCommand::PutSetting(delete)).await.unwrap().outcome().unwrap();
    site
}

#[tokio::test(start_paused = true)]
async fn room_without_a_stored_choice_has_no_end_if_its_live_run_has_the_default_length() {
    for (settings, days_before_upgrade, is_open_ended) in
        [(json!({}), 20, true), (json!({}), 31, false), (json!({"closesAt": "2026-12-15T09:00:00Z"}), 20, false)]
    {
        let site = room_without_options(settings).await;
        site.pass(days_before_upgrade * 24 * 60 * 60).await;
        pass_days(&site, 15).await;
        assert_eq!(room(&site).await["openEnded"], is_open_ended);
        assert_eq!(is_queueing(&site).await, is_open_ended);
    }
}

#[tokio::test(start_paused = true)]
async fn admins_hear_once_of_a_room_that_had_ended_by_default() {
    let site = room_without_options(json!({})).await;
    site.pass(31 * 24 * 60 * 60).await;
    let mut fixture = RelayFixture::without_relay_in(&site.world).await;
    fixture.start_relay("").await;
    fixture.member("ann@theatre.example", "admin").await;
    pass_days(&site, 3).await;
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["no longer protects your site", &site.id]);
}

#[tokio::test(start_paused = true)]
async fn room_that_its_organiser_closed_does_not_reopen() {
    let site = GuardedSite::new(json!({})).await;
    site.world
        .ok(&site.world.organizer().await, &format!("POST /showtimes/{}/queue/close", site.run), Value::Null)
        .await;
    pass_days(&site, 35).await;
    let room = room(&site).await;
    assert_eq!((&room["showtimeId"], &room["openEnded"]), (&json!(site.run), &json!(false)));
}
