//! Returns by buyers.

use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{DAY, ORGANISATION, Order, SECOND, lines, text};
use crate::support::{TestResponse, eur};
use http::StatusCode;
use serde_json::{Value, json};

/// Two days after the test clock's start.
const DEADLINE: &str = "2026-11-22T09:00:00Z";

async fn set_terms(fixture: &RelayFixture, terms: Value) -> TestResponse {
    fixture.staff("PATCH", &format!("/showtimes/{}/returns", fixture.showtime), terms).await
}

async fn return_pass(fixture: &RelayFixture, order: &Order, pass: &Value, key: &str) -> TestResponse {
    let call = fixture.world.post(&format!("/orders/{}/returns", order.id)).token(&order.token).key(key);
    call.json(json!({"passIds": [pass["passId"]]})).send().await
}

async fn quote(fixture: &RelayFixture, order: &Order, pass: &Value) -> Value {
    let path = format!("/orders/{}/return-quote?passIds={}", order.id, text(&pass["passId"]));
    fixture.world.get(&path).token(&order.token).send().await.expect(StatusCode::OK)
}

#[tokio::test(start_paused = true)]
async fn buyer_returns_a_ticket_after_confirming_the_refund() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let link = fixture.ticket_link(&order).await;
    let pass = text(&fixture.passes_of(&order).await[0]["passId"]);
    let mut ann = Browser::new(&fixture.world);
    let action = format!("{link}/return");
    assert!(!ann.open(&link).await.contains("Return tickets"));

    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    let settings = format!("/organiser/showtimes/{}/sale", fixture.showtime);
    staff.open(&settings).await;
    let body = |until| staff.fill(&format!("{settings}/returns#returns"), &[("returns-until", until)]);
    for (body, status) in [(body("2027-01-01T10:00"), 422), (body("2026-12-20T10:00"), 303)] {
        assert_eq!(staff.send_once("POST", &format!("{settings}/returns"), body).await.status, status);
    }
    let change = format!("/organiser/showtimes/{}/change", fixture.showtime);
    staff.open(&change).await;
    let confirmation = staff.submit(&format!("{change}/move"), &[("starts", "2027-03-12T20:00")]).await;
    assert!(confirmation.contains("Return deadline"), "{}", confirmation.html);

    assert!(ann.open(&link).await.contains("Return tickets"));
    ann.open(&action).await;
    assert!(ann.submit(&action, &[]).await.contains("Choose at least one ticket"));
    assert!(ann.submit(&action, &[("pass", &pass)]).await.contains("We’ll refund €50"), "{}", ann.page.html);
    assert_eq!(ann.submit(&action, &[("amount", "1")]).await.status, 409);
    assert_eq!(fixture.seat("A-1"), "sold");
    let confirmation = ann.fill(&action, &[]);
    for _ in 0..2 {
        assert!(ann.send("POST", &action, confirmation.clone()).await.contains("Your return is confirmed"));
    }
    assert_eq!(fixture.seat("A-1"), "available");
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["Your return is confirmed", "We’re refunding €50", "seat\u{a0}2"]);
    (*fixture).until(&order, "refunded", eur(5_000)).await;
    let history = staff.open(&format!("/organiser/orders/{}?lang=de", order.id)).await;
    assert!(history.contains("Vom Kunden zurückgegeben") && !history.contains("Returned by the customer"));
}

#[tokio::test(start_paused = true)]
async fn refused_returns_change_nothing() {
    let fixture = RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let passes = fixture.passes_of(&order).await;
    return_pass(&fixture, &order, &passes[0], "1").await.expect_problem(409, "returns_not_allowed");
    set_terms(&fixture, json!({"onlyWithWaitlist": true})).await.expect_problem(422, "out_of_bounds");
    set_terms(&fixture, json!({"until": DEADLINE, "onlyWithWaitlist": true})).await.expect(StatusCode::OK);
    return_pass(&fixture, &order, &passes[0], "2").await.expect_problem(409, "nobody_waiting");
    assert_eq!(set_terms(&fixture, json!({"onlyWithWaitlist": false})).await.expect(StatusCode::OK)["until"], DEADLINE);
    fixture.send_pass(&order, &passes[1], "bob@example.org").await.expect(StatusCode::OK);
    assert_eq!(lines(&fixture.passes_of(&order).await, &["/returnRefusal"]), ["null", "transfer_pending"]);
    return_pass(&fixture, &order, &passes[1], "3").await.expect_problem(409, "transfer_pending");
    return_pass(&fixture, &order, &json!({"passId": "pass_1"}), "4").await.expect_problem(404, "no_such_pass");
    let stranger = Order { id: order.id.clone(), token: fixture.world.guest().await };
    return_pass(&fixture, &stranger, &passes[0], "5").await.expect_problem(404, "no_such_order");
    fixture.world.advance(2 * DAY).await;
    return_pass(&fixture, &order, &passes[0], "6").await.expect_problem(409, "returns_closed");
    assert_eq!(fixture.transaction_summary(&order).await, "payment done 10000");
}

#[tokio::test(start_paused = true)]
async fn return_without_a_refund_is_confirmed_once() {
    let fixture = RelayFixture::open().await;
    set_terms(&fixture, json!({"until": DEADLINE})).await.expect(StatusCode::OK);
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"], "keepSeats": true})).await;
    let [_] = fixture.expect_emails().await;
    let pass = &fixture.passes_of(&order).await[0];
    assert_eq!(quote(&fixture, &order, pass).await["amount"], eur(0));
    return_pass(&fixture, &order, pass, "1").await.expect(StatusCode::ACCEPTED);
    let [email] = fixture.expect_emails().await;
    assert!(email.text.contains("Your return is confirmed") && !email.text.contains('€'), "{}", email.text);
}

#[tokio::test(start_paused = true)]
async fn staff_repay_a_returned_bank_transfer() {
    let fixture = RelayFixture::open().await;
    set_terms(&fixture, json!({"until": DEADLINE})).await.expect(StatusCode::OK);
    fixture.offer_transfers(7).await;
    fixture.world.advance(SECOND).await;
    let order = fixture.order("A-1").await;
    fixture.choose_transfer(&order).await;
    let [_] = fixture.expect_emails().await;
    fixture.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    let [_] = fixture.expect_emails().await;
    let pass = &fixture.passes_of(&order).await[0];
    assert_eq!(quote(&fixture, &order, pass).await, json!({"amount": eur(5_000), "paidBackBy": "organizer"}));
    assert_eq!(return_pass(&fixture, &order, pass, "1").await.expect(StatusCode::ACCEPTED)["paidBackBy"], "organizer");
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["Theatre Royal will refund"]);
}
