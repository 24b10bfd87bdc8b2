//! The provider is the source of truth: refunds after lost webhooks and restores, re-syncs and counter-entries.

use crate::support::browser::signed_in;
use crate::support::eur;
use crate::support::shop::{DAY, HOUR, MINUTE, ORGANISATION, Order, SECOND, SERVICES, Shop};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_fakes::{Fake, RefundFate, Service, Trouble};

/// A shop with one paid order of two seats at 50 euros.
async fn sold(service: Service) -> (Shop, Fake, Order) {
    let (shop, fake) = Shop::at(service).await;
    let order = shop.order_of(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    shop.buy(&fake, &order).await;
    (shop, fake, order)
}

fn cash(amount: i64) -> Value {
    json!({"amount": eur(amount), "way": "cash"})
}

async fn order_page(shop: &Shop, order: &Order) -> String {
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    staff.open(&format!("/organiser/orders/{}", order.id)).await.html.clone()
}

#[tokio::test(start_paused = true)]
async fn refund_repeated_after_a_restore_is_paid_once() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        let backup = shop.world.cluster.back_up();
        shop.refund(&order, json!({"seats": ["Stalls-A-2"]})).await;
        shop.until(&order, "refunded", eur(5_000)).await;
        // The provider has forgotten the idempotency key.
        shop.run(2 * DAY, DAY).await;
        shop.world.cluster.restore(backup, 77);
        shop.refund(&order, json!({"seats": ["Stalls-A-2"]})).await;
        shop.until(&order, "refunded", eur(5_000)).await;
        assert_eq!((fake.kept(), fake.refund_count()), (5_000, 1));
    }
}

#[tokio::test(start_paused = true)]
async fn dispute_with_a_lost_webhook_counts_as_the_refund() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        fake.dispute(&fake.last_payment());
        shop.refund(&order, json!({})).await;
        shop.run(MINUTE, SECOND).await;
        let wanted = if service == Service::Stripe { (409, "payment_in_progress") } else { (422, "more_than_due") };
        shop.book(&order, "own-refunds", cash(10_000)).await.expect_problem(wanted.0, wanted.1);
        fake.end_dispute(&fake.last_payment(), false);
        shop.run(HOUR, MINUTE).await;
        assert_eq!((&shop.get_order(&order).await["state"], fake.refund_count()), (&json!("refunded"), 0));
    }
}

#[tokio::test(start_paused = true)]
async fn manual_refund_is_refused_if_the_provider_has_paid_or_cannot_be_asked() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        shop.stop_reconciling();
        shop.refund(&order, json!({})).await;
        fake.refund_outside(&fake.last_payment(), 6_000);
        fake.trouble(Trouble::Down, u32::MAX);
        assert_eq!(shop.book(&order, "own-refunds", cash(10_000)).await.code(), "provider_unavailable");
        fake.recover();
        shop.book(&order, "own-refunds", cash(10_000)).await.expect_problem(422, "more_than_due");
        assert_eq!(shop.book(&order, "own-refunds", cash(4_000)).await.expect(StatusCode::OK)["state"], "refunded");
    }
}

#[tokio::test(start_paused = true)]
async fn refund_that_failed_without_a_webhook_can_be_paid_manually_at_once() {
    let (shop, fake, order) = sold(Service::Mollie).await;
    fake.next_refunds(RefundFate::Hangs);
    shop.refund(&order, json!({})).await;
    shop.until_transactions(&order, "payment done 10000, refund pending 10000").await;
    fake.end_refunds(false);
    shop.book(&order, "own-refunds", cash(10_000)).await.expect(StatusCode::OK);
    shop.run(DAY, HOUR).await;
    assert_eq!(fake.refund_count(), 1);
}

#[tokio::test(start_paused = true)]
async fn refund_webhook_is_not_lost_behind_stale_ones() {
    let (shop, fake, order) = sold(Service::Stripe).await;
    fake.next_refunds(RefundFate::Hangs);
    shop.refund(&order, json!({})).await;
    shop.until_transactions(&order, "payment done 10000, refund pending 10000").await;
    shop.stop_reconciling();
    let stale = fake.take_notices().pop().expect("Stripe reports the pending refund");
    fake.end_refunds(true);
    let current = fake.take_notices().pop().expect("Stripe reports that the refund has succeeded");

    // The repeated webhook waits for the rate limit, and the current one arrives meanwhile.
    shop.deliver("main", &stale).await.expect(StatusCode::NO_CONTENT);
    let meanwhile = async {
        tokio::time::sleep(std::time::Duration::from_millis(500)).await;
        shop.deliver("main", &current).await
    };
    let (repeated, current) = tokio::join!(shop.deliver("main", &stale), meanwhile);
    repeated.expect(StatusCode::NO_CONTENT);
    current.expect(StatusCode::NO_CONTENT);
    assert_eq!(shop.transaction_summary(&order).await, "payment done 10000, refund done 10000");
}

#[tokio::test(start_paused = true)]
async fn re_sync_finds_a_bounce_and_the_page_gives_the_reason() {
    let (shop, fake, order) = sold(Service::Stripe).await;
    shop.refund(&order, json!({})).await;
    shop.until(&order, "state", "refunded").await;
    fake.bounce_refunds();
    let synced = shop.book(&order, "sync", Value::Null).await.expect(StatusCode::OK);
    assert_eq!(synced["items"][1]["state"], "failed");
    let page = order_page(&shop, &order).await;
    assert!(page.contains("Manual refund due") && page.contains("expired_or_canceled_card"), "{page}");
}

