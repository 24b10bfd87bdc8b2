//! The sandbox payment provider, with its hosted page and simulated failures, across two gateways.

use crate::support::shop::{ORGANISATION, Order, SECOND, SITE, Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::Arc;
use vestibule_fakes::Service;
use vestibule_gateway::Gateway;
use vestibule_payments::{Accounts, Transport, settings};

/// One show through two gateways.
async fn shops() -> (Shop, Shop) {
    let one = Shop::open(World::new().another_gateway_with_sandbox(), ORGANISATION).await;
    let other = one.through(one.world.another_gateway_with_sandbox());
    (one, other)
}

/// Submits a choice on the sandbox page. Returns the resulting payment status.
async fn choose(shop: &Shop, reference: &str, choice: Value) -> String {
    let answer = shop.world.post(&format!("/sandbox/payments/{reference}")).json(choice).send().await;
    let answer = answer.expect(StatusCode::OK);
    assert!(text(&answer["returnUrl"]).starts_with(&format!("{SITE}/paid/")));
    text(&answer["status"])
}

/// Starts a payment on one gateway and submits this choice on the other.
async fn pay_with_choice(choice: Value) -> (Shop, Shop, Order) {
    let (one, other) = shops().await;
    let order = one.order("A-1").await;
    choose(&other, &one.start_hosted_payment(&order).await, choice).await;
    (one, other, order)
}

#[tokio::test(start_paused = true)]
async fn the_test_cards_pay_and_decline_at_once() {
    let (one, other) = shops().await;
    let order = one.order("A-1").await;
    let card = async |token: &str| other.pay_by(&order, token, json!({"type": "card", "token": token})).await;
    assert_eq!(card("tok_other").await.code(), "unknown_card");
    assert_eq!(card("tok_declined").await.expect(StatusCode::OK)["status"], "failed");
    // A card ends the payment that is open in another tab.
    let reference = one.start_hosted_payment(&order).await;
    assert_eq!(card("tok_ok").await.expect(StatusCode::OK)["order"]["state"], "completed");
    assert_eq!(card("tok_ok").await.header("idempotency-replayed"), "true");
    assert_eq!(choose(&one, &reference, json!({"action": "pay"})).await, "expired");
    assert_eq!(one.refund(&order, json!({})).await["paidBackBy"], "provider");
    assert_eq!(one.until(&order, "state", "refunded").await["captured"], eur(5_000));
}

#[tokio::test(start_paused = true)]
async fn payment_is_booked_once_regardless_of_webhook_delivery() {
    for (notices, seconds) in [("atOnce", 0), ("twice", 0), ("outOfOrder", 0), ("late", 7), ("never", 55)] {
        let (one, _other, order) = pay_with_choice(json!({"action": "pay", "notices": notices})).await;
        if seconds > 0 {
            one.run(seconds * SECOND, SECOND).await;
            assert_eq!(one.transaction_summary(&order).await, "payment open 5000", "{notices}");
        }
        one.run(12 * SECOND, SECOND).await;
        assert_eq!(
            (&*one.transaction_summary(&order).await, &*one.seat("A-1")),
            ("payment done 5000", "sold"),
            "{notices}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_buyer_is_declined_or_gives_up_and_pays_later() {
    for (action, state) in [("decline", "failed"), ("cancel", "ended")] {
        let (one, other, order) = pay_with_choice(json!({"action": action})).await;
        assert_eq!(one.pay(&order, "pay").await.expect(StatusCode::OK)["status"], "failed");
        let url = text(&one.pay(&order, "again").await.expect(StatusCode::ACCEPTED)["redirectUrl"]);
        let reference = url.strip_prefix(&format!("{SITE}/sandbox/")).unwrap();
        assert_eq!(choose(&other, reference, json!({"action": "later"})).await, "pending");
        assert_eq!(choose(&one, reference, json!({"action": "decline"})).await, "pending", "the first choice counts");
        assert_eq!(one.pay(&order, "again").await.expect(StatusCode::ACCEPTED)["status"], "pending");
        one.until_transactions(&order, &format!("payment {state} 5000, payment done 5000")).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_page_that_was_left_open_ends_with_its_order() {
    let (one, other) = shops().await;
    let order = one.order("A-1").await;
    let reference = one.start_hosted_payment(&order).await;
    let call =
        |reference: &str, action| other.world.post(&format!("/sandbox/payments/{reference}")).json(action).send();
    call(&reference, json!({"action": "steal"})).await.expect_problem(400, "malformed_request");
    call(&format!("{}-none", order.id), json!({"action": "pay"})).await.expect_problem(404, "not_found");
    one.until(&order, "state", "expired").await;
    assert_eq!(choose(&other, &reference, json!({"action": "pay"})).await, "expired");
    assert_eq!(one.transaction_summary(&order).await, "payment ended 5000");
}

#[tokio::test(start_paused = true)]
async fn a_refund_arrives_hangs_fails_or_bounces() {
    for (refunds, at_first, at_last) in [
        ("arrive", "done", "refund done 5000"),
        ("hang", "pending", "refund done 5000"),
        ("fail", "failed", "refund failed 5000"),
        ("bounce", "done", "refund failed 5000"),
    ] {
        let (one, other, order) = pay_with_choice(json!({"action": "pay", "refunds": refunds})).await;
        one.until(&order, "state", "completed").await;
        other.refund(&order, json!({})).await;
        one.until_transactions(&order, &format!("payment done 5000, refund {at_first} 5000")).await;
        one.until_transactions(&order, &format!("payment done 5000, {at_last}")).await;
        assert_eq!(one.get_order(&order).await["state"] == "refunded", at_last.contains("done"), "{refunds}");
    }
}

#[tokio::test(start_paused = true)]
async fn test_payment_is_not_refunded_through_stripe_after_switch() {
    let (one, other, test) = pay_with_choice(json!({"action": "pay"})).await;
    one.until(&test, "state", "completed").await;
    let fake = one.world.fake(Service::Stripe, "https://pay.example");
    let accounts = settings::read(&fake.settings("main"), &(Arc::new(fake.clone()) as Arc<dyn Transport>)).unwrap();
    let shop = one.through(one.world.another_gateway_configured(|gateway| gateway.with_sandbox(accounts).unwrap()));
    drop((one, other));

    let real = shop.order("B-1").await;
    shop.buy(&fake, &real).await;
    shop.refund(&test, json!({})).await;
    shop.until(&test, "state", "refunded").await;
    let sums = lines(&shop.read("/ledger").await["sums"], &["/way", "/paid/amount", "/net/amount"]);
    assert_eq!((&*sums.join(", "), fake.kept()), ("null 10000 5000, main 5000 5000, sandbox 5000 0", 5_000));
}

#[tokio::test(start_paused = true)]
async fn sandbox_for_one_organisation_gives_away_no_other_tickets() {
    let world = World::new();
    let listed = [world.gateway.organizer_token("Opera").await.unwrap().organisation];
    let configure = |gateway: Gateway| gateway.with_sandbox_for(Accounts::default(), &listed).unwrap();
    let opera = Shop::open(world.another_gateway_configured(configure), "Opera").await;
    let theatre = Shop::open(world.another_gateway_configured(configure), ORGANISATION).await;
    let card = json!({"type": "card", "token": "tok_ok"});

    opera.pay_by(&opera.order("A-1").await, "card", card.clone()).await.expect(StatusCode::OK);
    // The order is placed where the sandbox serves everybody, so that only the payment is tested.
    let order = theatre.through(world.another_gateway_with_sandbox()).order("A-1").await;
    assert_eq!(theatre.pay_by(&order, "card", card).await.code(), "no_payment_provider");
    assert_eq!(theatre.pay(&order, "page").await.code(), "no_payment_provider");
}
