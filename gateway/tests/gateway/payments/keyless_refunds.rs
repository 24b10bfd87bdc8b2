//! Refunds through the API without an `Idempotency-Key`.

use crate::support::shop::{ORGANISATION, Order, SECOND, Shop};
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value::Null, json};
use vestibule_engine::{LEVEL_MAX, Level};

/// A paid order of an organisation that was created at this level, after the upgrade.
async fn paid_order(created_at: Level) -> (Shop, Order) {
    let world = World::at_level(created_at).another_gateway_configured(|gateway| gateway);
    world.organizer().await;
    world.cluster.raise_to(LEVEL_MAX);
    let shop = Shop::open(world, ORGANISATION).await;
    let order = shop.order("A-1").await;
    shop.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    (shop, order)
}

async fn refund_without_key(world: &World, order: &Order, cents: i64) -> TestResponse {
    let token = world.organizer().await;
    let body = json!({"amount": eur(cents), "reason": "ill"});
    world.post(&format!("/orders/{}/refunds", order.id)).token(&token).json(body).send().await
}

#[tokio::test(start_paused = true)]
async fn new_organisation_refuses_an_identical_refund_for_ten_minutes() {
    let (shop, order) = paid_order(LEVEL_MAX).await;
    let first = refund_without_key(&shop.world, &order, 300).await;
    assert_eq!(first.status, StatusCode::ACCEPTED);
    assert!(first.header("vestibule-warning").contains("Idempotency-Key"));

    shop.world.advance(590 * SECOND).await;
    let retry = refund_without_key(&shop.world.another_gateway(), &order, 300).await;
    let problem = retry.expect_problem(409, "duplicate_refund");
    assert!(problem["detail"].as_str().unwrap().contains("Idempotency-Key"), "{problem}");
    refund_without_key(&shop.world, &order, 200).await.expect(StatusCode::ACCEPTED);
    let keyed = shop.book(&order, "refunds", json!({"amount": eur(300), "reason": "ill"})).await;
    assert_eq!(keyed.status, StatusCode::ACCEPTED);
    assert!(keyed.header("vestibule-warning").is_empty());

    shop.world.advance(11 * SECOND).await;
    refund_without_key(&shop.world, &order, 300).await.expect(StatusCode::ACCEPTED);
    let after = shop.read(&format!("/orders/{}", order.id)).await;
    let cents = |field: &str| after[field]["amount"].as_i64().unwrap();
    assert_eq!(cents("refunded") + cents("refundDue"), 1_100);
}

#[tokio::test(start_paused = true)]
async fn concurrent_identical_refunds_pay_once() {
    let (shop, order) = paid_order(LEVEL_MAX).await;
    let other = shop.world.another_gateway();
    let (one, two) =
        tokio::join!(refund_without_key(&shop.world, &order, 300), refund_without_key(&other, &order, 300));
    let mut statuses = [one.status, two.status];
    statuses.sort();
    assert_eq!(statuses, [StatusCode::ACCEPTED, StatusCode::CONFLICT]);
}

#[tokio::test(start_paused = true)]
async fn new_organisation_can_require_the_key() {
    let (shop, order) = paid_order(LEVEL_MAX).await;
    let token = shop.world.organizer().await;
    assert_eq!(shop.world.ok(&token, "GET /refund-settings", Null).await["requireIdempotencyKey"], false);
    shop.world.ok(&token, "PATCH /refund-settings", json!({"requireIdempotencyKey": true})).await;
    refund_without_key(&shop.world, &order, 300).await.expect_problem(400, "idempotency_key_required");
}

#[tokio::test(start_paused = true)]
async fn organisation_from_level_5_still_requires_the_key() {
    let (shop, order) = paid_order(5).await;
    refund_without_key(&shop.world, &order, 300).await.expect_problem(400, "idempotency_key_required");
    let token = shop.world.organizer().await;
    shop.world.ok(&token, "PATCH /refund-settings", json!({"requireIdempotencyKey": false})).await;
    refund_without_key(&shop.world, &order, 300).await.expect(StatusCode::ACCEPTED);
}

#[tokio::test(start_paused = true)]
async fn organisation_from_level_4_still_accepts_identical_refunds() {
    let (shop, order) = paid_order(4).await;
    for _ in 0..2 {
        refund_without_key(&shop.world, &order, 300).await.expect(StatusCode::ACCEPTED);
    }
}
