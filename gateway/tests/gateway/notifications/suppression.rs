//! Unsubscribe links, and addresses that have hard-bounced.

use crate::support::browser::Browser;
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{DAY, HOUR, ORGANISATION, lines};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_engine::{ExactAddress, RequestId, StaffCommand, Suppression};

async fn change(fixture: &RelayFixture, what: &str, body: Value) {
    let answer = fixture.staff("POST", &format!("/showtimes/{}/{what}", fixture.showtime), body).await;
    assert!(answer.status.is_success(), "{}", answer.line());
}

async fn announce(fixture: &RelayFixture) {
    change(fixture, "messages", json!({"subject": "Coats", "text": "Bring one."})).await;
}

/// Sells a ticket and sends a message. Returns the path of the message's unsubscribe link.
async fn unsubscribe_path(fixture: &RelayFixture) -> String {
    fixture.sold("A-1").await;
    let [tickets] = fixture.expect_emails().await;
    assert_eq!(tickets.unsubscribe_url, None);
    announce(fixture).await;
    let [message] = fixture.expect_emails().await;
    let url = message.unsubscribe_url.as_deref().expect("a message is optional");
    assert_contains_all(&message.text, &["Unsubscribe", url]);
    assert_contains_all(&message.html, &["Unsubscribe", "?lang=en\" target"]);
    link_in(url).split('?').next().unwrap().to_owned()
}

#[tokio::test(start_paused = true)]
async fn one_click_stops_reminders_and_messages_but_not_changes() {
    let fixture = RelayFixture::open().await;
    let path = unsubscribe_path(&fixture).await;
    let post = async |path: &str| fixture.world.plain("POST", path).send().await.status;
    assert_eq!(post(&path.replace("/unsubscribe/A", "/unsubscribe/B")).await, 404);
    assert_eq!([post(&path).await, post(&path).await], [StatusCode::OK; 2]);

    announce(&fixture).await;
    // It is 20 November, 9:00. The show is on 24 December at 18:30.
    fixture.world.advance(33 * DAY + 10 * HOUR).await;
    let [] = fixture.expect_emails().await;
    change(&fixture, "move", json!({"startsAt": "2026-12-29T18:30:00Z", "reason": "Snow"})).await;
    let [moved] = fixture.expect_emails().await;
    assert_eq!(moved.unsubscribe_url, None);
    change(&fixture, "notices", json!({"subject": "Entrance", "text": "Use the side door."})).await;
    let [notice] = fixture.expect_emails().await;
    assert_contains_all(&notice.text, &["Use the side door."]);
}

#[tokio::test(start_paused = true)]
async fn page_asks_first_and_can_subscribe_again() {
    let fixture = RelayFixture::open().await;
    let path = unsubscribe_path(&fixture).await;
    let mut browser = Browser::new(&fixture.world);
    for _link_scanner in 0..2 {
        assert_contains_all(&browser.open(&path).await.html, &["Stop getting reminders", ORGANISATION]);
    }
    assert_contains_all(&browser.submit(&path, &[]).await.html, &["You’ve unsubscribed"]);
    announce(&fixture).await;
    let [] = fixture.expect_emails().await;

    assert_contains_all(&browser.submit(&path, &[]).await.html, &["Stop getting reminders"]);
    fixture.world.advance(33 * DAY + 10 * HOUR).await;
    let [reminder] = fixture.expect_emails().await;
    assert!(reminder.unsubscribe_url.is_some());
    assert_eq!(browser.open("/unsubscribe/invalid").await.status, 410);
}

#[tokio::test(start_paused = true)]
async fn bounced_address_is_skipped_until_its_tickets_are_sent_again() {
    let fixture = RelayFixture::open().await;
    let order = fixture.sold("A-1").await;
    let [_] = fixture.expect_emails().await;
    let bounce = StaffCommand::SetSuppressed(Suppression::Bounced(ExactAddress::of("Ann@example.org")), true);
    fixture.world.calls().staff(RequestId(1), bounce).await.unwrap();

    announce(&fixture).await;
    let path = format!("/orders/{}/bounces", order.id);
    fixture.until("the order shows it", async || fixture.read(&path).await["items"] != json!([])).await;
    assert_eq!(lines(&fixture.read(&path).await["items"], &["/email"]), ["ann@example.org"]);
    let [] = fixture.expect_emails().await;

    fixture.book(&order, "resend", Value::Null).await.expect(StatusCode::ACCEPTED);
    let [_] = fixture.expect_emails().await;
    announce(&fixture).await;
    let [_] = fixture.expect_emails().await;
}

#[tokio::test(start_paused = true)]
async fn bounced_address_gets_the_ticket_links_that_it_asks_for() {
    let fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    let [tickets] = fixture.expect_emails().await;
    let bounce = StaffCommand::SetSuppressed(Suppression::Bounced(ExactAddress::of(&tickets.to)), true);
    fixture.world.calls().staff(RequestId(1), bounce).await.unwrap();

    assert_eq!(fixture.world.api("", "POST /ticket-links", json!({"email": tickets.to})).await.status, 202);
    let [links] = fixture.expect_emails().await;
    assert_eq!(links.to, tickets.to);
}
