//! The pages in a browser without scripts: from the list of events to the tickets, by links and forms alone.

use crate::support;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, Page};
use futures::future::BoxFuture;
use http::StatusCode;
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use vestibule_engine::{PaymentId, PaymentOutcome};
use vestibule_gateway::{Charge, ChargeError, Gateway, PaymentProvider};

/// An open queue that admits one buyer at a time.
pub(crate) fn slow_queue() -> Value {
    json!({"opensAt": "2026-11-20T09:00:00Z", "admission": {"maxActive": 1, "ratePerMinute": 60}})
}

/// A sale without a queue.
pub(crate) fn no_queue() -> Value {
    json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})
}

/// A browser whose visitor was called and admitted.
pub(crate) async fn admitted_browser<'a>(world: &'a World, showtime: &str) -> Browser<'a> {
    let path = format!("/showtimes/{showtime}");
    let mut browser = Browser::new(world);
    browser.open(&path).await.expect(200, "outside");
    browser.submit(&format!("{path}/join"), &[]).await.expect(200, "called");
    browser.submit(&format!("{path}/claim"), &[]).await.expect(200, "seats");
    browser
}

/// An admitted browser on the checkout page, with two held seats.
pub(crate) async fn at_checkout<'a>(world: &'a World, showtime: &str) -> (Browser<'a>, String) {
    let mut browser = admitted_browser(world, showtime).await;
    let path = format!("/showtimes/{showtime}");
    browser.submit(&format!("{path}/hold"), &[("quantity", "2")]).await.expect(200, "seats");
    browser.open(&format!("{path}?pay=1")).await.expect(200, "checkout");
    let hold = browser.page.hold();
    (browser, hold)
}

#[tokio::test(start_paused = true)]
async fn purchase_works_with_forms_alone() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    assert!(ann.open("/").await.expect(200, "home").contains("Hamlet"));
    let event = ann.page.link("/events/event_");
    assert!(ann.open(&event).await.expect(200, "event").contains(&path));
    ann.open(&path).await.expect(200, "outside");
    // A GET does not create a guest.
    assert!(ann.cookies.is_empty());
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "called");

    let mut bob = Browser::new(&world);
    bob.open(&path).await.expect(200, "outside");
    bob.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");

    ann.submit(&format!("{path}/claim"), &[]).await.expect(200, "seats");
    ann.submit(&format!("{path}/hold"), &[("quantity", "2"), ("section", "Stalls")]).await.expect(200, "seats");
    assert!(
        ann.page.contains("data-seat=\"Stalls-A-2\"") && ann.page.contains("data-seat=\"Stalls-A-3\""),
        "{}",
        ann.page.html
    );
    ann.open(&format!("{path}?pay=1")).await.expect(200, "checkout");
    let order = format!("/holds/{}/order", ann.page.hold());
    ann.submit(&order, &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")])
        .await
        .expect(200, "paid");
    assert!(ann.path.starts_with("/orders/order_"), "{}", ann.path);
    let order = ann.path.clone();
    assert!(ann.open("/tickets").await.expect(200, "other").link("/orders/") == order);

    // Her turn is over, and his has come.
    world.advance(Duration::from_secs(2)).await;
    bob.open(&path).await.expect(200, "called");
    assert!(!bob.open("/tickets").await.expect(200, "other").contains("/orders/"));
    assert_eq!(bob.open(&order).await.status, 404);
}

#[tokio::test(start_paused = true)]
async fn other_buyers_holds_are_inaccessible() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(no_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await;
    ann.submit(&format!("{path}/hold"), &[("quantity", "2")]).await.expect(200, "seats");
    let hold = ann.page.hold();
    let mut bob = Browser::new(&world);
    bob.open(&path).await;
    bob.submit(&format!("{path}/hold"), &[("quantity", "1")]).await.expect(200, "seats");
    let before = world.actual_seats(&showtime);
    for what in ["extend", "release", "order"] {
        let body = "key=k&name=Ann&email=bob%40example.org&card=tok_ok".to_owned();
        let answer = bob.send("POST", &format!("/holds/{hold}/{what}"), body).await;
        assert_eq!(answer.status, 404, "{what}: {}", answer.html);
        assert!(!answer.contains("ann@"));
    }
    assert_eq!(world.actual_seats(&showtime), before);
    // A visitor without a session has no access either.
    let mut eve = Browser::new(&world);
    assert_eq!(eve.send("POST", &format!("/holds/{hold}/release"), "key=k".to_owned()).await.status, 404);
}

