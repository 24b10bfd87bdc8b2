//! Cancelling, rescheduling and repricing a showtime that is on sale.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::{World, checkout, eur};
use futures::future::BoxFuture;
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use vestibule_engine::PaymentOutcome;
use vestibule_gateway::{Charge, ChargeError, PaymentProvider, Refund, RefundError};

pub(crate) const ORGANISATION: &str = "Theatre Royal";
/// Longer than the TTL of any mutable data in a gateway's caches.
pub(crate) const CACHE_EXPIRY: Duration = Duration::from_secs(20);

pub(crate) async fn open_sale(world: &World) -> String {
    world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await
}

/// Holds these seats as a new guest. Returns the token and the hold.
async fn hold(world: &World, showtime: &str, seats: &[&str]) -> (String, Value) {
    let (token, held) = checkout::hold(world, showtime, json!({"seats": seats})).await;
    (token, held.expect(StatusCode::CREATED))
}

/// Orders a hold and pays. Returns the order's id.
async fn pay(world: &World, token: &str, hold: &Value) -> String {
    checkout::order_and_pay(world, token, hold, json!({"email": "ann@example.org", "name": "Ann Byrne"})).await
}

/// A browser that has bought these seats, on the page of its tickets.
pub(crate) async fn buyer<'a>(world: &'a World, showtime: &str, seats: &[&str]) -> Browser<'a> {
    let mut browser = Browser::new(world);
    let path = format!("/showtimes/{showtime}");
    browser.open(&path).await;
    browser.submit(&format!("{path}/hold"), &seats.iter().map(|seat| ("seats", *seat)).collect::<Vec<_>>()).await;
    browser.open(&format!("{path}?pay=1")).await;
    let order = format!("/holds/{}/order", browser.page.hold());
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];
    browser.submit(&order, &typed).await.expect(200, "paid");
    browser
}

pub(crate) async fn event_of(world: &World, showtime: &str) -> String {
    let found = world.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK);
    found["eventId"].as_str().unwrap().to_owned()
}

/// A fake provider that accepts every charge and declines the first refund of €50.
#[derive(Default)]
struct Bank(AtomicBool);

impl PaymentProvider for Bank {
    fn charge<'a>(&'a self, _: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        Box::pin(async { Ok(PaymentOutcome::Succeeded) })
    }

    fn refund<'a>(&'a self, refund: Refund<'a>) -> BoxFuture<'a, Result<PaymentOutcome, RefundError>> {
        let fails = refund.amount.amount == 5_000 && !self.0.swap(true, Ordering::SeqCst);
        Box::pin(async move { Ok(if fails { PaymentOutcome::Failed } else { PaymentOutcome::Succeeded }) })
    }

    fn can_refund(&self) -> bool {
        true
    }
}

