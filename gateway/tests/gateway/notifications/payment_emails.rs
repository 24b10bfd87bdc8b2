//! Emails about unpaid transfers, manual refunds, void tickets and payment problems.

use crate::support::eur;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{DAY, ORGANISATION, Order, SECOND, Shop, text};
use http::StatusCode;
use serde_json::json;
use vestibule_engine::{ReverseEntry, ShardCommand, Timestamp};
use vestibule_fakes::Service;

/// An order of €100 that awaits its transfer until Friday, 27 November.
async fn reserved() -> (RelayFixture, Order) {
    let fixture = RelayFixture::open().await;
    fixture.set_venue_time_zone("Europe/Vienna").await;
    fixture.offer_transfers(7).await;
    fixture.world.advance(SECOND).await;
    let order = fixture.order_of(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    fixture.choose_transfer(&order).await;
    let [details] = fixture.expect_emails().await;
    assert_contains_all(&details.text, &["27 November", "23:59 CET"]);
    (fixture, order)
}

async fn receive(shop: &Shop, order: &Order, cents: i64) {
    shop.book(order, "transfers", json!({"amount": eur(cents)})).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn short_payment_and_reminder_ask_for_the_balance() {
    let (fixture, order) = reserved().await;
    receive(&fixture, &order, 9_900).await;
    let [short] = fixture.expect_emails().await;
    assert_contains_all(&short.text, &["We’ve received €99", "Please transfer €1.", "27 November", "RF"]);
    fixture.world.advance(6 * DAY).await;
    let [reminder] = fixture.expect_emails().await;
    assert_contains_all(&reminder.text, &["Your reservation expires soon", "Please transfer €1.", "DE89 3704"]);
}

#[tokio::test(start_paused = true)]
async fn manual_refunds_are_promised_once_and_confirmed_when_sent() {
    let (fixture, order) = reserved().await;
    receive(&fixture, &order, 10_000).await;
    let [_] = fixture.expect_emails().await;
    fixture.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    let [first] = fixture.expect_emails().await;
    let path = format!("/showtimes/{}/cancel", fixture.showtime);
    assert!(fixture.staff("POST", &path, json!({"reason": "Storm"})).await.status.is_success());
    let [second] = fixture.expect_emails().await;
    for email in [first, second] {
        assert_contains_all(&email.text, &["Theatre Royal will refund €50 by bank transfer"]);
        assert!(!email.text.contains("on its way") && !email.text.contains("few days"), "{}", email.text);
    }

    let back = json!({"amount": eur(10_000), "way": "transfer"});
    fixture.book(&order, "own-refunds", back).await.expect(StatusCode::OK);
    let [sent] = fixture.expect_emails().await;
    assert_contains_all(&sent.text, &["We’ve transferred €100"]);
}

#[tokio::test(start_paused = true)]
async fn unused_part_payment_is_promised_once_even_if_emails_are_delayed() {
    let (mut fixture, order) = reserved().await;
    fixture.kill_relay().await;
    receive(&fixture, &order, 1_000).await;
    fixture.world.advance(SECOND).await;
    receive(&fixture, &order, 10_000).await;
    fixture.start_relay("").await;
    let [tickets] = fixture.expect_emails().await;
    assert_contains_all(&tickets.text, &["Stalls, row", "will refund €10"]);
}

#[tokio::test(start_paused = true)]
async fn buyer_is_told_when_a_waiting_order_is_cancelled() {
    let (fixture, order) = reserved().await;
    fixture.cancel(&order).await;
    let [canceled] = fixture.expect_emails().await;
    assert_contains_all(&canceled.text, &["released the seats", "don’t pay"]);
}

#[tokio::test(start_paused = true)]
async fn buyer_is_told_when_tickets_are_withdrawn_without_a_refund() {
    let fixture = RelayFixture::open().await;
    let order = fixture.sold("A-1").await;
    let [_] = fixture.expect_emails().await;
    fixture.refund(&order, json!({"amount": eur(5_000)})).await;
    let [_] = fixture.expect_emails().await;
    fixture.refund(&order, json!({})).await;
    let [withdrawn] = fixture.expect_emails().await;
    assert_contains_all(&withdrawn.text, &["no longer valid", "tickets in this order have been cancelled"]);
}

#[tokio::test(start_paused = true)]
async fn buyer_is_told_of_a_new_deadline() {
    let (fixture, _) = reserved().await;
    let path = format!("/showtimes/{}/move", fixture.showtime);
    assert!(fixture.staff("POST", &path, json!({"startsAt": "2026-11-25T18:30:00Z"})).await.status.is_success());
    let emails = fixture.expect_emails::<2>().await;
    let changed = emails.iter().find(|email| email.subject.contains("New payment deadline")).unwrap();
    assert_contains_all(&changed.text, &["by Mon 23 November"]);
}

#[tokio::test(start_paused = true)]
async fn reversed_payment_voids_the_tickets_and_leaves_the_sums() {
    let (fixture, order) = reserved().await;
    receive(&fixture, &order, 10_000).await;
    let [_] = fixture.expect_emails().await;
    let id = text(&fixture.read("/ledger").await["items"][0]["paymentId"]).parse().unwrap();
    let pay_by = Timestamp(crate::support::START + 3 * DAY.as_millis() as u64);
    let entry = ReverseEntry { order: order.id.parse().unwrap(), id, memo: "Recalled".to_owned(), pay_by };
    fixture.world.calls().shard_idempotent(entry.order.group(), ShardCommand::ReverseEntry(entry)).await.unwrap();

    let [reversed] = fixture.expect_emails().await;
    assert_contains_all(&reversed.text, &["won’t be valid until it’s paid", "Please transfer €100"]);
    let ledger = fixture.read("/ledger").await;
    assert_eq!((&ledger["items"][1]["kind"], &ledger["sums"][0]["paid"]), (&json!("reversal"), &eur(0)));
    assert_eq!(fixture.read(&format!("/showtimes/{}/report", fixture.showtime)).await["totals"]["gross"], eur(0));
}

#[tokio::test(start_paused = true)]
async fn staff_are_told_of_disputes_and_bounced_refunds() {
    let fixture = RelayFixture::open().await;
    let fake = fixture.world.fake(Service::Stripe, "https://pay.example");
    fixture.stop_reconciling();
    let shop = Shop::open(fixture.world.another_gateway_with_account(&fake), ORGANISATION).await;
    shop.staff("PATCH", "/seller", json!({"email": "office@theatre.example"})).await.expect(StatusCode::NO_CONTENT);
    let disputed = shop.buy(&fake, &shop.order("A-1").await).await;
    let refunded = shop.order("A-2").await;
    shop.buy(&fake, &refunded).await;
    let [_, _] = fixture.expect_emails().await;
    shop.refund(&refunded, json!({})).await;
    shop.until(&refunded, "state", "refunded").await;
    let [_] = fixture.expect_emails().await;

    fake.dispute(&disputed);
    shop.deliver_webhooks(&fake).await;
    let [dispute] = fixture.expect_emails().await;
    assert_eq!(dispute.to, "office@theatre.example");
    assert_contains_all(&dispute.subject, &["Payment disputed", "€50"]);
    fake.bounce_refunds();
    shop.deliver_webhooks(&fake).await;
    let [bounce] = fixture.expect_emails().await;
    assert_contains_all(&bounce.text, &["Please refund the buyer manually", "The payment provider’s reason: "]);
}
