//! Refunds and disputes at Stripe and Mollie.

use crate::support::eur;
use crate::support::shop::{DAY, HOUR, MINUTE, Order, SECOND, SERVICES, Shop, lines};
use http::StatusCode;
use serde_json::json;
use vestibule_fakes::{Fake, RefundFate, Service, Trouble};

/// A shop with one paid order of 50 euros.
async fn sold(service: Service) -> (Shop, Fake, Order) {
    let (shop, fake) = Shop::at(service).await;
    let order = shop.order("A-1").await;
    shop.buy(&fake, &order).await;
    (shop, fake, order)
}

#[tokio::test(start_paused = true)]
async fn refunds_of_every_kind_arrive() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let seated = shop.order_of(json!({"seats": ["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"]})).await;
        let standing = shop.order_of(json!({"area": "Standing", "quantity": 3})).await;
        shop.buy(&fake, &seated).await;
        shop.buy(&fake, &standing).await;
        for (order, part, refunded) in [
            (&seated, json!({"seats": ["Stalls-A-3"]}), 5_000),
            (&seated, json!({"amount": eur(100)}), 5_100),
            (&seated, json!({}), 15_000),
            (&standing, json!({"places": {"area": "Standing", "quantity": 1}}), 2_500),
            (&standing, json!({"keepSeats": true}), 7_500),
        ] {
            assert_eq!(shop.refund(order, part).await["paidBackBy"], "provider");
            shop.until(order, "refunded", eur(refunded)).await;
            shop.deliver_webhooks(&fake).await;
        }
        assert_eq!(shop.transaction_summary(&standing).await, "payment done 7500, refund done 2500, refund done 5000");
        assert_eq!(
            [&shop.get_order(&seated).await["state"], &shop.get_order(&standing).await["state"]],
            ["refunded", "completed"]
        );
        assert_eq!((fake.kept(), fake.refund_count()), (0, 5));
    }
}

#[tokio::test(start_paused = true)]
async fn cancelled_showtime_refunds_each_order_once() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let _other = shop.through(shop.world.another_gateway_with_account(&fake));
        let mut orders = Vec::new();
        for seat in ["A-1", "A-2", "A-3", "B-1", "B-2"] {
            let order = shop.order(seat).await;
            shop.buy(&fake, &order).await;
            orders.push(order);
        }
        // One more buyer is paying at the moment of the cancellation.
        orders.push(shop.order("B-3").await);
        assert!(fake.pay(&shop.start_hosted_payment(&orders[5]).await));
        fake.trouble_of_refunds(Trouble::LosesAnswer, 3);
        let path = format!("/showtimes/{}", shop.showtime);
        shop.staff("POST", &format!("{path}/cancel"), json!({"reason": "Storm"})).await.expect(StatusCode::ACCEPTED);
        for order in &orders {
            shop.until(order, "state", "refunded").await;
        }
        shop.deliver_webhooks(&fake).await;
        let progress = shop.read(&format!("{path}/repayment")).await;
        assert_eq!((&progress["returned"], &progress["outstanding"]), (&eur(30_000), &eur(0)));
        assert_eq!((fake.kept(), fake.refund_count(), fake.limited()), (0, 6, 0));
    }
}

#[tokio::test(start_paused = true)]
async fn pending_refund_is_shown_and_polled_rarely() {
    for (service, is_told) in SERVICES.into_iter().flat_map(|service| [(service, true), (service, false)]) {
        let (shop, fake, order) = sold(service).await;
        let _other = shop.through(shop.world.another_gateway_with_account(&fake));
        fake.next_refunds(RefundFate::Hangs);
        shop.refund(&order, json!({})).await;
        shop.until_transactions(&order, "payment done 5000, refund pending 5000").await;
        let calls = fake.calls();
        shop.run(30 * MINUTE, 10 * SECOND).await;
        assert!(fake.calls() <= calls + 6, "{} calls", fake.calls() - calls);
        assert_eq!(shop.get_order(&order).await["state"], "refundDue");
        let cash = json!({"amount": eur(5_000), "way": "cash"});
        shop.book(&order, "own-refunds", cash).await.expect_problem(409, "payment_in_progress");

        fake.end_refunds(true);
        if is_told {
            shop.deliver_webhooks(&fake).await;
        } else {
            shop.run(11 * MINUTE, 10 * SECOND).await;
        }
        assert_eq!((&shop.get_order(&order).await["state"], fake.refund_count()), (&json!("refunded"), 1));
    }
}

