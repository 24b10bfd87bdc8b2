//! A high-demand sale gets a dedicated Raft group, either when it is planned or by moving before any buyer arrives.

use crate::concurrent_edits::{created, hold, planned, with};
use crate::support::browser::ORIGIN;
use crate::support::browser::{Browser, signed_in};
use crate::support::{InjectedFault, TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_engine::GroupId;

/// Returns the body with its start on the evening of that day in December.
fn on(body: &Value, day: u32) -> Value {
    with(body, json!({"startsAt": format!("2026-12-{day}T19:30:00Z")}))
}

async fn read(world: &World, token: &str, path: &str) -> Value {
    world.get(path).token(token).send().await.expect(StatusCode::OK)
}

async fn choose(world: &World, token: &str, id: &str, own: bool, key: &str) -> TestResponse {
    world.post(&format!("/showtimes/{id}/group")).token(token).key(key).json(json!({"own": own})).send().await
}

/// A show that shares the first group, while the second is empty.
async fn crowded(world: &World, token: &str, body: &Value) -> String {
    let first = created(world, token, body).await;
    crowded_beside(world, token, body).await;
    first
}

/// Puts a second showtime into the first group. A temporary draft uses up the other group's turn.
async fn crowded_beside(world: &World, token: &str, body: &Value) {
    let draft = created(world, token, &with(&on(body, 25), json!({"draft": true, "sale": {}}))).await;
    created(world, token, &on(body, 26)).await;
    world.call("DELETE", &format!("/showtimes/{draft}")).token(token).send().await.expect(StatusCode::NO_CONTENT);
}

#[tokio::test(start_paused = true)]
async fn hot_sale_gets_dedicated_group() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let group = async |id: &str| read(&world, &token, &format!("/showtimes/{id}/group")).await;
    let small = created(&world, &token, &with(&body, json!({"expectedBuyers": 9_999}))).await;
    assert_eq!(group(&small).await, json!({"showtimeId": small, "group": 1, "own": false, "until": null, "others": 0}));
    let later = json!({"sale": {"opensAt": "2026-12-10T09:00:00Z"}, "expectedBuyers": 10_000});
    let hot = created(&world, &token, &with(&on(&body, 25), later)).await;
    for day in 26..29 {
        assert_eq!(group(&created(&world, &token, &on(&body, day)).await).await["group"], 1);
    }
    let kept = json!({"showtimeId": hot, "group": 2, "own": true, "until": "2026-12-17T09:00:00Z", "others": 0});
    assert_eq!(group(&hot).await, kept);

    let postpone = world.call("PATCH", &format!("/showtimes/{hot}/sale")).token(&token);
    postpone.json(json!({"opensAt": "2026-12-12T09:00:00Z"})).send().await.expect(StatusCode::OK);
    assert_eq!(group(&hot).await["until"], "2026-12-19T09:00:00Z");
    let refused = choose(&world, &token, &small, true, "second").await.expect_problem(409, "cannot_move");
    assert!(refused["detail"].as_str().unwrap().contains("ctl groups"), "{refused}");
    assert_eq!(choose(&world, &token, &hot, false, "back").await.expect(StatusCode::OK)["own"], false);
    assert_eq!(group(&created(&world, &token, &on(&body, 29)).await).await["group"], 2);
}

#[tokio::test(start_paused = true)]
async fn a_hot_draft_is_published_in_the_emptiest_group_and_found_under_its_old_id() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let draft = created(&world, &token, &with(&on(&body, 23), json!({"draft": true}))).await;
    crowded_beside(&world, &token, &body).await;
    let change =
        world.call("PATCH", &format!("/showtimes/{draft}")).token(&token).json(json!({"expectedBuyers": 50_000}));
    assert_eq!(change.send().await.expect(StatusCode::OK)["ownGroup"], true);
    let publish =
        async || world.post(&format!("/showtimes/{draft}/publish")).token(&token).send().await.expect(StatusCode::OK);
    let published = publish().await;
    assert_eq!(published["group"], 2);
    assert_ne!(published["showtimeId"], draft);
    assert_eq!(publish().await["showtimeId"], published["showtimeId"]);
}