#[tokio::test(start_paused = true)]
async fn cancellation_refunds_all_buyers_and_shows_reason() {
    let world = World::new()
        .with_public_url(ORIGIN)
        .another_gateway_with_provider(Arc::new(Bank::default()))
        .with_public_url(ORIGIN);
    let other = world.another_gateway_without_payments().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let event = event_of(&world, &showtime).await;
    let page = format!("/organiser/showtimes/{showtime}/change");
    let ann = buyer(&world, &showtime, &["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"]).await;
    let _bob = buyer(&world, &showtime, &["Stalls-B-1"]).await;
    let (late, basket) = hold(&world, &showtime, &["Circle-A-1"]).await;
    let tickets = ann.path.clone();
    let mut ann = ann.at(&other);
    ann.open(&tickets).await.expect(200, "paid");

    let mut office = signed_in(&world, ORGANISATION).await;
    assert!(office.open(&page).await.contains("2 orders will be refunded: €200 in total"), "{}", office.page.html);
    assert_eq!(office.submit(&format!("{page}/cancel"), &[("reason", " ")]).await.status, 422);
    office.submit(&format!("{page}/cancel"), &[("reason", "A <storm> is coming")]).await;
    assert!(
        office.page.contains("Cancel the performance on") && ann.open(&tickets).await.contains("class=\"qr\""),
        "the page asks for confirmation and cancels nothing yet"
    );
    office.submit(&format!("{page}/cancel"), &[("reason", "A <storm> is coming"), ("sure", "1")]).await;
    assert!(office.page.contains("This performance is cancelled"), "{}", office.page.html);
    let gateway = world.gateway.clone();
    let _reconciler = tokio::spawn(async move { gateway.reconcile_payments().await });
    let progress = async |wanted: &str| {
        for _ in 0..200 {
            if office.at(&world).open(&page).await.contains(wanted) {
                return;
            }
            world.advance(Duration::from_millis(200)).await;
        }
        panic!("never {wanted}");
    };
    progress("1 refund failed").await;
    progress("All 2 orders have been refunded").await;

    for path in [tickets.as_str(), "/tickets", &format!("/events/{event}"), &format!("/showtimes/{showtime}")] {
        let page = ann.open(path).await;
        assert!(
            page.contains("Reason: A &lt;storm&gt; is coming") && page.contains("ancelled"),
            "{path}: {}",
            page.html
        );
    }
    assert!(ann.open(&tickets).await.contains("We’ve refunded €150") && !ann.page.contains("class=\"qr\""));
    assert!(ann.page.contains("See what else is on") && !ann.page.contains("See other dates"));
    assert!(ann.open("/").await.contains("Cancelled") && !ann.page.contains("from €"));
    assert!(office.open("/organiser").await.contains("Cancelled"));
    for part in ["", "/sale", "/seats", "/guests", "/report", "/figures"] {
        let page = office.open(&format!("/organiser/showtimes/{showtime}{part}")).await;
        assert!(
            page.contains("Cancelled") && !page.contains("<form class=\"stack") && !page.contains("/seats\""),
            "{part}"
        );
    }
    let order = json!({"holdId": basket["holdId"], "email": "late@example.org"});
    world.post("/orders").token(&late).key("order").json(order).send().await.expect_problem(410, "hold_gone");
    let token = world.organizer().await;
    let reopened = world.post(&format!("/showtimes/{showtime}/queue/open")).token(&token).send().await;
    reopened.expect_problem(409, "showtime_canceled");
    let again = world.post(&format!("/showtimes/{showtime}/cancel")).token(&token).json(json!({"reason": "Again"}));
    assert_eq!(again.send().await.expect(StatusCode::ACCEPTED)["returned"], eur(20_000));
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn repricing_leaves_holds_orders_refunds_and_reports_unchanged() {
    let world = World::new().with_public_url(ORIGIN);
    let other = world.another_gateway();
    let showtime = open_sale(&world).await;
    let token = world.organizer().await;
    let (ann, early) = hold(&other, &showtime, &["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"]).await;
    let change = |prices| {
        world.call("PATCH", &format!("/showtimes/{showtime}/prices")).token(&token).json(json!({"prices": prices}))
    };
    change(json!({"Boxes": eur(1)})).send().await.expect_problem(422, "no_such_category");
    change(json!({"Stalls": {"amount": 1, "currency": "USD"}})).send().await.expect_problem(422, "out_of_bounds");
    let changed = change(json!({"Stalls": eur(8_000)})).send().await.expect(StatusCode::OK);
    assert_eq!(changed["prices"], json!({"Stalls": eur(8_000), "Circle": eur(2_500)}));

    // The other gateway's cache is still stale.
    let (bob, late) = hold(&other, &showtime, &["Stalls-B-1"]).await;
    assert_eq!([&late["total"], &late["seats"][0]["price"]], [&eur(8_000); 2]);
    let order = pay(&other, &ann, &early).await;
    pay(&other, &bob, &late).await;
    let found = world.get(&format!("/orders/{order}")).token(&ann).send().await.expect(StatusCode::OK);
    assert_eq!([&found["total"], &found["seats"][0]["price"]], [&eur(15_000), &eur(5_000)]);
    let refund = world.post(&format!("/orders/{order}/refunds")).token(&token).key("refund");
    let refunded = refund.json(json!({"seats": ["Stalls-A-1"], "reason": "ill"})).send().await;
    assert_eq!(refunded.expect(StatusCode::ACCEPTED)["refundDue"], eur(5_000));

    let fresh = world.another_gateway().with_public_url(ORIGIN);
    let sales = fresh.get(&format!("/showtimes/{showtime}/sales")).token(&token).send().await.expect(StatusCode::OK);
    assert!(sales.to_string().contains(&eur(18_000).to_string()), "{sales}");
    let mut office = signed_in(&fresh, ORGANISATION).await;
    let books = office.open(&format!("/organiser/showtimes/{showtime}/report")).await;
    assert!(books.contains("€230") && books.contains("€180") && !books.contains("€320"), "{}", books.html);

    let page = format!("/organiser/showtimes/{showtime}/change");
    office.open(&page).await;
    assert!(office.submit(&format!("{page}/prices"), &[("price-1", "cheap")]).await.contains("Enter a price"));
    office.submit(&format!("{page}/prices"), &[("price-0", "80.00"), ("price-1", "19,50")]).await;
    world.advance(CACHE_EXPIRY).await;
    let event = event_of(&world, &showtime).await;
    assert!(Browser::new(&world).open("/").await.contains("from €19.50"));
    assert!(Browser::new(&world).open(&format!("/events/{event}")).await.contains("€19.50 to €80"));
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn tickets_stay_valid_after_rescheduling() {
    let world = World::new().with_public_url(ORIGIN);
    let other = world.another_gateway().with_public_url(ORIGIN);
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "closesAt": "2026-12-24T17:30:00Z"});
    let showtime = world.showtime(sale).await;
    let token = world.organizer().await;
    let mut ann = buyer(&other, &showtime, &["Stalls-A-1"]).await;
    let tickets = ann.path.clone();
    let link = ann.page.ticket_link();

    let kept = json!({"seats": ["Stalls-B-3"], "reason": "bank", "channel": "bank"});
    let path = format!("/showtimes/{showtime}");
    world.post(&format!("{path}/blocks")).token(&token).json(kept).send().await.expect(StatusCode::OK);
    let code = world.post(&format!("{path}/channels/bank/codes")).token(&token).send().await;
    let code = code.expect(StatusCode::CREATED)["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap().to_owned();
    let mut bob = Browser::new(&world);
    bob.open(&path).await;
    bob.submit(&format!("{path}/hold"), &[("seats", "Stalls-B-1")]).await;
    let order = format!("/holds/{}/order", bob.open(&format!("{path}?pay=1")).await.hold());

    let mut office = signed_in(&world, ORGANISATION).await;
    let page = format!("/organiser/showtimes/{showtime}/change");
    office.open(&page).await;
    assert!(office.submit(&format!("{page}/move"), &[("starts", "2020-01-01T10:00")]).await.contains("in the future"));
    office.submit(&format!("{page}/move"), &[("starts", "2027-03-12T20:00"), ("why", "The singer is ill")]).await;
    office.submit(&format!("{page}/move"), &[("sure", "1")]).await;
    // After a mistyped date is corrected, buyers still see the original date and the reason for the change.
    office.submit(&format!("{page}/move"), &[("starts", "2027-03-13T20:00"), ("sure", "1")]).await;
    let typed = [("name", "Bob Hale"), ("email", "bob@example.org"), ("card", "tok_ok")];
    assert!(bob.submit(&order, &typed).await.contains("just been rescheduled to Sat 13 March"), "{}", bob.page.html);
    bob.submit(&order, &typed).await.expect(200, "paid");
    assert!(office.page.contains("We’ve rescheduled this performance"), "{}", office.page.html);
    world.advance(CACHE_EXPIRY).await;
    let event = format!("/events/{}", event_of(&world, &showtime).await);
    for path in [tickets.as_str(), "/tickets", &event] {
        let page = ann.open(path).await;
        let says =
            ["Sat 13 March 2027, 20:00", "Thu 24 December 2026", "The singer is ill"].map(|text| page.contains(text));
        assert_eq!(says, [true; 3], "{path}: {}", page.html);
    }
    let found = other.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK);
    assert_eq!([&found["sale"]["closesAt"], &found["startsAt"]], ["2027-03-13T19:00:00Z", "2027-03-13T20:00:00Z"]);
    assert!(found["moved"]["from"].as_str().unwrap().starts_with("2026-12-24T18:30"), "{found}");

    // Go past the original expiry of the links, a day after the old date.
    world.jump(Duration::from_secs(70 * 24 * 3_600));
    Browser::new(&other).open(&link).await.expect(200, "paid");
    assert!(Browser::new(&other).open(&code).await.contains("unlocked by your code"));
}