#[tokio::test(start_paused = true)]
async fn refused_refund_shows_the_reason_and_goes_to_staff_after_a_day() {
    let (shop, fake, order) = sold(Service::Stripe).await;
    fake.trouble_of_refunds(Trouble::Status(400), u32::MAX);
    shop.refund(&order, json!({})).await;
    shop.until_transactions(&order, "payment done 10000, refund failed 10000").await;
    assert!(order_page(&shop, &order).await.contains("<bdi>400 "));
    shop.run(2 * DAY, HOUR).await;
    let calls = fake.calls_about_payments();
    shop.run(9 * DAY, 6 * HOUR).await;
    assert_eq!(
        (fake.calls_about_payments(), shop.transaction_summary(&order).await.matches("failed").count()),
        (calls, 8)
    );
    assert!(order_page(&shop, &order).await.contains("Manual refund due"));
}

#[tokio::test(start_paused = true)]
async fn offset_is_reversed_when_the_chargeback_is() {
    let (shop, fake, order) = sold(Service::Mollie).await;
    fake.dispute(&fake.last_payment());
    shop.refund(&order, json!({})).await;
    shop.until(&order, "state", "refunded").await;
    fake.end_dispute(&fake.last_payment(), true);
    shop.deliver_webhooks(&fake).await;
    shop.until_transactions(&order, "payment done 10000, dispute ended 10000, refund ended 10000, refund done 10000")
        .await;
    assert_eq!((fake.kept(), &shop.read("/ledger").await["sums"][0]["net"]), (0, &eur(0)));
}

#[tokio::test(start_paused = true)]
async fn staff_reverse_a_transfer_and_confirm_the_right_amount() {
    let (shop, fake, paid_by_card) = sold(Service::Stripe).await;
    shop.offer_transfers(7).await;
    let order = shop.order("B-1").await;
    shop.choose_transfer(&order).await;
    shop.book(&order, "transfers", json!({"amount": eur(50_000)})).await.expect(StatusCode::OK);
    let entry_of = async |order: &Order| {
        shop.read(&format!("/orders/{}/transactions", order.id)).await["items"][0]["paymentId"].clone()
    };
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", order.id);
    staff.open(&path).await;
    let entry = entry_of(&order).await;
    let typed = [("entry", entry.as_str().unwrap()), ("reversalReason", "Typo")];
    assert!(staff.submit(&format!("{path}/reverse"), &typed).await.contains("reversed the transaction"));
    let again = shop.book(&order, "reversals", json!({"paymentId": entry})).await.expect(StatusCode::OK);
    assert_eq!((&again["state"], &again["captured"], &*shop.seat("B-1")), (&json!("pendingPayment"), &eur(0), "held"));
    assert_eq!(shop.read(&format!("/orders/{}/passes", order.id)).await["items"].as_array().unwrap().len(), 1);
    shop.run(2 * SECOND, SECOND).await;
    assert_eq!(shop.read(&format!("/showtimes/{}/seats", shop.showtime)).await["states"]["Stalls-B-1"], "held");
    shop.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    assert_eq!(shop.read("/ledger").await["sums"][0]["net"], eur(fake.kept() + 5_000));
    let card = json!({"paymentId": entry_of(&paid_by_card).await});
    shop.book(&paid_by_card, "reversals", card).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn order_page_lists_every_debt_and_records_each_currency() {
    let (shop, _) = Shop::at(Service::Stripe).await;
    shop.offer_transfers(7).await;
    let order = shop.order("B-1").await;
    for amount in [json!({"amount": 1_200, "currency": "GBP"}), eur(6_000)] {
        shop.book(&order, "transfers", json!({"amount": amount})).await.expect(StatusCode::OK);
    }
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", order.id);
    let page = staff.open(&path).await;
    assert!(page.contains("Manual refund due: £12") && page.contains("Also due: €10"), "{}", page.html);
    let page = staff.submit(&format!("{path}/own-refund"), &[("returned", "10"), ("currency", "EUR")]).await;
    assert!(page.contains("Manual refund due: £12") && !page.contains("Also due"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn reversed_manual_refund_is_not_sent_to_the_provider() {
    let (shop, fake, order) = sold(Service::Stripe).await;
    fake.trouble_of_refunds(Trouble::Status(400), u32::MAX);
    shop.refund(&order, json!({})).await;
    shop.until_transactions(&order, "payment done 10000, refund failed 10000").await;
    shop.book(&order, "own-refunds", cash(10_000)).await.expect(StatusCode::OK);
    fake.recover();
    let entry = shop.read(&format!("/orders/{}/transactions", order.id)).await["items"][2]["paymentId"].clone();
    shop.book(&order, "reversals", json!({"paymentId": entry})).await.expect(StatusCode::OK);
    shop.run(MINUTE, SECOND).await;
    assert_eq!(fake.refund_count(), 0);
    shop.book(&order, "own-refunds", cash(10_000)).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn daily_reconciliation_finds_a_dispute_and_its_late_outcome_without_webhooks() {
    let (shop, fake, order) = sold(Service::Stripe).await;
    fake.dispute(&fake.last_payment());
    let path = format!("/orders/{}/transactions", order.id);
    for wanted in ["pending", "done"] {
        shop.world.jump(2 * DAY);
        shop.run(3 * MINUTE, 10 * SECOND).await;
        assert_eq!(shop.read(&path).await["items"][1]["state"], wanted);
        if wanted == "pending" {
            fake.end_dispute(&fake.last_payment(), false);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn gateway_reports_an_account_that_orders_need_and_it_lacks() {
    let (shop, ..) = sold(Service::Stripe).await;
    let other = shop.through(shop.world.another_gateway());
    shop.run(3 * MINUTE, 10 * SECOND).await;
    assert_eq!(
        (shop.count(&["payment_accounts_missing"]).await, other.count(&["payment_accounts_missing"]).await),
        (0, 1)
    );
}
