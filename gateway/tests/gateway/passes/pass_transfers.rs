//! Order lines, and sending a ticket to somebody else.

use crate::sales::amend::buyer;
use crate::support::browser::{Browser, Page, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{HOUR, ORGANISATION, Order, SECOND, lines, text};
use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_engine::{GetPassKeys, order_part};
use vestibule_notifications::Email;

const BOB: &str = "bob@example.org";

/// The path of the link in an email, without its query.
fn path_in(email: &Email) -> String {
    link_in(&email.text).split('?').next().unwrap().to_owned()
}

/// Calls the API as the recipient whose link this is.
async fn as_recipient(fixture: &RelayFixture, link: &str, action: &str, mut body: Value) -> TestResponse {
    let (pass, token) = link.rsplit_once('/').unwrap();
    body["token"] = token.into();
    fixture.world.post(&format!("{pass}/{action}")).json(body).send().await
}

async fn take_back(fixture: &RelayFixture, order: &Order, pass: &Value) -> TestResponse {
    let path = format!("/passes/{}/transfer", text(&pass["passId"]));
    fixture.world.call("DELETE", &path).token(&order.token).send().await
}

/// An order of one seat, which Bob has accepted. Returns the order and Bob's link.
async fn accepted(fixture: &RelayFixture) -> (Order, String) {
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await;
    fixture.send_pass(&order, &fixture.passes_of(&order).await[0], BOB).await.expect(StatusCode::OK);
    let [invitation] = fixture.expect_emails().await;
    let link = path_in(&invitation);
    as_recipient(fixture, &link, "accept", json!({})).await.expect(StatusCode::OK);
    let [_, _] = fixture.expect_emails().await;
    (order, link)
}

fn entry_codes(page: &Page) -> usize {
    page.html.matches("aria-label=\"Entry code").count()
}

#[tokio::test(start_paused = true)]
async fn standing_passes_keep_their_ids_and_codes_after_refunds() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"area": "Standing", "quantity": 3})).await;
    let before = fixture.passes_of(&order).await;
    fixture.refund(&order, json!({"places": {"area": "Standing", "quantity": 1}})).await;
    let after = fixture.passes_of(&order).await;
    assert_eq!(lines(&after, &["/passId"]), lines(&before, &["/passId"]));
    assert_eq!(lines(&after, &["/lineState", "/price/amount"]), ["valid 2500", "valid 2500", "void 2500"]);

    // A gateway derives the same passes while the nodes do not know order lines.
    let bought = fixture.world.calls().order(order.id.parse().unwrap(), order_part::Bought).await.unwrap().unwrap();
    let keys = fixture.world.calls().read(GetPassKeys).await.unwrap();
    let derived = vestibule_notifications::passes::PassKeys::new(&keys).unwrap().of_order(&bought).unwrap();
    let derived: Value = derived.iter().map(|pass| json!({"passId": pass.id, "code": pass.code})).collect();
    assert_eq!(lines(&derived, &["/passId", "/code"]), lines(&after, &["/passId", "/code"]));

    let first = json!({"passIds": [before[0]["passId"]], "reason": "ill"});
    fixture.book(&order, "pass-refunds", first.clone()).await.expect(StatusCode::ACCEPTED);
    fixture.book(&order, "pass-refunds", first).await.expect_problem(409, "pass_not_valid");
    let after = fixture.passes_of(&order).await;
    assert_eq!(lines(&after, &["/state"]), ["valid", "void", "void"]);
    assert_eq!((&after[0]["passId"], &after[0]["code"]), (&before[1]["passId"], &before[1]["code"]));
}

