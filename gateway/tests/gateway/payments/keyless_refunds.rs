//! Refunds through the API without an `Idempotency-Key`.

use crate::support::shop::{ORGANISATION, Order, Shop};
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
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

async fn refund_without_key(world: &World, order: &Order, mut part: Value) -> TestResponse {
    part["reason"] = json!("ill");
    world.post(&format!("/orders/{}/refunds", order.id)).token(&world.organizer().await).json(part).send().await
}

/// The cents that were paid back or are due.
async fn returned(shop: &Shop, order: &Order) -> i64 {
    let order = shop.read(&format!("/orders/{}", order.id)).await;
    ["refunded", "refundDue"].iter().map(|field| order[field]["amount"].as_i64().unwrap()).sum()
}

#[tokio::test(start_paused = true)]
async fn refund_that_could_repeat_needs_a_key_in_every_organisation() {
    for level in [4, 5, LEVEL_MAX] {
        let (shop, order) = paid_order(level).await;
        let token = shop.world.organizer().await;
        let settings = shop.world.ok(&token, "PATCH /refund-settings", json!({"requireIdempotencyKey": false})).await;
        assert_eq!(settings["requireIdempotencyKey"], true);
        for part in [
            json!({"amount": eur(300)}),
            json!({"places": {"area": "Pit", "quantity": 1}}),
            json!({"seats": ["Stalls-A-1"], "keepSeats": true}),
            json!({"keepSeats": true}),
        ] {
            refund_without_key(&shop.world, &order, part).await.expect_problem(400, "idempotency_key_required");
        }
        assert_eq!(returned(&shop, &order).await, 0);
    }
}

#[tokio::test(start_paused = true)]
async fn refund_that_voids_its_tickets_needs_no_key_and_pays_once() {
    for part in [json!({}), json!({"seats": ["Stalls-A-1"]})] {
        let (shop, order) = paid_order(LEVEL_MAX).await;
        let refunded = refund_without_key(&shop.world, &order, part.clone()).await.expect(StatusCode::ACCEPTED);
        let retry = refund_without_key(&shop.world, &order, part).await;
        assert!(retry.status.is_client_error(), "{}", retry.json());
        assert_eq!(returned(&shop, &order).await, refunded["total"]["amount"]);
    }
}