#[tokio::test(start_paused = true)]
async fn failed_or_bounced_refund_is_left_to_staff() {
    for (service, bounces) in SERVICES.into_iter().flat_map(|service| [(service, true), (service, false)]) {
        let (shop, fake, order) = sold(service).await;
        fake.next_refunds(RefundFate::Hangs);
        shop.refund(&order, json!({})).await;
        shop.until_transactions(&order, "payment done 5000, refund pending 5000").await;
        fake.end_refunds(bounces);
        fake.next_refunds(RefundFate::Arrives);
        shop.deliver_webhooks(&fake).await;
        fake.bounce_refunds();
        shop.deliver_webhooks(&fake).await;
        shop.run(3 * DAY, DAY).await;
        assert_eq!(shop.transaction_summary(&order).await, "payment done 5000, refund failed 5000");
        assert_eq!((fake.kept(), fake.refund_count()), (5_000, 1));
        let cash = json!({"amount": eur(5_000), "way": "cash"});
        assert_eq!(shop.book(&order, "own-refunds", cash).await.expect(StatusCode::OK)["state"], "refunded");
        let ledger = lines(&shop.read("/ledger").await["items"], &["/kind", "/amount/amount"]);
        let bounced = if bounces { &["refund -5000", "bounce 5000"][..] } else { &[] };
        assert_eq!(ledger, [&["payment 5000"], bounced, &["refund -5000"]].concat());
    }
}

#[tokio::test(start_paused = true)]
async fn refund_retry_after_a_day_checks_status_first() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        fake.trouble_of_refunds(Trouble::LosesAnswer, 1);
        shop.refund(&order, json!({"amount": eur(1_000)})).await;
        for _ in (0..100).take_while(|_| fake.refund_count() == 0) {
            shop.world.advance(SECOND / 10).await;
        }
        fake.trouble(Trouble::Down, u32::MAX);
        shop.run(25 * HOUR, HOUR).await;
        assert_eq!(
            (&*shop.transaction_summary(&order).await, fake.kept()),
            ("payment done 5000, refund open 1000", 4_000)
        );
        fake.recover();
        shop.run(2 * HOUR, HOUR).await;
        shop.until(&order, "refunded", eur(1_000)).await;
        assert_eq!((fake.kept(), fake.refund_count()), (4_000, 1));
    }
}

#[tokio::test(start_paused = true)]
async fn refund_with_replayed_500_succeeds_after_idempotency_key_expires() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        fake.trouble_of_refunds(Trouble::Stored500, 1);
        shop.refund(&order, json!({})).await;
        shop.run(10 * SECOND, SECOND).await;
        shop.run(27 * HOUR, HOUR).await;
        shop.until(&order, "state", "refunded").await;
        assert_eq!((fake.kept(), fake.refund_count()), (0, 1));
    }
}

#[tokio::test(start_paused = true)]
async fn at_mollie_a_second_refund_of_the_same_amount_waits_and_is_no_outage() {
    let (shop, fake, order) = sold(Service::Mollie).await;
    shop.refund(&order, json!({"amount": eur(1_000)})).await;
    shop.until(&order, "refunded", eur(1_000)).await;
    let calls = fake.calls();
    shop.refund(&order, json!({"amount": eur(1_000)})).await;
    shop.run(10 * SECOND, SECOND).await;
    shop.run(59 * MINUTE, MINUTE).await;
    assert_eq!(shop.transaction_summary(&order).await, "payment done 5000, refund done 1000, refund open 1000");
    shop.run(20 * MINUTE, MINUTE).await;
    assert_eq!((&shop.get_order(&order).await["refunded"], fake.kept()), (&eur(2_000), 3_000));
    assert!(fake.calls() <= calls + 25, "{} calls", fake.calls() - calls);
    assert_eq!(shop.count(&["provider_errors"]).await + shop.count(&["unanswered"]).await, 0);
}