#[tokio::test(start_paused = true)]
async fn unused_sale_moves_with_its_settings() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let by_hand =
        json!({"sale": {"opensAt": null, "method": "passthrough", "holdSeconds": 77, "limitByAddress": true}});
    let old = crowded(&world, &token, &with(&body, by_hand)).await;
    let tell = async |method: &str, call: &str, body: Value| {
        let answer = world.call(method, &format!("/showtimes/{old}/{call}")).token(&token).json(body).send().await;
        answer.expect(StatusCode::OK)
    };
    tell("POST", "blocks", json!({"seats": ["Circle-A-1"], "reason": "press"})).await;
    tell("PATCH", "prices", json!({"prices": {"Stalls": eur(9_000)}})).await;
    world.post(&format!("/showtimes/{old}/queue/open")).token(&token).send().await.expect(StatusCode::OK);
    let before = read(&world, &token, &format!("/showtimes/{old}")).await;

    // The new group is unreachable, so the move stops after closing the old sale. A retry resumes from there.
    world.cluster.unreachable_groups.lock().insert(GroupId(2));
    assert!(choose(&world, &token, &old, true, "move").await.status.is_server_error());
    world.cluster.unreachable_groups.lock().clear();
    // The gateway fails fast until it has reached the group again.
    choose(&world, &token, &old, true, "move").await;
    world.advance(Duration::from_secs(5)).await;
    let moved = choose(&world, &token, &old, true, "move").await.expect(StatusCode::OK);
    assert_eq!([&moved["group"], &moved["own"], &moved["others"]], [&json!(2), &json!(true), &json!(0)]);
    assert_eq!(choose(&world, &token, &old, true, "move").await.expect(StatusCode::OK), moved);
    let new = moved["showtimeId"].as_str().unwrap();
    assert_eq!(choose(&world, &token, &old, true, "again").await.expect_problem(409, "replaced")["showtimeId"], new);

    let after = read(&world, &token, &format!("/showtimes/{new}")).await;
    for member in
        ["/eventId", "/startsAt", "/prices", "/state", "/sale/holdSeconds", "/sale/limitByAddress", "/sale/closesAt"]
    {
        assert_eq!(after.pointer(member).unwrap(), before.pointer(member).unwrap(), "{member}");
    }
    assert_eq!(world.actual_seats(new)["states"]["Circle-A-1"], "blocked");
    let mut buyer = Browser::new(&world);
    assert!(buyer.open(&format!("/showtimes/{old}")).await.contains(new), "the old page leads to the new one");
    hold(&world, new, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn live_sale_is_not_moved() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let live = crowded(&world, &token, &planned(&world, &token).await).await;
    let mut ann = signed_in(&world, "Theatre Royal").await;
    let terms = format!("/organiser/showtimes/{live}/sale");
    assert!(ann.open(&terms).await.contains("Its page gets a new address"));
    hold(&world, &live, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);
    assert!(ann.submit(&format!("{terms}/rush"), &[("rush", "yes")]).await.contains("buyers have come already"));
    choose(&world, &token, &live, true, "move").await.expect_problem(409, "cannot_move");
    hold(&world, &live, json!({"seats": ["Stalls-A-2"]})).await.1.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn organiser_requests_dedicated_group_in_form() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let old = crowded(&world, &token, &planned(&world, &token).await).await;
    let mut ann = signed_in(&world, "Theatre Royal").await;
    let terms = format!("/organiser/showtimes/{old}/sale");
    ann.open(&terms).await;
    let page = ann.submit(&format!("{terms}/rush"), &[("rush", "yes")]).await;
    assert!(
        page.contains("This sale is prepared for a rush.")
            && page.contains("We no longer expect a rush")
            && !page.contains(&old)
    );
}

#[tokio::test(start_paused = true)]
async fn refused_move_leaves_sale_unchanged() {
    for (sale, state) in [
        (json!({"opensAt": "2026-11-20T09:00:00Z"}), "open"),
        (json!({"opensAt": "2026-12-10T09:00:00Z"}), "scheduled"),
        (json!({"opensAt": null}), "scheduled"),
    ] {
        let world = World::new().with_public_url(ORIGIN);
        let token = world.organizer().await;
        let id = crowded(&world, &token, &with(&planned(&world, &token).await, json!({"sale": sale}))).await;
        let before = read(&world, &token, &format!("/showtimes/{id}")).await;
        // The first command closes the sale, and the second would make the new one.
        *world.cluster.injected_fault.lock() = Some((1, InjectedFault::ShortOfMemory));
        choose(&world, &token, &id, true, "move").await.expect_problem(503, "short_of_memory");
        let after = read(&world, &token, &format!("/showtimes/{id}")).await;
        assert_eq!((&after, &after["state"]), (&before, &json!(state)));
        choose(&world, &token, &id, true, "move").await.expect_problem(409, "cannot_move");
        assert_eq!(choose(&world, &token, &id, true, "another").await.expect(StatusCode::OK)["group"], 2);
    }
}

#[tokio::test(start_paused = true)]
async fn cancellation_releases_dedicated_group() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let hot = created(&world, &token, &with(&planned(&world, &token).await, json!({"ownGroup": true}))).await;
    assert_eq!(read(&world, &token, &format!("/showtimes/{hot}/group")).await["own"], true);
    let cancel =
        world.post(&format!("/showtimes/{hot}/cancel")).token(&token).key("off").json(json!({"reason": "rain"}));
    assert!(cancel.send().await.status.is_success());
    assert_eq!(read(&world, &token, &format!("/showtimes/{hot}/group")).await["own"], false);
    choose(&world, &token, &hot, true, "again").await.expect_problem(409, "cannot_move");
}
