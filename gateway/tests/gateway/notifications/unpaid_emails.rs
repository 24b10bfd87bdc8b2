//! Emails to orders that await a bank transfer: messages, and bank details that are sent again.

use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{ORGANISATION, Order, SECOND};
use http::StatusCode;
use serde_json::{Value, json};

/// A sale with one order whose buyer has received the bank details.
async fn awaiting_transfer() -> (RelayFixture, Order) {
    let fixture = RelayFixture::open().await;
    fixture.offer_transfers(7).await;
    fixture.world.advance(SECOND).await;
    let order = fixture.order("A-1").await;
    fixture.choose_transfer(&order).await;
    let [_] = fixture.expect_emails().await;
    (fixture, order)
}

#[tokio::test(start_paused = true)]
async fn message_reaches_awaited_transfers_and_its_recipients_are_counted() {
    let (fixture, _) = awaiting_transfer().await;
    fixture.sold("A-2").await;
    fixture.order("A-3").await;
    let [_] = fixture.expect_emails().await;

    let path = format!("/showtimes/{}/messages", fixture.showtime);
    fixture.staff("POST", &path, json!({"subject": "Coats", "text": "Bring one."})).await.expect(StatusCode::ACCEPTED);
    let [first, second] = fixture.expect_emails().await;
    assert_eq!([first.subject.as_str(), second.subject.as_str()], ["Coats"; 2]);
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    assert_contains_all(&office.open(&format!("/organiser{path}")).await.html, &["2 recipients"]);
}

#[tokio::test(start_paused = true)]
async fn staff_resend_bank_details() {
    let (fixture, order) = awaiting_transfer().await;
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = format!("/organiser/orders/{}", order.id);
    assert_contains_all(&office.open(&page).await.html, &["Resend bank details"]);
    let done = ["The bank details are on their way", "Bank details resent to ann@example.org"];
    assert_contains_all(&office.submit(&format!("{page}/resend"), &[]).await.html, &done);
    fixture.book(&order, "resend", Value::Null).await.expect(StatusCode::ACCEPTED);
    for email in fixture.expect_emails::<2>().await {
        assert_contains_all(&email.text, &["Theatre Royal Ltd", "DE89"]);
    }
}

#[tokio::test(start_paused = true)]
async fn bank_details_follow_an_address_that_staff_correct() {
    let (fixture, order) = awaiting_transfer().await;
    // The second request changes nothing, and sends nothing.
    for _ in 0..2 {
        let change = json!({"email": "anna@example.org"});
        fixture.staff("PATCH", &format!("/orders/{}", order.id), change).await.expect(StatusCode::OK);
    }
    let [email] = fixture.expect_emails().await;
    assert!(email.to == "anna@example.org" && email.text.contains("DE89"), "{email:?}");
}

#[tokio::test(start_paused = true)]
async fn bank_details_follow_an_address_that_the_buyer_corrects() {
    let fixture = RelayFixture::open().await;
    fixture.offer_transfers(7).await;
    fixture.world.advance(SECOND).await;
    let (mut ann, order) = crate::payments::payment_pages::ordered(&fixture, "A-1", "transfer").await;
    let [_] = fixture.expect_emails().await;
    ann.submit(&format!("/orders/{order}/email"), &[("email", "anna@example.org")]).await;
    let [email] = fixture.expect_emails().await;
    assert!(email.to == "anna@example.org" && email.text.contains("DE89"), "{email:?}");
    assert_eq!(Browser::new(&fixture.world).open(link_in(&email.text)).await.status, 200, "the link is the new one");
}