#[tokio::test(start_paused = true)]
async fn manually_paid_refund_is_not_retried() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        shop.run(2 * DAY, DAY).await;
        fake.next_refunds(RefundFate::Fails);
        shop.refund(&order, json!({})).await;
        shop.until_transactions(&order, "payment done 5000, refund failed 5000").await;
        let paid = |amount, day| json!({"amount": eur(amount), "way": "transfer", "day": day, "reference": "No. 17"});
        shop.book(&order, "own-refunds", paid(5_001, "2026-11-21")).await.expect_problem(422, "more_than_due");
        shop.book(&order, "own-refunds", paid(5_000, "2026-11-23")).await.expect_problem(422, "out_of_bounds");
        let booked = shop.book(&order, "own-refunds", paid(5_000, "2026-11-21")).await.expect(StatusCode::OK);
        assert_eq!(booked["state"], "refunded");

        fake.next_refunds(RefundFate::Arrives);
        shop.deliver_webhooks(&fake).await;
        let calls = fake.calls_about_payments();
        shop.run(2 * DAY, 6 * HOUR).await;
        assert_eq!((fake.calls_about_payments(), fake.kept()), (calls, 5_000));
        let ledger = shop.read("/ledger?from=2026-11-21&to=2026-11-21").await;
        assert_eq!(lines(&ledger["items"], &["/kind", "/way", "/reference"]), ["refund transfer No. 17"]);
    }
}

#[tokio::test(start_paused = true)]
async fn dispute_is_recorded_without_changing_order() {
    for (service, is_won) in SERVICES.into_iter().flat_map(|service| [(service, true), (service, false)]) {
        let (shop, fake, order) = sold(service).await;
        fake.dispute(&fake.last_payment());
        shop.deliver_webhooks(&fake).await;
        let at_first = if service == Service::Stripe { "pending" } else { "done" };
        assert_eq!(shop.transaction_summary(&order).await, format!("payment done 5000, dispute {at_first} 5000"));
        fake.end_dispute(&fake.last_payment(), is_won);
        shop.deliver_webhooks(&fake).await;
        let at_last = if is_won { "ended" } else { "done" };
        assert_eq!(shop.transaction_summary(&order).await, format!("payment done 5000, dispute {at_last} 5000"));
        assert_eq!(shop.get_order(&order).await["state"], "completed");
        assert_eq!(shop.read("/ledger").await["sums"][0]["net"], eur(fake.kept()));
    }
}

#[tokio::test(start_paused = true)]
async fn refund_from_provider_dashboard_is_not_duplicated() {
    for service in SERVICES {
        let (shop, fake, order) = sold(service).await;
        fake.refund_outside(&fake.last_payment(), 2_000);
        shop.deliver_webhooks(&fake).await;
        assert_eq!(shop.transaction_summary(&order).await, "payment done 5000, outsideRefund done 2000");
        shop.refund(&order, json!({})).await;
        shop.until(&order, "state", "refunded").await;
        assert_eq!(
            shop.transaction_summary(&order).await,
            "payment done 5000, outsideRefund done 2000, refund done 2000, refund done 3000"
        );
        shop.run(MINUTE, 5 * SECOND).await;
        assert_eq!((fake.kept(), fake.refund_count()), (0, 2));
        let sums = &shop.read("/ledger").await["sums"][0];
        assert_eq!([&sums["refunded"], &sums["withdrawn"], &sums["net"]], [&eur(5_000), &eur(0), &eur(0)]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_refund_waits_for_the_end_of_a_dispute() {
    for (is_won, refunds) in [(false, 0), (true, 1)] {
        let (shop, fake, order) = sold(Service::Stripe).await;
        fake.dispute(&fake.last_payment());
        shop.deliver_webhooks(&fake).await;
        shop.refund(&order, json!({})).await;
        shop.run(MINUTE, 5 * SECOND).await;
        assert_eq!(shop.transaction_summary(&order).await, "payment done 5000, dispute pending 5000");
        fake.end_dispute(&fake.last_payment(), is_won);
        shop.deliver_webhooks(&fake).await;
        shop.until(&order, "state", "refunded").await;
        assert_eq!((fake.kept(), fake.refund_count()), (0, refunds));
        assert_eq!(shop.read("/ledger").await["sums"][0]["net"], eur(0));
    }
}

#[tokio::test(start_paused = true)]
async fn dispute_reported_before_its_payment_is_not_lost() {
    for service in SERVICES {
        let (shop, fake) = Shop::at(service).await;
        let order = shop.order("A-1").await;
        let reference = shop.start_hosted_payment(&order).await;
        assert!(fake.pay(&reference));
        // No gateway runs for an hour.
        shop.stop_reconciling();
        shop.world.advance(HOUR).await;
        fake.dispute(&reference);
        for notice in fake.take_notices().iter().rev() {
            shop.deliver("main", notice).await.expect(StatusCode::NO_CONTENT);
        }
        assert_eq!(shop.read("/ledger").await["sums"][0]["withdrawn"], eur(5_000));
    }
}