#[tokio::test(start_paused = true)]
async fn a_double_click_is_one_request() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let queue = async || world.get(&format!("{path}/queue")).send().await.expect(StatusCode::OK);

    // This is true even for the first form, whose response makes the guest.
    let mut ann = Browser::new(&world);
    ann.open(&path).await;
    let body = ann.fill(&format!("{path}/join"), &[]);
    let first = ann.send_once("POST", &format!("{path}/join"), body.clone()).await;
    let cookies = std::mem::take(&mut ann.cookies);
    let second = ann.send_once("POST", &format!("{path}/join"), body).await;
    assert_eq!((first.status, second.status), (303, 303));
    assert_eq!(cookies["__Host-session"], ann.cookies["__Host-session"]);
    world.advance(Duration::from_secs(1)).await;
    assert_eq!(queue().await["joined"], 1);

    ann.open(&path).await.expect(200, "called");
    ann.submit(&format!("{path}/claim"), &[]).await.expect(200, "seats");
    let hold = ann.fill(&format!("{path}/hold"), &[("quantity", "2")]);
    for _ in 0..2 {
        assert_eq!(ann.send_once("POST", &format!("{path}/hold"), hold.clone()).await.status, 303);
    }
    world.advance(Duration::from_secs(1)).await;
    let held = |seats: Value| seats["counts"]["held"].as_u64();
    assert_eq!(held(world.actual_seats(&showtime)), Some(2));
    // Another choice on a page from the browser's history is another request.
    assert_eq!(ann.send_once("POST", &format!("{path}/hold"), format!("{hold}&section=Stalls")).await.status, 303);
    assert_eq!(held(world.actual_seats(&showtime)), Some(4));

    ann.open(&format!("{path}?pay=1")).await.expect(200, "checkout");
    let order = format!("/holds/{}/order", ann.page.hold());
    let pay = ann.fill(&order, &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")]);
    let first = ann.send_once("POST", &order, pay.clone()).await;
    let second = ann.send_once("POST", &order, pay).await;
    assert_eq!((first.status, second.status), (303, 303));
    assert_eq!(first.headers["location"], second.headers["location"]);
    let order = first.headers["location"].to_str().unwrap().to_owned();
    let cookies: Vec<String> = ann.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let order = world.get(&order).header("cookie", &cookies.join("; ")).send().await.expect(StatusCode::OK);
    assert_eq!(order["payments"].as_array().unwrap().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_second_tab_shows_what_the_first_one_bought() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    let order = format!("/holds/{hold}/order");
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];
    // Each rendered page has its own key.
    let second = ann.fill(&order, &typed).replace("key=", "key=1");
    ann.submit(&order, &typed).await.expect(200, "paid");
    let bought = ann.path.clone();
    ann.send("POST", &order, second).await.expect(200, "paid");
    assert_eq!(ann.path, bought);
}

