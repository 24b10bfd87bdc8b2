//! Through the API, a place without a chosen ticket type gets the current tier.

use super::runs::open;
use crate::support::checkout::hold;
use crate::support::performance::{Performance, seat};
use crate::support::shop::text;
use crate::support::{TestResponse, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

/// A performance at €50 whose first tickets cost €10.
async fn with_tier(quota: u32) -> Performance {
    let it = open().await;
    let early = json!({"name": "Early", "prices": {"Stalls": eur(1_000)}, "quota": quota});
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [early]})).await;
    it
}

/// A buyer's token, and the body that orders their hold.
async fn buyer(it: &Performance, places: Value) -> (String, Value) {
    let (guest, held) = hold(&it.world, &it.sales[0], places).await;
    let id = text(&held.json()["holdId"]);
    (guest, json!({"email": format!("{id}@example.org"), "holdId": id}))
}

async fn order(it: &Performance, (guest, body): &(String, Value)) -> TestResponse {
    it.world.post("/orders").token(guest).key("order").json(body.clone()).send().await
}

/// Sends a request twice with one key, and returns the first response after checking that the second replays it.
async fn send_twice(it: &Performance, path: &str, body: Value) -> Value {
    let token = it.world.organizer().await;
    let send = async || it.world.post(path).token(&token).key(path).json(body.clone()).send().await;
    let first = send().await;
    let retry = send().await;
    assert!(first.status.is_success(), "{}", first.json());
    assert_eq!((retry.status, retry.header("idempotency-replayed")), (first.status, "true"), "{}", retry.json());
    assert_eq!(retry.json()["orderId"], first.json()["orderId"]);
    first.json()
}

#[tokio::test(start_paused = true)]
async fn order_without_choices_gets_the_tier_while_it_lasts() {
    let it = with_tier(3).await;
    let mut totals = Vec::new();
    for seats in [["A-1", "A-2"], ["A-3", "B-1"], ["B-2", "B-3"]] {
        let buyer = buyer(&it, json!({"seats": seats.map(|it| format!("Stalls-{it}"))})).await;
        totals.push(order(&it, &buyer).await.expect(StatusCode::CREATED)["total"].take());
    }
    assert_eq!(totals, [eur(2_000), eur(6_000), eur(10_000)]);
}

#[tokio::test(start_paused = true)]
async fn order_with_a_total_agrees_with_the_quote() {
    let it = with_tier(3).await;
    let (guest, mut body) = buyer(&it, seat(1)).await;
    body["expectedTotal"] = eur(5_000);
    it.world.api(&guest, "POST /orders", body.clone()).await.expect_problem(409, "amount_changed");
    body["expectedTotal"] = eur(1_000);
    assert_eq!(it.world.ok(&guest, "POST /orders", body).await["total"], eur(1_000));
}

#[tokio::test(start_paused = true)]
async fn buyers_who_race_for_the_last_ticket_of_a_tier_all_get_an_order() {
    let it = with_tier(1).await;
    let buyers = [buyer(&it, seat(1)).await, buyer(&it, seat(2)).await, buyer(&it, seat(3)).await];
    *it.world.cluster.latency.lock() = Duration::from_millis(50);
    let responses = futures::future::join_all(buyers.iter().map(|buyer| order(&it, buyer))).await;
    let orders: Vec<Value> = responses.into_iter().map(|it| it.expect(StatusCode::CREATED)).collect();
    let mut totals: Vec<_> = orders.iter().map(|it| it["total"]["amount"].as_i64().unwrap()).collect();
    totals.sort_unstable();
    assert_eq!(totals, [1_000, 5_000, 5_000]);
    for (buyer, first) in buyers.iter().zip(&orders) {
        assert_eq!(order(&it, buyer).await.expect(StatusCode::CREATED), *first);
    }
}

#[tokio::test(start_paused = true)]
async fn retry_after_the_payment_returns_the_order_that_used_up_the_tier() {
    let it = with_tier(1).await;
    let buyer = buyer(&it, seat(1)).await;
    let id = text(&order(&it, &buyer).await.json()["orderId"]);
    let card = json!({"method": {"type": "card", "token": "tok_ok"}});
    it.world.ok(&buyer.0, &format!("POST /orders/{id}/payments"), card).await;

    let retry = order(&it, &buyer).await;
    assert_eq!(retry.header("idempotency-replayed"), "true");
    let retry = retry.expect(StatusCode::CREATED);
    assert_eq!((text(&retry["orderId"]), &retry["total"]), (id, &eur(1_000)));
    it.world.api(&buyer.0, "POST /orders", buyer.1).await.expect_problem(410, "hold_gone");
}

#[tokio::test(start_paused = true)]
async fn counter_sale_and_exchange_get_the_tier() {
    let it = with_tier(2).await;
    let hold = it.ok("POST ~/counter-holds", seat(1)).await["holdId"].take();
    assert_eq!(it.ok("POST ~/counter-quotes", json!({"holdId": hold})).await["total"], eur(1_000));
    let sale = json!({"holdId": hold, "expectedTotal": eur(1_000), "method": "cash"});
    let id = text(&send_twice(&it, &format!("/showtimes/{}/counter-sales", it.sales[0]), sale).await["orderId"]);

    let pass = it.get(&format!("/orders/{id}/passes")).await["items"][0]["passId"].take();
    let mut exchange = json!({"holdId": it.ok("POST ~/counter-holds", seat(2)).await["holdId"], "passIds": [pass]});
    assert_eq!(it.ok(&format!("POST /orders/{id}/exchange-quotes"), exchange.clone()).await["difference"], eur(0));
    exchange["expectedDifference"] = eur(0);
    exchange["settlement"] = json!("cash");
    send_twice(&it, &format!("/orders/{id}/exchanges"), exchange).await;
}

#[tokio::test(start_paused = true)]
async fn key_of_an_order_at_a_tier_cannot_be_reused() {
    let it = with_tier(3).await;
    let (guest, mut body) = buyer(&it, seat(1)).await;
    order(&it, &(guest.clone(), body.clone())).await.expect(StatusCode::CREATED);
    body["email"] = json!("other@example.org");
    order(&it, &(guest, body)).await.expect_problem(422, "idempotency_key_reused");
}

#[tokio::test(start_paused = true)]
async fn exchanged_ticket_keeps_its_type_whatever_the_current_tier() {
    // The tier is sold out in the first case, and on sale in the second.
    for (ticket_type, total) in [(1, 1_000), (0, 5_000)] {
        let it = with_tier(1).await;
        let hold = it.ok("POST ~/counter-holds", seat(1)).await["holdId"].take();
        let tickets = json!([{"seat": "Stalls-A-1", "ticketType": ticket_type}]);
        let sale = json!({"holdId": hold, "tickets": tickets, "expectedTotal": eur(total), "method": "cash"});
        let id = text(&it.ok("POST ~/counter-sales", sale).await["orderId"]);
        let pass = it.get(&format!("/orders/{id}/passes")).await["items"][0]["passId"].take();
        let exchange = json!({"holdId": it.ok("POST ~/counter-holds", seat(2)).await["holdId"], "passIds": [pass]});
        assert_eq!(it.ok(&format!("POST /orders/{id}/exchange-quotes"), exchange).await["difference"], eur(0));
    }
}