#[tokio::test(start_paused = true)]
async fn giver_never_sees_the_new_code() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let before = fixture.passes_of(&order).await;
    let link = fixture.ticket_link(&order).await;
    let mut ann = Browser::new(&fixture.world);
    let mut bob = Browser::new(&fixture.world);
    assert_eq!(entry_codes(ann.open(&link).await), 2);
    let form = ann.page.link(&format!("{link}/send?pass="));
    let action = format!("{link}/send");
    ann.open(&form).await;
    assert_eq!(ann.submit(&action, &[("email", "bob")]).await.status, 422);
    assert!(ann.submit(&action, &[("email", BOB)]).await.contains("Not accepted yet"), "{}", ann.page.html);
    assert_eq!(entry_codes(&ann.page), 1);

    let [invitation] = fixture.expect_emails().await;
    assert_eq!((&*invitation.to, invitation.pictures().unwrap().len()), (BOB, 0));
    let received = path_in(&invitation);
    assert_eq!(entry_codes(bob.open(&received).await), 0);
    assert_eq!(fixture.passes_of(&order).await[0]["transfer"]["accepted"], false, "opening the link accepts nothing");
    assert_eq!(fixture.passes_of(&order).await[0]["transferred"], true);
    assert_eq!(entry_codes(bob.submit(&format!("{received}/accept"), &[]).await), 1);
    let pdf = fixture.world.plain("GET", &format!("{received}/ticket.pdf")).send().await;
    assert!(pdf.body.starts_with(b"%PDF"));
    let [confirmation, ticket] = fixture.expect_emails().await;
    assert_eq!([&confirmation, &ticket].map(|email| email.pictures().unwrap().len()), [0, 1]);
    assert!(!confirmation.text.contains("/passes/") && confirmation.attachment_names().is_empty());
    for seen in [&bob.page.html, &invitation.text, &ticket.text] {
        assert!(["€", "ann@", "seat\u{a0}2", "/t/"].iter().all(|secret| !seen.contains(secret)), "{seen}");
    }
    let new = as_recipient(&fixture, &received, "accept", json!({})).await.expect(StatusCode::OK);
    assert_eq!(
        lines(&json!([new]), &["/generation", "/price", "/seat/price", "/holder"]),
        [format!("2 null null {BOB}")]
    );
    assert!(new["code"].is_string() && new["code"] != before[0]["code"]);

    let by_staff = fixture.read(&format!("/orders/{}/passes", order.id)).await["items"].clone();
    for passes in [fixture.passes_of(&order).await, by_staff] {
        assert_eq!(lines(&passes, &["/code"]), ["null".to_owned(), text(&before[1]["code"])]);
    }
    assert_eq!(entry_codes(ann.open(&link).await), 1);
    assert_eq!(entry_codes(ann.open(&format!("{link}?gift=1")).await), 1);
    assert!(fixture.book(&order, "resend", Value::Null).await.status.is_success());
    let [resent] = fixture.expect_emails().await;
    assert!(resent.pictures().unwrap().len() == 1 && !resent.text.contains("seat\u{a0}1"), "{}", resent.text);
    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    assert!(staff.open(&format!("/organiser/orders/{}", order.id)).await.contains("Accepted by bob@example.org"));
    assert!(staff.open(&format!("/organiser/showtimes/{}/guests", fixture.showtime)).await.contains("1 transferred"));
    let export = fixture.staff("GET", &format!("/showtimes/{}/guests?format=csv", fixture.showtime), Value::Null).await;
    assert_contains_all(&String::from_utf8_lossy(&export.body), &["Seats sent to others", ",1,\"Stalls A 1\","]);

    // With both tickets sent, there is nothing left to print.
    fixture.send_pass(&order, &before[1], BOB).await.expect(StatusCode::OK);
    for file in ["passes.pdf", "passes.pdf?gift=1"] {
        assert_eq!(ann.open(&format!("{link}/{file}")).await.status, 409);
    }
    let page = ann.open(&link).await;
    assert!(page.contains("Your ticket is waiting to be accepted") && !page.contains("data-print"), "{}", page.html);
    assert!(!page.contains("no tickets left"), "the second transfer can still be cancelled");
}

#[tokio::test(start_paused = true)]
async fn door_staff_find_a_recipient_by_address() {
    let fixture = RelayFixture::open().await;
    accepted(&fixture).await;
    for (text, expected) in [("Bob@example.org", "bob@example.org false"), ("ann@", "ann@example.org true")] {
        let found = fixture.read(&format!("/showtimes/{}/passes?q={text}", fixture.showtime)).await;
        assert_eq!(lines(&found["items"], &["/email", "/transferred"]), [expected]);
    }
}