#[tokio::test(start_paused = true)]
async fn field_errors_appear_beside_entered_values() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(no_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await;
    for (typed, status) in [
        (&[("quantity", "0")][..], 422),
        (&[("quantity", "many")], 422),
        (&[("quantity", "7")], 422),
        (&[("quantity", "1"), ("section", "Attic")], 422),
        (&[("seats", "Attic-A-1")], 422),
        (&[("area", "Attic"), ("quantity", "1")], 422),
    ] {
        let answer = ann.submit(&format!("{path}/hold"), typed).await;
        assert_eq!((answer.status, answer.kind()), (status, "seats"), "{typed:?}: {}", answer.html);
    }
    ann.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-1"), ("seats", "Stalls-A-2")]).await.expect(200, "seats");
    let mut bob = Browser::new(&world);
    bob.open(&path).await;
    let answer = bob.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-2"), ("seats", "Stalls-A-3")]).await;
    assert!(answer.expect(409, "seats").contains("Stalls-A-2"));

    ann.open(&format!("{path}?pay=1")).await.expect(200, "checkout");
    let order = format!("/holds/{}/order", ann.page.hold());
    for (email, card) in [("", "tok_ok"), ("ann at example", "tok_ok"), ("a\"><b>@x", ""), ("ann@example.org", "")] {
        let answer = ann.submit(&order, &[("name", "Ann Byrne"), ("email", email), ("card", card)]).await;
        answer.expect(422, "checkout");
        assert!(!answer.contains("<b>@x"), "{}", answer.html);
        assert!(email.contains('"') || answer.contains(email), "{}", answer.html);
    }
    // All empty fields are reported at once.
    ann.submit(&order, &[("card", "tok_ok")]).await.expect(422, "checkout");
    assert!(ann.page.contains("Enter your name") && ann.page.contains("Enter your email"), "{}", ann.page.html);
    let long = "ü".repeat(201);
    ann.submit(&order, &[("name", &long), ("email", "a@example.org"), ("card", "tok_ok")])
        .await
        .expect(422, "checkout");
    assert!(ann.page.contains("The name is too long"), "{}", ann.page.html);
    // The order is placed, but the card does not exist.
    ann.submit(&order, &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_false")])
        .await
        .expect(422, "to_pay");
    let pay = ann.page.link("/orders/order_");
    ann.submit(&pay, &[("card", "tok_ok")]).await.expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn a_declined_card_costs_neither_money_nor_seats() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_declined")];
    ann.submit(&format!("/holds/{hold}/order"), &typed).await.expect(200, "to_pay");
    assert!(ann.page.contains("role=\"alert\""), "{}", ann.page.html);
    assert_eq!(world.actual_seats(&showtime)["counts"]["held"], 2);
    // Whichever page she opens, she gets to the unpaid order.
    ann.open(&format!("/showtimes/{showtime}")).await.expect(200, "to_pay");
    let order = ann.path.clone();
    ann.submit(&format!("{order}/pay"), &[("card", "tok_ok")]).await.expect(200, "paid");
    assert_eq!(world.actual_seats(&showtime)["counts"]["sold"], 2);
    // A paid order cannot be paid again.
    let answer = ann.send("POST", &format!("{order}/pay"), "key=other&card=tok_ok".to_owned()).await;
    answer.expect(409, "paid");
}

#[tokio::test(start_paused = true)]
async fn link_opens_queue_position_on_another_device() {
    let world = World::new().with_public_url(ORIGIN);
    let here = world.showtime(slow_queue()).await;
    let there = world.showtime(no_queue()).await;
    let path = format!("/showtimes/{here}");
    admitted_browser(&world, &here).await;
    let mut phone = Browser::new(&world);
    phone.open(&path).await;
    phone.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
    phone.open(&format!("/showtimes/{there}")).await;
    phone.submit(&format!("/showtimes/{there}/hold"), &[("quantity", "1")]).await.expect(200, "seats");
    phone.open(&path).await.expect(200, "waiting");
    let link = phone.page.link(&format!("{ORIGIN}/place/"));
    let link = link.strip_prefix(ORIGIN).unwrap();

    // Opening the link changes nothing; the button does.
    let mut desktop = Browser::new(&world);
    desktop.open(link).await.expect(200, "place");
    assert!(desktop.cookies.is_empty());
    desktop.open(&path).await.expect(200, "outside");
    desktop.open(link).await;
    desktop.submit(link, &[]).await.expect(200, "waiting");
    let picture = world.plain("GET", &format!("{link}/code.svg")).send().await;
    assert_eq!((picture.status.as_u16(), picture.header("content-type")), (200, "image/svg+xml"));

    // The link grants access to this queue position only.
    assert!(!desktop.open("/tickets").await.expect(200, "other").contains(&there));
    desktop.open(&format!("/showtimes/{there}")).await.expect(200, "seats");
    assert!(!desktop.page.contains("/holds/"), "{}", desktop.page.html);

    // The JSON API also issues links, but only to authorised callers.
    let line = world.showtime(slow_queue()).await;
    let (access, ticket, admission) = world.admitted(&line).await;
    let call = format!("/showtimes/{line}/queue/entries/{ticket}/link");
    let link = world.post(&call).token(&access).send().await.expect(StatusCode::OK);
    assert!(link["url"].as_str().unwrap().starts_with(&format!("{ORIGIN}/place/")));
    assert_eq!(link["expiresAt"], "2026-12-25T18:30:00Z");
    world.post(&call).token(&admission).send().await.expect_problem(403, "wrong_token");
    world.post(&call).token(&world.guest().await).send().await.expect_problem(404, "no_such_ticket");
}

#[tokio::test(start_paused = true)]
async fn guest_cookie_is_renewed_while_waiting() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world
        .showtime(json!({"prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2027-12-01T09:00:00Z", "closesAt": null}))
        .await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await.expect(200, "outside");
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "before");
    let cookie = ann.cookies["__Host-session"].clone();
    let day = Duration::from_secs(24 * 60 * 60);
    world.advance(day * 199).await;
    ann.open(&path).await.expect(200, "before");
    assert_eq!(ann.cookies["__Host-session"], cookie);
    // After half of its lifetime there is a new cookie for the same guest.
    world.advance(day * 2).await;
    ann.open(&path).await.expect(200, "before");
    assert_ne!(ann.cookies["__Host-session"], cookie);
    world.advance(day * 200).await;
    assert_eq!(world.get(&format!("{path}/queue")).send().await.json()["joined"], 1);
    assert!(ann.open(&path).await.kind() != "outside", "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn queue_page_is_served_from_cache() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    admitted_browser(&world, &showtime).await;
    let path = format!("/showtimes/{showtime}");
    let mut browsers = Vec::new();
    for _ in 0..10 {
        let mut browser = Browser::new(&world);
        browser.open(&path).await;
        browser.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
        browsers.push(browser);
    }
    // The public status is refreshed from time to time, however many pages are opened.
    let before = world.cluster.queries.load(Ordering::SeqCst);
    for _ in 0..10 {
        for browser in &mut browsers {
            browser.open(&path).await.expect(200, "waiting");
        }
    }
    let asked = world.cluster.queries.load(Ordering::SeqCst) - before;
    assert!(asked <= 1, "100 looks asked {asked} times");
}

