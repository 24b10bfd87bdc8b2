//! The waitlist, from joining to the purchase of an offer, through the API, the pages and the relay.

use super::buyer_stage::stage;
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{Receiver, RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{HOUR, ORGANISATION, Order, SECOND, text};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use std::sync::Arc;
use vestibule_notifications::Email;

const BOB: &str = "bob@example.org";
const CAT: &str = "cat@example.org";

/// Switches the waitlist on and sells all six stalls in one order.
async fn sell_stalls(fixture: &RelayFixture) -> Order {
    let sale = format!("/showtimes/{}/sale", fixture.showtime);
    fixture.staff("PATCH", &sale, json!({"waitlist": true})).await.expect(StatusCode::OK);
    let order = fixture.order_of(json!({"best": {"quantity": 6, "category": "Stalls"}})).await;
    fixture.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    order
}

/// Joins as a new guest. Returns the guest's token and the path of the entry.
async fn join(fixture: &RelayFixture, mut request: Value) -> (String, String) {
    request["category"] = "Stalls".into();
    let token = fixture.world.guest().await;
    let path = format!("/showtimes/{}/waitlist", fixture.showtime);
    let entry = fixture.world.api(&token, &format!("POST {path}"), request).await.expect(StatusCode::CREATED);
    (token, format!("{path}/{}", text(&entry["entryId"])))
}

/// The offers that were emailed to an address, once all events are delivered.
async fn offers_to(fixture: &RelayFixture, address: &str) -> Vec<Arc<Email>> {
    fixture.settle().await;
    let emails = fixture.mailbox.all().into_iter().map(|(_, email)| email);
    emails.filter(|email| email.to == address && email.text.contains("/offer/")).collect()
}

async fn offer_to(fixture: &RelayFixture, address: &str) -> Arc<Email> {
    fixture.until("the offer is emailed", async || !offers_to(fixture, address).await.is_empty()).await;
    let [email] = offers_to(fixture, address).await.try_into().expect("one email");
    email
}

#[tokio::test(start_paused = true)]
async fn offer_is_bought_from_its_email_on_another_device() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let order = sell_stalls(&fixture).await;
    let page = format!("/showtimes/{}", fixture.showtime);
    let form = format!("/showtimes/{}/waitlist", fixture.showtime);
    let mut laptop = Browser::new(world);
    laptop.open(&form).await;
    assert!(laptop.submit(&form, &[("quantity", "2"), ("email", BOB)]).await.contains("tickets are available now"));
    let request = |email| [("quantity", "2"), ("category", "Stalls"), ("together", "1"), ("email", email)];
    assert_eq!(laptop.submit(&form, &request("bob")).await.status, 422);
    laptop.submit(&form, &request("typo@example.org")).await;
    laptop.submit(&form, &[("email", BOB)]).await;
    assert_contains_all(&laptop.page.html, &["on the waiting list", "2 tickets", BOB, "Offers go out in order"]);
    let mut second = Browser::new(world);
    second.open(&form).await;
    assert!(second.submit(&form, &request(BOB)).await.contains("already on the waiting list"), "{}", second.page.html);

    fixture.refund(&order, json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let email = offer_to(&fixture, BOB).await;
    assert_contains_all(&email.text, &["row\u{a0}A, seat\u{a0}1", "row\u{a0}A, seat\u{a0}2", "€100"]);
    world.advance(11 * HOUR).await;
    assert!(!laptop.open(&page).await.expect(200, "checkout").contains("data-more"), "an offer cannot be extended");

    let mut phone = Browser::new(world);
    let link = link_in(&email.text);
    assert_contains_all(
        &phone.open(link).await.expect(200, "checkout").html,
        &[BOB, "hold these tickets for you until"],
    );
    assert!(!phone.cookies.keys().any(|name| name.contains("place-")), "opening the link signs nobody in");
    let action = format!("/holds/{}/order", phone.page.hold());
    let body = phone.fill(&action, &[("name", "Bob"), ("email", BOB), ("card", "tok_ok")]);
    let mut lost_response = phone.at(world);
    phone.send("POST", &action, body.clone()).await.expect(200, "paid");
    lost_response.send("POST", &action, body).await.expect(200, "paid");
    assert_eq!(lost_response.path, phone.path);
    assert!(!phone.cookies.contains_key("__Host-session"), "the link gives access to one showtime only");

    let order = phone.path.clone();
    for browser in [&mut phone, &mut laptop] {
        assert_eq!(browser.open("/tickets").await.link("/orders/"), order);
        assert!(browser.open(&form).await.contains("You have 2 tickets for this date"), "{}", browser.page.html);
        browser.open(link).await.expect(200, "paid");
    }
    let mut stranger = Browser::new(world);
    assert_contains_all(&stranger.open(link).await.html, &["You’ve bought these tickets", "/tickets/find"]);
    assert_eq!(stranger.open(&order).await.status, 404);
    assert_eq!(Browser::new(world).open(&link.replace("/offer/A", "/offer/B")).await.status, 404);
}

#[tokio::test(start_paused = true)]
async fn pages_follow_an_offer_to_its_unpaid_order() {
    let fixture = RelayFixture::open().await;
    let order = sell_stalls(&fixture).await;
    let page = format!("/showtimes/{}", fixture.showtime);
    let event = format!("/events/{}", text(&fixture.read(&page).await["eventId"]));
    let form = format!("{page}/waitlist");
    let mut buyer = Browser::new(&fixture.world);
    buyer.open(&form).await;
    buyer.submit(&form, &[("quantity", "1"), ("category", "Stalls"), ("email", BOB)]).await;
    for path in [&event, "/tickets"] {
        assert_eq!(stage(buyer.open(path).await), Some("waitlisted"), "{path}");
    }
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    offer_to(&fixture, BOB).await;
    for path in [&event, "/tickets"] {
        assert_eq!(stage(buyer.open(path).await), Some("offered"), "{path}");
    }
    let action = format!("/holds/{}/order", buyer.open(&form).await.hold());
    buyer.submit(&action, &[("name", "Bob"), ("email", BOB), ("card", "tok_declined")]).await.expect(200, "to_pay");
    for path in [&form, &page] {
        buyer.open(path).await.expect(200, "to_pay");
    }
    assert_eq!(stage(buyer.open(&event).await), Some("paying"));
    assert!(!buyer.page.contains("Join the waiting list"), "{}", buyer.page.html);
}

#[tokio::test(start_paused = true)]
async fn request_that_the_venue_can_never_meet_is_refused() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "waitlist": true});
    let form = format!("/showtimes/{}/waitlist", world.showtime(sale).await);
    // The stalls have two rows of three. The circle's band has four seats and a standing area for five.
    for (category, quantity, together, status, code) in [
        ("Stalls", 4, true, 422, "out_of_bounds"),
        ("Stalls", 3, true, 409, "seats_fit"),
        ("Stalls", 4, false, 409, "seats_fit"),
        ("Circle", 5, true, 409, "seats_fit"),
        ("Circle", 6, false, 422, "out_of_bounds"),
    ] {
        let request = json!({"quantity": quantity, "category": category, "together": together});
        world.api(&world.guest().await, &format!("POST {form}"), request).await.expect_problem(status, code);
    }
    let mut buyer = Browser::new(world);
    buyer.open(&form).await;
    let page = buyer.submit(&form, &[("quantity", "6"), ("category", "Circle"), ("together", "1")]).await;
    assert!(page.status == 422 && page.contains("Choose fewer tickets"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn expired_and_declined_offers_pass_to_the_next_entry_that_fits() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let order = sell_stalls(&fixture).await;
    let family = join(&fixture, json!({"quantity": 4, "email": "family@example.org"})).await;
    let bob = join(&fixture, json!({"quantity": 1, "email": BOB})).await;
    join(&fixture, json!({"quantity": 1, "email": CAT})).await;
    // The released client sends no contact details.
    let dan = join(&fixture, json!({"quantity": 1, "together": true})).await;
    let read = async |(token, path): &(String, String)| world.ok(token, &format!("GET {path}"), Null).await;
    let entry = read(&dan).await;
    assert_eq!([&entry["state"], &entry["position"], &entry["email"]], [&json!("waiting"), &json!(4), &Null]);
    for method in ["GET", "DELETE"] {
        assert_eq!(world.result(&dan.0, &format!("{method} {}", bob.1)).await, "no_such_entry");
    }

    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    let mut late = Browser::new(world);
    late.open(link_in(&offer_to(&fixture, BOB).await.text)).await.expect(200, "checkout");
    world.advance(12 * HOUR + SECOND).await;
    let action = format!("/holds/{}/order", late.page.hold());
    late.submit(&action, &[("name", "Bob"), ("email", BOB), ("card", "tok_ok")]).await;
    assert_contains_all(&late.page.html, &["This offer is no longer available"]);

    let mut cat = Browser::new(world);
    cat.open(link_in(&offer_to(&fixture, CAT).await.text)).await.expect(200, "checkout");
    let decline = cat.fill(&format!("/holds/{}/order", cat.page.hold()), &[]);
    cat.send("POST", &format!("/showtimes/{}/waitlist/leave", fixture.showtime), decline).await;
    assert_contains_all(&cat.page.html, &["You’ve left the waiting list"]);

    let entry = read(&dan).await;
    assert_eq!((&entry["state"], &read(&family).await["position"]), (&json!("offered"), &json!(1)));
    world.ok(&dan.0, "POST /orders", json!({"holdId": entry["holdId"], "email": "dan@example.org"})).await;
    assert_eq!(world.result(&family.0, &format!("DELETE {}", family.1)).await, "204");
    assert_eq!(fixture.read(&format!("/showtimes/{}/waitlist", fixture.showtime)).await["waiting"], 0);
}

#[tokio::test(start_paused = true)]
async fn waitlist_does_not_overtake_the_queue_unless_opened_early() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let staff = fixture.world.organizer().await;
    let sale = json!({"opensAt": "2026-11-20T09:00:00Z", "waitlist": true, "admission": {"maxActive": 1}});
    let showtime = world.showtime(sale).await;
    let path = format!("/showtimes/{showtime}/waitlist");
    let guest = world.guest().await;
    let (_, _, admission) = world.admitted(&showtime).await;
    let stalls = json!({"seats": ["Stalls-A-1", "Stalls-A-2", "Stalls-A-3", "Stalls-B-1", "Stalls-B-2", "Stalls-B-3"]});
    world.ok(&admission, &format!("POST /showtimes/{showtime}/holds"), stalls).await;
    world.ok(&world.guest().await, &format!("POST /showtimes/{showtime}/queue/entries"), Null).await;

    let request = json!({"quantity": 1, "category": "Stalls"});
    world.api(&guest, &format!("POST {path}"), request.clone()).await.expect_problem(409, "waitlist_not_open");
    assert_contains_all(&Browser::new(world).open(&path).await.html, &["isn’t open yet"]);
    world.api(&staff, &format!("PATCH {path}"), json!({"offerSeconds": 0})).await.expect_problem(422, "out_of_bounds");
    let settings = world.ok(&staff, &format!("PATCH {path}"), json!({"openEarly": true})).await;
    assert_eq!([&settings["offerSeconds"], &settings["accepting"]], [&json!(43_200), &json!(true)]);
    assert!(Browser::new(world).open(&format!("/showtimes/{showtime}")).await.contains("Join the waiting list"));

    let with_email = json!({"quantity": 1, "category": "Stalls", "email": BOB});
    world.api(&guest, &format!("POST {path}"), with_email).await.expect_problem(409, "not_relayed");
    assert_eq!(world.ok(&guest, &format!("POST {path}"), request).await["position"], 1);
}