#[tokio::test(start_paused = true)]
async fn taking_back_gives_the_buyer_a_new_code() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await;
    let old = fixture.passes_of(&order).await[0].clone();
    let link = fixture.ticket_link(&order).await;
    take_back(&fixture, &order, &old).await.expect_problem(404, "no_such_pass");
    let stranger = Order { id: order.id.clone(), token: fixture.world.guest().await };
    fixture.send_pass(&stranger, &old, BOB).await.expect_problem(404, "no_such_pass");
    fixture.send_pass(&order, &old, BOB).await.expect(StatusCode::OK);
    fixture.send_pass(&order, &old, BOB).await.expect_problem(409, "transfer_pending");
    let [invitation] = fixture.expect_emails().await;
    let received = path_in(&invitation);
    as_recipient(&fixture, &received[..received.len() - 1], "accept", json!({}))
        .await
        .expect_problem(404, "no_such_pass");

    let mut ann = Browser::new(&fixture.world);
    ann.open(&link).await;
    assert!(ann.submit(&format!("{link}/take-back"), &[]).await.contains("with a new entry code"));
    let new = &fixture.passes_of(&order).await[0];
    assert!(new["code"].is_string() && new["code"] != old["code"] && new["transfer"].is_null(), "{new}");
    assert_eq!(new["transferred"], false);
    let [to_ann, to_bob] = fixture.expect_emails().await;
    assert_eq!(to_ann.pictures().unwrap().len(), 1);
    assert_contains_all(&to_bob.subject, &["transfer cancelled"]);
    as_recipient(&fixture, &received, "accept", json!({})).await.expect_problem(409, "transfer_canceled");
    assert!(ann.open(&format!("{received}?lang=de")).await.contains("Dieses Ticket wurde zurückgeholt"));
}

#[tokio::test(start_paused = true)]
async fn recipient_can_pass_the_ticket_on() {
    let fixture = RelayFixture::open().await;
    let (order, bobs) = accepted(&fixture).await;
    take_back(&fixture, &order, &fixture.passes_of(&order).await[0]).await.expect_problem(409, "transfer_accepted");
    let cy = json!({"email": "cy@example.org"});
    as_recipient(&fixture, &bobs, "forward", cy.clone()).await.expect(StatusCode::OK);
    let [_] = fixture.expect_emails().await;
    let back = as_recipient(&fixture, &bobs, "forward/cancel", json!({})).await.expect(StatusCode::OK);
    assert!(back["code"].is_string());
    let [new_code, _] = fixture.expect_emails().await;
    assert_eq!((&*new_code.to, path_in(&new_code)), (BOB, bobs.clone()));

    let mut bob = Browser::new(&fixture.world);
    let form = bob.open(&format!("{bobs}?lang=de")).await.link(&format!("{bobs}/send?pass="));
    bob.open(&form).await;
    assert!(bob.submit(&format!("{bobs}/send"), &[("email", "cy@example.org")]).await.contains("Zurückholen"));
    let [invitation] = fixture.expect_emails().await;
    assert_contains_all(&invitation.text, &["Gesendet von: bob@example.org"]);
    let last = as_recipient(&fixture, &path_in(&invitation), "accept", json!({})).await.expect(StatusCode::OK);
    assert!(last["code"].is_string() && last["generation"] == 4);
    assert!(as_recipient(&fixture, &bobs, "accept", json!({})).await.expect(StatusCode::OK)["code"].is_null());
    as_recipient(&fixture, &bobs, "forward", cy).await.expect_problem(409, "pass_transferred");
    assert_eq!(fixture.passes_of(&order).await[0]["transfer"]["email"], BOB, "the buyer sees only their own transfer");
}

#[tokio::test(start_paused = true)]
async fn recipient_hears_of_a_new_date_and_a_cancellation() {
    let fixture = RelayFixture::open().await;
    let (_, link) = accepted(&fixture).await;
    let path = |action| format!("/showtimes/{}/{action}", fixture.showtime);
    fixture.staff("POST", &path("move"), json!({"startsAt": "2026-12-27T18:30:00Z"})).await.expect(StatusCode::OK);
    let [ann, bob] = fixture.expect_emails().await;
    assert_eq!([&ann, &bob].map(|email| email.pictures().unwrap().len()), [0, 1]);
    assert_contains_all(&bob.subject, &["New date", "27 December"]);

    fixture.staff("POST", &path("cancel"), json!({"reason": "Storm"})).await.expect(StatusCode::ACCEPTED);
    let [_, bob] = fixture.expect_emails().await;
    assert!(bob.text.contains("Storm") && !bob.text.contains('€'), "{}", bob.text);
    let mut browser = Browser::new(&fixture.world);
    assert!(browser.open(&link).await.contains("no longer valid") && entry_codes(&browser.page) == 0);
}