#[tokio::test(start_paused = true)]
async fn read_your_writes_across_gateways() {
    let world = World::new().with_public_url(ORIGIN);
    let other = world.another_gateway().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    admitted_browser(&world, &showtime).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await.expect(200, "outside");
    let mut there = ann.at(&other);
    there.open(&path).await.expect(200, "outside");
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
    // Requests wait for replicas that lag.
    world.cluster.behind.store(true, Ordering::SeqCst);
    ann.at(&other).open(&path).await.expect(200, "waiting");
}

/// A provider that charges the card but responds only after a set number of requests.
struct Slow {
    silent: AtomicU32,
    charged: Mutex<BTreeSet<PaymentId>>,
}

impl PaymentProvider for Slow {
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        self.charged.lock().insert(charge.payment);
        let is_silent = self.silent.try_update(Ordering::SeqCst, Ordering::SeqCst, |left| left.checked_sub(1)).is_ok();
        Box::pin(async move { if is_silent { Err(ChargeError::NoAnswer) } else { Ok(PaymentOutcome::Succeeded) } })
    }
}

#[tokio::test(start_paused = true)]
async fn provider_timeout_causes_no_double_charge() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let bank = Arc::new(Slow { silent: AtomicU32::new(u32::MAX), charged: Mutex::default() });
    let cluster = world.cluster.clone();
    let clock = world.clock.clone();
    let ids = world.ids.clone();
    let gateway = Gateway::with_payments(support::config(), cluster, clock, ids, bank.clone());
    let world = World { router: gateway.router(), gateway, ..world }.with_public_url(ORIGIN);
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_bank")];
    let page = ann.submit(&format!("/holds/{hold}/order"), &typed).await;
    page.expect(503, "other");
    let order = page.link("/orders/order_");
    // No page lets her pay again.
    for path in [order.clone(), format!("/showtimes/{showtime}")] {
        let page = ann.open(&path).await.expect(200, "other");
        assert!(!page.contains("/pay\""), "{}", page.html);
    }
    ann.send("POST", &format!("{order}/pay"), "key=other&card=tok_bank".to_owned()).await.expect(200, "other");
    assert_eq!(bank.charged.lock().len(), 1);
    // Nor can another tab that was opened before.
    let mut other = Browser::new(&world);
    other.cookies = ann.cookies.clone();
    other.cookies.retain(|name, _| !name.contains("unsure"));
    let page = other.send("POST", &format!("{order}/pay"), "key=more&card=tok_bank".to_owned()).await;
    assert!(page.expect(409, "to_pay").contains("is already in progress"), "{}", page.html);
    assert_eq!(bank.charged.lock().len(), 1);

    // When the provider answers again, the order completes by itself.
    bank.silent.store(0, Ordering::SeqCst);
    for _ in 0..2 {
        world.advance(Duration::from_secs(60)).await;
    }
    ann.open(&order).await.expect(200, "paid");
    assert_eq!(world.actual_seats(&showtime)["counts"]["sold"], 2);
    assert_eq!(bank.charged.lock().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn free_checkout_needs_no_card() {
    let world = World::new().with_public_url(ORIGIN);
    let prices = json!({"Stalls": support::eur(0), "Circle": support::eur(0)});
    let showtime = world.priced_showtime(support::venue(), slow_queue(), prices).await;
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    assert!(ann.page.contains("Get free tickets") && !ann.page.contains("type=\"radio\""), "{}", ann.page.html);
    ann.submit(&format!("/holds/{hold}/order"), &[("name", "Ann Byrne"), ("email", "ann@example.org")])
        .await
        .expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn checkout_reports_ended_hold() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let (mut ann, _) = at_checkout(&world, &showtime).await;
    world.advance(Duration::from_secs(301)).await;
    let pay = format!("/showtimes/{showtime}?pay=1");
    assert!(ann.open(&pay).await.expect(200, "seats").contains("role=\"alert\""));
    // A visitor who has paid does not get this message.
    ann.submit(&format!("/showtimes/{showtime}/hold"), &[("quantity", "1")]).await.expect(200, "seats");
    ann.open(&pay).await.expect(200, "checkout");
    let order = format!("/holds/{}/order", ann.page.hold());
    ann.submit(&order, &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")])
        .await
        .expect(200, "paid");
    assert!(!ann.open(&pay).await.contains("role=\"alert\""));
}

#[tokio::test(start_paused = true)]
async fn auto_refresh_can_be_disabled() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    admitted_browser(&world, &showtime).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await;
    assert!(ann.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting").contains("http-equiv=\"refresh\""));
    assert!(!ann.open(&format!("{path}?still=1")).await.expect(200, "waiting").contains("http-equiv=\"refresh\""));
}

