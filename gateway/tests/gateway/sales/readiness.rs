//! The readiness check, and a run that is ready when the wizard ends.

use super::concurrent_edits::{created, planned, with};
use super::tour_pages::{linked_tour, review};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{DAY, HOUR, ORGANISATION, SECOND, lines, text};
use crate::support::tour::IN_AN_HOUR;
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_picture::posters::draw_logo;

async fn warnings(world: &World, id: &str) -> Vec<String> {
    let report = world.ok(&world.organizer().await, &format!("GET /showtimes/{id}/readiness"), Value::Null).await;
    lines(&report["items"], &["/code", "/actor"])
}

/// Creates a showtime or a draft, with these fields in place of the usual ones.
async fn create(world: &World, fields: Value) -> String {
    let token = world.organizer().await;
    created(world, &token, &with(&planned(world, &token).await, fields)).await
}

#[tokio::test(start_paused = true)]
async fn missing_payment_method_is_shown_before_and_after_publishing() {
    let paying = World::new();
    let world = paying.another_gateway_without_payments().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    assert!(staff.page.contains("there is no payment method"));
    assert!(staff.submit(&publish, &[]).await.expect(200, "console").contains("there is no payment method"));

    let id = publish.split('/').nth(3).unwrap();
    assert_eq!(warnings(&world, id).await, ["no_payment_method operator"]);
    assert_eq!(warnings(&paying, id).await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn presale_is_unready_until_it_has_codes_and_a_general_sale() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    staff.submit(&publish, &[("presale", "1")]).await.expect(200, "console");
    let tour = linked_tour(&world, &staff).await;
    let date = text(&tour["dates"][0]["showtimeId"]);
    assert_eq!(warnings(&world, &date).await, ["no_access_codes organiser", "no_general_sale organiser"]);

    let token = world.organizer().await;
    let codes = format!("POST /showtimes/{}/invitation-codes", text(&tour["rounds"][0]["roundId"]));
    world.ok(&token, &codes, json!({"codes": ["FANCLUB-0001"]})).await;
    let general = json!({"name": "General sale", "sale": {"opensAt": "2026-11-22T10:00:00Z"}});
    world.ok(&token, &format!("POST /tours/{}/rounds", text(&tour["tourId"])), general).await;
    world.advance(2 * SECOND).await;
    assert_eq!(warnings(&world, &date).await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn overdue_draw_is_counted_shown_and_completed_on_the_dashboard() {
    let world = World::new().with_public_url(ORIGIN);
    let beacon = json!({"source": "https://beacon.example/rounds", "round": 71});
    let id = create(&world, json!({"sale": {"method": "draw", "opensAt": IN_AN_HOUR, "beacon": beacon}})).await;
    assert_eq!(warnings(&world, &id).await, [""; 0]);
    world.advance(HOUR + 11 * SECOND).await;
    assert_eq!(warnings(&world, &id).await, ["draw_overdue organiser"]);

    // The watcher never returns, and checks twice within a minute.
    let watching = tokio::time::timeout(std::time::Duration::from_secs(61), world.gateway.watch_readiness());
    watching.await.unwrap_err();
    assert_contains_all(
        &world.gateway.metrics(),
        &["vestibule_gateway_draws_overdue 1", "vestibule_gateway_sales_unready 1"],
    );

    let mut staff = signed_in(&world, ORGANISATION).await;
    let dashboard = format!("/organiser/showtimes/{id}");
    assert!(staff.open(&dashboard).await.contains("waiting for its public randomness"));
    let form = format!("{dashboard}/beacon");
    assert!(staff.submit(&form, &[("value", "not hexadecimal")]).await.contains("This isn’t the value"));
    staff.submit(&form, &[("value", &"ab".repeat(32))]).await.expect(200, "console");
    assert_eq!(warnings(&world, &id).await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn drand_without_a_server_and_a_waitlist_without_email_are_named() {
    let world = World::new();
    let sale = json!({"method": "draw", "opensAt": IN_AN_HOUR, "beacon": {"source": "drand"}, "waitlist": true});
    let id = create(&world, json!({"sale": sale})).await;
    assert_eq!(warnings(&world, &id).await, ["beacon_unreachable operator", "no_email operator"]);
}

#[tokio::test(start_paused = true)]
async fn wizard_publishes_a_ready_run_with_tiers_and_a_presale() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!(["2026-12-20T19:30:00Z", "2026-12-21T19:30:00Z"])).await;
    let prices = publish.replace("publish", "prices");
    staff.open(&prices).await;
    let tiers = |until| {
        let full = [("currency", "EUR"), ("price-0", "50"), ("price-1", "25")];
        let early = [("type-0", "Early bird"), ("type-0-price-1", "15"), ("type-0-quota", "2")];
        [full, early, [("type-1", "Second release"), ("type-1-price-1", "20"), ("type-1-until", until)]].concat()
    };
    assert!(staff.submit(&prices, &tiers("2026-11-01T10:00")).await.contains("This is in the past"));
    staff.submit(&prices, &tiers("2026-12-01T10:00")).await.expect(200, "planner");
    assert!(staff.open(&publish.replace("publish", "review")).await.contains("quota 2"));
    let presale = |code| [("presale", "1"), ("code", code), ("general", "2026-11-22T10:00")];
    assert!(staff.submit(&publish, &presale("ab")).await.contains("at least 4 letters"));
    assert!(staff.submit(&publish, &presale("FRIENDS")).await.expect(200, "console").contains("Early bird: 2 left"));

    let tour = linked_tour(&world, &staff).await;
    let round = text(&tour["rounds"][0]["roundId"]);
    assert_eq!(warnings(&world, &round).await, [""; 0]);
    world.ok(&world.guest().await, &format!("POST /showtimes/{round}/entry"), json!({"code": "FRIENDS"})).await;
    let event = Browser::new(&world).open(&format!("/events/{}", text(&tour["eventId"]))).await.html.clone();
    for fact in ["Early bird from €15", "Then €20.", "General sale begins", "name=\"invitation\""] {
        assert_eq!(event.matches(fact).count(), 1, "{fact} in {event}");
    }
}

#[tokio::test(start_paused = true)]
async fn presale_without_a_queue_gets_its_code_and_general_sale_on_every_date() {
    let world = World::new().with_public_url(ORIGIN);
    let starts = ["2026-12-20T19:30:00Z", "2026-12-21T19:30:00Z"];
    let sale = json!({"method": "passthrough", "opensAt": IN_AN_HOUR});
    let draft = create(&world, json!({"draft": true, "startsAt": starts, "sale": sale})).await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    staff.open(&format!("/organiser/drafts/{draft}/review")).await;
    let presale = [("presale", "1"), ("code", "FRIENDS"), ("general", "2026-11-22T10:00")];
    staff.submit(&format!("/organiser/drafts/{draft}/publish"), &presale).await.expect(200, "console");

    let event = world.ok("", &format!("GET /showtimes/{draft}"), Value::Null).await["eventId"].take();
    let event = world.ok("", &format!("GET /events/{}", text(&event)), Value::Null).await;
    let dates = lines(&event["showtimes"], &["/showtimeId"]);
    assert_eq!(dates.len(), 2);
    for date in &dates {
        assert_eq!(warnings(&world, date).await, [""; 0]);
    }
    world.advance(3 * DAY).await;
    let phases = world.ok("", &format!("GET /showtimes/{}/phases", dates[1]), Value::Null).await;
    assert_eq!(phases["currentName"], "General sale");
}

#[tokio::test(start_paused = true)]
async fn picture_is_checked_before_the_event_is_published() {
    let world = World::new();
    let draft = create(&world, json!({"draft": true, "sale": {"opensAt": IN_AN_HOUR}})).await;
    let token = world.organizer().await;
    let publish = async |picture: &[u8]| {
        let part = |name: &str| format!("--boundary\r\nContent-Disposition: form-data; name={name}\r\n\r\n");
        let head = format!("{}1\r\n{}", part("key"), part("picture; filename=\"poster.jpg\""));
        let call = world.plain("POST", &format!("/organiser/drafts/{draft}/publish")).token(&token);
        let call = call.header("content-type", "multipart/form-data; boundary=boundary");
        call.body([head.as_bytes(), picture, b"\r\n--boundary--\r\n"].concat()).send().await.status
    };
    assert_eq!(publish(b"not a picture").await, StatusCode::UNPROCESSABLE_ENTITY);
    let showtime = format!("GET /showtimes/{draft}");
    assert_eq!(world.api("", &showtime, Value::Null).await.status, StatusCode::NOT_FOUND);

    assert_eq!(publish(&draw_logo()).await, StatusCode::SEE_OTHER);
    let event = world.ok("", &showtime, Value::Null).await["eventId"].take();
    assert!(Browser::new(&world).open(&format!("/events/{}", text(&event))).await.contains("class=\"artwork\""));
}