#[tokio::test(start_paused = true)]
async fn recipient_hears_of_a_refund() {
    let fixture = RelayFixture::open().await;
    let (order, _) = accepted(&fixture).await;
    fixture.refund(&order, json!({})).await;
    let [_, bob] = fixture.expect_emails().await;
    assert_contains_all(&bob.text, &["Your ticket was cancelled", "Stalls, row"]);
}

#[tokio::test(start_paused = true)]
async fn erased_recipient_keeps_the_ticket_and_gets_no_email() {
    let fixture = RelayFixture::open().await;
    let (order, link) = accepted(&fixture).await;
    assert!(fixture.staff("POST", "/erasures", json!({"email": BOB})).await.status.is_success());
    let is_erased = async || fixture.passes_of(&order).await[0]["transfer"]["email"] != BOB;
    fixture.until("the address is erased", is_erased).await;
    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    assert!(staff.open(&format!("/organiser/orders/{}", order.id)).await.contains("whose details have been erased"));
    assert_eq!(entry_codes(Browser::new(&fixture.world).open(&link).await), 1);
    fixture.refund(&order, json!({})).await;
    let [only] = fixture.expect_emails().await;
    assert_eq!(only.to, "ann@example.org");
}

#[tokio::test(start_paused = true)]
async fn sending_is_rate_limited_per_order() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await;
    let pass = &fixture.passes_of(&order).await[0];
    for _ in 0..6 {
        fixture.send_pass(&order, pass, BOB).await.expect(StatusCode::OK);
        take_back(&fixture, &order, pass).await.expect(StatusCode::OK);
    }
    fixture.send_pass(&order, pass, BOB).await.expect_problem(429, "too_many_requests");
    fixture.world.advance(HOUR).await;
    fixture.send_pass(&order, pass, BOB).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn transfer_emails_are_sent_after_their_events_were_dropped() {
    let mut fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"]})).await;
    let passes = fixture.passes_of(&order).await;
    for (pass, email) in [(&passes[0], BOB), (&passes[1], "cy@example.org")] {
        fixture.send_pass(&order, pass, email).await.expect(StatusCode::OK);
    }
    let [to_bob, _] = fixture.expect_emails().await;
    fixture.world.advance(20 * SECOND).await;
    fixture.kill_relay().await;
    as_recipient(&fixture, &path_in(&to_bob), "accept", json!({})).await.expect(StatusCode::OK);
    fixture.send_pass(&order, &passes[2], "dee@example.org").await.expect(StatusCode::OK);
    fixture.restart_relay_after_lapse().await;

    // Cy's invitation is not repeated.
    let [confirmation, ticket, invitation] = fixture.expect_emails().await;
    assert_eq!([&*confirmation.to, &*ticket.to, &*invitation.to], ["ann@example.org", BOB, "dee@example.org"]);
    assert_eq!(ticket.pictures().unwrap().len(), 1);
    as_recipient(&fixture, &path_in(&invitation), "accept", json!({})).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn my_tickets_lists_received_tickets_until_they_are_passed_on() {
    let fixture = RelayFixture::open().await;
    let bob = fixture.person(BOB).await;
    let (_, link) = accepted(&fixture).await;
    let list = async || {
        let page = fixture.world.plain("GET", "/tickets").token(&bob.token).send().await;
        String::from_utf8_lossy(&page.body).replace("&#x2f;", "/")
    };
    assert_contains_all(&list().await, &["Tickets sent to you", "Hamlet", &link]);
    as_recipient(&fixture, &link, "forward", json!({"email": "cy@example.org"})).await.expect(StatusCode::OK);
    let [invitation] = fixture.expect_emails().await;
    assert!(list().await.contains(&link), "Bob can still take the ticket back");
    as_recipient(&fixture, &path_in(&invitation), "accept", json!({})).await.expect(StatusCode::OK);
    assert!(!list().await.contains("Tickets sent to you"));
}

#[tokio::test(start_paused = true)]
async fn buyer_sends_and_takes_back_on_the_order_page() {
    let fixture = RelayFixture::open().await;
    let mut ann = buyer(&fixture.world, &fixture.showtime, &["Stalls-A-1"]).await;
    let order = ann.path.clone();
    ann.open(&ann.page.link(&format!("{order}/send?pass="))).await;
    assert!(ann.submit(&format!("{order}/send"), &[("email", BOB)]).await.contains("Not accepted yet"));
    assert_eq!(entry_codes(&ann.page), 0);
    assert!(ann.submit(&format!("{order}/take-back"), &[]).await.contains("with a new entry code"));
    assert_eq!(entry_codes(&ann.page), 1);
}

#[tokio::test(start_paused = true)]
async fn buyer_returns_a_line_on_the_order_page() {
    let fixture = RelayFixture::without_relay().await;
    let terms = json!({"until": "2026-11-22T09:00:00Z"});
    fixture.staff("PATCH", &format!("/showtimes/{}/returns", fixture.showtime), terms).await.expect(StatusCode::OK);
    let mut ann = buyer(&fixture.world, &fixture.showtime, &["Stalls-A-1", "Stalls-A-2"]).await;
    let pass = text(&fixture.read(&format!("{}/passes", ann.path)).await["items"][0]["passId"]);
    let action = format!("{}/return", ann.path);
    ann.open(&action).await;
    ann.submit(&action, &[("pass", &pass)]).await;
    assert!(ann.submit(&action, &[]).await.contains("Your return is confirmed"), "{}", ann.page.html);
    assert_eq!([fixture.seat("A-1"), fixture.seat("A-2")], ["available", "sold"]);
}

#[tokio::test(start_paused = true)]
async fn recipient_takes_a_forwarded_ticket_back() {
    let fixture = RelayFixture::open().await;
    let (_, link) = accepted(&fixture).await;
    as_recipient(&fixture, &link, "forward", json!({"email": "cy@example.org"})).await.expect(StatusCode::OK);
    let [to_cy] = fixture.expect_emails().await;
    let mut bob = Browser::new(&fixture.world);
    assert_eq!(entry_codes(bob.open(&link).await), 0);
    assert_eq!(entry_codes(bob.submit(&format!("{link}/take-back"), &[]).await), 1);
    as_recipient(&fixture, &path_in(&to_cy), "accept", json!({})).await.expect_problem(409, "transfer_canceled");
}

#[tokio::test(start_paused = true)]
async fn transfer_after_a_restore_does_not_repeat_a_lost_code() {
    let mut fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await;
    let pass = format!("/passes/{}", text(&fixture.passes_of(&order).await[0]["passId"]));
    let transfer = async |fixture: &RelayFixture, world: &World, email: &str| {
        world.ok(&order.token, &format!("POST {pass}/transfer"), json!({"email": email})).await;
        let token = fixture.link(email, &pass).await;
        let accepted = world.ok("", &format!("POST {pass}/accept"), json!({"token": token})).await;
        fixture.expect_emails::<2>().await;
        text(&accepted["code"])
    };
    let backup = fixture.world.cluster.back_up();
    let bobs = transfer(&fixture, &fixture.world, BOB).await;

    fixture.kill_relay().await;
    fixture.world.cluster.restore(backup, 77);
    fixture.start_relay("").await;
    let world = fixture.world.another_gateway();
    let cys = transfer(&fixture, &world, "cy@example.org").await;
    assert_ne!(bobs, cys);
    let staff = world.organizer().await;
    let check_in = format!("POST /showtimes/{}/checkins", fixture.showtime);
    for (code, nonce, admits) in [(bobs, "1", false), (cys, "2", true)] {
        let scan = world.ok(&staff, &check_in, json!({"code": code, "door": "North", "nonce": nonce})).await;
        assert_eq!(scan["result"] == "valid", admits, "{scan}");
    }
}

#[tokio::test(start_paused = true)]
async fn accepted_ticket_is_listed_without_an_account_until_it_is_refunded() {
    let fixture = RelayFixture::open().await;
    let (order, link) = accepted(&fixture).await;
    let mut bob = Browser::new(&fixture.world);
    bob.open(&link).await;
    assert!(bob.open("/tickets").await.html.replace("&#x2f;", "/").contains(&link));
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    assert!(!bob.open("/tickets").await.html.replace("&#x2f;", "/").contains(&link));
}

#[tokio::test(start_paused = true)]
async fn mistyped_recipient_needs_a_confirmation() {
    let fixture = RelayFixture::open().await;
    let link = fixture.ticket_link(&fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await).await;
    let mut ann = Browser::new(&fixture.world);
    let action = format!("{link}/send");
    let form = ann.open(&link).await.link(&format!("{action}?pass="));
    ann.open(&form).await;
    assert!(ann.submit(&action, &[("email", "bob@gmial.com")]).await.contains("bob@gmail.com"));
    assert!(ann.submit(&action, &[("email", "bob@gmial.com")]).await.contains("Not accepted yet"));
}
