//! Tours through the API: one queue and one limit for several dates, sold in rounds.

use super::concurrent_edits::with;
use crate::support::World;
use crate::support::browser::Browser;
use crate::support::notifications::{RelayFixture, link_in};
use crate::support::shop::{HOUR, MINUTE, SECOND, lines, text};
use crate::support::tour::{CODE, IN_AN_HOUR, OPEN_NOW, Tour};
use http::StatusCode;
use serde_json::{Value, json};

const ANN: &str = "ann@example.org";

#[tokio::test(start_paused = true)]
async fn one_turn_buys_several_dates_up_to_the_limit() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    tour.buy(&ann, 0, 1, ANN).await;
    tour.buy(&ann, 1, 2, ANN).await;
    tour.hold(&ann, 2, 2).await.expect_problem(422, "buyer_limit");
    tour.buy(&ann, 2, 1, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn limit_per_address_spans_dates_and_a_refund_frees_it() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let order = tour.buy(&tour.admit().await, 0, 4, ANN).await;
    tour.order(&tour.admit().await, 1, 1, ANN).await.expect_problem(422, "address_limit");
    tour.staff(&format!("POST /orders/{order}/refunds"), json!({"reason": "Ill"})).await;
    tour.buy(&tour.admit().await, 1, 4, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn limit_can_be_changed_and_removed() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let route = format!("PATCH /tours/{}", tour.id);
    let ann = tour.admit().await;
    assert_eq!(tour.staff(&route, json!({"maxSeatsPerBuyer": 1})).await["limitByAddress"], true);
    tour.hold(&ann, 0, 2).await.expect_problem(422, "buyer_limit");
    world.api(&tour.staff, &route, json!({"maxSeatsPerBuyer": 0})).await.expect_problem(422, "out_of_bounds");
    assert_eq!(tour.staff(&route, json!({"maxSeatsPerBuyer": null})).await["maxSeatsPerBuyer"], Value::Null);
    tour.buy(&ann, 0, 4, ANN).await;
    tour.buy(&ann, 1, 4, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn all_dates_lead_to_one_place_and_one_draw() {
    let world = World::new();
    let tour = Tour::with_rounds(&world, json!([{"sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}}])).await;
    let ann = world.guest().await;
    let ticket = tour.join(&ann, &tour.rounds[0]).await;
    let commitment = async |id: &str| tour.staff(&format!("GET /showtimes/{id}/queue/draw"), Value::Null).await;
    for date in &tour.dates {
        assert_eq!(tour.join(&ann, date).await, ticket);
        assert_eq!(commitment(date).await["commitment"], commitment(&tour.rounds[0]).await["commitment"]);
    }
}

#[tokio::test(start_paused = true)]
async fn general_sale_takes_entries_during_the_presale_and_shares_its_limit() {
    let world = World::new();
    let tour = Tour::with_presale(&world).await;
    let bob = world.guest().await;
    let through_date = format!("POST /showtimes/{}/queue/entries", tour.dates[1]);
    assert_eq!(world.result(&bob, &through_date).await, "not_eligible");
    tour.join(&bob, &tour.rounds[1]).await;

    let ann = tour.admit_with_code().await;
    tour.buy(&ann, 0, 3, ANN).await;
    let entry = format!("POST /showtimes/{}/entry", tour.dates[2]);
    assert!(world.api(&bob, &entry, json!({"code": CODE})).await.status.is_client_error(), "a code has one person");
    let second = tour.join(&ann.access, &tour.rounds[1]).await;
    assert_ne!(second, ann.ticket);

    world.advance(HOUR).await;
    let status = tour.status(&tour.dates[0]).await;
    assert_eq!(lines(&status["tour"]["rounds"], &["/state"]), ["closed", "open"]);
    assert_eq!(status["tour"]["currentRoundId"], tour.rounds[1]);
    let again = tour.claim(&ann.access, &tour.dates[1], &second).await;
    tour.hold(&again, 1, 2).await.expect_problem(422, "buyer_limit");
    tour.buy(&again, 1, 1, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn live_turn_finishes_after_the_next_round_has_opened() {
    let world = World::new();
    let tour = Tour::with_presale(&world).await;
    world.advance(HOUR - MINUTE).await;
    let ann = tour.admit_with_code().await;
    world.advance(MINUTE).await;
    assert_eq!(tour.status(&tour.rounds[0]).await["state"], "closed");
    tour.buy(&ann, 2, 2, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn added_and_sold_out_dates_change_the_status_but_not_its_details() {
    let world = World::new();
    let mut tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    let before = tour.status(&tour.rounds[0]).await;
    tour.add_date().await;
    tour.block_all(0).await;
    let after = tour.status(&tour.rounds[0]).await;
    assert_eq!(lines(&after["tour"]["dates"], &["/available"]), ["0", "15", "15", "15"]);
    assert!(!before["detailsVersion"].is_null());
    assert_eq!(after["detailsVersion"], before["detailsVersion"]);
    tour.buy(&ann, 3, 2, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn nobody_is_called_until_some_date_has_a_seat() {
    let world = World::new();
    let mut tour = Tour::open(&world).await;
    for date in 0..3 {
        tour.block_all(date).await;
    }
    let ann = world.guest().await;
    let ticket = tour.join(&ann, &tour.dates[0]).await;
    world.advance(10 * SECOND).await;
    let claim = format!("POST /showtimes/{}/queue/entries/{ticket}/claim", tour.dates[0]);
    assert_eq!(world.result(&ann, &claim).await, "not_called_yet");
    let added = tour.add_date().await;
    tour.claim(&ann, &added, &ticket).await;
}

#[tokio::test(start_paused = true)]
async fn pause_and_message_of_one_date_apply_to_all() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    tour.staff(&format!("POST /showtimes/{}/queue/pause", tour.dates[0]), Value::Null).await;
    tour.staff(&format!("POST /showtimes/{}/queue/message", tour.dates[0]), json!({"text": "Back soon"})).await;
    for id in [&tour.dates[2], &tour.rounds[0]] {
        let status = tour.status(id).await;
        assert_eq!([&status["state"], &status["message"]], ["paused", "Back soon"]);
    }
}

#[tokio::test(start_paused = true)]
async fn cancelled_date_leaves_the_tour_and_frees_its_buyers() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    tour.buy(&ann, 0, 3, ANN).await;
    tour.staff(&format!("POST /showtimes/{}/cancel", tour.dates[0]), json!({"reason": "Storm"})).await;
    world.advance(30 * SECOND).await;
    let status = tour.status(&tour.rounds[0]).await;
    assert_eq!(status["state"], "open");
    assert_eq!(lines(&status["tour"]["dates"], &["/showtimeId"]), tour.dates[1..]);
    tour.buy(&ann, 1, 4, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn postponed_date_keeps_its_place_in_the_tour() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    tour.staff(&format!("POST /showtimes/{}/move", tour.dates[0]), json!({"startsAt": "2027-01-15T19:30:00Z"})).await;
    world.advance(30 * SECOND).await;
    let status = tour.status(&tour.rounds[0]).await;
    assert_eq!(status["tour"]["dates"][2]["startsAt"], "2027-01-15T19:30:00Z");
    tour.buy(&ann, 0, 1, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn tickets_of_a_replaced_date_still_count() {
    let world = World::new();
    let mut tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    tour.buy(&ann, 0, 3, ANN).await;
    let body = with(&tour.date_body, json!({"startsAt": "2026-12-20T19:30:00Z", "replaces": [tour.dates[0]]}));
    tour.dates[0] = text(&tour.staff("POST /showtimes", body).await["showtimeId"]);
    world.advance(30 * SECOND).await;
    assert_eq!(lines(&tour.status(&tour.rounds[0]).await["tour"]["dates"], &["/showtimeId"]), tour.dates);
    tour.hold(&ann, 0, 2).await.expect_problem(422, "buyer_limit");
    tour.buy(&ann, 0, 1, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn published_copy_of_a_date_joins_the_tour() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let copy = format!("POST /showtimes/{}/copy", tour.dates[0]);
    let draft = text(&tour.staff(&copy, json!({"startsAt": "2026-12-28T19:30:00Z"})).await["showtimeId"]);
    let published = tour.staff(&format!("POST /showtimes/{draft}/publish"), Value::Null).await;
    assert_eq!(tour.status(&tour.rounds[0]).await["tour"]["dates"][3]["showtimeId"], published["showtimeId"]);
}

#[tokio::test(start_paused = true)]
async fn waitlist_opens_with_the_last_round() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let tour = Tour::with_presale(world).await;
    let ann = tour.admit_with_code().await;
    tour.block_all(0).await;
    let route = format!("POST /showtimes/{}/waitlist", tour.dates[0]);
    let wish = json!({"quantity": 1, "email": ANN});
    assert_eq!(world.api(&ann.access, &route, wish.clone()).await.code(), "waitlist_not_open");
    world.advance(HOUR).await;
    world.advance(MINUTE).await;
    world.ok(&world.guest().await, &route, wish).await;
}

#[tokio::test(start_paused = true)]
async fn settings_in_the_wrong_place_are_refused() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let refused =
        async |call: String, body| world.api(&tour.staff, &call, body).await.expect_problem(422, "out_of_bounds");
    let own_queue = with(&tour.date_body, json!({"startsAt": "2026-12-28T19:30:00Z", "sale": {"method": "draw"}}));
    refused(format!("POST /tours/{}/showtimes", tour.id), own_queue).await;
    refused(format!("POST /tours/{}/rounds", tour.id), json!({"sale": {"holdSeconds": 60}})).await;
    refused(format!("POST /tours/{}/rounds", tour.id), json!({"sale": {"method": "passthrough"}})).await;
    refused("POST /tours".to_owned(), json!({"eventId": tour.date_body["eventId"], "rounds": []})).await;
}

#[tokio::test(start_paused = true)]
async fn tour_reserves_its_group_without_relocating() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let reserved = tour.staff(&format!("POST /showtimes/{}/group", tour.dates[0]), json!({"own": true})).await;
    assert_eq!(reserved["showtimeId"], tour.dates[0]);
    assert_eq!(tour.staff(&format!("GET /showtimes/{}/group", tour.dates[1]), Value::Null).await["own"], true);
}

#[tokio::test(start_paused = true)]
async fn large_tour_keeps_a_group_until_a_week_after_its_last_round() {
    let world = World::new();
    let mut tour = Tour::open(&world).await;
    let rounds = json!([{"sale": {"opensAt": "2026-11-25T09:00:00Z"}}]);
    let body = json!({"eventId": tour.date_body["eventId"], "rounds": rounds, "expectedBuyers": 50_000});
    tour.id = text(&tour.staff("POST /tours", body).await["tourId"]);
    let group = format!("GET /showtimes/{}/group", tour.add_date().await);
    assert_eq!(tour.staff(&group, Value::Null).await["until"], "2026-12-02T09:00:00Z");
    tour.staff(&format!("POST /tours/{}/rounds", tour.id), json!({"sale": {"opensAt": "2026-11-27T09:00:00Z"}})).await;
    assert_eq!(tour.staff(&group, Value::Null).await["until"], "2026-12-04T09:00:00Z");
}

#[tokio::test(start_paused = true)]
async fn restore_pauses_the_round_and_keeps_the_limit() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    tour.buy(&tour.admit().await, 0, 4, ANN).await;
    world.cluster.restore_all(&world.cluster.back_up_all());
    world.cluster.pause_restored_sales();
    let restored = world.another_gateway();
    let tour = Tour { world: &restored, staff: restored.organizer().await, ..tour };
    assert_eq!(tour.status(&tour.dates[1]).await["state"], "paused");
    tour.staff(&format!("POST /showtimes/{}/queue/resume", tour.rounds[0]), Value::Null).await;
    tour.order(&tour.admit().await, 1, 1, ANN).await.expect_problem(422, "address_limit");
}

#[tokio::test(start_paused = true)]
async fn turn_email_names_the_event_and_leads_to_the_round() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let sale = json!({"method": "fifo", "prequeueAt": OPEN_NOW, "opensAt": "2026-11-20T09:01:00Z"});
    let tour = Tour::with_rounds(world, json!([{"sale": sale}])).await;
    let ann = world.guest().await;
    let ticket = tour.join(&ann, &tour.dates[1]).await;
    let contact = format!("/showtimes/{}/queue/entries/{ticket}/contact", tour.dates[1]);
    world.post(&contact).token(&ann).key("1").json(json!({"email": ANN})).send().await.expect(StatusCode::OK);
    world.advance(MINUTE).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!(email.subject, "It’s your turn: Hamlet");
    assert!(!email.text.contains("December"), "a round has no date: {}", email.text);
    let mut phone = Browser::new(world);
    assert_eq!(phone.open(link_in(&email.text)).await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn phase_of_a_date_cannot_change_who_may_join_the_round() {
    let world = World::new();
    let tour = Tour::with_presale(&world).await;
    let route = format!("POST /showtimes/{}/phases", tour.dates[0]);
    let phase = json!({"name": "Late", "startsAt": IN_AN_HOUR, "maxSeatsPerBuyer": 2});
    let for_anybody = with(&phase, json!({"entry": {"admits": "anybody"}}));
    world.api(&tour.staff, &route, json!({"upcoming": [for_anybody]})).await.expect_problem(422, "out_of_bounds");
    tour.staff(&route, json!({"upcoming": [phase]})).await;
}

#[tokio::test(start_paused = true)]
async fn round_that_staff_open_comes_before_a_later_scheduled_one() {
    let world = World::new();
    let general = json!({"name": "General sale", "sale": {"opensAt": IN_AN_HOUR}});
    let tour = Tour::with_rounds(&world, json!([{"name": "Presale", "sale": {"method": "fifo"}}, general])).await;
    tour.staff(&format!("POST /showtimes/{}/queue/open", tour.dates[0]), Value::Null).await;
    assert_eq!(lines(&tour.status(&tour.dates[0]).await["tour"]["rounds"], &["/state"]), ["open", "prequeue"]);

    let at_the_same_time = with(&general, json!({"name": "Another"}));
    let refused = world.api(&tour.staff, &format!("POST /tours/{}/rounds", tour.id), at_the_same_time).await;
    refused.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn round_name_cannot_reverse_the_text_around_it() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let rounds = json!([{"name": "Fans\u{202e}", "sale": {"method": "fifo", "opensAt": OPEN_NOW}}]);
    let refused =
        world.api(&tour.staff, "POST /tours", json!({"eventId": tour.date_body["eventId"], "rounds": rounds})).await;
    assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], "name");
}