#[tokio::test(start_paused = true)]
async fn link_to_a_queue_position_follows_a_postponement() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.open_sale("fifo").await;
    let guest = world.guest().await;
    let entries = format!("POST /showtimes/{showtime}/queue/entries");
    let place = world.ok(&guest, &entries, Value::Null).await;
    let link = world.ok(&guest, &format!("{entries}/{}/link", place["ticketId"].as_str().unwrap()), Value::Null).await;
    let link = link["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap();
    let later = json!({"startsAt": "2027-03-13T20:00:00Z"});
    world.ok(&world.organizer().await, &format!("POST /showtimes/{showtime}/move"), later).await;

    for status in [200, 410] {
        world.jump(Duration::from_secs(70 * 24 * 3_600));
        assert_eq!(Browser::new(&world).open(link).await.status, status);
    }
}

#[tokio::test(start_paused = true)]
async fn rescheduling_and_refunds_include_replaced_sale() {
    let world = World::new().with_public_url(ORIGIN);
    let old = open_sale(&world).await;
    let token = world.organizer().await;
    let mut ann = buyer(&world, &old, &["Stalls-A-1"]).await;
    let tickets = ann.path.clone();
    let found = world.get(&format!("/showtimes/{old}")).send().await.expect(StatusCode::OK);
    let schedule = async |starts: &Value, replaces: &[&str]| {
        let body = json!({
            "eventId": found["eventId"], "venueId": found["venueId"], "startsAt": starts, "prices": found["prices"],
            "replaces": replaces,
        });
        let made = world.post("/showtimes").token(&token).json(body).send().await.expect(StatusCode::CREATED);
        made["showtimeId"].as_str().unwrap().to_owned()
    };
    let new = schedule(&found["startsAt"], &[&old]).await;
    let later = json!("2027-03-13T20:00:00Z");
    let other = schedule(&later, &[]).await;
    let call = |id: &str, what: &str, body| world.post(&format!("/showtimes/{id}/{what}")).token(&token).json(body);
    call(&new, "move", json!({"startsAt": later})).send().await.expect_problem(409, "venue_taken");
    call(&other, "cancel", json!({"reason": "Nobody came"})).send().await.expect(StatusCode::ACCEPTED);
    call(&new, "move", json!({"startsAt": later})).send().await.expect(StatusCode::OK);
    assert!(ann.open(&tickets).await.contains("See you on Saturday 13 March"), "{}", ann.page.html);

    let back = call(&new, "cancel", json!({"reason": "A storm"})).send().await.expect(StatusCode::ACCEPTED);
    assert_eq!(back["outstanding"], eur(5_000));
    assert!(ann.open(&tickets).await.contains("Reason: A storm") && !ann.page.contains("class=\"qr\""));
}

#[tokio::test(start_paused = true)]
async fn attendee_list_outlives_a_cancellation() {
    let it = super::runs::open().await;
    it.ok(
        &format!("POST /orders/{}/refunds", it.sell(crate::support::performance::seat(1)).await.0),
        json!({"reason": "Ill"}),
    )
    .await;
    it.sell(crate::support::performance::seat(2)).await;
    let before = it.get("~/guests").await;
    it.ok("POST ~/cancel", json!({"reason": "Storm"})).await;
    assert_eq!((before["items"].as_array().unwrap().len(), &it.get("~/guests").await), (1, &before));
}