#[tokio::test(start_paused = true)]
async fn changing_hold_keeps_other_seats() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = admitted_browser(&world, &showtime).await;
    ann.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-1"), ("seats", "Stalls-A-2")]).await.expect(200, "seats");
    let change = format!("/holds/{}/change", ann.page.hold());
    let held = |page: &Page| {
        let lines = page.html.split("<li data-seat=\"").skip(1);
        lines.map(|line| line.split('"').next().unwrap().to_owned()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(held(&ann.page), "Stalls-A-1 Stalls-A-2");
    // Add a seat from the list, add the best one in the circle, then remove one.
    for (typed, now) in [
        (&[("add", "Stalls-A-3")][..], "Stalls-A-1 Stalls-A-2 Stalls-A-3"),
        (&[("remove", "Stalls-A-1")], "Stalls-A-2 Stalls-A-3"),
    ] {
        let twice = ann.fill(&change, typed);
        for _ in 0..2 {
            assert_eq!(ann.send_once("POST", &change, twice.clone()).await.status, 303, "{typed:?}");
        }
        assert_eq!(held(ann.open(&path).await), now);
    }
    // Requests that fail change nothing.
    for (typed, status) in [
        (&[("add", "Attic-A-1")][..], 422),
        (&[("remove", "Circle-A-1")], 422),
        (&[("quantity", "0")], 422),
        (&[("quantity", "6")], 422),
    ] {
        let page = ann.submit(&change, typed).await;
        assert_eq!((page.status, held(page).as_str()), (status, "Stalls-A-2 Stalls-A-3"), "{typed:?}");
        assert!(page.contains("role=\"alert\""));
        ann.open(&path).await;
    }
    ann.submit(&change, &[("quantity", "1"), ("section", "Circle")]).await.expect(200, "seats");
    assert_eq!(held(&ann.page).split(' ').count(), 3);
    // Removing the last seats releases the hold, however often the button is pressed.
    let last = held(&ann.page);
    let typed: Vec<(&str, &str)> = last.split(' ').map(|seat| ("remove", seat)).collect();
    let twice = ann.fill(&change, &typed);
    for _ in 0..2 {
        assert_eq!(ann.send_once("POST", &change, twice.clone()).await.status, 303);
    }
    assert!(ann.open(&path).await.expect(200, "seats").contains("role=\"status\""));
    assert_eq!(world.actual_seats(&showtime)["counts"]["held"], 0);
}

#[tokio::test(start_paused = true)]
async fn standing_places_are_released_individually() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = admitted_browser(&world, &showtime).await;
    ann.submit(&format!("{path}/hold"), &[("area", "Standing"), ("quantity", "3")]).await.expect(200, "seats");
    let change = format!("/holds/{}/change", ann.page.hold());
    for left in [2, 1] {
        ann.submit(&change, &[("remove-place", "Standing")]).await.expect(200, "seats");
        assert!(ann.page.contains(&format!("data-quantity=\"{left}\"")), "{}", ann.page.html);
    }
    let page = ann.submit(&change, &[("remove-place", "Attic")]).await;
    assert_eq!(page.status, 422);
    ann.open(&path).await;
    ann.submit(&change, &[("remove-place", "Standing")]).await.expect(200, "seats");
    assert!(ann.page.contains("role=\"status\"") && !ann.page.contains("data-quantity"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn a_paid_order_shows_a_code_for_each_seat() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];
    ann.submit(&format!("/holds/{hold}/order"), &typed).await.expect(200, "paid");
    assert_eq!(ann.page.html.matches("<svg class=\"qr\"").count(), 3, "two seats and the link: {}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn times_use_venue_time_zone() {
    let world = World::new().with_public_url(ORIGIN);
    let mut venue = support::venue();
    venue["timeZone"] = "Asia/Tokyo".into();
    let showtime = world.showtime_in(venue, json!({"opensAt": "2026-11-20T15:30:00Z"})).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    // 18:30 in London is 3:30 the next morning in Tokyo.
    for page in ["/", &path] {
        assert!(ann.open(page).await.contains("Fri 25 December 2026, 03:30"), "{}", ann.page.html);
    }
    assert!(!ann.page.contains("UTC"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn refunded_order_is_still_shown() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];
    ann.submit(&format!("/holds/{hold}/order"), &typed).await.expect(200, "paid");
    let order = ann.path.clone();
    let refund = world.post(&format!("{order}/refunds")).token(&world.organizer().await).key("refund");
    refund.json(json!({"reason": "the show is cancelled"})).send().await.expect(StatusCode::ACCEPTED);
    assert!(ann.open("/tickets").await.contains("Refund: €50"), "{}", ann.page.html);
    assert!(ann.open(&order).await.expect(200, "other").contains("€50"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn refunded_seat_stays_in_line_items() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];
    ann.submit(&format!("/holds/{hold}/order"), &typed).await.expect(200, "paid");
    let order = ann.path.clone();
    let lines = |html: &str| html.matches("<td class=\"price\">").count();
    assert_eq!(lines(&ann.page.html), 2);
    let seats = world.get(&order).token(&world.organizer().await).send().await.expect(StatusCode::OK);
    let one = json!({"seats": [seats["seats"][0]["id"]], "reason": "one is ill"});
    let refunds = format!("{order}/refunds");
    let refund =
        async |key: &str| world.post(&refunds).token(&world.organizer().await).key(key).json(one.clone()).send().await;
    refund("one").await.expect(StatusCode::ACCEPTED);
    assert_eq!(lines(&ann.open(&order).await.expect(200, "paid").html), 2);
    refund("again").await.expect_problem(422, "not_in_order");
}

#[tokio::test(start_paused = true)]
async fn events_are_sorted_by_next_showtime() {
    let world = World::new().with_public_url(ORIGIN);
    let organizer = world.organizer().await;
    // An event without a date, made before the other.
    let event = json!({"title": "Some Day", "description": "", "category": "", "city": "", "performers": []});
    world.post("/events").token(&organizer).json(event).send().await.expect(StatusCode::CREATED);
    world.showtime(no_queue()).await;
    let mut ann = Browser::new(&world);
    let home = &ann.open("/").await.expect(200, "home").html;
    assert!(home.find("Hamlet").unwrap() < home.find("Some Day").unwrap(), "{home}");
}

#[tokio::test(start_paused = true)]
async fn two_tabs_without_script_fill_one_basket_and_pay_for_what_they_show() {
    let world = World::new().with_public_url(ORIGIN);
    let id = world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z", "method": "passthrough"})).await;
    let mut ann = Browser::new(&world);
    let path = format!("/showtimes/{id}");
    let hold = format!("{path}/hold");
    ann.open(&path).await;
    let second_tab = ann.fill(&hold, &[("seats", "Stalls-B-3")]);
    ann.open(&path).await;
    ann.submit(&hold, &[("seats", "Stalls-A-1")]).await;
    ann.open(&format!("{path}?pay=1")).await;
    let buyer = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];
    let order = format!("/holds/{}/order", ann.page.hold());
    let first_tab = ann.fill(&order, &buyer);

    ann.send("POST", &hold, second_tab).await;
    let page = ann.send("POST", &order, first_tab).await;
    assert!(
        page.status == 412 && page.contains("Your seats have changed in another tab") && page.contains("€100"),
        "{}",
        page.html
    );
    assert_eq!(ann.submit(&order, &buyer).await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn buyers_are_told_when_only_wheelchair_spaces_are_left() {
    let world = World::new().with_public_url(ORIGIN);
    let mut test_venue = support::venue();
    test_venue["areas"] = json!([]);
    for zone in test_venue["plan"]["zones"].as_array_mut().unwrap() {
        let seats =
            zone["rows"].as_array_mut().unwrap().iter_mut().flat_map(|row| row["seats"].as_array_mut().unwrap());
        seats.for_each(|seat| seat["x-vestibule"] = json!({"wheelchair": true}));
    }
    let id = world.showtime_in(test_venue, json!({"opensAt": "2026-11-20T09:00:00Z", "method": "fifo"})).await;
    let page = Browser::new(&world).open(&format!("/showtimes/{id}")).await.html.clone();
    assert!(page.contains("Only wheelchair spaces"), "{page}");
}