#[tokio::test(start_paused = true)]
async fn sold_out_pages_invite_once_the_organiser_enables_the_waitlist() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let page = format!("/showtimes/{}", fixture.showtime);
    let area = json!({"area": "Standing", "keptBack": 50});
    fixture.staff("PATCH", &format!("{page}/areas"), area).await.expect(StatusCode::OK);
    for (category, quantity) in [("Stalls", 6), ("Circle", 4)] {
        let order = fixture.order_of(json!({"best": {"quantity": quantity, "category": category}})).await;
        fixture.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    }
    // The public status is cached.
    world.advance(2 * SECOND).await;
    let mut buyer = Browser::new(world);
    let form = format!("{page}/waitlist");
    assert!(!buyer.open(&page).await.expect(200, "sold_out").contains("waitlist"));

    let mut organiser = signed_in(world, ORGANISATION).await;
    let settings = format!("/organiser{form}");
    organiser.open(&settings).await;
    organiser.submit(&settings, &[("enabled", "1"), ("offer-seconds", "7200")]).await;
    world.advance(3 * SECOND).await;
    let event = format!("/events/{}", text(&fixture.read(&page).await["eventId"]));
    for path in [&event, &page] {
        assert_eq!(buyer.open(path).await.link(&form), form);
    }
    assert_contains_all(&buyer.open(&form).await.html, &["up to 2 hours", "can’t notify you"]);
    buyer.submit(&form, &[("quantity", "3"), ("category", "Circle")]).await;
    assert!(buyer.open(&page).await.contains("You’re number 1"));
    assert!(!Browser::new(world).open(&page).await.contains("You’re number"));
    assert!(organiser.open(&settings).await.contains(r#"Circle</bdi></th><td class="n">1</td><td class="n">3</td>"#));
    buyer.open(&form).await;
    assert!(buyer.submit(&format!("{form}/leave"), &[]).await.contains("You’ve left the waiting list"));
}

#[tokio::test(start_paused = true)]
async fn offer_is_texted_in_the_buyers_language_and_not_sent_once_it_has_ended() {
    let mut fixture = RelayFixture::without_relay().await;
    let service = Receiver::start().await;
    let url = service.url("/sms");
    let settings = format!("[sms]\nurl = '{url}'\ncountries = ['+49']\nbody = {{ to = '{{to}}', text = '{{text}}' }}");
    fixture.start_relay(&settings).await;
    let order = sell_stalls(&fixture).await;
    let bob = join(&fixture, json!({"quantity": 1, "email": BOB})).await;
    let call = fixture.world.post(&format!("/showtimes/{}/waitlist", fixture.showtime)).header("accept-language", "de");
    let request = json!({"quantity": 1, "category": "Stalls", "email": CAT, "phone": "+4915112345678"});
    call.token(&fixture.world.guest().await).json(request).send().await.expect(StatusCode::CREATED);

    fixture.kill_relay().await;
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    fixture.world.ok(&bob.0, &format!("DELETE {}", bob.1), Null).await;
    fixture.start_relay(&settings).await;
    let [sms] = service.expect_requests(&fixture, "/sms").await;
    assert_contains_all(&text(&sms.json()["text"]), &["Tickets für Hamlet", "/offer/"]);
    assert_eq!(offer_to(&fixture, CAT).await.subject, "Tickets sind für Sie reserviert: Hamlet");
    assert!(offers_to(&fixture, BOB).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn standing_offer_is_emailed_after_its_event_was_dropped() {
    let mut fixture = RelayFixture::open().await;
    let order = sell_stalls(&fixture).await;
    join(&fixture, json!({"quantity": 1, "email": BOB})).await;
    fixture.kill_relay().await;
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    fixture.restart_relay_after_lapse().await;
    assert_contains_all(&offer_to(&fixture, BOB).await.text, &["row\u{a0}A, seat\u{a0}1"]);

    fixture.world.advance(20 * SECOND).await;
    fixture.kill_relay().await;
    fixture.restart_relay_after_lapse().await;
    assert_eq!(offers_to(&fixture, BOB).await.len(), 1, "the offer was made before the second gap");
}

#[tokio::test(start_paused = true)]
async fn entry_without_an_order_is_exported_found_and_erased() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let staff = fixture.world.organizer().await;
    let bob = fixture.person(BOB).await;
    let cat = fixture.person(CAT).await;
    sell_stalls(&fixture).await;
    let entries = [
        join(&fixture, json!({"quantity": 1, "email": BOB})).await,
        join(&fixture, json!({"quantity": 1, "email": CAT})).await,
    ];
    let search = format!("GET /address-records?email={BOB}");
    let found = world.ok(&staff, &search, Null).await;
    assert_eq!(found["waitlistEntries"][0]["email"], BOB);
    assert_eq!(world.ok(&bob.token, "GET /account/export", Null).await["waitlistEntries"], found["waitlistEntries"]);
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(world.ok(&opera, &search, Null).await, json!({"waitlistEntries": [], "receivedTransfers": []}));
    let mut organiser = signed_in(world, ORGANISATION).await;
    organiser.open("/organiser/privacy").await;
    assert!(organiser.submit("/organiser/privacy/erase", &[("email", BOB)]).await.contains("Waiting list entry:"));

    let erased = world.ok(&staff, "POST /erasures", json!({"email": BOB})).await;
    assert_eq!((&erased["orders"], &erased["complete"]), (&json!(1), &json!(true)));
    world.ok(&cat.token, "DELETE /account", Null).await;
    for (token, path) in entries {
        assert_eq!(world.result(&token, &format!("GET {path}")).await, "no_such_entry");
    }
}

#[tokio::test(start_paused = true)]
async fn waitlist_hears_of_a_new_date_and_a_cancellation() {
    let fixture = RelayFixture::open().await;
    let order = sell_stalls(&fixture).await;
    let (token, offer) = join(&fixture, json!({"quantity": 6, "email": BOB})).await;
    join(&fixture, json!({"quantity": 1, "email": "cy@example.org"})).await;
    fixture.refund(&order, json!({})).await;
    offer_to(&fixture, BOB).await;
    for (action, body, subject) in [
        ("move", json!({"startsAt": "2027-01-24T19:30:00Z", "reason": "Illness"}), "New date for"),
        ("cancel", json!({"reason": "Storm"}), "Cancelled:"),
    ] {
        let reason = text(&body["reason"]);
        assert!(
            fixture.staff("POST", &format!("/showtimes/{}/{action}", fixture.showtime), body).await.status.is_success()
        );
        for address in [BOB, "cy@example.org"] {
            let find = || {
                fixture.mailbox.all().into_iter().find(|(_, it)| it.to == address && it.subject.starts_with(subject))
            };
            fixture.until("the news is emailed", async || find().is_some()).await;
            assert_contains_all(&find().unwrap().1.text, &["waiting list", "24 January", &reason]);
        }
    }
    assert_eq!(fixture.world.get(&offer).token(&token).send().await.status, StatusCode::NOT_FOUND);
}

#[tokio::test(start_paused = true)]
async fn waiting_buyer_sees_the_entry_the_offer_and_the_unpaid_order() {
    let fixture = RelayFixture::open().await;
    let order = sell_stalls(&fixture).await;
    let form = format!("/showtimes/{}/waitlist", fixture.showtime);
    let mut laptop = Browser::new(&fixture.world);
    let mut phone = Browser::new(&fixture.world);
    let request = |email| [("quantity", "1"), ("category", "Stalls"), ("email", email)];
    laptop.open(&form).await;
    assert!(laptop.submit(&form, &request("bob@gmial.com")).await.contains("bob@gmail.com"));
    laptop.submit(&form, &request(BOB)).await;
    assert_contains_all(&laptop.open("/tickets").await.html, &["number 1 on the waiting list"]);
    fixture.settle().await;
    assert!(fixture.mailbox.all().iter().any(|(_, it)| it.to == BOB && it.subject.contains("on the waiting list")));

    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    let email = offer_to(&fixture, BOB).await;
    assert_contains_all(&laptop.open("/tickets").await.html, &["holding tickets for you until"]);
    laptop.open(link_in(&email.text)).await;
    let action = format!("/holds/{}/order", laptop.page.hold());
    laptop.submit(&action, &[("name", "Bob"), ("email", BOB), ("card", "tok_declined")]).await;
    fixture.world.advance(2 * HOUR).await;
    phone.open(link_in(&email.text)).await;
    let action = format!("{}/pay", phone.path);
    phone.submit(&action, &[("card", "tok_ok")]).await.expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn entry_that_ends_is_explained_by_email() {
    let fixture = RelayFixture::open().await;
    let order = sell_stalls(&fixture).await;
    join(&fixture, json!({"quantity": 1, "email": BOB})).await;
    let (token, path) = join(&fixture, json!({"quantity": 2, "email": CAT})).await;
    let expect_email = async |address: &str, reason: &str| {
        let is_meant = |it: &Email| it.to == address && it.subject.contains("no longer") && it.text.contains(reason);
        fixture.until(reason, async || fixture.mailbox.all().iter().any(|(_, it)| is_meant(it))).await;
    };

    fixture.world.ok(&token, &format!("DELETE {path}"), Null).await;
    expect_email(CAT, "declined").await;
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    offer_to(&fixture, BOB).await;
    fixture.world.advance(13 * HOUR).await;
    expect_email(BOB, "expired").await;
}
