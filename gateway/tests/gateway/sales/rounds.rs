//! A round's times, removal and cap, and the limits that a tour's dates share, through the API and the pages.

use super::tour_pages::{linked_tour, review};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{HOUR, ORGANISATION, SECOND, SITE, lines, text};
use crate::support::tour::{IN_AN_HOUR, OPEN_NOW, Tour};
use http::StatusCode;
use serde_json::{Value, json};

const ANN: &str = "ann@example.org";

/// The organiser's page *Rounds and limit*, and its path.
async fn rounds_page<'a>(tour: &Tour<'a>) -> (Browser<'a>, String) {
    let mut staff = signed_in(tour.world, ORGANISATION).await;
    let path = format!("/organiser/tours/{}", tour.id);
    staff.open(&path).await;
    (staff, path)
}

fn new_round(opens: &str) -> [(&str, &str); 4] {
    [("name-new", "General sale"), ("method-new", "draw"), ("opens-new", opens), ("admits-new", "anybody")]
}

#[tokio::test(start_paused = true)]
async fn api_names_the_round_that_opens_at_the_same_time() {
    let world = World::new();
    let tour = Tour::with_presale(&world).await;
    let add = format!("POST /tours/{}/rounds", tour.id);
    let again = json!({"name": "General sale", "sale": {"opensAt": IN_AN_HOUR}});
    let refused = world.api(&tour.staff, &add, again.clone()).await.expect_problem(422, "out_of_bounds");
    assert_contains_all(&text(&refused["detail"]), &["General sale", &tour.rounds[1]]);

    let later = tour.staff(&add, json!({"sale": {"opensAt": "2026-11-25T10:00:00Z"}})).await;
    let change = format!("PATCH /showtimes/{}/sale", text(&later["roundId"]));
    for opens_at in [IN_AN_HOUR, "2028-01-01T10:00:00Z"] {
        let refused = world.api(&tour.staff, &change, json!({"opensAt": opens_at})).await;
        assert_eq!(refused.expect_problem(422, "out_of_bounds")["field"], "opensAt");
    }
    let both = json!({"eventId": tour.date_body["eventId"], "rounds": [again, again]});
    world.api(&tour.staff, "POST /tours", both).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn page_refuses_the_same_round_twice_and_one_after_every_date() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let (mut staff, path) = rounds_page(&tour).await;
    let add = format!("{path}/rounds");
    assert_eq!(staff.submit(&add, &new_round("2026-11-25T10:00")).await.status, 200);
    let twice = staff.submit(&add, &new_round("2026-11-25T10:00")).await;
    assert_eq!(twice.status, 422);
    let notice = twice.html.split("notice bad").nth(1).unwrap().split("</div>").next().unwrap();
    assert_contains_all(notice, &["General sale", "opens at the same time"]);
    assert!(staff.submit(&add, &new_round("2028-01-01T10:00")).await.contains("after the last date has started"));
    assert_eq!(linked_tour(&world, &staff).await["rounds"].as_array().unwrap().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn first_round_can_be_removed_and_the_tour_sells_on() {
    let world = World::new();
    let tour = Tour::with_presale(&world).await;
    let ann = world.guest().await;
    let ticket = tour.join(&ann, &tour.rounds[1]).await;
    let path = |index: usize| format!("/tours/{}/rounds/{}", tour.id, tour.rounds[index]);
    world.api(&tour.staff, &format!("DELETE {}", path(1)), Value::Null).await.expect_problem(409, "in_use");
    assert_eq!(world.api(&tour.staff, &format!("DELETE {}", path(0)), Value::Null).await.status, 204);
    assert_eq!(world.api(&tour.staff, &format!("GET {}", path(0)), Value::Null).await.status, 404);

    let changed = tour.staff(&format!("PATCH /tours/{}", tour.id), json!({"maxSeatsPerBuyer": 5})).await;
    assert_eq!(lines(&changed["rounds"], &["/name"]), ["General sale"]);
    world.advance(HOUR).await;
    let ann = tour.claim(&ann, &tour.dates[0], &ticket).await;
    tour.buy(&ann, 0, 5, ANN).await;
}

#[tokio::test(start_paused = true)]
async fn page_removes_a_round_until_somebody_joins_it() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_presale(&world).await;
    let (mut staff, path) = rounds_page(&tour).await;
    let remove = |index: usize| format!("{path}/rounds/{}/remove", tour.rounds[index]);
    tour.join(&world.guest().await, &tour.rounds[1]).await;
    assert!(staff.submit(&remove(1), &[]).await.contains("Somebody has joined this round"));
    assert!(staff.submit(&remove(0), &[]).await.contains("removed the round"));
    assert!(!staff.page.contains("Remove the round") && staff.page.contains(r#"name="tour-limit""#));

    staff.open(&format!("/organiser/showtimes/{}", tour.rounds[0])).await;
    assert_eq!(staff.path, path);
}

#[tokio::test(start_paused = true)]
async fn api_creates_changes_and_removes_a_cap() {
    let world = World::new();
    let capped = json!({"sale": {"method": "fifo", "opensAt": OPEN_NOW}, "cap": {"tickets": 2}});
    let tour = Tour::with_rounds(&world, json!([capped])).await;
    let ann = tour.admit().await;
    assert!(tour.hold(&ann, 0, 3).await.status.is_client_error());
    tour.buy(&ann, 0, 2, ANN).await;

    let change = format!("PATCH /tours/{}/rounds/{}", tour.id, tour.rounds[0]);
    let renamed = tour.staff(&change, json!({"name": "Presale"})).await;
    assert_eq!([&renamed["cap"], &renamed["taken"]], [&json!({"tickets": 2}), &json!(2)]);
    world.api(&tour.staff, &change, json!({"cap": {"percent": 101}})).await.expect_problem(422, "out_of_bounds");
    assert_eq!(tour.staff(&change, json!({"cap": null})).await["cap"], Value::Null);
    tour.buy(&ann, 1, 2, ANN).await;

    let later = json!({"sale": {"opensAt": IN_AN_HOUR}, "cap": {"percent": 50}});
    assert_eq!(tour.staff(&format!("POST /tours/{}/rounds", tour.id), later).await["cap"], json!({"percent": 50}));
}

#[tokio::test(start_paused = true)]
async fn review_step_gives_the_presale_a_cap() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    let fields = |cap| [("presale", "1"), ("general", "2026-11-22T10:00"), ("cap", cap), ("unit", "percent")];
    assert!(staff.submit(&publish, &fields("2000")).await.contains("Enter a percentage from 1 to 100"));
    assert!(staff.submit(&publish, &fields("20 %")).await.expect(200, "console").contains("% of each date"));
    let rounds = linked_tour(&world, &staff).await["rounds"].take();
    assert_eq!([&rounds[0]["cap"], &rounds[1]["cap"]], [&json!({"percent": 20}), &Value::Null]);
}

#[tokio::test(start_paused = true)]
async fn page_changes_a_cap_and_the_dashboard_says_when_it_is_reached() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let (mut staff, path) = rounds_page(&tour).await;
    let id = &tour.rounds[0];
    let save = format!("{path}/rounds/{id}");
    let number = format!("cap-{id}");
    let unit = format!("unit-{id}");
    staff.submit(&save, &[(&number, "3"), (&unit, "percent")]).await;
    staff.submit(&save, &[(&number, "3"), (&unit, "tickets")]).await;
    assert_eq!(tour.status(id).await["tour"]["rounds"][0]["cap"], json!({"tickets": 3}));

    tour.buy(&tour.admit().await, 0, 3, ANN).await;
    let dashboard = staff.open(&format!("/organiser/showtimes/{id}")).await;
    assert_contains_all(&dashboard.html, &["has sold all that it may", r#"<td class="n">3</td><td class="n">3</td>"#]);

    staff.open(&path).await;
    staff.submit(&save, &[(&number, "")]).await;
    assert_eq!(tour.status(id).await["tour"]["rounds"][0]["cap"], Value::Null);
}

#[tokio::test(start_paused = true)]
async fn dates_follow_a_raised_limit_and_the_page_names_one_with_its_own() {
    let world = World::new().with_public_url(ORIGIN);
    let mut tour = Tour::open(&world).await;
    tour.staff(&format!("PATCH /showtimes/{}/sale", tour.dates[2]), json!({"maxSeatsPerBuyer": 2})).await;
    tour.staff(&format!("PATCH /tours/{}", tour.id), json!({"maxSeatsPerBuyer": 8})).await;
    tour.add_date().await;
    let mut limits = Vec::new();
    for date in &tour.dates {
        limits.push(tour.staff(&format!("GET /showtimes/{date}/sale"), Value::Null).await["maxSeatsPerBuyer"].take());
    }
    assert_eq!(limits, [8, 8, 2, 8]);

    let (staff, _) = rounds_page(&tour).await;
    assert_contains_all(&staff.page.html, &["a lower limit of their own", &tour.dates[2]]);
    assert!(!staff.page.contains(&tour.dates[1]));
}

#[tokio::test(start_paused = true)]
async fn promo_code_is_used_up_for_the_whole_tour() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let codes = |date: usize| format!("/showtimes/{}/promo-codes", tour.dates[date]);
    for date in 0..2 {
        tour.staff(&format!("POST {}", codes(date)), json!({"code": "RADIO", "percentOff": 10, "maxUses": 1})).await;
    }
    let ann = tour.admit().await;
    let order = async |date| {
        let hold = tour.hold(&ann, date, 1).await.expect(StatusCode::CREATED);
        let total = json!({"amount": hold["total"]["amount"].as_u64().unwrap() * 9 / 10, "currency": "EUR"});
        let body = json!({"holdId": hold["holdId"], "email": ANN, "promoCode": "RADIO", "expectedTotal": total});
        world.api(&ann.access, "POST /orders", body).await
    };
    order(0).await.expect(StatusCode::CREATED);
    world.advance(SECOND).await;
    assert_eq!(order(1).await.json()["code"], "promo_code_used_up");
    assert_eq!(tour.staff(&format!("GET {}", codes(1)), Value::Null).await["items"][0]["uses"], 1);
}

#[tokio::test(start_paused = true)]
async fn dashboard_warns_when_a_hold_takes_the_seats_of_a_winner() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(SITE);
    let ballot = json!({"ballot": {}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
    let tour = Tour::with_rounds(world, json!([ballot])).await;
    let round = &tour.rounds[0];
    let ann = fixture.person(ANN).await;
    world.ok(&ann.token, &format!("POST /showtimes/{round}/entry"), json!({})).await;
    tour.join(&ann.token, round).await;
    world.advance(HOUR + 2 * SECOND).await;
    let mut staff = signed_in(world, ORGANISATION).await;
    let dashboard = format!("/organiser/showtimes/{round}");
    assert!(!staff.open(&dashboard).await.expect(200, "console").contains("may be short of"));

    for date in 0..3 {
        tour.block_all(date).await;
    }
    assert!(staff.open(&dashboard).await.contains("Ballot winners may be short of 4 seats"));
}
